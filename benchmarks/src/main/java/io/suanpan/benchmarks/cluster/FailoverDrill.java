package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.load.AccountReads;
import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Openings;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Transfers;
import io.suanpan.benchmarks.measure.BookSums;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.RunSettings;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientStatus;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Stops a leader under load and measures the interruption for clients. Proves that no command was lost or applied
 * twice: the debits of the accounts must equal the acknowledged amounts. Nobody else may move money on these accounts
 * during the drill. For one use, by one thread.
 */
public final class FailoverDrill {
    private static final double SECONDS_BEFORE = 5;
    private static final double SECONDS_AFTER = 3;
    private static final double PATIENCE_S = 30;
    private static final long TICK_MS = 5;

    private final ClusterClient cluster;
    private final ClusterClientStatus status;
    private final Population population;
    private final LoadShape shape;
    private final long seed;
    private final FailoverMeter meter = new FailoverMeter();
    private final Report report = new Report("failover");

    /** Ways in which a leader ends. */
    public enum Failure {
        KILL("KILL"),
        /** It is frozen, so that its connections stay open. */
        SILENCE("STOP"),
        /** It is asked to stop. */
        STOP("TERM");

        final String signal;

        Failure(final String signal) {
            this.signal = signal;
        }
    }

    /** Prepares a drill with a load that has a rate. It opens the accounts that are missing. */
    FailoverDrill(final ClusterClient cluster, final Population population, final LoadShape shape, final long seed) {
        this.cluster = cluster;
        this.status = cluster.status();
        this.population = population;
        this.shape = shape;
        this.seed = seed;
    }

    /** Starts members in processes of their own, stops their leader, and also checks the state of the remaining members. */
    public static Report stopLeader(final RunSettings settings, final MemberSettings members, final Failure failure)
        throws IOException, InterruptedException {
        try (LocalCluster cluster = LocalCluster.start(members, false); ClusterClient client = cluster.connect(false);
            GatewayProbe gateway = new GatewayProbe(members, leader(client))) {
            final List<Integer> stopped = new ArrayList<>();
            final Report report;
            try {
                report = new FailoverDrill(client, settings.population(), settings.shape(), settings.seed()).run(() -> {
                    stopped.add(leader(client));
                    gateway.begin();
                    cluster.stop(stopped.get(0), failure);
                }, SECONDS_BEFORE, SECONDS_AFTER, PATIENCE_S);
                report.put("tcp_recovery_ms", gateway.longestMs()).put("failure", failure.name().toLowerCase(Locale.ROOT));
            } finally {
                stopped.forEach(cluster::kill);
            }
            cluster.checkState(report, "survivors", members.members() - 1, client.status().lastSequence());
            return report.put("timeouts", members.patience().toString());
        }
    }

    private static int leader(final ClusterClient client) {
        if (!LocalCluster.await(() -> client.status().leaderMemberId() >= 0, TimeUnit.MILLISECONDS.toNanos(TICK_MS))) {
            throw new IllegalStateException("the client finds no leader");
        }
        return client.status().leaderMemberId();
    }

    /**
     * Runs the drill.
     *
     * @param fault         stops the leader, and returns as soon as it is down
     * @param secondsBefore load before the fault
     * @param secondsAfter  load after the recovery
     * @param patience      seconds to wait for the recovery
     * @return report of the drill; its checks prove that no command was lost, and that none was applied twice
     * @throws InterruptedException while waiting
     */
    Report run(final Runnable fault, final double secondsBefore, final double secondsAfter, final double patience)
        throws InterruptedException {
        Load.sendAll(shape, cluster, new Openings(population), AnswerListener.IGNORED);
        final BookSums before = books();
        final long resent = status.resent();
        final long elections = status.elections();
        final Load load = new Load(shape, cluster, driver -> new Transfers(population, IdKind.UUIDV7, seed, driver), meter);
        load.start();
        sleep(secondsBefore);
        final int leader = status.leaderMemberId();
        final long faultNs = System.nanoTime();
        long electionNs = 0;
        meter.onFault();
        fault.run();
        meter.onDown();
        final long deadline = System.nanoTime() + (long) (patience * TimeUnit.SECONDS.toNanos(1));
        while (!meter.hasRecovered() && System.nanoTime() - deadline < 0) {
            electionNs = status.leaderMemberId() == leader ? System.nanoTime() - faultNs : electionNs;
            Thread.sleep(TICK_MS);
        }
        sleep(secondsAfter);
        load.stop();
        check(load, before, books());
        final double nsPerMs = TimeUnit.MILLISECONDS.toNanos(1);
        return report.put("offered", shape.rate()).put("seed", seed).put("election_ms", electionNs / nsPerMs)
            .put("recovery_ms", meter.recoveryNs() / nsPerMs).put("silence_ms", meter.silenceNs() / nsPerMs)
            .put("acknowledged", meter.acknowledged()).put("repeated", meter.repeated()).put("resent", status.resent() - resent)
            .put("declined", meter.declined()).put("unknown_batches", meter.unknownBatches())
            .put("elections", status.elections() - elections).put("sessions", status.sessions());
    }

    private void check(final Load load, final BookSums before, final BookSums after) {
        report.check("recovered", meter.hasRecovered(), meter.hasRecovered() ? "acknowledges again" : "acknowledges nothing new");
        report.check("every batch answered", load.missing() == 0 && load.refusal() == null && load.backlog() == 0,
            load.missing() + " batches missing, " + load.backlog() + " commands never sent, refused: " + load.refusal());
        report.check("all accounts read", after.accounts() == population.accounts() && after.unknownCause() == null,
            after.accounts() + " of " + population.accounts());
        after.ledgers()
            .forEach((number, sums) -> report.check("debits = credits in ledger " + number, sums.areBalanced(), sums.toString()));
        final long debited = after.debitsPosted() - before.debitsPosted();
        final long postings = (after.versions() - before.versions()) / 2;
        final boolean isExact = meter.unknownBatches() == 0;
        report.check("debits posted = amounts acknowledged", isExact ? debited == meter.amount() : debited >= meter.amount(),
            debited + (isExact ? " = " : " ≥ ") + meter.amount() + unknown());
        report.check("postings = commands acknowledged", isExact ? postings == meter.acknowledged() : postings >= meter.acknowledged(),
            postings + (isExact ? " = " : " ≥ ") + meter.acknowledged() + unknown());
    }

    private String unknown() {
        return meter.unknownBatches() == 0 ? "" : ", " + meter.unknownBatches() + " batches unknown: " + meter.unknownCause();
    }

    private BookSums books() throws InterruptedException {
        final BookSums sums = new BookSums();
        Load.sendAll(shape, cluster, new AccountReads(population), sums);
        return sums;
    }

    private static void sleep(final double seconds) throws InterruptedException {
        Thread.sleep((long) (seconds * TimeUnit.SECONDS.toMillis(1)));
    }
}
