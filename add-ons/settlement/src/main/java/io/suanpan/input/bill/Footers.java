package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.TotalRows;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Footers of a bill with a column map, known by their first value. A total or count is that of all rows above it, or of those
 * since the total before it.
 */
final class Footers implements Frame {
    private static final List<String> SUMMED = List.of(ColumnMap.AMOUNT, ColumnMap.DEBIT, ColumnMap.CREDIT, ColumnMap.FEE, ColumnMap.NET);

    private final ColumnMap map;
    private final String file;
    private final int[] keys;
    private final TotalRows totals;
    private long rows;
    private long rowsAtLastCount;
    private long ignored;
    private boolean verified;

    Footers(final ColumnMap map, final MappedColumns columns, final CsvTable table, final String file) {
        this.map = map;
        this.file = file;
        keys = columns.all(map.has(ColumnMap.MERCHANT_NO) ? ColumnMap.MERCHANT_NO : ColumnMap.TIME);
        totals = new TotalRows(table, keys, columns::orZero, columns.decimals(),
            SUMMED.stream().flatMapToInt(what -> IntStream.of(columns.all(what))).toArray());
    }

    @Override
    public boolean onRecord(final CsvRecord record) {
        final int first = TotalRows.first(record);
        final String word = Cells.clean(record.getField(first));
        final ColumnMap.Footer footer = map.footers.find(word);
        if (footer == ColumnMap.Footer.IGNORE) {
            ignored++;
        } else if (footer == ColumnMap.Footer.COUNT) {
            requireCount(record, first, word);
        } else if (footer == ColumnMap.Footer.TOTAL || TotalRows.isTotal(record, keys)) {
            requireTotal(record, word);
        } else {
            return false;
        }
        return true;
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

    private void requireTotal(final CsvRecord record, final String word) {
        if (!totals.verify(record, "If it is another figure, add it to footers in the map, as ignore")) {
            throw new BadInputException(file, record.getStartingLineNumber(),
                word + ": has no amount in the column of amounts. To pass over"
                    + " it, add footers { \"" + word + "\" = ignore } to the map");
        }
        verified = true;
    }

    @Override
    public void onRow(final Cells cells) {
        rows++;
        verified = false;
        totals.add(cells);
    }

    /** Returns true if a total or count follows the last row. */
    boolean isVerified() {
        return verified;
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
