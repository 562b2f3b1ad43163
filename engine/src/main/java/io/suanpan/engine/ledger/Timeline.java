package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Act;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.state.StateTables;
import java.lang.invoke.VarHandle;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Course of a ledger through time: its {@link Lineage}, and samples of which sequence had which timestamp. Timestamps rise with
 * sequences. So a sample shows that a command which a client has seen is not in these books, even if they have its sequence again.
 *
 * <p>A sample is taken every 10 ms while commands flow, and on both sides of a pause. When there is no more room, a sample stays if the
 * time before it is at least 1/128 of its age. Samples are no part of the digest, and differ between a run and its replay.
 *
 * <p>The ledger's thread writes. Any thread may call {@link #contradicts}.
 */
public final class Timeline {
    private static final String SAMPLES = "books.samples";
    private static final long STEP_NS = 10_000_000;
    /** Times of 63 bits leave at most 3,700 samples after a thinning. */
    private static final int PART_OF_AGE = 128;
    private static final int MOST_SAMPLES = 4_096;
    /** Sequence and timestamp. */
    private static final int SAMPLE = 2;
    /** A repeated payment answers the time of its first leg, which is a few nanoseconds before that of its command. */
    private static final long LEGS_NS = 1_000;

    private final Books books;
    private final long[] samples = new long[MOST_SAMPLES * SAMPLE];
    /** Samples at the beginning of the last capture, which reads them while the ledger continues. */
    private final long[] captured = new long[MOST_SAMPLES * SAMPLE];
    private final StateTable state = new StateTable("timeline", captured, 0);

    private Lineage lineage = Lineage.NONE;
    private int words;
    /** Odd while the samples change. */
    private volatile int version;
    private long sampledNs = -STEP_NS;
    private FrameWindow entry;
    private long timestampBefore;

    Timeline(final Books books) {
        this.books = books;
    }

    /** The same object until something changes. The ledger's thread. */
    public Lineage lineage() {
        return lineage;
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

    /** Whether two commands, each given by sequence and timestamp, cannot be in the same books. */
    public static boolean contradict(final long ownSequence, final long ownTimestamp, final long sequence, final long timestamp) {
        return (ownSequence <= sequence && ownTimestamp - LEGS_NS > timestamp) || (ownSequence >= sequence && ownTimestamp < timestamp);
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

    /** Notes the commands that are applied next, after a command with a timestamp. */
    void startEntry(final FrameWindow commands, final long lastTimestamp) {
        entry = commands;
        timestampBefore = lastTimestamp;
        final long now = CommandFrame.timestamp(commands.buffer(), commands.offset(0));
        if (now - sampledNs >= STEP_NS) {
            sample(CommandFrame.sequence(commands.buffer(), commands.offset(0)), now);
        }
        onRules(now);
    }

    private void sample(final long sequence, final long now) {
        final int before = version;
        version = before + 1;
        VarHandle.storeStoreFence();
        if (words > samples.length - 2 * SAMPLE) {
            thin(now);
        }
        if (sequence > 1 && timestampBefore > sampledNs && now - timestampBefore >= STEP_NS) {
            samples[words++] = sequence - 1;
            samples[words++] = timestampBefore;
        }
        samples[words++] = sequence;
        samples[words++] = now;
        sampledNs = now;
        version = before + 2;
    }

    private void thin(final long now) {
        int kept = SAMPLE;
        for (int at = SAMPLE; at < words; at += SAMPLE) {
            if (samples[at + 1] - samples[kept - 1] >= Math.max(STEP_NS, (now - samples[at + 1]) / PART_OF_AGE)) {
                samples[kept++] = samples[at];
                samples[kept++] = samples[at + 1];
            }
        }
        words = kept;
    }

    /** Gives the ledger its identity, if it has none and its rules allow one. No two ledgers begin in the same nanosecond. */
    void onRules(final long timestamp) {
        if (lineage.identity() == 0 && books.rules().has(RuleChange.IDENTITY)) {
            lineage = new Lineage(Mixing.mix(timestamp) | 1, lineage.epoch(), lineage.keptSequence(), lineage.keptTimestamp(),
                lineage.isClosed());
        }
    }

    /** Applies an act. Only two change anything, and only under rules that no older build follows. */
    void onAct(final UnsafeBuffer commands, final int command) {
        if (!books.rules().has(RuleChange.IDENTITY)) {
            return;
        }
        if (Act.RESTORED.isAt(commands, command)) {
            final long sequence = CommandFrame.sequence(commands, command);
            final int index = (int) (sequence - CommandFrame.sequence(commands, entry.offset(0)));
            lineage = new Lineage(lineage.identity(), CommandFrame.timestamp(commands, command), sequence - 1,
                index == 0 ? timestampBefore : CommandFrame.timestamp(commands, entry.offset(index - 1)), true);
        } else if (Act.OPENED.isAt(commands, command)) {
            lineage = new Lineage(lineage.identity(), lineage.epoch(), lineage.keptSequence(), lineage.keptTimestamp(), false);
        }
    }

    /** Older builds refuse a state with a table that they do not know. */
    void addTo(final StateTables tables) {
        if (books.rules().has(RuleChange.IDENTITY)) {
            tables.add(state);
        }
    }

    void note(final StateScalars scalars) {
        lineage.note(scalars);
        if (books.rules().has(RuleChange.IDENTITY)) {
            System.arraycopy(samples, 0, captured, 0, words);
            Arrays.fill(captured, words, captured.length, 0);
            scalars.put(SAMPLES, words / SAMPLE);
        }
    }

    void restore(final StateScalars scalars) {
        lineage = Lineage.of(scalars);
        words = books.rules().has(RuleChange.IDENTITY) ? (int) scalars.get(SAMPLES, MOST_SAMPLES) * SAMPLE : 0;
        System.arraycopy(captured, 0, samples, 0, words);
        sampledNs = words == 0 ? -STEP_NS : samples[words - 1];
    }
}
