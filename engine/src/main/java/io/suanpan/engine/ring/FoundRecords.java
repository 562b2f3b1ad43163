package io.suanpan.engine.ring;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.rules.FrameGuesses;
import io.suanpan.engine.ledger.rules.GuessedIds;
import io.suanpan.engine.ledger.rules.NamedRecords;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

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
    private static final ThreadLocal<GuessedIds> GUESSER = ThreadLocal.withInitial(GuessedIds::new);

    private final RecordHistory history;
    private final long upTo;
    private final List<long[]> records = new ArrayList<>();
    private final Set<Long> ordinals = new HashSet<>();
    private final long[] record = new long[RecordHistory.ROW];
    private final boolean areLegsMissing;
    private final FrameGuesses guesses;

    private boolean isWhole = true;

    /** Searches the history up to an ordinal. The ledger refuses the batch if a later record has left its memory by then. */
    public FoundRecords(final RecordHistory history, final CommandBatch batch, final long lastToSearch) {
        this.history = history;
        upTo = Math.min(history.written(), lastToSearch);
        final FrameWindow commands = new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count());
        IdsAhead.OF_THREAD.get().addOwn(history, batch, Long.MAX_VALUE);
        final NamedRecords named = NAMED.get();
        named.begin(RulesVersion.NEWEST, this::find);
        for (int i = 0; i < commands.count(); i++) {
            if (!isReference(commands, i)) {
                named.visit(commands, i);
            }
        }
        final boolean hasTooManyLegs = named.areLegsMissing();
        guesses = new FrameGuesses(batch.references());
        findAttempts(named, commands, commands.count() - batch.references());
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

    /** Ids that the references of the batch lead to, in their order. */
    FrameGuesses guesses() {
        return guesses;
    }

    /** Whether all other ids certainly have no record. */
    boolean isWhole() {
        return isWhole;
    }

    /** Derives the ids that references lead to before it searches any, so that the processor waits for all their filters at once. */
    private void findAttempts(final NamedRecords named, final FrameWindow commands, final int firstReference) {
        final int references = commands.count() - firstReference;
        if (references > 0) {
            GUESSER.get().guess(commands, firstReference, commands.count(), guesses);
            IdsAhead.OF_THREAD.get().addGuesses(history, guesses, references);
        }
        named.begin(RulesVersion.NEWEST, (idLo, idHi) -> {
            find(idLo, idHi);
            return RecordRows.LAST;
        });
        for (int place = 0; place < references; place++) { // a batch with a reference elsewhere is refused
            named.visit(commands, firstReference + place, guesses, place);
        }
    }

    private static boolean isReference(final FrameWindow commands, final int index) {
        return CommandFrame.operation(commands.buffer(), commands.offset(index)) == REFERENCE;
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
