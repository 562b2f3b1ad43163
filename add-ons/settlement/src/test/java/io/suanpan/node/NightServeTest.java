package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.standalone.config.DayCutSchedule;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code night} and the scheduled cut with running nodes. */
class NightServeTest {
    private static final Path DOCS = Path.of("../../docs");
    private static final String PAYS = "'debit_account_id':10010001,'credit_account_id':20010001,'ledger':156,'code':1";

    @TempDir
    private Path home;

    /** The plan of the manual, with the bill of the page on reconciliation. Orders are found by their references, or those of their holds. */
    @Test
    void shouldDoWhatThePageShows() throws IOException {
        writeFiles();
        try (ServingNode node = new ServingNode(home, home.resolve("data"))) {
            assertTrue(night(node, 1).complaint().contains("has no book date yet"));
            for (final long account : new long[] {10010001, 10020001, 20010001, 29010001, 29090001, 30010001}) {
                send(node, "{'op':'open_account','id':" + account + ",'ledger':156,'code':" + account / 10_000 + "}");
            }
            send(node, "{'op':'day_cut','book_date':'2026-11-23','flags':['far_ahead']}",
                "{'op':'hold','id':1,'reference':'ORDER-1','amount':10000," + PAYS + "}",
                "{'op':'day_cut','book_date':'2026-11-24'}", "{'op':'capture','id':2,'hold_id':1}",
                "{'op':'transfer','id':3,'reference':'ORDER-2','amount':20000," + PAYS + "}",
                "{'op':'hold','id':4,'reference':'ORDER-3','amount':5000," + PAYS + "}", "{'op':'capture','id':5,'hold_id':4}",
                "{'op':'transfer','id':6,'reference':'=ORDER-4','amount':800," + PAYS + "}",
                "{'op':'hold','id':7,'reference':'ORDER-9','amount':1," + PAYS + "}", "{'op':'reverse','id':8,'original_id':7}",
                "{'op':'refund','id':9,'reference':'REFUND-1','original_id':3,'amount':2500}",
                "{'op':'refund','id':10,'reference':'REFUND-2','original_id':3,'amount':300}",
                "{'op':'transfer','id':11,'debit_account_id':10020001,'credit_account_id':10010001,'amount':30000,'ledger':156,'code':20}",
                "{'op':'transfer','id':12,'debit_account_id':20010001,'credit_account_id':10010001,'amount':214,'ledger':156,'code':21}",
                "{'op':'transfer','id':13,'debit_account_id':10020001,'credit_account_id':30010001,'amount':1000,'ledger':156,'code':80}",
                "{'op':'day_cut','book_date':'2026-11-25'}");

            night(node, 75);
            assertEquals(86_400, node.metric("suanpan_night_behind_seconds{step=\"settled\"}"));
            Files.copy(DOCS.resolve("examples/reconcile/wechat.csv"), home.resolve("bills/wechat-2026-11-24.csv"));
            final String out = night(node, 4).out();
            assertShown(out.substring(out.lastIndexOf("book date  ")).replace(home + "/", "").replaceAll(" --node \\S+", ""));
            assertBreaksCanWait(node);
            assertEquals(List.of(0.0, 2.0),
                List.of(node.metric("suanpan_night_behind_seconds{step=\"settled\"}"), node.metric("suanpan_open_differences")));
            assertTrue(Files.readString(home.resolve("nights/open-wechat.csv")).contains("\t=ORDER-4"));
            assertIdsAreThoseOfReconcile();
            send(node, "{'op':'day_cut','book_date':'2026-11-26'}", "{'op':'day_cut','book_date':'2026-11-27'}");
            assertEquals(2 * 86_400, node.metric("suanpan_night_behind_seconds{step=\"reconciled\"}"));
            Files.writeString(home.resolve("bank/camt-2026-11-24.xml"), statement());
            night(node, 4);
            assertShown(Files.readString(home.resolve("nights/2026-11-24/proof-156.txt")));
            for (final String item : Files.readAllLines(home.resolve("nights/open-wechat.csv")).stream().skip(1).toList()) {
                assertEquals(0, Program.ask("breaks", "--plan", home.resolve("night.conf").toString(), "--node", "127.0.0.1:" + node.port(),
                    "--decide", item.replaceAll("[\"\t]|,.*", ""), "--as", "us").exitCode());
            }
            assertTrue(night(node, 75, "--format", "json").out().contains("\"proved\":\"done\""));
            assertEquals(0, node.metric("suanpan_open_differences"));
            assertTrue(night(node, 2, "--book-date", "2026-11-27").complaint().contains("must be a closed book date"));
            assertTrue(node.get("/v1/nights").body().contains("\"settled\":\"done\",\"settled_count\":1"));
        }
    }

