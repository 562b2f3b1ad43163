package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.Bill;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Settings of a reconciliation.
 *
 * @param bookDate       book date of the export; null = before the first day-cut
 * @param account        the channel's account, which payments debit and refunds credit
 * @param ledger         ledger of the account, unsigned 32 bit
 * @param codes          codes of transfers that are payments through the channel; empty = all codes
 * @param correctionCode transfer code of corrections, which are never compared; 16 bit, not 0
 * @param work           empty directory for sorting, on a disk with twice the space of both inputs
 * @param sortBytes      memory that lines may use before they are sorted and written to a file
 * @param kinds          transfer codes of chargebacks, fees and remittances
 */
public record ReconcileSettings(
    LocalDate bookDate, long account, long ledger, Set<Integer> codes, int correctionCode, Keys keys, Path work, long sortBytes,
    Map<Integer, Kind> kinds) {
    /** Transfer codes of chargebacks, fees and remittances in the chart of accounts. */
    public static final Map<Integer, Kind> USUAL_KINDS = Map.of(60, Kind.CHARGEBACK, 61, Kind.CHARGEBACK, 21, Kind.FEE, 20,
        Kind.REMITTANCE);

    /** Usual memory for sorting: a fifth of the heap. */
    public static final long SORT_BYTES = Runtime.getRuntime().maxMemory() / 5;

    /**
     * Order numbers by which postings and rows match.
     *
     * @param field       field of our postings that carries the number
     * @param form        encoding of the number in that field
     * @param byChannelNo true = the channel's number; false = the merchant's
     * @param addLegs     true = postings with the same key are legs, whose amounts are added up; false = they are duplicates
     * @param registry    for {@link KeyField#REGISTRY}: the gateway's CSV with the columns {@code transfer_id,merchant_order_no}
     */
    public record Keys(KeyField field, OrderNumber form, boolean byChannelNo, boolean addLegs, Path registry) {
        /** Hashes of the merchant's numbers in {@code user_data_128}. */
        public static final Keys USUAL = new Keys(KeyField.USER_DATA_128, OrderNumber.HASH, false, false, null);

        /** Returns true if the reference of a posting, if it has one, is the number that is compared. */
        public boolean comparesReferences() {
            return field == KeyField.USER_DATA_128 && form == OrderNumber.HASH && !byChannelNo;
        }

        /** Key for an order number, encoded as in our postings. */
        String keyOf(final String number) {
            final Id128 value = form.encode(number);
            if (value == null || (field == KeyField.USER_DATA_64 && value.hi() != 0)) {
                return Row.foreignKey(number);
            }
            return OrderNumber.hex(value);
        }
    }

    /** Kind of a movement that posts money with a code of {@link #kinds}; null = it is none. */
    Kind kind(final String movement, final boolean isDebit, final int code) {
        final Kind kind = movement.equals(Movement.DISPUTE) ? Kind.CHARGEBACK
            : !kinds.containsKey(code) || codes.contains(code) || !List.of("transfer", "capture", "refund", "reverse").contains(movement)
                ? null
            : kinds.get(code);
        return kind == Kind.CHARGEBACK && isDebit ? Kind.CHARGEBACK_REVERSAL : kind;
    }

    /** Kind of row that a movement is compared with; null = none. */
    Kind compared(final String movement, final boolean isDebit, final int code, final Bill bill) {
        final Kind kind = kind(movement, isDebit, code);
        if (kind != null && kind.isDispute() && bill.covers(kind)) {
            return kind;
        }
        final Status status = Movement.status(movement, isDebit);
        if (status == null || !compares(code)) {
            return null;
        }
        return isDebit == (status == Status.UNDONE) ? Kind.REFUND : Kind.PAYMENT;
    }

    /** Returns true if a bill can contain transfers with a code. */
    boolean compares(final int code) {
        return code != correctionCode && (codes.isEmpty() || codes.contains(code));
    }

    SortedLines sortedLines() {
        return new SortedLines(work, sortBytes);
    }
}
