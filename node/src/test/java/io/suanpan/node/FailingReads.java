package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.HistoryContext;
import io.suanpan.node.Program.Ended;
import io.suanpan.node.UnreadableDisk.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Node and tools on a disk whose reads can fail, with the orders that the tests of such faults begin with. */
abstract class FailingReads {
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
    static final String DATE = "2024-03-04";
    static final int AMOUNT = 1000;
    static final int FEES = 15;
    static final int MERCHANTS = 6;
    static final int FIRST_MERCHANT = 10;
    static final int FIRST_CONTROL = 20;
    private static final String OPENING = IntStream.range(1, FIRST_CONTROL + MERCHANTS)
        .mapToObj(id -> "{'op':'open_account','id':" + id + ",'ledger':156,'code':1},")
        .collect(Collectors.joining("", "[",
            "{'op':'day_cut','book_date':'" + DATE + "','flags':['far_ahead']},{'op':'set_rule','rule':'r','fees':["
                + String.join(",", Collections.nCopies(FEES, "{'credit_account_id':3,'code':2,'fixed':1}")) + "]}]"));
    private static final String NEXT_DAY = "{'op':'day_cut','book_date':'2024-03-05'}";
    static final int BATCH = 200;
    /** With their fees, so many orders push the first ones out of memory. */
    static final int MANY_ORDERS = 24_000;
    static final Pattern RESULT = Pattern.compile("\"result\":\"(\\w+)\"");
    private static final Pattern ID = Pattern.compile("\"id\":(\"[^\"]+\")");

    final Random random = new Random(Seeds.next(getClass()));
    /** Orders that were answered as paid. The others below {@link #sent} have an unknown outcome. */
    final BitSet paid = new BitSet();
    @TempDir
    Path home;
    UnreadableDisk disk;
    WarmProgram program;
    ReadingNode node;
    int sent;
    /** Ids on the first page of the merchant's statement. */
    List<String> statement;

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

    /** Pays so many orders that the first ones are only in the history. */
    void beginWithIndex() throws IOException {
        begin("node.durability = " + (random.nextBoolean() ? "process" : "disk"), MANY_ORDERS);
        Await.until("the history has its index", () -> node.get("/metrics").matches("(?s).*index_behind_records\\S* 0.*"));
    }

    /** Starts a node, and pays orders before and after a snapshot and a day-cut. */
    void begin(final String settings, final int orders) throws IOException {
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

    void restart() throws IOException {
        node.start();
        Await.until("the node is ready", () -> {
            assertTrue(node.isAlive(), "the node starts without a fault");
            return node.isReady();
        });
    }

    /** Waits until the node pays again, and starts it once if it has ended. Returns whether it has. */
    boolean recover() throws IOException {
        final int order = sent++;
        Await.until("the node pays again, or has ended", () -> !node.isAlive() || pay(order, 1));
        if (node.isAlive()) {
            return false;
        }
        restart();
        return true;
    }

    List<String> readStatement() {
        final String page = node.post("/v1/commands", "{'op':'account_transfers','limit':40,'account_id':" + FIRST_MERCHANT + "}");
        assertTrue(page.isEmpty() || page.contains("\"transfers\":[{"), page);
        return all(ID, page);
    }

    /** Returns false if the outcome is unknown. */
    boolean pay(final int first, final int count) {
        final List<String> results = all(RESULT, node.post("/v1/commands", orders(first, count)));
        for (int i = 0; i < results.size(); i++) {
            final int order = first + i;
            assertTrue(results.get(i).equals("exists") || (results.get(i).equals("ok") && !paid.get(order)),
                () -> "order " + order + ", which was " + (paid.get(order) ? "" : "not ") + "paid, answers " + results);
            paid.set(order);
        }
        return results.size() == count;
    }

    /** Ends a fault. */
    void report(final String subject, final Fault fault) {
        System.out.println(subject + ": " + fault + " has failed " + disk.heal() + " accesses");
    }

    String succeed(final String line) {
        final Ended ended = program.run(words(line));
        assertEquals(0, ended.exitCode(), () -> line + ": " + ended.err());
        return ended.out();
    }

    /** A path that begins with {@code %} is on the failing disk, and one with {@code @} beside it. */
    String words(final String line) {
        return line.replace(" %", " " + disk.path("") + '/').replace(" @", " " + home + '/');
    }

    static String orders(final int first, final int count) {
        return IntStream.range(first, first + count)
            .mapToObj(order -> "{'op':'pay_order','number':'" + number(order) + "','payer':1,'payee':"
                + (FIRST_MERCHANT + order % MERCHANTS) + ",'amount':" + AMOUNT + ",'rule':'r'}")
            .collect(Collectors.joining(",", "[", "]"));
    }

    /** Most numbers rise. Every fourth one is anywhere. */
    static String number(final int order) {
        return order % 4 == 3 ? Long.toHexString(order * 0x9E37_79B9_7F4A_7C15L) : "A-" + (1_000_000 + order);
    }

    static List<String> all(final Pattern pattern, final String text) {
        return pattern.matcher(text).results().map(found -> found.group(1)).toList();
    }
}
