package io.suanpan.replication.service;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.IdSieve;
import io.suanpan.engine.ledger.recall.NamedRecords;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.replication.wire.IngressMessage;
import java.util.Arrays;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reader of a member's history. If a command needs an old record, such as a refund of a payment that has left memory,
 * this class inserts the record before the command. The journal then contains both. A standalone node does the same
 * before it submits a batch.
 *
 * <p>Every member reads its own history, mostly ahead by a {@link Preparer}, and all find the same records.
 * If a history differs, the digest of its member
 * differs too, and the next checkpoint stops that member.
 *
 * <p>Owned by the thread that applies commands. Allocates nothing after construction.
 */
final class OldRecords {
    /** Receiver of journal entries. */
    @FunctionalInterface
    interface EntryHandler {
        /** Numbers, applies and journals commands, and writes a result for each. */
        void apply(FrameWindow commands, FrameWindow results);
    }

    /** The largest batch, and the command {@code recall} before it. */
    private static final int ROOM = IngressMessage.MAX_COMMANDS + 1;
    /** With so many references, a batch takes longer to copy than an entry of its own does. Only in packed messages. */
    private static final int LEAST_IN_PLACE = 64;
    private static final int NOBODY = -1;
    private static final int NEEDED = ResultCode.RECALL_NEEDED.number();

    private final Recalls recalls;
    private final BatchInPlace inPlace;
    private final EntryHandler handler;
    private final CommandBatch entry = CommandBatch.recall(ROOM - 1, 0);
    /** For each command of the entry, its index in the client's message; {@link #NOBODY} = nobody wants its result. */
    private final int[] origins = new int[ROOM];
    private final UnsafeBuffer entryResults = new UnsafeBuffer(BufferUtil.allocateDirectAligned(ROOM * ResultFrame.BYTES, Long.BYTES));
    private final FrameWindow commandWindow = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow resultWindow = new FrameWindow(ResultFrame.BYTES);
    private final long[] record = new long[RecordHistory.ROW];
    private final FrameIds entryIds = new FrameIds(ROOM);
    private final NamedRecords.Visitor probe = this::probe;
    private final NamedRecords.Visitor reader = this::addRecord;

    private ReceivedMessage message;
    private NamedRecords named;
    private UnsafeBuffer results;
    private boolean isNeeded;
    /** Frames of the current group that may name a record. */
    private int mayBeKnown;

    OldRecords(final Recalls recalls, final BatchInPlace inPlace, final EntryHandler handler) {
        this.recalls = recalls;
        this.inPlace = inPlace;
        this.handler = handler;
        recalls.frameIdsOf(entry.buffer(), entryIds);
        entry.clear();
        Arrays.fill(origins, NOBODY);
    }

    /** Returns true if some commands of the message may need old records. */
    private boolean mayBeNeeded() {
        isNeeded = false;
        recalls.begin(named, probe);
        final int count = recalls.upTo() == 0 ? 0 : message.window.count(); // 0 = all records are in memory
        for (int i = 0; i < count && !isNeeded; i++) {
            named.visit(message.window, i);
        }
        return isNeeded;
    }

    private int probe(final long idLo, final long idHi) {
        isNeeded |= recalls.mayBeNeeded(idLo, idHi);
        return recalls.link();
    }

    /**
     * Applies batches of a message after the records that they need. One pass is usually enough. It repeats batches
     * whose records have left memory again meanwhile, because very many holds expired.
     *
     * @param target         receives the results, each at the index of its command
     * @param withReferences false = it may leave out the results of references
     */
    void apply(final ReceivedMessage received, final UnsafeBuffer target, final boolean withReferences) {
        final MessageBatches batches = received.batches;
        results = target;
        message = received;
        named = received.named;
        boolean isFirst = mayBeNeeded();
        if (!isFirst) {
            applyUnchanged();
        }
        boolean isComplete = false;
        while (!isComplete) {
            isComplete = true;
            final long upTo = recalls.upTo();
            for (int batch = 0; batch < batches.count(); batch++) {
                if (isFirst || ResultFrame.resultCode(target, batches.start(batch) * ResultFrame.BYTES) == NEEDED) {
                    final int end = batches.start(batch + 1);
                    add(batches.start(batch), withReferences ? end : batches.firstReference(batch), end, upTo);
                    isComplete = false;
                }
            }
            flush();
            isFirst = false;
        }
    }

