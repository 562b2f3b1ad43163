package io.suanpan.journal.ring;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.entry.Checksums;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryCheck;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.DocumentScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Entries in the commit ring that Chronicle may not have.
 *
 * <p>Each record of the last generation that reaches beyond "Chronicle synced through" must be whole and follow the
 * record before it. Only the very last record may be torn: its fsync never returned, so nobody received an answer.
 * Anything else is damage, or an entry of another version.
 */
public final class RingScan {
    /** Name of the ring in messages. */
    public static final String TEXT = "the commit ring";

    private final Path file;
    private final long syncedThrough;
    private final List<Placed> records;
    private final ByteBuffer memory;
    private final UnsafeBuffer buffer;
    private final EntryView view = new EntryView();

    /** Record with a valid header. */
    private record Placed(long offset, long first, long last, long synced, int length) {}

    private RingScan(final Path file, final RingHeader header, final List<Placed> found) {
        this.file = file;
        syncedThrough = found.stream().mapToLong(Placed::synced).reduce(header.base(), Math::max);
        records = new ArrayList<>(found.stream().filter(record -> record.last > syncedThrough)
            .sorted(Comparator.comparingLong(Placed::first)).toList());
        final int longest = records.stream().mapToInt(Placed::length).max().orElse(0);
        memory = ByteBuffer.allocateDirect(longest).order(ByteOrder.LITTLE_ENDIAN);
        buffer = new UnsafeBuffer(memory);
    }

    /**
     * Reads a commit ring.
     *
     * @param file file of the ring
     * @return contents of the ring; null = there is no ring
     * @throws DamagedJournalException if an answered entry is missing
     */
    public static RingScan of(final Path file) {
        if (!FileLookup.exists(file)) {
            return null;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            final RingHeader header = RingHeader.read(channel);
            if (header == null) {
                throw new DamagedJournalException(new JournalPlace(file, 0, 0, 0), "the commit ring has no readable header");
            }
            final long bytes = RingLayout.RING_START + header.ringBytes();
            if (channel.size() < bytes) {
                throw new DamagedJournalException(new JournalPlace(file, 0, channel.size(), 0),
                    "the commit ring ends here instead of after " + bytes + " bytes: the missing part may contain acknowledged commands");
            }
            final RingScan scan = new RingScan(file, header, headers(channel, header));
            scan.checkRecords(channel);
            return scan;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the commit ring " + file, e);
        }
    }

    private static List<Placed> headers(final FileChannel channel, final RingHeader ring) throws IOException {
        final List<Placed> found = new ArrayList<>();
        final ByteBuffer window = ByteBuffer.allocateDirect(1 << 20).order(ByteOrder.LITTLE_ENDIAN);
        final Checksums crc = new Checksums(window);
        final long end = RingLayout.RING_START + ring.ringBytes();
        for (long start = RingLayout.RING_START; start < end; start += window.capacity()) {
            final int length = (int) Math.min(DocumentScanner.read(channel, start, window), end - start);
            window.clear();
            for (int i = 0; i + RingLayout.HEADER_BYTES <= length; i += RingLayout.BLOCK_BYTES) {
                if (window.getInt(i + RingLayout.MAGIC_OFFSET) == RingLayout.RECORD_MAGIC
                    && window.getLong(i + RingLayout.NONCE_OFFSET) == ring.nonce()
                    && window.getInt(i + RingLayout.CRC_OFFSET) == RingLayout.seal(crc, i)) {
                    found.add(new Placed(start + i, window.getLong(i + RingLayout.FIRST_OFFSET),
                        window.getLong(i + RingLayout.LAST_OFFSET), window.getLong(i + RingLayout.SYNCED_OFFSET),
                        (int) window.getLong(i + RingLayout.LENGTH_OFFSET)));
                }
            }
        }
        return found;
    }

    private void checkRecords(final FileChannel channel) throws IOException {
        long next = syncedThrough + 1;
        for (int i = 0; i < records.size(); i++) {
            final Placed record = records.get(i);
            if (record.first > next) {
                throw damaged(record, next, "records are missing before sequence " + record.first);
            }
            final String fault = load(channel, record);
            if (fault != null && i == records.size() - 1) {
                records.remove(i);
            } else if (fault != null) {
                throw damaged(record, record.first, fault);
            }
            next = record.last + 1;
        }
    }

    private DamagedJournalException damaged(final Placed record, final long sequence, final String fault) {
        return new DamagedJournalException(new JournalPlace(file, 0, record.offset, sequence), "commit ring: " + fault);
    }

    private String load(final FileChannel channel, final Placed record) throws IOException {
        memory.clear().limit(record.length);
        while (memory.hasRemaining()
            && channel.read(memory, record.offset + RingLayout.HEADER_BYTES + memory.position()) > 0) {
            // until the record is complete or the file ends
        }
        final int length = memory.position();
        memory.clear();
        final EntryCheck check = new EntryCheck(memory);
        long next = record.first;
        for (int offset = 0; offset < record.length; offset += view.bytes()) {
            final String fault = check.fault(offset, length - offset);
            if (check.otherVersion()) {
                throw DamagedJournalException.otherVersion(new JournalPlace(file, 0, record.offset, next), fault);
            }
            if (fault != null) {
                return fault;
            }
            view.wrap(buffer, offset);
            if (view.firstSequence() != next) {
                return "the entries of a record are not in sequence";
            }
            next = view.lastSequence() + 1;
        }
        return next == record.last + 1 ? null : "entries of a record are missing";
    }

    /** Last sequence that Chronicle had certainly synced. */
    public long syncedThrough() {
        return syncedThrough;
    }

    /** Last sequence in the ring; {@link #syncedThrough()} if it has nothing newer. */
    public long lastSequence() {
        return records.isEmpty() ? syncedThrough : records.get(records.size() - 1).last;
    }

    /**
     * Hands over every entry from a sequence on.
     *
     * @param from    first sequence that is wanted
     * @param handler takes each entry
     */
    public void forEachFrom(final long from, final RingEntryHandler handler) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            for (final Placed record : records) {
                if (record.last >= from) {
                    handOver(channel, record, from, handler);
                }
            }
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read the commit ring " + file, e);
        }
    }

    /**
     * Hands over the entries that a journal lacks, and moves its end past each.
     *
     * @param end     end of the journal
     * @param handler takes each entry, before the end moves
     * @throws DamagedJournalException if the entries belong to another journal
     */
    public void continueJournal(final EntryOrder end, final RingEntryHandler handler) {
        forEachFrom(end.nextSequence(), (bytes, entries, offset, entry) -> {
            final String fault = end.fault(entry);
            if (fault != null) {
                throw foreign(end, fault);
            }
            handler.onEntry(bytes, entries, offset, entry);
            end.advance(bytes, offset, entry);
        });
        if (end.nextSequence() <= lastSequence()) {
            throw foreign(end, "no entry begins at sequence " + end.nextSequence());
        }
    }

    private DamagedJournalException foreign(final EntryOrder end, final String fault) {
        return new DamagedJournalException(new JournalPlace(file, 0, 0, end.nextSequence()),
            "commit ring does not continue the journal: " + fault);
    }

    private void handOver(final FileChannel channel, final Placed record, final long from, final RingEntryHandler handler)
        throws IOException {
        final String fault = load(channel, record);
        if (fault != null) {
            throw damaged(record, record.first, fault);
        }
        int offset = 0;
        while (offset < record.length) {
            view.wrap(buffer, offset);
            final int length = view.bytes();
            if (view.firstSequence() >= from) {
                handler.onEntry(memory, buffer, offset, view);
            }
            offset += length;
        }
    }
}
