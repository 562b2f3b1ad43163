package io.suanpan.history.index;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.filters.ReadBuffer;
import io.suanpan.history.pace.Steps;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.agrona.BufferUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writer of an index: adds new rows, fills holes, and merges. The indexer's thread.
 *
 * <p>It keeps one rule: if a row is in a section that a floor skips, then all marks that cover the row have its number. Keys and marks can
 * come from different scans, and a number can get lost between these. So a scan checks each row against the files that exist.
 */
public final class IndexWriter implements AutoCloseable {
    /** A table of marks is written when that costs no more for each new row; a small one after each scan. */
    private static final int MARK_BYTES_A_ROW = 4;
    /** The largest table has 262,144 series with a mark of their own. */
    private static final int MOST_MARK_BYTES = 64 << 20;
    /** Rows that may be merged for each one of the largest scan, before the next scan. */
    private static final int MERGED_A_ROW = 64;
    /** Free space that a merge leaves to the journal, as a multiple of its inputs. */
    private static final int SPARE = 4;
    private static final int BUFFER_BYTES = 1 << 18;

    private final OldIds index;
    private final IndexShape shape;
    private final Rows rows;
    private final Steps steps;
    private final NewKeys keys;
    private final MarkTable[] tables = new MarkTable[Series.KINDS];
    private final Series series = new Series();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final ReadBuffer reads = new ReadBuffer(buffer);
    private final KeyFileWriter files = new KeyFileWriter(reads);
    /** Rows that cannot be read: their last ordinal, by the one before their first. They stay a hole. */
    private final TreeMap<Long, Long> unreadable = new TreeMap<>();

    // The current scan.
    private long after;
    /** Last row that it has passed; -1 = none is under way. */
    private long scanned = -1;
    /** False if it has met rows that cannot be read. */
    private boolean isRead;
    /** Tables that have all numbers before it, and so get all of its own. */
    private List<MarkTable> growing = List.of();
    private boolean hasOlderKeys;
    private boolean contradictsKeys;
    private boolean hasAllAttempts;

    /** Source of rows. */
    public interface Rows {
        /** Last row that can be scanned now. */
        long last();

        /** Passes the rows above one ordinal up to another to {@link #onNumber} and {@link #onRow}. False = some cannot be read. */
        boolean scan(long after, long last, IndexWriter target);
    }

    /**
     * Continues with the newest marks.
     *
     * @param steps     may throw an exception, which ends the work
     * @param markBytes most heap of each table of marks
     */
    public IndexWriter(final OldIds index, final Rows rows, final Steps steps, final long markBytes) throws IOException {
        this.index = index;
        this.shape = index.shape;
        this.rows = rows;
        this.steps = steps;
        DurableFiles.createDirectories(index.directory);
        keys = new NewKeys(shape, index.salt);
        for (int kind = 0; kind < tables.length; kind++) {
            final MarkFile[] stored = index.layers().marks[kind];
            tables[kind] = new MarkTable(Math.min(markBytes, MOST_MARK_BYTES));
            int newest = stored.length - 1;
            while (newest >= 0 && !tables[kind].load(stored[newest], reads)) {
                newest--;
            }
        }
    }

    /** Does some work for a history with the rows above an ordinal. Returns false if there was none. */
    public boolean work(final long firstAfter) throws IOException {
        final long nowNs = System.nanoTime();
        index.layers().files.forEach(file -> file.repeatFailedRead(nowNs));
        if (firstAfter != index.layers().after || hasDamage()) {
            index.replace(index.layers().files, firstAfter);
        }
        final boolean hasRepeated = scanAgain();
        final boolean hasScanned = scan(readableFrom(index.layers().last), shape.wholeUpTo(rows.last()));
        final Steps between = hasRepeated ? steps : this::scanAhead; // the next repair would discard that scan
        between.between();
        return merge(between) || hasRepeated || hasScanned;
    }

    /**
     * Takes the number from which the id of a row follows, from the start of a buffer.
     *
     * @param scope {@linkplain IdHash#ofScope hash} of its scope
     * @return false = it cannot count as marked
     */
    public boolean onNumber(final UnsafeBuffer text, final long scope, final long ordinal) {
        boolean isMarked = true;
        series.takeInScope(text, 0, scope);
        for (int kind = 0; kind < tables.length; kind++) {
            if (tables[kind].last >= after && series.turnTo(kind)) {
                tables[kind].add(series);
                final MarkFile[] stored = index.layers().marks[kind];
                for (int i = stored.length - 1; i >= 0 && stored[i].name.last() >= ordinal; i--) {
                    isMarked &= stored[i].has(series, reads);
                }
            }
        }
        return isMarked;
    }

    /** Returns true if each attempt of an order so far is marked. One that is written again is then marked too. */
    public boolean hasAllAttempts() {
        return hasAllAttempts;
    }

    /** Takes a row. One row of an era is enough for a family of orders. */
    public void onRow(final Section section, final long hi, final long lo, final long ordinal) {
        keys.add(section, hi, lo, ordinal);
        hasAllAttempts &= section != Section.UNMARKED_ORDERS;
        if (hasOlderKeys && (section == Section.UNMARKED_ORDERS || section == Section.MAYBE_UNSCOPED)) {
            try (IndexSearch search = index.search()) {
                contradictsKeys |= search.newest(section, hi, lo, 0, ordinal, IndexSearch.Effort.EXACT) != ordinal || search.hasFailed;
            }
        }
    }

    /** Memory for reads, which other work of this thread may use between two calls of {@link #work}. */
    public ReadBuffer reads() {
        return reads;
    }

    @Override
    public void close() {
        keys.close();
        BufferUtil.free(buffer);
    }

    private boolean hasDamage() {
        return index.layers().files.stream().anyMatch(file -> file.isDamaged);
    }

