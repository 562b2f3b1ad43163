package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Command on an order, which the ledger knows by its scope and number. Sent again, it is applied only once.
 *
 * <pre>{@code
 * client.execute(OrderCommand.pay("1001", CUSTOMER, MERCHANT, 10_000).scope("shop-a").rule("standard"));
 * Outcome back = client.execute(OrderCommand.refund("1001", "R-1").scope("shop-a").amount(3_333));
 * back.order().state(); // PARTLY_REFUNDED
 * }</pre>
 *
 * <p>A step, such as a capture, has a number of its own within the order. Numbers have 1 to 100 bytes in UTF-8, and amounts are in the
 * smallest unit of the currency. {@link OrderRecord#read} reads an order. Not thread-safe; the client copies the command when you send it.
 */
public final class OrderCommand extends Request<Outcome> {
    static final String END_OF_ITEM = String.valueOf((char) Layout.END_OF_ITEM);

    /** First field of a stored call that has a channel's number. An older client refuses it, and so cannot drop that number. */
    private static final String WITH_CHANNEL = "CHANNEL";

    /** Members that only some calls have. */
    private enum Member {
        ORDER_NUMBER, AMOUNT, ATTEMPT, RULE, CODE, CAPTURE, METADATA, FINAL, FEES, FEE, PAYER, PAYEE, DESPITE_REFUNDS, RETURN_FEE, ROUND,
        BY_CHANNEL, INCLUDES_FEES, CHANNEL_NUMBER;

        private final String text = name().toLowerCase(Locale.ROOT);
        private final long operations = Operation.having(text);

        boolean isOf(final Operation operation) {
            return operation.isIn(operations);
        }
    }

    private final Operation operation;
    private final String number;
    /** Null = it is no step. */
    private String stepNumber;
    /** Null = none. */
    private String scope;
    private short flags;
    private char code;
    private char attempt;
    private int timeoutS;
    private long payer;
    /** Of a dispute, the account of its fee. */
    private long payee;
    private long stepPayee;
    private long amount;
    private long ruleKey;
    private long fee;
    private long channel;
    /** Null = none. */
    private String channelNumber;
    private List<ByteBuffer> metadata = Collections.emptyList();
    private List<ByteBuffer> payers = Collections.emptyList();
    private List<ByteBuffer> payees = Collections.emptyList();

    OrderCommand(final Operation operation, final String orderNumber) {
        Layout.requireText(Member.ORDER_NUMBER.isOf(operation) ? "order_number" : "number", orderNumber, 1, Layout.REFERENCE_BYTES);
        this.operation = operation;
        this.number = orderNumber;
        this.amount = Member.AMOUNT.isOf(operation) && operation != Operation.CLOSE_DISPUTE && !isCancellation() ? Command.ALL : 0;
    }

    /** Pays an amount from one account to another. */
    public static OrderCommand pay(final String number, final long payer, final long payee, final long amount) {
        final OrderCommand sale = new OrderCommand(Operation.PAY_ORDER, number).amount(amount);
        sale.payer = Layout.inRange("payer", payer, 1, Long.MAX_VALUE);
        sale.payee = Layout.inRange("payee", payee, 1, Long.MAX_VALUE);
        return sale;
    }

    /** Pays an amount that is split: add each {@link #payer} and each {@link #payee}. The shares of each side add up to the amount. */
    public static OrderCommand pay(final String number, final long amount) {
        final OrderCommand split = new OrderCommand(Operation.PAY_ORDER, number);
        split.payers = new ArrayList<>();
        split.payees = new ArrayList<>();
        return split.amount(amount).flag(Layout.HAS_PARTIES);
    }

    /** Pays what an authorized order reserves, or an {@link #amount} of it, and frees the rest. */
    public static OrderCommand capture(final String orderNumber, final String number) {
        return step(Operation.CAPTURE_ORDER, orderNumber, number);
    }

    /** Gives back all that is left of an order, or an {@link #amount} of it, with the fees in proportion. */
    public static OrderCommand refund(final String orderNumber, final String number) {
        return step(Operation.REFUND_ORDER, orderNumber, number);
    }

    /** Undoes an order, even one that has not arrived. If this succeeds, no money has stayed moved, and none will ever move. */
    public static OrderCommand cancel(final String number) {
        return new OrderCommand(Operation.CANCEL_ORDER, number);
    }

    /** Takes back all that is left of an order, or an {@link #amount} of it, even if that overdraws the payees. */
    public static OrderCommand dispute(final String orderNumber, final String number) {
        return step(Operation.DISPUTE_ORDER, orderNumber, number);
    }

    /** Closes a dispute: the payees get the money again, or an {@link #amount} of it. */
    public static OrderCommand winDispute(final String orderNumber, final String number) {
        return step(Operation.CLOSE_DISPUTE, orderNumber, number).flag(Layout.WON);
    }

    /** Closes a dispute: the payers keep the money. */
    public static OrderCommand loseDispute(final String orderNumber, final String number) {
        return step(Operation.CLOSE_DISPUTE, orderNumber, number).flag(Layout.LOST);
    }

    /** Reserves a further amount for an authorized order. With a {@link #timeout}, the amount can be 0. */
    public static OrderCommand raise(final String orderNumber, final String number, final long amount) {
        return step(Operation.RAISE_ORDER, orderNumber, number).amount(amount);
    }

    /** Frees an authorized order that the channel has refused. Its next {@link #attempt} is judged anew. */
    public static OrderCommand fail(final String number) {
        return new OrderCommand(Operation.FAIL_ORDER, number);
    }

    /** Undoes a refund that the channel has failed, with its fees. Its next {@link #attempt} is judged anew. */
    public static OrderCommand failRefund(final String orderNumber, final String number) {
        return step(Operation.FAIL_REFUND, orderNumber, number);
    }

    /** Undoes a capture that the channel has failed. It then counts as never made, and its next {@link #attempt} is judged anew. */
    public static OrderCommand failCapture(final String orderNumber, final String number) {
        return step(Operation.FAIL_CAPTURE, orderNumber, number);
    }

    /** Undoes what the cancellation of an order has given back, because the channel has failed that refund. */
    public static OrderCommand failCancellation(final String number) {
        return new OrderCommand(Operation.FAIL_CANCELLATION, number);
    }

    /** Takes back all that is paid and left of an order, or the {@link #amount} that the channel has reversed, as never paid. */
    public static OrderCommand reverse(final String orderNumber, final String number) {
        return step(Operation.REVERSE_ORDER, orderNumber, number);
    }

    /** Frees all that an order reserves, or the {@link #amount} that the channel has reversed. */
    public static OrderCommand reverseAuthorization(final String orderNumber, final String number) {
        return reverse(orderNumber, number).flag(Layout.AUTHORIZE);
    }

    /** Frees what an order reserves for one payee. The timeline shows it as a reversal. */
    public static OrderCommand release(final String orderNumber, final String number, final long payee) {
        return step(Operation.RELEASE_ORDER, orderNumber, number).payee(payee);
    }

    /** Sets the owner of the order's number, such as a shop: up to 32 bytes, or a UUID in lowercase; null = none. */
    public OrderCommand scope(final String value) {
        if (value != null && !Scopes.isUuid(value)) {
            Layout.requireText("scope", value, 1, Layout.SCOPE_BYTES);
        }
        scope = value;
        return this;
    }

    /** Sets the amount, in place of all that is reserved or left. A cancellation is done only if it has this amount. */
    public OrderCommand amount(final long value) {
        final long least = isCharge() ? 0 : 1;
        require(Member.AMOUNT);
        amount = Layout.inRange("amount", value, least, Long.MAX_VALUE);
        return this;
    }

    /** Adds one of up to 10 payers of a split payment. */
    public OrderCommand payer(final long account, final long share) {
        return party("payers", payers, Layout.PAYER, account, share, 0);
    }

    /** Adds one of up to 50 payees of a split payment, or of a refund. The shares add up to the {@link #amount}. */
    public OrderCommand payee(final long account, final long share) {
        if (operation == Operation.REFUND_ORDER && !isSplit()) {
            payees = new ArrayList<>();
            flag(Layout.HAS_PARTIES);
        }
        return party("payees", payees, Layout.PAYEE, account, share, 0);
    }

    /** Adds a payee of a split payment with its own fee rule. The fees of each payee then follow from its own share alone. */
    public OrderCommand payee(final long account, final long share, final String rule) {
        require(Member.RULE);
        return party("payees", payees, Layout.PAYEE, account, share, Rule.key(rule));
    }

    /**
     * Gives a payment or a step the number that its channel uses. The ledger books that number only once, and {@link OrderName#find} finds
     * the order by it. A repeat of the call can add it later.
     *
     * @param account account of the channel, which is a payer or a payee of the order
     * @param value   1 to 48 bytes in UTF-8
     */
    public OrderCommand channel(final long account, final String value) {
        require(Member.CHANNEL_NUMBER);
        requireChannel(account, value);
        channel = account;
        channelNumber = value;
        return this;
    }

    static void requireChannel(final long account, final String number) {
        Layout.inRange("channel", account, 1, Long.MAX_VALUE);
        Layout.requireText("channel_number", number, 1, Layout.CHANNEL_NUMBER_BYTES);
    }

    /** Lets a step concern only one payer. */
    public OrderCommand payer(final long account) {
        requireStep(Member.PAYER);
        payer = Layout.inRange("payer", account, 1, Long.MAX_VALUE);
        return this;
    }

    /** Lets a step concern only one payee. */
    public OrderCommand payee(final long account) {
        requireStep(Member.PAYEE);
        stepPayee = Layout.inRange("payee", account, 1, Long.MAX_VALUE);
        return this;
    }

    /** Lets a raised order expire a number of seconds from now. */
    public OrderCommand timeout(final int seconds) {
        if (operation != Operation.RAISE_ORDER) {
            throw new IllegalArgumentException("timeout_s: only an incremental authorization has it; a payment has authorize");
        }
        timeoutS = (int) Layout.inRange("timeout_s", seconds, 0, Integer.MAX_VALUE);
        return this;
    }

    /** Lets a dispute also take what was refunded, as the issuer of a card does. */
    public OrderCommand despiteRefunds() {
        require(Member.DESPITE_REFUNDS);
        return flag(Layout.DESPITE_REFUNDS);
    }

    /** Records a payment, capture or refund that the channel has already made. It can overdraw. */
    public OrderCommand byChannel() {
        require(Member.BY_CHANNEL);
        return flag(Layout.BY_CHANNEL);
    }

    /** Short for {@code includesFees(true)}. */
    public OrderCommand includesFees() {
        return includesFees(true);
    }

    /**
     * Says whose amount a reversal or a call {@link #byChannel} has. An order with a surcharge needs this.
     *
     * @param value true = the payer's, with the surcharge; false = the payee's, as in every decision
     */
    public OrderCommand includesFees(final boolean value) {
        require(Member.INCLUDES_FEES);
        flags &= (short) ~(Layout.INCLUDES_FEES | Layout.EXCLUDES_FEES);
        return flag(value ? Layout.INCLUDES_FEES : Layout.EXCLUDES_FEES);
    }

    /** Lets an outcome return the fee of its dispute. */
    public OrderCommand returnFee() {
        require(Member.RETURN_FEE);
        return flag(Layout.RETURN_FEE);
    }

    /** Replaces the outcome of an earlier round. The first round is 1. */
    public OrderCommand round(final int value) {
        require(Member.ROUND);
        attempt = (char) Layout.inRange("round", value, 1, Layout.MOST_ATTEMPTS);
        return this;
    }

    /**
     * Tries again after a decline or a failure, or names the attempt that has failed. The first attempt is 1. After an unknown outcome,
     * send the same attempt again.
     */
    public OrderCommand attempt(final int value) {
        require(Member.ATTEMPT);
        attempt = (char) Layout.inRange("attempt", value, 1, Layout.MOST_ATTEMPTS);
        return this;
    }

    /** Takes the fees of a rule. */
    public OrderCommand rule(final String name) {
        require(Member.RULE);
        ruleKey = Rule.key(name);
        return this;
    }

    /** Sets the code of the postings, in place of 1. */
    public OrderCommand code(final int value) {
        require(Member.CODE);
        code = (char) Layout.inRange("code", value, 1, 0xFFFF);
        return this;
    }

    /** Only reserves the money, for a number of seconds; 0 = for ever. */
    public OrderCommand authorize(final int timeoutS) {
        require(Member.CAPTURE);
        this.timeoutS = (int) Layout.inRange("timeout_s", timeoutS, 0, Integer.MAX_VALUE);
        return flag(Layout.AUTHORIZE);
    }

    /** Stores texts with the order or the step: up to 300 bytes in UTF-8, where each key and each value counts one more. */
    public OrderCommand metadata(final Map<String, String> value) {
        require(Member.METADATA);
        final Map<String, String> items = new TreeMap<>();
        value.forEach((key, text) -> items.put(item(key), item(key) + item(text)));
        final byte[] bytes = String.join("", items.values()).getBytes(StandardCharsets.ISO_8859_1);
        Layout.inRange("metadata: its bytes", bytes.length, 0, Layout.METADATA_BYTES);
        metadata = new ArrayList<>();
        for (int at = 0; at < bytes.length; at += Layout.REFERENCE_BYTES) {
            metadata.add(text(Layout.OF_METADATA, Arrays.copyOfRange(bytes, at, at + Layout.REFERENCE_BYTES)));
        }
        return this;
    }

    /** Lets a capture keep the rest reserved. */
    public OrderCommand notFinal() {
        require(Member.FINAL);
        return flag(Layout.NOT_FINAL);
    }

    /** Lets a refund return no fees. */
    public OrderCommand keepFees() {
        require(Member.FEES);
        return flag(Layout.KEEP_FEES);
    }

    /** Charges the first payee a fee for a dispute. Account 0 = that of the first fee of the order's rule. */
    public OrderCommand fee(final long amount, final long account) {
        require(Member.FEE);
        fee = Layout.inRange("fee", amount, 0, Long.MAX_VALUE);
        payee = Layout.inRange("fee_account", account, 0, Long.MAX_VALUE);
        return this;
    }

    /** Only asks what would happen. Nothing changes, whatever the outcome says. */
    public OrderCommand dryRun() {
        return flag(Layout.DRY_RUN);
    }

    /** Returns a copy that has a scope and a rule where this call lacks them. Each can be null. */
    @Internal
    public OrderCommand withDefaults(final String defaultScope, final String defaultRule) {
        final OrderCommand copy = new OrderCommand(operation, number).scope(scope == null ? defaultScope : scope);
        copy.stepNumber = stepNumber;
        copy.flags = flags;
        copy.code = code;
        copy.attempt = attempt;
        copy.timeoutS = timeoutS;
        copy.payer = payer;
        copy.payee = payee;
        copy.stepPayee = stepPayee;
        copy.amount = amount;
        copy.ruleKey = ruleKey;
        copy.fee = fee;
        copy.channel = channel;
        copy.channelNumber = channelNumber;
        copy.metadata = metadata;
        copy.payers = new ArrayList<>(payers);
        copy.payees = new ArrayList<>(payees);
        return ruleKey == 0 && defaultRule != null && Member.RULE.isOf(operation) ? copy.rule(defaultRule) : copy;
    }

    /** Dry run of this call, which gives each account of a map the amount that it would lose. */
    @Internal
    public Request<Outcome> trial(final Map<Long, Long> losses) {
        return new CallTrial(withDefaults(null, null).dryRun(), losses);
    }

    /** Number of its order. */
    @Internal
    public String orderNumber() {
        return number;
    }

    /** Scope of its order; null = none. */
    @Internal
    public String orderScope() {
        return scope;
    }

    /** Returns true if a lack of money can decline it. */
    @Internal
    public boolean needsMoney() {
        return operation == Operation.RAISE_ORDER || isCancellation()
            || ((operation == Operation.PAY_ORDER || operation == Operation.REFUND_ORDER) && (flags & Layout.BY_CHANNEL) == 0);
    }

    /** Returns true if it reserves or takes the money of payers. */
    @Internal
    public boolean isCharge() {
        return operation == Operation.PAY_ORDER || operation == Operation.CAPTURE_ORDER || operation == Operation.RAISE_ORDER;
    }

    /** Returns true after {@link #dryRun}. */
    @Internal
    public boolean isDryRun() {
        return (flags & Layout.DRY_RUN) != 0;
    }

    /** Returns true after {@link #channel}. */
    @Internal
    public boolean hasChannelNumber() {
        return channelNumber != null;
    }

    /** Its attempt, from 1. */
    @Internal
    public int attemptNumber() {
        return Math.max(1, attempt);
    }

    /** Payers that it names. */
    @Internal
    public LongStream payerIds() {
        return payer != 0 ? LongStream.of(payer) : payers.stream().mapToLong(party -> party.getLong(Layout.PARTY_ACCOUNT_ID));
    }

    /** Whole call in ASCII, with commas between its fields. Databases keep this text, so its fields never change. */
    @Internal
    public String encode() {
        final String start = hasChannelNumber() ? WITH_CHANNEL + "," + channel + "," + CallTexts.of(channelNumber) + "," : "";
        return Stream.<Object>of(operation.name(), CallTexts.of(number), CallTexts.of(stepNumber), CallTexts.of(scope), flags, (int) code,
            (int) attempt, timeoutS, payer, payee, stepPayee, amount, ruleKey, fee, CallTexts.of(metadata), CallTexts.of(payers),
            CallTexts.of(payees)).map(Object::toString).collect(Collectors.joining(",", start, ""));
    }

    /** Reads the text of {@link #encode}. */
    @Internal
    public static OrderCommand decode(final String text) {
        if (text.startsWith(WITH_CHANNEL)) {
            final String[] parts = text.split(",", 4);
            return decode(parts[3]).channel(Long.parseLong(parts[1]), CallTexts.text(parts[2]));
        }
        final Iterator<String> fields = Arrays.asList(text.split(",", -1)).iterator();
        final OrderCommand call = new OrderCommand(Operation.valueOf(fields.next()), CallTexts.text(fields.next()));
        call.stepNumber = CallTexts.text(fields.next());
        call.scope = CallTexts.text(fields.next());
        call.flags = Short.parseShort(fields.next());
        call.code = (char) Integer.parseInt(fields.next());
        call.attempt = (char) Integer.parseInt(fields.next());
        call.timeoutS = Integer.parseInt(fields.next());
        call.payer = Long.parseLong(fields.next());
        call.payee = Long.parseLong(fields.next());
        call.stepPayee = Long.parseLong(fields.next());
        call.amount = Long.parseLong(fields.next());
        call.ruleKey = Long.parseLong(fields.next());
        call.fee = Long.parseLong(fields.next());
        call.metadata = CallTexts.frames(fields.next());
        call.payers = CallTexts.frames(fields.next());
        call.payees = CallTexts.frames(fields.next());
        return call;
    }

    /** Returns true for {@link #cancel}. */
    @Internal
    public boolean isCancellation() {
        return operation == Operation.CANCEL_ORDER;
    }

    @Override
    public String toString() {
        return operation.text + " " + (stepNumber == null ? "" : stepNumber + " of ") + number;
    }

    @Override
    int commands() {
        return 1;
    }

    @Override
    int references() {
        return (stepNumber == null ? 1 : 2) + metadata.size() + payers.size() + payees.size() + (hasChannelNumber() ? 1 : 0);
    }

    @Override
    void write(final Message message) {
        if (isSplit() && stepNumber == null) {
            requireSum("payers", payers);
        }
        if (isSplit()) {
            requireSum("payees", payees);
        }
        final int at = message.add(operation);
        message.frames().putShort(at + Layout.FLAGS, sentFlags()).putChar(at + Layout.CALL_CODE, code)
            .putChar(at + Layout.CALL_ATTEMPT, attempt)
            .putLong(at + Layout.CALL_PAYER, payer).putLong(at + Layout.CALL_PAYEE, payee).putLong(at + Layout.CALL_AMOUNT, amount)
            .putLong(at + Layout.CALL_RULE_KEY, ruleKey).putInt(at + Layout.CALL_TIMEOUT_S, timeoutS).putLong(at + Layout.CALL_FEE, fee)
            .putLong(at + Layout.CALL_STEP_PAYEE, stepPayee).putLong(at + Layout.CALL_CHANNEL, channel);
        if (scope != null) {
            Scopes.write(scope, message, at + Layout.CALL_SCOPE);
        }
        message.attach(Layout.OF_ORDER_NUMBER, number);
        if (stepNumber != null) {
            message.attach(Layout.OF_STEP_NUMBER, stepNumber);
        }
        attach(metadata, message);
        attach(payers, message);
        attach(payees, message);
        if (hasChannelNumber()) {
            message.attach(Layout.OF_CHANNEL_NUMBER, channelNumber);
        }
    }

    @Override
    Outcome read(final Answer answer, final int first, final boolean wasLost) {
        final boolean charges = isCharge();
        return Outcome.ofOrder(answer, first, wasLost,
            charges || operation == Operation.REFUND_ORDER || operation == Operation.DISPUTE_ORDER, charges);
    }

    @Override
    Outcome missing(final Message sent, final int first, final boolean isUnknown, final String why) {
        return Outcome.missing(isUnknown, why);
    }

    private static OrderCommand step(final Operation operation, final String orderNumber, final String number) {
        final OrderCommand step = new OrderCommand(operation, orderNumber);
        Layout.requireText("number", number, 1, Layout.REFERENCE_BYTES);
        step.stepNumber = number;
        return step;
    }

    private static void attach(final List<ByteBuffer> extensions, final Message message) {
        for (final ByteBuffer extension : extensions) {
            message.attach(extension, 1);
        }
    }

    private static ByteBuffer text(final int template, final byte[] text) {
        return Layout.putText(Operation.extension(template), Layout.REFERENCE_TEXT, text);
    }

    /** A key or value with one character for each byte, because the protocol sorts the keys by their UTF-8. */
    private static String item(final String text) {
        return new String(Layout.utf8("metadata", text, 0, Layout.METADATA_BYTES), StandardCharsets.ISO_8859_1) + END_OF_ITEM;
    }

    private OrderCommand party(
        final String name, final List<ByteBuffer> parties, final int side, final long account, final long share, final long ownRule) {
        final int most = side == Layout.PAYER ? Layout.MOST_PAYERS : Layout.MOST_PAYEES;
        if (!isSplit() || (stepNumber != null && side == Layout.PAYER) || parties.size() == most) {
            throw new IllegalArgumentException(name + ": only pay(number, amount) has them, and at most " + most);
        }
        parties.add(Operation.extension(Layout.OF_PARTY).putInt(Layout.PARTY_SIDE, side).putLong(Layout.PARTY_RULE_KEY, ownRule)
            .putLong(Layout.PARTY_ACCOUNT_ID, Layout.inRange(name + ": account", account, 1, Long.MAX_VALUE))
            .putLong(Layout.PARTY_AMOUNT, Layout.inRange(name + ": amount", share, 1, Long.MAX_VALUE)));
        return this;
    }

    private void requireStep(final Member member) {
        require(member);
        if (stepNumber == null) {
            throw new IllegalArgumentException(member.text + ": needs its share in a payment");
        }
    }

    /** Only a fact with an amount says that it is without the surcharge. All other amounts are. */
    private short sentFlags() {
        final boolean hasChannelsAmount = (operation == Operation.REVERSE_ORDER || (flags & Layout.BY_CHANNEL) != 0)
            && amount != Command.ALL;
        return hasChannelsAmount || !Member.INCLUDES_FEES.isOf(operation) ? flags : (short) (flags & ~Layout.EXCLUDES_FEES);
    }

    private boolean isSplit() {
        return (flags & Layout.HAS_PARTIES) != 0;
    }

    private void requireSum(final String name, final List<ByteBuffer> parties) {
        long left = amount;
        for (int i = 0; i < parties.size() && left >= 0; i++) {
            left -= parties.get(i).getLong(Layout.PARTY_AMOUNT);
        }
        if (left != 0 || parties.isEmpty()) {
            throw new IllegalArgumentException(name + ": must be at least one, and their shares must add up to the amount");
        }
    }

    private OrderCommand flag(final int flag) {
        flags |= (short) flag;
        return this;
    }

    private void require(final Member member) {
        if (!member.isOf(operation)) {
            throw new IllegalArgumentException(member.text + ": is not a field of " + operation.text);
        }
    }
}
