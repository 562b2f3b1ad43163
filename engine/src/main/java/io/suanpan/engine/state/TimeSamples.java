package io.suanpan.engine.state;

import java.lang.invoke.VarHandle;

/**
 * Samples of which sequence had which timestamp. Timestamps rise with sequences. So a sample shows that a command which a client has seen
 * is not in these books, even if they have its sequence again.
 *
 * <p>A sample is taken every 10 ms while commands flow, and on both sides of a pause. When there is no more room, a sample stays if the
 * time before it is at least 1/128 of its age. Only a start or an election can follow a loss, so the first samples after the newest of
 * those always stay; they stand twice in the table. Samples are no part of the digest, and differ between a run and its replay.
 *
 * <p>The ledger's thread writes, and never waits. Any thread may call {@link #contradicts}.
 */
public final class TimeSamples {
    /** Times of 63 bits leave at most 3,700 samples after a thinning. */
    public static final int MOST = 4_096;

    private static final long STEP_NS = 10_000_000;
    private static final int PART_OF_AGE = 128;
    private static final int MOST_BREAKS = 128;
    /** Sequence and timestamp. */
    private static final int SAMPLE = 2;
    /** A repeated payment answers the time of its first leg, which is a few nanoseconds before that of its command. */
    private static final long LEGS_NS = 1_000;

    private final long[] samples = new long[MOST * SAMPLE];
    private final StateTable table = new StateTable("timeline", samples, 0);
    private final Keeper keeper;
    private int words;
    /** Odd while the samples change. */
    private volatile int version;
    private long sampledNs = -STEP_NS;
    private boolean isAfterBreak;

    /** Receiver of the words that are about to change, for a capture. */
    @FunctionalInterface
    public interface Keeper {
        /** As {@link StateCapture#keep}. */
        void keep(StateTable table, int at, int count);
    }

    public TimeSamples(final Keeper keeper) {
        this.keeper = keeper;
    }

    /** Whether two commands, each given by sequence and timestamp, cannot be in the same books. */
    public static boolean contradict(final long ownSequence, final long ownTimestamp, final long sequence, final long timestamp) {
        return (ownSequence <= sequence && ownTimestamp - LEGS_NS > timestamp) || (ownSequence >= sequence && ownTimestamp < timestamp);
    }

    /** Whether a command with this sequence and timestamp cannot be in these books, now or later. */
    public boolean contradicts(final long sequence, final long timestamp) {
        while (true) {
            final int before = version;
            final boolean found = search(sequence, timestamp);
            VarHandle.loadLoadFence();
            if ((before & 1) == 0 && before == version) {
                return found;
            }
            Thread.onSpinWait();
        }
    }

    /** Notes that commands can have been lost before the next one. */
    public void onBreak() {
        isAfterBreak = true;
    }

    /** Takes a sample of a command if one is due, and of the command before it if that ended a pause. */
    public void onCommand(final long sequence, final long now, final long timestampBefore) {
        if (now - sampledNs < STEP_NS && !isAfterBreak) {
            return;
        }
        final int before = version;
        version = before + 1;
        VarHandle.storeStoreFence();
        if (words > samples.length - 3 * SAMPLE) {
            thin(now);
        }
        keeper.keep(table, words, 3 * SAMPLE);
        if (sequence > 1 && timestampBefore > sampledNs && now - timestampBefore >= STEP_NS) {
            samples[words++] = sequence - 1;
            samples[words++] = timestampBefore;
        }
        for (int copies = isAfterBreak ? 2 : 1; copies > 0; copies--) {
            samples[words++] = sequence;
            samples[words++] = now;
        }
        isAfterBreak = false;
        sampledNs = now;
        version = before + 2;
    }

    /** Copy that does not keep the ledger's tables alive. Call it when the ledger's thread has ended. */
    public TimeSamples detached() {
        final TimeSamples copy = new TimeSamples((unused, at, count) -> {});
        System.arraycopy(samples, 0, copy.samples, 0, words);
        copy.restore(count());
        return copy;
    }

    public StateTable table() {
        return table;
    }

    public int count() {
        return words / SAMPLE;
    }

    /** Continues with a number of samples that were written into the table. */
    public void restore(final int count) {
        words = count * SAMPLE;
        sampledNs = words == 0 ? -STEP_NS : samples[words - 1];
    }

    private boolean search(final long sequence, final long timestamp) {
        final int end = words;
        int low = 0;
        int high = end / SAMPLE;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (samples[middle * SAMPLE] < sequence) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        final int at = low * SAMPLE;
        return (at < end && contradict(samples[at], samples[at + 1], sequence, timestamp))
            || (at > 0 && contradict(samples[at - SAMPLE], samples[at - 1], sequence, timestamp));
    }

    private void thin(final long now) {
        keeper.keep(table, 0, words);
        int breaks = 0;
        for (int at = 0; at < words; at += SAMPLE) {
            breaks += isBreak(at) ? 1 : 0;
        }
        int kept = 0;
        for (int at = 0; at < words; at += SAMPLE) {
            if (isBreak(at) && breaks-- <= MOST_BREAKS) {
                System.arraycopy(samples, at, samples, kept, 2 * SAMPLE);
                kept += 2 * SAMPLE;
            } else if (kept == 0 || samples[at + 1] - samples[kept - 1] >= Math.max(STEP_NS, (now - samples[at + 1]) / PART_OF_AGE)) {
                samples[kept++] = samples[at];
                samples[kept++] = samples[at + 1];
            }
        }
        words = kept;
    }

    private boolean isBreak(final int at) {
        return at + SAMPLE < words && samples[at] == samples[at + SAMPLE];
    }
}
