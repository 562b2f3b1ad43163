package io.suanpan.backoffice.postings;

import io.suanpan.backoffice.past.PastFailedException;
import io.suanpan.backoffice.past.PastStates;
import io.suanpan.backoffice.past.ReplayHeap;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournaledParameters;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.snapshot.file.CatalogEntry;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Ledger that applies the entries of a journal, checks each posting against the balances before it, and reports it. Single thread. */
public final class PostingReplay {
    private final Ledger ledger;
    private final Consumer<Movement> listener;
    private final JournalFiles files;
    private final SortedMap<String, String> parameters;
    private final BalanceChain balances;
    private final HoldReferences references = new HoldReferences();
    private final LedgerReplay replay;
    private boolean isReporting;
    private Predicate<Posting> wanted = posting -> true;
    /** Null = the numbers of the open holds are known, as far as they can be. */
    private EarlierHolds earlier;
    /** Sequence of a hold of the current payment that the journal lacks; 0 = none. */
    private long missingHold;
    private FrameWindow frames;
    private long firstSequence;

    /**
     * Creates the ledger. It checks and reports no postings before one of the methods {@code report}.
     *
     * @param snapshot its state; null = it is empty
     * @param listener receives each posting while the ledger applies its entry
     */
    public PostingReplay(final PastStates states, final CatalogEntry snapshot, final Consumer<Movement> listener) {
        this.listener = listener;
        files = states.files();
        final LedgerContext context = LedgerContext.of(JournaledParameters.read(files));
        parameters = context.parameters();
        ledger = new Ledger(ReplayHeap.checked(context), new PostingListener() {
            @Override
            public void onPosting(final Posting posting) {
                follow(posting);
            }

            @Override
            public boolean isListening() {
                return isReporting;
            }
        });
        states.load(snapshot, ledger, parameters);
        final AccountWalk lookup = new AccountWalk(ledger);
        balances = new BalanceChain(id -> lookup.find(id) ? lookup.ordinal() : 0);
        replay = new LedgerReplay(ledger);
    }

    /** Reports all postings from the next entry on. The caller supplies the numbers of the open holds. */
    public void report() {
        isReporting = true;
        final AccountWalk all = new AccountWalk(ledger);
        while (all.next()) {
            balances.start(all);
        }
    }

    /** Reports some postings from the next entry on, exactly as a replay from the first command would. */
    public void report(final Predicate<Posting> some) {
        report();
        wanted = some;
        earlier = new EarlierHolds(files, ledger, references);
    }

    public boolean isReporting() {
        return isReporting;
    }

    /** Takes the numbers of all open holds from the journal, as far as that still has them. */
    public void findHoldReferences() {
        new EarlierHolds(files, ledger, references).findAll();
    }

    /** Parameters that a snapshot of the ledger must have. */
    public SortedMap<String, String> parameters() {
        return parameters;
    }

    public Ledger ledger() {
        return ledger;
    }

    /** Order numbers of the open holds, by id. A ledger's state lacks them, so a replay that has loaded one must add them here. */
    public Map<Id128, String> holdReferences() {
        return references.open();
    }

    /** The same for the orders of the holds that calls have made. */
    public Map<Id128, OrderName> holdOrders() {
        return references.orders();
    }

    /**
     * Applies the next entry.
     *
     * @param commands its commands
     * @return their results, valid until the next entry
     * @throws io.suanpan.engine.ledger.ReplayException if the entry does not follow from the state
     * @throws BrokenChainException                     if a posting does not follow from the balances before it
     */
    public FrameWindow apply(final EntryView entry, final FrameWindow commands) {
        frames = commands;
        firstSequence = entry.firstSequence();
        replay.onEntry(commands, entry.digestSequence(), entry.digest(), entry.bookDate());
        return replay.results();
    }

    private void follow(final Posting posting) {
        balances.follow(posting);
        final boolean isWanted = wanted.test(posting);
        if (earlier != null) {
            findHold(posting, isWanted);
        }
        final String reference = references.of(posting);
        final OrderName order = references.orderOf(posting);
        if (!isWanted) {
            return;
        }
        final boolean isHold = posting.kind() == Operation.HOLD && !posting.expired();
        final int command = frames.offset((int) (posting.sequence() - firstSequence));
        listener.accept(new Movement(posting, reference, balances.pending(), balances.posted(),
            isHold && posting.order() == null ? CommandFrame.flags(frames.buffer(), command) : 0,
            posting.order() != null ? posting.order().timeoutS() : isHold ? CommandFrame.timeoutS(frames.buffer(), command) : 0, order));
    }

    /** A call has its own number. The fees of another capture take that of its hold, and can be wanted alone. */
    private void findHold(final Posting posting, final boolean isWanted) {
        if (!posting.expired() && posting.id().equals(posting.paymentId())) {
            missingHold = 0;
        }
        if (posting.order() == null && (isWanted || posting.kind() == Operation.CAPTURE)) {
            missingHold = Math.max(missingHold, earlier.find(posting.reference()));
        }
        if (isWanted && missingHold > 0) {
            throw new PastFailedException("the posting at sequence " + posting.sequence() + " needs its hold at sequence " + missingHold
                + ", and the journal begins later. Add the earlier files with --archive", null);
        }
        if (posting.endsHold()) {
            earlier.onEnded(posting.reference());
        }
    }
}
