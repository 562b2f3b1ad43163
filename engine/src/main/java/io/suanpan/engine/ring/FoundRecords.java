package io.suanpan.engine.ring;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.rules.NamedRecords;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.LongArrayList;

/**
 * Records that a history has for the ids of one batch. It searches what the newest rules need, because an {@code upgrade} can pass
 * the batch on its way to the ledger. One thread; reads the disk.
 */
public final class FoundRecords {
    static final int FRAMES_A_RECORD = 2;

    private static final int REFERENCE = Operation.REFERENCE.number();
    /** Most records by which a first leg, which leads to the others, can follow them. A refund gives it back last. */
    private static final int FIRST_LEG_AFTER = 1 << 12;
    private static final ThreadLocal<NamedRecords> NAMED = ThreadLocal.withInitial(NamedRecords::new);

    private final RecordHistory history;
    private final long upTo;
    private final List<long[]> records = new ArrayList<>();
    private final Set<Long> ordinals = new HashSet<>();
    private final long[] record = new long[RecordHistory.ROW];
    private final boolean areLegsMissing;

    private boolean isWhole = true;

    /** Searches the history up to an ordinal. The ledger refuses the batch if a later record has left its memory by then. */
    public FoundRecords(final RecordHistory history, final CommandBatch batch, final long lastToSearch) {
        this.history = history;
        upTo = Math.min(history.written(), lastToSearch);
        final FrameWindow commands = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        for (int i = 0; i < commands.count(); i++) {
            final int offset = commands.offset(i);
            if (CommandFrame.operation(batch.buffer(), offset) != REFERENCE) {
                record[0] += history.touch(CommandFrame.idLo(batch.buffer(), offset), CommandFrame.idHi(batch.buffer(), offset));
            }
        }
        final NamedRecords named = NAMED.get();
        named.begin(RulesVersion.NEWEST, this::find);
        visit(named, commands, false);
        final boolean hasTooManyLegs = named.areLegsMissing();
        findAttempts(named, commands);
        areLegsMissing = hasTooManyLegs || named.areLegsMissing();
        named.begin(RulesVersion.NEWEST, null); // the thread must not keep the records
    }

    /** Commands that the node sends before the batch: up to where it has read the history, and the records from an index on. */
    public CommandBatch recall(final int from) {
        final CommandBatch recall = part(from, records.size());
        Field.ID.put(recall.buffer(), 0, areLegsMissing ? 1 : 0, upTo);
        return recall;
    }

    /** Batch of some of the records, for which there is no room before the commands. */
    CommandBatch part(final int from, final int to) {
        final CommandBatch recall = CommandBatch.recall(FRAMES_A_RECORD * (to - from), upTo);
        records.subList(from, to).forEach(recall::record);
        return recall;
    }

    List<long[]> records() {
        return records;
    }

    /** Whether all other ids certainly have no record. */
    boolean isWhole() {
        return isWhole;
    }

    /** Derives the ids that references lead to before it searches any, so that the processor waits for all their filters at once. */
    private void findAttempts(final NamedRecords named, final FrameWindow commands) {
        final LongArrayList ids = new LongArrayList(2 * commands.count(), 0);
        named.begin(RulesVersion.NEWEST, (idLo, idHi) -> {
            ids.addLong(idLo);
            ids.addLong(idHi);
            return RecordRows.LAST;
        });
        visit(named, commands, true);
        for (int at = 0; at < ids.size(); at += 2) {
            record[0] += history.touch(ids.getLong(at), ids.getLong(at + 1));
        }
        for (int at = 0; at < ids.size(); at += 2) {
            find(ids.getLong(at), ids.getLong(at + 1));
        }
    }

    private static void visit(final NamedRecords named, final FrameWindow commands, final boolean references) {
        for (int i = 0; i < commands.count(); i++) {
            if ((CommandFrame.operation(commands.buffer(), commands.offset(i)) == REFERENCE) == references) {
                named.visit(commands, i);
            }
        }
    }

    private int find(final long idLo, final long idHi) {
        final long ordinal = history.find(idLo, idHi, upTo + FIRST_LEG_AFTER, record);
        isWhole &= ordinal != RecordHistory.LOST;
        if (ordinal > 0 && ordinals.add(ordinal)) {
            records.add(record.clone());
        }
        return ordinal > 0 ? RecordRows.link(record, 0) : RecordRows.LAST;
    }
}
