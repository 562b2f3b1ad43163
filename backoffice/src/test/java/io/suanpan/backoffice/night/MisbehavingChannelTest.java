package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Months with a channel that misbehaves, and an operator who changes plans, loses the night's directory and restores old copies of it. The
 * oracle knows only what money the channel has really moved, and reads the payouts from the bank files.
 */
@Tag(Campaign.SCALED)
class MisbehavingChannelTest {
    private static final long SLOW = 12_001;
    /** Gets a tenth of some sales. */
    private static final long MARKET = 22_001;
    private static final List<Long> MERCHANTS = List.of(Shop.MERCHANT, SLOW, MARKET);
    private static final long PRICE = 1_000;
    private static final long PART = 300;

    private final Random random = new Random(Seeds.next(getClass()));
    private final List<Row> rows = new ArrayList<>();
    private final List<Sale> sales = new ArrayList<>();
    private final Set<Integer> delivered = new HashSet<>();
    private final Set<String> repeated = new HashSet<>();
    private final Map<Long, Long> paid = new TreeMap<>();
    private final List<String> story = new ArrayList<>();
    private Shop shop;
    private String plan;
    private boolean paysWithoutBill;
    private int today;

    private enum Trouble {
        NONE, FAILS, IS_LATE, IS_SMALLER, FAILS_LATER, IS_REPEATED,
        /** The others are the loss of the payee alone, so they happen to sales without a commission. */
        OUR_REFUND, REFUND_ONLY_OURS, PORTAL_REFUND, CHARGEBACK, WON_CHARGEBACK, TAKEN_BACK, REFUND_AND_CHARGEBACK
    }

    private record Sale(String number, long merchant, boolean hasCommission, int day, long amount) {
        long share(final long account, final long money) {
            final long commission = hasCommission ? money / 10 : 0;
            return account == MARKET ? commission : account == merchant ? money - commission : 0;
        }
    }

    /** Row of a bill, with the money that has really moved. */
    private record Row(Sale sale, int day, String text, long money) {}

    @ParameterizedTest
    @MethodSource("plans")
    void shouldPayEverybodyExactlyTheirMoney(final String settings, @TempDir final Path home) throws IOException {
        try (Shop opened = new Shop(home, "")) {
            begin(opened, settings);
            while (today < Campaign.size(5, 16)) {
                IntStream.range(0, 5).forEach(i -> sell(Trouble.values()[random.nextInt(Trouble.values().length)], PRICE));
                closeDay();
                for (int acts = 1 + random.nextInt(4); acts > 0; acts--) {
                    act();
                }
            }
            end();
        }
    }

    private static List<String> plans() {
        return Shop.inTurn(new String[] {"wait", "pay", "wait, by rules", "pay, by rules"});
    }

    private void begin(final Shop opened, final String settings) throws IOException {
        shop = opened;
        paysWithoutBill = settings.startsWith("pay");
        List.of(SLOW, MARKET).forEach(shop::account);
        shop.send(Command.setRule("market", Fee.to(MARKET, 30).ratePpm(100_000)));
        shop.terms("terms.slow.cycle = \"T+2\", missing-bill = " + (paysWithoutBill ? "pay" : "wait"));
        shop.merchants(SLOW + ",Slow,2,slow,", MARKET + ",Market,3,default,");
        shop.write("map.conf", """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, no = failed }
            kinds { P = payment, R = refund, C = chargeback, O = other }
            """);
        plan = Shop.SETTLES + "channels.pay { key = user_data_128, bill = \"bill-{date}\" }\n"
            + (settings.endsWith("rules") ? "channels.pay.book { from = " + Shop.FIRST + ", disputes = true, refunds = true }\n" : "");
        shop.plan(plan);
        shop.night();
    }

    private void sell(final Trouble trouble, final long amount) {
        sell(trouble, MERCHANTS.get(random.nextInt(2)), amount, trouble.compareTo(Trouble.OUR_REFUND) < 0 && random.nextBoolean());
    }

