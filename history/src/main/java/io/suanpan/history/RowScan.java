package io.suanpan.history;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ids.ReferenceHasher;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.ReferenceFrames;
import io.suanpan.history.blocks.Block;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.RocksFaults;
import io.suanpan.history.blocks.RowBlock;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.index.IndexShape;
import io.suanpan.history.index.IndexWriter;
import io.suanpan.history.index.Section;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.references.ReferenceBlock;
import io.suanpan.history.runs.Catalog;
import io.suanpan.history.segments.FreshRows;
import io.suanpan.history.segments.RowFacts;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;
import org.rocksdb.RocksIterator;

/**
 * Reads rows and their order numbers forwards, and decides the {@link Section} of each row. A row counts as marked only if its id is
 * known to follow from its number. New rows and numbers are still in the memory of their writers; all others come from the disk. The
 * indexer's thread.
 */
final class RowScan implements IndexWriter.Rows {
    private static final int ROW = RecordHistory.ROW;
    /** Words of a row that decide: its id, its scope, its flags, its kind and its time. */
    private static final int WORDS = 1 << RecordTable.ID_LO | 1 << RecordTable.ID_HI
        | ((1 << (RecordTable.TIMESTAMP + 1)) - (1 << RecordTable.REFERENCE_HI));
    private static final long NEAR_MS = TimeUnit.DAYS.toMillis(1);
    private static final int BLOCKS_A_STEP = 8;

    private final ReferenceStore references;
    private final DiskReferences numbers;
    private final IndexShape shape;
    private final Steps steps;
    /** Its words have the rows of a block. */
    private final RecordTable records = new RecordTable(RowBlock.MOST_ROWS * ROW / RecordTable.ROW, 0);
    private final long[] words = records.words;
    private final RowFacts facts = new RowFacts();
    private final Consumer<RowFacts> taker = this::take;
    private final UnsafeBuffer text = new UnsafeBuffer(new byte[ReferenceFrames.MAX_BYTES + Long.BYTES]);
    private final ReferenceHasher hasher = new ReferenceHasher();
    /** One for new rows, and one for those that were written again. Both usually come in the order of their times. */
    private final ReferenceBlock[] cursors = new ReferenceBlock[2];

    private IndexWriter target;
    /** Last row that is written and does not wait for its number. */
    private long ready;
    /** Era in which a read has failed last; -1 = none. */
    private long failedEra = -1;
    /** Time of the reference whose id the hasher has. */
    private long hashedNs;

    RowScan(final DiskReferences numbers, final IndexShape shape, final Steps steps) {
        this.numbers = numbers;
        this.references = numbers.store();
        this.shape = shape;
        this.steps = steps;
    }

    @Override
    public long last() {
        final long written = references.rows().last();
        if (written > ready) {
            ready = Math.max(ready, Math.min(written, numbers.packWaiting()));
        }
        return ready;
    }

    @Override
    public boolean scan(final long after, final long last, final IndexWriter writer) {
        final Catalog catalog = references.rows().catalog();
        final FreshRows fresh = references.rows().fresh();
        target = writer;
        hashedNs = -1;
        Arrays.fill(cursors, null);
        long done = after;
        try {
            while (done < last && done >= catalog.after()) {
                final long before = done;
                final long missing = fresh.missingUpTo(done, last);
                done = missing == done ? fresh.read(done, last, facts, taker) : scanStretch(catalog.stretchOf(done + 1), done,
                    catalog.stretches().stream().mapToLong(Catalog.Stretch::after).filter(end -> end > before).reduce(missing, Math::min));
                steps.between();
            }
            return done == last;
        } catch (final DamagedHistoryException e) {
            if (after >= references.rows().catalog().after()) { // otherwise the rows were deleted for their age
                references.rows().report(e);
            }
            return false;
        } catch (final HistoryException e) {
            final boolean isRepeated = RocksFaults.isFailedRead(e.getCause()) && failedEra == shape.eraOf(done + 1);
            failedEra = shape.eraOf(done + 1);
            if (!isRepeated) { // a brief fault must leave no hole, and a lasting one must not stop the index
                throw e;
            }
            return false;
        }
    }

