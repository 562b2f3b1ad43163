package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.ledger.books.OrderMarks;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.NewNumbers;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.FeeAmounts;
import io.suanpan.engine.ledger.rules.PostingChecks;
import io.suanpan.engine.ledger.rules.VelocityRules;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ResultDraft;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Quick path of {@code pay_order}: pays a new number from one payer to one payee, and writes each word once. It only ever says ok. A call
 * that might have another result is left, untouched, to {@link Orders}. Both ways give the same records, answers and digests.
 */
final class NewOrders {
    private static final int MOST_LEGS = 1 + Fee.MAX_FEES;
    /** Amounts and balances with at most so many bits cannot overflow a sum of one order. */
    private static final int AMOUNT_BITS = 57;
    private static final int BALANCE_BITS = 61;
    /** Flags that can stop a credit. An account that only passes on a part of its credits is never debited on balance. */
    private static final int STOP_CREDIT = AccountFlags.CLOSED | AccountFlags.CREDIT_FROZEN | AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS;
    private static final int STOP_DEBIT = AccountFlags.CLOSED | AccountFlags.DEBIT_FROZEN;
    private static final long PAYMENT = RecordTable.kindWord(0, Operation.TRANSFER.number(), 0, 0, 0)
        | OrderMarks.step(OrderEvent.Kind.PAYMENT);

    private final Books books;
    private final AccountTable accounts;
    private final Lookahead lookahead;
    private final NewNumbers numbers;
    private final OpenBatch batch;
    private final Confinement confinement;
    private final PostingChecks checks;
    private final VelocityRules velocities;
    private final FeeAmounts fees;
    private final ResultDraft answer = new ResultDraft(OrderResultEncoder.TEMPLATE_ID)
        .putByte(OrderResultEncoder.operationEncodingOffset(), Operation.PAY_ORDER.number())
        .putByte(OrderResultEncoder.stateEncodingOffset(), OrderState.PAID.number())
        .putShort(OrderResultEncoder.attemptEncodingOffset(), 1)
        .putLong(OrderResultEncoder.availableEncodingOffset(), ResultFrame.NONE);
    /** Postings of the order; the first is the sale. */
    private final Move[] legs = new Move[MOST_LEGS];
    /** Row of the payee, and of the receiver of each fee. The next order probably has the same receivers. */
    private final int[] receivers = new int[MOST_LEGS];
    private int count;
    private int ledger;
    private int rule;
    /** Fees that the payee pays, and those that the payer pays on top. */
    private long deducted;
    private long onTop;

    NewOrders(
        final Books books, final Lookahead lookahead, final OpenBatch batch, final Confinement confinement, final PostingChecks checks,
        final VelocityRules velocities) {
        this.books = books;
        this.accounts = books.accounts;
        this.lookahead = lookahead;
        this.numbers = lookahead.numbers();
        this.batch = batch;
        this.confinement = confinement;
        this.checks = checks;
        this.velocities = velocities;
        this.fees = new FeeAmounts(books.feeRules);
        Arrays.setAll(legs, index -> new Move());
    }

    /**
     * Plans the lookahead's current command, a {@code pay_order} without flags. Changes nothing.
     *
     * @param number index in the entry of its number
     * @return true = no rule forbids it
     */
    boolean plan(final UnsafeBuffer buffer, final int call, final int number) {
        return numbers.isNew(lookahead.place(), number) && planSale(buffer, call) && planFees(buffer, call) && mayPay()
            && (!confinement.isConfined() || isInside()) && giveIds()
            && !books.retention.isExpired(legs[0].idHi, CommandFrame.timestamp(buffer, call));
    }

    /** Makes the planned postings, and answers. Returns false, and changes nothing, if the batch has no room for them. */
    boolean pay(final UnsafeBuffer buffer, final int call, final int number, final UnsafeBuffer results, final int result) {
        if (!batch.take(call, count - 1)) {
            return false;
        }
        lookahead.fees(count - 1);
        velocities.count(legs[0].debit, legs[0].amount + onTop, 1);
        books.feed.startCall(number, legs[0].idLo, legs[0].idHi);
        post(buffer, call);
        answer(buffer, call).copyTo(results, result);
        return true;
    }