    @Test
    void shouldRingForAReferenceThatWasPaidTwiceUntilItIsRefunded() throws IOException {
        Files.writeString(home.resolve("night.conf"), "first-date = 2026-11-24, channels.pay { account = 10010001, ledger = 156, "
            + "format = wechat, bill = \"{date}.csv\", stop-above = 0 }");
        Files.createFile(home.resolve("2026-11-24.csv.none"));
        try (ServingNode node = new ServingNode(home, home.resolve("data"))) {
            send(node, "{'op':'open_account','id':10010001,'ledger':156,'code':1001}",
                "{'op':'open_account','id':20010001,'ledger':156,'code':2001}",
                "{'op':'day_cut','book_date':'2026-11-23','flags':['far_ahead']}",
                "{'op':'transfer','id':1,'reference':'ORDER-1','amount':100," + PAYS + "}", "{'op':'day_cut','book_date':'2026-11-24'}",
                "{'op':'transfer','id':2,'reference':'ORDER-1','amount':100," + PAYS + "}", "{'op':'day_cut','book_date':'2026-11-25'}");
            assertTrue(night(node, 4).out().contains("ORDER-1 was paid more than once"));
            assertEquals(1, node.metric("suanpan_night_stopped{step=\"differences\"}"));
            send(node, "{'op':'refund','id':3,'original_id':2}");
            night(node, 0);
            assertEquals(0, node.metric("suanpan_night_stopped{step=\"differences\"}"));
        }
    }

    @Test
    void shouldMatchABillByTheNumbersOfItsChannel() throws IOException {
        Files.writeString(home.resolve("night.conf"), "first-date = 2026-11-24, channels.pay { account = 10010001, ledger = 156, "
            + "format = stripe, bill = \"{date}.csv\", stop-above = 0, carry-days = 0, ignore = [no-totals] }");
        Files.writeString(home.resolve("2026-11-24.csv"), """
            source_id,charge_id,reporting_category,gross,currency
            ch_1,,charge,9.00,cny
            re_1,ch_1,refund,-1.00,cny
            dp_1,ch_1,dispute,-2.00,cny
            dp_2,ch_1,dispute,-3.00,cny
            """);
        final String step = "'scope':'a','order_number':'7','number':'S','channel':10010001,'channel_number':";
        try (ServingNode node = new ServingNode(home, home.resolve("data"))) {
            send(node, "{'op':'open_account','id':10010001,'ledger':156,'code':1001}",
                "{'op':'open_account','id':20010001,'ledger':156,'code':2001}",
                "{'op':'day_cut','book_date':'2026-11-24','flags':['far_ahead']}",
                "{'op':'pay_order','scope':'a','number':'7','payer':10010001,'payee':20010001,'amount':900,'capture':false}",
                "{'op':'capture_order'," + step + "'ch_1'}", "{'op':'refund_order','amount':100," + step + "'re_1'}",
                "{'op':'dispute_order','amount':200," + step + "'dp_1'}", "{'op':'day_cut','book_date':'2026-11-25'}");

            final String out = night(node, 0).out();

            assertTrue(out.contains("Rows in the bill: 4, equal: 3") && out.contains("the chargeback of order 7 of a is booked"), out);
            send(node, "{'op':'find_order','channel':10010001,'channel_number':'dp_2','posting':true}");
        }
    }

    /** The leader dies between two cuts. On a slow machine it can have made both; the result is the same. */
    @Test
    @Tag(Campaign.LONG)
    void shouldCutOnceThroughAChangeOfLeader() throws IOException {
        final Instant cut = Instant.now().plusSeconds(15).truncatedTo(ChronoUnit.SECONDS);
        final DayCutSchedule schedule = new DayCutSchedule(LocalTime.ofInstant(cut, ZoneOffset.UTC), ZoneOffset.UTC);
        final LocalDate date = schedule.dateAt(cut);
        try (ThreeMembers cluster = new ThreeMembers(home, "day-cut { at = \"" + schedule.at() + "\", zone = UTC }")) {
            final List<ServingNode> nodes = new ArrayList<>(cluster.nodes());
            Await.until("the first cut", () -> !nights(nodes.get(0)).contains("\"book_date\":null"));
            final boolean hasTwoDates = !nights(nodes.get(0)).contains(date.toString());
            Await.until("a leader", () -> nodes.stream().anyMatch(NightServeTest::leads));
            final ServingNode leader = nodes.stream().filter(NightServeTest::leads).findFirst().orElse(nodes.get(0));
            leader.kill();
            nodes.remove(leader);
            Await.until("a new leader", () -> nodes.stream().anyMatch(NightServeTest::leads)
                && nodes.stream().allMatch(node -> get(node, "/health/ready").statusCode() == 200));
            Await.until("the second cut", () -> nodes.stream().allMatch(node -> nights(node).contains(date.toString())));
            if (hasTwoDates) {
                send(nodes.get(0), "{'op':'open_account','id':1,'ledger':156,'code':1001}");
                Files.writeString(home.resolve("night.conf"), "first-date = " + date.minusDays(1)
                    + ", channels.pay { account = 1, ledger = 156, format = wechat, bill = \"{date}.csv\", stop-above = 0 }");
                night(nodes.get(0), 75);
                Files.createFile(home.resolve(date.minusDays(1) + ".csv.none"));
                night(nodes.get(1), 0);
                Await.until("both have the notes", () -> nodes.stream().allMatch(node -> nights(node).contains("\"reconciled\":\"done\"")));
                Await.until("both show the payouts",
                    () -> nodes.stream().allMatch(node -> get(node, "/v1/payouts?account_id=1").body().contains("\"payouts\":[]")));
            }
            assertTrue(nights(nodes.get(0)).startsWith("{\"book_date\":\"" + date), () -> nights(nodes.get(0)));
        }
    }

