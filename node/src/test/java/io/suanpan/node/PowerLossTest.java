package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Power failures of nodes that take orders. Every node must start again without help, with each answered order exactly once. */
@Tag(Campaign.LONG)
class PowerLossTest {
    /** Journal files are soon full. Members keep their log for a standby that is switched off. */
    private static final String SETTINGS = """
        ledger { accounts = 100, transfers = 2000, holds = 100, groups = 16, velocities = 10 }
        history.filter-bytes = 16 MiB
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 128 KiB, touch-bytes = 64 KiB }
        node.warn-free-bytes = 0
        tcp.enabled = false
        cluster { segment-bytes = 16 MiB, purge = false }
        """;
    private static final int BATCH_ORDERS = 50;
    private static final int LARGE_BATCH = 4_000;
    /** A ledger with a history has at least 262,144 records in memory. */
    private static final int BEYOND_MEMORY = 280_000;
    private static final int MOST_CONTROL_CUTS = 20;
    private static final Pattern RESULT = Pattern.compile("\"result\":\"(ok|exists)\"");
    private static final Pattern RECEIVED = Pattern.compile("\"credits_posted\":(\\d+)");

    private final SplittableRandom random = new SplittableRandom(Seeds.next(PowerLossTest.class));
    private final List<PoweredNode> nodes = new ArrayList<>();
    private final Set<Integer> answered = new HashSet<>();

    @RegisterExtension
    final AfterTestExecutionCallback outputs = test -> test.getExecutionException()
        .ifPresent(failure -> nodes.forEach(node -> System.out.println("Output of " + node.data() + ":\n" + node.output())));

    @TempDir
    private Path home;
    private CompletableFuture<String> inFlight;
    private int sentBatches;
    private int checkedBatches;

    private enum Moment {
        UNDER_LOAD, IN_SNAPSHOT, AT_NEW_FILE, IN_RECOVERY
    }

    @AfterEach
    void removeNodes() {
        CloseHelper.closeAll(nodes);
    }

    @Test
    void shouldKeepTheOrdersOfAStandaloneNode() throws IOException {
        add("", "serve");
        begin();
        failAtEachMoment(nodes);
        pushOrdersOutOfMemory();
        failAt(Moment.IN_SNAPSHOT, nodes);
        requireNoLoss();
    }

    @Test
    void shouldKeepTheOrdersWhenAllMembersFailAtOnce() throws IOException {
        addMembers(3);
        begin();
        failAtEachMoment(nodes);
        requireNoLoss();
    }

    @Test
    void shouldKeepTheOrdersOfAStandby() throws IOException {
        final String members = addMembers(1);
        final PoweredNode standby = add("cluster { purge = true, snapshot.keep = 1 }", "standby", "--from", members, "--nodes",
            nodes.get(0).url(), "--at", address());
        begin();
        failAtEachMoment(List.of(standby));
        requireNoLoss();
    }

    /** The restart finds the failed pages in the cache. Only the reboot shows whether the disk has them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheOrdersWhoseWriteHasFailedOnce(final boolean isMember) throws IOException {
        if (isMember) {
            addMembers(1);
        } else {
            add("", "serve");
        }
        final PoweredNode node = nodes.get(0);
        begin();
        payUntil(() -> answered.size() >= 10);
        noteAnswer();
        node.kill();
        node.failLastWrites(isMember ? List.of(newest(node, "journal", ".*\\.cq4"), newest(node, "archive", "0-\\d+\\.rec"))
            : List.of(newest(node, "journal", ".*\\.cq4")));
        start(nodes);
        awaitReady();
        payUntil(() -> answered.size() >= 20);
        noteAnswer();
        requireWholeJournals();
        start(nodes);
        awaitReady();
        requireNoLoss();
        assertTrue(node.output().contains("because a write has failed"));
    }

    private static Path newest(final PoweredNode node, final String directory, final String pattern) {
        return node.data().resolve(directory)
            .resolve(names(node, directory).stream().filter(name -> name.matches(pattern)).max(Comparator.naturalOrder()).orElseThrow());
    }

    /** Control: the cuts do lose what is not forced. The node still starts, and says what has happened. */
    @Test
    void shouldLoseOrdersAndSaySoWithoutForcing() throws IOException {
        final PoweredNode node = add("node.durability = process", "serve");
        begin();
        await("a snapshot has saved the accounts", () -> !node.post("/v1/snapshots", "").join().isEmpty()
            && names(node, "snapshots").stream().anyMatch(name -> name.endsWith(".sps")));
        int lost = 0;
        for (int cuts = 0; cuts < moments().size() || lost == 0; cuts++) {
            assertTrue(cuts < moments().size() + MOST_CONTROL_CUTS, "no cut has lost an order");
            final int told = node.output().length();
            failAt(moments().get(cuts % moments().size()), nodes);
            assertTrue(node.output().substring(told).contains("ANSWERED PAYMENTS MAY BE LOST"));
            checkedBatches = 0;
            lost += repeatOrders();
        }
        requireWholeJournals();
    }

