package io.suanpan.node.local;

import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.serve.ShutdownSignal;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Members of a cluster on this machine, from start to shutdown, on the calling thread. For one run. A member that ends
 * is not restarted, so that drills can show how the cluster works without it.
 *
 * <p>{@link #run()} does all these steps. A benchmark calls {@link #start()}, {@link #stop()} and {@link #close()}.
 */
public final class MemberProcesses implements AutoCloseable {
    private static final long LOOK_MS = 50;
    private static final Duration STOP_LIMIT = Duration.ofSeconds(30);

    private final LocalMembers settings;
    private final PrintWriter out;
    private final PrintWriter err;
    private final List<MemberProcess> members = new ArrayList<>();

    /** Creates a cluster whose members print to these writers. */
    public MemberProcesses(final LocalMembers settings, final PrintWriter out, final PrintWriter err) {
        this.settings = settings;
        this.out = out;
        this.err = err;
    }

    /**
     * Starts the members, waits for a signal or until none is left, and ends them.
     *
     * @return true if they were asked to end, and all that were left ended cleanly
     * @throws IOException          if a member cannot be started; none is left then
     * @throws InterruptedException if the thread is interrupted; none is left then
     */
    public boolean run() throws IOException, InterruptedException {
        final ShutdownSignal shutdown = new ShutdownSignal();
        boolean clean = false;
        try {
            start();
            shutdown.install();
            watch(shutdown);
            clean = stop();
        } finally {
            close();
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    /**
     * Starts the members, and returns before they are ready.
     *
     * @throws IOException if one cannot be started; close this then
     */
    public void start() throws IOException {
        for (int id = 0; id < settings.count(); id++) {
            settings.writeFile(id);
            final MemberProcess member = new MemberProcess(id, settings, out, err);
            members.add(member);
            final int udpPort = settings.addresses().get(id).basePort();
            out.printf(Locale.ROOT, "member %d   http://%s:%s, UDP ports %d to %d, pid %d, settings %s%n", id, settings.httpHost(),
                settings.httpPort() == 0 ? "(any free port)" : Integer.toString(settings.httpPortOf(id)), udpPort,
                udpPort + MemberAddress.PORTS - 1, member.process.pid(), settings.file(id));
        }
    }

    private void watch(final ShutdownSignal shutdown) throws InterruptedException {
        final Deadline start = new Deadline(Duration.ZERO, out);
        boolean told = false;
        final List<MemberProcess> running = new ArrayList<>(members);
        while (!shutdown.await(LOOK_MS) && members.stream().anyMatch(MemberProcess::isAlive)) {
            final List<MemberProcess> ended = running.stream().filter(member -> !member.isAlive()).toList();
            ended.forEach(this::tellEnd);
            running.removeAll(ended);
            if (!told && members.stream().allMatch(MemberProcess::isReady)) {
                out.println("the cluster is ready; Ctrl-C ends it");
                told = true;
            } else if (!told) {
                start.tell(() -> named(member -> member.isAlive() && !member.isReady()) + " to become ready");
            }
        }
    }

    private String named(final Predicate<MemberProcess> which) {
        return members.stream().filter(which).map(member -> "member " + member.id).collect(Collectors.joining(", "));
    }

    private void tellEnd(final MemberProcess member) {
        err.printf(Locale.ROOT, "member %d has ended with exit code %d. Start it again with: suanpan serve --config %s%n", member.id,
            member.process.exitValue(), settings.file(member.id));
    }

    /** Process of a member. */
    public ProcessHandle process(final int id) {
        return members.get(id).process.toHandle();
    }

    /**
     * Ends the members that still run, and waits for their end.
     *
     * @return false = no member ran, or one did not end cleanly
     * @throws InterruptedException if the thread is interrupted
     */
    public boolean stop() throws InterruptedException {
        final List<MemberProcess> left = members.stream().filter(MemberProcess::isAlive).toList();
        left.forEach(MemberProcess::terminate);
        final Deadline end = new Deadline(STOP_LIMIT, out);
        while (left.stream().anyMatch(MemberProcess::isAlive) && !end.isOver()) {
            end.tell(() -> named(MemberProcess::isAlive) + " to end");
            Thread.sleep(LOOK_MS);
        }
        boolean clean = !left.isEmpty();
        for (final MemberProcess member : left) {
            if (member.isAlive()) {
                err.printf(Locale.ROOT, "member %d has not ended within %d s and was killed. It recovers at its next start%n", member.id,
                    STOP_LIMIT.toSeconds());
                member.kill();
            }
            member.awaitEnd();
            clean &= member.process.exitValue() == 0;
        }
        return clean;
    }

    /** Kills the members that still run. */
    @Override
    public void close() {
        members.forEach(MemberProcess::kill);
    }
}
