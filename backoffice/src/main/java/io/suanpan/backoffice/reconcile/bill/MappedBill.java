package io.suanpan.backoffice.reconcile.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.backoffice.input.AmountForm;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.input.Cells;
import io.suanpan.backoffice.input.CsvTable;
import io.suanpan.backoffice.input.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.function.Consumer;

/** CSV bill of any channel, read with a {@link ColumnMap}. */
public final class MappedBill implements Bill {
    private final ColumnMap map;
    private final String currency;
    private final boolean payPal;
    private final ColumnSum fees = new ColumnSum();
    private MappedColumns columns;
    private Frame frame;
    private boolean foreignFees;
    private boolean ownCurrency;
    private BadInputException foreignRow;

    /**
     * Creates a reader for one bill.
     *
     * @param map      mapping of the columns
     * @param currency ISO 4217 code that every row must have, if the map has a column for it
     */
    public MappedBill(final ColumnMap map, final String currency) {
        this(map, currency, false);
    }

    MappedBill(final ColumnMap map, final String currency, final boolean payPal) {
        this.map = map;
        this.currency = currency;
        this.payPal = payPal;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        return InputFile.open(file, map.charset);
    }

    @Override
    public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        final CsvTable table = CsvTable.open(text, map.dialect, map.required());
        columns = new MappedColumns(map, currency, table, text.name());
        frame = payPal ? new PayPalFrame(map, columns, table.titles(), text.name())
            : new Footers(map, columns, table.header(), text.name());
        long compared = 0;
        long ignored = 0;
        for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
            if (record.isComment() || frame.onRecord(record)) {
                continue;
            }
            final Cells cells = table.cells(record);
            final BillRow row = row(cells);
            frame.onRow(cells);
            if (row == null) {
                ignored++;
            } else {
                compared++;
                rows.accept(row);
            }
        }
        ignored += frame.finish();
        if (foreignRow != null && !ownCurrency) {
            throw foreignRow;
        }
        return new BillTotals(compared, columns.has(ColumnMap.FEE) && !foreignFees ? fees.major(columns.decimals()) : null, ignored);
    }

    @Override
    public BillDays days() {
        return frame.days();
    }

    /** Reads a row; null = it is not compared. */
    private BillRow row(final Cells cells) {
        final ColumnMap.RowKind stated = map.has(ColumnMap.KIND) ? map.kinds.of(cells, columns.at(cells, ColumnMap.KIND)) : null;
        if (stated == ColumnMap.RowKind.IGNORE || !isOwnCurrency(cells)) {
            return null;
        }
        final int column = columns.amountColumn(cells);
        final long signed = columns.amount(cells, column);
        final boolean refund = stated == null ? map.refundsNegative && signed < 0 : stated == ColumnMap.RowKind.REFUND;
        if ((refund && map.refundsNegative) ? signed > 0 : signed < 0) {
            if (map.ignoresSigns) {
                return null;
            }
            throw cells.bad(column, signed > 0 ? "must not be positive in a refund" : map.refundsNegative
                ? "must not be negative in a payment" : "must not be negative, or the map must say refunds = negative");
        }
        addFees(cells, refund ? -Math.abs(signed) : signed);
        final Status status = map.has(ColumnMap.STATUS) ? map.statuses.of(cells, columns.at(cells, ColumnMap.STATUS)) : Status.SUCCESS;
        final boolean ownNumber = refund && columns.has(ColumnMap.REFUND_NO)
            && !(map.optional.contains(ColumnMap.REFUND_NO) && columns.text(cells, ColumnMap.REFUND_NO).isEmpty());
        return new BillRow(refund ? Kind.REFUND : Kind.PAYMENT, status, Math.abs(signed),
            cells.requiredNumber(columns.at(cells, ownNumber ? ColumnMap.REFUND_NO : ColumnMap.MERCHANT_NO)),
            columns.has(ColumnMap.CHANNEL_NO) ? cells.number(columns.at(cells, ColumnMap.CHANNEL_NO)) : "",
            columns.has(ColumnMap.TIME) ? cells.label(columns.at(cells, ColumnMap.TIME)) : "", cells.line());
    }

    private boolean isOwnCurrency(final Cells cells) {
        final String stated = columns.text(cells, ColumnMap.CURRENCY);
        if (!map.has(ColumnMap.CURRENCY) || stated.equalsIgnoreCase(currency)) {
            ownCurrency = true;
            return true;
        }
        final int column = columns.at(cells, ColumnMap.CURRENCY);
        if (!map.ignoresCurrencies || AmountForm.decimalsOf(stated.toUpperCase(Locale.ROOT)) < 0) {
            throw cells.bad(column, "must be " + currency);
        }
        if (foreignRow == null) {
            foreignRow = cells.bad(column, "no payment or refund of the bill is in " + currency + ", the currency of the ledger");
        }
        return false;
    }

    private void addFees(final Cells cells, final long received) {
        final String feeCurrency = columns.text(cells, ColumnMap.FEE_CURRENCY);
        if (!feeCurrency.isEmpty() && !feeCurrency.equalsIgnoreCase(currency)) {
            foreignFees = true;
            return;
        }
        final long before = fees.sum();
        for (final int column : columns.all(ColumnMap.FEE)) {
            fees.add(cells, column, columns.fee(cells, column));
        }
        if (columns.has(ColumnMap.FEE) && !columns.text(cells, ColumnMap.NET).isEmpty()) {
            final int column = columns.at(cells, ColumnMap.NET);
            final long net = received - (fees.sum() - before);
            if (columns.orZero(cells, column) != net) {
                throw cells.bad(column, "must be the amount less the fee, " + AmountForm.text(net, columns.decimals()));
            }
        }
    }
}
