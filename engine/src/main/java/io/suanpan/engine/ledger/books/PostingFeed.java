package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderCodec;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.PaymentFrames;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * Creates posting values for the listener, and keeps those of a chain back until the chain has succeeded. Allocates,
 * unless there is no listener: then it does nothing.
 */
public final class PostingFeed {
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int CAPTURE = Operation.CAPTURE.number();
    private static final int RELEASE = Operation.RELEASE.number();
    private static final int REVERSE = Operation.REVERSE.number();

    private final AccountTable accounts;
    private final RecordTable records;
    private final FeeRules rules;
    private final PostingListener listener;
    private final List<Posting> chain = new ArrayList<>();
    private final int[] sizeAtBegin = new int[UndoLog.MOST_OPEN];
    private FrameWindow commands;
    private Map<Long, String> references = Map.of();
    /** Index of the first leg of its entry, for each command of the window; its own index if it is no later leg. */
    private int[] firstLegs;
    private boolean isListening;
    private boolean inChain;
    private long leastExpiry;
    /** Call on an order that makes the next postings with a role, and the id of the first. */
    private Operation call;
    private OrderTerms terms;
    private Id128 callId;

    public PostingFeed(final AccountTable accounts, final RecordTable records, final FeeRules rules, final PostingListener listener) {
        this.accounts = accounts;
        this.records = records;
        this.rules = rules;
        this.listener = listener;
    }

    /** Starts an entry. Its commands cause the following postings. */
    public void startEntry(final FrameWindow window) {
        commands = window;
        isListening = listener != null && listener.isListening();
        if (isListening) {
            references = PaymentFrames.bySequence(window);
            firstLegs = new int[window.count()];
            int first = 0;
            while (first < firstLegs.length) {
                final int end = first + PaymentFrames.commands(window, first);
                Arrays.fill(firstLegs, first, end, first);
                first = end;
            }
        }
    }

    /** Notes the call on an order that makes the next postings, by the index of its number. */
    public void startCall(final int number, final long idLo, final long idHi) {
        if (isListening) {
            final int index = number - ReferenceFrames.distance(commands.buffer(), commands.offset(number));
            call = Operation.ofNumber(CommandFrame.operation(commands.buffer(), commands.offset(index)));
            terms = OrderCodec.terms(commands, number);
            callId = new Id128(idHi, idLo);
        }
    }

    /** Terms of that call. */
    public OrderTerms terms() {
        return terms;
    }

    /** Reports the posting of a command, after its record and both accounts were changed. */
    public void onRecord(final int at) {
        if (isListening && records.debitOrdinal(at) != 0) {
            add(posting(at, false, id(at, RecordTable.ID_LO),
                OrderMarks.hasScope(records, at) ? Id128.ZERO : id(at, RecordTable.REFERENCE_LO),
                records.words[at + RecordTable.AMOUNT], records.bookDate(at), records.words[at + RecordTable.TIMESTAMP],
                RecordKeys.sequence(records, at)));
        }
    }

    /** Notes a time up to which no further hold has expired. One that was due in closed books is reported right after it. */
    public void expireAfter(final long timestamp) {
        leastExpiry = timestamp + 1;
    }

    /** Reports an expired hold, after both accounts were changed. */
    public void onExpiry(final int at, final long remaining, final long expiry, final int bookDate) {
        if (isListening) {
            final long time = Math.max(expiry, leastExpiry);
            add(posting(at, true, Id128.ZERO, id(at, RecordTable.ID_LO), remaining, bookDate, time, firstSequenceFrom(time)));
        }
    }

    public void begin(final int depth) {
        sizeAtBegin[depth] = chain.size();
        inChain = true;
    }

    public void commit() {
        inChain = false;
        if (!chain.isEmpty()) {
            chain.forEach(listener::onPosting);
            chain.clear();
        }
    }

    public void rollback(final int depth) {
        inChain = depth > 0;
        while (chain.size() > sizeAtBegin[depth]) {
            chain.remove(chain.size() - 1);
        }
    }

