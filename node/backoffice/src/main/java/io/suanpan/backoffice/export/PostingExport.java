package io.suanpan.backoffice.export;

import io.suanpan.backoffice.past.PastFailedException;
import io.suanpan.backoffice.past.PastStates;
import io.suanpan.backoffice.postings.BrokenChainException;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.backoffice.postings.PostingReplay;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.file.Sha256;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the postings of a journal. There is one line for each side of each selected posting, including
 * expiries of holds, then a total for each ledger and a footer. An output without its footer is incomplete. A complete
 * export is equal byte for byte for all journals with the same commands, however the commands were grouped into
 * entries.
 *
 * <p>Uses the memory of the ledger and one set of balances per account, for a journal of any length. The replay
 * begins at the last state before the selection. For one use, on one thread.
 */
public final class PostingExport {
    /** Names of the members of every line, in order; the header of CSV. */
    public static final List<String> COLUMNS = PostingLine.COLUMNS;

    private static final int OPEN_ACCOUNT = Operation.OPEN_ACCOUNT.number();
    private static final int BUFFER_BYTES = 1 << 16;

    private final Selection selection;
    private final Set<Long> accounts;
    private final JournalProgress progress;
    private final Set<Long> unopened;
    private final SortedMap<Integer, LedgerTotal> totals = new TreeMap<>(Integer::compareUnsigned);
    private Ledger replayed;
    private LineWriter lines;
    private long postings;
    private long lineCount;
    private long lastSequence;

    /**
     * Creates an export.
     *
     * @param selection range of the journal
     * @param accounts  accounts to export; empty = all
     * @param progress  receives each entry
     */
    public PostingExport(final Selection selection, final Set<Long> accounts, final JournalProgress progress) {
        this.selection = selection;
        this.accounts = Set.copyOf(accounts);
        this.progress = progress;
        this.unopened = new HashSet<>(accounts);
    }

    /** Writes the export of a standalone node's journal. */
    public ExportSummary run(final JournalFiles files, final LineFormat format, final OutputStream out) throws IOException {
        return run(new PastStates(files, new SnapshotCatalog(files.directory())), format, out);
    }

    /**
     * Writes the export.
     *
     * @param states journal and snapshots, with archives if there are any
     * @param format format of the lines
     * @param out    receives the lines; not closed
     * @throws IOException           if it cannot be written
     * @throws ExportFailedException if the journal is damaged or incomplete, or its postings do not add up
     * @throws BadSelectionException if the journal does not have the requested range or account
     */
    public ExportSummary run(final PastStates states, final LineFormat format, final OutputStream out) throws IOException {
        final MessageDigest sha256 = Sha256.start();
        lines = format.open(new BufferedOutputStream(new DigestOutputStream(out, sha256), BUFFER_BYTES));
        try {
            final Ledger ledger = replay(states);
            selection.requireSeen(ledger.bookDate());
            requireAccounts();
            writeTotals();
            String sum = null;
            if (format.isExact()) {
                lines.flush();
                sum = HexFormat.of().formatHex(sha256.digest());
            }
            writeFooter(isOver(ledger), sum);
            lines.flush();
            return new ExportSummary(postings, lineCount, isOver(ledger),
                sum == null ? HexFormat.of().formatHex(sha256.digest()) : sum);
        } catch (final UncheckedIOException e) {
            throw e.getCause();
        } catch (final DamagedJournalException | BrokenChainException | PastFailedException e) {
            throw new ExportFailedException(e.getMessage(), e);
        }
    }

    private Ledger replay(final PastStates states) {
        final PostingReplay replay = states.open(false, start -> selection.follows(states.snapshots(), start),
            start -> new PostingReplay(states, start, this::onMovement));
        if (replay == null) {
            throw new ExportFailedException("the journal begins at sequence " + states.firstSequence()
                + ". Add the earlier files with --archive", null);
        }
        replayed = replay.ledger();
        selection.onStart(replayed.bookDate());
        unopened.removeIf(new AccountWalk(replayed)::find);
        try (JournalReader reader = JournalReader.open(states.files(), replayed.sequence() + 1, Long.MAX_VALUE)) {
            return replay(reader, replay);
        }
    }

    private Ledger replay(final JournalReader reader, final PostingReplay replay) {
        final Ledger ledger = replay.ledger();
        while (!isOver(ledger) && reader.next()) {
            final EntryView entry = reader.entry();
            final FrameWindow frames = entry.frames();
            if (!replay.isReporting() && selection.onEntry(frames)) {
                replay.report(this::isWanted);
            }
            noteOpenings(frames);
            try {
                replay.apply(entry, frames);
            } catch (final ReplayException | StateException e) {
                throw new ExportFailedException(e.getMessage() + " (" + reader.place() + ")", e);
            }
            progress.onProgress(reader.documents(), entry.lastSequence(), reader.bytes(), reader.totalBytes());
        }
        if (reader.fault() != null) {
            throw new ExportFailedException(
                "the journal is damaged: " + reader.fault() + " (" + reader.place() + ")", null);
        }
        return ledger;
    }

    private boolean isOver(final Ledger ledger) {
        return selection.isOver(ledger.bookDate(), ledger.timestamp());
    }

    private void noteOpenings(final FrameWindow frames) {
        for (int i = 0; i < frames.count() && !unopened.isEmpty(); i++) {
            if (CommandFrame.operation(frames.buffer(), frames.offset(i)) == OPEN_ACCOUNT) {
                unopened.remove(CommandFrame.idLo(frames.buffer(), frames.offset(i)));
            }
        }
    }

    private void requireAccounts() {
        if (!unopened.isEmpty()) {
            throw new BadSelectionException("account " + unopened.iterator().next() + ": was never opened in this part of the journal");
        }
    }

    private boolean isWanted(final Posting posting) {
        return selection.includes(posting)
            && (accounts.isEmpty() || accounts.contains(posting.debit().accountId()) || accounts.contains(posting.credit().accountId()));
    }

    private void onMovement(final Movement movement) {
        final Posting posting = movement.posting();
        try {
            write(movement, true, posting.debit().accountId());
            write(movement, false, posting.credit().accountId());
            postings++;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(final Movement movement, final boolean debit, final long accountId) throws IOException {
        final Posting posting = movement.posting();
        if (accounts.isEmpty() || accounts.contains(accountId)) {
            PostingLine.write(movement, PostingNames.of(posting, replayed), debit, lines);
            totals.computeIfAbsent(posting.ledger(), ledger -> new LedgerTotal())
                .add(debit, posting.amount(), movement.pending(), movement.posted());
            lineCount++;
            lastSequence = posting.sequence();
        }
    }

    private void writeTotals() throws IOException {
        for (final Map.Entry<Integer, LedgerTotal> total : totals.entrySet()) {
            total.getValue().write(total.getKey(), lines);
        }
    }

    private void writeFooter(final boolean complete, final String sha256) throws IOException {
        lines.startTrailer("footer");
        selection.describe(lines);
        lines.flag("complete", complete);
        lines.plain("postings", postings);
        lines.plain("lines", lineCount);
        lines.plain("last_sequence", lastSequence);
        if (sha256 != null) {
            lines.text("sha256", sha256);
        }
        lines.endLine();
    }
}
