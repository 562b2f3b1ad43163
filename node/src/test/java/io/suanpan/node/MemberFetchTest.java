package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real members that lack purged log fetch the books of the others, under load. No operator makes a backup or a seed. */
@Tag(Campaign.LONG)
class MemberFetchTest {
    private static final List<Integer> THREE = List.of(0, 1, 2);
    private static final int MORE_THAN_THE_MEMORY_HAS = 300_000;
    private static final String FETCHED = "This node has fetched the books";
    private static final Pattern BEGUN = Pattern.compile("It has [1-9]");

    @TempDir
    private Path home;
    private Machines machines;
    private MachinesLoad load;
    private long filled;

    @AfterEach
    void end() {
        CloseHelper.closeAll(load, machines);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldFetchTheBooksWhenEmptyOrBehindAndKeepEveryPayment() throws IOException {
        machines = new Machines(home, 27_900, "cluster.snapshot.keep = 1\n");
        NightShift.writeBooks(machines.data(0), Machines.SETTINGS, MORE_THAN_THE_MEMORY_HAS, Duration.ZERO);
        machines.configure(0, List.of(0));
        assertEquals(0, Program.ask("cluster", "convert", "--config", machines.config(0).toString()).exitCode());
        machines.restart(0);
        load = new MachinesLoad(machines, MORE_THAN_THE_MEMORY_HAS + 1);
        load.awaitPayments();

        growWithEmptyMachines();
        final int behind = fallBehind();
        machines.configure(behind, THREE);
        machines.set(behind, "cluster.fetch-bytes-per-second = 0");
        machines.restart(behind);
        assertEquals(1, machines.exitCode(behind));
        assertTrue(machines.log(behind).contains("It cannot fetch the books of the others: cluster.fetch-bytes-per-second is 0"));
        machines.start(behind, THREE);
        awaitFetched(behind);

        final int lost = machines.leader();
        machines.stop(lost, true);
        FileTree.delete(machines.data(lost));
        machines.start(lost, THREE);
        awaitFetched(lost);
        NightShift.until("it can pass the books on without a new snapshot", () -> machines.get(lost, "/v1/cluster/history") != null);

        load.requireEachPaymentOnce(lost, MORE_THAN_THE_MEMORY_HAS);
        assertEquals("exists", machines.send(lost, NightShift.payment(1)).get("result"));
        NightShift.until("all have the same books", () -> verb("status") == 0);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldFetchWithoutALeaderAndKeepItsVote() throws IOException {
        machines = new Machines(home, 27_900, "cluster.snapshot.keep = 1\n");
        for (final int machine : THREE) {
            machines.start(machine, THREE);
        }
        machines.send(0, NightShift.ACCOUNTS);
        THREE.forEach(machine -> NightShift.until(machine + " is ready", () -> machines.get(machine, "/health/ready") != null));
        final int behind = fallBehind();
        final int whole = (behind + 1) % THREE.size();
        machines.send(whole, NightShift.payment(1));
        machines.stop((behind + 2) % THREE.size(), true);
        machines.stop(whole, true);
        machines.restart(whole);
        machines.restart(behind);
        assertEquals("ok", machines.send(behind, NightShift.payment(2)).get("result"));
        assertEquals("exists", machines.send(behind, NightShift.payment(1)).get("result"));
        assertTrue(machines.log(behind).contains(FETCHED));
    }

    /** Only a ledger with the first sizes can replay the log, and there is no snapshot yet. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldJoinEmptyWithOtherSizesThanTheLogBeganWith() throws IOException {
        machines = new Machines(home, 27_900, "");
        machines.start(0, List.of(0));
        machines.send(0, NightShift.ACCOUNTS);
        machines.send(0, NightShift.payment(1));
        for (final int machine : List.of(1, 2, 3)) {
            machines.configure(machine, machine == 3 ? List.of() : THREE);
            machines.set(machine, "ledger.accounts = 2000");
        }
        machines.restart(1);
        machines.restart(2);
        machines.run(3, "standby", "--from", machines.addresses(List.of(0)), "--nodes", machines.urls(List.of(0)), "--at",
            machines.addresses(List.of(3)));
        NightShift.until("they are three",
            () -> Program.ask("cluster", "resize", "--members", machines.addresses(THREE), "--nodes", machines.urls(List.of(0)))
                .exitCode() == 0);
        for (final int machine : List.of(1, 2, 3)) {
            NightShift.until(machine + " has the payment", () -> machines.get(machine, "/v1/transfers/1") != null);
        }
    }

    /** The empty member may have confirmed payments that the survivor lacks, so it must wait for the leader. */
    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldEndAFetchWithoutTheLeaderAndSayWhyItMustNotVote() throws IOException {
        machines = new Machines(home, 27_900, "cluster { snapshot.keep = 1, fetch-bytes-per-second = 2 MiB }\n");
        for (final int machine : THREE) {
            machines.start(machine, THREE);
        }
        final int empty = fallBehind();
        FileTree.delete(machines.data(empty));
        machines.restart(empty);
        Await.until("the copy has begun", () -> BEGUN.matcher(machines.health(empty)).find());
        final int leader = machines.leader();
        machines.stop(leader, true);
        assertFalse(machines.log(empty).contains(FETCHED));

        Await.until("it has the books", () -> machines.log(empty).contains(FETCHED));
        Await.until("it says why it waits", () -> Stream.of(machines.health(empty), machines.log(empty))
            .allMatch(text -> text.contains("no answer from member " + leader) && text.contains("Start the missing members")));
        THREE.forEach(machine -> assertNull(machines.get(machine, "/health/ready")));

        machines.restart(leader);
        assertEquals(Long.toString(filled), machines.send(empty, "{'op':'lookup_account','id':4}").get("credits_posted"));
    }

    /** One of them is slow, and is killed while its history arrives. */
    private void growWithEmptyMachines() throws IOException {
        machines.configure(1, THREE);
        machines.set(1, "cluster.fetch-bytes-per-second = 1 MiB");
        machines.restart(1);
        final Path part = machines.data(1).resolve("fetch/copy/history.part");
        Await.until("the history arrives", () -> Files.exists(part.resolve("copied-from.json")) && part.toFile().list().length > 2);
        assertTrue(machines.get(1, "/health/live") != null && machines.get(1, "/health/ready") == null);
        machines.stop(1, true);
        machines.start(1, THREE);
        machines.start(2, THREE);
        for (final int machine : List.of(1, 2)) {
            Await.until(machine + " has the books", () -> machines.log(machine).contains(FETCHED));
        }
        NightShift.until("they are three",
            () -> Program.ask("cluster", "resize", "--members", machines.addresses(THREE), "--nodes", machines.urls(List.of(0)))
                .exitCode() == 0);
        awaitFetched(1);
        awaitFetched(2);
    }

    /** Kills a follower, and purges the log beyond its end. Returns it. */
    private int fallBehind() {
        final int behind = (machines.leader() + 1) % THREE.size();
        machines.stop(behind, true);
        filled = machines.purge(THREE.stream().filter(machine -> machine != behind).toList());
        return behind;
    }

    private void awaitFetched(final int machine) {
        Await.until(machine + " has the books", () -> machines.log(machine).contains(FETCHED));
        NightShift.until(machine + " is ready", () -> machines.get(machine, "/health/ready") != null);
        assertFalse(Files.exists(machines.data(machine).resolve("fetch")) || Files.exists(machines.data(machine).resolve("behind-1")));
        assertEquals(1, JournalFiles.of(machines.data(machine)).list().getFirst().firstSequence());
        load.awaitPayments();
    }

    private int verb(final String name) {
        return Program.ask("cluster", name, "--nodes", machines.urls(THREE)).exitCode();
    }
}
