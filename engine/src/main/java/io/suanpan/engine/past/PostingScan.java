package io.suanpan.engine.past;

import io.suanpan.engine.background.Courtesy;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.RecordView;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.Scopes;
import java.nio.ByteOrder;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the postings of all accounts forwards, by the ordinals of their records. The ledger's thread only copies the few that the history
 * has not written yet. One thread, which waits for the disk; it reuses its memory.
 */
public final class PostingScan {
    /** Most records of a page. */
    public static final int PAGE = 4_096;

    private static final int ROW = RecordHistory.ROW;
    /** Records between two chances for other threads. No call makes more postings. */
    private static final int STEP = 256;
    /** From a failure to its refund, its capture and its hold. */
    private static final int LONGEST_CHAIN = 3;
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final Name UNKNOWN = new Name("", null);

    /** The words of these tables have rows of a history, from index 0. */
    private final RecordTable page = table(PAGE);
    private final RecordTable nearby = table(2 * STEP);
    private final RecordTable origin = table(1);
    private final UnsafeBuffer scope = new UnsafeBuffer(new byte[OrderFrames.SCOPE_BYTES]);
    private final PostingRow row = new PostingRow();
    private final PostingRow.Writer writer = new PostingRow.Writer();
    private final Courtesy courtesy = new Courtesy();
    private Consumer<Consumer<Ledger>> onLedger;
    private RecordHistory history;
    private RecordView view;

