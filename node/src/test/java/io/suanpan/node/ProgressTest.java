package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.SickMachine.Condition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Progress of three members under steady load, with a drawn condition for each disk and link. While a majority can write and reach each
 * other, payments go on. When the faults end, all members become ready. The test heals nothing before that, and no member ends for a stall.
 */
@Tag(Campaign.LONG)
class ProgressTest extends OrdersThroughFailures {
    private static final String SETTINGS = "node.standstill-timeout = 0 s, journal.roll-bytes = 64 MiB, cluster.mtu-bytes = 1408\n";
    private static final int EVER = Integer.MAX_VALUE;
    private static final int ORDERS_A_SECOND = 200;
    private static final int MOST_OPEN = 100;
    /** Longer than a leader needs to give way. */
    private static final int LEAST_S = 8;
    private static final String GAVE_WAY = "gives way";

    private final Map<PoweredNode, SickMachine> machines = new HashMap<>();
    private final ScheduledExecutorService tills = Executors.newSingleThreadScheduledExecutor();
    private volatile PoweredNode target;

    /** Event at the beginning of a round. */
    private enum Event {
        NONE, LEADER_PAUSES, FOLLOWER_PAUSES
    }

    /** Conditions of the leader and of the two followers. The last follower can always write and be reached. */
    private record Round(Condition leader, Condition follower, Condition last, Event event, int seconds) {
        static Round shared(final Condition all, final Event event, final int seconds) {
            return new Round(all, all, all, event, seconds);
        }
    }

    @Override
    boolean isThin() {
        return false;
    }

    @AfterEach
    void stopTills() {
        tills.shutdownNow();
    }

