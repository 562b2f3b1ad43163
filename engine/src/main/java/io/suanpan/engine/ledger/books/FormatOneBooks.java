package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Part of the {@link Books} for the rules of format 1, and for the {@code upgrade} that ends them. From that command on, the
 * ledger knows every record of its history. A ledger that began without a history gets one by the same command, with a mark.
 *
 * <p>A migration can start from the first command or from a snapshot, and later replays may start from the other. They must all
 * reach the same state. So whatever depends on the start is in the command, in words that other upgrades leave 0:
 *
 * <pre>
 *  4       sequence of the snapshot from which the migration started; 0 = it started from the first command
 *  5       newest time in the ids that this snapshot had forgotten; they stay expired
 *  6 to 8  {@link PastIdTimes#summary}
 *  9       1 = the mark
 * </pre>
 */
public final class FormatOneBooks {
    private static final int FIRST_WORD = 4;
    private static final int MARK = 5;
    private static final long OPERATION_AND_STATUS = RecordTable.kindWord(0, 31, 7, 0, 0);
    private static final long OPEN_HOLD = RecordTable.kindWord(0, Operation.HOLD.number(), HoldStatus.HELD.number(), 0, 0);

    private final RecordTable records;
    private final HoldTable holds;
    private final Retention retention;
    private final RecordBooks recordBooks;

    FormatOneBooks(
        final RecordTable records, final HoldTable holds, final Retention retention, final RecordBooks recordBooks) {
        this.records = records;
        this.holds = holds;
        this.retention = retention;
        this.recordBooks = recordBooks;
    }

    /** Reduces a new declined id or tombstone to what format 1 kept: id, operation, mark, timestamp and sequence. */
    public void strip(final int record) {
        final int at = records.at(record);
        records.words[at + RecordTable.KIND] = RecordTable.kindWord(0, records.kind(at), 0, records.marks(at), 0);
        records.words[at + RecordTable.REASON] = 0;
        Arrays.fill(records.words, at + RecordTable.ACCOUNTS, at + RecordTable.KIND, 0);
        Arrays.fill(records.balances, records.balancesAt(record), records.balancesAt(record) + RecordTable.BALANCES, 0);
    }

    /**
     * Completes the command that ends format 1.
     *
     * @param startSequence sequence of the ledger before the migration's replay
     * @param startHorizon  its {@link Retention#horizon} then
     * @param isMarked      whether the ledger has later rules, and only lacks a history
     */
    public void describeEnd(
        final UnsafeBuffer commands, final int command, final long startSequence, final long startHorizon, final boolean isMarked) {
        final long[] times = retention.past().summary();
        // A later start can find the journal before the replay. The ids in it can have any time, so no time proves an id new.
        final long newestNs = isMarked && startSequence > 0 ? Long.MAX_VALUE : times[0];
        final long[] words = {startSequence, startHorizon, newestNs, times[1], times[2], isMarked ? 1 : 0};
        for (int i = 0; i < words.length; i++) {
            commands.putLong(command + (FIRST_WORD + i) * Long.BYTES, words[i], ByteOrder.LITTLE_ENDIAN);
        }
    }

    /** Returns true if an {@code upgrade} gives a history to a ledger that began without one. */
    public static boolean isMarked(final UnsafeBuffer commands, final int command) {
        return word(commands, command, MARK) != 0;
    }

    /** Notes the times in the ids of all records, which a ledger without a history does not do. */
    void noteIdTimes() {
        retention.expectHistory();
        for (int younger = 0; younger < records.size(); younger++) {
            retention.onRecord(records.words, records.at(records.rowOf(records.inserted() - younger)));
        }
        holds.slots.used().stream().forEach(slot -> retention.onRecord(records.words, records.at(holds.record(slot))));
    }

    /** Applies the command that ends format 1, before the rules change. */
    public void end(final UnsafeBuffer commands, final int command) {
        // Members whose histories begin at different records would answer differently. Their digests must differ at once.
        recordBooks.addGone(Mixing.mix(word(commands, command, 0), CommandFrame.sequence(commands, command)));
        retention.restore(word(commands, command, 1));
        retention.past().continueFrom(word(commands, command, 2), word(commands, command, 3), word(commands, command, 4));
        recordBooks.index();
    }

    private static long word(final UnsafeBuffer commands, final int command, final int index) {
        return commands.getLong(command + (FIRST_WORD + index) * Long.BYTES, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Ends a hold that is open in a row of the history, but not in the ledger. Only a history that was rebuilt from more archives
     * than its migration had can have such a row: it lacks the hold's end. The hold's slot belongs to another one by now.
     */
    static void endIfOpen(final long[] row) {
        if ((row[RecordTable.KIND] & OPERATION_AND_STATUS) == OPEN_HOLD) {
            row[RecordTable.KIND] = RecordTable.withStatus(row[RecordTable.KIND], HoldStatus.EXPIRED.number());
            row[RecordTable.HELD] = row[RecordTable.AMOUNT];
        }
    }
}