    /** Thrown if the node cannot serve these postings. The statements of their accounts may still have them. */
    public static final class Missing extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Missing(final String message) {
            super(message, null, false, false);
        }
    }

    private record Name(String scope, String number) {}

    /** Turns to the present state of a ledger, whose thread runs a task before the consumer returns. */
    public PostingScan of(final Consumer<Consumer<Ledger>> tasks, final RecordHistory past) {
        onLedger = tasks;
        history = past;
        tasks.accept(ledger -> view = new RecordView(ledger));
        if (!view.hasHistory()) {
            throw new Missing("this node has no history, or its rules are too old for one");
        }
        return this;
    }

    public int bookDate() {
        return view.bookDate();
    }

    /** Finds the last record before a book date, by bisection; 0 = there is none. */
    public long lastBefore(final long date) {
        long low = date > view.bookDate() ? view.last() : 0;
        boolean isKnown = true;
        for (long high = view.last(); low < high;) {
            final long middle = high - (high - low) / 2;
            final long found = dateFrom(middle, high);
            if (found < date) {
                low = middle;
                isKnown = found >= 0;
            } else {
                high = middle - 1;
            }
        }
        if (!isKnown) {
            throw lacks(low);
        }
        return low;
    }

    /** Reads at most {@link #PAGE} records. Returns the postings and holds in the ledgers of a key, as a stream of {@link PostingRow}. */
    public byte[] read(final long first, final int count, final Bounds bounds) {
        if (!load(first, count, page)) {
            throw lacks(first);
        }
        final LongFunction<String> references = history.references().forwards();
        writer.finish(0); // a failure can have left rows
        long named = 0;
        Name order = UNKNOWN;
        for (int i = 0; i < count; i++) {
            final int at = i * ROW;
            if (isShown(page, at) && bounds.allows(Bound.LEDGERS, Integer.toUnsignedLong(page.ledger(at)))) {
                final String reference = reference(page, at, references);
                if (RecordKeys.sequence(page, at) != named) {
                    named = RecordKeys.sequence(page, at);
                    order = OrderMarks.hasScope(page, at) ? new Name(scope(page, at), reference) : orderOfStep(first, i, count);
                }
                fill(at);
                row.name(reference, order.scope, order.number);
                writer.add(row);
            }
            giveWay(i);
        }
        final int last = (count - 1) * ROW;
        return writer.finish(
            Mixing.mix(RecordTable.insertionTime(page.words, last), RecordKeys.sequence(page, last)) + bounds.toString().hashCode());
    }

    private static RecordTable table(final int rows) {
        return new RecordTable(rows * ROW / RecordTable.ROW + 1, 0);
    }

    private static Missing lacks(final long ordinal) {
        return new Missing("the history of this node lacks records at or behind " + ordinal);
    }

    /** Payments that wait for this core go first. */
    private void giveWay(final long records) {
        if (records % STEP == STEP - 1) {
            courtesy.giveWay();
        }
    }

    /** Date of the first record in a range that was made at its place; -1 = it is missing. */
    private long dateFrom(final long first, final long last) {
        for (long next = first; next <= last;) {
            final int count = next == first ? 1 : (int) Math.min(STEP, last - next + 1);
            if (!load(next, count, nearby)) {
                return -1;
            }
            for (int at = 0; at < count * ROW; at += ROW) {
                // format 1 gave a declined id no date
                if (!RecordTable.isAgain(nearby.words, at) && !(nearby.isBare(at) && nearby.bookDate(at) == 0)) {
                    return nearby.bookDate(at);
                }
            }
            next += count;
        }
        return Long.MAX_VALUE;
    }

    private boolean load(final long first, final int count, final RecordTable target) {
        final long last = first + count - 1;
        boolean isWhole = first <= view.last() && last <= view.last();
        for (long next = first; isWhole && next <= last;) {
            final long from = next;
            final long written = Math.min(last, history.written());
            final int some = (int) Math.min(STEP, last - from + 1);
            if (from <= written) {
                isWhole = history.readAll(from, written, (ordinal, words, at) -> {
                    System.arraycopy(words, at, target.words, (int) (ordinal - first) * ROW, ROW);
                    giveWay(ordinal);
                });
                next = written + 1;
            } else if (ask(now -> RecordView.copy(now, from, some, target.words, (int) (from - first) * ROW))) {
                next += some;
            } else {
                isWhole = from <= history.written();
            }
        }
        return isWhole;
    }

    private boolean ask(final Predicate<Ledger> question) {
        final boolean[] answer = new boolean[1];
        onLedger.accept(ledger -> answer[0] = question.test(ledger));
        return answer[0];
    }

    private static boolean isShown(final RecordTable table, final int at) {
        return table.debitOrdinal(at) != 0 && !RecordTable.isAgain(table.words, at);
    }

    private void fill(final int at) {
        final long[] from = page.words;
        final long[] to = row.words;
        final int status = page.kind(at) == HOLD ? HoldStatus.HELD.number() : page.status(at);
        to[PostingRow.ID_LO] = from[at + RecordTable.ID_LO];
        to[PostingRow.ID_HI] = from[at + RecordTable.ID_HI];
        to[PostingRow.AMOUNT] = from[at + RecordTable.AMOUNT];
        to[PostingRow.DEBIT] = view.accountId(page.debitOrdinal(at));
        to[PostingRow.CREDIT] = view.accountId(page.creditOrdinal(at));
        to[PostingRow.OTHER] = page.referenceLo(at);
        final boolean hasScope = OrderMarks.hasScope(page, at);
        for (int word = 0; word < OrderMarks.SCOPE_WORDS; word++) {
            to[PostingRow.OTHER + 1 + word] = hasScope ? 0 : from[at + RecordTable.REFERENCE_HI + word];
        }
        to[PostingRow.USER_DATA_32] = Integer.toUnsignedLong(page.userData32(at));
        to[PostingRow.TERMS] = RecordTable.terms(page.ledger(at), page.code(at),
            page.flags(at) | OrderMarks.step(page, at) << OrderFrames.STEP_SHIFT);
        to[PostingRow.KIND] = RecordTable.pair(page.kind(at) | status << Byte.SIZE, page.bookDate(at));
        to[PostingRow.TIMESTAMP] = from[at + RecordTable.TIMESTAMP];
        to[PostingRow.SEQUENCE] = RecordKeys.sequence(page, at);
        to[PostingRow.ROLE] = PostingRole.of(page, at).ordinal();
        System.arraycopy(from, at + RecordTable.ROW, to, PostingRow.BALANCES, RecordTable.BALANCES);
        System.arraycopy(from, at + RecordHistory.UNCONFIRMED_AT, to, PostingRow.UNCONFIRMED, RecordTable.UNCONFIRMED);
    }

    private String reference(final RecordTable table, final int at, final LongFunction<String> references) {
        final String text = (table.flags(at) & TransferFlags.HAS_REFERENCE) == 0 ? ""
            : references.apply(table.words[at + RecordTable.TIMESTAMP]);
        if (text == null) {
            throw new Missing("the history of this node has lost references");
        }
        return text;
    }

    private String scope(final RecordTable table, final int at) {
        for (int word = 0; word < OrderMarks.SCOPE_WORDS; word++) {
            scope.putLong(word * Long.BYTES, OrderMarks.scope(table, at, word), ByteOrder.LITTLE_ENDIAN);
        }
        return Scopes.text(scope, 0);
    }

    /** A fee refers to no record, so it has the order of the other postings of its call. These can be in another page. */
    private Name orderOfStep(final long first, final int index, final int count) {
        if (OrderMarks.step(page, index * ROW) == 0) {
            return UNKNOWN;
        }
        final long sequence = RecordKeys.sequence(page, index * ROW);
        final Name own = orderOfCall(page, index, Math.min(count, index + STEP), sequence);
        if (own.number != null) {
            return own;
        }
        final long from = Math.max(1, first + index - STEP);
        final int around = (int) Math.min(2 * STEP, view.last() - from + 1);
        return load(from, around, nearby) ? orderOfCall(nearby, 0, around, sequence) : UNKNOWN;
    }

    private Name orderOfCall(final RecordTable table, final int from, final int to, final long sequence) {
        Name name = UNKNOWN;
        for (int at = from * ROW; at < to * ROW && name.number == null; at += ROW) {
            if (RecordKeys.sequence(table, at) == sequence && isShown(table, at)) {
                System.arraycopy(table.words, at, origin.words, 0, ROW);
                name = followOrigin();
            }
        }
        return name;
    }

    /** Only a payment or an authorization knows its order. */
    private Name followOrigin() {
        for (int depth = 0; depth < LONGEST_CHAIN && origin.kind(0) != TRANSFER; depth++) {
            if (!find(origin.words[RecordTable.REFERENCE_LO], origin.words[RecordTable.REFERENCE_HI]) || origin.isBare(0)) {
                break;
            }
            if (OrderMarks.step(origin, 0) == 0 || OrderMarks.hasScope(origin, 0)) {
                return new Name(OrderMarks.hasScope(origin, 0) ? scope(origin, 0) : "",
                    reference(origin, 0, history.references().forwards()));
            }
        }
        return UNKNOWN;
    }

    /** A record can go from the memory to the history between two looks. */
    private boolean find(final long idLo, final long idHi) {
        if (history.find(idLo, idHi, origin.words) > 0 || ask(now -> RecordView.find(now, idLo, idHi, origin.words))) {
            return true;
        }
        final long found = history.find(idLo, idHi, origin.words);
        if (found == RecordHistory.LOST) {
            throw new Missing("the history of this node has lost the payment of an order");
        }
        return found > 0;
    }
}
