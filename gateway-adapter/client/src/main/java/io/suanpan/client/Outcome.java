package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/**
 * Outcome of a command or payment. There are four, and each asks for something else: look at {@link #status()}.
 *
 * <p>There is deliberately no {@code isSuccessful()}. Its opposite would include {@link Status#UNKNOWN}, and a gateway
 * that treats an unknown payment as failed pays twice.
 */
public final class Outcome {
    /** Kind of outcome. */
    public enum Status {
        /** The money has moved, now or in an earlier attempt. It moved once. */
        SUCCEEDED,
        /**
         * The ledger has declined: {@link Outcome#reason()} says why. This request has moved no money. After
         * {@code EXISTS_WITH_DIFFERENT_…} or {@code PREVIOUS_ATTEMPT_NOT_DECLINED}, another one with its id or reference may have.
         */
        DECLINED,
        /**
         * This call did not reach the ledger before the deadline. Send it again with the same id. Give up only if no earlier
         * call with this id was {@link #UNKNOWN}: that one may have moved the money. With a {@link Outcome#reason()}, the ledger has
         * refused to evaluate the call: follow {@link Outcome#text()} first.
         */
        NOT_APPLIED,
        /**
         * Nobody can know yet whether the money has moved. <strong>Do not treat it as failed, and do not pay in another
         * way.</strong> Keep the payment open, and send the same request with the same id until the outcome is another.
         * If the same {@link Outcome#reason()} comes again, repeating does not help: follow {@link Outcome#text()}.
         */
        UNKNOWN
    }

    static final String[] UNDONE = {"", "hold", "posting", "tombstone"};

    private final Status status;
    private final Reason reason;
    private final String text;
    private final int leg;
    /** Result frame. Most callers ask only for the status, so it gets a buffer only when it is read. */
    private final byte[] result;
    private final Legs legs;
    /** Rows of an order, with the figures of its payees. */
    private final List<ByteBuffer> rows;

    private Outcome(final Status status, final Reason reason, final String text, final int leg, final byte[] result, final Legs legs) {
        this(status, reason, text, leg, result, legs, Collections.emptyList());
    }

    private Outcome(
        final Status status, final Reason reason, final String text, final int leg, final byte[] result, final Legs legs,
        final List<ByteBuffer> rows) {
        this.rows = rows;
        this.status = status;
        this.reason = reason;
        this.text = text;
        this.leg = leg;
        this.result = result;
        this.legs = legs;
    }

    static Outcome missing(final boolean isUnknown, final String why) {
        return missing(new UUID(0, 0), isUnknown, why);
    }

    static Outcome missing(final UUID id, final boolean isUnknown, final String why) {
        return new Outcome(isUnknown ? Status.UNKNOWN : Status.NOT_APPLIED, null, why, 0, resultWith(id), Legs.NONE);
    }

    /** Success of an order that has taken several commands. */
    static Outcome succeeded(final Reason reason, final UUID id) {
        return new Outcome(Status.SUCCEEDED, reason, reason.text(), 0, resultWith(id), Legs.NONE);
    }

    /** Decline of an order that follows from the records. */
    static Outcome declined(final Reason reason, final long amount, final long available) {
        final byte[] result = new byte[Layout.RESULT_BYTES];
        Layout.wrap(result).putChar(Layout.TEMPLATE, (char) Layout.OF_DECLINE_RESULT)
            .putLong(Layout.RESULT_AMOUNT, amount).putLong(Layout.DECLINE_AVAILABLE, available);
        return new Outcome(Status.DECLINED, reason, reason.text(), 0, result, Legs.NONE);
    }

    /** Combines the results of the legs of a payment. A single command has one. */
    static Outcome of(final Answer answer, final int first, final int legs, final boolean wasLost) {
        final int broken = brokenLeg(answer, first, legs);
        final byte[] result = answer.frameBytes(first + Math.max(0, broken - 1));
        final ByteBuffer frame = Layout.wrap(result);
        Reason code = Reason.ofNumber(answer.code(first + Math.max(0, broken - 1)));
        if (frame.getChar(Layout.TEMPLATE) == Layout.OF_NAME_RESULT) { // its texts stand where other results have figures
            Layout.putText(frame, Layout.RESULT_ID_LO + Long.BYTES, new byte[Layout.RESULT_BYTES - Layout.RESULT_ID_LO - Long.BYTES]);
        }
        if (broken == 0) {
            return new Outcome(Status.SUCCEEDED, code, code.text(), 0, result, legs == 1 ? Legs.of(answer, first) : Legs.NONE);
        }
        if (code == Reason.EXISTS) { // this leg was done, but not as a part of this payment
            code = Reason.EXISTS_WITH_DIFFERENT_FLAGS;
        }
        final int leg = frame.get(Layout.RESULT_LEG) != 0 ? frame.get(Layout.RESULT_LEG) & 0xFF : legs == 1 ? 0 : broken;
        return refused(code, leg, result, wasLost && !code.isFinal()).withCure(false);
    }

