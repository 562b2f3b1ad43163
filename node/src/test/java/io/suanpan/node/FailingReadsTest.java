package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.HistoryContext;
import io.suanpan.node.Program.Ended;
import io.suanpan.node.UnreadableDisk.Access;
import io.suanpan.node.UnreadableDisk.Fault;
import io.suanpan.node.UnreadableDisk.Use;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Campaign: reads that fail, briefly or for long, under nodes, members and tools whose code is compiled. A run without faults shows which
 * files a program uses, and the faults are drawn from these.
 *
 * <p>A program may refuse or end. What it answers or writes with success must be what it gives without the fault. Afterwards it must
 * work again without any repair, because no byte was wrong.
 */
@Tag(Campaign.LONG)
class FailingReadsTest {
    private static final String SETTINGS = """
        ledger { accounts = 100, transfers = 2000, holds = 100, groups = 16, velocities = 10 }
        history.filter-bytes = 16 MiB
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }
        node { warn-free-bytes = 0, warm-up = 0 s }
        snapshot { free-bytes = 0, bytes-per-second = 0 }
        cluster { segment-bytes = 16 MiB, purge = false }
        """;
    /** Only compiled code goes on after a failed read of a mapped page. The scale model gives a small history an index. */
    private static final List<String> OPTIONS = List.of("-Xmx512m", "-XX:CompileThresholdScaling=0.2", "-XX:-CreateCoredumpOnCrash",
        "-XX:ErrorFile=/dev/null", "-D" + HistoryContext.SCALE + "=4096");
    private static final String DATE = "2024-03-04";
    private static final int AMOUNT = 1000;
    private static final int FEES = 15;
    private static final int MERCHANTS = 6;
    private static final int FIRST_MERCHANT = 10;
    private static final int FIRST_CONTROL = 20;
    /** Beginning of the name of a settlement's cache. */
    private static final String CACHE = ".postings-";
    private static final String OPENING = IntStream.range(1, FIRST_CONTROL + MERCHANTS)
        .mapToObj(id -> "{'op':'open_account','id':" + id + ",'ledger':156,'code':1},")
        .collect(Collectors.joining("", "[", "{'op':'day_cut','book_date':'" + DATE + "'},{'op':'set_rule','rule':'r','fees':["
            + String.join(",", Collections.nCopies(FEES, "{'credit_account_id':3,'code':2,'fixed':1}")) + "]}]"));
    private static final String NEXT_DAY = "{'op':'day_cut','book_date':'2024-03-05'}";
    private static final int BATCH = 200;
    /** With their fees, so many orders push the first ones out of memory. */
    private static final int MANY_ORDERS = 24_000;
    private static final int OLD_ORDERS = 7_000;
    private static final int RETRIED = 10;
    private static final int FEW_ORDERS = 600;
    /** Rounds of requests after which a node has compiled its searches and its journal. */
    private static final int WARMING_ROUNDS = 25;
    private static final int MOST_SKIPPED = 4;
    /** A start that has met so many failures is retrying. */
    private static final int RETRIES = 20;
    private static final Pattern RESULT = Pattern.compile("\"result\":\"(\\w+)\"");
    private static final Pattern ID = Pattern.compile("\"id\":(\"[^\"]+\")");
    private static final Pattern PAID = Pattern.compile("\"id\":1,[^}]*\"debits_posted\":(\\d+)");

    private final Random random = new Random(Seeds.next(FailingReadsTest.class));
    /** Orders that were answered as paid. The others below {@link #sent} have an unknown outcome. */
    private final BitSet paid = new BitSet();
    @TempDir
    private Path home;
    private UnreadableDisk disk;
    private WarmProgram program;
    private ReadingNode node;
    private int sent;
    /** Ids on the first page of the merchant's statement. */
    private List<String> statement;

    @RegisterExtension
    final AfterTestExecutionCallback output = test -> test.getExecutionException()
        .ifPresent(failure -> System.out.println(node == null ? "" : node.output()));

    @BeforeEach
    void mount() throws IOException {
        Files.writeString(home.resolve("suanpan.conf"), SETTINGS);
        disk = new UnreadableDisk(home);
        program = new WarmProgram(home.resolve("program"), OPTIONS);
    }