    private void sell(final Trouble trouble, final long merchant, final long amount, final boolean hasCommission) {
        final Sale sale = new Sale("N" + sales.size(), merchant, hasCommission, today, amount);
        final OrderCommand order = OrderCommand.pay(sale.number, Shop.CHANNEL, merchant, amount);
        shop.send(hasCommission ? order.rule("market") : order);
        sales.add(sale);
        tell(trouble + " " + sale);
        final int later = today + random.nextInt(3);
        switch (trouble) {
            case FAILS -> rows.add(new Row(sale, today, "P,%s,," + amount + ",no", 0));
            case IS_LATE -> row(sale, later + 1, "P", amount);
            default -> row(sale, today, "P", trouble == Trouble.IS_SMALLER ? amount - PART : amount);
        }
        if (EnumSet.of(Trouble.OUR_REFUND, Trouble.REFUND_ONLY_OURS, Trouble.REFUND_AND_CHARGEBACK).contains(trouble)) {
            shop.send(OrderCommand.refund(sale.number, "R" + sale.number).amount(PART));
        }
        switch (trouble) {
            case FAILS_LATER -> rows.add(new Row(sale, later, "P,%s,," + amount + ",no", -amount));
            case IS_REPEATED -> {
                repeated.add(sale.number);
                rows.add(new Row(sale, later, "P,%s,," + amount + ",ok", 0));
            }
            case OUR_REFUND, PORTAL_REFUND -> row(sale, later, "R", -PART);
            case CHARGEBACK, WON_CHARGEBACK, REFUND_AND_CHARGEBACK -> row(sale, later, "C", -PART);
            case TAKEN_BACK -> row(sale, later, "O", -amount);
            default -> {
                // The sale has no second row.
            }
        }
        if (trouble == Trouble.WON_CHARGEBACK || trouble == Trouble.REFUND_AND_CHARGEBACK) {
            row(sale, later + random.nextInt(2), trouble == Trouble.WON_CHARGEBACK ? "C" : "R",
                trouble == Trouble.WON_CHARGEBACK ? PART : -PART);
        }
    }

    private void row(final Sale sale, final int day, final String kind, final long money) {
        rows.add(new Row(sale, day, kind + ",%s," + ("RC".contains(kind) ? kind + sale.number : "") + ',' + money + ",ok", money));
    }

    private void closeDay() throws IOException {
        shop.cut();
        today++;
        for (int day = 0; day < today; day++) {
            if (random.nextInt(4) > 0) {
                deliver(day);
            }
        }
    }

    private void deliver(final int day) throws IOException {
        if (delivered.add(day)) {
            Files.createDirectory(shop.home.resolve("bill-" + Shop.day(day)));
            for (int copies = 1 + random.nextInt(2); copies > 0; copies--) {
                shop.write("bill-" + Shop.day(day) + "/" + copies + ".csv", rows.stream().filter(row -> row.day == day)
                    .map(row -> row.text.replace("%s", row.sale.number) + '\n')
                    .collect(Collectors.joining("", "kind,no,step,amount,state\n", "")));
            }
            tell("bill " + day);
        }
    }

    private void act() throws IOException {
        switch (random.nextInt(12)) {
            case 0 -> {
                tell("lost directory");
                delete("nights");
            }
            case 1 -> copy("nights", "backup");
            case 2 -> copy("backup", "nights");
            case 3 -> nightWith("first-date = " + Shop.FIRST + '\n' + Shop.SETTLES);
            case 4 ->
                nightWith(Files.readString(shop.home.resolve("night.conf")) + "\ndirectory = other-" + story.size() + ", first-date = "
                    + Shop.day(random.nextInt(today)));
            case 5, 6 -> {
                tell("settle");
                shop.settlement().run(Shop.day(today - 1));
                sendBankFiles();
            }
            case 7, 8 -> {
                night();
                decide(2);
            }
            case 9 -> {
                night();
                tell("proposals " + shop.correct());
            }
            default -> night();
        }
    }

    private void copy(final String from, final String to) throws IOException {
        if (Files.exists(shop.home.resolve(from))) {
            tell("copy " + from);
            delete(to);
            try (Stream<Path> files = Files.walk(shop.home.resolve(from))) {
                for (final Path file : files.toList()) {
                    Files.copy(file, shop.home.resolve(to).resolve(shop.home.resolve(from).relativize(file).toString()));
                }
            }
        }
    }

