package io.suanpan.node.serve;

import static io.suanpan.http.Meter.gauge;

import io.suanpan.engine.ring.Submission;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpDoor;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.config.DiskLimits;
import io.suanpan.node.rules.RulesResource;
import io.suanpan.node.rules.RulesWatch;
import io.suanpan.node.rules.UpgradeRefusedException;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.standby.Standby;
import io.suanpan.replication.standby.StandbyContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Standby with its HTTP server, from start to shutdown, on the calling thread. For one run. It accepts no commands; a
 * fault while it applies the log ends the process at once.
 */
public final class StandbyServer {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyServer.class);
    private static final long LOOK_MS = 200;
    private static final Duration FIRST_LOG = Duration.ofSeconds(15);

    private final StandbyContext context;
    private final DiskLimits limits;
    private final HttpContext http;
    private final PrintWriter out;
    private final ShutdownSignal shutdown;
    private final ListeningAddress address;
    private final Deadline patience;
    private volatile boolean live;
    private boolean told;

    /**
     * Creates a server.
     *
     * @param context  settings of the standby
     * @param limits   limits of its disk; a standby only warns
     * @param http     settings of the HTTP server
     * @param out      receives the messages of the start
     * @param shutdown request to end the server
     */
    public StandbyServer(
        final StandbyContext context, final DiskLimits limits, final HttpContext http, final PrintWriter out,
        final ShutdownSignal shutdown) {
        this.context = context;
        this.limits = new DiskLimits(limits.warnBytes(), 0);
        this.http = http;
        this.out = out;
        this.shutdown = shutdown;
        this.address = new ListeningAddress(http);
        this.patience = new Deadline(FIRST_LOG, out);
    }

    /**
     * Follows the cluster until a signal or a fault. Then it closes the HTTP server and the standby, whose journal then
     * has everything that it applied.
     *
     * @return true after a clean shutdown; false if the standby could not continue
     * @throws IOException          if the HTTP server cannot be opened
     * @throws InterruptedException if the thread is interrupted; everything is closed then too
     */
    public boolean run() throws IOException, InterruptedException {
        address.requireFree();
        boolean clean = false;
        try {
            try (Standby standby = Standby.launch(context.localReads(Math.max(1, http.requests() / 2)))) {
                clean = serve(standby);
            }
            LOG.info("closed");
        } finally {
            shutdown.finish(clean ? 0 : 1);
        }
        return clean;
    }

    private boolean serve(final Standby standby) throws IOException, InterruptedException {
        final StandbyView view = new StandbyView(standby);
        http.standing(view).history(standby::history).lists(standby.reads()::lists).resource(StandbyView.PATH, view)
            .resource(RulesResource.PATH, new RulesResource(view, List::of, request -> {
                throw new UpgradeRefusedException("a standby takes its rules from its cluster. Ask a member");
            }))
            .meter(gauge("suanpan_standby_live", "1 while the standby receives the cluster's log.", () -> live ? 1 : 0))
            .meter(
                gauge("suanpan_standby_lag_bytes", "Bytes of the log that the standby has not applied yet; -1 = unknown.", view::lagBytes))
            .meter(gauge("suanpan_journal_sequence", "Last sequence in the standby's journal.", standby::journaled));
        final Path data = context.backup().directory();
        new NodeMeters(http).role(() -> "standby").results(view, standby.reads().results()).history(standby::history).tasks(data, null);
        final DiskWatch disk = DiskWatch.begin(data, limits, http);
        final StopNotice notice = new StopNotice(http,
            () -> standby.isEnded() ? new IllegalStateException("the standby cannot follow the cluster") : null, () -> false);
        try (HttpDoor door = new HttpDoor(http, (batch, handler) -> Submission.STOPPED, view); notice) {
            address.open(door);
            shutdown.install();
            out.println("standby at " + address.url(door.port()));
            out.flush();
            final RulesWatch rules = new RulesWatch();
            while (!standby.isEnded() && !shutdown.await(LOOK_MS)) {
                Protection.look(http);
                disk.look();
                tell(view.lookAnew());
                rules.look(view.ledger().rules());
            }
            LOG.info("Shutting down at sequence {}", view.sequence());
        }
        return !standby.isEnded();
    }

    private void tell(final BackupStatus status) {
        if (status.live() != live || (!live && !told && patience.isOver())) {
            live = status.live();
            told = true;
            if (live) {
                LOG.info("Receiving the log from member {}", status.source());
            } else {
                LOG.warn("The standby receives nothing from the cluster, and keeps trying: {}",
                    status.lastFailure() == null ? "no member answers" : status.lastFailure());
            }
        }
    }
}