    /**
     * The first rounds have stopped release 0.6.0, or kept a member out. {@code -Dsuanpan.first-round=N} skips N of them, and
     * {@code -Dsuanpan.times} draws more of the others.
     */
    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS)
    void shouldPayWhileAMajorityCanWriteAndReachEachOther() throws IOException {
        startCluster();
        final Condition well = new Condition(0, 0, 0, 0, 0);
        final List<Round> known = List.of(Round.shared(new Condition(500, 1_000, 0, 0, 0), Event.NONE, 4 * LEAST_S),
            Round.shared(new Condition(300, 30, 0, 0, 0), Event.LEADER_PAUSES, LEAST_S),
            new Round(new Condition(0, 0, 0, 0, 1_300), well, well, Event.NONE, LEAST_S),
            new Round(well, new Condition(0, 0, 60, 0, 0), well, Event.FOLLOWER_PAUSES, LEAST_S),
            Round.shared(new Condition(1_300, 200, 0, 0, 0), Event.LEADER_PAUSES, LEAST_S));
        for (final Round round : known.subList(Integer.getInteger("suanpan.first-round", 0), known.size())) {
            play(round);
        }
        for (int round = Campaign.size(1, 3); round > 0; round--) {
            play(draw());
        }
        checkedBatches = 0;
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    /** The followers still send heartbeats, so the leader keeps its role. No watch for stalls runs here. */
    @Test
    void shouldNotBeReadyWhileNoMajorityCanWrite() throws IOException {
        startCluster();
        final PoweredNode leader = awaitLeader();
        for (final PoweredNode node : nodes) {
            machines.get(node).suffer(node.equals(leader) ? SickMachine.Illness.NONE : SickMachine.Illness.HUNG_DISK);
        }
        await("the leader misses a commit", () -> leader.get("/v1/cluster").contains("it has seen no commit"));
        await("no member is ready", () -> nodes.stream().allMatch(node -> node.get("/health/ready").isEmpty()));
        for (final SickMachine machine : machines.values()) {
            machine.suffer(SickMachine.Illness.NONE);
        }
        awaitReady();
        payNext();
    }

    private Round draw() {
        final Event event = Event.values()[random.nextInt(Event.values().length)];
        return switch (random.nextInt(4)) {
            case 0 -> Round.shared(bearable(), event, LEAST_S);
            case 1 -> new Round(bearable(), bearable(), bearable(), event, LEAST_S);
            case 2 -> new Round(unbearable(), bearable(), bearable(), Event.NONE, LEAST_S);
            default -> new Round(bearable(), unbearable(), bearable(), Event.NONE, LEAST_S);
        };
    }

    /** Condition in which a member can write and be reached. */
    private Condition bearable() {
        return new Condition(oneOf(0, 0, 20, 100, 300), oneOf(0, 20, 200), oneOf(0, 0, 5, 30), oneOf(0, 0, 1, 3), 0);
    }

    private Condition unbearable() {
        final Condition rest = bearable();
        return switch (random.nextInt(3)) {
            case 0 -> new Condition(oneOf(3_000, EVER), 0, rest.delayMs(), rest.lostPercent(), 0);
            case 1 -> new Condition(rest.syncMs(), rest.jitterMs(), rest.delayMs(), oneOf(30, 100), 0);
            default -> new Condition(rest.syncMs(), rest.jitterMs(), rest.delayMs(), rest.lostPercent(), oneOf(600, 1_300));
        };
    }

    private int oneOf(final int... values) {
        return values[random.nextInt(values.length)];
    }

    private void startCluster() throws IOException {
        final Path library = SickMachine.compile(home);
        final List<String> members = Stream.generate(OrdersThroughFailures::address).limit(3).toList();
        final boolean sleeps = SickMachine.drawSleeps(random);
        for (int id = 0; id < members.size(); id++) {
            final PoweredNode node = add(
                SETTINGS + "cluster { member-id = " + id + ", members = [\"" + String.join("\",\"", members) + "\"] }", "serve");
            machines.put(node, new SickMachine(node, library, sleeps));
        }
        begin();
        target = nodes.get(0);
        final Semaphore open = new Semaphore(MOST_OPEN);
        final AtomicLong numbers = new AtomicLong();
        final var unused = tills.scheduleAtFixedRate(() -> {
            if (open.tryAcquire()) {
                final var unusedAnswer = target.post("/v1/commands",
                    "{'op':'pay_order','payer':2,'payee':1,'amount':1,'number':'TILL-" + numbers.incrementAndGet() + "'}")
                    .thenRun(open::release);
            }
        }, 0, TimeUnit.SECONDS.toMicros(1) / ORDERS_A_SECOND, TimeUnit.MICROSECONDS);
    }

    private void play(final Round round) throws IOException {
        final PoweredNode leader = awaitLeader();
        nodes.remove(leader);
        nodes.add(leader);
        final PoweredNode follower = nodes.get(1);
        target = nodes.get(0);
        final long gaveWay = timesGivenWay();
        machines.get(leader).suffer(round.leader());
        machines.get(follower).suffer(round.follower());
        machines.get(target).suffer(round.last());
        if (round.event() != Event.NONE) {
            machines.get(round.event() == Event.LEADER_PAUSES ? leader : follower).pause();
        }
        pay(round);
        if (round.event() == Event.FOLLOWER_PAUSES && round.follower().syncMs() + round.follower().jitterMs() == 0) {
            awaitReady(); // distance and loss alone keep no member out
        }
        if (round.leader().equals(round.follower()) && round.leader().equals(round.last())) {
            assertEquals(gaveWay, timesGivenWay(), "leaders that gave way for a shared fault: " + round);
        }
        for (final SickMachine machine : machines.values()) {
            machine.suffer(SickMachine.Illness.NONE);
        }
        awaitReady();
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    /** Batches have packets of the full size. The last one begins after the round's time. Prints the longest wait. */
    private void pay(final Round round) {
        System.out.println(round);
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(round.seconds());
        long longestNs = 0;
        long startNs;
        do {
            startNs = System.nanoTime();
            payNext();
            longestNs = Math.max(longestNs, System.nanoTime() - startNs);
        } while (startNs - endNs < 0);
        System.out.println("  the longest wait took " + TimeUnit.NANOSECONDS.toMillis(longestNs) + " ms");
    }

    private long timesGivenWay() {
        return nodes.stream().flatMap(node -> node.output().lines()).filter(line -> line.contains(GAVE_WAY)).count();
    }

    private PoweredNode awaitLeader() {
        final List<PoweredNode> found = new ArrayList<>();
        await("a member leads", () -> found.addAll(nodes.stream().filter(node -> !node.get("/health/leader").isEmpty()).toList()));
        return found.get(0);
    }
}