    /** Reads the result of a call on an order. The ledger remembers a decline only if the call has attempts. */
    static Outcome ofOrder(final Answer answer, final int index, final boolean wasLost, final boolean hasAttempts, final boolean charges) {
        final Outcome call = ofCall(Reason.ofNumber(answer.code(index)), answer.frameBytes(index), wasLost, hasAttempts, charges);
        final List<ByteBuffer> rows = answer.rowsOfOrder(index);
        return rows.isEmpty() ? call : new Outcome(call.status, call.reason, call.text, call.leg, call.result, call.legs, rows);
    }

    private static Outcome ofCall(
        final Reason code, final byte[] result, final boolean wasLost, final boolean hasAttempts, final boolean charges) {
        if (code == Reason.OK && charges) {
            return new Outcome(Status.SUCCEEDED, code, code.text(), 0, result, Legs.NONE);
        }
        if (code == Reason.OK || code == Reason.EXISTS) {
            return ofDone(code, result, charges);
        }
        final Outcome refusal = ofRefusedCall(code, result, wasLost, hasAttempts);
        return refusal.withCure(code == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED || refusal.isReplayed());
    }

    /** An order that needs ids answers {@code exists} to the repeat of a payment, a capture or a raise that holds no longer. */
    private static Outcome ofDone(final Reason code, final byte[] result, final boolean charges) {
        final OrderRecord order = new OrderRecord(Layout.wrap(result), Collections.emptyList());
        final Reason ended = !charges ? null : order.state() == OrderState.EXPIRED ? Reason.HOLD_EXPIRED
            : order.state() == OrderState.CANCELLED ? Reason.ORDER_CANCELLED
            : order.state() == OrderState.DECLINED ? Reason.AUTHORIZATION_FAILED : null;
        if (ended != null) {
            return new Outcome(Status.DECLINED, ended, ended.text() + ": it was done, but is no longer in effect", 0, result, Legs.NONE)
                .withCure(true);
        }
        final boolean isMissed = order.state() == OrderState.CANCELLED && !order.hasArrived();
        return new Outcome(Status.SUCCEEDED, code, isMissed ? code.text() + ": no order was there; check its scope" : code.text(), 0,
            result, Legs.NONE);
    }

    /** Adds to the text the bound that was passed, and if wanted the next attempt. */
    private Outcome withCure(final boolean namesAttempt) {
        final String bound = reason == Reason.OUT_OF_BOUNDS ? bound(frame()) : "";
        final int next = namesAttempt && hasOrder() ? order().nextAttempt() : 0;
        final String cure = bound.isEmpty() && next > 0 ? "; the next attempt is " + next : bound;
        return cure.isEmpty() ? this : new Outcome(status, reason, text + cure, leg, result, legs);
    }

    /** End of a text that names the bound of an {@code out_of_bounds}; empty if the result names none. */
    static String bound(final ByteBuffer frame) {
        final int bound = frame.get(frame.getChar(Layout.TEMPLATE) == Layout.OF_ORDER_RESULT ? Layout.ORDER_BOUND : Layout.RESULT_BOUND);
        return bound > 0 && bound <= Layout.BOUNDS.size() ? "; the key has the bound " + Layout.BOUNDS.get(bound - 1) : "";
    }

