package io.suanpan.journal;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.SparseCopy;
import io.suanpan.journal.entry.EntryCheck;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.entry.Parameters;
import io.suanpan.journal.file.CycleFiles;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalPieces;
import io.suanpan.journal.file.JournalWalk;
import io.suanpan.journal.queue.EntryAppender;
import io.suanpan.journal.queue.QueueAppender;
import io.suanpan.journal.queue.QueueRewrite;
import io.suanpan.journal.queue.QueueSettings;
import io.suanpan.journal.recovery.LastRun;
import io.suanpan.journal.recovery.TailRepair;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Journal that grows by {@linkplain JournalPieces pieces} of a cluster's journal. All members have the same entries, so any of them can
 * continue it, and the hash chain proves that it does. Each piece is synced to disk. One thread.
 */
public final class JournalCopy implements AutoCloseable {
    private final JournalContext context;
    private final QueueSettings settings;
    private final DirectoryLock lock;
    private final EntryOrder order = new EntryOrder();
    private final ByteBuffer memory = ByteBuffer.allocateDirect(JournalPieces.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    private final UnsafeBuffer buffer = new UnsafeBuffer(memory);
    private final EntryCheck check = new EntryCheck(memory);
    private final EntryView entry = new EntryView();

    /** Parameters of the newest file; null = there is none. */
    private SortedMap<String, String> parameters;
    private EntryAppender appender;

    private JournalCopy(final JournalContext context) {
        this.context = context;
        settings = context.queueSettings();
        lock = DirectoryLock.take(context.directory());
    }

    /** Locks a data directory, and repairs the end of its journal, if it has one. */
    public static JournalCopy open(final JournalContext context) {
        final JournalCopy copy = new JournalCopy(context.conclude());
        try {
            copy.recover();
            return copy;
        } catch (final RuntimeException | Error e) {
            CloseHelper.quietCloseAll(copy.appender, copy.lock);
            throw e;
        }
    }

    /** Gives an empty data directory the journal of a stopped node. Closed files are hard links, so this takes little time and space. */
    public static void link(final Path from, final Path to) throws IOException {
        final List<Path> files = CycleFiles.list(from.resolve(JournalContext.QUEUE_DIRECTORY));
        final Path queue = DurableFiles.createDirectories(to.resolve(JournalContext.QUEUE_DIRECTORY));
        final SparseCopy copy = new SparseCopy();
        for (final Path file : files) {
            if (file.equals(files.getLast())) {
                copy.file(file, queue.resolve(file.getFileName()));
            } else {
                Files.createLink(queue.resolve(file.getFileName()), file);
            }
        }
        if (FileLookup.exists(from.resolve(DirectoryLock.FILE))) { // it says whether the journal's end can have gaps
            copy.file(from.resolve(DirectoryLock.FILE), to.resolve(DirectoryLock.FILE));
        }
    }

    private void recover() {
        QueueRewrite.clear(settings.directory());
        final List<JournalFile> files = JournalFile.list(settings.directory());
        final TailRepair repair = new TailRepair(settings, files.stream().map(JournalFile::path).toList(), null,
            new LastRun(lock.powerMayHaveFailed(context.boot()), false, true, lock.syncedSequence(), lock.wasClosedCleanly()));
        try (JournalWalk walk = new JournalWalk(files.subList(JournalFile.indexOf(files, lock.syncedSequence()), files.size()))) {
            while (walk.next()) {
                // The walk checks each entry.
            }
            repair.repair(walk);
            repair.secureFrom(lock.syncedSequence());
            if (walk.parameters() != null) {
                order.begin(walk.order().point());
                append(repair.continued() ? QueueAppender.continuing(settings, repair.newest(), walk.place().offset())
                    : QueueAppender.behind(settings, repair.newest()), parametersOf(repair.newest()));
            }
        }
        sync();
    }

    /** A migrated journal begins with other parameters than it ends with. */
    private static SortedMap<String, String> parametersOf(final Path file) {
        try (JournalWalk walk = new JournalWalk(List.of(new JournalFile(file)))) {
            walk.next();
            return walk.parameters();
        }
    }

    private void append(final QueueAppender queue, final SortedMap<String, String> ofFile) {
        parameters = ofFile;
        appender = new EntryAppender(queue, Parameters.encode(ofFile), order, context.rollListener());
    }

    /** Sequence that the next command must have; 0 = the journal has no file, and can begin anywhere. */
    public long nextSequence() {
        return parameters == null ? 0 : order.nextSequence();
    }

    /**
     * Appends the undamaged beginning of a piece, if it continues this journal.
     *
     * @return the fault at which it has stopped; null = none
     */
    public String append(final byte[] piece) {
        if (piece.length <= Long.BYTES || piece.length > JournalPieces.BYTES) {
            return "a piece has " + piece.length + " bytes";
        }
        buffer.putBytes(0, piece);
        String fault = null;
        for (int at = Long.BYTES; fault == null && at < piece.length; at += entry.bytes()) {
            fault = check.fault(at, piece.length - at);
            if (fault != null) {
                break;
            }
            entry.wrap(buffer, at);
            if ((entry.kind() == EntryLayout.PREAMBLE) != (at == Long.BYTES)) {
                fault = "the parameters must be at the beginning of a piece, and only there";
            } else {
                fault = at == Long.BYTES ? takePreamble(at) : takeCommands(at);
            }
        }
        sync();
        return fault;
    }

    /** Begins a file if this is the first, or if the source has changed its parameters here. */
    private String takePreamble(final int at) {
        final byte[] text = new byte[entry.payloadBytes()];
        buffer.getBytes(at + EntryLayout.HEADER_BYTES, text);
        final SortedMap<String, String> found = Parameters.decode(text);
        if (found.equals(parameters)) {
            return null;
        }
        if (parameters == null) {
            order.begin(new JournalPoint(entry.firstSequence(), entry.timestamp(), entry.chain()));
        }
        final String fault = order.fault(entry);
        if (fault == null) {
            sync();
            CloseHelper.close(appender);
            final List<Path> files = CycleFiles.list(settings.directory());
            append(QueueAppender.behind(settings, files.isEmpty() ? null : files.getLast()), found);
        }
        return fault;
    }

    private String takeCommands(final int at) {
        final String fault = order.fault(entry);
        if (fault == null) {
            appender.append(buffer, at);
            order.advance(memory, at, entry);
        }
        return fault;
    }

    private void sync() {
        if (appender != null) {
            appender.fsync();
        }
        lock.opened(context.boot(), false, order.nextSequence() - 1);
    }

    @Override
    public void close() {
        try (lock) {
            sync();
            CloseHelper.close(appender);
            lock.cleanlyClosed(context.boot());
        }
    }
}
