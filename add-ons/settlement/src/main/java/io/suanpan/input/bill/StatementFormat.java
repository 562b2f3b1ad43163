package io.suanpan.input.bill;

import com.typesafe.config.ConfigFactory;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.camt.BankEntry;
import io.suanpan.input.camt.BankFiles;
import io.suanpan.input.camt.BankStatement;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.Currencies;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.MapSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Reader of a bank's daily statements: the standard formats, or a table with a running balance that a column map describes.
 *
 * @param table   null = there is no such map
 * @param essence the map's settings as a text
 */
public record StatementFormat(BankFiles files, ColumnMap table, String essence) {
    /** Reads a map; null = there is none. */
    public static StatementFormat of(final Path map) {
        return MapSettings.read(map, ConfigFactory.empty(), settings -> {
            final ColumnMap table = settings.has("columns") ? new ColumnMap(settings, ColumnMap.BALANCE, ColumnMap.TIME) : null;
            return new StatementFormat(table == null ? BankFiles.of(settings) : BankFiles.like(table.table), table, settings.essence());
        });
    }

    /** Returns true if a file is read with the column map. */
    public boolean isTable(final Path file) throws IOException {
        return table != null && !BankFiles.isOne(file);
    }

    /**
     * Reads the table of one account and day. Each balance must follow from the one before, so no row between two others can be missing.
     *
     * @return null = it has no rows, and so no balance
     */
    public BankStatement readTable(final Path file, final String account, final String currency, final LocalDate day,
        final Consumer<BankEntry> entries) throws IOException {
        try (InputFile text = table.table.open(file)) {
            final CsvTable rows = table.table.table(text, table.required());
            final MappedColumns columns = new MappedColumns(table, currency, rows, text.name());
            final Footers footers = new Footers(table, columns, rows, text.name());
            long count = 0;
            long first = 0;
            long reached = 0;
            for (CsvRecord record = rows.nextRecord(); record != null; record = rows.nextRecord()) {
                if (!record.isComment() && !footers.onRecord(record)) {
                    final Cells cells = rows.cells(record);
                    footers.onRow(cells);
                    final BankEntry entry = entry(columns, cells, account, currency, day);
                    final long after = columns.amountOf(cells, ColumnMap.BALANCE);
                    final long from = table.isNewestFirst ? after : after - entry.amount();
                    if (columns.text(cells, ColumnMap.BALANCE).isEmpty() || (count > 0 && from != reached)) {
                        throw cells.bad(columns.at(cells, ColumnMap.BALANCE),
                            "does not follow from the row before. A row is missing, or the"
                                + " map must say order = " + (table.isNewestFirst ? "oldest-first" : "newest-first"));
                    }
                    first = count++ == 0 ? from : first;
                    reached = table.isNewestFirst ? after - entry.amount() : after;
                    entries.accept(entry);
                }
            }
            footers.finish();
            return count == 0 ? null : new BankStatement("", account, currency, day, table.isNewestFirst ? reached : first,
                table.isNewestFirst ? first : reached, 1, true);
        }
    }

    private BankEntry entry(final MappedColumns columns, final Cells cells, final String account, final String currency,
        final LocalDate day) {
        if (!BillDays.readings(columns.text(cells, ColumnMap.TIME)).contains(day)) {
            throw cells.bad(columns.at(cells, ColumnMap.TIME), "must be of " + day + ". Put the statement of that day alone there");
        }
        if (columns.has(ColumnMap.CURRENCY) && !Currencies.code(columns.text(cells, ColumnMap.CURRENCY)).equals(currency)) {
            throw cells.bad(columns.at(cells, ColumnMap.CURRENCY), "must be " + currency);
        }
        final String reference = IntStream.of(columns.all(ColumnMap.REFERENCE)).mapToObj(cells::label).collect(Collectors.joining(" "));
        return new BankEntry(account, currency, columns.amount(cells, columns.amountColumn(cells)), true, true, day, "", reference,
            "", "", cells.line(), mark(columns.text(cells, ColumnMap.CODE), reference), reference);
    }

    /** A payer writes the reference, and only the bank writes the code. */
    private BankEntry.Mark mark(final String code, final String reference) {
        if (table.interest.stream().anyMatch(word -> Cells.fold(code).equals(Cells.fold(word)))) {
            return BankEntry.Mark.INTEREST;
        }
        return table.charges.stream().anyMatch(word -> Cells.fold(reference).contains(Cells.fold(word))) ? BankEntry.Mark.CHARGE_BY_WORD
            : BankEntry.Mark.NONE;
    }
}
