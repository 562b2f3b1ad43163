package io.suanpan.engine.command;

import io.suanpan.engine.wire.OrderFrames;
import io.suanpan.engine.wire.ReferenceFrames;
import java.util.List;
import java.util.Map;

/**
 * Builder of the commands on orders. An order is known by its scope and number, and every call can be sent again.
 *
 * <pre>{@code
 * Result paid = suanpan.execute(OrderCall.pay("1001", 1, 2, 10_000).scope("shop-a").rule("standard").build());
 * Result back = suanpan.execute(OrderCall.refund("1001", "R-1").scope("shop-a").amount(3_333).build());
 * back.order().state(); // PARTLY_REFUNDED
 * }</pre>
 *
 * <p>Each method throws an {@link IllegalArgumentException} that names the member and its rule.
 */
public final class OrderCall {
    private final Operation operation;
    private final CommandBuilder command;
    private final String number;
    private final String stepNumber;

    private String scope = "";
    private int flags;
    private int attempt;
    private List<Party> payers = List.of();
    private List<Party> payees = List.of();
    private long fee;
    private long stepPayee;
    private Map<String, String> metadata = Map.of();
    private ChannelNumber channel = ChannelNumber.NONE;

    private OrderCall(final Operation operation, final String number, final String stepNumber) {
        final boolean isStep = operation.fields().has(Field.ORDER_NUMBER);
        require(operation == Operation.FIND_ORDER || ReferenceFrames.isValid(number), isStep ? Field.ORDER_NUMBER : Field.NUMBER,
            ReferenceFrames.RULE);
        require(!isStep || ReferenceFrames.isValid(stepNumber), Field.NUMBER,
            ReferenceFrames.RULE);
        this.operation = operation;
        this.number = number;
        this.stepNumber = stepNumber;
        this.command = Command.of(operation).amount(operation.fields().list().contains(Field.AMOUNT) ? CommandFrame.ALL : 0);
    }

    /** Pays an amount in minor units from one account to another. */
    public static OrderCall pay(final String number, final long payer, final long payee, final long amount) {
        final OrderCall call = new OrderCall(Operation.PAY_ORDER, number, "").amount(amount);
        call.command.debitAccountId(atLeast(1, payer, Field.PAYER)).creditAccountId(atLeast(1, payee, Field.PAYEE));
        return call;
    }

    /** Pays from up to 10 payers to up to 50 payees. Both sides have the same sum. A payee can have its own fee rule. */
    public static OrderCall pay(final String number, final List<Party> payers, final List<Party> payees) {
        final long amount = sum(payers, Field.PAYERS, false);
        require(sum(payees, Field.PAYEES, true) == amount, Field.PAYEES, "must have the same sum as the payers");
        final OrderCall call = new OrderCall(Operation.PAY_ORDER, number, "").amount(amount);
        call.payers = List.copyOf(payers);
        call.payees = List.copyOf(payees);
        call.flags = OrderFrames.HAS_PARTIES;
        return call;
    }

    /** Pays what an authorized order reserves. The capture has a number of its own within the order. */
    public static OrderCall capture(final String orderNumber, final String number) {
        return new OrderCall(Operation.CAPTURE_ORDER, orderNumber, number);
    }

    /** Gives back all that is left of an order, with its fees. The refund has a number of its own within the order. */
    public static OrderCall refund(final String orderNumber, final String number) {
        return new OrderCall(Operation.REFUND_ORDER, orderNumber, number);
    }

    /** Undoes an order for ever, even if it has not arrived. */
    public static OrderCall cancel(final String number) {
        return new OrderCall(Operation.CANCEL_ORDER, number, "");
    }

    /** Takes back all that is left of an order, even if that overdraws its payees. */
    public static OrderCall dispute(final String orderNumber, final String number) {
        return new OrderCall(Operation.DISPUTE_ORDER, orderNumber, number);
    }

