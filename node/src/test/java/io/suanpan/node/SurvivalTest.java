package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalFiles;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random faults of three members with a secret, a standby and a backup, under load and with real processes. The laws: a majority with
 * whole disks pays without an operator; a copy is always usable, and whole; and only one site pays.
 */
@Tag(Campaign.LONG)
class SurvivalTest {
    private static final List<Integer> MEMBERS = List.of(0, 1, 2);
    private static final int STANDBY = 3;
    private static final int BACKUP = 4;
    private static final int RESTORED = 5;
    private static final int STEPS = Campaign.size(5, 5);
    private static final long UNUSED_ID = 40_000_000;

    private final Random random = new Random(Seeds.next(SurvivalTest.class));
    private final Set<Integer> full = new HashSet<>();

    @TempDir
    private Path home;
    private Machines machines;
    private MachinesLoad load;

    private enum Fault {
        KILL_MEMBER, FULL_DISK, LOSE_DISK, KILL_SITE, KILL_STANDBY, KILL_BACKUP, PURGE, SWAP_MEMBERS, START_COPIES
    }

    @AfterEach
    void end() {
        CloseHelper.closeAll(load, machines);
    }

    @Test
    @Timeout(value = 60, unit = TimeUnit.MINUTES)
    void shouldKeepTheThreeLaws() throws IOException {
        final Path secret = home.resolve("cluster.secret");
        assertEquals(0, Program.ask("cluster", "secret", secret.toString()).exitCode());
        machines = new Machines(home, 28_400, "cluster { snapshot.keep = 1, secret = \"" + secret + "\" }\n");
        startAll();
        machines.send(0, NightShift.ACCOUNTS);
        load = new MachinesLoad(machines, 1);
        heal();

        inflictSome(STEPS);
        heal();
        inflictSome(random.nextInt(STEPS / 2));
        startCopies();
        loseSite(random.nextBoolean());
    }

    private void inflictSome(final int count) throws IOException {
        for (int step = 0; step < count; step++) {
            final Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
            System.out.println(fault + ", while " + whole() + " are whole");
            inflict(fault);
            load.awaitPayments();
        }
    }

    /** Each fault leaves a majority with whole disks. */
    private void inflict(final Fault fault) throws IOException {
        final int away = MEMBERS.stream().filter(member -> !whole().contains(member)).findFirst().orElse(random.nextInt(MEMBERS.size()));
        switch (fault) {
            case KILL_MEMBER -> kill(away);
            case FULL_DISK -> start(away, true);
            case LOSE_DISK -> {
                kill(away);
                FileTree.delete(machines.data(away));
                start(away, false);
                awaitReady(away);
            }
            case KILL_SITE -> killSite();
            case KILL_STANDBY -> kill(STANDBY);
            case KILL_BACKUP -> kill(BACKUP);
            case PURGE -> machines.purge(whole());
            case SWAP_MEMBERS -> {
                kill(away);
                machines.purge(whole());
                kill(whole().get(random.nextInt(2)));
                start(away, false);
            }
            case START_COPIES -> startCopies();
        }
    }

    /** The members pay again as soon as their standby has called. */
    private void killSite() throws IOException {
        final List<Integer> members = whole();
        final List<Integer> waiting = List.copyOf(full);
        MEMBERS.forEach(this::kill);
        for (final int member : waiting) {
            start(member, true);
        }
        final boolean isGuess = !machines.runs(STANDBY);
        members.forEach(machines::restart);
        if (isGuess) {
            requireRefusal(members, "a standby has not called");
        }
        startCopies();
    }

    private List<Integer> whole() {
        return MEMBERS.stream().filter(member -> machines.runs(member) && !full.contains(member)).toList();
    }

    private void kill(final int machine) {
        machines.stop(machine, true);
        full.remove(machine);
    }

    private void start(final int member, final boolean isFull) throws IOException {
        if (machines.runs(member)) {
            kill(member);
        }
        machines.configure(member, MEMBERS);
        if (isFull) {
            full.add(member);
            machines.set(member, "node { reserve-free-bytes = 900 TiB, warn-free-bytes = 901 TiB }");
        }
        machines.restart(member);
        if (isFull) {
            NightShift.until(member + " says why it waits", () -> machines.health(member).contains("its disk is almost full"));
        }
    }

    private void startAll() throws IOException {
        for (final int member : MEMBERS) {
            if (!whole().contains(member)) {
                start(member, false);
            }
        }
        startCopies();
    }

