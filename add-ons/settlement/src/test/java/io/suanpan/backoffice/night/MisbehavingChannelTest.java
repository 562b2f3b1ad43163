package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.backoffice.settle.Tap;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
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
 * Months with a channel that misbehaves, merchants who withdraw and share their money, and an operator who kills runs, changes plans,
 * replaces bills, loses the night's directory and restores old copies of it. The oracle knows only the bills and the bank files, and checks
 * two laws: no more leaves an account than the channel has confirmed, and confirmed money is paid on time.
 */
@Tag(Campaign.SCALED)
class MisbehavingChannelTest {
    private static final long SLOW = 12_001;
    /** Gets a tenth of some sales. */
    private static final long MARKET = 22_001;
    /** Has only troubles that the bills explain, so they tell its money on each day. */
    private static final long PLAIN = 32_001;
    private static final List<Trouble> PLAIN_TROUBLES = List.of(Trouble.NONE, Trouble.FAILS, Trouble.IS_NEXT_DAY, Trouble.IS_SMALLER,
        Trouble.IS_LACKING, Trouble.CHARGEBACK);
    private static final List<Trouble> CHAIN_TROUBLES = List.of(Trouble.NONE, Trouble.FAILS, Trouble.IS_NEXT_DAY, Trouble.IS_SMALLER,
        Trouble.IS_LACKING, Trouble.FAILS_LATER);
    private static final List<Long> MERCHANTS = List.of(Shop.MERCHANT, SLOW, MARKET, PLAIN);
    private static final long PRICE = 1_000;
    private static final long PART = 300;
    private static final long COUPON = 10;

    private final Random random = new Random(Seeds.next(getClass()));
    private final List<Row> rows = new ArrayList<>();
    private final List<Sale> sales = new ArrayList<>();
    private final Set<Integer> delivered = new HashSet<>();
    private final Set<Integer> replaced = new HashSet<>();
    /** Calls that the gateway makes on a later day. */
    private final Map<Integer, List<OrderCommand>> calls = new HashMap<>();
    private final Set<String> repeated = new HashSet<>();
    private final Map<Long, Long> paid = new TreeMap<>();
    private final Map<Long, Long> coupons = new HashMap<>();
    private final List<String> story = new ArrayList<>();
    private Shop shop;
    private String plan;
    private int today;
    /** Number of bills that a night has read. */
    private int read;

    private enum Trouble {
        NONE, FAILS, FAILS_TWICE, IS_LATE,
        IS_NEXT_DAY,
        IS_LACKING, IS_SMALLER, IS_LARGER, FAILS_LATER, IS_REPEATED, BOOKED_LATE, BOOKED_LATE_AND_FAILS,
        OUR_REFUND, OUR_REFUND_FAILS, REFUND_ONLY_OURS, REFUND_NEVER_MADE, PORTAL_REFUND, PORTAL_REFUND_FAILS,
        CHARGEBACK, WON_CHARGEBACK, TAKEN_BACK, REFUND_AND_CHARGEBACK,
        /** Two captures have a half each. If the channel has made only the first, its bill repeats that row. */
        IN_PARTS, PART_IS_REPEATED,
        /** The gateway books a reversal. The bill fails the paid row, lacks the sale, or shows it less the reversal. */
        REVERSED, REVERSED_WITHOUT_ROWS, REVERSED_AND_SMALLER,
        /** The first version of the bill is wrong. */
        SHOWN_LARGER, SHOWN_FAILED, SHOWN_TAKEN_BACK,
        /** Two sellers have a half each, and the first refunds its half. */
        CART_FAILS, CART_TAKEN_BACK, CART_CHARGEBACK, CART_PORTAL_REFUND
    }

    /** Versions of a bill that have a row. Both have a pending one. */
    private enum Version {
        BOTH, WRONG, RIGHT, PENDING
    }