    /** Shows the order that it has just paid, as a lookup would. Only a replay asks. Allocates. */
    OrderView view(final OrderTerms call, final long sequence) {
        final Id128[] ids = new Id128[count];
        final Integer[] roles = new Integer[count];
        int found = 0;
        for (int i = 1; i < count; i++) {
            if (fees.base(legs[i].role - Roles.SALE) == 0) {
                ids[found] = new Id128(legs[i].idHi, legs[i].idLo);
                roles[found++] = legs[i].role;
            }
        }
        final Move sale = legs[0];
        final OrderRecord order = new OrderRecord(OrderState.PAID, 1, accounts.rows[sale.debit + AccountTable.ID],
            accounts.rows[sale.credit + AccountTable.ID], ledger, sale.code, sale.amount, 0, sale.amount, deducted + onTop,
            sale.amount - deducted, 0, 0, 0, 0, rule == FeeRules.NONE ? 0 : books.feeRules.version(rule), "", List.of(), List.of(),
            Map.of(), List.of(), 0, sale.amount - deducted, 0, List.of(new PayeeRecord(accounts.rows[sale.credit + AccountTable.ID],
                sale.amount, 0, sale.amount, deducted, 0, 0, 0, 0, sale.amount - deducted, "", 0)));
        return new OrderView(call.scope(), call.number(), sequence, order, null, new Id128(sale.idHi, sale.idLo),
            Set.of(Arrays.copyOf(ids, found)), Set.of(Arrays.copyOf(roles, found)));
    }

    private boolean planSale(final UnsafeBuffer buffer, final int call) {
        final int payer = lookahead.debitRow(CommandFrame.debitAccountId(buffer, call));
        final int payee = lookahead.creditRow(CommandFrame.creditAccountId(buffer, call));
        final long amount = CommandFrame.amount(buffer, call);
        if (payer == AccountTable.NONE || payee == AccountTable.NONE || payer == payee || amount == 0 || amount >>> AMOUNT_BITS != 0) {
            return false;
        }
        ledger = books.ledger(payer);
        count = 0;
        add(payer, payee, amount, Roles.SALE, Call.code(CommandFrame.code(buffer, call)));
        return isUsual(payer, STOP_DEBIT) && isUsual(payee, STOP_CREDIT);
    }

    private boolean planFees(final UnsafeBuffer buffer, final int call) {
        final long key = FrameMemory.getLong(buffer, call, OrderFrames.RULE_KEY);
        rule = key == 0 ? FeeRules.NONE : books.feeRules.newest(key);
        deducted = 0;
        onTop = 0;
        if (rule == FeeRules.NONE) {
            return key == 0;
        }
        receivers[0] = legs[0].credit;
        final int all = fees.calculate(rule, legs[0].amount, 0, 0);
        for (int fee = 1; fee <= all; fee++) {
            if (!planFee(fee)) {
                return false;
            }
        }
        return true;
    }

    /** A fee of 0, or to its own payer, has no posting. */
    private boolean planFee(final int fee) {
        if (accounts.rows[receivers[fee]] != fees.receiver(fee)) {
            receivers[fee] = accounts.find(fees.receiver(fee));
        }
        final int receiver = receivers[fee];
        final long amount = fees.amount(fee);
        if (receiver == legs[0].debit || !isUsual(receiver, STOP_CREDIT) || amount >>> AMOUNT_BITS != 0) {
            return false;
        }
        final int payer = fees.isOnTop(fee) ? legs[0].debit : receivers[fees.base(fee)];
        if (amount > 0 && payer != receiver) {
            add(payer, receiver, amount, Roles.SALE + fee, fees.code(fee));
            if (fees.isOnTop(fee)) {
                onTop += amount;
            } else if (fees.base(fee) == 0) {
                deducted += amount;
            }
        }
        return true;
    }

    private void add(final int debit, final int credit, final long amount, final int role, final int code) {
        final Move leg = legs[count++];
        leg.debit = debit;
        leg.credit = credit;
        leg.amount = amount;
        leg.role = role;
        leg.code = code;
    }

    private boolean isUsual(final int row, final int stops) {
        final long[] rows = accounts.rows;
        return !accounts.has(row, stops) && books.ledger(row) == ledger
            && (rows[row + AccountTable.DEBITS_PENDING] | rows[row + AccountTable.DEBITS_POSTED]
                | rows[row + AccountTable.CREDITS_PENDING] | rows[row + AccountTable.CREDITS_POSTED] | accounts.unconfirmed(row))
                >>> BALANCE_BITS == 0;
    }

    private boolean mayPay() {
        final long debit = legs[0].amount + onTop;
        return checks.checkDebit(legs[0].debit, debit, false) == ResultCode.OK
            && velocities.check(legs[0].debit, debit, 1) == ResultCode.OK;
    }

    private boolean isInside() {
        final int bounded = confinement.namesRule(rule) ? 1 : count;
        for (int i = 0; i < bounded; i++) {
            if (!confinement.allowsPosting(legs[i].debit, legs[i].credit, legs[i].code, legs[i].amount)) {
                return false;
            }
        }
        return true;
    }