    @AfterEach
    void unmount() {
        CloseHelper.closeAll(node, program, disk);
    }

    @Test
    void shouldKnowOldOrdersAndPayMerchantsInFull() throws IOException {
        begin("node.durability = " + (random.nextBoolean() ? "process" : "disk"), MANY_ORDERS);
        Await.until("the history has its index", () -> node.get("/metrics").matches("(?s).*index_behind_records\\S* 0.*"));
        failWhileSettling();
        failWhileServing(Campaign.size(1, 5), "/data/history", "/data/journal");
        failAllReadsOfRows();
        requireEachOrderOnce();
        node.close();
        disk.copy("data", "killed");
        failWhileStarting(Campaign.size(1, 6));
    }

    @Test
    void shouldKeepEachOrderOfAMember() throws IOException {
        begin("cluster { member-id = 0, members = [\"" + OrdersThroughFailures.address() + "\"] }", FEW_ORDERS);
        Await.until("the snapshot is finished", () -> node.get("/v1/snapshots").contains("\"snapshots\":1"));
        disk.uses();
        restart();
        final List<Use> uses = usesOfAStart();
        final List<Fault> faults = new ArrayList<>(UnreadableDisk.faults(uses, Campaign.size(1, 1), random));
        faults.addAll(UnreadableDisk.faults(
            uses.stream().filter(use -> use.access() == Access.READ && use.files().matches("/data/(archive|cluster)/.*")).toList(),
            Campaign.size(1, 2), random));
        for (final Fault fault : faults) {
            node.close();
            disk.suffer(fault);
            node.start();
            Await.until(fault + " is over", () -> !node.isAlive() || node.isReady() || disk.failures() > RETRIES);
            request(BATCH, 1);
            report("start of a member", fault);
        }
        failWhileServing(Campaign.size(1, 1));
        requireEachOrderOnce();
    }

    @Test
    void shouldGiveWholeResultsOfTools() throws IOException {
        begin("", FEW_ORDERS);
        node.close();
        succeed("exec --config @suanpan.conf --data %data " + script(""));
        succeed("backup --config @suanpan.conf --data %data --to %backup");
        for (; sent < 8 * FEW_ORDERS; sent += FEW_ORDERS) {
            succeed("exec --config @suanpan.conf --data %data " + script(orders(sent, FEW_ORDERS)));
        }
        assertTrue(succeed("journal archive --all-closed --data %data --to %archive").contains("archived"));
        for (final String tool : List.of("export --book-date " + DATE, "statement --account " + FIRST_MERCHANT, "journal dump",
            "journal verify --format json",
            "audit --format json")) {
            failWhileRunning(tool + " --data %data --archive %archive", Campaign.size(1, 14), () -> "");
        }
        failWhileRunning("backup --config @suanpan.conf --data %data --to @copy", Campaign.size(1, 8), this::checkCopy);
        failWhileRunning("restore --config @suanpan.conf --from %backup --archive %archive --data @copy", Campaign.size(1, 8),
            this::checkCopy);
    }

    /** Starts a node, and pays orders before and after a snapshot and a day-cut. */
    private void begin(final String settings, final int orders) throws IOException {
        node = new ReadingNode(home.resolve("node"), disk.path("data"), SETTINGS + settings, OPTIONS);
        restart();
        Await.until("the accounts are open", () -> !node.post("/v1/commands", OPENING).isEmpty());
        while (sent < orders) {
            if (sent == orders - BATCH) {
                Await.until("the snapshot is taken", () -> !node.post("/v1/snapshots", "").isEmpty());
            }
            sent += BATCH;
            Await.until("the orders are paid", () -> pay(sent - BATCH, BATCH));
        }
        assertEquals(List.of("ok"), all(RESULT, node.post("/v1/commands", NEXT_DAY)));
        statement = readStatement();
        assertFalse(statement.isEmpty());
    }

    private void restart() throws IOException {
        node.start();
        Await.until("the node is ready", () -> {
            assertTrue(node.isAlive(), "the node starts without a fault");
            return node.isReady();
        });
    }

