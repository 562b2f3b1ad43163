package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.journal.entry.EntryView;
import java.util.Map;
import java.util.function.Consumer;

/** Ledger that applies the entries of a journal, checks each posting against the balances before it, and reports it. Single thread. */
public final class PostingReplay {
    private final Ledger ledger;
    private final Consumer<Movement> listener;
    private final BalanceChain balances;
    private final HoldReferences references = new HoldReferences();
    private final LedgerReplay replay;

    private FrameWindow frames;
    private long firstSequence;

    /**
     * Creates the ledger.
     *
     * @param state    loads a state into the new ledger, or does nothing
     * @param listener receives each posting while the ledger applies its entry
     */
    public PostingReplay(final LedgerContext context, final Consumer<Ledger> state, final Consumer<Movement> listener) {
        this.listener = listener;
        ledger = new Ledger(context, this::onPosting);
        state.accept(ledger);
        final AccountWalk lookup = new AccountWalk(ledger);
        balances = new BalanceChain(id -> lookup.find(id) ? lookup.ordinal() : 0);
        final AccountWalk all = new AccountWalk(ledger);
        while (all.next()) {
            balances.start(all);
        }
        replay = new LedgerReplay(ledger);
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

    private void onPosting(final Posting posting) {
        balances.follow(posting);
        final boolean isHold = posting.kind() == Operation.HOLD && !posting.expired();
        final int command = frames.offset((int) (posting.sequence() - firstSequence));
        listener.accept(new Movement(posting, references.of(posting), balances.pending(), balances.posted(),
            isHold && posting.order() == null ? CommandFrame.flags(frames.buffer(), command) : 0,
            posting.order() != null ? posting.order().timeoutS() : isHold ? CommandFrame.timeoutS(frames.buffer(), command) : 0,
            references.orderOf(posting)));
    }
}
