package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.wire.OrderFrames;
import java.util.Locale;
import java.util.Map;

/**
 * Event in the timeline of an order.
 * @param kind        what was done or tried
 * @param result      {@code ok}, or why it was declined
 * @param number      of a step; otherwise empty
 * @param attempt     from 1; of a failure, the attempt that has failed
 * @param amount      minor units; of a won dispute, the part that is won
 * @param fee         fee of a dispute, or the fees on top that a refund has returned or its failure leaves overpaid, minor units
 * @param id          of its first posting, or of a declined payment; zero = it has none
 * @param timestamp   nanoseconds since 1970
 * @param bookDate    book date; an epoch day, or 0 before the first day-cut
 * @param payer       the only payer that the step concerns; 0 = all
 * @param payee       the only payee that the step concerns; 0 = all
 * @param round       round of the outcome of a dispute, from 1; 0 = it is no outcome
 * @param feeReturned whether the outcome returns the fee of the dispute
 * @param timeoutS    new timeout of an incremental authorization, in unsigned seconds; 0 = none
 * @param metadata    texts of the caller about the step
 * @param byChannel   whether a payment, authorization or capture was booked as a fact of the channel
 * @param channel     account of the channel that has given it a number; 0 = none
 * @param channelNumber that number; empty = none
 */
public record OrderEvent(
    Kind kind, ResultCode result, String number, int attempt, long amount, long fee, Id128 id, long timestamp, int bookDate, long payer,
    long payee, int round, boolean feeReturned, int timeoutS, Map<String, String> metadata, boolean byChannel, long channel,
    String channelNumber) {
    /** Kind of an event. */
    public enum Kind {
        /** The order was paid at once. */
        PAYMENT,
        /** Its money was reserved. */
        AUTHORIZATION,
        /** Reserved money was paid. */
        CAPTURE,
        /** Money was given back. */
        REFUND,
        /** A dispute has taken money back. */
        DISPUTE,
        /** The payees have got that money again, or a part of it. */
        DISPUTE_WON,
        /** The payers keep it. */
        DISPUTE_LOST,
        /** The order was cancelled. */
        CANCELLATION,
        /** The authorization has run out. */
        EXPIRY,
        /** More money was reserved, or for a longer time. */
        RAISE,
        /** The channel has refused the authorization, and its money is free. */
        AUTHORIZATION_FAILED,
        /** The channel has failed a refund or a cancellation, and the payees have its money again. */
        REFUND_FAILED,
        /** Only of postings: an outcome has returned the fee of its dispute, or charged it again. */
        DISPUTE_FEE,
        /** The channel has failed a capture, and the payers have its money again. */
        CAPTURE_FAILED,
        /** The channel has reversed the sale or a part of it, or the reservation for a payee was freed. */
        REVERSAL;

        private static final Kind[] ALL = values();

        /** Number in the wire format and in the state, from 1. New kinds are added at the end. */
        public int number() {
            return ordinal() + 1;
        }

        /** Name in the text format. */
        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Event that a call with some flags adds to the timeline of its order. */
        @Internal
        public static Kind of(final Operation operation, final int flags) {
            return switch (operation) {
                case PAY_ORDER -> (flags & OrderFrames.AUTHORIZE) == 0 ? PAYMENT : AUTHORIZATION;
                case CAPTURE_ORDER -> CAPTURE;
                case REFUND_ORDER -> REFUND;
                case DISPUTE_ORDER -> DISPUTE;
                case CLOSE_DISPUTE -> (flags & OrderFrames.WON) != 0 ? DISPUTE_WON : DISPUTE_LOST;
                case RAISE_ORDER -> RAISE;
                case FAIL_ORDER -> AUTHORIZATION_FAILED;
                case FAIL_REFUND, FAIL_CANCELLATION -> REFUND_FAILED;
                case FAIL_CAPTURE -> CAPTURE_FAILED;
                case REVERSE_ORDER, RELEASE_ORDER -> REVERSAL;
                default -> CANCELLATION;
            };
        }

        /** Finds a kind by its number. */
        public static Kind ofNumber(final int number) {
            return ALL[number - 1];
        }
    }
}
