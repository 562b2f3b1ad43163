package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** CSV bill of any channel, read with a {@link ColumnMap}. */
final class MappedBill implements Bill {
    /** Columns that may name the shop, if the map names none. The second is Adyen's. */
    private static final List<String> USUAL_SHOPS = List.of("scope", "Merchant Account", "shop");

    private final ColumnMap map;
    private final String currency;
    private final boolean payPal;
    private final ColumnSum fees = new ColumnSum();
    private MappedColumns columns;
    private Frame frame;
    /** Column of the shop; -1 = there is none. */
    private int shop;
    private boolean foreignFees;
    private boolean openEnded;
    private OtherCurrencies otherCurrencies = (_, _) -> false;

    /** Creates a reader for one bill. Every row must have the ISO 4217 code of the currency, if the map has a column for it. */
    MappedBill(final ColumnMap map, final String currency, final boolean payPal) {
        this.map = map;
        this.currency = currency;
        this.payPal = payPal;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        return map.table.open(file);
    }

    @Override
    public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        final CsvTable table = map.table.table(text, map.required());
        columns = new MappedColumns(map, currency, table, text.name());
        shop = map.has(ColumnMap.SCOPE) ? columns.all(ColumnMap.SCOPE)[0]
            : USUAL_SHOPS.stream().filter(table::hasOne).mapToInt(table::column).findFirst().orElse(-1);
        map.shops.requireColumn(shop, text.name(), "as in columns.scope");
        frame = payPal ? new PayPalFrame(map, columns, table.titles(), text.name())
            : new Footers(map, columns, table, text.name());
        long compared = 0;
        long ignored = 0;
        for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
            if (record.isComment() || frame.onRecord(record)) {
                continue;
            }
            final Cells cells = table.cells(record);
            final BillRow row = row(cells);
            frame.onRow(cells);
            if (row != null && row.kind().isOfOrder()) {
                compared++;
            } else {
                ignored++;
            }
            if (row != null) {
                rows.accept(row.kind().isOfOrder() ? row.of(map.shops.of(cells, shop, map.has(ColumnMap.SCOPE)), order(cells, row)) : row);
            }
        }
        ignored += frame.finish();
        openEnded = frame instanceof Footers footers && !footers.isVerified() && !text.hasChecksum();

        final boolean hasFees = fees.count() > 0 || (columns.has(ColumnMap.FEE) && !foreignFees);
        return new BillTotals(compared, hasFees ? fees.major(columns.decimals()) : null, ignored);
    }

    @Override
    public void askAboutOtherCurrencies(final OtherCurrencies orders) {
        otherCurrencies = orders;
    }

    @Override
    public BillDays days() {
        return frame.days();
    }

    @Override
    public int decimals(final int ofCurrency) {
        return map.decimals >= 0 ? map.decimals : ofCurrency;
    }

    @Override
    public boolean isOpenEnded() {
        return openEnded;
    }

    @Override
    public boolean hasForeignFees() {
        return foreignFees;
    }

    @Override
    public boolean hasUniqueNumbers() {
        return map.hasUniqueNumbers;
    }

    @Override
    public boolean numbersDisputes() {
        return map.columns.get(ColumnMap.MERCHANT_NO)
            .equals(map.columns.getOrDefault(ColumnMap.DISPUTE_NO, map.columns.get(ColumnMap.CHANNEL_NO)));
    }

    @Override
    public boolean lacksOurNumbers() {
        return numbersDisputes() && !map.has(ColumnMap.REFUND_NO)
            && map.columns.get(ColumnMap.MERCHANT_NO).equals(map.columns.get(ColumnMap.CHANNEL_NO));
    }

    @Override
    public boolean covers(final Kind kind) {
        return !kind.isDispute() || map.kinds.meanings().containsValue(ColumnMap.RowKind.CHARGEBACK);
    }

    /** Number of a refund's order; empty = the row lacks it, or is no refund. */
    private String order(final Cells cells, final BillRow row) {
        if (row.kind() != Kind.REFUND) {
            return "";
        }
        final String stated = columns.label(cells, ColumnMap.MERCHANT_NO);
        return (row.status() == Status.UNDONE || map.hasUniqueNumbers) && stated.equals(row.merchantNo())
            ? columns.label(cells, ColumnMap.DISPUTED_NO) : stated;
    }

    /** Reads a row; null = the map leaves it out. */
    private BillRow row(final Cells cells) {
        final ColumnMap.RowKind stated = map.has(ColumnMap.KIND) ? map.kinds.of(cells, columns.at(cells, ColumnMap.KIND)) : null;
        if (stated == ColumnMap.RowKind.FEE || stated == ColumnMap.RowKind.REMITTANCE || stated == ColumnMap.RowKind.OTHER) {
            return beside(cells, Kind.valueOf(stated.name()));
        }
        if (stated == ColumnMap.RowKind.IGNORE) {
            return null;
        }
        if (!isOwnCurrency(cells)) {
            return inOtherCurrency(cells, stated);
        }
        final int column = columns.amountColumn(cells);
        final long signed = columns.amount(cells, column);
        if (stated == ColumnMap.RowKind.CHARGEBACK) {
            return dispute(cells, map.refundsNegative ? signed : -signed);
        }
        if (stated == ColumnMap.RowKind.FAILED_REFUND) {
            requireNet(cells, Math.abs(signed), addFees(cells));
            return status(cells) == Status.SUCCESS ? ofOrder(cells, Kind.REFUND, Status.UNDONE, signed) : null;
        }
        final boolean refund = stated == null ? map.refundsNegative && signed < 0 : stated == ColumnMap.RowKind.REFUND;
        if ((refund && map.refundsNegative) ? signed > 0 : signed < 0) {
            if (!map.otherSigns.equals("refuse")) {
                return map.otherSigns.equals("other") ? beside(cells, Kind.OTHER) : null;
            }
            throw cells.bad(column, signed > 0 ? "must not be positive in a refund" : map.refundsNegative
                ? "must not be negative in a payment" : "must not be negative, or the map must say refunds = negative");
        }
        requireNet(cells, refund ? -Math.abs(signed) : signed, addFees(cells));
        return ofOrder(cells, refund ? Kind.REFUND : Kind.PAYMENT, status(cells), signed);
    }

    /** A sale in another currency confirms none of ours, but money out can be of our order. Null = the row is left out. */
    private BillRow inOtherCurrency(final Cells cells, final ColumnMap.RowKind stated) {
        final boolean isSale = (stated == null || stated == ColumnMap.RowKind.PAYMENT)
            && !cells.text(columns.amountColumn(cells)).contains("-");
        if (isSale || status(cells) == Status.FAILED) {
            return null;
        }
        final boolean hasOurAmount = isNet(cells) && Currencies.code(columns.text(cells, ColumnMap.FEE_CURRENCY)).equals(currency);
        return otherCurrencies.isOurs(namedOrder(cells), hasOurAmount) && hasOurAmount ? beside(cells, Kind.OTHER) : null;
    }

    private boolean isNet(final Cells cells) {
        return !(columns.text(cells, ColumnMap.NET_DEBIT) + columns.text(cells, ColumnMap.NET_CREDIT)).isEmpty();
    }

    private String namedOrder(final Cells cells) {
        return columns.label(cells, columns.text(cells, ColumnMap.DISPUTED_NO).isEmpty() ? ColumnMap.MERCHANT_NO : ColumnMap.DISPUTED_NO);
    }

    private BillRow ofOrder(final Cells cells, final Kind kind, final Status status, final long signed) {
        final boolean ownNumber = kind == Kind.REFUND && columns.has(ColumnMap.REFUND_NO)
            && !(map.optional.contains(ColumnMap.REFUND_NO) && columns.text(cells, ColumnMap.REFUND_NO).isEmpty());
        return new BillRow(kind, status, Math.abs(signed),
            cells.requiredNumber(columns.at(cells, ownNumber ? ColumnMap.REFUND_NO : ColumnMap.MERCHANT_NO)),
            columns.has(ColumnMap.CHANNEL_NO) ? cells.number(columns.at(cells, ColumnMap.CHANNEL_NO)) : "",
            columns.label(cells, ColumnMap.TIME), cells.line());
    }

    /** The sign tells a chargeback from its reversal. Where the order's column has the dispute's own number, another has the order's. */
    private BillRow dispute(final Cells cells, final long received) {
        requireNet(cells, received, addFees(cells));
        final String own = columns.label(cells,
            columns.text(cells, ColumnMap.DISPUTE_NO).isEmpty() ? ColumnMap.CHANNEL_NO : ColumnMap.DISPUTE_NO);
        final String stated = cells.number(columns.at(cells, ColumnMap.MERCHANT_NO));
        final String number = !stated.isEmpty() ? stated : !own.isEmpty() ? own : "line " + cells.line();
        final String disputed = columns.label(cells, ColumnMap.DISPUTED_NO);
        return new BillRow(received > 0 ? Kind.CHARGEBACK_REVERSAL : Kind.CHARGEBACK, status(cells), Math.abs(received), number, own,
            columns.label(cells, ColumnMap.TIME), cells.line(), number.equals(own) && !disputed.isEmpty() ? disputed : number);
    }

    /** Reads a row that belongs to no order; null = it has moved no money in this currency, and can neither undo nor take any. */
    private BillRow beside(final Cells cells, final Kind kind) {
        final boolean isNet = isNet(cells);
        final String stated = columns.text(cells,
            isNet && columns.has(ColumnMap.FEE_CURRENCY) ? ColumnMap.FEE_CURRENCY : ColumnMap.CURRENCY);
        if (!stated.isEmpty() && !Currencies.code(stated).equals(currency)) {
            if (kind == Kind.OTHER && (cells.text(columns.amountColumn(cells)).contains("-")
                || !columns.text(cells, ColumnMap.NET_DEBIT).isEmpty())) {
                otherCurrencies.isOurs(namedOrder(cells), false);
            }
            return null;
        }
        final Status status = status(cells);
        if (status != Status.SUCCESS && kind != Kind.OTHER) {
            return null;
        }
        final int column = columns.amountColumn(cells);
        long received;
        if (isNet) {
            received = columns.amountOf(cells, ColumnMap.NET_CREDIT) - Math.abs(columns.amountOf(cells, ColumnMap.NET_DEBIT));
        } else {
            received = (cells.text(column).isEmpty() ? 0 : columns.amount(cells, column)) * (map.refundsNegative ? 1 : kind.sign());
            if (status == Status.SUCCESS) {
                addFees(cells);
            }
        }
        if (status == Status.PENDING && received >= 0) {
            return null;
        }
        if (kind == Kind.FEE) {
            fees.add(cells, column, -received);
        }
        return BillRow.beside(kind, received, columns.label(cells, ColumnMap.KIND), columns.label(cells, ColumnMap.CHANNEL_NO),
            columns.label(cells, ColumnMap.TIME), cells.line()).withStatus(status)
            .naming(namedOrder(cells));
    }

    private Status status(final Cells cells) {
        return map.has(ColumnMap.STATUS) ? map.statuses.of(cells, columns.at(cells, ColumnMap.STATUS)) : Status.SUCCESS;
    }

    private boolean isOwnCurrency(final Cells cells) {
        final String stated = Currencies.code(columns.text(cells, ColumnMap.CURRENCY));
        if (!map.has(ColumnMap.CURRENCY) || stated.equals(currency)) {
            return true;
        }
        final int column = columns.at(cells, ColumnMap.CURRENCY);
        if (!map.ignoresCurrencies || AmountForm.decimalsOf(stated) < 0) {
            throw cells.bad(column, "must be " + currency);
        }
        return false;
    }

    /** Returns the fees of a row; null = they are in another currency. */
    private Long addFees(final Cells cells) {
        final String feeCurrency = columns.text(cells, ColumnMap.FEE_CURRENCY);
        if (!feeCurrency.isEmpty() && !Currencies.code(feeCurrency).equals(currency)) {
            foreignFees = true;
            return null;
        }
        final long before = fees.sum();
        for (final int column : columns.all(ColumnMap.FEE)) {
            fees.add(cells, column, columns.fee(cells, column));
        }
        return fees.sum() - before;
    }

    private void requireNet(final Cells cells, final long received, final Long fee) {
        if (fee != null && columns.has(ColumnMap.FEE) && !columns.text(cells, ColumnMap.NET).isEmpty()) {
            final int column = columns.at(cells, ColumnMap.NET);
            final long net = received - fee;
            if (columns.orZero(cells, column) != net) {
                throw cells.bad(column, "must be the amount less the fee, " + AmountForm.text(net, columns.decimals()));
            }
        }
    }
}
