package io.suanpan.replication.upkeep;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Duty cycle of a member's upkeep, a few times per second on its own thread. The leader requests snapshots; every
 * member deletes its old ones, and the log before them. Failures are logged and tried again, and never stop the member.
 */
public final class Upkeep implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Upkeep.class);
    private static final long LOOK_MS = 100;
    private static final long PERIOD_NS = TimeUnit.SECONDS.toNanos(5);
    /**
     * Number of deleted snapshots after which the consensus module removes them from its list. It never closes the
     * session with the archive that it opens for this.
     */
    private static final int STALE_ENTRIES = 64;

    private final UpkeepContext context;
    private final UpkeptMember member;
    private final LogPurge purge;
    private final Reach reach;
    private final Queue<Runnable> requests = new ConcurrentLinkedQueue<>();
    private final AtomicLong failures = new AtomicLong();
    private final AgentRunner runner;
    private ClusterSnapshotSchedule schedule;
    private long counted;
    private boolean asked;
    private long askedCommands;
    private boolean tidied;
    private boolean validated;
    private long nextPeriodNs;
    private String toldOf = "";
    private volatile LogExtent log = LogExtent.NOTHING;
    private volatile long snapshotTimeNs;

    /**
     * Starts the upkeep of a member.
     *
     * @param context      concluded settings
     * @param member       a running member, which must be closed after this upkeep
     * @param errorHandler receives failures, on this upkeep's thread
     */
    public Upkeep(final UpkeepContext context, final UpkeptMember member, final ErrorHandler errorHandler) {
        this.context = context;
        this.member = member;
        this.purge = new LogPurge(member, context.keep());
        this.reach = new Reach(member.id(), member.others());
        final SleepingMillisIdleStrategy sleep = new SleepingMillisIdleStrategy(LOOK_MS);
        this.runner = new AgentRunner(sleep, error -> {
            errorHandler.onError(error);
            sleep.idle(); // the runner does not sleep after an error
        }, null, this);
        this.nextPeriodNs = System.nanoTime();
        AgentRunner.startOnThread(runner);
    }

    /**
     * Requests a purge of the log. Only the leader can; the others follow within seconds. Any thread.
     *
     * @param forced   whether to ignore members that are down or stuck
     * @param whenDone receives the result, on this upkeep's thread
     */
    public void purge(final boolean forced, final Consumer<PurgeOutcome> whenDone) {
        requests.add(() -> purgeOnRequest(forced, whenDone));
    }

    /** Ids of the members that are down, as this leader sees them; empty also if that is unknown. Waits. Any thread. */
    public List<Integer> absent() {
        final Followers followers = Followers.ask(member);
        return followers == null ? List.of() : followers.down();
    }

    /** Position at which this member's log begins; 0 also if it is unknown. Any thread. */
    public long logStart() {
        return log.start();
    }

    /** Log position of this member's newest snapshot; -1 = it has none. Reads a file. Any thread. */
    public long newestSnapshot() {
        return KeptSnapshots.read(member.clusterDirectory(), 1).oldestPosition();
    }

    /** Time of this member's newest snapshot, nanoseconds since 1970; 0 = it has none, or has not joined yet. Any thread. */
    public long snapshotTimeNs() {
        return snapshotTimeNs;
    }

    /** Snapshots that were requested but not taken. Any thread. */
    public long failures() {
        return failures.get();
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        if (member.hasJoined()) {
            reach.onJoined();
            if (nowNs - nextPeriodNs >= 0) {
                nextPeriodNs = nowNs + PERIOD_NS;
                tidy(nowNs);
                purgeByItself();
            }
            if (schedule != null) {
                watchSnapshots(nowNs);
            }
        } else {
            reach.look(member, nowNs, own -> log = own);
        }
        for (Runnable request = requests.poll(); request != null; request = requests.poll()) {
            request.run();
        }
        return 0;
    }

    /** Deletes old snapshots, at the start and after each new one. */
    private void tidy(final long nowNs) {
        if (tidied) {
            return;
        }
        final KeptSnapshots kept = KeptSnapshots.read(member.clusterDirectory(), context.keep());
        snapshotTimeNs = kept.newestTime();
        if (schedule == null) {
            counted = member.snapshots();
            schedule = new ClusterSnapshotSchedule(context, member.startedFrom(), nowNs, age(kept));
        }
        try (LogArchive archive = new LogArchive(member.archive())) {
            final int gone = archive.purgeSnapshotsBut(kept);
            log = archive.log();
            if (gone > 0) {
                LOG.info("Deleted {} recordings of old snapshots", gone);
            }
        }
        if (kept.staleEntries() > (validated ? STALE_ENTRIES : 0)) {
            member.validateSnapshots();
            validated = true;
        }
        tidied = true;
    }

    private static long age(final KeptSnapshots kept) {
        return kept.newestTime() == 0 ? 0
            : Math.max(0, TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()) - kept.newestTime());
    }

    private void watchSnapshots(final long nowNs) {
        final boolean isUnderWay = member.isTakingSnapshot(); // read this before the count, which rises first
        final long count = member.snapshots();
        if (count != counted) {
            counted = count;
            schedule.onTaken(asked ? askedCommands : member.commands(), nowNs);
            asked = false;
            tidied = false;
            nextPeriodNs = nowNs;
        } else if (asked && !isUnderWay) {
            asked = false;
            failures.incrementAndGet();
            schedule.onFailed(nowNs);
            LOG.warn("The cluster did not take the requested snapshot. The next attempt is in {} s",
                TimeUnit.NANOSECONDS.toSeconds(context.retryNs()));
        } else if (!asked && member.leads() && !member.isReadOnly() && schedule.isDue(member.commands(), nowNs)) {
            askedCommands = member.commands();
            asked = member.requestSnapshot();
        }
    }

    private void purgeByItself() {
        if (!purge.isWorthwhile(log) || (member.leads() && !context.purges())) {
            return;
        }
        final PurgeOutcome outcome = member.leads()
            ? purge.lead(member.isReadOnly() || purge.outgrows(log, context.roomBytes().getAsLong())) : purge.follow();
        finish(outcome);
        if (outcome.kind() == PurgeOutcome.Kind.REFUSED && member.leads() && !outcome.reason().equals(toldOf)) {
            toldOf = outcome.reason();
            LOG.warn("The log is not purged: {}", toldOf);
        }
    }

    private void finish(final PurgeOutcome outcome) {
        if (outcome.kind() == PurgeOutcome.Kind.PURGED) {
            toldOf = "";
            log = log.from(outcome.logStart());
            LOG.info("Deleted {} files of the log. The log now begins at position {}", outcome.files(), outcome.logStart());
            if (outcome.reason() != null) {
                LOG.warn("The log was purged although {}", outcome.reason());
            }
        }
    }

    private void purgeOnRequest(final boolean forced, final Consumer<PurgeOutcome> whenDone) {
        PurgeOutcome outcome = PurgeOutcome.refused("it failed; see the log of this member for the cause");
        try {
            outcome = purge.lead(forced);
            finish(outcome);
        } finally {
            whenDone.accept(outcome);
        }
    }

    @Override
    public String roleName() {
        return "suanpan-upkeep";
    }

    @Override
    public void close() {
        runner.close();
    }
}