    /** Ends a dispute: the payees get the money again. */
    public static OrderCall winDispute(final String orderNumber, final String number) {
        final OrderCall call = new OrderCall(Operation.CLOSE_DISPUTE, orderNumber, number);
        call.flags = OrderFrames.WON;
        return call;
    }

    /** Ends a dispute: the payers keep the money. */
    public static OrderCall loseDispute(final String orderNumber, final String number) {
        final OrderCall call = new OrderCall(Operation.CLOSE_DISPUTE, orderNumber, number);
        call.flags = OrderFrames.LOST;
        return call;
    }

    /** Frees an authorized order that the channel has refused. Its next attempt is evaluated anew. */
    public static OrderCall fail(final String number) {
        return new OrderCall(Operation.FAIL_ORDER, number, "");
    }

    /** Undoes a refund that the channel has failed, with its fees. Its next attempt is evaluated anew. */
    public static OrderCall failRefund(final String orderNumber, final String number) {
        return new OrderCall(Operation.FAIL_REFUND, orderNumber, number);
    }

    /** Undoes a capture that the channel has failed. It then counts as never made, and its next attempt is evaluated anew. */
    public static OrderCall failCapture(final String orderNumber, final String number) {
        return new OrderCall(Operation.FAIL_CAPTURE, orderNumber, number);
    }

    /** Undoes what the cancellation of an order has given back, because the channel has failed that refund. */
    public static OrderCall failCancellation(final String number) {
        return new OrderCall(Operation.FAIL_CANCELLATION, number, "");
    }

    /** Takes back all that is paid and left of an order, or the {@link #amount} that the channel has reversed, as never paid. */
    public static OrderCall reverse(final String orderNumber, final String number) {
        return new OrderCall(Operation.REVERSE_ORDER, orderNumber, number);
    }

    /** Frees all that an order reserves, or the {@link #amount} that the channel has reversed. */
    public static OrderCall reverseAuthorization(final String orderNumber, final String number) {
        final OrderCall call = reverse(orderNumber, number);
        call.flags = OrderFrames.AUTHORIZE;
        return call;
    }

    /** Frees what an order reserves for one payee. The release has a number of its own within the order. */
    public static OrderCall release(final String orderNumber, final String number, final long payee) {
        return new OrderCall(Operation.RELEASE_ORDER, orderNumber, number).payee(payee);
    }

    /** Reserves a further amount for an authorized order. With a {@link #timeout}, the amount can be 0. */
    public static OrderCall raise(final String orderNumber, final String number, final long amount) {
        return new OrderCall(Operation.RAISE_ORDER, orderNumber, number).amount(amount);
    }

    /** Reads an order with its timeline. */
    public static OrderCall read(final String number) {
        return new OrderCall(Operation.LOOKUP_ORDER, number, "");
    }

    /** Finds the order that has a number of its channel. {@link Result#found()} has its scope and its number. */
    public static OrderCall find(final long channelAccount, final String channelNumber) {
        return new OrderCall(Operation.FIND_ORDER, "", "").channel(channelAccount, channelNumber);
    }

    /** Lets {@link #find} answer the first posting of the step that has the number, as {@link Result#id()}. */
    public OrderCall posting() {
        flags |= OrderFrames.FINDS_POSTING;
        return with(Field.POSTING);
    }

    /** Gives a payment or a step the number that its channel uses. Such a number is booked only once. A repeat of a call can add it. */
    public OrderCall channel(final long account, final String channelNumber) {
        require(OrderFrames.isChannelNumber(channelNumber), Field.CHANNEL_NUMBER, OrderFrames.CHANNEL_NUMBER_RULE);
        channel = new ChannelNumber(atLeast(1, account, Field.CHANNEL), channelNumber);
        return with(Field.CHANNEL_NUMBER);
    }

    /** Sets the owner of the number, such as a shop. */
    public OrderCall scope(final String value) {
        require(OrderFrames.isScope(value), Field.SCOPE, OrderFrames.SCOPE_RULE);
        scope = value;
        return with(Field.SCOPE);
    }