    /** Each merchant has a plan of its own. It reads the day from the cache of the first, and what that lacks from the node's history. */
    private void failWhileSettling() throws IOException {
        Files.createDirectory(disk.path("office"));
        succeed(settle(0));
        final String settle = settle(1);
        disk.evict();
        disk.uses();
        succeed(settle);
        requirePayout(1);
        final List<Use> uses = disk.uses().stream().filter(use -> use.files().matches("/(office|data/history)/.*")).toList();
        final List<Use> ofCache = uses.stream().filter(use -> use.access() == Access.READ && use.files().endsWith(".postings")).toList();
        final List<Fault> faults = new ArrayList<>(UnreadableDisk.faults(ofCache, 1, random));
        faults.addAll(UnreadableDisk.faults(uses, MERCHANTS - 3, random));
        for (int merchant = 2; merchant < MERCHANTS; merchant++) {
            final Fault fault = faults.get(merchant - 2);
            final String line = settle(merchant);
            disk.suffer(fault);
            final Ended ended = program.run(words(line));
            report("settle", fault);
            recover();
            if (ended.exitCode() != 0) {
                succeed(line);
            }
            requirePayout(merchant);
        }
    }

    /** Writes a plan, and returns its command line. The second merchant's payday is far away, so the cache stays. */
    private String settle(final int merchant) throws IOException {
        final int control = FIRST_CONTROL + merchant;
        if (merchant > 0) {
            disk.copy("office/" + CACHE + FIRST_CONTROL, "office/" + CACHE + control);
        }
        Files.writeString(disk.path("office/plan.conf"), "ledger = 156, bank-account = 4, merchants = merchants.csv, start = " + DATE
            + ", control-account = " + control + ", output = payouts-" + control
            + "\nterms { default.cycle = \"T+0\", late.cycle = \"T+30\" }");
        Files.writeString(disk.path("office/merchants.csv"),
            "account,name,bank_account,terms\n" + (FIRST_MERCHANT + merchant) + ",Tea,6222020200000001,\n5,Books,6222020200000002,late\n");
        return "settle --plan %office/plan.conf --wait 60 --node " + node.tcpAddress() + " --book-date " + DATE;
    }

    private void requirePayout(final int merchant) throws IOException {
        final int due = MANY_ORDERS / MERCHANTS * (AMOUNT - FEES);
        final List<String> lines = Files
            .readAllLines(disk.path("office/payouts-" + (FIRST_CONTROL + merchant) + "/payouts-" + DATE + ".csv"));
        assertEquals(2, lines.size(), lines::toString);
        assertTrue(lines.get(1).contains("," + due / 100 + ".00,"), lines::toString);
    }

    /** Lets reads fail under requests, which must use the files of some directories. */
    private void failWhileServing(final int count, final String... directories) throws IOException {
        recover();
        warmUp();
        disk.evict();
        disk.uses();
        requestAnywhere();
        final List<Use> uses = disk.uses().stream().filter(use -> use.access() == Access.READ)
            .map(use -> new Use(use.files(), use.access(), Math.min(use.count(), MOST_SKIPPED))).toList();
        for (final String directory : directories) {
            assertTrue(uses.stream().anyMatch(use -> use.files().startsWith(directory)), directory + " is not among " + uses);
        }
        for (final Fault fault : UnreadableDisk.faults(uses, count, random)) {
            if (recover()) {
                warmUp();
            }
            disk.suffer(fault);
            requestAnywhere();
            report("node", fault);
        }
    }

    /** When the disk works again, so must every request: damage would stay until somebody rebuilds the history. */
    private void failAllReadsOfRows() throws IOException {
        recover();
        final Fault fault = new Fault("/data/history/*.sst", Access.READ, 0, true);
        disk.suffer(fault);
        Await.until("a read of rows fails", () -> {
            pay(random.nextInt(OLD_ORDERS), 1);
            return disk.failures() > 0;
        });
        report("node", fault);
        recover();
        assertTrue(node.get("/v1/transfers?reference=" + number(0)).contains("\"amount\":" + AMOUNT));
        assertFalse(node.output().contains("DAMAGED"));
    }

