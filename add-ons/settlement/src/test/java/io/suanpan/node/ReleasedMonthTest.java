package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A month pays each merchant the same if release 0.7.0 runs its first days, with its own node, end-of-day run and files. */
@Tag(Campaign.LONG)
class ReleasedMonthTest {
    private static final String RELEASE = "24474777";
    /** A Monday. */
    private static final LocalDate FIRST = LocalDate.of(2026, 11, 2);
    private static final int DAYS = 31;
    /** Days that the release closes. It waits for the bill of the last one. */
    private static final int OLD_DAYS = 4;
    private static final int TRADING_DAYS = 16;
    private static final List<Integer> MERCHANTS = List.of(21, 22, 23, 24);
    private static final int UNBILLED = 60_000;
    private static final int DECIDED = 7_000;
    private static final int REFUND = 2_000;

    /**
     * The release keeps the reserve of a sale that is withheld, and lets a refund wait until its date is due. That moves money between the
     * first payouts of these merchants.
     */
    private static final Pattern MOVED = Pattern.compile("202611(0.|1[01])-2[24]");

    @TempDir
    private Path directory;
    private Path home;
    private Build build;
    private ServingNode node;

    @Test
    void shouldEndWithTheSamePayoutsIfTheMonthBeginsOnTheRelease() throws IOException, InterruptedException {
        final Process script = new ProcessBuilder("../../.ci/released", RELEASE).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final Build released = new Build(Path.of(new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()));
        assertEquals(0, script.waitFor());

        final SortedMap<String, Long> own = month("own", Build.THIS);
        final SortedMap<String, Long> carried = month("carried", released);

        assertEquals(unmoved(own), unmoved(carried));
        for (final int merchant : MERCHANTS) {
            final long sales = IntStream.range(0, TRADING_DAYS).mapToLong(day -> amount(day, merchant)).sum()
                + (merchant == 22 ? DECIDED : 0) - (long) REFUND * TRADING_DAYS / 2;
            for (final SortedMap<String, Long> month : List.of(own, carried)) {
                assertEquals(sales - sales / 100, month.entrySet().stream().filter(payout -> payout.getKey().endsWith("-" + merchant))
                    .mapToLong(Map.Entry::getValue).sum(), "merchant " + merchant);
            }
        }
    }

    private static List<Map.Entry<String, Long>> unmoved(final SortedMap<String, Long> payouts) {
        return payouts.entrySet().stream().filter(payout -> !MOVED.matcher(payout.getKey()).matches()).toList();
    }

    /** Returns the amounts in the bank files, by the ids of the payouts. No payout is answered, so all stay open. */
    private SortedMap<String, Long> month(final String name, final Build first) throws IOException {
        home = Files.createDirectory(directory.resolve(name));
        writePlans();
        try (ServingNode opened = serve(first)) {
            open();
            for (int day = 0; day < OLD_DAYS; day++) {
                trade(day);
                run("night");
                if (day == 2) {
                    decide();
                }
            }
            assertEquals(0, opened.terminate());
        }
        try (ServingNode opened = serve(Build.THIS)) {
            bill(OLD_DAYS - 1);
            run("night");
            assertTrue(opened.get("/v1/accounts/23").body().contains("\"available\":" + (REFUND / 100 - REFUND)),
                "sales that are not due are unconfirmed, and a refund counts at once");
            for (int day = OLD_DAYS; day < DAYS; day++) {
                trade(day);
                run("night");
            }
            assertTrue(opened.get("/v1/accounts/21").body().contains("\"unconfirmed\":" + (UNBILLED - UNBILLED / 100)));
        }
        return payouts();
    }

    private ServingNode serve(final Build of) {
        build = of;
        node = new ServingNode(home, home.resolve("data"), ServingNode.SETTINGS, of::suanpan);
        return node;
    }

    private void writePlans() throws IOException {
        Files.writeString(home.resolve("map.conf"), "columns { merchant-no = no, refund-no = refund, amount = sum }, refunds = negative");
        Files.writeString(home.resolve("merchants.csv"),
            "account,name,bank_account,terms,reserve_account\n21,A,71,,\n22,B,72,kept,31\n23,C,73,weekly,\n24,D,74,slow,");
        Files.writeString(home.resolve("plan.conf"), """
            ledger = 156, bank-account = 2, control-account = 3, merchants = merchants.csv, output = out, missing-bill = wait
            terms { default.cycle = "T+1", slow.cycle = "T+3", weekly.cycle = "weekly wednesday" }
            terms.kept { cycle = "T+0", reserve { percent = 10, days = 6 } }""");
        Files.writeString(home.resolve("night.conf"), "first-date = " + FIRST
            + """
                    , settlement.plans = [plan.conf]
                    channels.pay { account = 1, ledger = 156, format = csv, map = map.conf, bill = "{date}.csv", suspense = 5 }
                channels.pay { stop-above = 1000000, ignore = [no-totals] }""");
    }

