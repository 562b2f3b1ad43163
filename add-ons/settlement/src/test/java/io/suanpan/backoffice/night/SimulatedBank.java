package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.Decision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Bank with books of its own, which never reads the ledger. It pays each file once, however often it gets it, and can skip a payout
 * without a word. Its answers come late, twice, out of order, in unknown words or never; its statements are true, but can be late, cut ids
 * and lose texts.
 */
final class SimulatedBank {
    /** Money that has left for good on behalf of each merchant. */
    final Map<Long, Long> paid = new TreeMap<>();
    /** Truth about each payout that has reached its end. */
    final Map<String, Decision> fates = new HashMap<>();

    private static final long CHARGE = 3;
    private static final List<String> WORDS = List.of("File already processed", "Auftrag liegt vor", "批次已存在", "AM05", "AC04");

    private final Shop shop;
    private final Shop.Form form;
    private final SplittableRandom random;
    private final NavigableMap<Integer, List<Job>> agenda = new TreeMap<>();
    private final List<String> entries = new ArrayList<>();
    private final Set<String> files = new HashSet<>();
    private boolean isCalm;
    private int today;

    private interface Job {
        void run() throws IOException;
    }

    private record BankOrder(String id, long amount, boolean isRefused, String text) {
        long merchant() {
            return Long.parseLong(id.substring(id.indexOf('-') + 1));
        }
    }

    SimulatedBank(final Shop shop, final SplittableRandom random, final Shop.Form form) {
        this.form = form;
        this.shop = shop;
        this.random = random;
    }

    /** From now on it pays all, and at once. */
    void calmDown() {
        isCalm = true;
    }

    void deposit(final long amount) {
        entries.add(Long.toString(amount));
    }

    /** Takes the new bank files away, does the day's work, and writes its statement. */
    void day(final int day) throws IOException {
        today = day;
        for (int date = 0; date < day; date++) {
            final Path file = shop.home.resolve("out/payouts-" + Shop.day(date) + ".csv");
            if (Files.exists(file)) {
                final List<String> rows = Files.readAllLines(file);
                Files.delete(file);
                later(delay(2), () -> receive(rows));
            }
        }
        work();
        final Path statement = shop.statement(form, day, entries.toArray(String[]::new));
        final String text = Files.readString(statement);
        Files.delete(statement);
        entries.clear();
        later(oneIn(5) ? delay(4) : 0, () -> Files.writeString(statement, text));
        work();
    }

    private void work() throws IOException {
        for (List<Job> jobs = agenda.remove(today); jobs != null; jobs = agenda.remove(today)) {
            for (final Job job : jobs) {
                job.run();
            }
        }
    }

    private void receive(final List<String> rows) {
        final boolean refusesAll = oneIn(9);
        final List<BankOrder> orders = rows.stream().skip(1).map(row -> row.split(",", -1))
            .map(row -> new BankOrder(row[0], Long.parseLong(row[5].replace(".", "")), refusesAll || oneIn(7),
                oneIn(2) ? "" : ' ' + row[7]))
            .toList();
        final String file = orders.get(0).id().substring(0, 8) + "-C2909";
        assertTrue(files.add(file), file + " is written once");
        orders.stream().filter(BankOrder::isRefused).forEach(order -> fates.put(order.id(), Decision.REJECTED));
        if (refusesAll || oneIn(2)) { // the second copy of a file gets the same answer as a bad file
            rejectAll(file, orders);
        }
        if (!refusesAll) {
            answer(report(file, "ACCP"));
            later(delay(2), () -> execute(file, orders));
        }
    }

    private void rejectAll(final String file, final List<BankOrder> orders) {
        switch (random.nextInt(4)) {
            case 0 -> answer(report(file, "RJCT"));
            case 1 -> answer(table(orders, order -> oneIn(20) ? "abgelehnt" : "failed"));
            default -> orders.forEach(order -> answer(table(List.of(order), each -> "failed")));
        }
    }

    private void execute(final String file, final List<BankOrder> orders) {
        final boolean isBatch = oneIn(4);
        final String good = oneIn(2) ? "accepted" : "paid";
        final List<BankOrder> skipped = orders.stream().filter(order -> !isBatch && !order.isRefused() && oneIn(12)).toList();
        skipped.forEach(order -> fates.put(order.id(), Decision.REJECTED));
        answer(table(orders, order -> order.isRefused() ? "rejected" : skipped.contains(order) ? "accepted" : good));
        long sum = 0;
        for (final BankOrder order : orders.stream().filter(each -> !each.isRefused() && !skipped.contains(each)).toList()) {
            paid.merge(order.merchant(), order.amount(), Long::sum);
            sum += order.amount();
            if (!isBatch) {
                entries.add(-order.amount() + " " + order.id() + order.text());
            }
            if (oneIn(6)) {
                entries.add(-CHARGE + " " + order.id() + ' ' + Shop.CHARGE);
            }
            if (oneIn(8)) {
                later(delay(9), () -> sendBack(order));
            } else {
                fates.put(order.id(), Decision.PAID);
            }
        }
        if (isBatch && sum > 0) {
            entries.add(-sum + " " + file);
        }
    }

    private void sendBack(final BankOrder order) {
        final long back = order.amount() - (oneIn(2) ? order.amount() / 20 : 0);
        paid.merge(order.merchant(), -back, Long::sum);
        entries.add(back + " " + order.id() + order.text());
        answer(table(List.of(order), each -> "returned"));
        later(6, () -> fates.put(order.id(), Decision.RETURNED)); // a person waits for the statement with the fee
    }

    /** Somebody tidies the folder, so no answer stays there. */
    private void answer(final String text) {
        for (int copies = random.nextInt(3); copies > 0; copies--) {
            later(oneIn(2) ? delay(6) : 0, () -> {
                final Path file = shop.write("answers/" + random.nextLong(Long.MAX_VALUE), text);
                later(1 + delay(2), () -> Files.delete(file));
            });
        }
    }

    private String table(final List<BankOrder> orders, final Function<BankOrder, String> status) {
        final String reason = WORDS.get(random.nextInt(WORDS.size()));
        return orders.stream().map(order -> order.id() + ',' + status.apply(order) + ',' + reason + '\n')
            .collect(Collectors.joining("", "payout_id,status,reason\n", ""));
    }

    static String report(final String file, final String status) {
        return "<Document><CstmrPmtStsRpt><OrgnlGrpInfAndSts><OrgnlMsgId>" + file + "</OrgnlMsgId><GrpSts>" + status
            + "</GrpSts></OrgnlGrpInfAndSts></CstmrPmtStsRpt></Document>";
    }

    private void later(final int days, final Job job) {
        agenda.computeIfAbsent(today + days, day -> new ArrayList<>()).add(job);
    }

    private int delay(final int most) {
        return isCalm ? 0 : random.nextInt(most + 1);
    }

    private boolean oneIn(final int cases) {
        return !isCalm && random.nextInt(cases) == 0;
    }
}