    /** It leaves most old orders out of the node's caches. */
    private void warmUp() {
        for (int i = 0; i < WARMING_ROUNDS; i++) {
            request(BATCH, 1);
        }
    }

    /** The new orders reach further pages of the journal. */
    private void requestAnywhere() {
        for (int i = 0; i < MOST_SKIPPED; i++) {
            request(Math.min(OLD_ORDERS, paid.nextClearBit(0) - 2), i == 0 ? 2 * BATCH : 1);
        }
    }

    /** Waits until the node pays again, and starts it once if it has ended. Returns whether it has. */
    private boolean recover() throws IOException {
        final int order = sent++;
        Await.until("the node pays again, or has ended", () -> !node.isAlive() || pay(order, 1));
        if (node.isAlive()) {
            return false;
        }
        restart();
        return true;
    }

    /** Asks for old orders in each way, and pays new ones. */
    private void request(final int olds, final int news) {
        pay(random.nextInt(olds), 1 + random.nextInt(2));
        final String found = node.post("/v1/commands", "{'op':'lookup_order','number':'" + number(random.nextInt(olds)) + "'}");
        assertTrue(found.isEmpty() || found.contains("\"state\":\"paid\""), found);
        final String postings = node.get("/v1/transfers?reference=" + number(random.nextInt(olds)));
        assertTrue(postings.isEmpty() || postings.contains("\"amount\":" + AMOUNT), postings);
        final List<String> page = readStatement();
        assertTrue(page.isEmpty() || page.equals(statement), () -> "the statement is " + page);
        sent += news;
        pay(sent - news, news);
    }

    private List<String> readStatement() {
        final String page = node.post("/v1/commands", "{'op':'account_transfers','limit':40,'account_id':" + FIRST_MERCHANT + "}");
        assertTrue(page.isEmpty() || page.contains("\"transfers\":[{"), page);
        return all(ID, page);
    }

    /** Returns false if the outcome is unknown. */
    private boolean pay(final int first, final int count) {
        final List<String> results = all(RESULT, node.post("/v1/commands", orders(first, count)));
        for (int i = 0; i < results.size(); i++) {
            final int order = first + i;
            assertTrue(results.get(i).equals("exists") || (results.get(i).equals("ok") && !paid.get(order)),
                () -> "order " + order + ", which was " + (paid.get(order) ? "" : "not ") + "paid, answers " + results);
            paid.set(order);
        }
        return results.size() == count;
    }

    /** The node must also have its answers on the disk, so it starts again first. */
    private void requireEachOrderOnce() throws IOException {
        restart();
        for (int first = 0; first < sent; first += BATCH) {
            final int from = first;
            Await.until("the orders are answered", () -> pay(from, Math.min(BATCH, sent - from)));
        }
        assertEquals(List.of(Long.toString((long) sent * AMOUNT)), all(PAID, node.get("/v1/accounts/1?consistency=linearizable")));
        assertFalse(node.output().contains(" LOST"), "the node reports a loss");
    }

    /** Each start is one after a crash. It repairs the ends of files, and must cut nothing because of a failed read. */
    private void failWhileStarting(final int count) throws IOException {
        final String exec = "exec --config @suanpan.conf --data %data " + retries();
        disk.uses();
        requireRetries(succeed(exec));
        for (final Fault fault : UnreadableDisk.faults(usesOfAStart(), count, random)) {
            disk.copy("killed", "data");
            disk.suffer(fault);
            final Ended ended = program.run(words(exec));
            report("start", fault);
            assertFalse(all(RESULT, ended.out()).stream().limit(2 * RETRIED).anyMatch("ok"::equals), ended::toString);
            final Ended next = ended.exitCode() == 0 ? ended : program.run(words(exec));
            if (next.exitCode() != 0) {
                program.close(); // a process ends after a failed start, so that may leave files open
            }
            requireRetries(next.exitCode() == 0 ? next.out() : succeed(exec));
        }
    }

