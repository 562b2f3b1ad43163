package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.cli.Terminal;
import java.io.FilterWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * One ledger under one load, with real processes: a standalone node becomes one member, then three; one of them is replaced; they become
 * five. At one step of each change, which the seed chooses, a process is killed and the command is cut off. A campaign that is N times
 * as large does that at N steps of each; with 7, at every step.
 */
@Tag(Campaign.LONG)
class MachinesChangeTest {
    private static final int MORE_THAN_THE_MEMORY_HAS = 300_000;
    private static final List<Integer> STEPS_OF_EACH_CHANGE = List.of(3, 3, 5, 7);
    private static final String WAITS = "does not vote yet: ";

    private final Set<Integer> killedSteps = new HashSet<>();
    private int step;

    @TempDir
    private Path home;
    private Machines machines;
    private MachinesLoad load;

    @AfterEach
    void end() throws Exception {
        CloseHelper.closeAll(load, machines);
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void shouldKeepEveryPaymentAndOneLeaderFromOneNodeToFiveMembers() throws Exception {
        final long seed = Seeds.next(MachinesChangeTest.class);
        final int steps = chooseKills(new Random(seed));
        machines = new Machines(home);
        NightShift.writeBooks(machines.data(0), Machines.SETTINGS, MORE_THAN_THE_MEMORY_HAS, Duration.ZERO);
        machines.start(0, List.of());
        load = new MachinesLoad(machines, MORE_THAN_THE_MEMORY_HAS + 1);
        load.awaitPayments();

        convert();
        machines.backUp(0);
        growToThree();
        replace();
        final List<Integer> five = List.of(0, 1, 3, 4, 5);
        startEarly(five, 4, 5);
        killIfDue("while new members wait", () -> 4);
        change(five, "resize", "--members", machines.addresses(five));

        assertEquals(steps, step);
        load.requireEachPaymentOnce(5, MORE_THAN_THE_MEMORY_HAS);
        NightShift.until("all have the same books", () -> Program.ask("cluster", "status", "--nodes", machines.urls(five)).exitCode() == 0);
        requireFirstPayment(5);
        requireDescribed();
        assertTrue(five.stream().noneMatch(machine -> RestoreMark.exists(machines.data(machine))), "a seed counts as a restore");
        machines.stop(0, false);
        final Program.Ended verified = Program.ask("journal", "verify", "--data", machines.data(0).toString());
        assertEquals(0, verified.exitCode(), verified::toString);
    }

    /** Returns the number of all steps. */
    private int chooseKills(final Random random) {
        int first = 0;
        for (final int steps : STEPS_OF_EACH_CHANGE) {
            random.ints(first, first + steps).distinct().limit(Math.min(steps, Campaign.size(1, 1))).forEach(killedSteps::add);
            first += steps;
        }
        return first;
    }

    private void convert() throws IOException {
        machines.stop(0, isDue("of the standalone node"));
        requireRefusedStart(List.of(0), "run suanpan cluster convert");
        if (isDue("in the conversion")) {
            final Process process = machines.run(0, "cluster", "convert");
            Await.until("it writes", () -> Files.exists(machines.data(0).resolve("cluster.part/archive")) || !process.isAlive());
            machines.stop(0, true);
        }
        final Program.Ended converted = Program.ask("cluster", "convert", "--config", machines.config(0).toString());
        assertTrue(converted.out().contains("Payments pause until") || converted.err().contains("has the log of a cluster already"),
            converted::toString);
        requireRefusedStart(List.of(), "As a standalone node it would be a second ledger");
        machines.start(0, List.of(0));
        if (isDue("in the first start of the member")) {
            Await.until("it opens", () -> machines.log(0).contains("durability"));
            machines.stop(0, true);
            machines.restart(0);
        }
        load.awaitPayments();
    }

    private void requireRefusedStart(final List<Integer> list, final String cure) throws IOException {
        machines.configure(0, list);
        final Program.Ended ended = Program.ask("serve", "--config", machines.config(0).toString());
        assertEquals(2, ended.exitCode(), ended::toString);
        assertTrue(ended.err().contains(cure), ended::toString);
    }

    private void growToThree() throws IOException {
        final List<Integer> three = List.of(0, 1, 2);
        requireRefusal("the new member 1 at", "resize", "--members", machines.addresses(three));
        requireRefusal("can only grow to 3", "resize", "--members", machines.addresses(List.of(0, 1, 2, 4, 5)));
        startEarly(three, 1, 2);
        if (isDue("while two new members could form a majority")) {
            machines.stop(0, true);
            Await.until("they miss the first", () -> machines.log(1).contains(WAITS + "no answer from member 0"));
            requireRefusedStart(three, "Two lists could form two majorities");
            machines.start(0, List.of(0));
        }
        change(three, "resize", "--members", machines.addresses(three));
    }

    private void replace() throws IOException {
        final List<Integer> three = List.of(0, 1, 3);
        final String[] command = {"replace", "--member", "2", "--with", machines.addresses(List.of(3))};
        startEarly(three, 3);
        requireRefusal("member 2 still runs", command);
        machines.stop(2, true);
        killIfDue("while the new member waits", () -> 3);
        change(three, command);
        machines.restart(2);
        Await.until("the old machine stays out", () -> machines.log(2).contains("If it was replaced, switch it off"));
        assertNull(machines.get(2, "/v1/cluster"), () -> machines.log(2));
        machines.stop(2, false);
        assertEquals(0, machines.exitCode(2));
    }

    private void startEarly(final List<Integer> list, final int... fresh) throws IOException {
        for (final int machine : fresh) {
            machines.seed(machine);
            machines.start(machine, list);
        }
        for (final int machine : fresh) {
            Await.until(machine + " waits", () -> machines.log(machine).contains(WAITS + "member 0 has another list"));
        }
    }

    /** An election on a busy machine is another reason to refuse, so it asks until it gets this one. */
    private void requireRefusal(final String reason, final String... command) {
        NightShift.until("refused: " + reason, () -> {
            final Program.Ended ended = Program.ask(words(command));
            assertEquals(1, ended.exitCode(), ended::toString);
            return ended.err().contains(reason);
        });
    }

    private String[] words(final String... command) {
        return Stream.of(List.of("cluster"), List.of(command), List.of("--nodes", machines.urls(List.of(0, 1, 2, 3)), "--wait",
            Long.toString(Await.DEADLINE_S))).flatMap(List::stream).toArray(String[]::new);
    }

    /** Runs a command until it succeeds. Each member that restarts makes two steps: in its restart, and after it. */
    private void change(final List<Integer> list, final String... command) {
        final List<Integer> staying = list.subList(0, list.size() - (command[0].equals("replace") ? 1 : 2));
        final int lastStep = step + 2 * staying.size();
        final StringWriter said = new StringWriter();
        final PrintWriter out = new PrintWriter(new FilterWriter(said) {
            private int read;

            @Override
            public void flush() {
                final String fresh = said.toString().substring(read);
                read += fresh.length();
                fresh.lines().filter(line -> !line.startsWith("\t")).forEach(System.out::println);
                final Matcher restart = Pattern.compile("member (\\d) restarts").matcher(fresh);
                if (restart.find() && step < lastStep && killAround(list, Integer.parseInt(restart.group(1)), step + 2 == lastStep)) {
                    throw new CancellationException();
                }
            }
        });
        NightShift.until(command[0] + " is complete",
            () -> staying.stream().allMatch(machine -> machines.get(machine, "/v1/cluster/roster") != null)
                && new SuanpanCommand(Terminal.NONE, out, new PrintWriter(said)).run(words(command)) == 0);
        assertTrue(said.toString().contains("payments PAUSE"), said::toString);
        assertTrue(said.toString().contains("all " + list.size() + " members vote"), said::toString);
        load.awaitPayments();
    }

    /** After the last restart it kills the first new member, as soon as that may vote. After the others it kills the leader. */
    private boolean killAround(final List<Integer> list, final int member, final boolean isLast) {
        final boolean isKilled = killIfDue("in the restart of member " + member, () -> list.get(member));
        return killIfDue("after the restart of member " + member, () -> {
            final int first = list.size() == 5 ? 4 : list.get(2) == 3 ? 3 : 1;
            NightShift.until("the step is done", () -> isLast ? machines.log(first).contains("durability")
                : machines.get(list.get(member), "/health/ready") != null);
            return isLast ? first : machines.leader();
        }) || isKilled;
    }

    private boolean isDue(final String where) {
        final boolean isDue = killedSteps.contains(step++);
        if (isDue) {
            System.out.println("step " + step + ": kill -9 " + where);
        }
        return isDue;
    }

    private boolean killIfDue(final String where, final IntSupplier victim) {
        if (!isDue(where)) {
            return false;
        }
        final int machine = victim.getAsInt();
        machines.stop(machine, true);
        machines.restart(machine);
        return true;
    }

    /** Only the history has the first payment of the standalone node. */
    private void requireFirstPayment(final int machine) {
        assertEquals("exists", machines.send(machine, NightShift.payment(1)).get("result"));
        assertEquals("exceeds_original_amount",
            machines.send(machine, "{'op':'refund','id':99000000,'original_id':1,'amount':2}").get("result"));
        assertEquals("1", FlatJson.of(machines.get(machine, "/v1/accounts/1/transfers?limit=1").body()).get("transfers.0.id"));
    }

    private void requireDescribed() {
        final ApiDescription api = new ApiDescription(machines.get(0, "/openapi.json").body());
        api.requireDescribed("/v1/cluster/roster", "get", machines.get(0, "/v1/cluster/roster"));
        final HttpResponse<String> events = machines.get(0, "/v1/events");
        api.requireDescribed("/v1/events", "get", events);
        final Map<String, String> values = FlatJson.of(events.body());
        assertTrue(values.values().containsAll(List.of("started", "elected", machines.addresses(List.of(0, 1, 3, 4, 5)))), events::body);
    }
}
