package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.Flight;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Measures the silence around a fault. Written by the client's thread; any thread may report the fault. Any thread may
 * call {@link #hasRecovered()} and {@link #acknowledged()} at any time, and the other methods after all answers have
 * arrived.
 */
final class FailoverMeter implements AnswerListener {
    private static final int OK = ResultCode.OK.number();
    private static final int EXISTS = ResultCode.EXISTS.number();

    private final AtomicLong acknowledged = new AtomicLong();
    private volatile boolean isFaulty;
    private volatile boolean hasRecovered;
    private volatile long faultNs;
    private volatile boolean isDown;
    private volatile long downNs;
    private long lastNs;
    private boolean hasLast;
    private long silenceNs;
    private long recoveryNs;
    private long repeated;
    private long declined;
    private long unknownBatches;
    private long amount;
    private Throwable unknownCause;

    /** Called when the leader is killed. */
    void onFault() {
        faultNs = System.nanoTime();
        isFaulty = true;
    }

    /** Called when the leader is down. Until then it may still answer, which is no recovery. */
    void onDown() {
        downNs = System.nanoTime();
        isDown = true;
    }

    @Override
    public void onAnswer(final Flight flight, final ResultBatch results) {
        int done = 0;
        int again = 0;
        for (int i = 0; i < results.count(); i++) {
            final int code = results.resultCode(i);
            if (code == OK || code == EXISTS) {
                done++;
                again += code == EXISTS ? 1 : 0;
                amount += results.posting(i).amount();
            } else {
                declined++;
            }
        }
        if (done > 0) {
            onAcknowledged(flight.firstIntendedNs(), again == 0);
        }
        repeated += again;
        acknowledged.lazySet(acknowledged.getPlain() + done);
    }

    private void onAcknowledged(final long intendedNs, final boolean isNew) {
        final long now = System.nanoTime();
        if (isFaulty && !hasRecovered) {
            silenceNs = hasLast ? Math.max(silenceNs, now - lastNs) : silenceNs;
            if (isNew && isDown && intendedNs - downNs >= 0) {
                recoveryNs = now - faultNs;
                hasRecovered = true;
            }
        }
        lastNs = now;
        hasLast = true;
    }

    @Override
    public void onUnknown(final Flight flight, final Throwable cause) {
        unknownBatches++;
        unknownCause = cause;
    }

    /** Whether the cluster has applied a command that was due after the leader was down. */
    boolean hasRecovered() {
        return hasRecovered;
    }

    /** Commands that the client reported as done. */
    long acknowledged() {
        return acknowledged.get();
    }

    /** The longest time without an acknowledgement that ended after the fault, up to the recovery. */
    long silenceNs() {
        return silenceNs;
    }

    /** From the fault to the first acknowledgement of a command that was due after the leader was down. */
    long recoveryNs() {
        return recoveryNs;
    }

    /** Acknowledgements of commands that were done by an earlier sending. */
    long repeated() {
        return repeated;
    }

    long declined() {
        return declined;
    }

    long unknownBatches() {
        return unknownBatches;
    }

    /** Sum of all amounts that were acknowledged, in minor units. */
    long amount() {
        return amount;
    }

    Throwable unknownCause() {
        return unknownCause;
    }
}