    private PoweredNode add(final String settings, final String... verb) throws IOException {
        final PoweredNode node = new PoweredNode(home.resolve("node-" + nodes.size()), SETTINGS + settings, verb);
        nodes.add(node);
        return node;
    }

    /** Returns the addresses of the members. */
    private String addMembers(final int count) throws IOException {
        final List<String> addresses = Stream.generate(PowerLossTest::address).limit(count).toList();
        for (int id = 0; id < count; id++) {
            add("cluster { member-id = " + id + ", members = [\"" + String.join("\",\"", addresses) + "\"] }", "serve");
        }
        return String.join(",", addresses);
    }

    private static String address() {
        return "127.0.0.1:" + FreePorts.take(MemberAddress.PORTS);
    }

    private void begin() throws IOException {
        start(nodes);
        awaitReady();
        await("the accounts are open", () -> results(nodes.get(0).post("/v1/commands",
            "[{'op':'open_account','id':1,'ledger':156,'code':1},{'op':'open_account','id':2,'ledger':156,'code':1}]").join()).size() == 2);
    }

    private static List<Moment> moments() {
        return Collections.nCopies(Campaign.size(1, 1), Moment.values()).stream().flatMap(Stream::of).toList();
    }

    private void failAtEachMoment(final List<PoweredNode> failing) throws IOException {
        for (final Moment moment : moments()) {
            failAt(moment, failing);
            assertEquals(0, repeatOrders(), "answered orders that were lost " + moment);
        }
    }

    /** Pays in the other direction, until only the history knows the orders. */
    private void pushOrdersOutOfMemory() {
        for (int first = 1; first < BEYOND_MEMORY; first += LARGE_BATCH) {
            final String batch = IntStream.range(first, first + LARGE_BATCH)
                .mapToObj(
                    id -> "{'op':'transfer','id':" + id + ",'debit_account_id':2,'credit_account_id':1,'amount':1,'ledger':156,'code':1}")
                .collect(Collectors.joining(",", "[", "]"));
            await("a large batch is answered", () -> results(nodes.get(0).post("/v1/commands", batch).join()).size() == LARGE_BATCH);
        }
    }

    private void requireNoLoss() throws IOException {
        checkedBatches = 0;
        assertEquals(0, repeatOrders(), "orders that a later cut has lost");
        requireWholeJournals();
        nodes.forEach(node -> assertFalse(node.output().contains(" LOST"), "a node reports a loss"));
    }

    /** Pays until a moment has come for one of some nodes. Then cuts the power of them all, and waits until they are back. */
    private void failAt(final Moment moment, final List<PoweredNode> failing) throws IOException {
        final PoweredNode watched = failing.get(random.nextInt(failing.size()));
        final int wanted = answered.size() + random.nextInt(10, 40);
        payUntil(() -> answered.size() >= wanted);
        if (moment == Moment.IN_SNAPSHOT) {
            payUntilSnapshot(watched);
        } else if (moment == Moment.AT_NEW_FILE) {
            payUntil(hasNewFile(watched, "journal", ".cq4"));
        }
        cut(moment, failing);
        if (moment == Moment.IN_RECOVERY) {
            final File journal = watched.data().resolve("journal").toFile();
            final long changedMs = journal.lastModified();
            start(failing);
            await("the repair of the journal has begun", () -> journal.lastModified() != changedMs);
            cut(moment, failing);
        }
        start(failing);
        awaitReady();
    }

    /** Only a leader takes the request, and an election can lose it. So all nodes get it, again and again. */
    private void payUntilSnapshot(final PoweredNode watched) {
        final BooleanSupplier hasBegun = names(watched, "archive").isEmpty() ? hasNewFile(watched, "snapshots", "")
            : hasNewFile(watched, "archive", "-0.rec");
        while (!hasBegun.getAsBoolean()) {
            final CompletableFuture<?> asked = CompletableFuture
                .allOf(nodes.stream().map(node -> node.post("/v1/snapshots", "")).toArray(CompletableFuture<?>[]::new));
            final int wanted = answered.size() + 100;
            payUntil(() -> hasBegun.getAsBoolean() || (asked.isDone() && answered.size() >= wanted));
        }
    }

