package io.suanpan.input.opening;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.client.OpeningBalance;
import io.suanpan.client.WalletImport;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.StatedCharset;
import io.suanpan.input.file.TableForm;
import io.suanpan.input.file.TotalRows;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/**
 * Form of a CSV file with opening balances, and its reader.
 *
 * @param code        code of the accounts whose row has none
 * @param decimals    digits after the point if amounts are in the main unit; null = they are minor units, without a point
 * @param hasRoundIds whether long ids that all end in zeros are meant
 */
public record WalletFile(int ledger, int code, Charset charset, AmountForm form, Integer decimals, boolean hasRoundIds) {
    private static final int ROWS_A_REPORT = 4_096;

    /** Receiver of the progress of the reading. */
    @FunctionalInterface
    public interface Progress {
        /** Called after each few thousand rows. */
        void onRead(long rows, long bytes, long totalBytes);
    }

    /** A file in UTF-8 with minor units. */
    public static WalletFile plain(final int ledger, final int code) {
        return new WalletFile(ledger, code, StandardCharsets.UTF_8, AmountForm.PLAIN, null, false);
    }

    /**
     * Gives every row to an import, as a wallet or as a fault.
     *
     * @return names of the columns that were ignored
     * @throws BadInputException if the rest of the file cannot be read
     */
    public List<String> read(final Path path, final WalletImport wallets, final Progress progress) throws IOException {
        try (InputFile file = TableForm.of(new StatedCharset(charset, "--charset"), form).open(path)) {
            final CsvTable table = CsvTable.open(file, WalletColumns.REQUIRED);
            final WalletColumns columns = new WalletColumns(this, table, file.name());
            final TotalRows totals = columns.totals();
            long rows = 0;
            long lastLine = 0;
            for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
                add(totals, record, columns, wallets);
                lastLine = record.getStartingLineNumber();
                if (rows++ % ROWS_A_REPORT == 0) {
                    progress.onRead(rows, file.bytes(), file.totalBytes());
                }
            }
            if (rows == 0) {
                throw new BadInputException(file.name() + ": has no wallets below its header; check that this is the right file");
            }
            if (!hasRoundIds && columns.seemRounded()) {
                wallets.fault(0,
                    "all ids with more than 15 digits have only zeros after the 15th, as after a spreadsheet. Use the original "
                        + "file. If the ids are right, add --round-ids");
            }
            if (table.endsInRow() && !columns.totalShowsCut()) {
                wallets.fault(lastLine, "the last line has no line end, so its last cell may be cut. If the file is complete, add one");
            }
            return columns.ignored();
        }
    }

    private static void add(final TotalRows totals, final CsvRecord record, final WalletColumns columns, final WalletImport wallets)
        throws IOException {
        final long line = record.getStartingLineNumber();
        final OpeningBalance wallet;
        try {
            final Cells cells = totals.row(record);
            if (cells == null) {
                return;
            }
            wallet = columns.wallet(cells);
        } catch (final BadInputException | IllegalArgumentException e) {
            final String place = ": line " + line + ": ";
            final int at = e instanceof BadInputException ? e.getMessage().indexOf(place) : -1;
            wallets.fault(line, at < 0 ? e.getMessage() : e.getMessage().substring(at + place.length()));
            return;
        }
        wallets.add(wallet);
    }
}
