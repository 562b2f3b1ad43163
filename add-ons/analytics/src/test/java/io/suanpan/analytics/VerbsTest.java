package io.suanpan.analytics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.Main;
import io.suanpan.node.SuanpanCommand;
import io.suanpan.node.cli.Terminal;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The verbs on three days of a small acquirer, whose figures can be calculated in the head. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VerbsTest {
    private static final int BANK = 1;
    private static final int FEES = 2;
    private static final int TEA = 10;
    private static final int BOOKS = 11;
    private static final int BUYER = 20;
    private static final int FIRST = (int) LocalDate.parse("2026-12-01").toEpochDay();
    private static final String DANGEROUS = "=1+1<b>茶";

    private Path home;
    private Path data;
    private Path folder;

    /** End of a verb. */
    private record Run(int exitCode, String out, String err) {
        void requireRefusal(final int expected, final String words) {
            assertEquals(expected, exitCode, err);
            assertTrue(err.contains(words), err);
        }
    }

    @BeforeAll
    void trade(@TempDir final Path directory) {
        home = directory;
        data = home.resolve("data");
        folder = data.resolve("parquet");
        trade(data, 0, 2);
        assertEquals(new Run(0, """
            book date none: written, and equal to the trial balance
            book date 2026-12-01: written, and equal to the trial balance
            %s: has the book dates from none to 2026-12-01
            """.formatted(folder), ""), run("export", "--data", data, "--format", "parquet", "--book-date", "2026-12-01"));
    }

    private static void trade(final Path data, final int lateMs, final int cuts) {
        try (ModelJournal journal = new ModelJournal(data)) {
            journal.passMs(lateMs);
            journal.write(account(BANK, 0), account(FEES, 0), account(TEA, 0), account(BOOKS, 0),
                account(BUYER, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS), Names.ofAccount(TEA).withName(DANGEROUS).command(),
                Command.of(Operation.SET_RULE).rule("card").fees(List.of(Fee.to(FEES, 9).withRatePpm(10_000))).build(), cut(0));
            journal.write(move(Operation.TRANSFER, BANK, BUYER, 50_000).code(2).id(1).userData64(-1).build(),
                move(Operation.PAY, BUYER, TEA, 10_000).rule("card").id(2).merchantReference("1234567890123456789012345678").build(),
                move(Operation.PAY, BUYER, TEA, 90_000).rule("card").id(3).build(),
                move(Operation.HOLD, BUYER, BOOKS, 3_000).id(4).merchantReference("H-4").build(),
                move(Operation.HOLD, BUYER, BOOKS, 700).id(5).timeoutS(1).build(), move(Operation.HOLD, BUYER, BOOKS, 40).id(6).build());
            if (cuts == 0) {
                return;
            }
            journal.write(cut(1));
            journal.passMs(2_000);
            journal.write(Command.of(Operation.CAPTURE).id(7).reference(Id128.of(4)).amount(2_000).rule("card").build(),
                Command.of(Operation.REFUND).id(8).reference(Id128.of(2)).amount(2_500).flags(TransferFlags.PROPORTIONAL).build());
            journal.write(List.of(Payment.of(Id128.of(9), move(Operation.TRANSFER, BUYER, TEA, 5_000).build(),
                move(Operation.TRANSFER, TEA, FEES, 30).code(9).build()).commands()));
            journal.write(cut(2), move(Operation.TRANSFER, BANK, FEES, 1L << 60).code(2).id(10).build());
        }
    }

    @Test
    void shouldAnswerTheObviousQueriesFromFilesAndJournalTogether() throws IOException {
        assertEquals("""
            book_date   code                  sum
            ----------  ----  -------------------
            2026-12-01     1                10000
            2026-12-01     2                50000
            2026-12-01     9                  100
            2026-12-02     1                 9500
            2026-12-02     9                   75
            2026-12-03     2  1152921504606846976
            (6 rows)
            hold_id  reference  status    captured  remaining
            -------  ---------  --------  --------  ---------
            4        H-4        captured      2000          0
            5                   expired          0          0
            6                   open             0         40
            (3 rows)
            operation  amount  fees  legs  reference
            ---------  ------  ----  ----  ----------------------------
            pay         10000   100     2  1234567890123456789012345678
            capture      2000    20     2  H-4
            entry        5000    30     2
            refund       2500    25     2
            (4 rows)
            payment_id  reason           available
            ----------  ---------------  ---------
            3           exceeds_credits      40000
            (1 row)
            """, query("table", """
            select book_date, code, sum(amount) as sum from postings group by all order by all;
            select hold_id, reference, status, captured, remaining from holds order by 1;
            select * exclude (part, sequence) from (select 1 as part, sequence, operation, amount, fees, legs, reference from payments
            where code = 1 union all select 2, sequence, operation, amount, fees, legs, reference from refunds) order by part, sequence;
            select payment_id, reason, available from declines"""));
    }

    @Test
    void shouldTellTheNodeHowAnExportHasEnded() throws IOException {
        final Path tasks = Files.createDirectories(data.resolve("tasks"));
        run("export", "--data", data, "--format", "parquet", "--out", Files.createFile(home.resolve("no-folder")));
        assertEquals(List.of("export.failed"), List.of(tasks.toFile().list()));
        run("export", "--data", data, "--format", "parquet", "--book-date", "2026-12-01");
        assertEquals(List.of("export.ok"), List.of(tasks.toFile().list()));
    }

    @Test
    void shouldHaveTheReadyReports() throws IOException {
        assertEquals(List.of("2026-12-01 10 1 10000 100 9900", "2026-12-02 10 1 5000 30 4970", "2026-12-02 11 1 2000 20 1980",
            "2026-12-01 exceeds_credits 1 5 20.0", "2026-12-02 10 5000 2500 50.0", "5 700 expired", "6 40 open",
            "1 20 -4500", "2 10 2495", "3 11 1980", "4 2 25"),
            query("table", """
                select book_date, account_id, payments, volume, fees, net from volume_by_merchant where code = 1 order by 1, 2;
                select book_date, reason, declines, attempts, percent from decline_rate;
                select book_date, account_id, volume, refunded, percent from refund_rate;
                select hold_id, amount, status from uncaptured_holds;
                select rank, account_id, change from largest_movers where book_date = '2026-12-02' order by 1""").lines()
                .map(line -> line.strip().replaceAll(" +", " ")).filter(line -> Character.isDigit(line.charAt(0))).toList());
    }

    @Test
    void shouldKeepTextAndDigitsInEveryFormat() throws IOException {
        final String query = "select name, closed, 2 * 9007199254740992 as large, 1.50 as part, null as none, e'a\\n\"' as text,"
            + " (select max(user_data_64) from postings) as bits from accounts where account_id = 10";

        assertEquals("""
            [
            {"name":"=1+1<b>茶","closed":false,"large":"18014398509481984","part":1.50,"none":null,"text":"a\\n\\"",\
            "bits":"18446744073709551615"}
            ]
            """, query("json", query));
        assertEquals(
            "name,closed,large,part,none,text,bits\r\n\t=1+1<b>茶,false,18014398509481984,1.50,,\"a\n\"\"\",18446744073709551615\r\n",
            query("csv", query).replace("\"\t=1+1<b>茶\"", "\t=1+1<b>茶"));
        assertEquals("name       text\n---------  --------\n=1+1<b>茶  a\\u000a\"\n(1 row)\n",
            query("table", "select name, text from (" + query + ")"));
        final Path book = home.resolve("book.xlsx");
        assertEquals(0, run("sql", "--parquet", folder, "--out", book, query).exitCode());
        try (ZipFile zip = new ZipFile(book.toFile())) {
            final String sheet = new String(zip.getInputStream(zip.getEntry("xl/worksheets/sheet1.xml")).readAllBytes(),
                StandardCharsets.UTF_8);
            assertTrue(sheet.contains("18446744073709551615") && !sheet.contains("<f>"), sheet);
        }
    }

    @Test
    void shouldLeaveNoFileOfAQueryThatFails() {
        final Path out = home.resolve("failed.csv");

        run("sql", "--parquet", folder, "--out", out, "select amont from postings").requireRefusal(2, "\"amont\" not found");
        run("sql", "--parquet", folder, "--out", out, "select if(i < 400000, i, error('late')) from range(500000) t(i)")
            .requireRefusal(1, "late");
        run("sql", "--parquet", folder, "--out", out, "select 1; select 2").requireRefusal(2, "only --format table takes several results");
        run("sql", "--parquet", home, "select 1").requireRefusal(2, "is no folder of export --format parquet");
        assertFalse(Files.exists(out));
    }

    @Test
    void shouldWriteAPageWhoseTextStaysText() throws IOException {
        final Path page = home.resolve("report.html");

        assertEquals(0, run("report", "--data", data, "--book-date", "2026-12-02", "--code", 1, "--out", page).exitCode());

        final String html = Files.readString(page);
        assertTrue(html.contains("<dt>payments</dt><dd>2</dd></div><div><dt>volume</dt><dd>70.00</dd></div><div><dt>fees</dt><dd>0.50</dd>"
            + "</div><div><dt>refunded</dt><dd>25.00</dd>"), html);
        assertTrue(html.contains("=1+1&lt;b&gt;茶") && !html.contains(DANGEROUS) && html.contains("highest: 100.00 on 2026-12-01"), html);
        run("report", "--parquet", folder, "--book-date", "2026-12-02", "--out", page).requireRefusal(2, "the last 2026-12-01");
    }

    @Test
    void shouldWriteEachDateOnceAndNoticeEachChangeOfTheFolder() throws IOException {
        final Path own = home.resolve("own");
        final Path postings = own.resolve("postings/ledger=156/book_date=2026-12-01/part-0.parquet");
        final Path leftover = own.resolve("postings/ledger=156/book_date=2026-12-02/part-7.parquet");
        assertEquals(0, export(data, own, "--book-date", "2026-12-01").exitCode());
        final Object written = Files.getAttribute(postings, "fileKey");
        Files.copy(postings, Files.createDirectories(leftover.getParent()).resolve(leftover.getFileName()));

        assertTrue(export(data, own).out().startsWith("book date 2026-12-02: written"));
        assertEquals(own + ": has the book dates from none to 2026-12-02\n", export(data, own).out());
        assertEquals(written, Files.getAttribute(postings, "fileKey"));
        assertFalse(Files.exists(leftover));
        export(data, own, "--book-date", "2026-12-03").requireRefusal(2, "must be a closed book date");

        final byte[] bytes = Files.readAllBytes(postings);
        bytes[bytes.length / 2] ^= 1;
        Files.write(postings, bytes);
        run("sql", "--parquet", own, "--check", "select 1").requireRefusal(1, postings + ": is not as it was exported");
        Files.write(postings, Arrays.copyOf(bytes, bytes.length - 1));
        run("sql", "--parquet", own, "select 1").requireRefusal(1, postings + ": is not as it was exported");
        Files.delete(postings);
        export(data, own).requireRefusal(1, postings + ": is missing");
        FileTree.delete(own.resolve("book_dates/book_date=2026-12-01"));
        run("sql", "--parquet", own, "select 1").requireRefusal(1, "a book date between none and 2026-12-02 is missing");
        export(data, home).requireRefusal(2, "is neither an empty directory nor one of an earlier export");
    }

    @Test
    void shouldRefuseBooksThatAreForeignOrHaveGoneBack() {
        trade(home.resolve("foreign"), 1, 2);
        trade(home.resolve("older"), 0, 0);

        for (final String other : List.of("foreign", "older")) {
            run("sql", "--data", home.resolve(other), "--parquet", folder, "select 1")
                .requireRefusal(1, "they lack the close of book date 2026-12-01");
        }
    }

    @Test
    void shouldGoOnWithoutTheJournalsBeginning() throws IOException {
        final Path node = home.resolve("node");
        final Path own = home.resolve("of-node");
        try (EmbeddedNode running = EmbeddedNode.open(node, """
            node { durability = process, entry-commands = 512, page-rows = 8192, ring-commands = 32768, warn-free-bytes = 0 }
            journal { block-bytes = 4 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }, node.reserve-free-bytes = 0
            snapshot { free-bytes = 0, every = 0 s, at-day-cut = false, at-shutdown = false }, history.filter-bytes = 16 MiB
            ledger { accounts = 100, transfers = 20000, holds = 100, groups = 16, closings = 100, velocities = 10 }
            """)) {
            running.engine().execute(List.of(account(BANK, 0), account(TEA, 0), cut(0),
                move(Operation.HOLD, BANK, TEA, 5).id(1).merchantReference("OLD").build()));
            while (JournalFiles.of(node).list().size() < 2) {
                running.engine()
                    .execute(Stream.generate(() -> move(Operation.TRANSFER, BANK, TEA, 0).id(Id128.of(UUID.randomUUID())).build())
                        .limit(400).toList());
            }
            running.snapshot().join();
            running.engine().execute(List.of(cut(1), Command.of(Operation.CAPTURE).id(2).reference(Id128.of(1)).amount(5).build()));
            assertEquals(0, export(node, own).exitCode());
        }
        Files.delete(JournalFiles.of(node).list().get(0).path());
        final String query = "select book_date, reference, amount from postings where amount > 0";

        run("sql", "--data", node, query).requireRefusal(1, "Add the earlier files with --archive, or name a later book date with --from");
        assertEquals("book_date,reference,amount\r\n2026-12-02,,5\r\n", query("csv", query, "--data", node, "--from", "2026-12-02"));
        FileTree.delete(node.resolve("snapshots"));
        assertEquals("book_date,reference,amount\r\n2026-12-02,OLD,5\r\n", query("csv", query, "--data", node, "--parquet", own));
    }

    @Test
    void shouldGiveTheSameValuesInAnyFolder() throws IOException {
        final String query = "select book_date, ledger, sum(amount) from postings where book_date < '2026-12-03' group by all order by all";
        for (final String above : List.of("ledger=1/book_date=2020-01-01/amount=7", "a?b [c]*'d%20", "a\\b")) {
            final Path own = home.resolve(above).resolve("books");
            final Run export = export(data, own);
            assertEquals(0, export.exitCode(), export.err());
            assertEquals("book_date,ledger,sum(amount)\r\n2026-12-01,156,60100\r\n2026-12-02,156,9575\r\n",
                query("csv", query, "--parquet", own, "--check"));
        }
    }

    @Test
    void shouldReadOnlyTheFilesOfTheDateThatIsAskedFor() throws IOException {
        final Path own = home.resolve("pruned");
        assertEquals(0, export(data, own).exitCode());
        final Path other = own.resolve("postings/ledger=156/book_date=2026-12-02/part-0.parquet");
        Files.write(other, new byte[(int) Files.size(other)]);

        assertEquals("total\r\n60100\r\n",
            query("csv", "select sum(amount) total from postings where book_date = '2026-12-01'", "--parquet", own));
    }

    /** Berlin has the first of these hours twice, and lacks the second. Thailand has its own calendar, and Turkish its own capital i. */
    @Test
    @Tag(Campaign.LONG)
    void shouldGiveTheSameValuesInAnyTimeZoneAndLocale() throws IOException, InterruptedException {
        final String query = "select timestamptz '2026-10-25 01:30:00Z' a, timestamp '2026-03-29 02:30:00' b, year(a) y, [a], [b],"
            + " timestamptz '2026-03-29 02:30:00Z' c, a::varchar, 1234.5, * from postings order by timestamp";
        final String expected = query("csv", query);
        assertTrue(expected.contains("2026-10-25T01:30:00Z,2026-03-29T02:30,2026,"), expected);
        final Path out = home.resolve("abroad.csv");
        final ProcessBuilder abroad = ChildJvm.of(List.of("-Duser.language=tr", "-Duser.country=TR"), Main.class, "sql", "--data",
            data.toString(), "--out", out.toString(), query);
        abroad.environment().putAll(Map.of("TZ", "Europe/Berlin", "LC_ALL", "th_TH.UTF-8"));

        assertEquals(0, abroad.start().waitFor());
        assertEquals(expected, Files.readString(out));
    }

    @Test
    void shouldNameTheMissingJarOfSettlement() throws IOException, InterruptedException {
        final Path err = home.resolve("without.err");
        for (final String words : List.of("sql select(1)", "report --book-date 2026-12-01", "export --format parquet")) {
            final Path out = home.resolve("without");
            final ProcessBuilder child = ChildJvm.of(List.of(), Main.class,
                Stream.concat(Stream.of(words.split(" ", -1)), Stream.of("--data", data.toString(), "--out", out.toString()))
                    .toArray(String[]::new));
            final int place = child.command().lastIndexOf("-cp") + 1;
            child.command().set(place, child.command().get(place).replaceAll("[^:]*(suanpan-settlement|settlement/target)[^:]*:?", ""));

            assertEquals(1, child.redirectError(err.toFile()).start().waitFor(), words);
            assertTrue(Files.readString(err).contains("the jar suanpan-settlement"), Files.readString(err));
            assertFalse(Files.exists(out), words);
        }
    }

    private String query(final String format, final String query, final Object... options) throws IOException {
        final Path out = home.resolve("result");
        final Run run = run(Stream.concat(Stream.of("sql", "--format", format, "--out", out, query),
            options.length == 0 ? Stream.of("--data", data) : Stream.of(options)).toArray());
        assertEquals(0, run.exitCode(), run.err());
        return Files.readString(out);
    }

    private static Run export(final Path books, final Path out, final Object... options) {
        return run(Stream.concat(Stream.of("export", "--format", "parquet", "--data", books, "--out", out), Stream.of(options)).toArray());
    }

    private static Run run(final Object... words) {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int exitCode = new SuanpanCommand(Terminal.NONE, new PrintWriter(out, true), new PrintWriter(err, true))
            .run(Stream.of(words).map(String::valueOf).toArray(String[]::new));
        return new Run(exitCode, out.toString(), err.toString());
    }

    private static Command account(final long id, final int flags) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).flags(flags).build();
    }

    private static Command cut(final int day) {
        return Command.of(Operation.DAY_CUT).bookDate(FIRST + day).build();
    }

    private static CommandBuilder move(final Operation operation, final long debit, final long credit, final long amount) {
        return Command.of(operation).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1);
    }
}
