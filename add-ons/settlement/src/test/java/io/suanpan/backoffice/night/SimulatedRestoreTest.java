package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.night.Breaks.Choice;
import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.AmountForm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Months in which the channel makes trouble, and the operator changes plans, loses folders, and restores the ledger by the manual's steps.
 * The test knows only what the channel has really moved, what the bank files have paid, and which losses a person has given to us.
 */
@Tag(Campaign.SCALED)
class SimulatedRestoreTest {
    private static final long SLOW = 12_001;
    private static final List<Long> MERCHANTS = List.of(Shop.MERCHANT, SLOW, 22_001L);
    private static final String PLAN = Shop.SETTLES + "channels.pay { key = user_data_128, stop-above = 1000000 }\n";

    private final Random random = new Random(Seeds.next(getClass()));
    private final List<Row> rows = new ArrayList<>();
    /** Payouts that the bank has made, by day and merchant. */
    private final NavigableMap<Integer, Map<Long, Long>> paid = new TreeMap<>();
    /** Commands that the gateway can send again. */
    private final List<Runnable> sinceBackup = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private RestorableLedger ledger;
    private Shop shop;
    private String folder = "nights";
    private int today;
    private int backupDay;
    /** Number of bills that a night has read. */
    private int read;

    /** Sale or chargeback, with the signed amounts of the gateway and of the channel, and who is to bear the difference. */
    private static final class Row {
        String order;
        long merchant;
        int billDay;
        long ours;
        long theirs;
        Choice choice;
        boolean isDecided;
    }

    @ParameterizedTest
    @MethodSource("months")
    void shouldPayEachMerchantExactlyItsMoney(final int month, @TempDir final Path home) throws IOException {
        try (RestorableLedger books = new RestorableLedger(); Shop opened = new Shop(home, PLAN, books.client)) {
            begin(books, opened);
            while (today < Campaign.size(8, 30)) {
                trade();
                act();
                close();
                act();
                act();
                if (today == 4 + month % 3) {
                    restore();
                }
            }
            end();
        }
    }

    /** The night knew the next bill, so the lost payout differs. No bill has confirmed the last sale. */
    @Test
    void shouldNotPayALostPayoutAgainThatAPersonHasBooked(@TempDir final Path home) throws IOException {
        try (RestorableLedger books = new RestorableLedger(); Shop opened = new Shop(home, PLAN, books.client)) {
            begin(books, opened);
            row(sell(Shop.MERCHANT, 1_000).order, Shop.MERCHANT, 0, -700).billDay++;
            close();
            close();
            night();
            close();
            restore();
            sell(Shop.MERCHANT, 5_000);
            night();
            assertEquals(300, paid(Shop.MERCHANT));
        }
    }

    private static IntStream months() {
        return IntStream.range(0, Campaign.size(1, 3));
    }

    private void begin(final RestorableLedger books, final Shop opened) throws IOException {
        ledger = books;
        shop = opened;
        MERCHANTS.stream().skip(1).forEach(shop::account);
        shop.terms("terms.slow.cycle = \"T+2\", missing-bill = wait");
        shop.merchants(SLOW + ",Slow,2,slow,", "22001,Third,3,default,");
        shop.write("map.conf", """
            columns { merchant-no = no, dispute-no = step, amount = amount, kind = kind, status = state }
            unit = minor, refunds = negative, statuses { ok = success, no = failed }, kinds { P = payment, C = chargeback }
            """);
        if (random.nextBoolean()) {
            night();
        }
        backUp();
    }

    private void trade() {
        for (final long merchant : MERCHANTS) {
            final Row sale = sell(merchant, 1_000 + random.nextInt(9_000));
            switch (random.nextInt(8)) {
                case 0 -> sale.theirs = 0;
                case 1 -> sale.theirs -= 500;
                case 2 -> sale.billDay++;
                case 3 -> row(sale.order, merchant, 0, -700).billDay += random.nextInt(3);
                default -> sell(merchant, 20_000);
            }
        }
    }

    private Row sell(final long merchant, final long amount) {
        final Row row = row("N" + (1_000 + rows.size()), merchant, amount, amount);
        sinceBackup.add(() -> shop.send(OrderCommand.pay(row.order, Shop.CHANNEL, merchant, amount)));
        sinceBackup.get(sinceBackup.size() - 1).run();
        return row;
    }

    private Row row(final String order, final long merchant, final long ours, final long theirs) {
        final Row row = new Row();
        row.order = order;
        row.merchant = merchant;
        row.billDay = today;
        row.ours = ours;
        row.theirs = theirs;
        row.choice = random.nextBoolean() ? Choice.US : Choice.MERCHANT;
        rows.add(row);
        return row;
    }

