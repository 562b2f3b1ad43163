package io.suanpan.engine.stages;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.ring.ResultHandler;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.IdleStrategy;

/** Thread of the shared stage, which takes turns with guests. They get only small entries on a quick disk. */
final class SharedThread extends StageThread implements StageGuest {
    /** With more waiting frames, it pays that the port reads on while the stage works. */
    static final int MOST_FRAMES = 64;
    /** Behind a slower entry, the saved time does not count, and the port's other connections would wait. */
    private static final long SLOW_ENTRY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private final SharedStage stage;
    private final RingMemory memory;
    private final StageTurn turn;
    /** Whether a log may rely on being asked for deferred work while the ring is idle. */
    private final boolean polls;
    /** Whether this thread has the turn. */
    private boolean hasTurn;
    /** Guest that has the turn; null = none. Only a guest that finds itself here can rely on it. */
    private Thread guest;
    /** Whether a guest has met the ring's first fault. The turn guards it. */
    private boolean hasGuestFailed;

    SharedThread(final Ring ring, final SharedStage stage, final RingMemory memory, final IdleStrategy idle) {
        super(ring, stage, idle, () -> {});
        this.stage = stage;
        this.memory = memory;
        this.polls = !(idle instanceof Doorbell);
        this.turn = new StageTurn(() -> waiting() > 0, super::wake);
        Callers.load();
    }

    @Override
    public boolean announce() {
        return stage.entryNs() < SLOW_ENTRY_NS && turn.expectGuest();
    }

    @Override
    public void run(final Runnable sendAnswers) {
        if (!turn.takeForGuest()) {
            return;
        }
        guest = Thread.currentThread();
        try {
            step(true);
            sendAnswers.run();
        } finally {
            step(false);
            guest = null;
            turn.endGuest();
        }
    }

    @Override
    public boolean announceCaller(final CommandBatch batch) {
        return stage.admitsCallers() && Callers.mayApply(batch) && announce();
    }

    @Override
    public void runOwn(final ResultHandler handler) {
        if (!turn.takeForGuest()) {
            return;
        }
        try {
            if (ring.fault() == null) {
                stage.answerOwn(handler);
            }
        } catch (final Throwable cause) { // also an Error, because every batch needs an answer
            hasGuestFailed = ring.stop(cause);
        } finally {
            turn.endGuest();
        }
    }

    private void step(final boolean isEntry) {
        if (ring.fault() != null) {
            return;
        }
        try {
            if (isEntry) {
                stage.answerEntry();
            } else {
                stage.doDeferredWork();
            }
        } catch (final Throwable cause) { // also an Error, because every batch needs an answer
            hasGuestFailed = ring.stop(cause);
        }
    }

    @Override
    void onCommands() {
        if (waiting() > MOST_FRAMES) {
            turn.callOwner();
        } else {
            turn.onCommands();
        }
    }

    @Override
    void wake() {
        turn.callOwner();
    }

    @Override
    boolean isCurrent() {
        return guest == Thread.currentThread() || super.isCurrent();
    }

    /** Keeps the turn for as long as there is work. */
    @Override
    int doWork() {
        hasTurn = hasTurn || ((polls || turn.hasWork()) && turn.takeForOwner());
        if (!hasTurn || ring.fault() != null) {
            return 0;
        }
        final int workCount = stage.doWork();
        if (workCount == 0) {
            hasTurn = false;
            turn.endOwner();
        }
        return workCount;
    }

    /** Waits for the last guest, and keeps the turn for ever. */
    @Override
    boolean endWork() {
        while (!hasTurn) {
            turn.callOwner();
            hasTurn = turn.takeForOwner();
            LockSupport.parkNanos(hasTurn ? 0 : PAUSE_NS);
        }
        return hasGuestFailed;
    }

    private long waiting() {
        return memory.slots.getCursor() - stage.done.get();
    }
}
