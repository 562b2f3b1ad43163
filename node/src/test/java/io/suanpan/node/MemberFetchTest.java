package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    private static final int BATCH = 1_000;
    /** Batches with long references that fill a file of the log. */
    private static final int MORE_THAN_A_LOG_FILE = 160;
    private static final String FETCHED = "This member has fetched the books";
    private static final Pattern BEGUN = Pattern.compile("It has [1-9]|position [1-9]");

    @TempDir
    private Path home;
    private Machines machines;
    private MachinesLoad load;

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
        set(behind, "cluster.fetch-bytes-per-second = 0");
        machines.restart(behind);
        assertEquals(1, machines.exitCode(behind));
        assertTrue(machines.log(behind).contains("It cannot fetch the books of the others: cluster.fetch-bytes-per-second is 0"));
        machines.start(behind, THREE);
        awaitFetched(behind);
        assertEquals(0, Program.ask("journal", "verify", "--data", machines.data(behind).resolve("behind-1").toString()).exitCode());

        final int lost = machines.leader();
        machines.stop(lost, true);
        FileTree.delete(machines.data(lost));
        machines.start(lost, THREE);
        awaitFetched(lost);
        assertFalse(Files.exists(machines.data(lost).resolve("behind-1")));
        NightShift.until("it can pass the books on without a new snapshot", () -> machines.get(lost, "/v1/cluster/history") != null);

        load.requireEachPaymentOnce(lost, MORE_THAN_THE_MEMORY_HAS);
        assertEquals("exists", machines.send(lost, NightShift.payment(1)).get("result"));
        NightShift.until("all have the same books", () -> verb("status") == 0);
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
        assertEquals(Integer.toString(MORE_THAN_A_LOG_FILE * BATCH),
            machines.send(empty, "{'op':'lookup_account','id':4}").get("credits_posted"));
    }

    /** One of them is slow, and is killed while its history arrives. */
    private void growWithEmptyMachines() throws IOException {
        machines.configure(1, THREE);
        set(1, "cluster.fetch-bytes-per-second = 1 MiB");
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
        final int leader = machines.leader();
        final int behind = (leader + 1) % THREE.size();
        final String others = machines.urls(THREE.stream().filter(machine -> machine != behind).toList());
        machines.stop(behind, true);
        machines.send(leader, "[{'op':'open_account','id':3,'ledger':156,'code':1},{'op':'open_account','id':4,'ledger':156,'code':1}]");
        for (int batch = 0; batch < MORE_THAN_A_LOG_FILE; batch++) {
            machines.send(leader, IntStream.range(batch * BATCH, (batch + 1) * BATCH)
                .mapToObj(id -> "{'op':'transfer','id':" + (50_000_000 + id) + ",'debit_account_id':3,'credit_account_id':4,'amount':1,"
                    + "'ledger':156,'code':1,'reference':'" + Character.toString('a' + id % 26).repeat(100) + "'}")
                .collect(Collectors.joining(",", "[", "]")));
        }
        assertEquals(0, Program.ask("cluster", "snapshot", "--nodes", others).exitCode());
        NightShift.until("the log is purged", () -> Program.ask("cluster", "purge", "--force", "--nodes", others).exitCode() == 0);
        return behind;
    }

    private void awaitFetched(final int machine) {
        Await.until(machine + " has the books", () -> machines.log(machine).contains(FETCHED));
        NightShift.until(machine + " is ready", () -> machines.get(machine, "/health/ready") != null);
        assertFalse(Files.exists(machines.data(machine).resolve("fetch")));
        load.awaitPayments();
    }

    private void set(final int machine, final String setting) throws IOException {
        Files.writeString(machines.config(machine), '\n' + setting, StandardOpenOption.APPEND);
    }

    private int verb(final String name) {
        return Program.ask("cluster", name, "--nodes", machines.urls(THREE)).exitCode();
    }
}
