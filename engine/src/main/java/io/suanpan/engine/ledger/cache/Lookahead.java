package io.suanpan.engine.ledger.cache;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.HoldTable;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.wire.OrderFrames;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prefetcher: reads the memory that a group of commands will need, so that the latencies of these reads overlap. A read
 * that waits for the one before it takes twenty times as long as one that does not.
 *
 * <p>It goes over the group several times, in loops that either compute or read, never both. A processor has a limited
 * number of instructions in flight, so fewer instructions between two reads let more reads overlap. The first loops
 * read the index lines of all ids, then the rows of their accounts. If a command refers to another one (a capture to
 * its hold, a refund to its original), later loops read that record, its accounts and its remaining hold. All this is
 * only a hint that the rules confirm: it can never change a result.
 */
public final class Lookahead {
    /** Number of commands in a group. The memory that they touch fits several times into the second-level cache. */
    public static final int RUN = 128;

    private static final int PAY = Operation.PAY.number();
    private static final int PAY_ORDER = Operation.PAY_ORDER.number();
    private static final int REFERENCE = Operation.REFERENCE.number();

    /** Most legs of a payment, after the first, whose ids are read ahead. */
    private static final int FEES = NewNumbers.LEGS - 1;
    private static final int NOTES_OF_CHANNEL_NUMBER = 2;

    private final Books books;
    private final AccountTable accounts;
    private final RecordTable records;
    private final HoldTable holds;
    private final IdIndex ids;
    private final NewNumbers numbers;
    private final OrderLookahead orders;
    /** Place of each frame of the group among its commands. References read nothing, and have {@link #RUN}. */
    private final int[] places = new int[RUN];
    private final long[] idHashes = new long[RUN];
    private final long[] referenceHashes = new long[RUN];
    private final long[] feeHashes = new long[FEES * RUN];
    private final int[] references = new int[RUN];
    /** Two for each command: of the debited and of the credited account. */
    private final long[] accountHashes = new long[2 * RUN];
    /** As {@link #accountHashes}; two more at the end for commands that were not read ahead of. */
    private final int[] accountRows = new int[2 * RUN + 2];
    /** Fees of the last payment. The next ones probably have as many. */
    private int usualFees;
    private int fees;
    /** Calls on orders in the group. */
    private int calls;
    /** Notes that their channels' numbers probably need. */
    private int notes;
    private int count;
    private int first;
    private int end;
    private int current = RUN;
    /** Receives the values of the reads, so that the compiler does not remove them. */
    private long sink;

    public Lookahead(final Books books, final OpenBatch batch, final Recalls recalls) {
        this.books = books;
        numbers = new NewNumbers(books, batch, recalls);
        orders = new OrderLookahead(books);
        accounts = books.accounts;
        records = books.records;
        holds = books.holds;
        ids = books.ids;
        accountRows[2 * RUN] = AccountTable.NONE;
        accountRows[2 * RUN + 1] = AccountTable.NONE;
    }

    /** Reads ahead for commands {@code from} to {@code to} - 1, at most {@link #RUN} of them. */
    public void run(final FrameWindow commands, final int from, final int to) {
        first = from;
        end = to;
        final int named = hash(commands, from, to);
        if (count == 0) {
            return;
        }
        touchIndexes(named);
        resolve(named);
        touchRows();
        touchNextRecords();
        sink += orders.touch(references, named);
        if (named > 0) {
            touchReferences(named);
        }
    }

    /** Names the command that is about to be applied. */
    public void at(final int index) {
        current = index >= first && index < end ? places[index - first] : RUN;
    }

    /** Place of that command in the group; {@link #RUN} = it was not read ahead of. */
    public int place() {
        return current;
    }

    /** Ids that follow from the numbers of the group. */
    public NewNumbers numbers() {
        return numbers;
    }

    /** Names the leg of the current command that is about to be applied. Only a first leg that comes first was read ahead. */
    public void leg(final int number) {
        current = number == 1 ? current : RUN;
    }

    /** Notes the number of fees of the current command. */
    public void fees(final int number) {
        usualFees = Math.min(number, FEES);
    }

    /** Notes the number of postings of the current payment, which has several parties. */
    public void cartLegs(final int number) {
        orders.cartLegs(number);
    }

    /** Hash of the current command's id, as the {@link IdIndex} wants it. */
    public long idHash(final long idLo, final long idHi) {
        return current < RUN ? idHashes[current] : Mixing.mix(idLo, idHi);
    }

    /** The row of the account that the current command debits, or {@link AccountTable#NONE}. */
    public int debitRow(final long id) {
        return confirmed(accountRows[2 * current], id);
    }

    /** The row of the account that the current command credits, or {@link AccountTable#NONE}. */
    public int creditRow(final long id) {
        return confirmed(accountRows[2 * current + 1], id);
    }

    public long sink() {
        return sink;
    }

    private int confirmed(final int row, final long id) {
        return row != AccountTable.NONE && accounts.rows[row] == id ? row : accounts.find(id);
    }

