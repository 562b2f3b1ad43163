package io.suanpan.journal.file;

import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.entry.EntryChain;
import io.suanpan.journal.entry.EntryLayout;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.entry.Parameters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;

/**
 * Walks through all entries of a journal in order, and checks the bytes, link, sequence and timestamp of each. Stops at
 * the first fault, or at the end of the published entries. It may begin with any file, because the preamble of the
 * first file describes the state before it.
 */
public final class JournalWalk implements AutoCloseable {
    private final List<JournalFile> files;
    private final DocumentScanner scanner;
    private final long firstNeeded;
    private final EntryOrder order = new EntryOrder();
    private final EntryView view = new EntryView();
    private SortedMap<String, String> parameters;
    private JournalPoint begin;
    private JournalPlace beginPlace;
    private int fileIndex = -1;
    private long endSequence;
    private long previousEnd;
    private boolean previousEnded;
    private long bytesBefore;
    private long documents;
    private String fault;
    private boolean otherVersion;

    /**
     * Creates a walk.
     *
     * @param files files of the journal, oldest first. The walk begins with the first
     */
    public JournalWalk(final List<JournalFile> files) {
        this(files, Long.MIN_VALUE);
    }

    /** Creates a walk that only compares the checksums and links of the entries before a sequence. */
    public JournalWalk(final List<JournalFile> files, final long firstNeeded) {
        this(files, Window.Source.one(DocumentScanner.WINDOW_BYTES), firstNeeded);
    }

    /** Creates a walk with windows that the caller manages. */
    JournalWalk(final List<JournalFile> files, final Window.Source windows, final long firstNeeded) {
        this.firstNeeded = firstNeeded;
        this.files = new ArrayList<>(files);
        scanner = new DocumentScanner(windows);
    }

    /** Moves to the next entry of commands; false = the end, or a fault. */
    public boolean next() {
        while (fault == null) {
            if (fileIndex >= 0 && order.nextSequence() != endSequence && scanner.next()) {
                if (take()) {
                    return true;
                }
            } else if (!nextFile()) {
                return false;
            }
        }
        return false;
    }

    /** Lets a walk that has stopped look again at the same place, because a node may have written meanwhile. */
    public void resume() {
        if (fileIndex >= 0 && !JournalFile.isArchived(files.get(fileIndex).path())) {
            scanner.resume(fault != null && scanner.stop() == DocumentScanner.Stop.NONE);
            fault = null;
        }
    }

    /** Adds a file that the node has begun after the others. Call {@link #resume} next. */
    public void add(final JournalFile file) {
        files.add(file);
    }

    /** Whether the fault is only that the last document of the newest file is not published yet. */
    public boolean isUnfinished() {
        return fileIndex == files.size() - 1 && scanner.isUnfinished();
    }

    private boolean nextFile() {
        fault = fileIndex < 0 ? null : scanner.fault();
        if (fault != null || fileIndex == files.size() - 1) {
            return false;
        }
        if (fileIndex >= 0 && scanner.documents() == 0) {
            fault = "the file is empty, but another file follows";
            return false;
        }
        previousEnd = fileIndex < 0 ? 0 : scanner.position();
        previousEnded = ended();
        bytesBefore += previousEnd;
        scanner.open(files.get(++fileIndex));
        endSequence = files.get(fileIndex).endSequence();
        return true;
    }

    /** Checks the scanner's document and moves the order past it. Returns whether it is an entry of commands. */
    private boolean take() {
        final int entry = scanner.offset() + EntryLayout.LEAD_BYTES;
        final int length = scanner.length() - EntryLayout.LEAD_BYTES;
        final Window window = scanner.window();
        fault = window.check.fault(entry, length, firstNeeded);
        otherVersion = window.check.otherVersion();
        if (fault != null) {
            return false;
        }
        view.wrap(window.buffer, entry);
        if (window.buffer.getInt(scanner.offset()) != 0 || view.bytes() != length) {
            fault = "the lengths of a document and its entry differ";
        } else if ((view.kind() == EntryLayout.PREAMBLE) != (scanner.documents() == 1)) {
            fault = "the parameters must be at the beginning of a file, and only there";
        } else if (view.kind() == EntryLayout.PREAMBLE) {
            takePreamble(entry);
        } else {
            fault = order.fault(view);
        }
        if (fault != null || view.kind() == EntryLayout.PREAMBLE) {
            return false;
        }
        documents++;
        order.advance(window.memory, entry, view);
        return true;
    }