    /** The day is that of its booking. */
    private record Sale(String number, List<Long> sellers, boolean hasCommission, int day, long amount) {
        long share(final long account, final long money) {
            final long commission = hasCommission ? money / 10 : 0;
            return account == MARKET ? commission : sellers.contains(account) ? (money - commission) / sellers.size() : 0;
        }

        /** The part of one seller. */
        Sale of(final int seller) {
            return new Sale(number, List.of(sellers.get(seller)), hasCommission, day, amount);
        }
    }

    /** Row of a bill, with the money that it says has moved. Only sales and refunds move the commission. */
    private record Row(Sale sale, int day, String kind, String step, long amount, boolean isFailed, long money, Version version) {
        String line() {
            final boolean isPart = kind.equals("P") && !step.isEmpty();
            return String.join(",", kind, sale.number, isPart ? "" : step, isPart ? step : "", Long.toString(amount),
                isFailed ? "no\n" : version == Version.PENDING ? "later\n" : "ok\n");
        }

        long share(final long account) {
            return "PR".contains(kind) ? sale.share(account, money) : sale.sellers.contains(account) ? money : 0;
        }
    }

    @ParameterizedTest
    @MethodSource("months")
    void shouldPayEverybodyExactlyTheirMoney(final int month, @TempDir final Path home) throws IOException {
        try (Shop opened = new Shop(home, "")) {
            tell("month " + month);
            begin(opened);
            while (today < Campaign.size(6, 16)) {
                IntStream.range(0, 5).forEach(i -> sell(Trouble.values()[random.nextInt(Trouble.values().length)], PRICE));
                sell(PLAIN_TROUBLES.get(random.nextInt(PLAIN_TROUBLES.size())), List.of(PLAIN), PRICE, false);
                sellInChain();
                closeDay();
                for (int acts = 1 + random.nextInt(4); acts > 0; acts--) {
                    act();
                }
            }
            end();
        }
    }

    private static IntStream months() {
        return IntStream.range(0, Campaign.size(1, 3));
    }

    private void begin(final Shop opened) throws IOException {
        shop = opened;
        List.of(SLOW, MARKET, PLAIN).forEach(account -> shop.account(account, Flag.NEEDS_CONFIRMATION));
        shop.send(Command.setRule("market", Fee.to(MARKET, 30).ratePpm(100_000)));
        shop.terms("terms.slow.cycle = \"T+2\"");
        shop.merchants(SLOW + ",Slow,2,slow,", MARKET + ",Market,3,default,", PLAIN + ",Plain,4,default,");
        shop.write("map.conf", """
            columns { merchant-no = no, refund-no = step, dispute-no = step, amount = amount, kind = kind, status = state }
            columns.channel-no = id
            unit = minor, refunds = negative, statuses { ok = success, later = pending, no = failed }
            kinds { P = payment, R = refund, C = chargeback, O = other }
            """);
        plan = Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 1000000, bill = \"bill-{date}\" }\n";
        shop.plan(plan);
        shop.night();
    }

    private void sell(final Trouble trouble, final long amount) {
        final int first = random.nextInt(2);
        sell(trouble, trouble.name().startsWith("CART") ? List.of(MERCHANTS.get(first), MERCHANTS.get(1 - first))
            : List.of(MERCHANTS.get(first)), amount, random.nextBoolean());
    }

    private void sell(final Trouble trouble, final List<Long> sellers, final long amount, final boolean hasCommission) {
        final int day = trouble.name().startsWith("BOOKED_LATE") ? today + 1 + random.nextInt(2) : today;
        final Sale sale = new Sale("N" + sales.size(), sellers, hasCommission, day, amount);
        final OrderCommand order = OrderCommand.pay(sale.number, amount).payer(Shop.CHANNEL, amount);
        sellers.forEach(seller -> order.payee(seller, amount / sellers.size()));
        final boolean isInParts = trouble.name().contains("PART");
        if (isInParts) {
            order.authorize(0);
        }
        call(day, hasCommission ? order.rule("market") : order);
        sales.add(sale);
        final int later = today + random.nextInt(3);
        tell(trouble + " " + sale + " later " + later);
        if (isInParts) {
            addParts(sale, later, trouble == Trouble.PART_IS_REPEATED);
            return;
        }
        addSaleRows(trouble, sale, later);
        addStepRows(trouble, sale, later);
    }

