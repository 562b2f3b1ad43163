package io.suanpan.backoffice.day;

import io.suanpan.backoffice.parts.Workers;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.StatementRow;
import io.suanpan.client.TrialBalance;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.engine.past.PostingScan;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.wire.FrameMemory;
import io.suanpan.engine.wire.OrderFrames;
import java.io.IOException;
import java.nio.LongBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Postings of all accounts by book dates, read forwards and on all cores. Each whole part comes from the node once, and then from a cache.
 * The node vouches for the last record of each cached part, and the trial balance for the sum of the closed dates.
 */
public final class DayPostings {
    /** Records of a part. The files of the cache have their numbers from it. */
    static final int PART = 4 * PostingScan.PAGE;

    /** A row of a statement costs about as much as so many records here. */
    private static final int RECORDS_A_ROW = 64;
    private static final int SAMPLES = 16;
    /** Bytes of about three rows. */
    private static final int ROOM_A_RECORD = 200;

    private final Path directory;
    /** Null = nothing is kept. */
    private final PartFiles files;
    private final ReconcileProgress progress;

    /** Records of some book dates, by their ordinals. The dates are epoch days. */
    public record Range(long first, long last, int firstDate, int lastClosedDate) {
        public long records() {
            return last - first + 1;
        }
    }

    /** Receiver of one part. */
    public interface Reader {
        /** Takes a row, which is valid during the call. Any thread, while others read other parts. */
        void onRow(PostingRow row);

        /** Called after its rows, and after this call for all earlier parts, on the thread that has begun the reading. */
        void onEnd() throws IOException;
    }

    /** Thrown if the rows so far must be dropped. The statements of the accounts take their place. */
    public static final class Unserved extends IOException {
        private static final long serialVersionUID = 1L;

        Unserved(final String message, final Throwable cause) {
            super(message, cause);
        }
    }

    private record Done(Reader reader, long last, long posted) {}

    /**
     * Creates the reader.
     *
     * @param directory place of the cache, which is made when it is needed; null = nothing is kept
     */
    public DayPostings(final Path directory, final ReconcileProgress progress) {
        this(directory, progress, PartFiles.LEAST_FREE);
    }

    DayPostings(final Path directory, final ReconcileProgress progress, final double leastFree) {
        this.directory = directory == null ? Path.of(System.getProperty("java.io.tmpdir")) : directory;
        this.files = directory == null ? null : new PartFiles(directory, leastFree);
        this.progress = progress;
    }

    /** The row in the statement of one of its accounts. It lacks what has happened since: a hold is open, and nothing is refunded. */
    public static StatementRow statementRow(final PostingRow row, final long account) {
        return StatementRow.of(row.statementRow(account), row.reference().isEmpty() ? null : row.reference());
    }

    /** Returns true if the channel has taken the money of a posting of an account, and a call has recorded that. */
    public static boolean isByChannel(final PostingRow row, final long account) {
        return OrderFrames.isByChannel(new TransferResultDecoder().wrap(new UnsafeBuffer(row.statementRow(account)), FrameMemory.HEADER,
            TransferResultDecoder.BLOCK_LENGTH, TransferResultDecoder.SCHEMA_VERSION));
    }

    /** Null = it has none, or that is not known. */
    public static OrderName order(final PostingRow row) {
        return row.orderNumber() == null ? null : new OrderName(row.scope(), row.orderNumber());
    }