    private void delete(final String directory) throws IOException {
        if (Files.exists(shop.home.resolve(directory))) {
            FileTree.delete(shop.home.resolve(directory));
        }
    }

    private void nightWith(final String other) throws IOException {
        tell(other.contains("channels") ? other.substring(other.lastIndexOf("first-date")) : "no channel");
        shop.write("night.conf", other);
        night();
        shop.plan(plan);
    }

    private void night() throws IOException {
        tell("night");
        final NightReport report = shop.night();
        assertTrue(report.outcome().compareTo(NightReport.Outcome.STOPPED) <= 0 && !report.json().contains("control total"),
            () -> report.json() + story);
        sendBankFiles();
    }

    /** The operator asks the channel, which tells the truth. */
    private void decide(final int most) throws IOException {
        final List<Break> open = new ArrayList<>(shop.breaks().list());
        // A kept gain does not name its order, so it can be a repeated row.
        open.removeIf(each -> each.state() == Break.State.UNRECONCILED || (each.state() == Break.State.KEPT && each.owed() > 0));
        Collections.shuffle(open, random);
        for (final Break each : open.subList(0, Math.min(most, open.size()))) {
            final boolean isRepeat = each.owed() > 0 && repeated.contains(each.subject().substring(each.subject().lastIndexOf(' ') + 1));
            final Choice choice = isRepeat ? Choice.US : most < open.size() && random.nextInt(4) == 0 ? Choice.WAIT : Choice.MERCHANT;
            tell(choice + " " + each.text());
            shop.breaks().decide(each.id().toString(), choice);
        }
    }

    private void sendBankFiles() throws IOException {
        for (int day = 0; day < today; day++) {
            final String file = "out/payouts-" + Shop.day(day) + ".csv";
            for (final List<String> payout : Files.exists(shop.home.resolve(file)) ? shop.rows(file) : List.<List<String>>of()) {
                final long account = Long.parseLong(payout.get(0).substring(payout.get(0).indexOf('-') + 1));
                final long most = most(account, day);
                assertTrue(paid.merge(account, Long.parseLong(payout.get(5).replace(".", "")), Long::sum) <= most,
                    () -> payout.get(0) + " is overpaid: " + paid + " for " + most + story);
            }
            Files.deleteIfExists(shop.home.resolve(file));
        }
    }

    /** Money in counts once its bill has come. Money out counts up to the settled day, unless its bill is missing and may be. */
    private long most(final long account, final int day) {
        return rows.stream()
            .filter(
                row -> delivered.contains(row.day) ? row.money > 0 || row.day <= day : !paysWithoutBill && row.money < 0 && row.day <= day)
            .mapToLong(row -> row.sale.share(account, row.money)).sum()
            + sales.stream().filter(sale -> paysWithoutBill && !delivered.contains(sale.day))
                .filter(sale -> rows.stream()
                    .noneMatch(row -> row.sale.equals(sale) && row.money == sale.amount && delivered.contains(row.day)))
                .mapToLong(sale -> sale.share(account, sale.amount)).sum();
    }

    /** Large sales end all debts, once the last row of a trouble has come. */
    private void end() throws IOException {
        for (int i = 0; i < 7; i++) {
            if (i == 3) {
                MERCHANTS.stream().limit(2).forEach(merchant -> sell(Trouble.NONE, merchant, 1_000 * PRICE, true));
            }
            closeDay();
            for (int day = 0; day < today; day++) {
                deliver(day);
            }
            night();
            decide(i == 3 || i == 4 ? Integer.MAX_VALUE : 0);
        }
        assertEquals(List.of(), shop.breaks().list(), story::toString);
        assertEquals(MERCHANTS.stream().collect(Collectors.toMap(account -> account,
            account -> rows.stream().mapToLong(row -> row.sale.share(account, row.money)).sum())), paid, story::toString);
    }

    private void tell(final String event) {
        story.add("\n" + today + " " + event);
    }
}
