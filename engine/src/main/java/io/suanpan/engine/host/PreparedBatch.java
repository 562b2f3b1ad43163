package io.suanpan.engine.host;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.IdSieve;
import io.suanpan.engine.ledger.recall.NamedRecords;
import io.suanpan.engine.ledger.recall.NumberFloors;
import io.suanpan.engine.ledger.recall.PreparedIds;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntToLongFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The one step that prepares a batch for the ledger, on the thread that submits it: hashes its numbers, and finds the records that its ids
 * have in the history. It decides nothing. The ledger's guard, {@link Recalls}, refuses a batch whose preparation was not enough.
 *
 * <p>It searches what the newest rules need, because an {@code upgrade} can pass the batch on its way to the ledger. The batch need not be
 * checked yet. Each thread has one object. It allocates only for records that it finds.
 */
public final class PreparedBatch implements AutoCloseable {
    public static final int FRAMES_A_RECORD = 2;

    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int FIRST_LEG_AFTER = Recalls.FIRST_LEG_AFTER;
    private static final ThreadLocal<PreparedBatch> OF_THREAD = ThreadLocal.withInitial(PreparedBatch::new);

    private final NumberFloors floors = new NumberFloors(0);
    private final NamedRecords named = new NamedRecords(floors);
    private final NamedRecords.Visitor finder = this::find;
    private final PreparedIds preparer = new PreparedIds();
    private final IdSieve sieve = new IdSieve();
    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow places = new FrameWindow(CommandFrame.BYTES);
    private final CommandBatch emptyRecall = CommandBatch.recall(0, 0);
    private final long[] record = new long[RecordHistory.ROW];

    private final IntToLongFunction found = this::foundWord;
    private RecordHistory history;
    private long upTo;
    private List<long[]> records = new ArrayList<>();
    private Set<Long> ordinals = new HashSet<>();
    private FrameIds frameIds = new FrameIds(0);
    private int idsRoom;
    private int references;
    private boolean hasOlderRecords;
    private boolean areLegsMissing;
    private boolean isWhole;
    /** False while {@link #submitAtOnce} runs. */
    private boolean mayReadDisk = true;
    private boolean isPutOff;
    /** Batch whose search is done, and serves its next submission on this thread; null = none. */
    private CommandBatch searched;

    private PreparedBatch() {}

    /** Submits a batch, unless its search would read the disk. Returns null then: nothing was submitted. */
    static Submission submitAtOnce(final Submitter target, final CommandBatch batch, final ResultHandler handler) {
        final PreparedBatch own = OF_THREAD.get();
        own.mayReadDisk = false;
        try {
            final Submission submission = target.submit(batch, handler);
            return own.isPutOff ? null : submission;
        } finally {
            own.mayReadDisk = true;
            own.isPutOff = false;
        }
    }

    /** Returns true if a batch needs a {@link #search}, because one of its ids may have left the memory; see {@link Retention#pastNs}. */
    public static boolean needsSearch(final CommandBatch batch, final long pastNs) {
        final UnsafeBuffer buffer = batch.buffer();
        for (int offset = (batch.count() - 1) << CommandFrame.SHIFT; offset >= 0 && pastNs >= 0; offset -= CommandFrame.BYTES) {
            final int operation = CommandFrame.operation(buffer, offset);
            if (operation == REFERENCE ? NamedRecords.mayNameOrder(buffer, offset) || AttemptIds.mayNameAttempts(buffer, offset)
                : Operation.namesRecord(operation) && mayBePast(buffer, offset, pastNs)) {
                return true;
            }
        }
        return false;
    }

    /** Only derives the {@link #frameIds} of a batch. The caller must close the result before it asks for another. */
    @SuppressWarnings("ReferenceEquality") // the search is of one object, which nobody changes meanwhile
    public static PreparedBatch of(final CommandBatch batch, final boolean hasOlderRecords) {
        final PreparedBatch own = OF_THREAD.get();
        if (own.searched == batch && own.hasOlderRecords == hasOlderRecords) {
            return own;
        }
        own.close();
        if (batch.references() > own.idsRoom) {
            own.idsRoom = Integer.highestOneBit(batch.references()) << 1;
            own.frameIds = new FrameIds(own.idsRoom);
        }
        own.references = batch.references();
        own.hasOlderRecords = hasOlderRecords;
        own.commands.wrap(batch.buffer(), batch.count());
        own.preparer.prepare(own.commands, batch.count() - batch.references(), batch.count(), hasOlderRecords, own.frameIds);
        return own;
    }

