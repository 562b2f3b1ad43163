package io.suanpan.backoffice.reconcile.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Cells;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Footers of a bill with a column map, known by their first value. A total or count is that of all rows above it, or of those
 * since the total before it.
 */
final class Footers implements Frame {
    /** Totals that need no setting. */
    private static final Pattern TOTAL = Pattern.compile("(?i)(?:(?:grand |sub-? ?)?totals?|sum|summe|gesamt|[合总小]计)[:：]?");
    private static final List<String> SUMMED = List.of(ColumnMap.AMOUNT, ColumnMap.DEBIT, ColumnMap.CREDIT, ColumnMap.FEE, ColumnMap.NET);
    private static final int LONGEST_TOTAL = 12;

    private final ColumnMap map;
    private final MappedColumns columns;
    private final List<String> header;
    private final String file;
    private final int[] summed;
    private final BigInteger[] sums;
    private final BigInteger[] atLastTotal;
    /** A cell of the rows that is no amount, for each column; it matters only if a total follows. */
    private final BadInputException[] faults;
    private long rows;
    private long rowsAtLastCount;
    private long ignored;
    private boolean verified;

    Footers(final ColumnMap map, final MappedColumns columns, final List<String> header, final String file) {
        this.map = map;
        this.columns = columns;
        this.header = header;
        this.file = file;
        summed = SUMMED.stream().flatMapToInt(what -> IntStream.of(columns.all(what))).toArray();
        sums = new BigInteger[summed.length];
        Arrays.fill(sums, BigInteger.ZERO);
        atLastTotal = sums.clone();
        faults = new BadInputException[summed.length];
    }

    @Override
    public boolean onRecord(final CsvRecord record) {
        int first = 0;
        while (Cells.clean(record.getField(first)).isEmpty()) {
            first++;
        }
        final String word = Cells.clean(record.getField(first));
        final ColumnMap.Footer footer = map.footers.find(word);
        if (footer == ColumnMap.Footer.IGNORE) {
            ignored++;
        } else if (footer == ColumnMap.Footer.COUNT) {
            requireCount(record, first, word);
        } else if (footer == ColumnMap.Footer.TOTAL || isUsualTotal(record, first, word)) {
            requireTotal(record, first, word);
        } else {
            return false;
        }
        return true;
    }

    /** A row with an order number is no total, even if its payer has such a name. */
    private boolean isUsualTotal(final CsvRecord record, final int first, final String word) {
        return word.length() <= LONGEST_TOTAL && TOTAL.matcher(word).matches() && IntStream.of(columns.all(ColumnMap.MERCHANT_NO))
            .allMatch(column -> column == first || column >= record.getFieldCount() || Cells.clean(record.getField(column)).isEmpty());
    }

    private void requireCount(final CsvRecord record, final int first, final String word) {
        final String count = record.getFields().stream().skip(first + 1L).map(Cells::clean).filter(value -> !value.isEmpty()).findFirst()
            .orElse("");
        final Cells cells = new Cells(file, List.of(word)).at(record.getStartingLineNumber(), List.of(count));
        if (cells.count(0) != rows && cells.count(0) != rows - rowsAtLastCount) {
            throw cells.bad(0, "the bill has " + rows + " rows");
        }
        rowsAtLastCount = rows;
        verified = true;
    }

    private void requireTotal(final CsvRecord record, final int first, final String word) {
        final List<String> values = new ArrayList<>(record.getFields());
        values.set(first, "");
        values.addAll(Collections.nCopies(Math.max(0, header.size() - values.size()), ""));
        final Cells cells = new Cells(file, header, values.size()).at(record.getStartingLineNumber(), values);
        boolean stated = false;
        for (int i = 0; i < summed.length; i++) {
            if (!cells.text(summed[i]).isEmpty()) {
                stated = true;
                requireSum(cells, i, word);
            }
        }
        if (!stated) {
            throw new BadInputException(file, cells.line(), word + ": has no amount in the column of amounts. To pass over it, add"
                + " footers { \"" + word + "\" = ignore } to the map");
        }
        System.arraycopy(sums, 0, atLastTotal, 0, sums.length);
        verified = true;
    }

    private void requireSum(final Cells cells, final int i, final String word) {
        if (faults[i] != null) {
            throw faults[i];
        }
        final BigInteger total = BigInteger.valueOf(columns.orZero(cells, summed[i]));
        if (!total.equals(sums[i]) && !total.equals(sums[i].subtract(atLastTotal[i]))) {
            throw cells.bad(summed[i], "the rows above " + word + " add up to " + new BigDecimal(sums[i], columns.decimals())
                + ". If it is another figure, add it to footers in the map, as ignore");
        }
    }

    @Override
    public void onRow(final Cells cells) {
        rows++;
        verified = false;
        for (int i = 0; i < summed.length; i++) {
            try {
                sums[i] = faults[i] == null ? sums[i].add(BigInteger.valueOf(columns.orZero(cells, summed[i]))) : sums[i];
            } catch (final BadInputException e) {
                faults[i] = e;
            }
        }
    }

    @Override
    public long finish() {
        final List<String> expected = map.footers.meanings().entrySet().stream()
            .filter(footer -> footer.getValue() != ColumnMap.Footer.IGNORE).map(Map.Entry::getKey).sorted().toList();
        if (!verified && !expected.isEmpty()) {
            throw new BadInputException(file + ": the bill is incomplete: there is no " + String.join(" or ", expected)
                + " at its end; download it again");
        }
        return ignored;
    }
}
