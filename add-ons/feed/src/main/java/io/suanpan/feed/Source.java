package io.suanpan.feed;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.backoffice.postings.BrokenChainException;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.state.Lineage;
import io.suanpan.feed.format.Cursor;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalTail;
import io.suanpan.journal.LostPlaceException;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.cli.JournalChoice;
import io.suanpan.node.cli.VerbException;
import io.suanpan.replication.member.ClusterFiles;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Events of a data directory, entry by entry, from a start on. It refuses books that are foreign or have gone back. Single thread.
 */
final class Source implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Source.class);
    private static final long WAIT_MS = 200;
    private static final String CURE = ". Check --data. If these books are right, the receiver has events that they lack: correct it,"
        + " then use --restart (docs/integrate/feed.md)";

    private final JournalFiles files;
    private final boolean waits;

    private EventReplay replay;
    private JournalTail tail;
    private long baseSequence;
    private long baseDigest;
    private List<BookEvent> rest = List.of();
    private boolean hasWarned;

    /**
     * Creates a source that has no place yet.
     *
     * @param waits whether it waits for a member or standby that is behind its start
     */
    Source(final JournalFiles files, final boolean waits) {
        this.files = files;
        this.waits = waits;
    }

    /**
     * Loads the newest state that is not after a start.
     *
     * @param own null = the feed has no snapshots
     */
    void load(final Start start, final SavedReplays own) throws InterruptedException {
        if (start.cursor() != null) {
            requireSameBooks(start.cursor());
        }
        close();
        replay = null; // the heap has room for one ledger
        rest = List.of();
        final long first = firstSequence();
        replay = EventReplay.open(JournalChoice.states(files), own, start::follows);
        if (replay == null) {
            throw gap("the journal begins at sequence " + first + ", and there is no snapshot between that and the feed's place");
        }
        baseSequence = ledger().sequence();
        baseDigest = ledger().digest();
        tail = new JournalTail(files, baseSequence, ledger().timestamp());
    }

    /** A new node has no file yet. */
    private long firstSequence() throws InterruptedException {
        while (true) {
            final long first = JournalChoice.states(files).firstSequence();
            if (first != JournalFile.UNKNOWN) {
                return first;
            }
            if (!waits || files.list().size() > 1) {
                throw VerbException.failed(files.directory() + ": the beginning of its journal is missing or damaged", null);
            }
            pause("The journal has no entries yet");
        }
    }

    /** Replays up to a start, or on to a later cursor. Returns the place before the first event of the feed. */
    Cursor seek(final Start start) throws InterruptedException {
        return start.cursor() != null ? seek(start.cursor()) : seek(start.bookDate());
    }

    private Cursor seek(final Cursor cursor) throws InterruptedException {
        List<BookEvent> events = rest;
        while (ledger().sequence() < cursor.sequence() || tail.isBehind()) {
            final List<BookEvent> next = read();
            if (next != null) {
                events = next;
            } else if (ledger().sequence() < cursor.sequence() || tail.isBehind()) {
                awaitJournal(cursor);
            }
        }
        // A feed that starts at its snapshot has already read the entry after its cursor.
        final boolean isAtBase = cursor.sequence() == baseSequence;
        if (cursor.sequence() > 0 && (isAtBase ? baseDigest : ledger().digest()) != cursor.digest()) {
            throw otherBooks("the ledger's state after sequence " + cursor.sequence() + " differs from that in the feed's cursor");
        }
        rest = events.stream().filter(cursor::isBefore).toList();
        return cursor;
    }

    private Cursor seek(final int bookDate) throws InterruptedException {
        while (true) {
            final Cursor before = place();
            final List<BookEvent> events = read();
            if (events == null && tail.isBehind()) {
                if (!waits) {
                    throw VerbException.failed("the journal ends before the newest snapshot. Start the node, which completes it", null);
                }
                pause("The journal ends before the newest snapshot");
            } else if (events == null && bookDate != 0) {
                throw VerbException.badInput("--from: the books have not reached " + LocalDate.ofEpochDay(bookDate) + ". Use --from now");
            } else if (events == null) {
                return before;
            } else if (bookDate != 0 && ledger().bookDate() >= bookDate) {
                rest = events.stream().dropWhile(event -> event.bookDate() < bookDate).toList();
                return rest.size() == events.size() ? before : place().at(events.get(events.size() - rest.size() - 1));
            }
        }
    }

    /** Reads at most one entry beyond the cursor that was sought, and keeps its events. Returns whether the journal goes on there. */
    boolean readBeyond(final Cursor cursor) {
        if (ledger().sequence() == cursor.wholeSequence()) {
            rest = Objects.requireNonNullElse(read(), List.of());
        }
        return ledger().sequence() > cursor.wholeSequence();
    }

    /** Events of the next entry; null = the journal has none now. */
    List<BookEvent> next() throws InterruptedException {
        if (!rest.isEmpty()) {
            final List<BookEvent> events = rest;
            rest = List.of();
            return events;
        }
        List<BookEvent> events = read();
        while (events == null && tail.isBehind()) {
            awaitJournal(place());
            events = read();
        }
        return events;
    }

    private List<BookEvent> read() {
        try {
            return tail.next() ? replay.apply(tail.entry()) : null;
        } catch (final LostPlaceException e) {
            throw e.isGap() ? gap(e.getMessage()) : otherBooks(e.getMessage());
        } catch (final ReplayException | BrokenChainException e) {
            throw VerbException.failed("the journal in " + files.directory() + " cannot be replayed: " + e.getMessage(), e);
        }
    }

    /** Only a member or a standby can be behind, and catch up. */
    private void awaitJournal(final Cursor cursor) throws InterruptedException {
        requireSameBooks(cursor);
        final String where = "the journal ends at sequence " + tail.lastSequence() + ", and the feed has reached " + cursor.sequence();
        if (!new ClusterFiles(files.directory()).exist()) {
            throw VerbException.failed("the books have gone back: " + where + ". After a power failure, start the node first" + CURE, null);
        }
        if (!waits) {
            throw VerbException.failed(where + ". Try again when this node has caught up", null);
        }
        pause("This node is behind: " + where);
    }

    private void pause(final String reason) throws InterruptedException {
        if (!hasWarned) {
            LOG.warn("{}. The feed waits", reason);
            hasWarned = true;
        }
        Thread.sleep(WAIT_MS);
    }

    /** Refuses early what the node has noted. The digest at the cursor decides all other cases. */
    private void requireSameBooks(final Cursor cursor) {
        final Lineage books = LineageNote.ofData(files.directory());
        if (books.isForeign(cursor.identity())) {
            throw VerbException.failed("the books are foreign: " + files.directory() + " has the ledger " + books.identityText()
                + ", and the feed has followed " + Lineage.text(cursor.identity()) + CURE, null);
        }
        if (books.epoch() > cursor.epoch() && cursor.sequence() > books.keptSequence()) {
            throw VerbException.failed("the books have gone back: they were restored to sequence " + books.keptSequence()
                + ", and the feed has reached " + cursor.sequence() + CURE, null);
        }
    }

    /**
     * For a feed that finds no file with its cursor. A restore loses that file, and with it the only sign of lost events. Until its node
     * has started, a restored directory has only the mark. A standby always has that.
     */
    void requireNeverRestored() {
        final Path data = files.directory();
        if (LineageNote.ofData(data).epoch() != 0 || (RestoreMark.exists(data) && !new ClusterFiles(data).isCopy())) {
            throw VerbException.failed("the books were restored, and this feed has no cursor, so its receiver can have events that they"
                + " lack. Start once with --from ID, the id of the receiver's last event; or with --restart if it has none", null);
        }
    }

    private static VerbException otherBooks(final String sign) {
        return VerbException.failed("the books are foreign or have gone back: " + sign + CURE, null);
    }

    private static VerbException gap(final String sign) {
        return VerbException.failed(sign + ". Add the earlier files with --archive. A new feed can also start --from now", null);
    }

    /** Place after the last entry that was read. */
    Cursor place() {
        return Cursor.after(ledger());
    }

    Ledger ledger() {
        return replay.ledger();
    }

    EventReplay replay() {
        return replay;
    }

    /** Sequence of the state that was loaded; 0 = none was. */
    long baseSequence() {
        return baseSequence;
    }

    /** Whether that state is the feed's own. */
    boolean isOwnBase() {
        return replay.isFromSaved();
    }

    /** File of the last entry that was read; null = none. */
    Path file() {
        return tail.file();
    }

    @Override
    public void close() {
        if (tail != null) {
            tail.close();
            tail = null;
        }
    }
}