    /** Scans the first rows that a chain or a table of marks lacks. */
    private boolean scanAgain() throws IOException {
        final Layers layers = index.layers();
        long first = layers.last;
        for (final MarkTable table : tables) {
            table.last = readableFrom(Math.max(table.last, layers.after));
            first = Math.min(first, table.last);
        }
        for (final Layers.Hole hole : layers.holes.keySet()) {
            if (readableFrom(hole.after()) < hole.last()) {
                first = Math.min(first, readableFrom(hole.after()));
            }
        }
        return scan(first, layers.last);
    }

    private long readableFrom(final long ordinal) {
        final Map.Entry<Long, Long> skipped = unreadable.floorEntry(ordinal);
        return skipped == null || skipped.getValue() <= ordinal ? ordinal : readableFrom(skipped.getValue());
    }

    private boolean scan(final long from, final long most) throws IOException {
        final long last = Math.min(Math.min(most, shape.wholeUpTo(from + shape.scanRows())),
            Objects.requireNonNullElse(unreadable.higherKey(from), most));
        if (last <= from) {
            return false;
        }
        advance(from, last);
        scanned = -1;
        if (contradictsKeys || (hasOlderKeys && !isRead)) {
            index.replace(index.layers().files.stream()
                .filter(file -> file instanceof MarkFile || file.name.last() <= from || file.name.after() >= last).toList(),
                index.layers().after);
        }
        if (!isRead) {
            unreadable.put(from, last);
            return true;
        }
        growing.forEach(table -> table.last = Math.max(table.last, last));
        for (int kind = 0; kind < tables.length; kind++) {
            writeMarks(kind, last);
        }
        final Layers layers = index.layers();
        if (last > layers.last || layers.holes.keySet().stream().anyMatch(hole -> hole.after() < last && hole.last() > from)) {
            final KeyFile file = writeKeys(index.name(IndexName.KEYS, from, last, 0, 0), List.of(keys), steps);
            layers.keyFiles().filter(before -> before.name.last() == from).forEach(before -> FilterCache.inherit(before, file));
        }
        return true;
    }

    /** Scans the new rows of an unfinished era, while they and their numbers are in memory. It is a step of each merge too. */
    private void scanAhead() {
        steps.between();
        final long from = readableFrom(index.layers().last);
        final long last = Math.min(rows.last(), shape.wholeUpTo(from) + shape.eraRows());
        if (last > from) {
            advance(from, last);
        }
    }

    /** Passes on the rows above one ordinal up to another. It continues the current scan if that has begun there. */
    private void advance(final long from, final long last) {
        if (scanned < 0 || from != after || scanned > last) {
            begin(from, last);
        }
        isRead = isRead && (scanned == last || rows.scan(scanned, last, this));
        scanned = last;
    }

    private void begin(final long from, final long last) {
        after = from;
        scanned = from;
        isRead = true;
        growing = Arrays.stream(tables).filter(table -> table.last >= from).toList();
        hasOlderKeys = from < index.layers().last && growing.stream().anyMatch(table -> table.last < last);
        contradictsKeys = false;
        hasAllAttempts = index.layers().after == 0 && unreadable.isEmpty()
            && !List.of(index.layers().sections).contains(Section.UNMARKED_ORDERS); // with a hole, it has all sections
        keys.clear();
    }

    private void writeMarks(final int kind, final long last) throws IOException {
        final MarkTable table = tables[kind];
        final MarkFile[] stored = index.layers().marks[kind];
        final long unstored = last - (stored.length == 0 ? 0 : stored[stored.length - 1].name.last());
        table.flush();
        final long dueRows = table.isEmpty() ? shape.scanRows() : Math.max(1, (table.bytes() - MarkFile.SMALL_BYTES) / MARK_BYTES_A_ROW);
        if (table.last == last && unstored >= dueRows) {
            final IndexName name = index.name(kind, index.layers().after, last, table.bits(), table.isFull() ? 1 : 0);
            try (IndexOutput output = create(name, steps)) {
                table.write(output);
                output.finish();
                ((MarkFile) index.add(output.name)).slots.isNeeded = stored.length > 0 && stored[stored.length - 1].slots.isNeeded;
            }
        }
    }

    private boolean merge(final Steps between) throws IOException {
        long merged = 0;
        while (merged < (long) MERGED_A_ROW * shape.scanRows()) {
            final KeyMerge merge = KeyMerge.next(index.layers(), shape);
            if (merge == null) {
                break;
            }
            if (index.directory.toFile().getUsableSpace() < SPARE * merge.inputs().stream().mapToLong(IndexFile::bytes).sum()) {
                throw new IOException("the disk is almost full");
            }
            final int bits = merge.bits(shape);
            try {
                final int part = (int) (merge.key() >>> (Section.KEY_BITS - bits));
                FilterCache.inherit(merge.inputs().get(0),
                    writeKeys(index.name(IndexName.KEYS, merge.after(), merge.last(), bits, part), merge.inputs(), between));
            } catch (final IOException e) {
                if (hasDamage()) {
                    return true;
                }
                throw e;
            }
            merged += 1 + (merge.rows() >> bits);
            if (shape.wholeUpTo(rows.last()) == index.layers().last + shape.eraRows()) {
                break; // the rows behind that era are still in memory
            }
        }
        return merged > 0;
    }

    private KeyFile writeKeys(final IndexName name, final List<? extends KeySource> sources, final Steps between) throws IOException {
        try (IndexOutput output = create(name, between)) {
            files.write(output, sources);
            output.finish();
        }
        return (KeyFile) index.add(name);
    }

    private IndexOutput create(final IndexName name, final Steps between) throws IOException {
        return new IndexOutput(index.directory, name, name.seed(index.salt, shape), buffer, between);
    }
}
