package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import java.math.BigDecimal;

/** Count and exact sum of the amounts in a column, for the comparison with the totals that a bill states. */
final class ColumnSum {
    private long count;
    private long sum;

    /** Adds the amount that was read from a cell. */
    void add(final Cells cells, final int column, final long amount) {
        try {
            sum = Math.addExact(sum, amount);
        } catch (final ArithmeticException e) {
            throw cells.bad(column, "the sum of this column is larger than 2^63-1");
        }
        count++;
    }

    long count() {
        return count;
    }

    long sum() {
        return sum;
    }

    /** The sum in major units, without zeros at its end. */
    BigDecimal major(final int decimals) {
        return BigDecimal.valueOf(sum, decimals).stripTrailingZeros();
    }

    /** Requires that a cell of a summary has this count. */
    void requireCount(final Cells summary, final int column) {
        if (summary.count(column) != count) {
            throw summary.bad(column, "the bill has " + count + " rows");
        }
    }

    /** Requires that a cell of a summary has this sum. */
    void requireSum(final Cells summary, final int column, final int decimals) {
        if (summary.signedAmount(column, decimals) != sum) {
            throw summary.bad(column, "the rows add up to " + AmountForm.text(sum, decimals));
        }
    }
}
