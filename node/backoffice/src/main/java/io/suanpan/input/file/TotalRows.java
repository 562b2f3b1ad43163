package io.suanpan.input.file;

import de.siegmar.fastcsv.reader.CsvRecord;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Rows such as {@code Total} in a table. Their amounts must be the sums of all rows above, or of those since the last total. */
public final class TotalRows {
    private static final Pattern TOTAL = Pattern.compile("(?i)(?:(?:grand |sub-? ?)?totals?|sum|summe|gesamt|[合总小]计)[:：]?");
    private static final int LONGEST_TOTAL = 12;

    private final CsvTable table;
    private final int[] keys;
    private final int[] summed;
    private final Amounts amounts;
    private final int decimals;
    private final BigInteger[] sums;
    private final BigInteger[] atLastTotal;
    /** A cell of the rows that is no amount, for each column; it matters only if a total follows. */
    private final BadInputException[] faults;

    /** Reader of a cell that is not empty. */
    @FunctionalInterface
    public interface Amounts {
        /** Returns minor units. */
        long read(Cells cells, int column);
    }

    /**
     * Begins the sums.
     *
     * @param keys   columns that name a row. With a value there, it is no total, even if somebody has such a name
     * @param summed columns with amounts; -1 = the file lacks it
     */
    public TotalRows(final CsvTable table, final int[] keys, final Amounts amounts, final int decimals, final int... summed) {
        this.table = table;
        this.keys = keys.clone();
        this.amounts = amounts;
        this.decimals = decimals;
        this.summed = IntStream.of(summed).filter(column -> column >= 0).toArray();
        sums = new BigInteger[this.summed.length];
        Arrays.fill(sums, BigInteger.ZERO);
        atLastTotal = sums.clone();
        faults = new BadInputException[sums.length];
    }

    /** Index of the first value of a record that has one. */
    public static int first(final CsvRecord record) {
        int first = 0;
        while (Cells.clean(record.getField(first)).isEmpty()) {
            first++;
        }
        return first;
    }

    /** Returns true if a record begins with a usual word for a total, and names no row. */
    public static boolean isTotal(final CsvRecord record, final int... keys) {
        final int first = first(record);
        for (final int column : keys) {
            if (column != first && column >= 0 && column < record.getFieldCount() && !Cells.clean(record.getField(column)).isEmpty()) {
                return false;
            }
        }
        final String word = Cells.clean(record.getField(first));
        return word.length() <= LONGEST_TOTAL && Character.isLetter(word.charAt(0)) && TOTAL.matcher(word).matches();
    }

    /** Takes a record. Returns its cells, or null for a comment and for a total that is right. */
    public Cells row(final CsvRecord record) {
        if (record.isComment()) {
            return null;
        }
        if (isTotal(record, keys)) {
            verify(record, "Check that the file is complete");
            return null;
        }
        add(table.cells(record));
        return table.cells();
    }

    /** Adds the amounts of a row. */
    public void add(final Cells cells) {
        for (int i = 0; i < summed.length; i++) {
            try {
                if (faults[i] == null && !cells.text(summed[i]).isEmpty()) {
                    sums[i] = sums[i].add(BigInteger.valueOf(amounts.read(cells, summed[i])));
                }
            } catch (final BadInputException e) {
                faults[i] = e;
            }
        }
    }

    /** Verifies a total. Returns whether it states any amount. */
    public boolean verify(final CsvRecord record, final String cure) {
        final List<String> values = new ArrayList<>(record.getFields());
        final String word = Cells.clean(values.set(first(record), ""));
        values.addAll(Collections.nCopies(Math.max(0, table.header().size() - values.size()), ""));
        final Cells cells = new Cells(table.file(), table.header(), values.size()).at(record.getStartingLineNumber(), values);
        final int[] stated = IntStream.range(0, summed.length).filter(i -> !cells.text(summed[i]).isEmpty()).toArray();
        for (final int i : stated) {
            if (faults[i] != null) {
                throw faults[i];
            }
            final BigInteger total = BigInteger.valueOf(amounts.read(cells, summed[i]));
            if (!total.equals(sums[i]) && !total.equals(sums[i].subtract(atLastTotal[i]))) {
                throw cells.bad(summed[i], "the rows above " + word + " add up to " + new BigDecimal(sums[i], decimals) + ". " + cure);
            }
        }
        System.arraycopy(sums, 0, atLastTotal, 0, sums.length);
        return stated.length > 0;
    }
}