    /** Sets the amount in minor units, in place of all that is left. Of a won dispute, it is the part that is won. */
    public OrderCall amount(final long value) {
        final boolean takesBack = Operations.takesBack(operation) || operation == Operation.CLOSE_DISPUTE
            || operation == Operation.CANCEL_ORDER;
        require(operation != Operation.CLOSE_DISPUTE || (flags & OrderFrames.LOST) == 0, Field.AMOUNT,
            "is the part that is won, so the dispute must be won");
        command.amount(atLeast(takesBack ? 1 : 0, value, Field.AMOUNT));
        return with(Field.AMOUNT);
    }

    /** Tries again after a decline or a failure, or names the attempt that has failed. The first attempt is 1. */
    public OrderCall attempt(final int value) {
        require(value >= 1 && value <= OrderFrames.MOST_ATTEMPTS, Field.ATTEMPT, "must be 1 to " + OrderFrames.MOST_ATTEMPTS);
        attempt = value;
        return with(Field.ATTEMPT);
    }

    /** Takes the fees of a rule. */
    public OrderCall rule(final String name) {
        require(RuleNames.isValid(name), Field.RULE, RuleNames.RULE);
        command.rule(name);
        return with(Field.RULE);
    }

    /** Sets the code of the postings, in place of 1. */
    public OrderCall code(final int value) {
        require(value >= 1 && value <= Character.MAX_VALUE, Field.CODE, "must be 1 to 65535");
        command.code(value);
        return with(Field.CODE);
    }

    /** Only reserves the money, for a number of seconds; 0 = for ever. */
    public OrderCall authorize(final int timeoutS) {
        command.timeoutS(seconds(timeoutS));
        flags |= OrderFrames.AUTHORIZE;
        return with(Field.CAPTURE);
    }

    /** Stores a few texts with the order or the step. */
    public OrderCall metadata(final Map<String, String> value) {
        require(OrderCodec.isMetadata(value), Field.METADATA, FieldType.METADATA.rule());
        metadata = Map.copyOf(value);
        return with(Field.METADATA);
    }

    /** Lets a capture keep the rest reserved. */
    public OrderCall notFinal() {
        flags |= TransferFlags.NOT_FINAL;
        return with(Field.FINAL);
    }

    /** Lets a refund return no fees. */
    public OrderCall keepFees() {
        flags |= OrderFrames.KEEP_FEES;
        return with(Field.FEES);
    }

    /** Charges the first payee a fee for a dispute. Account 0 = that of the first fee of the order's rule. */
    public OrderCall fee(final long amount, final long account) {
        fee = atLeast(0, amount, Field.FEE);
        command.creditAccountId(atLeast(0, account, Field.FEE_ACCOUNT));
        return with(Field.FEE);
    }

    /** Lets a step concern only one payer. */
    public OrderCall payer(final long account) {
        require(operation.fields().list().contains(Field.STEP_PAYER), Field.PAYER, "only a step names it like this");
        command.debitAccountId(atLeast(1, account, Field.PAYER));
        return this;
    }

    /** Lets a step concern only one payee. */
    public OrderCall payee(final long account) {
        require(operation.fields().list().contains(Field.STEP_PAYEE), Field.PAYEE, "only a step names it like this");
        stepPayee = atLeast(1, account, Field.PAYEE);
        return this;
    }

    /** Lets a refund take a share from each of up to 50 payees. Its amount is their sum. */
    public OrderCall payees(final List<Party> shares) {
        require(operation == Operation.REFUND_ORDER, Field.PAYEES, "only a refund names them like this");
        payees = List.copyOf(shares);
        flags |= OrderFrames.HAS_PARTIES;
        return amount(sum(shares, Field.PAYEES, false));
    }

    /** Lets a raised order expire a number of seconds from now. */
    public OrderCall timeout(final int timeoutS) {
        require(operation == Operation.RAISE_ORDER, Field.TIMEOUT_S, "only an incremental authorization has it; a payment has authorize");
        command.timeoutS(seconds(timeoutS));
        return this;
    }

