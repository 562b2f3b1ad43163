package io.suanpan.backoffice.events;

import io.suanpan.backoffice.past.PastStates;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.backoffice.postings.PostingReplay;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.OrderWatch;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Predicate;

/** Replay that turns the entries of a journal into events. Uses the memory of the ledger, and five words for each account. */
public final class EventReplay {
    private final PostingReplay postings;
    private final OrderWatch watch;
    private final boolean isSaved;
    private final ResultBatch results = new ResultBatch();

    private List<Movement> movements;
    private EntryOrders orders;

    private EventReplay(final PastStates states, final CatalogEntry snapshot, final boolean isSaved) {
        this.isSaved = isSaved;
        postings = new PostingReplay(states, snapshot, movement -> movements.add(movement));
        postings.report();
        watch = new OrderWatch(postings.ledger(), count -> orders.onApplied(count));
    }

    /** Creates a replay before the first command of a journal. */
    public static EventReplay fromBeginning(final JournalFiles files) {
        return new EventReplay(new PastStates(files, new SnapshotCatalog(files.directory())), null, false);
    }

    /**
     * Creates a replay at the newest state that is early enough. The reader's own snapshots come first, because they have the order
     * numbers of all open holds. Others take them from the journal, as far as that still has them.
     *
     * @param own null = the reader keeps no snapshots
     * @return null = the journal lacks its beginning, and no state is early enough
     */
    public static EventReplay open(final PastStates states, final SavedReplays own, final Predicate<SnapshotFacts> isEarlyEnough) {
        final Predicate<CatalogEntry> fits = snapshot -> isEarlyEnough.test(snapshot.header().facts());
        final EventReplay saved = own == null ? null : states.openAny(own.list(), fits, snapshot -> {
            final EventReplay replay = new EventReplay(states, snapshot, true);
            SavedReplays.readHolds(snapshot, replay);
            return replay;
        });
        return saved != null ? saved : states.open(true, fits, snapshot -> {
            final EventReplay replay = new EventReplay(states, snapshot, false);
            replay.postings.findHoldReferences();
            return replay;
        });
    }

    /** Returns true if it has begun at one of the reader's own snapshots. */
    public boolean isFromSaved() {
        return isSaved;
    }

    /** Ledger after the last whole entry. Only to read. */
    public Ledger ledger() {
        return postings.ledger();
    }

    /** Parameters that a snapshot of the ledger must have. */
    public SortedMap<String, String> parameters() {
        return postings.parameters();
    }

    /** Order numbers of the open holds, by id. */
    public Map<Id128, String> holdReferences() {
        return postings.holdReferences();
    }

    /** Orders of the open holds that calls have made, by id. */
    Map<Id128, OrderName> holdOrders() {
        return postings.holdOrders();
    }

    /**
     * Applies the next entry.
     *
     * @return its events, which the caller may keep
     * @throws io.suanpan.engine.ledger.ReplayException            if the entry does not follow from the state
     * @throws io.suanpan.backoffice.postings.BrokenChainException if a posting does not follow from the balances before it
     */
    public List<BookEvent> apply(final EntryView entry) {
        final int bookDate = ledger().bookDate();
        final FrameWindow commands = entry.frames();
        movements = new ArrayList<>(commands.count());
        orders = new EntryOrders(watch, commands, movements);
        results.frames().wrap(postings.apply(entry, commands).buffer(), commands.count());
        orders.onApplied(commands.count());
        return new EntryEvents(ledger(), bookDate, commands, results, movements, orders).list();
    }
}