    /** Returns false if a command may have taken the id of a fee. */
    private boolean giveIds() {
        final int place = lookahead.place();
        for (int i = 0; i < count; i++) {
            final Move leg = legs[i];
            leg.idLo = numbers.lo(place, i + 1);
            leg.idHi = numbers.hi(place, i + 1);
            leg.idHash = numbers.hash(place, i + 1);
            if (i > 0 && books.ids.mayHave(leg.idHash)) {
                return false;
            }
        }
        return true;
    }

    /** The postings take the nanoseconds up to the time of their call. */
    private void post(final UnsafeBuffer buffer, final int call) {
        final long firstNs = CommandFrame.timestamp(buffer, call) - count + 1;
        final long sequence = CommandFrame.sequence(buffer, call);
        final int author = KeyFrames.author(buffer, call);
        final long scope0 = FrameMemory.getLong(buffer, call, OrderFrames.SCOPE);
        final long scope1 = FrameMemory.getLong(buffer, call, OrderFrames.SCOPE + Long.BYTES);
        final long scope2 = FrameMemory.getLong(buffer, call, OrderFrames.SCOPE + 2 * Long.BYTES);
        final long scope3 = FrameMemory.getLong(buffer, call, OrderFrames.SCOPE + 3 * Long.BYTES);
        final RecordTable records = books.records;
        final long[] words = records.words;
        for (int i = 0; i < count; i++) {
            final Move leg = legs[i];
            books.transfer(leg.debit, leg.credit, leg.amount, leg.debit != legs[0].debit);
            final int record = books.recordBooks.newPosting();
            final int at = records.at(record);
            words[at + RecordTable.ID_LO] = leg.idLo;
            words[at + RecordTable.ID_HI] = leg.idHi;
            words[at + RecordTable.ACCOUNTS] = RecordTable.pair(AccountTable.ordinal(leg.debit), AccountTable.ordinal(leg.credit));
            words[at + RecordTable.AMOUNT] = leg.amount;
            words[at + RecordTable.REFERENCE_LO] = 0;
            words[at + RecordTable.REFERENCE_HI] = scope0;
            words[at + RecordTable.USER_DATA_128_LO] = scope1;
            words[at + RecordTable.USER_DATA_128_HI] = scope2;
            words[at + RecordTable.USER_DATA_64] = scope3;
            words[at + RecordTable.USER_DATA_32_TIMEOUT] = RecordTable.pair(0, i == 0 ? rule : FeeRules.NONE);
            words[at + RecordTable.TERMS] = RecordTable.terms(ledger, leg.code,
                TransferFlags.HAS_REFERENCE | (i < count - 1 ? TransferFlags.MORE_LEGS : 0));
            words[at + RecordTable.KIND] = PAYMENT | RecordTable.kindWord(books.bookDate(), 0, 0, 0, leg.role);
            words[at + RecordTable.TIMESTAMP] = firstNs + i;
            words[at + RecordTable.REFUNDED] = 0;
            RecordKeys.sign(records, at, sequence, author);
            books.recordFilled(record, leg.idHash, leg.debit, leg.credit);
        }
    }

    private ResultDraft answer(final UnsafeBuffer buffer, final int call) {
        final Move sale = legs[0];
        return answer.putLong(OrderResultEncoder.sequenceEncodingOffset(), CommandFrame.sequence(buffer, call))
            .putLong(OrderResultEncoder.timestampEncodingOffset(), CommandFrame.timestamp(buffer, call))
            .putLong(OrderResultEncoder.idLoEncodingOffset(), sale.idLo)
            .putLong(OrderResultEncoder.idHiEncodingOffset(), sale.idHi)
            .putLong(OrderResultEncoder.amountEncodingOffset(), sale.amount)
            .putLong(OrderResultEncoder.capturedEncodingOffset(), sale.amount)
            .putLong(OrderResultEncoder.stepAmountEncodingOffset(), sale.amount)
            .putLong(OrderResultEncoder.payerEncodingOffset(), accounts.rows[sale.debit + AccountTable.ID])
            .putLong(OrderResultEncoder.payeeEncodingOffset(), accounts.rows[sale.credit + AccountTable.ID])
            .putLong(OrderResultEncoder.feeEncodingOffset(), deducted + onTop)
            .putLong(OrderResultEncoder.netEncodingOffset(), sale.amount - deducted)
            .putInt(OrderResultEncoder.ledgerEncodingOffset(), ledger)
            .putShort(OrderResultEncoder.codeEncodingOffset(), sale.code)
            .putByte(OrderResultEncoder.postingsEncodingOffset(), count)
            .putInt(OrderResultEncoder.ruleVersionEncodingOffset(), rule == FeeRules.NONE ? 0 : books.feeRules.version(rule));
    }
}