    private static Outcome ofRefusedCall(final Reason code, final byte[] result, final boolean wasLost, final boolean hasAttempts) {
        final boolean isReplayed = (result[Layout.RESULT_MARKS] & Layout.REPLAYED) != 0;
        if (code == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED || code == Reason.ATTEMPT_REPLACED || code == Reason.CHANNEL_NUMBER_TAKEN
            || code == Reason.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER) {
            return new Outcome(Status.UNKNOWN, code, code.advised(), 0, result, Legs.NONE);
        }
        if (code.text().startsWith("exists_") || code == Reason.ORDER_NEEDS_IDS) {
            return new Outcome(Status.UNKNOWN, code, code.text() + ": another call with this number may have moved money; read the order",
                0, result, Legs.NONE);
        }
        if (code == Reason.OUT_OF_BOUNDS || code == Reason.PAYER_MUST_BE_NAMED || code == Reason.AMOUNT_IS_AMBIGUOUS
            || code == Reason.SCOPE_MUST_BE_LOWERCASE || code == Reason.RULE_HAS_SURCHARGE) { // the ledger has not evaluated the call
            return new Outcome(wasLost ? Status.UNKNOWN : Status.NOT_APPLIED, code, code.advised(), 0, result, Legs.NONE);
        }
        return refused(code, 0, result, wasLost && !isReplayed && !(hasAttempts ? code.isFinal() : code == Reason.ORDER_CANCELLED));
    }

    /** Outcome of a refusal. {@code wasLost}: an earlier attempt has no answer, and could get a better one. */
    private static Outcome refused(final Reason code, final int leg, final byte[] result, final boolean wasLost) {
        if (code == Reason.ID_EXPIRED) {
            return new Outcome(Status.UNKNOWN, code,
                "id_expired: the node cannot know whether it has applied this id; look in its journal, and check your clock", leg, result,
                Legs.NONE);
        }
        if (code == Reason.LEGS_EXHAUSTED) {
            return new Outcome(wasLost ? Status.UNKNOWN : Status.NOT_APPLIED, code,
                "the batch has too many legs; send the command in a smaller one", leg, result, Legs.NONE);
        }
        if (code == Reason.RECALL_NEEDED) {
            return new Outcome(wasLost ? Status.UNKNOWN : Status.NOT_APPLIED, code,
                "the node has lost an old record that it needs; its operator must rebuild the history", leg, result, Legs.NONE);
        }
        if (wasLost) {
            return new Outcome(Status.UNKNOWN, code,
                "the last attempt was declined as " + code.text() + ", but an earlier one may still arrive", leg, result, Legs.NONE);
        }
        final ByteBuffer frame = Layout.wrap(result);
        final int firstReason = frame.getChar(Layout.RESULT_REASON);
        final Reason told = code == Reason.ID_ALREADY_FAILED && firstReason != 0 ? Reason.ofNumber(firstReason) : code;
        final String text = told == Reason.OTHER ? "result code " + (int) frame.getChar(Layout.RESULT_CODE) : told.text();
        return new Outcome(Status.DECLINED, told, text, leg, result, Legs.NONE);
    }

    private static byte[] resultWith(final UUID id) {
        final byte[] result = new byte[Layout.RESULT_BYTES];
        Layout.putId(Layout.wrap(result), Layout.RESULT_ID_LO, id);
        return result;
    }

    /** Number of the leg that broke the payment, from 1; 0 = all legs are done, now or earlier. */
    private static int brokenLeg(final Answer answer, final int first, final int legs) {
        final Reason one = Reason.ofNumber(answer.code(first));
        boolean isWhole = one == Reason.OK || one == Reason.EXISTS;
        int broken = 0;
        for (int i = 0; i < legs; i++) {
            final Reason code = Reason.ofNumber(answer.code(first + i));
            isWhole &= code == one;
            if (broken == 0 && code != Reason.LINKED_EVENT_FAILED) {
                broken = i + 1;
            }
        }
        return isWhole ? 0 : broken;
    }

    /** Kind of outcome. Handle all four. */
    public Status status() {
        return status;
    }

    /**
     * Result code of the ledger. For an id that was declined before, it is the reason of that time.
     *
     * @return {@code OK} or {@code EXISTS} if it succeeded; null = the ledger has not answered
     */
    public Reason reason() {
        return reason;
    }

    /** Explanation for people and logs. */
    public String text() {
        return text;
    }

    /** Order as it is after an {@link OrderCommand}, also a repeated or declined one; null = the ledger has shown none. */
    public OrderRecord order() {
        return hasOrder() ? new OrderRecord(frame(), rows) : null;
    }

    /** Number of the leg that caused a decline, from 1; 0 = none, or the command has no legs. */
    public int leg() {
        return leg;
    }

    /** Legs that the ledger has made of one command: fees, or those of a payment that is undone or captured whole. */
    public Legs legs() {
        return legs;
    }