    private void startCopies() throws IOException {
        for (final int copy : List.of(STANDBY, BACKUP)) {
            if (!machines.runs(copy)) {
                machines.configure(copy, List.of());
                machines.run(copy, Stream.concat(
                    copy == STANDBY ? Stream.of("standby") : Stream.of("cluster", "backup", "--to", machines.data(copy).toString()),
                    Stream.of("--from", machines.addresses(MEMBERS), "--nodes", machines.urls(MEMBERS), "--at",
                        machines.addresses(List.of(copy))))
                    .toArray(String[]::new));
            }
        }
    }

    /** Ends all faults. Each node must catch up, and have the journal from sequence 1. */
    private void heal() throws IOException {
        startAll();
        load.awaitPayments();
        for (final int machine : List.of(0, 1, 2, STANDBY)) {
            awaitReady(machine);
            assertEquals(1, JournalFiles.of(machines.data(machine)).list().getFirst().firstSequence(), "journal of " + machine);
        }
        NightShift.until("all members know the standby",
            () -> MEMBERS.stream().allMatch(member -> status(member, "/v1/cluster/site", "standbys.0") != null));
        final long position = Long.parseLong(status(0, "/v1/cluster", "log_position"));
        NightShift.until("the backup has caught up", () -> Pattern.compile("position ([0-9,]+), .*bytes ahead")
            .matcher(machines.log(BACKUP)).results().anyMatch(line -> Long.parseLong(line.group(1).replace(",", "")) >= position));
    }

    private void awaitReady(final int machine) {
        NightShift.until(machine + " is ready", () -> {
            assertTrue(machines.runs(machine), () -> machines.log(machine));
            return machines.get(machine, "/health/ready") != null;
        });
    }

    private String status(final int machine, final String path, final String field) {
        final HttpResponse<String> answer = machines.get(machine, path);
        return answer == null ? null : FlatJson.of(answer.body()).get(field);
    }

    /** The copies are killed at any moment, also while they catch up. */
    private void loseSite(final boolean promotes) throws IOException {
        for (int turns = random.nextInt(4); turns > 0; turns--) {
            load.awaitPayments();
        }
        final String applied = status(STANDBY, "/v1/standby", "sequence");
        IntStream.range(0, RESTORED).forEach(this::kill);
        load.close();

        final int site = promotes ? STANDBY : RESTORED;
        System.out.println(promotes ? "the standby is promoted" : "the backup is restored");
        machines.configure(site, List.of(site));
        final Program.Ended made = new Program(home).run(Stream
            .concat(promotes ? Stream.of("promote") : Stream.of("restore", "--from", machines.data(BACKUP).toString()),
                Stream.of("--config", machines.config(site).toString(), "--nodes", machines.urls(MEMBERS)))
            .toArray(String[]::new));
        assertEquals(0, made.exitCode(), made::toString);

        for (final int member : MEMBERS) {
            start(member, false);
        }
        requireRefusal(MEMBERS, "a standby has not called");
        machines.restart(site);
        awaitReady(site);
        requireRefusal(MEMBERS, "has replaced this cluster");
        assertEquals(1, Program.ask("cluster", "forget-standbys", "--nodes", machines.urls(MEMBERS)).exitCode());

        final String node = machines.urls(List.of(site));
        final long kept = Long.parseLong(status(site, "/v1/books", "kept_sequence"));
        assertTrue(!promotes || applied == null || kept >= Long.parseLong(applied), () -> kept + " of " + applied);
        assertEquals(0, Program.ask("restore", "open", "--node", node).exitCode());
        load.requireKept(site, kept);
        assertEquals(1, JournalFiles.of(machines.data(site)).list().getFirst().firstSequence());
        final Program.Ended audit = new Program(home).run("audit", "--data", machines.data(site).toString(), "--node", node);
        assertTrue(audit.exitCode() == 0 && audit.out().contains("EQUAL"), audit::toString);
    }

    /** Each member has a leader, and still is not ready, and takes no command. */
    private void requireRefusal(final List<Integer> members, final String cause) {
        for (final int member : members) {
            NightShift.until(member + " has a leader", () -> "true".equals(status(member, "/v1/cluster", "has_leader")));
            NightShift.until(member + " says: " + cause, () -> {
                final String answer = machines.answer(member, NightShift.payment(UNUSED_ID));
                assertFalse(answer.contains("\"result\""), answer);
                return answer.contains(cause);
            });
            assertNull(machines.get(member, "/health/ready"));
            assertTrue(machines.answer(member, "{\"op\":\"freeze\",\"account_id\":1,\"side\":\"debit\"}").contains(cause));
        }
    }
}