    /** Lets a dispute also take what was refunded, as the issuer of a card does. */
    public OrderCall despiteRefunds() {
        flags |= OrderFrames.DESPITE_REFUNDS;
        return with(Field.DESPITE_REFUNDS);
    }

    /** Records a payment, capture or refund that the channel has already made. It can overdraw. */
    public OrderCall byChannel() {
        flags |= OrderFrames.BY_CHANNEL;
        return with(Field.BY_CHANNEL);
    }

    /** Short for {@code includesFees(true)}. */
    public OrderCall includesFees() {
        return includesFees(true);
    }

    /**
     * Says whose amount a reversal or a call {@link #byChannel} has. An order with a surcharge needs this.
     *
     * @param value true = the payer's, with the surcharge; false = the payee's, as in every decision
     */
    public OrderCall includesFees(final boolean value) {
        with(Field.INCLUDES_FEES);
        flags = (flags & ~Field.INCLUDES_FEES.flags()) | (value ? OrderFrames.INCLUDES_FEES : OrderFrames.EXCLUDES_FEES);
        return this;
    }

    /** Lets an outcome return the fee of its dispute. */
    public OrderCall returnFee() {
        flags |= OrderFrames.RETURN_FEE;
        return with(Field.RETURN_FEE);
    }

    /** Replaces the outcome of an earlier round. The first round is 1. */
    public OrderCall round(final int value) {
        require(value >= 1 && value <= OrderFrames.MOST_ATTEMPTS, Field.ROUND, "must be 1 to " + OrderFrames.MOST_ATTEMPTS);
        attempt = value;
        return with(Field.ROUND);
    }

    /** Gets the answer, but changes nothing. */
    public OrderCall dryRun() {
        flags |= TransferFlags.DRY_RUN;
        return with(Field.DRY_RUN);
    }

    /** Creates the command. */
    public Command build() {
        final Command call = command.flags(flags)
            .order(new OrderTerms(scope, number, stepNumber, attempt, payers, payees, fee, metadata, stepPayee, channel)).build();
        final boolean isNeedless = operation.fields().has(Field.INCLUDES_FEES) && (flags & OrderFrames.EXCLUDES_FEES) != 0
            && !Operations.hasChannelsAmount(operation, flags, call.amount());
        return isNeedless ? command.flags(flags & ~OrderFrames.EXCLUDES_FEES).build() : call;
    }

    private OrderCall with(final Field field) {
        require(operation.fields().has(field), field, "this call has no such field");
        return this;
    }

    private static long sum(final List<Party> parties, final Field field, final boolean mayHaveRules) {
        final int most = field == Field.PAYERS ? OrderFrames.MOST_PAYERS : OrderFrames.MOST_PAYEES;
        require(!parties.isEmpty() && parties.size() <= most, field, "must be 1 to " + most);
        long sum = 0;
        for (final Party party : parties) {
            require(mayHaveRules || party.rule().isEmpty(), field, "only the payees of a payment have rules");
            require(party.rule().isEmpty() || RuleNames.isValid(party.rule()), Field.RULE, RuleNames.RULE);
            sum += party.amount();
            require(party.account() > 0 && party.amount() > 0 && sum > 0, field, "accounts, amounts and their sum must be 1 to 2^63-1");
        }
        return sum;
    }

    private static int seconds(final int timeoutS) {
        require(timeoutS >= 0, Field.TIMEOUT_S, "must be 0 to 2^31-1");
        return timeoutS;
    }

    private static long atLeast(final long least, final long value, final Field field) {
        require(value >= least, field, least == 0 ? "must be 0 to 2^63-1" : "must be 1 to 2^63-1");
        return value;
    }

    private static void require(final boolean isKept, final Field field, final String rule) {
        if (!isKept) {
            throw new IllegalArgumentException(field.text() + ": " + rule);
        }
    }
}
