package io.suanpan.replication.upkeep;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets a leader give way if its own disk holds up the cluster, or if a majority finds it ill. Aeron commits nothing that the leader has
 * not written, and an ill leader still sends heartbeats. So this stops them until the others have elected a leader.
 *
 * <p>It has its own thread, which never uses the disk.
 */
public final class LeaderWatch implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
    /** Looks in one heartbeat timeout. */
    private static final int LOOKS = 10;
    /** Looks that count as punctual if the followers are not ahead. */
    private static final int DOUBT = 4;
    /** If the fault moves with the lead, more elections only cost time. */
    private static final long CALM_NS = TimeUnit.MINUTES.toNanos(1);

    private final UpkeptMember member;
    private final LongSupplier logEnd;
    private final LongSupplier commitPosition;
    private final Runnable fallSilent;
    private final AgentRunner runner;
    private final AtomicBoolean isFoundIll = new AtomicBoolean();

    /** End of the log at the last look. */
    private long due;
    /** Rises with each look at which that end was not committed, and falls with each other one. */
    private int lateness;
    private long calmUntilNs = System.nanoTime();

    /**
     * Begins to watch a running member, which must be closed after this.
     *
     * @param logEnd     end of what the member has put into the log as the leader
     * @param fallSilent stops the heartbeats for some time; returns at once
     */
    public LeaderWatch(
        final UpkeptMember member, final LongSupplier logEnd, final LongSupplier commitPosition, final Runnable fallSilent,
        final ErrorHandler errorHandler) {
        this.member = member;
        this.logEnd = logEnd;
        this.commitPosition = commitPosition;
        this.fallSilent = fallSilent;
        runner = new AgentRunner(new SleepingIdleStrategy(member.silenceNs() / LOOKS), errorHandler, null, this);
        AgentRunner.startOnThread(runner);
    }

    /** Notes that a majority finds this leader ill now. Any thread. */
    public void onFoundIll() {
        isFoundIll.set(true);
    }

    @Override
    public int doWork() {
        final boolean isIll = isFoundIll.getAndSet(false);
        if (!member.leads() || !member.hasJoined() || System.nanoTime() - calmUntilNs < 0) {
            due = 0;
            lateness = 0;
            return 0;
        }
        final boolean isLate = commitPosition.getAsLong() < due;
        lateness = Math.max(0, isLate ? lateness + 1 : lateness - 1);
        if (!isIll && isLate && lateness > LOOKS && !Followers.areMajorityAhead(member)) {
            lateness -= DOUBT;
        }
        if (isIll || lateness >= 2 * LOOKS) {
            calmUntilNs = System.nanoTime() + CALM_NS;
            fallSilent.run(); // first, because the log's file can be on the same disk
            LOG.warn(isIll
                ? "A majority finds that this leader answers late or applies nothing, so it gives way. Check its CPU, network and disks"
                : "This leader writes the log more slowly than a majority of the members, so it gives way. Check its disk");
        }
        due = logEnd.getAsLong();
        return 0;
    }

    @Override
    public String roleName() {
        return "suanpan-leader-watch";
    }

    @Override
    public void close() {
        runner.close();
    }
}
