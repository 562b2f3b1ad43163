package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.parts.Buckets;
import io.suanpan.backoffice.postings.OrderName;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.past.PostingRow;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Bulk read of the merchants' postings since their last payday, in one pass over those book dates. It stores them on disk by
 * {@link MerchantChunk}, in the order of their times. Older postings come from the accounts' statements, and so do all if the node serves
 * no bulk read. Several workers can read it at once.
 */
final class MerchantRows implements Closeable {
    private static final long NONE = -1;

    private final Schedule schedule;
    private final int chunks;
    private final Buckets buckets;
    /** Chunk of each merchant that has a payday, and above it the first epoch day that it needs. */
    private final Long2LongHashMap places = new Long2LongHashMap(NONE);
    /** Time of the first posting of each epoch day. */
    private final NavigableMap<Integer, Long> beginnings = new TreeMap<>();
    /** Whether the pass begins with the first record of the books, for all merchants. */
    private boolean hasAll;
    private boolean isRead;

    /** Receiver of the rows of one merchant. The order can be null. */
    @FunctionalInterface
    interface Reader {
        void onRow(StatementRow row, OrderName order) throws IOException;
    }

    private record Receiver(Reader reader, long sinceNs) {}

    private record Delivery(Reader reader, StatementRow row, OrderName order) {}

    MerchantRows(final Schedule schedule, final long merchants, final Path directory) {
        this.schedule = schedule;
        chunks = (int) (merchants / MerchantChunk.MERCHANTS + 1);
        buckets = new Buckets(directory, chunks);
    }

    /** Makes the pass, if that is possible and worth it. */
    void load(final Books books, final DayPostings days, final MerchantList merchants) throws IOException {
        final LocalDate first = place(merchants);
        final Run run = schedule.runs.of(schedule.date);
        final DayPostings.Range range = places.isEmpty() ? null
            : DayPostings.range(books, first, run == null ? LocalDate.MAX : run.begin().bookDate());
        if (range == null || !days.hasRoomFor(range)) {
            return;
        }
        // A first run must otherwise ask each statement whether it has older rows.
        hasAll = schedule.previousNs == 0 && range.first() <= range.records();
        try {
            if (DayPostings.isWorthReading(books, range, places::containsKey)) {
                days.read(books, hasAll ? new DayPostings.Range(1, range.last(), 0, range.lastClosedDate()) : range, schedule.plan.ledger(),
                    "reading the merchants' postings", Part::new);
                isRead = true;
            }
        } catch (final IOException e) { // statements need neither a whole history nor room on the disk
            buckets.close();
        }
    }

    /** Time from which it has all rows of a merchant; the last of all times if it has none. */
    long sinceNs(final long account) {
        if (!isRead || !places.containsKey(account)) {
            return Long.MAX_VALUE;
        }
        final Map.Entry<Integer, Long> first = beginnings.ceilingEntry((int) (places.get(account) >>> Integer.SIZE));
        if (first == null) {
            return Long.MAX_VALUE;
        }
        return hasAll ? 0 : first.getValue();
    }

    /** Passes on the rows that some merchants of a chunk have from {@link #sinceNs} until the run began. */
    void read(final int chunk, final boolean isNewestFirst, final Map<Long, ? extends Reader> byAccount) throws IOException {
        final Long2ObjectHashMap<Receiver> receivers = new Long2ObjectHashMap<>();
        byAccount.forEach((account, reader) -> receivers.put(account, new Receiver(reader, sinceNs(account))));
        if (!isRead || receivers.isEmpty()) {
            return;
        }
        final Deque<Delivery> rows = new ArrayDeque<>();
        buckets.read(chunk, isNewestFirst, (bytes, start, length) -> {
            PostingRow.read(bytes, start, length, row -> {
                for (int side = 0; side < 2; side++) {
                    final long account = side == 0 ? row.debitAccountId() : row.creditAccountId();
                    final Receiver receiver = receivers.get(account);
                    if (receiver != null && row.timestampNs() >= receiver.sinceNs) {
                        rows.add(new Delivery(receiver.reader, DayPostings.statementRow(row, account), DayPostings.order(row)));
                    }
                }
            });
            while (!rows.isEmpty()) {
                final Delivery next = isNewestFirst ? rows.removeLast() : rows.removeFirst();
                next.reader.onRow(next.row, next.order);
            }
        });
    }

    @Override
    public void close() throws IOException {
        buckets.close();
    }

    /** Returns the first date that a merchant needs. */
    private LocalDate place(final MerchantList merchants) throws IOException {
        long first = schedule.date.toEpochDay();
        merchants.rewind();
        for (int chunk = 0; chunk < chunks; chunk++) {
            for (final Merchant merchant : merchants.next(MerchantChunk.MERCHANTS)) {
                if (merchant.fault() == null && schedule.cutoff(merchant.terms()) != null) {
                    final long day = Math.max(0, schedule.firstUnsettled(merchant.terms()).toEpochDay());
                    places.put(merchant.account(), day << Integer.SIZE | chunk);
                    first = Math.min(first, day);
                }
            }
        }
        return LocalDate.ofEpochDay(first);
    }

    private final class Part implements DayPostings.Reader {
        private final PostingRow.Writer[] writers = new PostingRow.Writer[chunks];
        private final Map<Integer, Long> firsts = new HashMap<>();
        private int date = -1;

        @Override
        public void onRow(final PostingRow row) {
            if (row.timestampNs() >= schedule.untilNs) {
                return;
            }
            if (row.bookDate() != date) {
                date = row.bookDate();
                firsts.put(date, row.timestampNs());
            }
            final int debited = chunkOf(row.debitAccountId());
            final int credited = chunkOf(row.creditAccountId());
            add(debited, row);
            if (credited != debited) {
                add(credited, row);
            }
        }

        @Override
        public void onEnd() throws IOException {
            firsts.forEach(beginnings::putIfAbsent);
            for (int chunk = 0; chunk < chunks; chunk++) {
                if (writers[chunk] != null) {
                    buckets.add(chunk, writers[chunk].finish(0));
                }
            }
        }

        private int chunkOf(final long account) {
            final long place = places.get(account);
            return (int) (hasAll || date >= place >>> Integer.SIZE ? place : NONE);
        }

        private void add(final int chunk, final PostingRow row) {
            if (chunk != NONE) {
                if (writers[chunk] == null) {
                    writers[chunk] = new PostingRow.Writer();
                }
                writers[chunk].add(row);
            }
        }
    }
}