    private void takePreamble(final int entry) {
        final byte[] found = new byte[view.payloadBytes()];
        scanner.window().buffer.getBytes(entry + EntryLayout.HEADER_BYTES, found);
        final SortedMap<String, String> decoded = Parameters.decode(found);
        if (parameters == null) {
            parameters = decoded;
            begin = view.firstSequence() > 1
                ? new JournalPoint(view.firstSequence(), view.timestamp(), view.chain())
                : new JournalPoint(1, 0, EntryChain.first(Parameters.encode(decoded)));
            order.begin(begin);
            beginPlace = entryPlace();
        } else if (!parameters.equals(decoded) && !FormatOneParameters.migrated(parameters).equals(decoded)) {
            fault = "the parameters differ from those of the previous file";
            return;
        }
        fault = order.fault(view);
    }

    /** The entry that {@link #next()} found, valid until the next step. */
    public EntryView entry() {
        return view;
    }

    /** Stores the place of the entry that {@link #next()} found in its window. */
    void noteEntry() {
        final Window window = scanner.window();
        if (window.entries == 0) {
            window.file = files.get(fileIndex).path();
            window.start = scanner.windowStart();
            window.bytesBefore = bytesBefore;
            window.firstDocument = scanner.documents() - 1;
        }
        if (window.entries == window.offsets.length) {
            window.offsets = Arrays.copyOf(window.offsets, 2 * window.entries);
        }
        window.offsets[window.entries++] = scanner.offset() + EntryLayout.LEAD_BYTES;
    }

    /** Current window; null before the first read. */
    Window window() {
        return scanner.window();
    }

    /** Sequence, timestamp and link that the next entry must have. */
    public EntryOrder order() {
        return order;
    }

    /** Fault at which the walk stopped; null = the journal has ended normally. */
    public String fault() {
        return fault;
    }

    /** Whether the fault is an entry of another version, which must not be cut off; false = another fault, or none. */
    public boolean otherVersion() {
        return otherVersion;
    }

    /** Place of the faulty document, or of the next one. */
    public JournalPlace place() {
        final Path file = fileIndex < 0 ? null : files.get(fileIndex).path();
        final boolean inDocument = fault != null && scanner.stop() == DocumentScanner.Stop.NONE;
        final long document = inDocument ? scanner.documents() - 1 : scanner.documents();
        return new JournalPlace(file, document, inDocument ? scanner.documentPosition() : scanner.position(), order.nextSequence());
    }

    /** Place of the document with the entry that {@link #next()} found. */
    public JournalPlace entryPlace() {
        return new JournalPlace(files.get(fileIndex).path(), scanner.documents() - 1, scanner.documentPosition(), view.firstSequence());
    }

    /** Whether Chronicle marked the end of the current file; true = nothing may be appended to it. */
    public boolean ended() {
        return scanner.stop() == DocumentScanner.Stop.ENDED;
    }

    /** End of the previous file's documents, a byte offset in it. */
    public long previousEnd() {
        return previousEnd;
    }

    /** Whether Chronicle marked the end of the previous file; true = it was closed normally. */
    public boolean previousEnded() {
        return previousEnded;
    }

    /** Point in the first preamble, where the walk begins; null before it. */
    public JournalPoint begin() {
        return begin;
    }

    /** Place of the first preamble; null before it. */
    public JournalPlace beginPlace() {
        return beginPlace;
    }

    /** Parameters in the first preamble, read-only; null before it. */
    public SortedMap<String, String> parameters() {
        return parameters;
    }

    /** Entries of commands so far. */
    public long documents() {
        return documents;
    }

    /** Documents of any kind in the newest file so far; 0 = there is not even a preamble. */
    public long documentsInFile() {
        return scanner.documents();
    }

    /** Bytes of documents so far, without reserved space. */
    public long bytes() {
        return bytesBefore + scanner.position();
    }

    @Override
    public void close() {
        scanner.close();
    }
}
