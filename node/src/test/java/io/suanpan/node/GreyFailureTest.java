package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.node.SickMachine.Illness;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Three members and a standby, of which one is ill without dying. The others must pay while the illness lasts, and no answered order may
 * be lost. The test heals nothing before that, and no node ends for a stall, so a cluster that waits for the sick one fails it.
 */
@Tag(Campaign.LONG)
class GreyFailureTest extends OrdersThroughFailures {
    private static final String SETTINGS = "node.standstill-timeout = 0 s, journal.roll-bytes = 64 MiB\n";
    private static final Set<Illness> HANGS = Set.of(Illness.HUNG_DISK, Illness.HUNG_JOURNAL);
    /** Large batches of about 350 KB. A follower that misses so many is beyond Aeron's buffers, and must catch up from the archive. */
    private static final int BEYOND_BUFFERS = 32;
    private static final int BEYOND_WINDOW = 3;
    /** Longer than the timeouts of elections and streams. */
    private static final long LEAST_ILL_NS = TimeUnit.SECONDS.toNanos(6);
    private static final int LARGE_ORDERS = 1_000;

    private final Map<PoweredNode, SickMachine> machines = new HashMap<>();
    private PoweredNode standby;

    private enum Role {
        LEADER, FOLLOWER, STANDBY
    }

    private record Fault(Role role, Illness illness) {}

    @Override
    boolean isThin() {
        return false;
    }