    private long scanStretch(final long number, final long after, final long last) {
        final BlockFiles files = references.files();
        try (RocksIterator blocks = files.blocksOf(number, after + 1)) {
            for (long next = after + 1, count = 1; next <= last; count++) {
                final Block block = files.block(blocks, number);
                final long first = block == null ? Long.MAX_VALUE : block.ordinal() - RowBlock.rows(block.bytes()) + 1;
                if (first > next) {
                    throw files.unreadable("record " + next + " is missing", null);
                }
                scanBlock(block.bytes(), first, (int) (next - first), (int) (Math.min(last, block.ordinal()) + 1 - first));
                next = block.ordinal() + 1;
                blocks.next();
                if (count % BLOCKS_A_STEP == 0) {
                    steps.between();
                }
            }
        }
        return last;
    }

    /** The fees of an order are of its family. So they are not even unpacked, unless an era begins among them. */
    private void scanBlock(final ByteBuffer block, final long first, final int from, final int to) {
        RowBlock.readFirstLegs(block, WORDS, words);
        boolean needsLegs = from > 0 || shape.eraOf(first) != shape.eraOf(first + to - 1);
        for (int place = from; place < to && !needsLegs; place++) {
            needsLegs = RowBlock.leg(block, place) == 1 && !RowFacts.isOfOrder(records, place * ROW);
        }
        if (needsLegs) {
            RowBlock.readLaterLegs(block, WORDS, words);
        }
        for (int place = from; place < to; place++) {
            if (needsLegs || RowBlock.leg(block, place) <= 1) {
                take(facts.take(records, place * ROW, first + place));
            }
        }
    }

    private void take(final RowFacts row) {
        target.onRow(sectionOf(row), row.idHi, row.idLo(), row.ordinal);
    }

    private Section sectionOf(final RowFacts row) {
        final long hi = row.idHi;
        if (row.isOfOrder()) {
            return !row.isAttempt() || markAttempt(row) ? Section.ORDERS : Section.UNMARKED_ORDERS;
        }
        if (Section.TIMED.takes(hi) && Math.abs((hi >>> Short.SIZE) - TimeUnit.NANOSECONDS.toMillis(row.timestamp)) < NEAR_MS) {
            return Section.TIMED;
        }
        return Section.MARKED.takes(hi) ? markCommand(row) : Section.ofUnknown(hi);
    }

    /** The ledger itself has derived the id from this number and scope, so it is not hashed again. */
    private boolean markAttempt(final RowFacts row) {
        if (row.isAgain() && target.hasAllAttempts()) {
            return true;
        }
        final ReferenceBlock number = referenceOf(row);
        if (number == null) {
            return false;
        }
        final boolean isOwn = number.operation() == ReferenceHasher.NOT_DERIVED ? IdHash.areOfOnePayment(number.storedHi(), row.idHi)
            : number.operation() == Operation.PAY.number() && row.scope() == 0;
        number.copyText(text.byteArray());
        return isOwn && target.onNumber(text, row.scope(), row.ordinal);
    }

    /** A caller can send any id with any reference, so the hash decides. */
    private Section markCommand(final RowFacts row) {
        final ReferenceBlock reference = referenceOf(row);
        if (reference == null || reference.operation() == ReferenceHasher.NOT_DERIVED) {
            return Section.MAYBE_UNSCOPED;
        }
        final int leg = reference.legAt(row.timestamp);
        if (leg == 1 || hashedNs != reference.firstNs()) {
            hashedNs = reference.firstNs();
            reference.copyText(text.byteArray());
            hasher.deriveFirst(text, 0, reference.operation());
        }
        if (!hasher.hasLeg(leg, row.idLo(), row.idHi)) {
            return Section.MAYBE_UNSCOPED;
        }
        if (leg > 1) {
            return Section.MARKED_LEGS;
        }
        return target.onNumber(text, 0, row.ordinal) ? Section.MARKED : Section.MAYBE_UNSCOPED;
    }

    /** Block that stands at the reference of a row; null = it has none, or that is lost. */
    private ReferenceBlock referenceOf(final RowFacts row) {
        if (!row.hasReference()) {
            return null;
        }
        final int which = row.isAgain() ? 1 : 0;
        if (cursors[which] == null || !cursors[which].moveOnTo(row.timestamp)) {
            try {
                cursors[which] = references.at(row.timestamp);
            } catch (final DamagedHistoryException e) {
                cursors[which] = null; // a search by number reports it
            }
        }
        return cursors[which];
    }
}