    private static BooleanSupplier hasNewFile(final PoweredNode node, final String directory, final String suffix) {
        final List<String> known = names(node, directory);
        return () -> names(node, directory).stream().anyMatch(name -> name.endsWith(suffix) && !known.contains(name));
    }

    private static List<String> names(final PoweredNode node, final String directory) {
        final String[] names = node.data().resolve(directory).toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    /** Returns with a batch in flight. */
    private void payUntil(final BooleanSupplier isOver) {
        await("the moment of the cut", () -> {
            if (inFlight == null || inFlight.isDone()) {
                noteAnswer();
                inFlight = send(sentBatches++);
            }
            return isOver.getAsBoolean();
        });
    }

    private void noteAnswer() {
        if (inFlight != null && results(inFlight.join()).size() == BATCH_ORDERS) {
            answered.add(sentBatches - 1);
        }
        inFlight = null;
    }

    private void cut(final Moment moment, final List<PoweredNode> failing) throws IOException {
        LockSupport.parkNanos(1L << random.nextInt(18, 28)); // spreads the cuts over the steps of the work, up to 134 ms
        failing.forEach(PoweredNode::kill);
        noteAnswer();
        for (final PoweredNode node : failing) {
            System.out.println(moment + " after " + sentBatches + " batches: " + node.losePower(random) + " pages are lost");
        }
    }

    /** Sends all unchecked batches again, and compares the books of all nodes. Returns the number of answered orders that were gone. */
    private int repeatOrders() {
        int lost = 0;
        for (; checkedBatches < sentBatches; checkedBatches++) {
            final List<String> results = new ArrayList<>();
            await("a batch is answered", () -> {
                final List<String> attempt = results(send(checkedBatches).join());
                results.addAll(attempt);
                return attempt.size() == BATCH_ORDERS;
            });
            lost += answered.add(checkedBatches) ? 0 : Collections.frequency(results, "ok");
        }
        final int orders = sentBatches * BATCH_ORDERS;
        for (final PoweredNode node : nodes) {
            await(node.data() + " has all orders", () -> {
                final int received = RECEIVED.matcher(node.get("/v1/accounts/2")).results()
                    .mapToInt(found -> Integer.parseInt(found.group(1))).findFirst().orElse(0);
                assertTrue(received <= orders, "orders were paid twice");
                return received == orders;
            });
            random.ints(20, 0, orders).mapToObj(PowerLossTest::number).forEach(number -> await(node.data() + " finds " + number,
                () -> node.get("/v1/transfers?reference=" + number).contains(number)));
        }
        return lost;
    }

    /** A start reads only the newest files. Also, a cut after a clean stop must lose nothing. */
    private void requireWholeJournals() throws IOException {
        nodes.forEach(PoweredNode::terminate);
        for (final PoweredNode node : nodes) {
            node.losePower(random);
            final Program.Ended verified = Program.ask("journal", "verify", "--data", node.data().toString());
            assertEquals(0, verified.exitCode(), verified::toString);
        }
    }

    private CompletableFuture<String> send(final int batch) {
        return nodes.get(0).post("/v1/commands", IntStream.range(batch * BATCH_ORDERS, (batch + 1) * BATCH_ORDERS)
            .mapToObj(order -> "{'op':'transfer','reference':'" + number(order)
                + "','debit_account_id':1,'credit_account_id':2,'amount':1,'ledger':156,'code':1}")
            .collect(Collectors.joining(",", "[", "]")));
    }

    private static String number(final int order) {
        return "ORDER-" + order;
    }

    private static List<String> results(final String answer) {
        return RESULT.matcher(answer).results().map(found -> found.group(1)).toList();
    }

    private static void start(final List<PoweredNode> stopped) throws IOException {
        for (final PoweredNode node : stopped) {
            node.start();
        }
    }

    private void awaitReady() {
        nodes.forEach(node -> await(node.data() + " is ready", () -> !node.get("/health/ready").isEmpty()));
    }

    private void await(final String what, final BooleanSupplier condition) {
        Await.until(what, () -> {
            nodes.forEach(PoweredNode::requireAlive);
            return condition.getAsBoolean();
        });
    }
}