    private int hash(final FrameWindow commands, final int from, final int to) {
        final UnsafeBuffer buffer = commands.buffer();
        int named = 0;
        calls = 0;
        notes = 0;
        fees = 0;
        count = 0;
        numbers.begin(1 + usualFees);
        orders.begin(1 + usualFees);
        for (int i = from; i < to; i++) {
            final int offset = commands.offset(i);
            final int operation = CommandFrame.operation(buffer, offset);
            if (operation == REFERENCE) {
                places[i - from] = RUN;
                continue;
            }
            places[i - from] = count;
            final int at = 2 * count;
            if (Operations.isOnOrder(operation)) {
                named = hashCall(buffer, offset, i, named);
                continue;
            }
            if (hasNumber(buffer, offset)) {
                numbers.take(count, i, false);
            } else {
                numbers.skip(count);
            }
            final long idLo = CommandFrame.idLo(buffer, offset);
            final long idHi = CommandFrame.idHi(buffer, offset);
            idHashes[count++] = Mixing.mix(idLo, idHi);
            if (operation == PAY) {
                hashFees(idLo, idHi);
            }
            if (Operations.isPayment(operation)) {
                accountHashes[at] = Mixing.mix(CommandFrame.debitAccountId(buffer, offset));
                accountHashes[at + 1] = Mixing.mix(CommandFrame.creditAccountId(buffer, offset));
            } else {
                final long hash = Mixing.mix(idLo);
                accountHashes[at] = hash;
                accountHashes[at + 1] = hash;
                if (Operations.isOnRecord(operation)) {
                    referenceHashes[named++] = Mixing.mix(
                        CommandFrame.referenceLo(buffer, offset), CommandFrame.referenceHi(buffer, offset));
                }
            }
        }
        return named;
    }

    /** The later calls on an order refer to its first record. Returns the number of such references. */
    private int hashCall(final UnsafeBuffer buffer, final int offset, final int index, final int named) {
        final int place = count++;
        final boolean hasKey = numbers.take(place, index, true);
        idHashes[place] = 0;
        accountHashes[2 * place] = Mixing.mix(CommandFrame.debitAccountId(buffer, offset));
        accountHashes[2 * place + 1] = Mixing.mix(CommandFrame.creditAccountId(buffer, offset));
        calls++;
        if (!hasKey) {
            return named;
        }
        if (OrderFrames.channel(buffer, offset) != 0) {
            numbers.takeChannelNumber(place, index);
            notes += NOTES_OF_CHANNEL_NUMBER;
        }
        if (CommandFrame.operation(buffer, offset) == PAY_ORDER) {
            if ((CommandFrame.flags(buffer, offset) & OrderFrames.HAS_PARTIES) != 0) {
                orders.cart(numbers.lo(place, 1), numbers.hi(place, 1));
            }
            return named;
        }
        orders.step(numbers.lo(place, 1), numbers.hi(place, 1));
        referenceHashes[named] = numbers.hash(place, 1);
        return named + 1;
    }

    private boolean hasNumber(final UnsafeBuffer buffer, final int offset) {
        return (CommandFrame.flags(buffer, offset) & TransferFlags.HAS_REFERENCE) != 0 && AttemptIds.isGuessed(buffer, offset)
            && books.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS);
    }

    private void hashFees(final long idLo, final long idHi) {
        for (int leg = 2; leg <= 1 + usualFees; leg++) {
            feeHashes[fees++] = Mixing.mix(LegIds.legLo(idHi, idLo, leg), LegIds.legHi(idHi, idLo, leg));
        }
    }

    private void touchIndexes(final int named) {
        long seen = 0;
        for (int i = 0; i < count; i++) {
            seen += ids.touch(idHashes[i]);
        }
        for (int i = 0; i < fees; i++) {
            seen += ids.touch(feeHashes[i]);
        }
        for (int i = 0; i < 2 * count; i++) {
            seen += accounts.touch(accountHashes[i]);
        }
        for (int i = 0; i < named; i++) {
            seen += ids.touch(referenceHashes[i]);
        }
        sink += seen + numbers.touch();
    }

    private void resolve(final int named) {
        for (int i = 0; i < 2 * count; i++) {
            accountRows[i] = accounts.candidate(accountHashes[i]);
        }
        for (int i = 0; i < named; i++) {
            references[i] = ids.candidate(referenceHashes[i]);
        }
    }

    /** Reads the accounts and their credit limits. The guards need them, and the results. */
    private void touchRows() {
        final long[] rows = accounts.rows;
        long seen = 0;
        for (int i = 0; i < 2 * count; i++) {
            seen += rows[Math.max(accountRows[i], 0)];
        }
        final int step = calls == count ? 2 : 1; // the answer to a call shows no limit of its payee
        for (int i = 0; i < 2 * count; i += step) {
            seen += accounts.creditLimit(Math.max(accountRows[i], 0));
        }
        for (int i = 0; i < 2 * count && books.unconfirmed.isUsed(); i++) {
            seen += accounts.touchUnconfirmed(Math.max(accountRows[i], 0));
        }
        sink += seen;
    }

    /** Reads the rows of the ring that the next records overwrite. */
    private void touchNextRecords() {
        final long[] words = records.words;
        final int last = Math.min(records.head() + count + fees + notes + calls * usualFees, records.ringRows());
        long seen = 0;
        for (int row = records.head(); row < last; row++) {
            seen += words[records.at(row)] + words[records.at(row) + RecordTable.ROW / 2] + records.balances[records.balancesAt(row)];
        }
        for (int row = records.head(); row < last && books.unconfirmed.isUsed(); row += 2) { // two share a cache line
            seen += records.unconfirmed[records.unconfirmedAt(row)];
        }
        sink += seen;
    }

    private void touchReferences(final int named) {
        final long[] words = records.words;
        long seen = 0;
        for (int i = 0; i < named; i++) {
            final int at = records.at(Math.max(references[i], 0));
            seen += words[at] + words[at + RecordTable.HOLD_SLOT];
        }
        for (int i = 0; i < named; i++) {
            final int at = records.at(Math.max(references[i], 0));
            seen += accounts.rows[AccountTable.rowOf(Math.max(records.debitOrdinal(at), 1))];
            seen += accounts.rows[AccountTable.rowOf(Math.max(records.creditOrdinal(at), 1))];
            if (records.isLiveHold(at)) {
                seen += holds.remaining((int) words[at + RecordTable.HOLD_SLOT]);
            }
        }
        sink += seen;
    }
}
