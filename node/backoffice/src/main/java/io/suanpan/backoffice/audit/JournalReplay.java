package io.suanpan.backoffice.audit;

import io.suanpan.backoffice.past.ReplayHeap;
import io.suanpan.backoffice.postings.BrokenChainException;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.EntryView;

/** Replays a part of a journal into a new ledger, and reports each posting. For one use. */
final class JournalReplay {
    private final JournalFiles files;
    private final Ledger ledger;
    private final PostingListener listener;
    private boolean started;
    private long postings;
    private Posting last;

    JournalReplay(final JournalFiles files, final LedgerContext context, final PostingListener listener) {
        this.files = files;
        this.listener = listener;
        ledger = new Ledger(ReplayHeap.checked(context), this::onPosting);
    }

    Ledger ledger() {
        return ledger;
    }

    long postings() {
        return postings;
    }

    /** Replays exactly to a sequence. Returns the obstacle, or null. The ledger keeps the state that it reached. */
    Finding to(final long sequence, final JournalProgress progress) {
        started = true;
        try (JournalReader reader = JournalReader.open(files, ledger.sequence() + 1, sequence)) {
            try {
                return replay(reader, sequence, progress);
            } catch (final ReplayException | BrokenChainException e) {
                return fault(e.getMessage(), reader);
            }
        } catch (final StateException e) {
            throw new AuditFailedException(e.getMessage(), e);
        } catch (final DamagedJournalException e) {
            return Finding.of("the journal is damaged: " + e.getMessage());
        }
    }

    private Finding replay(final JournalReader reader, final long sequence, final JournalProgress progress) {
        if (reader.firstSequence() > ledger.sequence() + 1) {
            throw new AuditFailedException("the journal begins at sequence " + reader.firstSequence()
                + ". Add the earlier files with --archive, or begin at a snapshot with --from", null);
        }
        final LedgerReplay replay = new LedgerReplay(ledger);
        while (ledger.sequence() < sequence && reader.next()) {
            final EntryView entry = reader.entry();
            replay.onEntry(entry.frames(), entry.digestSequence(), entry.digest(), entry.bookDate());
            progress.onProgress(reader.documents(), entry.lastSequence(), reader.bytes(), reader.totalBytes());
        }
        if (reader.fault() != null) {
            return fault("the journal is damaged: " + reader.fault(), reader);
        }
        if (ledger.sequence() < sequence && reader.ringSequence() >= sequence) {
            throw new AuditFailedException("the journal ends at sequence " + ledger.sequence() + "; the rest, up to " + sequence
                + ", is only in the commit ring. The node writes it into the journal soon, or after a crash at its next start", null);
        }
        return ledger.sequence() == sequence ? null
            : fault("the journal has no entry that ends at sequence " + sequence + ", the sequence of the live state", reader);
    }

    private Finding fault(final String message, final JournalReader reader) {
        return Finding.inJournal(message, last == null ? null : NamedPosting.of(last, 0, false, "the last one before it"),
            String.valueOf(reader.place()));
    }

    /** Reports postings of the range only, and none of the commands that create the initial state. */
    private void onPosting(final Posting posting) {
        if (started) {
            postings++;
            last = posting;
            listener.onPosting(posting);
        }
    }
}
