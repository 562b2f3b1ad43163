package io.suanpan.backoffice.reconcile.bill;

import de.siegmar.fastcsv.reader.CommentStrategy;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Cells;
import io.suanpan.backoffice.input.CsvRecords;
import io.suanpan.backoffice.input.InputFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** CSV bill of any channel, read with a {@link ColumnMap}. It has no summary to compare. */
public final class MappedBill implements Bill {
    private final ColumnMap map;
    private final String currency;
    /** Indexes of the mapped columns in this file, by their meaning. */
    private final Map<String, Integer> places = new HashMap<>();
    private long rowCount;
    private long fees;

    /**
     * Creates a reader for one bill.
     *
     * @param map      mapping of the columns
     * @param currency ISO 4217 code that every row must have, if the map has a column for it
     */
    public MappedBill(final ColumnMap map, final String currency) {
        this.map = map;
        this.currency = currency;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        return InputFile.open(file, map.charset);
    }

    @Override
    public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        Cells cells = null;
        int skipped = 0;
        try (CsvRecords records = CsvRecords.open(text, map.delimiter, map.quote,
            map.comments ? CommentStrategy.SKIP : CommentStrategy.NONE)) {
            while (records.next()) {
                final CsvRecord record = records.record();
                if (skipped < map.skipRecords) {
                    skipped++;
                } else if (cells == null) {
                    final List<String> header = record.getFields().stream().map(String::strip).toList();
                    findColumns(text.name(), record.getStartingLineNumber(), header);
                    cells = new Cells(text.name(), header);
                } else {
                    rows.accept(row(cells.at(record.getStartingLineNumber(), record.getFields())));
                    rowCount++;
                }
            }
        }
        if (cells == null) {
            throw new BadInputException(text.name() + ": has no header");
        }
        return new BillTotals(rowCount, has(ColumnMap.FEE) ? BigDecimal.valueOf(fees, map.decimals).stripTrailingZeros() : null, 0);
    }

    private BillRow row(final Cells cells) {
        if (has(ColumnMap.CURRENCY) && !cells.text(at(ColumnMap.CURRENCY)).equals(currency)) {
            throw cells.bad(at(ColumnMap.CURRENCY), "must be " + currency);
        }
        final long signed = cells.signedAmount(at(ColumnMap.AMOUNT), map.decimals);
        final Kind kind = kind(cells, signed);
        if (map.refundsNegative && signed > 0 && kind == Kind.REFUND) {
            throw cells.bad(at(ColumnMap.AMOUNT), "must not be positive in a refund");
        }
        if (signed < 0 && !(map.refundsNegative && kind == Kind.REFUND)) {
            throw cells.bad(at(ColumnMap.AMOUNT), "must not be negative");
        }
        if (has(ColumnMap.FEE)) {
            fees = Math.addExact(fees, cells.signedAmount(at(ColumnMap.FEE), map.decimals));
        }
        final Status status = has(ColumnMap.STATUS) ? cells.meaning(at(ColumnMap.STATUS), map.statuses) : Status.SUCCESS;
        final String number = kind == Kind.REFUND && has(ColumnMap.REFUND_NO) ? ColumnMap.REFUND_NO : ColumnMap.MERCHANT_NO;
        return new BillRow(kind, status, Math.abs(signed), cells.requiredNumber(at(number)),
            has(ColumnMap.CHANNEL_NO) ? cells.number(at(ColumnMap.CHANNEL_NO)) : "",
            has(ColumnMap.TIME) ? cells.label(at(ColumnMap.TIME)) : "", cells.line());
    }

    private Kind kind(final Cells cells, final long signed) {
        if (has(ColumnMap.KIND)) {
            return cells.meaning(at(ColumnMap.KIND), map.kinds);
        }
        return map.refundsNegative && signed < 0 ? Kind.REFUND : Kind.PAYMENT;
    }

    private void findColumns(final String file, final long line, final List<String> header) {
        for (final String what : ColumnMap.COLUMNS.stream().filter(map.columns::containsKey).toList()) {
            final String name = map.columns.get(what);
            if (Collections.frequency(header, name) != 1) {
                throw new BadInputException(file, line,
                    "must have one column " + name + " (columns." + what + "); has " + String.join(", ", header));
            }
            places.put(what, header.indexOf(name));
        }
    }

    private boolean has(final String what) {
        return places.containsKey(what);
    }

    private int at(final String what) {
        return places.get(what);
    }
}