    private void open() throws IOException {
        for (final int[] account : new int[][] {{1, 1001}, {2, 1002}, {3, 2909}, {4, 4001}, {5, 2901}, {21, 2001}, {22, 2001}, {23, 2001},
            {24, 2001}, {31, 2003}}) {
            post("{'op':'open_account','id':" + account[0] + ",'ledger':156,'code':" + account[1]
                + (account[0] > 20 ? ",'flags':['debits_must_not_exceed_credits']}" : "}"));
        }
        post("{'op':'day_cut','book_date':'" + FIRST + "','flags':['far_ahead']}");
        post("{'op':'set_rule','rule':'r','fees':[{'credit_account_id':4,'code':2,'rate_ppm':10000}]}");
        pay("UNBILLED", 21, UNBILLED);
        pay("DECIDED", 22, DECIDED);
    }

    private void trade(final int day) throws IOException {
        for (final int merchant : day < TRADING_DAYS ? MERCHANTS : List.<Integer>of()) {
            pay(day + "-" + merchant, merchant, amount(day, merchant));
            if (hasRefunds(day)) {
                post("{'op':'refund_order','order_number':'" + (day - 1) + '-' + merchant + "','number':'R','amount':" + REFUND + '}');
            }
        }
        post("{'op':'day_cut','book_date':'" + FIRST.plusDays(day + 1) + "','flags':['far_ahead']}");
        if (day != OLD_DAYS - 1) {
            bill(day);
        }
    }

    /** Each sale of merchant 21 is in the bill of the next date, so one is open when the release ends. */
    private void bill(final int day) throws IOException {
        final StringBuilder rows = new StringBuilder("no,refund,sum\n");
        for (final int merchant : MERCHANTS) {
            final int sold = merchant == 21 ? day - 1 : day;
            if (sold >= 0 && sold < TRADING_DAYS) {
                rows.append(sold).append('-').append(merchant).append(",,").append(amount(sold, merchant) / 100).append('\n');
            }
            if (hasRefunds(day)) {
                rows.append(day - 1).append('-').append(merchant).append(",R,").append(-REFUND / 100).append('\n');
            }
        }
        Files.writeString(home.resolve(FIRST.plusDays(day) + ".csv"), rows);
    }

    /** On every second day, each merchant refunds a part of its sale of the day before. */
    private static boolean hasRefunds(final int day) {
        return day % 2 == 1 && day < TRADING_DAYS;
    }

    private void decide() throws IOException {
        final Matcher id = Pattern.compile("(?s)DECIDED.*?--decide (\\S+)").matcher(run("night"));
        assertTrue(id.find());
        run("breaks", "--decide", id.group(1), "--as", "us");
    }

    private static long amount(final int day, final int merchant) {
        return 1_000L * (merchant + 7 * day);
    }

    private void pay(final String number, final int merchant, final long amount) throws IOException {
        post("{'op':'pay_order','number':'" + number + "','payer':1,'payee':" + merchant + ",'amount':" + amount + ",'rule':'r'}");
    }

    private void post(final String command) throws IOException {
        final String answer = node.post(command).body();
        assertTrue(answer.contains("\"result\":\"ok\""), answer);
    }

    /** An open break, or a bank that does not answer, may ask for an operator. */
    private String run(final String verb, final String... more) throws IOException {
        final String[] words = Stream
            .concat(Stream.of(verb, "--plan", home.resolve("night.conf").toString(), "--node", "127.0.0.1:" + node.port()),
                Stream.of(more))
            .toArray(String[]::new);
        final Program.Ended ended = build.equals(Build.THIS) ? Program.ask(words) : runReleased(words);
        assertTrue(List.of(0, 4, 75).contains(ended.exitCode()), ended::toString);
        return ended.out();
    }

    private Program.Ended runReleased(final String... words) throws IOException {
        final Path out = home.resolve("said");
        final Process process = build.suanpan(words).redirectErrorStream(true).redirectOutput(out.toFile()).start();
        Await.until(words[0] + " ends", () -> !process.isAlive());
        return new Program.Ended(process.exitValue(), Files.readString(out), "");
    }

    private SortedMap<String, Long> payouts() throws IOException {
        final SortedMap<String, Long> payouts = new TreeMap<>();
        for (int day = 0; day < DAYS; day++) {
            final Path file = home.resolve("out/payouts-" + FIRST.plusDays(day) + ".csv");
            (Files.exists(file) ? Files.readAllLines(file) : List.<String>of()).stream().skip(1).map(row -> row.split(",", -1))
                .forEach(row -> assertNull(payouts.put(row[0], new BigDecimal(row[5]).movePointRight(2).longValueExact())));
        }
        return payouts;
    }
}
