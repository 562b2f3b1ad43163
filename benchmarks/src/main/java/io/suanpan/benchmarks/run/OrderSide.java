package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.measure.CompilerShare;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Gains;
import io.suanpan.benchmarks.report.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.agrona.CloseHelper;

/**
 * One side of a comparison in turns: nodes, and their load in this process. It answers each line of another process with a line of JSON.
 * A number is a turn of so many seconds. For one use, by one thread.
 *
 * <p>The nodes are suspended between their turns. Otherwise they would poll, and write their history and snapshots, in the other's time.
 */
public final class OrderSide {
    /** Question for the totals so far, and the member of the answer that has them. The first one begins the measurement. */
    public static final String READ = "read";
    /** Question for the metrics of the history, and the member of the answer that has them. */
    public static final String HISTORY = "history";
    /** Question for the calls of all turns so far, and their name in the answer and in the totals. */
    public static final String CALLS = "calls";
    /** Last question. Its answer is a report with the checks of the books. */
    public static final String CHECK = "check";
    /** Name of the postings in the totals. */
    public static final String POSTINGS = "postings";
    /** Member of the answer to a turn: whether all is well. */
    public static final String RUNS = "runs";

    private final OrderRun run;
    private final OrderTarget target;
    private final Tally tally = new Tally("turns");
    private final ThreadTimes.Sum stages;
    private Phases phases;
    private Standstill standstill;
    private CompilerShare compiler;
    private long elapsedNs;

    /** Prepares the side of some nodes that run. */
    public OrderSide(final RunSettings settings, final OrderTarget target) {
        this.run = new OrderRun(settings, (phase, done, detail) -> {});
        this.target = target;
        this.stages = new ThreadTimes.Sum(target.servers().get(0));
    }

    /** Fills the nodes' memory, and says so with a first line. Then answers until the check or the end of the input, and closes them. */
    public void serve(final BufferedReader in, final PrintWriter out) throws IOException, InterruptedException {
        try (target) {
            target.expectPauses();
            phases = run.fill(target);
            String line;
            try {
                standstill = suspend();
                out.println("{}");
                for (line = in.readLine(); line != null && !line.equals(CHECK); line = in.readLine()) {
                    out.println(Json.write(switch (line) {
                        case READ -> Map.of(READ, read());
                        case HISTORY -> Map.of(HISTORY, history());
                        case CALLS -> Map.of(CALLS, tally.answered());
                        default -> Map.of(RUNS, turn(Double.parseDouble(line)));
                    }));
                }
            } finally {
                CloseHelper.close(standstill);
            }
            if (line != null) {
                final double share = compiler.ofBusy();
                phases.audit(tally);
                out.println(Json.write(run.check(phases, target).compiled(share).members()));
            }
        }
    }

    /** After a node has ended, a turn would wait for answers that never come. */
    private boolean turn(final double seconds) throws IOException, InterruptedException {
        if (!target.isRunning()) {
            return false;
        }
        standstill.close();
        elapsedNs += phases.turn(seconds, tally);
        standstill = suspend();
        stages.read(); // some threads of the history end soon after their work
        return target.isRunning() && tally.unknownCause() == null;
    }

    private Map<String, Long> history() throws IOException {
        standstill.close();
        final Map<String, Long> metrics = target.isRunning() ? target.historyMetrics() : Map.of();
        standstill = suspend();
        return metrics;
    }

    /** The other process suspends an embedded node, together with its load. */
    private Standstill suspend() throws IOException {
        return new Standstill(target.processes().filter(process -> !process.equals(ProcessHandle.current())).toList());
    }

    /** The stages are those of the leader. The client is this process, so it includes the making of the load. */
    private Map<String, Long> read() {
        if (compiler == null) {
            compiler = new CompilerShare(target.servers());
        }
        final List<ProcessHandle> servers = target.servers();
        final Map<String, Long> totals = stages.read();
        totals.keySet().removeAll(List.of("snapshot", "other")); // their threads end with their work, and take its last part with them
        if (servers.size() > 1) {
            totals.put("follower", new ThreadTimes(servers.get(1)).total().getOrDefault("ledger", 0L));
        }
        final long clientNs = ThreadTimes.cpuNs(ProcessHandle.current()) - ThreadTimes.compilerNs(ProcessHandle.current());
        totals.putAll(Map.of("client", clientNs, Gains.ALL, clientNs + target.serverCpuNs(), Gains.RATE, elapsedNs, Gains.COUNT,
            tally.counts().orders()));
        totals.putAll(Map.of(POSTINGS, tally.counts().postings(), CALLS, tally.answered()));
        return totals;
    }
}
