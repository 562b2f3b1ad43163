package io.suanpan.backoffice.export;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import java.io.IOException;

/** Range of the journal to export, by book date or by time. Used for one export. */
public abstract sealed class Selection {
    private Selection() {}

    /** Selects the postings of a book date, given as an epoch day; 0 = before the first day-cut. */
    public static Selection ofBookDate(final int epochDay) {
        return new OfBookDate(epochDay);
    }

    /** Selects the postings between two times, both inclusive, in nanoseconds since 1970. */
    public static Selection ofTime(final long fromNs, final long toNs) {
        return new OfTime(fromNs, toNs);
    }

    /** Returns true if a snapshot has no selected posting. */
    abstract boolean follows(SnapshotCatalog catalog, CatalogEntry snapshot);

    /** Notes the book date at which the replay begins. */
    void onStart(final int bookDate) {}

    /** Reads an entry before its commands are applied. Returns false if neither it nor an earlier one has a selected posting. */
    abstract boolean onEntry(FrameWindow frames);

    abstract boolean includes(Posting posting);

    /** Whether no later posting can belong to the selection. */
    abstract boolean isOver(int bookDate, long timestamp);

    /** Throws an exception if the replay ended at this book date and never reached the requested range. */
    void requireSeen(final int bookDate) {}

    abstract void describe(LineWriter footer) throws IOException;

    private static final class OfBookDate extends Selection {
        private static final int DAY_CUT = Operation.DAY_CUT.number();

        private final int date;
        private boolean named;

        OfBookDate(final int date) {
            this.date = date;
        }

        @Override
        boolean follows(final SnapshotCatalog catalog, final CatalogEntry snapshot) {
            final int bookDate = snapshot.header().facts().bookDate();
            return bookDate < date || (bookDate == date && ReplayStarts.endsWithDayCut(catalog, snapshot));
        }

        @Override
        void onStart(final int bookDate) {
            named = bookDate == date;
        }

        @Override
        boolean onEntry(final FrameWindow frames) {
            for (int i = 0; i < frames.count() && !named; i++) {
                named = CommandFrame.operation(frames.buffer(), frames.offset(i)) == DAY_CUT
                    && CommandFrame.bookDate(frames.buffer(), frames.offset(i)) == date;
            }
            return named;
        }

        @Override
        boolean includes(final Posting posting) {
            return posting.bookDate() == date;
        }

        @Override
        boolean isOver(final int bookDate, final long timestamp) {
            return bookDate > date;
        }

        @Override
        void requireSeen(final int bookDate) {
            if (!named) {
                throw new BadSelectionException("book date " + PostingLine.date(date) + ": there was no day_cut that began it"
                    + (isOver(bookDate, 0) ? "" : "; the current one is " + text(bookDate)));
            }
        }

        private static String text(final int bookDate) {
            return bookDate == 0 ? "none" : PostingLine.date(bookDate);
        }

        @Override
        void describe(final LineWriter footer) throws IOException {
            footer.text("book_date", PostingLine.date(date));
        }
    }

    private static final class OfTime extends Selection {
        private final long fromNs;
        private final long toNs;

        OfTime(final long fromNs, final long toNs) {
            this.fromNs = fromNs;
            this.toNs = toNs;
        }

        @Override
        boolean follows(final SnapshotCatalog catalog, final CatalogEntry snapshot) {
            return snapshot.header().facts().timestamp() < Math.min(fromNs, toNs);
        }

        @Override
        boolean onEntry(final FrameWindow frames) {
            return CommandFrame.timestamp(frames.buffer(), frames.offset(frames.count() - 1)) >= fromNs;
        }

        @Override
        boolean includes(final Posting posting) {
            return posting.timestamp() >= fromNs && posting.timestamp() <= toNs;
        }

        @Override
        boolean isOver(final int bookDate, final long timestamp) {
            return timestamp >= toNs;
        }

        @Override
        void describe(final LineWriter footer) throws IOException {
            describe(footer, "from", fromNs, 0);
            describe(footer, "to", toNs, Long.MAX_VALUE);
        }

        private static void describe(final LineWriter footer, final String end, final long ns, final long open)
            throws IOException {
            if (ns == open) {
                footer.text(end, null);
            } else {
                footer.plain(end, ns);
            }
        }
    }
}