    /** Searches the history up to an ordinal. The ledger refuses the batch if a later record has left its memory by then. */
    public void search(final RecordHistory source, final long lastToSearch) {
        if (searched != null) {
            return;
        }
        history = source;
        upTo = Math.min(history.written(), lastToSearch);
        isWhole = true;
        floors.take(history, commands);
        named.begin(RulesVersion.NEWEST, hasOlderRecords, finder, found);
        visitCommands(named);
        final boolean hasTooManyLegs = named.areLegsMissing();
        named.begin(RulesVersion.NEWEST, hasOlderRecords, finder, found);
        visitReferences(named);
        areLegsMissing = hasTooManyLegs || named.areLegsMissing();
    }

    /** Lets the next {@link #of} and {@link #search} of a batch take what was found for it. */
    void keepFor(final CommandBatch batch) {
        searched = batch;
    }

    /** Commands that the node sends before the batch: up to where it has read the history, and the records from an index on. */
    public CommandBatch recall(final int from) {
        final CommandBatch recall = from == records.size() ? emptyRecall : part(from, records.size());
        Field.ID.put(recall.buffer(), 0, areLegsMissing ? 1 : 0, upTo);
        return recall;
    }

    /** Batch of some of the records, for which there is no room before the commands. */
    public CommandBatch part(final int from, final int to) {
        final CommandBatch recall = CommandBatch.recall(FRAMES_A_RECORD * (to - from), upTo);
        records.subList(from, to).forEach(recall::record);
        return recall;
    }

    public List<long[]> records() {
        return records;
    }

    /** Ids that the references of the batch lead to, in their order. */
    public FrameIds frameIds() {
        return frameIds;
    }

    /** Whether the search needed the disk, which this thread must not read. The batch must not be submitted then. */
    public boolean isPutOff() {
        return isPutOff;
    }

    /** Whether all other ids certainly have no record. */
    public boolean isWhole() {
        return isWhole;
    }

    /** Releases the batch, the history and the records, which a thread must not keep. */
    @Override
    public void close() {
        history = null;
        searched = null;
        commands.wrap(null, 0);
        places.wrap(null, 0);
        if (!ordinals.isEmpty()) {
            records = new ArrayList<>();
            ordinals = new HashSet<>();
        }
    }

    private static boolean mayBePast(final UnsafeBuffer buffer, final int offset, final long pastNs) {
        return Retention.mayBePast(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), pastNs)
            || (CommandFrame.namesOther(buffer, offset)
                && Retention.mayBePast(CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset), pastNs));
    }

    private void visitCommands(final NamedRecords list) {
        final int firstReference = commands.count() - references;
        for (int group = 0; group < firstReference && !isPutOff; group += IdSieve.GROUP) {
            for (int rest = sift(commands, group, firstReference, null); rest != 0; rest &= rest - 1) {
                final int index = group + Integer.numberOfTrailingZeros(rest);
                if (!isReference(commands, index)) {
                    list.visit(commands, index);
                }
            }
        }
    }

    private void visitReferences(final NamedRecords list) {
        final int firstReference = commands.count() - references;
        places.wrap(commands.buffer(), commands.count());
        places.skip(firstReference); // a batch with a reference elsewhere is refused
        for (int group = 0; group < references && !isPutOff; group += IdSieve.GROUP) {
            for (int rest = sift(places, group, references, frameIds); rest != 0; rest &= rest - 1) {
                final int place = group + Integer.numberOfTrailingZeros(rest);
                list.visit(commands, firstReference + place, frameIds, place);
            }
        }
    }

    private int sift(final FrameWindow frames, final int group, final int end, final FrameIds ofFrames) {
        final int first = ofFrames == null ? group : commands.count() - references + group;
        return sieve.take(frames, group, end, ofFrames, Long.MAX_VALUE).inHistory(history, floors, first, upTo + FIRST_LEG_AFTER,
            mayReadDisk);
    }

    private static boolean isReference(final FrameWindow commands, final int index) {
        return CommandFrame.operation(commands.buffer(), commands.offset(index)) == REFERENCE;
    }

    private int find(final long idLo, final long idHi) {
        final long last = named.leadsBack() ? Long.MAX_VALUE : upTo + FIRST_LEG_AFTER;
        if (!mayReadDisk) {
            isPutOff = isPutOff || history.lost() > 0 || history.mayHave(idLo, idHi, named.floor(), last);
            return RecordRows.UNKNOWN;
        }
        final long ordinal = history.find(idLo, idHi, named.floor(), last, record);
        isWhole &= ordinal != RecordHistory.LOST;
        if (ordinal <= 0) {
            return RecordRows.UNKNOWN;
        }
        named.onOld();
        if (ordinals.isEmpty()) {
            history.searchAhead(() -> named.firstIds(RulesVersion.NEWEST, list -> {
                visitCommands(list);
                visitReferences(list);
            }), last);
        }
        if (ordinals.add(ordinal)) {
            records.add(record.clone());
        }
        return RecordRows.lead(record, 0);
    }

    private long foundWord(final int word) {
        return record[word];
    }
}
