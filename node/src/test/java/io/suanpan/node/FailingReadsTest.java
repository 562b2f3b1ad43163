package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.Program.Ended;
import io.suanpan.node.UnreadableDisk.Access;
import io.suanpan.node.UnreadableDisk.Fault;
import io.suanpan.node.UnreadableDisk.Use;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Campaign: reads that fail, briefly or for long, under nodes, members and tools whose code is compiled. A run without faults shows which
 * files a program uses, and the faults are drawn from these.
 *
 * <p>A program may refuse or end. What it answers or writes with success must be what it gives without the fault. Afterwards it must
 * work again without any repair, because no byte was wrong.
 */
@Tag(Campaign.LONG)
class FailingReadsTest extends FailingReads {
    private static final int OLD_ORDERS = 7_000;
    private static final int RETRIED = 10;
    private static final int FEW_ORDERS = 600;
    /** Rounds of requests after which a node has compiled its searches and its journal. */
    private static final int WARMING_ROUNDS = 25;
    private static final int MOST_SKIPPED = 4;
    /** A start that has met so many failures is retrying. */
    private static final int RETRIES = 20;
    private static final Pattern STATE = Pattern.compile("\"state\":\"(\\w+)\"");
    private static final Pattern PAID = Pattern.compile("\"id\":1,[^}]*\"debits_posted\":(\\d+)");

    @Test
    void shouldKnowOldOrders() throws IOException {
        beginWithIndex();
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

    /** Other threads search for a member's large messages, and only the leader searches for reads. */
    @Test
    void shouldKnowOldOrdersOfAMember() throws IOException {
        begin("cluster { member-id = 0, members = [\"" + OrdersThroughFailures.address() + "\"] }", MANY_ORDERS);
        failAllReadsOfRows();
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
        final Fault fault = new Fault("/data/history/*.sst", Access.READ, 0, true);
        for (final int count : new int[] {1, BATCH}) {
            for (final IntConsumer request : List.<IntConsumer>of(first -> pay(first, count), first -> read(first, count))) {
                recover();
                restart(); // it empties the node's caches
                disk.suffer(fault);
                Await.until("a read of rows fails", () -> {
                    request.accept(random.nextInt(OLD_ORDERS - count));
                    return disk.failures() > 0;
                });
                report("node", fault);
            }
        }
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

    /** Asks for old orders in each way, and pays new ones. */
    private void request(final int olds, final int news) {
        pay(random.nextInt(olds), 1 + random.nextInt(2));
        read(random.nextInt(olds), 1 + random.nextInt(2));
        final String postings = node.get("/v1/transfers?reference=" + number(random.nextInt(olds)));
        assertTrue(postings.isEmpty() || postings.contains("\"amount\":" + AMOUNT), postings);
        final List<String> page = readStatement();
        assertTrue(page.isEmpty() || page.equals(statement), () -> "the statement is " + page);
        sent += news;
        pay(sent - news, news);
    }

    /** Looks up orders that are paid. The node may fail to answer, but must not miss one. */
    private void read(final int first, final int count) {
        final String found = node.post("/v1/commands", IntStream.range(first, first + count)
            .mapToObj(order -> "{'op':'lookup_order','number':'" + number(order) + "'}").collect(Collectors.joining(",", "[", "]")));
        assertTrue(found.isEmpty() || all(STATE, found).equals(Collections.nCopies(count, "paid")), found);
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

    private Path script(final String lines) throws IOException {
        return Files.writeString(Files.createTempFile(home, "script", ""), lines.replace('\'', '"') + '\n');
    }
}
