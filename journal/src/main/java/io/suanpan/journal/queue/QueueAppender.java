package io.suanpan.journal.queue;

import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.file.DocumentScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.wire.DocumentContext;
import net.openhft.chronicle.wire.Wires;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends entries to Chronicle Queue, one document per entry. Opened on one thread, then owned by the thread that
 * appends. Allocates only when it rolls to the next file.
 */
public final class QueueAppender implements AutoCloseable {
    private static final int SMALL_ENTRY_BYTES = 16 << 10;

    private final QueueSettings settings;
    private final CycleClock clock;
    private final SingleChronicleQueue queue;
    private final ExcerptAppender appender;
    private final PageToucher toucher;
    private final CacheTrimmer trimmer;
    private final UnsafeBuffer document = new UnsafeBuffer(0, 0);
    private final UnsyncedFiles unsynced;
    private ReservedRoom room;
    private boolean fresh;
    /** Chronicle's index of the last entry; -1 = this appender has written none. */
    private long lastIndex = -1;

    private QueueAppender(final QueueSettings settings, final int cycle, final long position, final boolean fresh) {
        this.settings = settings;
        this.fresh = fresh;
        clock = new CycleClock(cycle);
        queue = ChronicleFiles.open(settings, clock);
        appender = appenderOf(queue);
        toucher = new PageToucher(queue, settings);
        unsynced = new UnsyncedFiles(settings.directory());
        trimmer = new CacheTrimmer(settings.cachedBytes(), unsynced);
        try {
            // Only after the appender was created: before that, it would wait for the header of an empty file.
            Files.deleteIfExists(settings.directory().resolve(PageToucher.SPARE));
            beginRoom(position);
        } catch (final IOException e) {
            close();
            throw new JournalFullException("journal cannot be opened: " + e.getMessage(), e);
        }
        if (!fresh) {
            work();
        }
    }

    private static ExcerptAppender appenderOf(final SingleChronicleQueue opened) {
        try {
            final ExcerptAppender made = opened.createAppender();
            made.singleThreadedCheckDisabled(true);
            return made;
        } catch (final Exception | AssertionError e) { // Chronicle throws undeclared exceptions of all kinds
            opened.close();
            throw new UnreadableQueueException(e);
        }
    }

    private void work() {
        toucher.target(clock.cycle(), room);
        if (settings.trims()) {
            trimmer.target(room);
        }
    }

    /**
     * Opens the queue to continue a file.
     *
     * @param settings settings of the queue
     * @param file     the newest
     * @param position end of its documents
     * @return the appender
     * @throws UnreadableQueueException if Chronicle cannot read its own part of the files
     */
    public static QueueAppender continuing(final QueueSettings settings, final Path file, final long position) {
        return new QueueAppender(settings, CycleClock.of(file), position, false);
    }

    /**
     * Opens the queue to begin a file. Its first entry must be a preamble.
     *
     * @param settings settings of the queue
     * @param last     the newest so far; null = none
     * @return the appender
     * @throws UnreadableQueueException if Chronicle cannot read its own part of the files
     */
    public static QueueAppender behind(final QueueSettings settings, final Path last) {
        return new QueueAppender(settings, CycleClock.after(last == null ? -1 : CycleClock.of(last)), 0, true);
    }

    /** Opens a queue to write a file again under its old name. */
    static QueueAppender rewriting(final QueueSettings settings, final Path file) {
        return new QueueAppender(settings, CycleClock.of(file), 0, true);
    }

    private void beginRoom(final long position) throws IOException {
        final long limit = settings.rollBytes() + EntryLayout.MAX_BYTES + QueueSettings.SLACK_BYTES;
        final Path file = CycleClock.file(settings.directory(), clock.cycle());
        final ReservedRoom next = new ReservedRoom(file, settings.blockBytes(), limit);
        next.begin(position);
        unsynced.add(file);
        room = next;
    }

    /**
     * Whether the next entry must be a preamble: the file is about to be created.
     *
     * @return true until the first append to it
     */
    public boolean fresh() {
        return fresh;
    }

    /** Whether the file is full, so that {@link #roll()} is needed before the next append. */
    public boolean full() {
        return room.appended() >= settings.rollBytes();
    }