    /**
     * Only the first look at a name fails. A kernel remembers a name once it has read it, and Aeron and Chronicle rely on that: they take
     * a failed look for a missing file.
     */
    private List<Use> usesOfAStart() {
        return disk.uses().stream().map(use -> use.access() == Access.LOOK ? new Use(use.files(), Access.LOOK, 1) : use).toList();
    }

    /** Script that repeats old orders and the newest ones, and reads what the payer has paid. */
    private String retries() throws IOException {
        return script(
            orders(random.nextInt(OLD_ORDERS), RETRIED) + '\n' + orders(sent - RETRIED, RETRIED) + "\n{'op':'lookup_account','id':1}")
            .toString();
    }

    private void requireRetries(final String answers) {
        final List<String> expected = new ArrayList<>(Collections.nCopies(2 * RETRIED, "exists"));
        expected.add("ok");
        assertEquals(expected, all(RESULT, answers));
        assertEquals(List.of(Long.toString((long) sent * AMOUNT)), all(PAID, answers.substring(answers.indexOf("lookup_account"))));
    }

    /**
     * Runs a tool that only reads from the failing disk.
     *
     * @param result describes what it has written, and deletes that; empty = it has only its output
     */
    private void failWhileRunning(final String tool, final int count, final Supplier<String> result) {
        disk.uses();
        final String out = withoutTimes(succeed(tool));
        final List<Use> uses = disk.uses();
        final String written = result.get();
        for (final Fault fault : UnreadableDisk.faults(uses, count, random)) {
            disk.suffer(fault);
            final Ended ended = program.run(words(tool));
            report(tool.substring(0, tool.indexOf(" --")), fault);
            if (ended.exitCode() == 0) {
                final String got = written.isEmpty() ? withoutTimes(ended.out()) : result.get();
                assertTrue(got.equals(written.isEmpty() ? out : written),
                    () -> tool + " with " + fault + " gives " + got.substring(Math.max(0, got.length() - 2000)) + ended.err());
            }
            assertFalse(Files.exists(home.resolve("copy")), "a failed tool leaves no directory");
        }
    }

    private static String withoutTimes(final String output) {
        return output.replaceAll("\"elapsed_ns\":\\d+", "");
    }

    /** Reads the books in a backup or a restored directory, and deletes them. */
    private String checkCopy() {
        try {
            final String answers = succeed("exec --config @suanpan.conf --data @copy "
                + script("{'op':'lookup_account','id':1}\n{'op':'lookup_order','number':'" + number(0) + "'}"));
            final String parts;
            try (var files = Files.list(home.resolve("copy"))) {
                parts = files.map(file -> file.getFileName().toString()).sorted().toList().toString();
            }
            FileTree.delete(home.resolve("copy"));
            return all(RESULT, answers).toString() + all(PAID, answers) + parts;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends a fault. */
    private void report(final String subject, final Fault fault) {
        System.out.println(subject + ": " + fault + " has failed " + disk.heal() + " accesses");
    }

    private String succeed(final String line) {
        final Ended ended = program.run(words(line));
        assertEquals(0, ended.exitCode(), () -> line + ": " + ended.err());
        return ended.out();
    }

    /** A path that begins with {@code %} is on the failing disk, and one with {@code @} beside it. */
    private String words(final String line) {
        return line.replace(" %", " " + disk.path("") + '/').replace(" @", " " + home + '/');
    }

    private Path script(final String lines) throws IOException {
        return Files.writeString(Files.createTempFile(home, "script", ""), lines.replace('\'', '"') + '\n');
    }

    private static String orders(final int first, final int count) {
        return IntStream.range(first, first + count)
            .mapToObj(order -> "{'op':'pay_order','number':'" + number(order) + "','payer':1,'payee':"
                + (FIRST_MERCHANT + order % MERCHANTS) + ",'amount':" + AMOUNT + ",'rule':'r'}")
            .collect(Collectors.joining(",", "[", "]"));
    }

    /** Most numbers rise. Every fourth one is anywhere. */
    private static String number(final int order) {
        return order % 4 == 3 ? Long.toHexString(order * 0x9E37_79B9_7F4A_7C15L) : "A-" + (1_000_000 + order);
    }

    private static List<String> all(final Pattern pattern, final String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
