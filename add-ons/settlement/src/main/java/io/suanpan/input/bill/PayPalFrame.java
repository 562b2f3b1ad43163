package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records of PayPal's settlement report. The first cell names the type of each: headers of report, file and section (RH, FH,
 * SH), rows (SB), the sums of section and report for each currency (SF, RF), and counts of the rows (SC, RC, FF).
 */
final class PayPalFrame implements Frame {
    private static final List<String> SUMS = List.of("type", "currency", "gross credits", "gross debits", "fee credits", "fee debits");
    private static final int CURRENCY = 1;
    private static final int GROSS = 2;
    private static final int FEES = 4;
    private static final int SECTION_END = 2;
    private static final int MOST_CURRENCIES = 1_000;

    private final ColumnMap map;
    private final MappedColumns columns;
    private final String file;
    /** Sums of the section's currencies that no SF has stated yet, at the indexes of {@link #SUMS}. */
    private final Map<String, ColumnSum[]> sums = new TreeMap<>();
    private final Map<String, ColumnSum[]> reportSums = new TreeMap<>();
    private BillDays days;
    private long rows;
    private long sectionRows;
    private boolean reportEnded;
    private boolean fileEnded;

    PayPalFrame(final ColumnMap map, final MappedColumns columns, final List<CsvRecord> titles, final String file) {
        this.map = map;
        this.columns = columns;
        this.file = file;
        titles.stream().filter(title -> type(title).equals("SH")).forEach(this::onSection);
    }

    private static String type(final CsvRecord record) {
        return Cells.clean(record.getField(0)).toUpperCase(Locale.ROOT);
    }

    @Override
    public boolean onRecord(final CsvRecord record) {
        final String type = type(record);
        if (fileEnded || (reportEnded && type.equals("SB"))) {
            throw bad(record, "there must be nothing after the end of the report; use one file for each report");
        }
        switch (type) {
            case "SB" -> {
                return false;
            }
            case "SH" -> onSection(record);
            case "SF" -> requireSums(record, sums);
            case "RF" -> {
                if (Cells.names(record.getFields()).size() > 2) {
                    requireSums(record, reportSums);
                } else {
                    requireCount(record, rows);
                }
                reportEnded = true;
            }
            case "SC" -> {
                requireCount(record, sectionRows);
                requireStated();
                sectionRows = 0;
            }
            case "RC", "FF" -> {
                requireCount(record, rows);
                reportEnded |= !type.equals("FF");
                fileEnded = type.equals("FF");
            }
            default -> throw bad(record, "must begin with SB, SH, SF, SC, RF, RC or FF; begins with " + BadInputException.quote(type));
        }
        return true;
    }

    private void onSection(final CsvRecord record) {
        if (record.getFieldCount() <= SECTION_END) {
            throw bad(record, "SH must have the start and the end of the report");
        }
        final BillDays own = BillDays.of(record.getField(1), record.getField(SECTION_END), file, record.getStartingLineNumber());
        days = days == null ? own : days.and(own);
    }

    private void requireCount(final CsvRecord record, final long count) {
        final Cells cells = first(record, List.of("type", type(record)));
        if (cells.count(1) != count) {
            throw cells.bad(1, "there are " + count + " rows, so the report was changed, or is one of several files");
        }
    }

    private void requireSums(final CsvRecord record, final Map<String, ColumnSum[]> open) {
        final Cells cells = first(record, SUMS);
        final ColumnSum[] own = open.remove(cells.text(CURRENCY).toUpperCase(Locale.ROOT));
        for (int i = GROSS; i < SUMS.size(); i++) {
            (own == null ? new ColumnSum() : own[i]).requireSum(cells, i, 0);
        }
    }

    private Cells first(final CsvRecord record, final List<String> names) {
        return new Cells(file, names).at(record.getStartingLineNumber(),
            record.getFields().subList(0, Math.min(names.size(), record.getFieldCount())));
    }

    @Override
    public void onRow(final Cells cells) {
        rows++;
        sectionRows++;
        add(cells, ColumnMap.AMOUNT, ColumnMap.SIDE, ColumnMap.CURRENCY, GROSS);
        add(cells, ColumnMap.FEE, ColumnMap.FEE_SIDE, ColumnMap.FEE_CURRENCY, FEES);
    }

    private void add(final Cells cells, final String amount, final String side, final String currency, final int credits) {
        final long value = columns.text(cells, amount).isEmpty() ? 0 : cells.count(columns.at(cells, amount));
        if (value == 0 || !columns.has(side)) {
            return;
        }
        final String code = columns.text(cells, columns.text(cells, currency).isEmpty() ? ColumnMap.CURRENCY : currency);
        if (code.length() != AlipayBill.CURRENCY.length() || reportSums.size() >= MOST_CURRENCIES) {
            throw new BadInputException(file, cells.line(), "the currency must be one of ISO 4217; is " + BadInputException.quote(code));
        }
        final boolean credit = map.sides.of(cells, columns.at(cells, side)) == ColumnMap.Direction.CREDIT;
        for (final Map<String, ColumnSum[]> open : List.of(sums, reportSums)) {
            final ColumnSum[] own = open.computeIfAbsent(code.toUpperCase(Locale.ROOT),
                key -> Stream.generate(ColumnSum::new).limit(SUMS.size()).toArray(ColumnSum[]::new));
            own[credit ? credits : credits + 1].add(cells, columns.at(cells, amount), value);
        }
    }

    private void requireStated() {
        if (!sums.isEmpty()) {
            throw incomplete("SF for " + String.join(", ", sums.keySet()));
        }
    }

    @Override
    public long finish() {
        if (!reportEnded || !fileEnded) {
            throw incomplete("RC and FF at its end");
        }
        requireStated();
        return 0;
    }

    @Override
    public BillDays days() {
        return days;
    }

    private BadInputException incomplete(final String missing) {
        return new BadInputException(file + ": the report is incomplete, or one of several files: there is no " + missing);
    }

    private BadInputException bad(final CsvRecord record, final String what) {
        return new BadInputException(file, record.getStartingLineNumber(), what);
    }
}
