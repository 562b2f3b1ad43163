package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Row of the statement of a channel's account.
 *
 * @param kind      as in an export, such as {@code transfer}; or {@link #DISPUTE}
 * @param isDebit   whether it debits the account
 * @param amount    minor units
 * @param reference order number, or that of its hold; empty = none
 * @param step      number of an order's dispute, {@link #DOUBTFUL_CAPTURE} or {@link #PART}; empty = none
 * @param order       order of the call that has made it; null = none has, or it is not known
 * @param call      sequence of the capture that it fails, if that is known; otherwise its own
 */
public record Movement(Id128 id, String kind, boolean isDebit, int code, long amount, Id128 userData128, long userData64, String reference,
    String step,
    long timestampNs, long sequence, OrderName order, long call) {
    /** Kind of a posting that an order's dispute has made, or its end. */
    public static final String DISPUTE = "dispute";

    /** Kind of a posting that undoes a refund. */
    public static final String FAILED_REFUND = "failed_refund";
    /** Kind of a posting that gives the payer back a failed capture, or what the channel has reversed. */
    public static final String UNDONE_SALE = "undone_sale";
    /** Number of the step that takes back a sale which a bill has failed. Stored books have it as a refund. No bill has that number. */
    public static final String FAILED_SALE = "sale-failed-at-channel";

    /** Step of a capture that can repeat an earlier one. Its row can be a repeat too, so it matches none. No number has a tab. */
    public static final String DOUBTFUL_CAPTURE = "\tdoubtful";
    /** Step of a hold or capture after which its order can have several captures. */
    public static final String PART = "\tpart";

    /** All movements of a closed book date. */
    public interface Source {
        /** Passes on each movement once, in any order and on any threads. */
        void read(Receiver<Movement> listener) throws IOException;

        /** Finds those of some holds that have ended without a capture, on any date. Any thread. */
        Set<Id128> failedHolds(List<Id128> ids);
    }

    /** Kind of a posting that an operation has made, in a step or in none (null). All postings of a failure are alike for a bill. */
    public static String kind(final PostingRole role, final OrderEvent.Kind step, final String operation, final boolean isDebit) {
        if (role == PostingRole.CHARGEBACK) {
            return DISPUTE;
        }
        if (PostingRole.failsSale(step) && !isDebit && operation.equals("refund")) {
            return UNDONE_SALE;
        }
        return step == OrderEvent.Kind.REFUND_FAILED ? FAILED_REFUND : operation;
    }

    /** Status of a movement of this kind and side; null = no bill contains such movements. */
    static Status status(final String kind, final boolean debit) {
        return switch (kind) {
            case "transfer", "capture" -> debit ? Status.SUCCESS : null;
            case "hold" -> debit ? Status.PENDING : null;
            case "release", "expiry" -> debit ? Status.FAILED : null;
            case "reverse" -> debit ? Status.FAILED : Status.SUCCESS;
            case "refund" -> debit ? null : Status.SUCCESS;
            case Movement.FAILED_REFUND -> debit ? Status.UNDONE : null;
            case Movement.UNDONE_SALE -> Status.UNDONE;
            default -> null;
        };
    }

    /** Value by which it matches; zero = none. */
    private Id128 carried(final ReconcileSettings.Keys keys, final String number) {
        return switch (keys.field()) {
            case USER_DATA_128 -> keys.comparesReferences() && !number.isEmpty() ? OrderNumber.hash(number) : userData128;
            case USER_DATA_64 -> new Id128(0, userData64);
            case TRANSFER_ID, REGISTRY -> id;
        };
    }

    /** Returns true if it is compared with the rows of a bill as money that has moved. */
    public boolean isComparedMoney(final ReconcileSettings context, final Bill bill) {
        final Kind compared = context.compared(kind, isDebit, code, bill);
        final Status status = status(kind, isDebit);
        return compared != null && (compared.isDispute() || status == Status.SUCCESS || status == Status.UNDONE);
    }

    /** Null = no bill contains it. A posting without a number has its place as its key, from which the id of its correction follows. */
    Row row(final ReconcileSettings context, final Bill bill, final long place) {
        final Kind compared = context.compared(kind, isDebit, code, bill);
        if (compared == null) {
            return null;
        }
        if (!isDebit && order != null && reference.equals(FAILED_SALE) && context.keys().comparesReferences()) {
            return new Row(Kind.PAYMENT.letter() + context.keys().keyOf(order.number()), Status.UNDONE, amount, order.number(),
                id.toString(), Long.toString(timestampNs), sequence, new KeyParts("", order.scope(), false), call, "");
        }
        final String number = kind.equals(DISPUTE) && bill.numbersDisputes() ? step : reference;
        final Id128 carried = step.equals(DOUBTFUL_CAPTURE) ? Id128.ZERO : carried(context.keys(), number);
        final boolean hasOwnNumber = compared == Kind.REFUND || (compared.isDispute() && bill.lacksOurNumbers());
        final KeyParts parts = order == null || !context.keys().comparesReferences() ? KeyParts.NONE
            : new KeyParts(hasOwnNumber && !order.number().equals(number) ? order.number() : "", order.scope(), false);
        return new Row(
            compared.letter() + (carried.equals(Id128.ZERO) ? Row.noKey(place) : OrderNumber.hex(carried)),
            compared.isDispute() ? Status.SUCCESS : status(kind, isDebit), amount,
            context.keys().comparesReferences() ? number : "", id.toString(), Long.toString(timestampNs), sequence, parts,
            order == null ? 0 : call, "");
    }
}