    /** Both hung disks, and two other faults; with {@code -Dsuanpan.times=11}, all of them. */
    @Test
    void shouldPayWhileOneNodeIsIll() throws IOException {
        startCluster();
        final List<Fault> faults = Stream.of(Role.values())
            .flatMap(role -> Stream.of(Illness.values()).skip(1).map(illness -> new Fault(role, illness)))
            .collect(Collectors.toCollection(ArrayList::new));
        Collections.shuffle(faults, new Random(random.nextLong()));
        faults.sort(Comparator.comparing(fault -> fault.illness != Illness.HUNG_DISK || fault.role == Role.STANDBY));
        for (final Fault fault : faults.subList(0, Math.min(faults.size(), 2 + Campaign.size(2, 2)))) {
            play(fault);
        }
        failOverWithoutNames();
        checkedBatches = 0;
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    private void startCluster() throws IOException {
        final Path library = SickMachine.compile(home);
        final List<String> addresses = Stream.generate(() -> address().replace("127.0.0.1", SickMachine.HOST)).limit(4).toList();
        final List<String> members = addresses.subList(0, 3);
        for (int id = 0; id < members.size(); id++) {
            add(SETTINGS + "cluster { member-id = " + id + ", members = [\"" + String.join("\",\"", members) + "\"] }"
                + (id == 0 ? ", day-cut { at = \"00:00\", zone = UTC }" : ""), "serve");
        }
        standby = add(SETTINGS, "standby", "--from", String.join(",", members), "--at", addresses.get(3), "--nodes",
            nodes.stream().map(PoweredNode::url).collect(Collectors.joining(",")));
        final boolean sleeps = SickMachine.drawSleeps(random);
        for (final PoweredNode node : nodes) {
            machines.put(node, new SickMachine(node, library, sleeps));
        }
        begin();
        await("a member finds the other schedule of day-cuts", () -> System.getProperty("suanpan.release") != null
            || nodes.get(1).get("/metrics").contains("\nsuanpan_cluster_day_cuts_differ 1"));
        pay("healthy", BEYOND_WINDOW, () -> true);
        assertEquals(List.of(), members().flatMap(node -> node.output().lines()).filter(line -> line.contains("cannot probe")).toList());
    }

    private void play(final Fault fault) throws IOException {
        final PoweredNode leader = awaitLeader();
        final PoweredNode sick = switch (fault.role) {
            case LEADER -> leader;
            case FOLLOWER -> members().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
            case STANDBY -> standby;
        };
        final boolean givesWay = fault.role == Role.LEADER && fault.illness != Illness.NO_NAMES;
        final long endNs = System.nanoTime() + LEAST_ILL_NS;
        setAside(sick);
        try {
            machines.get(sick).suffer(fault.illness);
            pay(fault.toString(), fault.role == Role.FOLLOWER && HANGS.contains(fault.illness) ? BEYOND_BUFFERS : BEYOND_WINDOW,
                () -> System.nanoTime() - endNs > 0 && (!givesWay || leader().isPresent()));
            if (fault.role != Role.STANDBY && fault.illness == Illness.HUNG_DISK) {
                await("the sick member says so", () -> sick.get("/health/leader").isEmpty() && sick.get("/health/ready").isEmpty()
                    && sick.get("/v1/cluster").matches("(?s).*\"lag_bytes\":[1-9].*"));
            }
        } finally {
            nodes.add(sick);
            machines.get(sick).suffer(Illness.NONE);
        }
        awaitRecovery(sick);
    }

    private void failOverWithoutNames() throws IOException {
        final PoweredNode leader = awaitLeader();
        for (final SickMachine machine : machines.values()) {
            machine.suffer(Illness.NO_NAMES);
        }
        setAside(leader);
        try {
            leader.kill();
            leader.awaitEnd();
            pay("a failover without names", 1, () -> true);
        } finally {
            nodes.add(leader);
        }
        machines.get(leader).suffer(Illness.NONE);
        awaitRecovery(leader);
    }

    /** Orders then go to a healthy member, and the node may end. */
    private void setAside(final PoweredNode sick) {
        nodes.remove(sick);
        nodes.sort(Comparator.comparing(standby::equals));
    }

    /** A node may have stopped loudly instead of catching up. */
    private void awaitRecovery(final PoweredNode healed) throws IOException {
        final String paid = "\"credits_posted\":" + sentBatches * BATCH_ORDERS + ",";
        Await.until("the node has caught up or ended", () -> !healed.isAlive()
            || (!healed.get("/health/ready").isEmpty() && healed.get("/v1/accounts/2").contains(paid)));
        if (!healed.isAlive()) {
            System.out.println("the node has ended, and starts again");
            healed.awaitEnd();
            healed.start();
        }
        awaitReady();
        assertEquals(0, repeatOrders(), "answered orders that were lost");
    }

    /** Pays counted orders and large batches by turns. Prints the longest wait for the counted ones. */
    private void pay(final String what, final int rounds, final BooleanSupplier isOver) {
        final LongSummaryStatistics waitsMs = new LongSummaryStatistics();
        await("orders are paid: " + what, () -> {
            final long startNs = System.nanoTime();
            payNext();
            waitsMs.accept(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs));
            final String large = Stream.generate(() -> "{'op':'pay_order','payer':2,'payee':1,'amount':1,'number':'" + hex(2)
                + "','metadata':{'note':'" + hex(16) + "'}}").limit(LARGE_ORDERS).collect(Collectors.joining(",", "[", "]"));
            await("a large batch is paid: " + what, () -> results(nodes.get(0).post("/v1/commands", large).join()).size() == LARGE_ORDERS);
            return waitsMs.getCount() >= rounds && isOver.getAsBoolean();
        });
        System.out.println(what + ": the longest of " + waitsMs.getCount() + " waits took " + waitsMs.getMax() + " ms");
    }

    private String hex(final int words) {
        return random.longs(words).mapToObj(Long::toHexString).collect(Collectors.joining());
    }

    private PoweredNode awaitLeader() {
        final List<PoweredNode> found = new ArrayList<>();
        await("a member leads", () -> found.addAll(leader().stream().toList()));
        return found.get(0);
    }

    private Optional<PoweredNode> leader() {
        return members().filter(node -> !node.get("/health/leader").isEmpty()).findFirst();
    }

    private Stream<PoweredNode> members() {
        return nodes.stream().filter(node -> !node.equals(standby));
    }
}