    /** Finds the records of some dates; null = the node does not serve them to this key. */
    public static Range range(final Books books, final LocalDate first, final LocalDate last) {
        try {
            final LongBuffer found = books.read(StatementRow.areServedInBulk()) ? books.read(StatementRow.readRange(day(first), day(last)))
                : null;
            return found == null ? null : new Range(found.get(0), found.get(1), day(first), (int) Math.min(day(last), found.get(2) - 1));
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    /** Returns false if some accounts have so few of many records that their statements are cheaper. */
    public static boolean isWorthReading(final Books books, final Range range, final LongPredicate accounts) throws Unserved {
        final int enough = SAMPLES * PostingScan.PAGE / RECORDS_A_ROW;
        final int[] rows = {range.records() < (long) SAMPLES * PART ? enough : 0};
        for (int i = 0; i < SAMPLES && rows[0] < enough; i++) {
            final byte[] page = page(books, range.first + range.records() / SAMPLES * i, PostingScan.PAGE);
            PostingRow.read(page, 0, page.length,
                row -> rows[0] += accounts.test(row.debitAccountId()) || accounts.test(row.creditAccountId()) ? 1 : 0);
        }
        return rows[0] >= enough;
    }

    /** Place for temporary files of the same size as the cache. */
    public Path directory() {
        return directory;
    }

    /** Returns true if the disk stays far from full with the cache of some records, and such a file. */
    public boolean hasRoomFor(final Range range) {
        Path existing = directory.toAbsolutePath();
        while (!FileLookup.exists(existing)) {
            existing = existing.getParent();
        }
        return existing.toFile().getUsableSpace() / ROOM_A_RECORD > range.records();
    }

    /** Passes on the rows of one ledger, to a new reader for each part. */
    public void read(final Books books, final Range range, final int ledger, final String task, final Supplier<Reader> readers)
        throws IOException {
        final long firstPart = partOf(range.first);
        final long[] posted = new long[1];
        Workers.run(range.records() == 0 ? 0 : (int) (partOf(range.last) - firstPart + 1),
            part -> readPart(books, range, firstPart + part, ledger, readers.get()), done -> {
                done.reader.onEnd();
                posted[0] += done.posted;
                progress.onProgress(task, done.last - range.first + 1, done.last - range.first + 1, range.records());
            });
        final Long before = range.first == 1 ? Long.valueOf(0) : total(books, ledger, range.firstDate - 1);
        final Long after = before == null || range.lastClosedDate < range.firstDate ? null : total(books, ledger, range.lastClosedDate);
        if (after != null && after - before != posted[0]) {
            if (files != null) {
                files.deleteBefore(Long.MAX_VALUE);
            }
            throw new Unserved("the postings do not add up to the trial balance", null);
        }
    }

    /** Deletes the cache of the dates before one. If the node cannot tell their records, it deletes all. */
    public void forgetBefore(final Books books, final Supplier<LocalDate> date) throws IOException {
        if (files != null && files.exist()) {
            final Range kept = range(books, date.get(), LocalDate.MAX);
            files.deleteBefore(kept == null ? Long.MAX_VALUE : partOf(kept.first));
        }
    }

    private Done readPart(final Books books, final Range range, final long part, final int ledger, final Reader reader) throws Unserved {
        final long last = Math.min(range.last, (part + 1) * PART);
        final long[] posted = new long[1];
        for (final byte[] page : pages(books, Math.max(range.first, part * PART + 1), last)) {
            PostingRow.read(page, 0, page.length, row -> {
                if (row.ledger() == ledger) {
                    posted[0] += row.bookDate() <= range.lastClosedDate ? row.posted() : 0;
                    reader.onRow(row);
                }
            });
        }
        return new Done(reader, last, posted[0]);
    }

    private List<byte[]> pages(final Books books, final long first, final long last) throws Unserved {
        final boolean isKept = files != null && last - first + 1 == PART;
        final List<byte[]> kept = isKept ? files.read(partOf(first)) : List.of();
        if (!kept.isEmpty() && PostingRow.witness(kept.get(kept.size() - 1)) == PostingRow.witness(page(books, last, 1))) {
            return kept;
        }
        final List<byte[]> pages = new ArrayList<>();
        for (long next = first; next <= last; next += PostingScan.PAGE) {
            pages.add(page(books, next, (int) Math.min(PostingScan.PAGE, last - next + 1)));
        }
        if (isKept) {
            files.write(partOf(first), pages);
        }
        return pages;
    }

    private static byte[] page(final Books books, final long first, final int count) throws Unserved {
        try {
            return books.read(StatementRow.readInBulk(first, count));
        } catch (final IllegalArgumentException e) {
            throw new Unserved(e.getMessage(), e);
        }
    }

    /** Posted debits of a ledger at the close of a date, modulo 2^64; null = the ledger has no trial balance of it. */
    private static Long total(final Books books, final int ledger, final int date) {
        return date < 1 ? null : books.readClosed(() -> books.read(TrialBalance.at(LocalDate.ofEpochDay(date))).stream()
            .filter(sums -> sums.ledger() == ledger).mapToLong(sums -> sums.debitsPosted().longValue()).sum(), _ -> null);
    }

    private static long partOf(final long ordinal) {
        return (ordinal - 1) / PART;
    }

    private static int day(final LocalDate date) {
        return (int) Math.max(0, Math.min(Integer.MAX_VALUE, date.toEpochDay()));
    }
}
