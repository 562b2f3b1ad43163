package io.suanpan.replication.service;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ledger.books.RecordRows;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.ledger.recall.IdSieve;
import io.suanpan.engine.ledger.recall.NamedRecords;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.replication.wire.IngressMessage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.IntToLongFunction;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Thread that turns one message at a time into a {@link ReceivedMessage}, with its old records. The ledger's thread calls all methods. It
 * waits only for old records, which it would have to read itself. Allocates only when it grows, and for records that it reads.
 */
final class Preparer implements AutoCloseable {
    /** The thread owns all other fields while it is {@link #WORKING} or {@link #SEARCHING}; otherwise the ledger's thread does. */
    private enum State {
        FREE, WAITING, WORKING, SEARCHING, READY
    }

    /** Results that it keeps for each frame, and for any message. The ledger's thread finds further ones in the history's cache. */
    private static final int RESULTS_A_FRAME = 4;
    private static final int LEAST_RESULTS = 1_024;
    private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(20);

    private final HistoryReader reader;
    private final AtomicReference<State> state = new AtomicReference<>(State.FREE);
    private final Thread thread = new Thread(this::run, "suanpan-preparer");
    private final ExpandableArrayBuffer bytes = new ExpandableArrayBuffer();
    private final IngressMessage message = new IngressMessage();
    private final long[] record = new long[RecordHistory.ROW];
    private final IntToLongFunction found = this::foundWord;
    private final NamedRecords.Visitor finder = this::find;
    private final Consumer<RecordHistory> searcher = this::search;
    private final IntConsumer frameSearcher = this::searchFrame;

    private ReceivedMessage received = new ReceivedMessage(1);
    private int length;
    /** True if the current frame has an old record. Only then is it costly to learn that a further id has none. */
    private boolean isOld;
    // The ledger as it was when the message was passed on.
    private RulesVersion rules;
    private boolean hasOlderRecords;
    private long pastNs;
    private long upTo;
    private RecordHistory history;
    private volatile boolean isClosed;

    Preparer(final HistoryReader reader) {
        this.reader = reader;
        thread.setDaemon(true);
        thread.start();
    }

    /** Forgets the last message, so that it can take another. Returns false if the thread still works on it. */
    boolean clear() {
        final State now = state.get();
        if (now == State.WORKING || now == State.SEARCHING || !state.compareAndSet(now, State.FREE)) {
            return false;
        }
        length = 0;
        return true;
    }

    /** Adds a part of the next message. */
    void append(final DirectBuffer buffer, final int offset, final int count) {
        bytes.putBytes(length, buffer, offset, count);
        length += count;
    }

    /** Lets the thread begin with the whole message. */
    void begin(final Ledger ledger) {
        final Recalls recalls = ledger.recalls();
        rules = ledger.rules();
        if (recalls != null) {
            hasOlderRecords = recalls.hasOlderRecords();
            pastNs = recalls.pastNs();
            upTo = recalls.upTo();
        }
        state.set(State.WAITING);
        LockSupport.unpark(thread);
    }

    boolean isReady() {
        return state.get() == State.READY;
    }

    /** Returns the result once, if it is ready and belongs to these bytes; otherwise null. It is valid until the next {@link #begin}. */
    ReceivedMessage take(final DirectBuffer buffer, final int offset, final int count) {
        final State now = state.get();
        final boolean isOwn = (now == State.READY || now == State.SEARCHING) && count == length && hasBytes(buffer, offset);
        while (isOwn && state.get() == State.SEARCHING) {
            LockSupport.parkNanos(PAUSE_NS);
        }
        final boolean isUsable = isOwn && isReady();
        return clear() && isUsable ? received : null;
    }

    @Override
    public void close() {
        isClosed = true;
        LockSupport.unpark(thread);
    }

    /** A ready message is longer than a word. */
    private boolean hasBytes(final DirectBuffer buffer, final int offset) {
        final int last = length - Long.BYTES;
        long differing = bytes.getLong(last) ^ buffer.getLong(offset + last);
        for (int at = 0; at < last; at += Long.BYTES) {
            differing |= bytes.getLong(at) ^ buffer.getLong(offset + at);
        }
        return differing == 0;
    }

    private void run() {
        while (!isClosed) {
            if (state.compareAndSet(State.WAITING, State.WORKING)) {
                boolean isPrepared = false;
                try {
                    isPrepared = prepare();
                } finally { // also after an Error, because the ledger's thread may wait
                    state.set(isPrepared ? State.READY : State.FREE);
                }
            } else {
                LockSupport.park();
            }
        }
    }

    private boolean prepare() {
        if (message.wrap(bytes, 0, length).refusal() != null) {
            return false;
        }
        if (message.count() > received.capacity()) {
            received = new ReceivedMessage(BitUtil.findNextPositivePowerOfTwo(message.count()));
        }
        try {
            received.read(message, rules);
            return received.operations() == 0 || reader.read(searcher);
        } catch (final RuntimeException e) {
            return false; // the ledger's thread gets the same error, and reports it
        }
    }

    private void search(final RecordHistory open) {
        history = open;
        received.deriveIds(history, hasOlderRecords);
        if (upTo == 0) { // all records are in memory
            return;
        }
        upTo = Math.min(upTo, history.written());
        received.sift(history, pastNs);
        for (int batch = 0; batch < received.batches.count(); batch++) {
            received.named.begin(rules, hasOlderRecords, finder, found);
            forEachSifted(batch, frameSearcher);
        }
    }

    private void searchFrame(final int index) {
        isOld = false;
        received.named.visit(received.window, index, received.ids, index);
    }

    private void forEachSifted(final int batch, final IntConsumer frames) {
        for (int group = received.batches.start(batch); group < received.batches.start(batch + 1); group += IdSieve.GROUP) {
            for (int rest = received.sifted(group); rest != 0; rest &= rest - 1) {
                frames.accept(group + Integer.numberOfTrailingZeros(rest));
            }
        }
    }

    private void visitAll(final NamedRecords list) {
        for (int batch = 0; batch < received.batches.count(); batch++) {
            forEachSifted(batch, index -> list.visit(received.window, index, received.ids, index));
        }
    }

    private int find(final long idLo, final long idHi) {
        if (!Retention.mayBePast(idLo, idHi, pastNs)) {
            return RecordRows.UNKNOWN;
        }
        final long floor = received.named.floor();
        final long ordinal = history.find(idLo, idHi, floor, upTo, record);
        if (ordinal > 0 && received.found.size() == 0) {
            received.found = new FoundRecords(upTo);
            state.set(State.SEARCHING);
            history.searchAhead(() -> received.named.firstIds(rules, this::visitAll), upTo);
        }
        isOld |= ordinal > 0;
        if (isOld && ordinal != RecordHistory.LOST && received.found.size() < LEAST_RESULTS + RESULTS_A_FRAME * message.count()) {
            received.found.add(idLo, idHi, floor, ordinal > 0 ? record.clone() : null);
        }
        if (ordinal <= 0) {
            return RecordRows.UNKNOWN;
        }
        received.named.onOld();
        return RecordRows.lead(record, 0);
    }

    private long foundWord(final int word) {
        return record[word];
    }
}