    /** The marketplace's tenth is a transfer of its own. A coupon, which needs no bill, can stand anywhere before it. */
    private void sellInChain() {
        final long seller = MERCHANTS.get(random.nextInt(2));
        final Sale sale = new Sale("N" + sales.size(), List.of(seller), true, today, PRICE);
        final Trouble trouble = CHAIN_TROUBLES.get(random.nextInt(CHAIN_TROUBLES.size()));
        final List<Command> chain = new ArrayList<>(List.of(
            shop.posting(Command.transfer(), Shop.CHANNEL, seller, PRICE, 1).reference(sale.number),
            shop.posting(Command.transfer(), seller, MARKET, PRICE / 10, 30)));
        final int coupon = trouble == Trouble.NONE || trouble == Trouble.IS_NEXT_DAY ? random.nextInt(3) : 2;
        if (coupon < 2) {
            chain.add(coupon, shop.posting(Command.transfer(), Shop.WALLET, seller, COUPON, 3));
            coupons.merge(seller, COUPON, Long::sum);
        }
        shop.send(Chain.of(chain));
        sales.add(sale);
        tell(trouble + " in a chain " + sale + " coupon " + coupon);
        addSaleRows(trouble, sale, today + random.nextInt(3));
    }

    private void addParts(final Sale sale, final int later, final boolean isRepeated) {
        final long half = sale.amount / 2;
        call(today, OrderCommand.capture(sale.number, "1").amount(half).notFinal());
        call(later, OrderCommand.capture(sale.number, "2"));
        rows.add(new Row(sale, today, "P", "1", half, false, half, Version.BOTH));
        rows.add(new Row(sale, later, "P", isRepeated ? "1" : "2", half, false, isRepeated ? 0 : half, Version.BOTH));
        if (isRepeated) {
            repeated.add(sale.number);
        }
    }

    private void addSaleRows(final Trouble trouble, final Sale sale, final int later) {
        switch (trouble) {
            case FAILS, FAILS_TWICE, CART_FAILS -> failed(sale, today, "P", sale.amount, 0);
            case IS_LACKING -> failed(sale, later + 1, "P", sale.amount, 0);
            case IS_NEXT_DAY -> row(sale, today + 1, "P", sale.amount);
            case IS_LATE -> row(sale, later + 1, "P", sale.amount);
            case IS_SMALLER -> row(sale, today, "P", sale.amount - PART);
            case REVERSED_WITHOUT_ROWS -> call(later, OrderCommand.reverse(sale.number, "V"));
            case REVERSED_AND_SMALLER -> {
                row(sale, today, "P", sale.amount - PART);
                call(later, OrderCommand.reverse(sale.number, "V").amount(PART));
            }
            case IS_LARGER -> row(sale, today, "P", sale.amount + PART);
            case SHOWN_LARGER, SHOWN_FAILED -> {
                final long shown = sale.amount + (trouble == Trouble.SHOWN_LARGER ? PART : 0);
                final boolean isFailed = trouble == Trouble.SHOWN_FAILED;
                rows.add(new Row(sale, today, "P", "", shown, isFailed, isFailed ? 0 : shown, Version.WRONG));
                rows.add(new Row(sale, today, "P", "", sale.amount, false, sale.amount, Version.RIGHT));
            }
            default -> row(sale, today, "P", sale.amount);
        }
        switch (trouble) {
            case FAILS_TWICE -> failed(sale, later + 1, "P", sale.amount, 0);
            case FAILS_LATER, BOOKED_LATE_AND_FAILS -> failed(sale, later, "P", sale.amount, -sale.amount);
            case REVERSED -> {
                failed(sale, later, "P", sale.amount, -sale.amount);
                // After the row's day, the run could have booked it.
                call(today + random.nextInt(later - today + 1), OrderCommand.reverse(sale.number, "V"));
            }
            case IS_REPEATED -> {
                repeated.add(sale.number);
                rows.add(new Row(sale, later, "P", "", sale.amount, false, 0, Version.BOTH));
            }
            default -> {
                // The sale has no second row.
            }
        }
    }

