package io.suanpan.analytics.tables;

import io.suanpan.analytics.parquet.Column;
import io.suanpan.analytics.parquet.ParquetFile;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.ledger.orders.OrderView;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Rows of one table on their way into files. They wait in memory, already encoded. */
final class Rows {
    private static final long NS_PER_US = 1_000;

    private final Table table;
    private final SortedMap<Long, ParquetFile> files = new TreeMap<>();
    /** File of the last row, and its ledger; null = none. */
    private ParquetFile file;
    private long ledger;
    private int column;
    private long count;

    Rows(final Table table) {
        this.table = table;
    }

    /** Rows that wait. */
    long count() {
        return count;
    }

    /** Begins a row of a table that has one file for all ledgers. */
    Rows begin() {
        return beginIn(0);
    }

    /** Begins a row with its ledger. */
    Rows begin(final int itsLedger) {
        return table.layout == Table.Layout.BY_LEDGER_AND_DATE ? beginIn(Integer.toUnsignedLong(itsLedger)) : begin().unsigned(itsLedger);
    }

    Rows number(final long value) {
        next().number(value);
        return this;
    }

    Rows number(final BigInteger value) {
        next().sum(value);
        return this;
    }

    Rows unsigned(final int value) {
        return number(Integer.toUnsignedLong(value));
    }

    Rows numberIf(final boolean isKnown, final long value) {
        return isKnown ? number(value) : none();
    }

    Rows flag(final boolean value) {
        next().flag(value);
        return this;
    }

    /** Adds a text; null or empty = none. */
    Rows text(final String value) {
        if (value == null || value.isEmpty()) {
            return none();
        }
        next().text(value);
        return this;
    }

    Rows id(final Id128 value) {
        if ((value.hi() | value.lo()) == 0) {
            return none();
        }
        final Column target = next();
        if (value.equals(target.lastValue())) {
            target.repeat();
        } else {
            target.text(value, value.toString().getBytes(StandardCharsets.ISO_8859_1));
        }
        return this;
    }

    /** Adds two columns: a time in microseconds, which every reader knows, and the exact timestamp. 0 = none. */
    Rows time(final long timestamp) {
        return timestamp == 0 ? none().none() : number(timestamp / NS_PER_US).number(timestamp);
    }

    Rows userData(final Id128 bits128, final long bits64, final int bits32) {
        return id(bits128).number(bits64).unsigned(bits32);
    }

    /** Adds two columns: the scope and the number of an order; null = none. */
    Rows order(final OrderView order) {
        return order == null ? none().none() : text(order.scope()).text(order.number());
    }

    Rows role(final Role role) {
        return role == null ? none() : text(role.text);
    }

    void end() {
        file.endRow();
        count++;
    }

    /** Ledgers of the rows that wait, in order. */
    Set<Long> ledgers() {
        return files.keySet();
    }

    /** Writes the rows of one ledger, without that column. */
    void write(final long ofLedger, final Path target) throws IOException {
        Files.createDirectories(target.getParent());
        fileOf(ofLedger).write(target);
    }

    /** Writes all rows of a table that has one file, and forgets them. */
    void write(final Path target) throws IOException {
        write(0, target);
        clear();
    }

    /** Forgets the rows that were written. */
    void clear() {
        files.clear();
        file = null;
        count = 0;
    }

    private Rows beginIn(final long ofLedger) {
        if (file == null || ledger != ofLedger) {
            file = fileOf(ofLedger);
            ledger = ofLedger;
        }
        column = 0;
        return this;
    }

    private ParquetFile fileOf(final long ofLedger) {
        return files.computeIfAbsent(ofLedger,
            first -> new ParquetFile(table.newColumns(), table.layout == Table.Layout.WHOLE ? null : "book_date"));
    }

    private Column next() {
        return file.column(column++);
    }

    private Rows none() {
        next().none();
        return this;
    }
}