    private void close() throws IOException {
        shop.write("bill-" + Shop.day(today) + ".csv", rows.stream().filter(row -> row.billDay == today)
            .map(row -> (row.theirs < 0 ? "C," : "P,") + row.order + ",D," + (row.theirs == 0 ? row.ours + ",no\n" : row.theirs + ",ok\n"))
            .collect(Collectors.joining("", "kind,no,step,amount,state\n", "")));
        shop.cut();
        final int day = ++today;
        sinceBackup.add(() -> shop.send(Command.dayCut(Shop.day(day))));
    }

    private void act() throws IOException {
        switch (today == 0 ? -1 : random.nextInt(12)) {
            case 0 -> backUp();
            case 1 -> restore();
            case 2 -> {
                tell("folder lost");
                delete(folder);
            }
            case 3 -> {
                tell("other folder");
                folder = "nights-" + story.size();
                shop.plan(PLAN + "directory = " + folder);
            }
            case 4 -> nightWithoutChannel();
            case 5, 6 -> settle();
            case 7, 8 -> decide();
            default -> night();
        }
    }

    private void backUp() throws IOException {
        tell("backup");
        ledger.backUp();
        shop.client = ledger.client;
        sinceBackup.clear();
        backupDay = today;
    }

    /** The steps of "After a restore" in settle.md. */
    private void restore() throws IOException {
        tell("restore");
        ledger.restore();
        shop.client = ledger.client;
        sinceBackup.forEach(Runnable::run);
        assertTrue(assertThrows(SettleException.class, () -> shop.settlement().run(Shop.day(today - 1))).getMessage().contains("restored"));
        final int sent = paid.isEmpty() ? -1 : paid.lastKey();
        final int known = (int) Math.max(-1, shop.settled().toEpochDay() - Shop.FIRST.toEpochDay());
        shop.settlement().afterRestore(sent < 0 ? null : Shop.day(sent));
        for (int day = Math.max(0, Math.min(known + 1, backupDay - 1)); day <= today; day++) {
            delete(folder + '/' + Shop.day(day));
            for (final String name : day > known ? List.of("statements-", "problems-") : List.<String>of()) {
                delete("out/" + name + Shop.day(day) + ".csv");
            }
        }
        final int[] lost = IntStream.rangeClosed(known + 1, sent).toArray();
        final boolean isCareful = random.nextBoolean();
        for (final int day : lost) {
            final NightReport report = shop.night(run -> run.until(Shop.day(day)));
            assertEquals(Shop.day(day), shop.settled(), () -> report.json() + story);
            assertFalse(Files.exists(bankFile(day)), story::toString);
            if (isCareful) {
                bookAgain(day);
            }
        }
        if (!isCareful) {
            tell("compares only when a task says so");
            night();
            assertEquals(lost.length > 0, shop.night().json().contains("--confirm-restore"), story::toString);
            assertEquals(IntStream.of(lost).allMatch(day -> MERCHANTS.stream().allMatch(each -> reserved(day, each) == real(day, each))),
                confirmRestore(), story::toString);
            for (final int day : lost) {
                bookAgain(day);
            }
        }
        assertTrue(confirmRestore(), story::toString);
        night(); // the ledger has lost what the later bills deny
        if (random.nextBoolean()) {
            backUp();
        }
    }

    /** Gives the ledger all files that the bank has ever got. Returns false if it finds a difference. */
    private boolean confirmRestore() throws IOException {
        final StringBuilder table = new StringBuilder("payout_id,amount\n");
        paid.forEach((day, file) -> file
            .forEach((merchant, amount) -> table.append(number(day, merchant) + ',' + AmountForm.text(amount, 2) + '\n')));
        try {
            shop.settlement().confirmRestore(List.of(shop.write("sent.csv", table.toString())));
            return true;
        } catch (final SettleException e) {
            tell(e.getMessage());
            return false;
        }
    }

    private long reserved(final int day, final long merchant) {
        return new Books(shop.client).record(SettlementStep.PAYOUT.id(Shop.day(day), merchant)).amount();
    }

    private long real(final int day, final long merchant) {
        return paid.getOrDefault(day, Map.of()).getOrDefault(merchant, 0L);
    }

