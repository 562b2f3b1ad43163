package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.log.RecordHistory;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Replay that holds each entry back until a later digest proves its outcomes. Then it passes the entry on, with the marks that it needs.
 * From the first entry without a proof on, all go to another receiver.
 */
public final class ProvenReplay implements EntryHandler {
    private final Ledger ledger;
    private final LedgerReplay replay;
    private final OutcomeSearch search;
    private final EntryHandler proven;
    private final Consumer<FrameWindow> unproven;
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private boolean hasFailed;
    private boolean hasNumbers;

    private record Waiting(FrameWindow frames, long digestSequence, long digest, int bookDate) {
        long first() {
            return CommandFrame.sequence(frames.buffer(), 0);
        }

        boolean hasNumbers() {
            return IntStream.range(0, frames.count()).anyMatch(i -> AttemptIds.mayNameAttempts(frames.buffer(), frames.offset(i)));
        }
    }

    /**
     * Creates a replay.
     *
     * @param ledger  has the state before the first entry, and feeds no history. Discard it afterwards
     * @param history as the node has written it; null = there is none
     */
    public ProvenReplay(final Ledger ledger, final RecordHistory history, final EntryHandler proven, final Consumer<FrameWindow> unproven) {
        this.ledger = ledger;
        this.proven = proven;
        this.unproven = unproven;
        replay = new LedgerReplay(ledger);
        search = new OutcomeSearch(ledger, history);
    }

    @Override
    public void onEntry(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        if (ledger.sequence() == 0 && waiting.isEmpty() && !hasFailed) {
            LedgerReplay.begin(ledger, digest);
        }
        onDigest(digestSequence, digest);
        if (hasFailed) {
            unproven.accept(frames);
            return;
        }
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[frames.bytes()]);
        frames.copyTo(copy, 0);
        waiting.add(new Waiting(new FrameWindow(CommandFrame.BYTES).wrap(copy, frames.count()), digestSequence, digest, bookDate));
    }

    /** Takes the node's digest at the end of an entry that has arrived, such as that of a snapshot. */
    public void onDigest(final long sequence, final long digest) {
        final List<Waiting> covered = waiting.stream().takeWhile(entry -> entry.first() <= sequence).toList();
        if (covered.stream().noneMatch(Waiting::hasNumbers) || search.markFor(covered.stream().map(Waiting::frames).toList(), digest)) {
            covered.forEach(unused -> passOn());
        } else {
            fail();
        }
        if (ledger.sequence() == sequence && ledger.digest() != digest) {
            throw new ReplayException("the node had another digest, and no order number explains that", sequence);
        }
    }

    /**
     * Ends the journal, whose last entries have no digest.
     *
     * @param isHistoryWhole the node has stopped cleanly, and has a history
     */
    public void finish(final boolean isHistoryWhole) {
        while (!waiting.isEmpty() && (!waiting.element().hasNumbers() || search.isCertain(waiting.element().frames))) {
            passOn();
        }
        final boolean isProven = isHistoryWhole && search.markByHistory(waiting.stream().map(Waiting::frames).toList());
        while (isProven && !waiting.isEmpty()) {
            passOn();
        }
        fail();
    }

    /** Returns true if the node has hashed an order number for a proven entry. */
    public boolean hasNumbers() {
        return hasNumbers;
    }

    private void passOn() {
        final Waiting entry = waiting.remove();
        replay.onEntry(entry.frames, entry.digestSequence, entry.digest, entry.bookDate);
        hasNumbers = hasNumbers || (ledger.rules().has(RuleChange.ONE_ATTEMPT_SUCCEEDS) && entry.hasNumbers());
        proven.onEntry(entry.frames, entry.digestSequence, entry.digest, entry.bookDate);
    }

    private void fail() {
        hasFailed = true;
        waiting.forEach(entry -> unproven.accept(entry.frames));
        waiting.clear();
    }
}