    private void add(final Posting posting) {
        if (inChain) {
            chain.add(posting);
        } else {
            listener.onPosting(posting);
        }
    }

    private Posting posting(
        final int at, final boolean expired, final Id128 id, final Id128 reference, final long amount,
        final int bookDate, final long timestamp, final long sequence) {
        final int rule = records.kind(at) == TRANSFER || records.kind(at) == CAPTURE ? records.timeoutS(at) : FeeRules.NONE;
        final OrderPosting order = expired || records.role(at) == Roles.NONE ? null
            : new OrderPosting(call, terms, records.role(at), OrderEvent.Kind.ofNumber(OrderMarks.step(records, at)),
                records.kind(at) == Operation.HOLD.number() || records.kind(at) == Operation.INCREMENT.number() ? records.timeoutS(at) : 0);
        final String text = order == null ? references.getOrDefault(sequence, "")
            : Operations.isOnRefund(order.call().number()) ? order.terms().stepNumber() : order.terms().number();
        final boolean hasData = !OrderMarks.hasScope(records, at);
        return new Posting(Operation.ofNumber(records.kind(at)), expired, id, reference, amount, records.ledger(at),
            records.code(at), hasData ? id(at, RecordTable.USER_DATA_128_LO) : Id128.ZERO,
            hasData ? records.words[at + RecordTable.USER_DATA_64] : 0,
            records.userData32(at), bookDate, timestamp, sequence, balances(records.debitOrdinal(at)),
            balances(records.creditOrdinal(at)), expired ? "" : text,
            expired || endsHold(at), expired ? Id128.ZERO : order == null ? paymentId(sequence) : callId,
            rule == FeeRules.NONE ? "" : rules.name(rule),
            rule == FeeRules.NONE ? 0 : rules.version(rule), expired ? 0 : RecordKeys.key(records, at), order,
            expired ? 0 : unconfirmedChange(at, Postings.DEBIT), expired ? 0 : unconfirmedChange(at, Postings.CREDIT),
            accounts.available(AccountTable.rowOf(records.debitOrdinal(at))),
            accounts.available(AccountTable.rowOf(records.creditOrdinal(at))));
    }

    private long unconfirmedChange(final int at, final int side) {
        return records.unconfirmed[records.unconfirmedAt(records.rowAt(at)) + side * (RecordTable.UNCONFIRMED / 2) + 1];
    }

    private Id128 paymentId(final long sequence) {
        final int first = commands.offset(firstLegs[(int) (sequence - CommandFrame.sequence(commands.buffer(), commands.offset(0)))]);
        return new Id128(CommandFrame.idHi(commands.buffer(), first), CommandFrame.idLo(commands.buffer(), first));
    }

    private boolean endsHold(final int at) {
        final int kind = records.kind(at);
        return (kind == RELEASE || kind == REVERSE || kind == CAPTURE) && (records.flags(at) & TransferFlags.NOT_FINAL) == 0;
    }

    private Id128 id(final int at, final int word) {
        final long hi = records.words[at + word + 1];
        return hi == 0 ? Id128.of(records.words[at + word]) : new Id128(hi, records.words[at + word]);
    }

    private Balances balances(final int ordinal) {
        final long[] rows = accounts.rows;
        final int row = AccountTable.rowOf(ordinal);
        return new Balances(rows[row + AccountTable.ID], rows[row + AccountTable.VERSION], rows[row + AccountTable.DEBITS_PENDING],
            rows[row + AccountTable.DEBITS_POSTED], rows[row + AccountTable.CREDITS_PENDING],
            rows[row + AccountTable.CREDITS_POSTED],
            accounts.unconfirmed(row));
    }

    /** Sequence of the first command in the entry at or after a time. There always is one, because it made the hold expire. */
    private long firstSequenceFrom(final long timestamp) {
        int low = 0;
        int high = commands.count() - 1;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (CommandFrame.timestamp(commands.buffer(), commands.offset(middle)) < timestamp) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return CommandFrame.sequence(commands.buffer(), commands.offset(low));
    }
}
