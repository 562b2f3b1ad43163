package io.suanpan.engine.command;

import java.util.List;
import java.util.Map;

/**
 * Order as it is after a call. Amounts are in minor units. Only {@code lookup_order} fills the components from {@code rule} to
 * {@code eventsOmitted}, and {@code payeeFigures}. A call on a cart also fills the rule and the payees, with their figures.
 *
 * @param state         present state
 * @param attempt       attempt that was made, or the last one that was declined; 0 = none has arrived
 * @param payer         first payer
 * @param payee         first payee
 * @param ledger        currency; unsigned
 * @param code          code of its postings, apart from fees
 * @param amount        amount that was ordered, with all incremental authorizations
 * @param reserved      part of it that can still be captured
 * @param captured      part of it that was paid
 * @param fee           fees that payees and payers have paid for that, without those of disputes
 * @param net           what the payees have got, less their fees
 * @param refunded      given back by refunds and by a cancellation
 * @param feeRefunded   part of the fee that these have returned
 * @param disputed      taken back by open disputes
 * @param chargedBack   taken back by lost disputes
 * @param ruleVersion   version of the fee rule; 0 = none
 * @param rule          name of the fee rule; empty = none
 * @param payers        all payers
 * @param payees        all payees
 * @param metadata      texts of the caller
 * @param timeline      events, the oldest first
 * @param eventsOmitted number of older events that the timeline leaves out
 * @param kept          what the payees keep, after fees, refunds and disputes; can be negative
 * @param nextAttempt   attempt of this payment or step that is evaluated as new; 0 = none. Every answer can have it
 * @param payeeFigures  all payees, each with its own figures
 */
public record OrderRecord(
    OrderState state, int attempt, long payer, long payee, int ledger, int code, long amount, long reserved, long captured, long fee,
    long net, long refunded, long feeRefunded, long disputed, long chargedBack, int ruleVersion, String rule, List<Party> payers,
    List<Party> payees, Map<String, String> metadata, List<OrderEvent> timeline, int eventsOmitted, long kept, int nextAttempt,
    List<PayeeRecord> payeeFigures) {
    /** Returns false if the number was cancelled, but no order has ever had it. Check the scope, if you expected one. */
    public boolean hasArrived() {
        return attempt > 0;
    }
}