    /** Whether the answer is that of an earlier request. */
    @Internal
    public boolean isReplayed() {
        return (result[Layout.RESULT_MARKS] & Layout.REPLAYED) != 0;
    }

    /** Whether the ledger has answered a {@link Command#dryRun}. The status then says what would happen; no money has moved. */
    public boolean isDryRun() {
        return (frame().get(Layout.RESULT_MARKS) & Layout.WAS_DRY) != 0;
    }

    /**
     * Id of the command, also if the outcome is unknown; of a payment, that of its first or its declined leg. An order needs no id:
     * it has that of its first posting, or all zeros.
     */
    public UUID id() {
        return Layout.id(frame(), Layout.RESULT_ID_LO);
    }

    /** Permanent number of the command in the ledger, from 1; 0 = the ledger has not answered. */
    public long sequence() {
        return frame().getLong(Layout.RESULT_SEQUENCE);
    }

    /** Time of the command in the ledger, in nanoseconds since 1970; 0 = the ledger has not answered. */
    public long timestampNs() {
        return frame().getLong(Layout.RESULT_TIMESTAMP);
    }

    /** Amount that has moved or was declined, in the smallest unit; of a payment, that of one leg. */
    public long amount() {
        return frame().getLong(hasOrder() ? Layout.ORDER_STEP_AMOUNT : Layout.RESULT_AMOUNT);
    }

    /** Most that would have been accepted, if the amount was the reason of a decline; otherwise 0. */
    public long available() {
        if (hasOrder() && frame().getLong(Layout.ORDER_AVAILABLE) != Long.MIN_VALUE) {
            return frame().getLong(Layout.ORDER_AVAILABLE);
        }
        return hasFigures() ? frame().getLong(Layout.DECLINE_AVAILABLE) : 0;
    }

    /** Limit behind {@link #available()}; 0 = none. */
    public long limit() {
        return hasFigures() ? frame().getLong(Layout.DECLINE_RULE_LIMIT) : 0;
    }

    /** Balances of the debit account after the command; null = it has changed none in this call. */
    public Balances debitAccount() {
        return (frame().get(Layout.RESULT_MARKS) & Layout.HAS_BALANCES) == 0 ? null : new Balances(frame(), 72);
    }

    /** Balances of the credit account, as in {@link #debitAccount()}. */
    public Balances creditAccount() {
        return (frame().get(Layout.RESULT_MARKS) & Layout.HAS_BALANCES) == 0 ? null : new Balances(frame(), 120);
    }

    /**
     * Unconfirmed balance of the debit account after the command. Empty = the answer has no balances, or its
     * {@code available} has reached the lowest value.
     */
    public OptionalLong debitUnconfirmed() {
        return unconfirmed(debitAccount(), 154, 160);
    }

    /** The same of the credit account. */
    public OptionalLong creditUnconfirmed() {
        return unconfirmed(creditAccount(), 155, 168);
    }

    /** Object that a reversal has found: {@code hold}, {@code posting}, or {@code tombstone} for none. Empty for other commands. */
    public String reversed() {
        return status == Status.SUCCEEDED && !hasOrder() ? UNDONE[frame().get(152)] : "";
    }

    /** The decline of a dry run, as that of the order that it has judged. */
    Outcome asReal() {
        return declined(reason, amount(), available());
    }

    /** Whether the id was burnt before this command came. */
    boolean wasDeclinedBefore() {
        return frame().getChar(Layout.RESULT_CODE) == Reason.ID_ALREADY_FAILED.number();
    }

    private ByteBuffer frame() {
        return Layout.wrap(result);
    }

    private OptionalLong unconfirmed(final Balances balances, final int shown, final int available) {
        if (balances == null || result[shown] > 1) {
            return OptionalLong.empty();
        }
        return OptionalLong.of(result[shown] == 0 ? 0
            : balances.creditsPosted() - balances.debitsPosted() - balances.debitsPending() - frame().getLong(available));
    }

    private boolean hasOrder() {
        return frame().getChar(Layout.TEMPLATE) == Layout.OF_ORDER_RESULT;
    }

    private boolean hasFigures() {
        return frame().getChar(Layout.TEMPLATE) == Layout.OF_DECLINE_RESULT;
    }

    @Override
    public String toString() {
        return status + " (" + text + ")";
    }
}