    /** Both commands read our side in their own ways, and give an item the same id. */
    private void assertIdsAreThoseOfReconcile() throws IOException {
        final Path all = home.resolve("all.ndjson");
        Await.until("the journal has the cut",
            () -> Program.ask("reconcile", "--data", home.resolve("data").toString(), "--book-date", "2026-11-24",
                "--account", "10010001", "--format", "wechat", "--bill", home.resolve("bills/wechat-2026-11-24.csv").toString(),
                "--corrections",
                all.toString(), "--suspense", "29010001").exitCode() == 1);
        assertEquals(Files.readAllLines(all).stream().map(line -> line.replaceAll(".*?\"id\":\"([^\"]+).*", "$1")).toList(),
            Files.readAllLines(home.resolve("nights/open-wechat.csv")).stream().skip(1).map(line -> line.replaceAll("[\"\t]|,.*", ""))
                .toList());
    }

    private void writeFiles() throws IOException {
        Files.copy(DOCS.resolve("examples/night/night.conf"), home.resolve("night.conf"));
        assertShown(Files.readString(home.resolve("night.conf")));
        Files.createDirectories(home.resolve("bills"));
        Files.createDirectories(home.resolve("bank/answers"));
        Files.writeString(home.resolve("merchants.csv"), "account,name,bank_account,terms\n20010001,Shop,001,default\n");
        Files.writeString(home.resolve("plan.conf"), "ledger = 156, bank-account = 10020001, control-account = 29090001, "
            + "merchants = merchants.csv, output = out,  terms.default.cycle = \"T+0\"");
    }

    private static String statement() {
        final String amount = "<Amt Ccy='CNY'>310</Amt><CdtDbtInd>CRDT</CdtDbtInd>";
        final String balance = "<Bal><Tp><CdOrPrtry><Cd>TYPE</Cd></CdOrPrtry></Tp>" + amount + "<Dt><Dt>2026-11-24</Dt></Dt></Bal>";
        return "<Document xmlns='urn:iso:std:iso:20022:tech:xsd:camt.053.001.02'><BkToCstmrStmt><Stmt><Id>1</Id><Acct><Id><Othr><Id>110022</Id>"
            + "</Othr></Id></Acct>" + balance.replace("TYPE", "OPBD").replace("310", "0") + balance.replace("TYPE", "CLBD") + "<Ntry>"
            + amount
            + "<Sts>BOOK</Sts></Ntry></Stmt></BkToCstmrStmt></Document>";
    }

    private void assertBreaksCanWait(final ServingNode node) {
        final String id = "4a44dfdd-c55b-26b2-e899-c181806939dc";
        final Function<String, Program.Ended> breaks = options -> Program.ask(Stream.concat(
            Stream.of("breaks", "--plan", home.resolve("night.conf").toString(), "--node", "127.0.0.1:" + node.port()),
            Stream.of(options.split(" ", -1))).toArray(String[]::new));

        assertEquals(List.of(2, 2, 0), Stream.of("--decide " + id + " --as CHOICE", "--decide 7 --as us", "--decide " + id + " --as wait")
            .map(options -> breaks.apply(options).exitCode()).toList());
        final String list = breaks.apply("--format json").out();
        assertTrue(list.contains(id + "\",\"channel\":\"wechat\",\"state\":\"difference\",\"waits\":true"), list);
        assertTrue(list.contains("\"difference\":-100,\"withheld\":100"), list);
    }

    private Program.Ended night(final ServingNode node, final int exitCode, final String... options) {
        final Program.Ended ended = Program.ask(Stream.concat(Stream.of("night", "--plan", home.resolve("night.conf").toString(), "--node",
            "127.0.0.1:" + node.port()), Stream.of(options)).toArray(String[]::new));
        assertEquals(exitCode, ended.exitCode(), ended::toString);
        return ended;
    }

    private static boolean leads(final ServingNode node) {
        return get(node, "/metrics").body().contains("suanpan_role{role=\"leader\"} 1");
    }

    private static String nights(final ServingNode node) {
        return get(node, "/v1/nights").body();
    }

    private static HttpResponse<String> get(final ServingNode node, final String path) {
        try {
            return node.get(path);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void send(final ServingNode node, final String... commands) throws IOException {
        for (final String command : commands) {
            final String answer = node.post(command).body();
            assertTrue(answer.contains("\"result\":\"ok\""), answer);
        }
    }

    private static void assertShown(final String output) throws IOException {
        assertTrue(Files.readString(DOCS.resolve("operate/end-of-day.md")).contains(output), output);
    }
}