    private void addStepRows(final Trouble trouble, final Sale sale, final int later) {
        final String refund = "R" + sale.number;
        if (trouble.name().matches("(OUR_)?REFUND.*")) {
            call(today, OrderCommand.refund(sale.number, refund).amount(PART));
        }
        if (sale.sellers.size() > 1) {
            call(today, OrderCommand.refund(sale.number, "half" + sale.number).payee(sale.sellers.get(0)));
            if (trouble != Trouble.CART_FAILS) {
                rows.add(new Row(sale.of(0), today, "R", "half" + sale.number, -sale.amount / 2, false, -sale.amount / 2, Version.BOTH));
            }
        }
        final Sale last = sale.of(sale.sellers.size() - 1);
        if (trouble.name().matches("(OUR|PORTAL)_REFUND.*|REFUND_NEVER_MADE|(WON_)?CHARGEBACK") && random.nextBoolean()
            && !sale.sellers.contains(PLAIN)) {
            final String kind = trouble.name().endsWith("CHARGEBACK") ? "C" : "R";
            tell("pending first");
            rows.add(new Row(sale, today, kind, kind + sale.number, -PART, false, 0, Version.PENDING));
        }
        switch (trouble) {
            case OUR_REFUND, OUR_REFUND_FAILS, PORTAL_REFUND, PORTAL_REFUND_FAILS, CART_PORTAL_REFUND -> row(last, later, "R", -PART);
            case CHARGEBACK, WON_CHARGEBACK, REFUND_AND_CHARGEBACK, CART_CHARGEBACK -> row(last, later, "C", -PART);
            case TAKEN_BACK, CART_TAKEN_BACK -> row(last, later, "O", -sale.amount / sale.sellers.size());
            case SHOWN_TAKEN_BACK ->
                rows.add(new Row(sale, today, random.nextBoolean() ? "O" : "C", "", -PART, false, -PART, Version.WRONG));
            case REFUND_NEVER_MADE -> {
                failed(sale, later, "R", -PART, 0);
                if (random.nextBoolean()) {
                    call(today + random.nextInt(3), OrderCommand.failRefund(sale.number, refund));
                }
            }
            default -> {
                // The sale has no other row.
            }
        }
        switch (trouble) {
            case OUR_REFUND_FAILS, PORTAL_REFUND_FAILS -> failed(sale, later + random.nextInt(2), "R", -PART, PART);
            case WON_CHARGEBACK -> row(sale, later + random.nextInt(2), "C", PART);
            case REFUND_AND_CHARGEBACK -> row(sale, later + random.nextInt(2), "R", -PART);
            default -> {
                // Nothing follows.
            }
        }
    }

    private void call(final int day, final OrderCommand call) {
        if (day == today) {
            shop.send(call);
        } else {
            calls.computeIfAbsent(day, any -> new ArrayList<>()).add(call);
        }
    }

    private void row(final Sale sale, final int day, final String kind, final long money) {
        rows.add(new Row(sale, day, kind, "RC".contains(kind) ? kind + sale.number : "", money, false, money, Version.BOTH));
    }

    private void failed(final Sale sale, final int day, final String kind, final long amount, final long money) {
        rows.add(new Row(sale, day, kind, kind.equals("R") ? kind + sale.number : "", amount, true, money, Version.BOTH));
    }

    private void closeDay() throws IOException {
        shop.cut();
        today++;
        calls.getOrDefault(today, List.of()).forEach(shop::send);
        for (int day = 0; day < today; day++) {
            if (random.nextInt(4) > 0) {
                deliver(day);
            }
        }
    }

