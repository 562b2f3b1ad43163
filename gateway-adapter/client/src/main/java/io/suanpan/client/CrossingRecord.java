package io.suanpan.client;

import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** State of a payment that {@link Clusters} has tried in a global transaction, as the payer's cluster knows it. Amounts are minor units. */
public final class CrossingRecord {
    private final UUID id;
    private final OrderState state;
    private final long paid;
    private final long refunded;

    private CrossingRecord(final UUID id, final OrderState state, final long paid, final long refunded) {
        this.id = id;
        this.state = state;
        this.paid = paid;
        this.refunded = refunded;
    }

    static Optional<CrossingRecord> read(final SuanpanClient client, final int home, final String number) {
        final Records.Found first = OrderCall.afterDeclines(client, "entry", number);
        if (!Crossing.isHold(first.record)) {
            return Optional.empty();
        }
        final Records.Found attempt = OrderCall.afterRollbacks(client, first);
        if (Records.isBlocked(attempt.record)) {
            return Optional.of(new CrossingRecord(attempt.id, OrderState.CANCELLED, 0, 0));
        }
        if (!isDone(attempt.record)) {
            return Optional.of(new CrossingRecord(attempt.id, attempt.record.isOpen() ? OrderState.AUTHORIZED : OrderState.DECLINED, 0, 0));
        }
        final boolean isCancelled = isDone(OrderCall.attempt(client, OrderCall.CANCELLATION, number).record);
        final List<Transfer> legs = Records.sales(posted(client, home, attempt.record));
        final long paid = legs.stream().mapToLong(Transfer::amount).sum();
        final long refunded = legs.stream().filter(Records::isPosting).mapToLong(Transfer::refunded).sum();
        return Optional.of(new CrossingRecord(attempt.id, isCancelled ? OrderState.CANCELLED : refunded == 0 ? OrderState.PAID
            : refunded < paid ? OrderState.PARTLY_REFUNDED : OrderState.REFUNDED, paid, refunded));
    }

    static Optional<UUID> refund(final SuanpanClient client, final int home, final String number, final String paymentNumber) {
        final Records.Found refund = OrderCall.attempt(client, "refund", number);
        if (refund.record.isOpen()) {
            throw new UnansweredException("refund " + number + " is under way in a global transaction; suanpan holds lists it");
        }
        final Transfer payment = OrderCall.attempt(client, "entry", paymentNumber).record;
        if (!isDone(refund.record) || !isDone(payment)) {
            return Optional.empty();
        }
        final UUID original = posted(client, home, refund.record).otherId();
        return Records.legs(posted(client, home, payment)).stream().anyMatch(leg -> leg.id().equals(original)) ? Optional.of(refund.id)
            : Optional.empty();
    }

    /** Id of its last attempt, as in {@link Outcome#id()}. */
    public UUID id() {
        return id;
    }

    /** {@code AUTHORIZED} while the payment is under way, and {@code DECLINED} after a rollback. A crossing has no disputes. */
    public OrderState state() {
        return state;
    }

    /** Amount that was paid. */
    public long paid() {
        return paid;
    }

    /** Part of it that refunds and a cancellation have given back. */
    public long refunded() {
        return refunded;
    }

    @Override
    public String toString() {
        return state + ", paid " + paid + ", refunded " + refunded;
    }

    private static boolean isDone(final Transfer attempt) {
        return attempt.result() == Reason.OK && !attempt.isOpen();
    }

    /** Posting of an attempt that is done. Only the holds are known of one that an operator has finished. */
    private static Transfer posted(final SuanpanClient client, final int home, final Transfer attempt) {
        final Transfer posting = Crossing.isHold(attempt) ? Crossing.posting(client, attempt.userData128(), home).record : attempt;
        return posting.result() == Reason.OK ? posting : attempt;
    }
}
