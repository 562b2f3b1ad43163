package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.Id128;
import java.nio.file.Path;
import java.time.LocalDate;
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
 */
public record ReconcileSettings(
    LocalDate bookDate, long account, long ledger, Set<Integer> codes, int correctionCode, Keys keys, Path work, long sortBytes) {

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

        /** Whether the reference of a posting, if it has one, is the number that is compared. */
        boolean comparesReferences() {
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

    /** Whether a bill can contain transfers with a code. */
    boolean compares(final int code) {
        return code != correctionCode && (codes.isEmpty() || codes.contains(code));
    }

    SortedLines sortedLines() {
        return new SortedLines(work, sortBytes);
    }
}