    private void applyUnchanged() {
        final int count = message.window.count();
        recalls.frameIdsOf(message.commands, message.hasIds(recalls.hasOlderRecords()) ? message.ids : null);
        handler.apply(commandWindow.wrap(message.commands, count), resultWindow.wrap(results, count));
        recalls.frameIdsOf(entry.buffer(), entryIds);
    }

    private void add(final int first, final int answeredEnd, final int end, final long upTo) {
        message.deriveIds(recalls.history(), recalls.hasOlderRecords());
        isNeeded = false;
        recalls.begin(named, reader);
        for (int group = first; group < end; group += IdSieve.GROUP) {
            addRecords(group, Math.min(end, group + IdSieve.GROUP));
        }
        if (isNeeded && end - answeredEnd >= LEAST_IN_PLACE) {
            applyInPlace(first, answeredEnd, end, upTo);
            return;
        }
        reserve(end - first + 1);
        if (isNeeded || named.areLegsMissing()) {
            addRecall(upTo);
        }
        entryIds.replace(entry.count(), end - first, message.ids, first);
        for (int i = first; i < answeredEnd; i++) {
            origins[entry.count() + i - first] = i;
        }
        entry.addAll(message.commands, first << CommandFrame.SHIFT, end - first);
        endBatch();
    }

    private void applyInPlace(final int first, final int answeredEnd, final int end, final long upTo) {
        flush();
        addRecall(upTo);
        entryIds.replace(first + 1, end - first, message.ids, first);
        recalls.frameIdsOf(message.withSpareFrame, entryIds);
        inPlace.apply(message.withSpareFrame, entry.buffer(), first, answeredEnd, end, handler);
        recalls.frameIdsOf(entry.buffer(), entryIds);
        entry.clear();
    }

    private void addRecall(final long upTo) {
        entry.lookup(Operation.RECALL).idLo(upTo).idHi(named.areLegsMissing() ? 1 : 0);
    }

    /** A frame with new or young ids can only show that its batch needs a {@code recall}. So it is skipped once that is known. */
    private void addRecords(final int first, final int end) {
        mayBeKnown = message.mayBeKnown(recalls, first, end);
        for (int i = first; i < end; i++) {
            if (!isNeeded || (mayBeKnown >>> (i - first) & 1) != 0) {
                named.visit(message.window, i, message.ids, i);
            }
        }
    }

    /** Adds the record of an id as a separate batch, if the history has one. */
    private int addRecord(final long idLo, final long idHi) {
        if (!recalls.mayBeNeeded(idLo, idHi)) {
            if (recalls.link() != RecordRows.UNKNOWN && !recalls.isYoung()) {
                named.onOld();
            }
            // Without a recall, the ledger counts all legs that the batch names. So they must be counted here too.
            return isNeeded && recalls.staysWithLegs() ? RecordRows.UNKNOWN : recalls.link();
        }
        isNeeded = true;
        if (!recalls.findNeeded(idLo, idHi, named.floor(), record)) {
            return RecordRows.UNKNOWN;
        }
        named.onOld();
        reserve(2);
        entry.record(record);
        endBatch();
        return RecordRows.lead(record, 0);
    }

    private void endBatch() {
        CommandFrame.control(entry.buffer(), (entry.count() - 1) << CommandFrame.SHIFT, CommandFrame.END_OF_BATCH);
    }

    private void reserve(final int commands) {
        if (entry.count() + commands > ROOM) {
            flush();
        }
    }

    /** Copies the results of neighbours together. */
    private void copyResults(final int count) {
        int first = 0;
        while (first < count) {
            int end = first + 1;
            if (origins[first] != NOBODY) {
                while (end < count && origins[end] == origins[end - 1] + 1) {
                    end++;
                }
                results.putBytes(origins[first] * ResultFrame.BYTES, entryResults, first * ResultFrame.BYTES,
                    (end - first) * ResultFrame.BYTES);
            }
            first = end;
        }
    }

    private void flush() {
        final int count = entry.count();
        if (count > 0) {
            handler.apply(commandWindow.wrap(entry.buffer(), count), resultWindow.wrap(entryResults, count));
            mayBeKnown = -1; // the entry has made records
            copyResults(count);
            Arrays.fill(origins, 0, count, NOBODY);
            entry.clear();
        }
    }
}
