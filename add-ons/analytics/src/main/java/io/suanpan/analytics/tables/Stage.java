package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.DayCutEvent;
import io.suanpan.engine.command.TrialBalanceRecord;
import java.io.IOException;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Rows and files of one book date that is not complete yet. A limited number of rows wait in memory. The files wait in a directory that
 * readers ignore, until they agree with the ledger's own sums.
 */
final class Stage implements AutoCloseable {
    /** Declines can name any ledger, and each takes the memory of a file. */
    private static final int MOST_LEDGERS = 1_000;

    private final Duck duck;
    private final ParquetFolder folder;
    private final int partRows;
    private final Map<Table, Rows> rows = new EnumMap<>(Table.class);
    private final List<Rows> dated = new ArrayList<>();
    private final List<Part> parts = new ArrayList<>();
    private int date;
    private long openingSequence;
    private List<TrialBalanceRecord> opening = List.of();
    private int partNumber;

    /**
     * Begins with the time before the first day-cut.
     *
     * @param partRows rows of all tables after which files are written
     */
    Stage(final Duck duck, final ParquetFolder folder, final int partRows) throws IOException {
        this.duck = duck;
        this.folder = folder;
        this.partRows = partRows;
        folder.deleteWork();
        for (final Table table : Table.values()) {
            rows.put(table, new Rows(table));
            if (table.summed != null) {
                dated.add(rows.get(table));
            }
        }
    }

    Rows rows(final Table table) {
        return rows.get(table);
    }

    /** Begins the book date after a day-cut. */
    void open(final DayCutEvent cut) {
        date = cut.bookDate();
        openingSequence = cut.sequence();
        opening = cut.totals();
    }

    void writeIfFull() throws SQLException, IOException {
        long count = 0;
        for (final Rows table : dated) {
            count += table.count();
        }
        if (count >= partRows || rows(Table.DECLINES).ledgers().size() > MOST_LEDGERS) {
            writeParts();
        }
    }

    /**
     * Ends the book date, and moves its files into the folder.
     *
     * @param cut null = the date is still open
     */
    Day complete(final DayCutEvent cut) throws SQLException, IOException {
        writeParts();
        if (cut != null) {
            requireSums(cut.totals());
        }
        for (final Part part : parts) {
            rows(Table.TOTALS).begin().number(part.ledger()).text(part.table().text()).text(part.file()).number(part.rows())
                .number(part.total()).number(part.bytes()).text(part.sha256()).end();
        }
        final Day day = new Day(date, openingSequence, cut == null ? 0 : cut.sequence(), cut == null ? 0 : cut.timestamp());
        rows(Table.BOOK_DATES).begin().number(ParquetFolder.FORMAT).flag(day.isClosed()).number(openingSequence)
            .numberIf(day.isClosed(), day.closingSequence()).time(day.closingTimestamp()).end();
        folder.deleteParts(date);
        for (final Part part : parts) {
            folder.accept(part.file());
        }
        writeWhole(Table.TOTALS);
        writeWhole(Table.BOOK_DATES);
        parts.clear();
        partNumber = 0;
        return day;
    }

    /** Writes the one file of a table, or of its current book date, and moves it into the folder. */
    void writeWhole(final Table table) throws IOException {
        final String file = ParquetFolder.file(table, 0, date, 0);
        rows(table).write(folder.work().resolve(file));
        folder.accept(file);
    }

    private void writeParts() throws SQLException, IOException {
        for (final Table table : Table.values()) {
            final Rows waiting = rows(table);
            if (table.summed == null || waiting.count() == 0) {
                continue;
            }
            long written = 0;
            for (final long ledger : waiting.ledgers()) {
                final String file = ParquetFolder.file(table, ledger, date, partNumber);
                waiting.write(ledger, folder.work().resolve(file));
                parts.add(Part.read(duck, table, ledger, folder.work(), file));
                written += parts.get(parts.size() - 1).rows();
            }
            if (written != waiting.count()) {
                throw new IllegalStateException("the files of " + table.text() + " have " + written + " of " + waiting.count() + " rows");
            }
            waiting.clear();
        }
        partNumber++;
    }

    /** The files were read back. In each ledger they must explain the whole change of the trial balance. */
    private void requireSums(final List<TrialBalanceRecord> closing) {
        requireSum(Table.POSTINGS, opening, closing, TrialBalanceRecord::debitsPosted);
        requireSum(Table.HOLD_CHANGES, opening, closing, TrialBalanceRecord::debitsPending);
        requireSum(Table.CLOSING_BALANCES, List.of(), closing, TrialBalanceRecord::debitsPosted);
    }

    private void requireSum(
        final Table table, final List<TrialBalanceRecord> before, final List<TrialBalanceRecord> after,
        final Function<TrialBalanceRecord, BigInteger> balance) {
        final Map<Long, BigInteger> rest = new TreeMap<>();
        after.forEach(sums -> rest.merge(Integer.toUnsignedLong(sums.ledger()), balance.apply(sums), BigInteger::add));
        before.forEach(sums -> rest.merge(Integer.toUnsignedLong(sums.ledger()), balance.apply(sums).negate(), BigInteger::add));
        parts.stream().filter(part -> part.table() == table)
            .forEach(part -> rest.merge(part.ledger(), part.total().negate(), BigInteger::add));
        if (rest.values().stream().anyMatch(sum -> sum.signum() != 0)) {
            throw new IllegalStateException("book date " + Day.text(date) + ": the files of " + table.text()
                + " differ from the trial balance, by ledger: " + rest);
        }
    }

    @Override
    public void close() throws IOException {
        folder.deleteWork();
    }
}