    private void bookAgain(final int day) throws IOException {
        for (final long merchant : MERCHANTS) {
            final long reserved = reserved(day, merchant);
            final long real = real(day, merchant);
            if (reserved == real) {
                answer(day, merchant, real);
                continue;
            }
            tell("payout " + number(day, merchant) + " is " + reserved + " for " + real);
            if (reserved > 0) {
                assertEquals(0, shop.decide(number(day, merchant), Decision.REJECTED).problems(), story::toString);
            }
            if (real > 0) {
                shop.send(OrderCommand.pay(number(day, merchant), merchant, Shop.BANK, real).code(11).byChannel());
            }
        }
    }

    private void nightWithoutChannel() throws IOException {
        tell("no channel");
        shop.write("night.conf", "first-date = " + Shop.FIRST + "\n" + Shop.SETTLES + "directory = " + folder);
        shop.night();
        sendBankFiles();
        shop.plan(PLAN + "directory = " + folder);
    }

    private void settle() throws IOException {
        tell("settle");
        shop.settlement().run(Shop.day(today - 1));
        sendBankFiles();
    }

    private void night() throws IOException {
        tell("night");
        read = today;
        final NightReport report = shop.night();
        assertTrue(Set.of(NightReport.Outcome.DONE, NightReport.Outcome.STOPPED).contains(report.outcome()), () -> report.json() + story);
        sendBankFiles();
    }

    private void decide() throws IOException {
        night();
        for (final Break each : shop.breaks().list()) {
            if (each.state() != Break.State.CARRIED) {
                final Row row = rows.stream().filter(one -> one.ours != one.theirs && each.subject().contains(one.order)).findAny()
                    .orElseThrow(() -> new AssertionError("no trouble has caused " + each.text() + story));
                tell(row.choice + " " + each.text());
                row.isDecided = true;
                shop.breaks().decide(each.id().toString(), row.choice);
            }
        }
    }

    private void sendBankFiles() throws IOException {
        for (int day = 0; day < today; day++) {
            if (Files.exists(bankFile(day))) {
                assertTrue(paid.isEmpty() || day > paid.lastKey(), story::toString);
                paid.put(day, new HashMap<>());
                for (final List<String> payout : shop.rows(shop.home.relativize(bankFile(day)).toString())) {
                    final long merchant = Long.parseLong(payout.get(0).substring(payout.get(0).indexOf('-') + 1));
                    paid.get(day).put(merchant, Long.parseLong(payout.get(5).replace(".", "")));
                    assertTrue(paid(merchant) <= owed(merchant), () -> payout + ": " + paid(merchant) + " for " + owed(merchant) + story);
                    answer(day, merchant, paid.get(day).get(merchant));
                }
                Files.delete(bankFile(day));
            }
        }
    }

    private void answer(final int day, final long merchant, final long amount) throws IOException {
        if (amount > 0) {
            final Path file = shop.write("answer.csv",
                "payout_id,status,amount\n" + number(day, merchant) + ",paid," + AmountForm.text(amount, 2) + '\n');
            assertEquals(0, new BankAnswers(shop.client, plan()).apply(file).problems(), story::toString);
        }
    }

    /** Sales without trouble cover all debts, and all bills come. */
    private void end() throws IOException {
        for (int i = 0; i < 5; i++) {
            if (i == 2) {
                MERCHANTS.forEach(merchant -> sell(merchant, 50_000));
            }
            close();
            decide();
        }
        assertEquals(List.of(), shop.breaks().list(), story::toString);
        MERCHANTS.forEach(merchant -> assertEquals(owed(merchant), paid(merchant), story::toString));
    }

    private long paid(final long merchant) {
        return paid.values().stream().mapToLong(file -> file.getOrDefault(merchant, 0L)).sum();
    }

    /** Money that the bills so far have moved, and the losses that a person has given to us. */
    private long owed(final long merchant) {
        final ToLongFunction<Row> amount = row -> row.isDecided && row.choice == Choice.US ? row.ours : row.theirs;
        return rows.stream().filter(row -> row.merchant == merchant && row.billDay < read).mapToLong(amount).sum();
    }

    private void delete(final String name) throws IOException {
        if (Files.exists(shop.home.resolve(name))) {
            FileTree.delete(shop.home.resolve(name));
        }
    }

    private SettlementPlan plan() {
        return SettlementPlan.read(shop.home.resolve("plan.conf"));
    }

    private Path bankFile(final int day) {
        return shop.home.resolve("out/payouts-" + Shop.day(day) + ".csv");
    }

    private static String number(final int day, final long merchant) {
        return Shop.day(day).toString().replace("-", "") + '-' + merchant;
    }

    private void tell(final String event) {
        story.addAll(List.of("day " + today, event));
    }
}