    private void deliver(final int day) throws IOException {
        if (delivered.add(day)) {
            writeBill(day);
        }
    }

    private void replace(final int day) throws IOException {
        if (delivered.contains(day) && replaced.add(day)) {
            delete("bill-" + Shop.day(day));
            writeBill(day);
        }
    }

    private void writeBill(final int day) throws IOException {
        Files.createDirectory(shop.home.resolve("bill-" + Shop.day(day)));
        for (int copies = 1 + random.nextInt(2); copies > 0; copies--) {
            shop.write("bill-" + Shop.day(day) + "/" + copies + ".csv", rows.stream().filter(row -> row.day == day && isShown(row))
                .map(Row::line).collect(Collectors.joining("", "kind,no,step,id,amount,state\n", "")));
        }
        tell((replaced.contains(day) ? "new bill " : "bill ") + day);
    }

    private boolean isShown(final Row row) {
        return row.version != (replaced.contains(row.day) ? Version.WRONG : Version.RIGHT);
    }

    private void act() throws IOException {
        switch (random.nextInt(17)) {
            case 0 -> {
                tell("lost directory");
                delete("nights");
            }
            case 1 -> copy("nights", "backup");
            case 2 -> copy("backup", "nights");
            case 3 -> nightWith("first-date = " + Shop.FIRST + '\n' + Shop.SETTLES);
            case 4 ->
                nightWith(Files.readString(shop.home.resolve("night.conf")) + "\ndirectory = other-" + story.size() + ", first-date = "
                    + Shop.day(random.nextInt(Math.min(read + 1, today))));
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
                if (random.nextBoolean()) {
                    killedNight();
                } else {
                    replaceAfterTheHolds();
                }
            }
            case 10, 11 -> {
                night();
                decide(Integer.MAX_VALUE);
            }
            case 12, 13 -> {
                if (random.nextBoolean()) {
                    tell("lost directory");
                    delete("nights");
                }
                replace(random.nextInt(today));
                night();
            }
            case 14, 15 -> {
                night();
                withdraw(MERCHANTS.get(1 + random.nextInt(3)));
            }
            default -> night();
        }
    }

    /** The merchant first asks for more than the bills have, and then moves some of its money away, or to the marketplace. */
    private void withdraw(final long account) {
        final long tooMuch = Math.max(0, most(account) - paid.getOrDefault(account, 0L)) + 1;
        assertEquals(Reason.EXCEEDS_CREDITS,
            shop.client.execute(shop.posting(Command.transfer(), account, Shop.WALLET, tooMuch, 11)).reason(),
            story::toString);
        final long amount = shop.client.execute(Account.read(account)).available().orElseThrow() / 2;
        final long target = account != MARKET && random.nextBoolean() ? MARKET : Shop.WALLET;
        if (amount > 0) {
            tell(account + " moves " + amount + " to " + target);
            shop.move(account, target, amount, 1);
            paid.merge(account, amount, Long::sum);
            paid.merge(MARKET, target == MARKET ? -amount : 0, Long::sum);
        }
    }

    /** The connection ends at some request. The repeat can find no directory. */
    private void killedNight() throws IOException {
        final int request = random.nextInt(150);
        tell("killed at " + request);
        try (Tap tap = new Tap(shop.ledger.address(), request, own -> own.client.close())) {
            try {
                shop.night(tap.client, run -> run);
            } catch (final IllegalStateException | SettleException e) {
                assertTrue(e.getMessage().contains("closed"), e::getMessage);
            }
            Await.until("the last request has arrived", tap::isIdle);
        }
        if (random.nextBoolean()) {
            delete("nights");
        }
        night();
    }

    /** A run is killed before its bank file, and the channel then corrects the newest bills. */
    private void replaceAfterTheHolds() throws IOException {
        tell("killed after the holds");
        shop.killedNight();
        replace(today - 1);
        replace(Math.max(0, today - 2));
        night();
    }

    private boolean isRepeat(final Break each) {
        return each.owed() > 0 && repeated.contains(each.subject().substring(each.subject().lastIndexOf(' ') + 1));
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
        run(other.contains("channels"));
        shop.plan(plan);
    }

    private void night() throws IOException {
        final boolean wasSettled = isSettled();
        run(true);
        assertTrue(isSettled() || read < today, () -> "all bills have come, and the date is not settled " + story);
        assertTrue(wasSettled || !isSettled() || paid.getOrDefault(PLAIN, 0L) >= most(PLAIN),
            () -> "is paid late: " + paid + " for " + most(PLAIN) + story);
    }

    private boolean isSettled() {
        return shop.settled().equals(Shop.day(today - 1));
    }

    private void run(final boolean readsBills) throws IOException {
        tell("night");
        while (readsBills && delivered.contains(read)) {
            read++;
        }
        final NightReport report = shop.night();
        assertTrue(report.outcome().compareTo(NightReport.Outcome.STOPPED) <= 0 && !report.json().contains("control total"),
            () -> report.json() + story);
        sendBankFiles();
    }

    /** The operator asks the channel, which tells the truth. */
    private void decide(final int most) throws IOException {
        final List<Break> open = new ArrayList<>(shop.breaks().list());
        open.removeIf(each -> each.state() == Break.State.CARRIED && each.dues().containsKey(PLAIN));
        Collections.shuffle(open, random);
        for (final Break each : open.subList(0, Math.min(most, open.size()))) {
            final Choice choice = isRepeat(each) ? Choice.US : most < open.size() && random.nextInt(4) == 0 ? Choice.WAIT : Choice.MERCHANT;
            tell(choice + " " + each.text());
            try {
                shop.breaks().decide(each.id().toString(), choice);
            } catch (final BadInputException | SettleException e) { // the sale is not booked yet, or the merchant is paid out
                assertTrue(e.getMessage().matches(".*(no merchant is known|is not the id of an open break|exceeds_credits|pending).*"),
                    () -> e + " " + story);
            }
        }
    }

    private void sendBankFiles() throws IOException {
        for (int day = 0; day < today; day++) {
            final String file = "out/payouts-" + Shop.day(day) + ".csv";
            for (final List<String> payout : Files.exists(shop.home.resolve(file)) ? shop.rows(file) : List.<List<String>>of()) {
                final long account = Long.parseLong(payout.get(0).substring(payout.get(0).indexOf('-') + 1));
                final long most = most(account);
                assertTrue(paid.merge(account, Long.parseLong(payout.get(5).replace(".", "")), Long::sum) <= most,
                    () -> payout.get(0) + " is overpaid: " + paid + " for " + most + story);
            }
            Files.deleteIfExists(shop.home.resolve(file));
        }
    }

    /** Money of an account in the bills that a night has read. */
    private long most(final long account) {
        return rows.stream().filter(row -> isShown(row) && row.day < read).mapToLong(row -> row.share(account)).sum()
            + coupons.getOrDefault(account, 0L);
    }

    /** Large sales end all debts, once the last row of a trouble has come. */
    private void end() throws IOException {
        for (int i = 0; i < 8; i++) {
            if (i == 3) {
                Stream.of(Shop.MERCHANT, SLOW, PLAIN).forEach(seller -> sell(Trouble.NONE, List.of(seller), 1_000 * PRICE, true));
            }
            closeDay();
            for (int day = 0; day < today; day++) {
                deliver(day);
                if (i == 2) {
                    replace(day);
                }
            }
            night();
            decide(i >= 3 && i <= 5 ? Integer.MAX_VALUE : 0);
        }
        assertEquals(List.of(), shop.breaks().list(), story::toString);
        assertEquals(MERCHANTS.stream().collect(Collectors.toMap(account -> account,
            account -> rows.stream().filter(row -> row.version != Version.WRONG).mapToLong(row -> row.share(account)).sum()
                + coupons.getOrDefault(account, 0L))),
            paid, story::toString);
    }

    private void tell(final String event) {
        story.add("\n" + today + " " + event);
    }
}
