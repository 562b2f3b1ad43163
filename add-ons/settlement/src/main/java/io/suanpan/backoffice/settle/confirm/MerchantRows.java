package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.parts.Buckets;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.past.PostingRow;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;

/**
 * Bulk read of the recent postings of many accounts, in one pass over those book dates. It stores them on disk by chunks of accounts, in
 * the order of their times, with the source of each credit. Older postings come from the accounts' statements, and so do all if the node
 * serves no bulk read. Several workers can read it at once.
 */
public final class MerchantRows implements Closeable {
    /** Accounts of a chunk. */
    public static final int CHUNK = 512;

    private static final long NONE = -1;

    private final int ledger;
    private final long untilNs;
    private final int chunks;
    private final Buckets buckets;
    /** Chunk of each account, and above it the first epoch day that it needs. */
    private final Long2LongHashMap places = new Long2LongHashMap(NONE);
    /** Time of the first posting of each epoch day. */
    private final NavigableMap<Integer, Long> beginnings = new TreeMap<>();
    /** True if the pass begins with the first record of the books, for all merchants. */
    private boolean hasAll;
    private boolean isRead;
    private LocalDate first = LocalDate.MAX;

    /** Receiver of the rows of one account. */
    @FunctionalInterface
    public interface Reader {
        /** Takes a row, its order or null, and the source of its credit or 0. */
        void onRow(StatementRow row, OrderName order, long origin) throws IOException;
    }

    private record Receiver(Reader reader, long sinceNs) {}

    private record Delivery(Reader reader, StatementRow row, OrderName order, long origin) {
        void pass() {
            try {
                reader.onRow(row, order, origin);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Prepares a pass. Postings from {@code untilNs} on do not count. */
    public MerchantRows(final int ledger, final long accounts, final long untilNs, final Path directory) {
        this.ledger = ledger;
        this.untilNs = untilNs;
        chunks = (int) (accounts / CHUNK + 1);
        buckets = new Buckets(directory, chunks);
    }

    /** Asks for the rows of an account from a book date on. */
    public void place(final long account, final int chunk, final LocalDate since) {
        places.put(account, Math.max(0, since.toEpochDay()) << Integer.SIZE | chunk);
        if (since.isBefore(first)) {
            first = since;
        }
    }

    /**
     * Makes the pass up to a book date, if that is possible and worth it.
     *
     * @param isFirstRun whether the readers would ask each statement for older rows
     */
    public void load(final Books books, final DayPostings days, final LocalDate last, final boolean isFirstRun) throws IOException {
        final DayPostings.Range range = places.isEmpty() ? null : DayPostings.range(books, first, last);
        if (range == null || !days.hasRoomFor(range)) {
            return;
        }
        hasAll = isFirstRun && range.first() <= range.records();
        try {
            if (DayPostings.isWorthReading(books, range, places::containsKey)) {
                days.read(books, hasAll ? new DayPostings.Range(1, range.last(), 0, range.lastClosedDate()) : range, ledger,
                    "reading the merchants' postings", Part::new);
                isRead = true;
            }
        } catch (final IOException e) { // statements need neither a whole history nor room on the disk
            buckets.close();
        }
    }

    /** Time from which it has all rows of a merchant; the last of all times if it has none. */
    public long sinceNs(final long account) {
        if (!isRead || !places.containsKey(account)) {
            return Long.MAX_VALUE;
        }
        final Map.Entry<Integer, Long> day = beginnings.ceilingEntry((int) (places.get(account) >>> Integer.SIZE));
        if (day == null) {
            return Long.MAX_VALUE;
        }
        return hasAll ? 0 : day.getValue();
    }

    /** Book date from which it has all rows of an account that it has any of. */
    LocalDate since(final long account) {
        return LocalDate.ofEpochDay(places.get(account) >>> Integer.SIZE);
    }

    /** Passes on the rows that some merchants of a chunk have from {@link #sinceNs} on. */
    public void read(final int chunk, final boolean isNewestFirst, final Map<Long, ? extends Reader> byAccount) throws IOException {
        final Long2ObjectHashMap<Receiver> receivers = new Long2ObjectHashMap<>();
        byAccount.forEach((account, reader) -> receivers.put(account, new Receiver(reader, sinceNs(account))));
        if (!isRead || receivers.isEmpty()) {
            return;
        }
        final Deque<Delivery> rows = new ArrayDeque<>();
        final Consumer<Delivery> target = isNewestFirst ? rows::add : Delivery::pass;
        buckets.read(chunk, isNewestFirst, (bytes, start, length) -> {
            final int count = ByteBuffer.wrap(bytes).getInt(start);
            final ByteBuffer origins = ByteBuffer.wrap(bytes, start + Integer.BYTES, count * Long.BYTES);
            PostingRow.read(bytes, origins.limit(), start + length - origins.limit(), row -> {
                final long origin = origins.getLong();
                for (int side = 0; side < 2; side++) {
                    final long account = side == 0 ? row.debitAccountId() : row.creditAccountId();
                    final Receiver receiver = receivers.get(account);
                    if (receiver != null && row.timestampNs() >= receiver.sinceNs) {
                        target.accept(
                            new Delivery(receiver.reader, DayPostings.statementRow(row, account), DayPostings.order(row), origin));
                    }
                }
            });
            while (!rows.isEmpty()) {
                rows.removeLast().pass();
            }
        });
    }

    @Override
    public void close() throws IOException {
        buckets.close();
    }

    private final class Part implements DayPostings.Reader {
        private final PostingRow.Writer[] writers = new PostingRow.Writer[chunks];
        private final LongArrayList[] sources = new LongArrayList[chunks];
        private final Origins origins = new Origins();
        private final Map<Integer, Long> firsts = new HashMap<>();
        private int date = -1;

        @Override
        public void onRow(final PostingRow row) {
            if (row.timestampNs() >= untilNs) {
                return;
            }
            if (row.bookDate() != date) {
                date = row.bookDate();
                firsts.put(date, row.timestampNs());
            }
            final int debited = chunkOf(row.debitAccountId());
            final int credited = chunkOf(row.creditAccountId());
            final long origin = origins.next(row);
            add(debited, row, origin);
            if (credited != debited) {
                add(credited, row, origin);
            }
        }

        @Override
        public void onEnd() throws IOException {
            firsts.forEach(beginnings::putIfAbsent);
            for (int chunk = 0; chunk < chunks; chunk++) {
                if (writers[chunk] != null) {
                    final byte[] rows = writers[chunk].finish(0);
                    final ByteBuffer record = ByteBuffer.allocate(Integer.BYTES + sources[chunk].size() * Long.BYTES + rows.length);
                    record.putInt(sources[chunk].size());
                    sources[chunk].forEachOrderedLong(record::putLong);
                    buckets.add(chunk, record.put(rows).array());
                }
            }
        }

        private int chunkOf(final long account) {
            final long place = places.get(account);
            return (int) (hasAll || date >= place >>> Integer.SIZE ? place : NONE);
        }

        private void add(final int chunk, final PostingRow row, final long origin) {
            if (chunk != NONE) {
                if (writers[chunk] == null) {
                    writers[chunk] = new PostingRow.Writer();
                    sources[chunk] = new LongArrayList();
                }
                writers[chunk].add(row);
                sources[chunk].addLong(origin);
            }
        }
    }
}
