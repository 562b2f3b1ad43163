package io.suanpan.replication.lead;

import io.suanpan.replication.lead.Positions.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures one member, collects the pulses of the others, and asks {@link GivingWay} while the member leads. Aeron cannot do that: it
 * commits nothing that the leader has not written, and a leader that stalls still sends heartbeats.
 *
 * <p>It has its own thread, which never uses the disk. Any thread may call its public methods. Times are nanoseconds.
 */
public final class LeaderWatch implements Agent, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderWatch.class);
    /** Looks for which a request to step down waits for newer pulses. */
    private static final int REQUEST_LOOKS = 3;

    private final WatchedMember member;
    private final GivingWay rule;
    private final long timeoutNs;
    private final Vitals vitals;
    private final Map<Integer, Heard> heard = new ConcurrentHashMap<>();
    private final Queue<Consumer<String>> requests = new ConcurrentLinkedQueue<>();
    private final AtomicLong gaveWay = new AtomicLong();

    private AgentRunner runner;
    private long lookNs = System.nanoTime();
    private int requestLooks;
    private volatile Pulse pulse;
    private volatile long stalledNs;

    private record Heard(Pulse pulse, long atNs) {}

    /** Creates the watch of the member with an id. */
    public LeaderWatch(final WatchedMember member, final int id, final int members, final long heartbeatTimeoutNs) {
        this.member = member;
        timeoutNs = heartbeatTimeoutNs;
        rule = new GivingWay(timeoutNs, members, id);
        vitals = new Vitals(timeoutNs);
        pulse = vitals.pulse(false);
    }

    /** Begins to watch. The member must run, and must be closed after this. */
    public void start(final ErrorHandler errorHandler) {
        final SleepingIdleStrategy sleep = new SleepingIdleStrategy(timeoutNs / Vitals.LOOKS);
        runner = new AgentRunner(sleep, error -> {
            errorHandler.onError(error);
            sleep.idle(); // the runner does not sleep after an error
        }, null, this);
        AgentRunner.startOnThread(runner);
    }

    /** Pulse of this member, without links. */
    public Pulse pulse() {
        return pulse;
    }

    /** Time for which this member's log has waited for a commit, if that is much longer than usual; otherwise 0. */
    public long stalledNs() {
        return stalledNs;
    }

    /** Takes the newest pulse of another member. It counts for one heartbeat timeout. */
    public void onPulse(final int id, final Pulse other) {
        heard.put(id, new Heard(other, System.nanoTime()));
    }

    /** Returns true if another member has found that its link to this one loses all large packets, in either direction. */
    public boolean losesLargePackets(final int otherId) {
        final Pulse other = others().get(otherId);
        return other != null && other.isNarrowTo(rule.leader());
    }

    /** End of the agreed log at the other members; 0 = unknown. */
    public long committedElsewhere() {
        return others().values().stream().filter(Pulse::hasJoined).mapToLong(Pulse::committed).max().orElse(0);
    }

    /** Returns true if the others can elect a leader after a term, and have not done so yet. */
    public boolean areOthersElecting(final long term) {
        return rule.areElecting(term, others());
    }

    /**
     * Returns true if this leader has no majority without the followers that still write a snapshot. They would hold up the log at the next
     * one, until they have finished.
     */
    public boolean needsSnapshotWriters() {
        final List<Pulse> followers = others().values().stream().filter(Pulse::hasJoined).toList();
        final long free = followers.stream().filter(other -> !other.isWritingSnapshot()).count();
        return free < followers.size() && free < rule.members() / 2;
    }

    /** Number of times that this member has given way. */
    public long gaveWay() {
        return gaveWay.get();
    }

    /**
     * Checks whether this member may step down, which means leaving the cluster for a while.
     *
     * @param whenDone receives the obstacle, or null, on this watch's thread
     */
    public void stepDown(final Consumer<String> whenDone) {
        requests.add(whenDone);
    }

    @Override
    public int doWork() {
        final long nowNs = System.nanoTime();
        final Positions now = member.positions();
        vitals.onLook(nowNs - lookNs, now);
        pulse = vitals.pulse(member.isWritingSnapshot());
        stalledNs = vitals.stalledNs();
        lookNs = nowNs;
        if (now.place() == Place.LEADER || now.place() == Place.ELECTED) {
            giveWay(vitals.judge(rule, others()));
        }
        if (!requests.isEmpty()) {
            answerRequest(now);
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "suanpan-leader-watch";
    }

    @Override
    public void close() {
        CloseHelper.close(runner);
    }

    private void giveWay(final GivingWay.Reason reason) {
        if (reason == null) {
            return;
        }
        member.fallSilent();
        vitals.onGivingWay();
        gaveWay.incrementAndGet();
        // The log's file can be on the disk that hangs.
        final Thread teller = new Thread(() -> LOG.warn("This leader gives way, because it {}", reason.text()), roleName() + "-log");
        teller.setDaemon(true);
        teller.start();
    }

    private void answerRequest(final Positions now) {
        final boolean leads = now.place() == Place.LEADER;
        final boolean mayStepDown = leads && rule.mayStepDown(vitals.own(), others());
        if (leads && !mayStepDown && ++requestLooks < REQUEST_LOOKS) {
            return;
        }
        requestLooks = 0;
        final String obstacle = leads
            ? "without this member there would be no majority: too few other members follow it, can write and reach each other"
            : "this member is not the leader";
        requests.remove().accept(mayStepDown ? null : obstacle);
    }

    private Map<Integer, Pulse> others() {
        final long nowNs = System.nanoTime();
        final Map<Integer, Pulse> others = new HashMap<>();
        heard.forEach((id, last) -> {
            if (nowNs - last.atNs() < timeoutNs) {
                others.put(id, last.pulse());
            }
        });
        return others;
    }
}
