package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.AttemptIds;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DetailFrames;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceFrames;
import io.suanpan.engine.command.ReferenceHasher;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ReferenceLanes;
import io.suanpan.engine.log.RecordHistory;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Maker of the {@link Findings} for a message to a cluster, in the history of the member that sends it. One thread, which need not be the
 * ledger's. It reads only memory, and allocates only when it is created.
 */
public final class Finder {
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int ENTRY = Operation.PAY.number();
    private static final int WORDS = RecordHistory.SIFTED_WORDS;
    private static final int IDS = FrameGuesses.IDS;
    /** Payments whose ids are sifted together. */
    private static final int GROUP = Long.SIZE / IDS;

    private final int[] findings = new int[CommandBatch.MAX_COMMANDS];
    private final ReferenceLanes lanes = new ReferenceLanes();
    private final ReferenceHasher others = new ReferenceHasher();
    // For each lane: the index of its finding, and the offsets of its command and its text.
    private final int[] places = new int[ReferenceLanes.MOST];
    private final int[] commands = new int[ReferenceLanes.MOST];
    private final int[] texts = new int[ReferenceLanes.MOST];
    /** Lanes of first payments that have the form {@code entry}, and their guessed ids. */
    private final int[] entries = new int[ReferenceLanes.MOST];
    private final long[] guessed = new long[2 * IDS * ReferenceLanes.MOST];
    private final long[] sifted = new long[WORDS * Long.SIZE];

    private long searched;
    private boolean isUseful;
    private boolean forgets;

    /**
     * Makes a finding for each reference and each detail among checked batches, in their order.
     *
     * @return number of the findings; 0 = they would spare nothing, or the history lacks records that a ledger can still know
     */
    public int find(final FrameWindow frames, final RecordHistory history) {
        if (forgets) {
            return 0;
        }
        final UnsafeBuffer buffer = frames.buffer();
        searched = history.written(); // first: the search has at least these records
        isUseful = false;
        lanes.begin(buffer);
        int count = 0;
        for (int i = 0; i < frames.count(); i++) {
            if (CommandFrame.operation(buffer, frames.offset(i)) == REFERENCE) {
                add(frames, i, count++);
            }
            if (lanes.size() == ReferenceLanes.MOST) {
                flush(buffer, history);
            }
        }
        flush(buffer, history);
        forgets = isUseful && history.forgetting() != null; // last, because rows can be deleted during the search
        return isUseful && !forgets ? count : 0;
    }

    /** One of the last findings, by its index. */
    public int finding(final int index) {
        return findings[index];
    }

    /** Last record of the history in which they were made. */
    public long searched() {
        return searched;
    }

    private void add(final FrameWindow frames, final int index, final int place) {
        final UnsafeBuffer buffer = frames.buffer();
        final int offset = frames.offset(index);
        findings[place] = Findings.NONE;
        if (DetailFrames.kind(buffer, offset) == 0) {
            final int command = frames.offset(index - ReferenceFrames.distance(buffer, offset));
            if (ReferenceIds.mayBeDerived(CommandFrame.idHi(buffer, command), CommandFrame.idLo(buffer, command))) {
                final int lane = lanes.add(offset + ReferenceFrames.TEXT);
                places[lane] = place;
                commands[lane] = command;
                texts[lane] = offset + ReferenceFrames.TEXT;
            }
        }
    }

    private void flush(final UnsafeBuffer buffer, final RecordHistory history) {
        int found = 0;
        lanes.choose(ENTRY, 1, lanes.size());
        for (int lane = 0; lane < lanes.size(); lane++) {
            final int finding = origin(buffer, lane);
            findings[places[lane]] = finding;
            isUseful |= finding != Findings.NONE;
            if (finding == Findings.ENTRY && AttemptIds.isGuessed(buffer, commands[lane])) {
                entries[found++] = lane;
            }
        }
        guess(TRANSFER, 1, AttemptIds.OTHER_FORM, found);
        guess(ENTRY, 2, AttemptIds.NEXT, found);
        for (int first = 0; first < found; first += GROUP) {
            sift(history, first, Math.min(GROUP, found - first));
        }
        lanes.begin(buffer);
    }

    private int origin(final UnsafeBuffer buffer, final int lane) {
        final int command = commands[lane];
        final long idLo = CommandFrame.idLo(buffer, command);
        final long idHi = CommandFrame.idHi(buffer, command);
        if (CommandFrame.isPayment(buffer, command)) {
            lanes.calculate(lane);
            if (lanes.lo() == idLo && lanes.hi() == idHi) {
                return Findings.ENTRY;
            }
        }
        final int operation = CommandFrame.operation(buffer, command);
        return operation != TRANSFER && operation != ENTRY && others.isFirstAttempt(buffer, texts[lane], operation, idLo, idHi)
            ? Findings.OWN : Findings.NONE;
    }

    private void guess(final int operation, final int attempt, final int which, final int count) {
        lanes.choose(operation, attempt, count);
        for (int i = 0; i < count; i++) {
            lanes.calculate(entries[i]);
            guessed[2 * (IDS * i + which)] = lanes.lo();
            guessed[2 * (IDS * i + which) + 1] = lanes.hi();
        }
    }

    private void sift(final RecordHistory history, final int first, final int count) {
        for (int id = 0; id < IDS * count; id++) {
            sifted[WORDS * id] = guessed[2 * (IDS * first + id)];
            sifted[WORDS * id + 1] = guessed[2 * (IDS * first + id) + 1];
        }
        final long passed = history.sift(sifted, IDS * count, searched);
        for (int i = 0; i < count; i++) {
            if ((passed >>> (IDS * i) & (1 << IDS) - 1) == 0) {
                findings[places[entries[first + i]]] = Findings.clear(sifted[WORDS * (IDS * i + AttemptIds.OTHER_FORM) + 1],
                    sifted[WORDS * (IDS * i + AttemptIds.NEXT) + 1]);
            }
        }
    }
}
