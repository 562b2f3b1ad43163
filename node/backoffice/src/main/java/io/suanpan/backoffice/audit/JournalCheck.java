package io.suanpan.backoffice.audit;

import io.suanpan.backoffice.past.ReplayHeap;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.JournalVerifier;
import io.suanpan.journal.VerifyReport;
import io.suanpan.journal.entry.DamagedJournalException;
import java.security.PublicKey;
import java.util.SortedMap;

/** Checks a journal. Applies its commands to a new ledger to check the digests in it. */
public final class JournalCheck {
    private JournalCheck() {}

    /**
     * Checks everything up to the first fault. If the journal does not begin with its first command, it cannot be
     * replayed, and digests are not compared.
     *
     * @param files    files of the journal
     * @param key      key of the archives' signatures; null = do not check signatures
     * @param progress receives each entry
     * @return result of the check
     */
    public static VerifyReport run(final JournalFiles files, final PublicKey key, final JournalProgress progress) {
        return new JournalVerifier(files, key, replay(files), progress).verify();
    }

    private static LedgerReplay replay(final JournalFiles files) {
        try (JournalReader reader = JournalReader.open(files, 1, 1)) {
            reader.next();
            final SortedMap<String, String> parameters = reader.parameters();
            return parameters.isEmpty() || reader.firstSequence() > 1 ? null
                : new LedgerReplay(new Ledger(ReplayHeap.checked(LedgerContext.of(parameters))));
        } catch (final DamagedJournalException e) {
            // The verifier finds the same damage and reports its place.
            return null;
        }
    }
}