    /**
     * Returns true if the next small entry lies in touched pages of the current block, and gets no place in Chronicle's index. Chronicle
     * maps a block through a channel, and keeps memory for each thread that has written to its index.
     */
    boolean appendsAtOnce() {
        final long at = room.appended();
        final long end = at + SMALL_ENTRY_BYTES;
        return !fresh && !full() && end <= room.touched() && end + QueueSettings.SLACK_BYTES <= room.reserved()
            && Math.max(0, at - SMALL_ENTRY_BYTES) / settings.blockBytes() == (at + SMALL_ENTRY_BYTES) / settings.blockBytes()
            && lastIndex >= 0 && ((lastIndex + 1) & (room.indexSpacing() - 1)) != 0;
    }

    /** Leaves the file; the next append begins another one. */
    public void roll() {
        clock.cycle(CycleClock.after(clock.cycle()));
        try {
            final Path spare = toucher.spare();
            if (spare != null) {
                Files.move(spare, CycleClock.file(settings.directory(), clock.cycle()));
                toucher.spareTaken();
            }
            beginRoom(0);
        } catch (final IOException e) {
            throw new JournalFullException("journal cannot begin its next file: " + e.getMessage(), e);
        }
        fresh = true;
    }

    /**
     * Appends one entry.
     *
     * @param source buffer with the entry
     * @param offset start of the entry
     * @param length size of the entry in bytes
     */
    public void append(final UnsafeBuffer source, final int offset, final int length) {
        unsynced.requireHealthy();
        room.await(room.appended() + length + QueueSettings.SLACK_BYTES, toucher.thread());
        final long end = write(source, offset, length);
        room.appended(end);
        lastIndex = appender.lastIndexAppended();
        if (fresh) {
            fresh = false;
            unsynced.completeBefore(room.file());
            work();
        }
    }

    /**
     * A write to a mapped page first reads it, if it has left the cache. If that read fails, compiled code skips the access, and throws
     * its error at some later time. So the entry counts only if a reader would find it: at its place, with its bytes and its length.
     */
    private long write(final UnsafeBuffer source, final int offset, final int length) {
        final int whole = EntryLayout.LEAD_BYTES + length;
        final Bytes<?> bytes;
        final long start;
        boolean written = false;
        final DocumentContext context = appender.writingDocument(false);
        try {
            bytes = context.wire().bytes();
            start = bytes.writePosition();
            require(isNextPlace(bytes, start - DocumentScanner.WORD_BYTES));
            document.wrap(bytes.addressForWrite(start), whole);
            document.putInt(0, 0);
            document.putBytes(EntryLayout.LEAD_BYTES, source, offset, length);
            require(hasCopyOf(source, offset, length));
            bytes.writePosition(start + whole);
            written = true;
        } finally {
            if (!written) {
                context.rollbackOnClose();
            }
            context.close();
        }
        require(bytes.readVolatileInt(start - DocumentScanner.WORD_BYTES) == whole);
        return start + whole;
    }

    /** True if only Chronicle's own documents lie between the last entry and a position. Nearly always there are none. */
    private boolean isNextPlace(final Bytes<?> bytes, final long position) {
        long at = BitUtil.align(room.appended(), DocumentScanner.WORD_BYTES);
        while (at < position && Wires.isReadyMetaData(bytes.readVolatileInt(at))) {
            at += DocumentScanner.WORD_BYTES + BitUtil.align(Wires.lengthOf(bytes.readVolatileInt(at)), DocumentScanner.WORD_BYTES);
        }
        return at == position;
    }

    private boolean hasCopyOf(final UnsafeBuffer source, final int offset, final int length) {
        final int last = length - Long.BYTES;
        long difference = document.getLong(EntryLayout.LEAD_BYTES + last) ^ source.getLong(offset + last);
        for (int at = 0; at < last; at += Long.BYTES) {
            difference |= document.getLong(EntryLayout.LEAD_BYTES + at) ^ source.getLong(offset + at);
        }
        return difference == 0;
    }

    private void require(final boolean isWritten) {
        if (!isWritten) {
            throw new UncheckedIOException("cannot write " + room.file(), new IOException("a page cannot be read. Check the disk"));
        }
    }

    /** The file that is written. */
    public Path file() {
        return room.file();
    }

    /** Closes the files without syncing them. */
    @Override
    public void close() {
        toucher.close();
        trimmer.close();
        unsynced.close();
        appender.close();
        queue.close();
    }

    /** Fsyncs every file that this appender may have written. Not for the hot path. */
    public void fsync() {
        unsynced.fsync();
    }

    /** Files that the next fsync writes. */
    public UnsyncedFiles unsynced() {
        return unsynced;
    }

    /** Start of the minute in which the file was begun, or a later time: milliseconds since 1970. */
    long begunAtMs() {
        return clock.currentTimeMillis();
    }
}
