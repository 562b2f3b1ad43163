package io.suanpan.journal;

import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.journal.archive.ArchivedFile;
import io.suanpan.journal.archive.RollSummary;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.JournalFile;
import java.security.PublicKey;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Future;

/**
 * Checks a stopped journal from the first byte to the last: checksums, chain, sequences, timestamps, the commit ring,
 * archives and their manifests. With a replay it checks the digest of the state too. Writes nothing;
 * single thread; for one use.
 */
public final class JournalVerifier {
    private final JournalFiles files;
    private final PublicKey key;
    private final EntryHandler replay;
    private final JournalProgress progress;
    private long compared;
    private int archives;
    private String fault;
    private JournalPlace place;

    /**
     * Creates a verification.
     *
     * @param files    files of the journal, with archives if it has any
     * @param key      key of the archives' signatures; null = do not check signatures
     * @param replay   applies the commands from the first on, and throws {@link ReplayException} for a wrong digest; null = do not
     *                 check digests
     * @param progress receives first the checked bytes of archives, from other threads but never concurrently; then
     *                 each entry
     */
    public JournalVerifier(final JournalFiles files, final PublicKey key, final EntryHandler replay, final JournalProgress progress) {
        this.files = files;
        this.key = key;
        this.replay = replay;
        this.progress = progress;
    }

    /** Checks everything up to the first fault. Compares archives with their manifests first. */
    public VerifyReport verify() {
        checkArchives();
        if (fault != null) {
            return new VerifyReport(0, 0, 0, 0, 0, Collections.emptySortedMap(), fault, place, 0, 0, files.inJournal(), archives, signed());
        }
        try (JournalReader reader = JournalReader.open(files, 1, Long.MAX_VALUE)) {
            checkStart(reader);
            while (fault == null && reader.next()) {
                checkDigest(reader);
                progress.onProgress(reader.documents(), reader.entry().lastSequence(), reader.bytes(), reader.totalBytes());
            }
            if (fault == null) {
                fault = reader.fault();
                place = fault == null ? null : reader.place();
            }
            final JournalPoint point = reader.walk().parameters() == null ? null : reader.walk().order().point();
            final EndCheck end = fault == null ? EndCheck.of(reader.place(), point, reader.walk().ended(), files.ring())
                : new EndCheck(0, 0, fault, place);
            return new VerifyReport(reader.documents(), reader.firstSequence(), reader.lastSequence(), reader.bytes(), compared,
                reader.parameters(), end.fault(), end.place(), end.tornBytes(), end.ringSequence(), files.inJournal(), archives, signed());
        }
    }

    private void checkArchives() {
        final List<ArchivedFile> archived = files.archived();
        final long bytes = archived.stream().map(ArchivedFile::archive).map(JournalFile::new).mapToLong(JournalFile::bytes).sum();
        try (ParallelCheck checks = new ParallelCheck(key, bytes, progress)) {
            for (final Future<RollSummary> result : archived.stream().map(checks::archive).toList()) {
                final RollSummary summary = ParallelCheck.await(result);
                fault = summary.fault();
                place = summary.place();
                if (fault != null) {
                    return;
                }
                archives++;
            }
        }
    }

    private int signed() {
        return key == null ? 0 : archives;
    }

    private void checkStart(final JournalReader reader) {
        fault = files.startFault(reader.firstSequence());
        place = fault == null ? null : reader.start();
    }

    private void checkDigest(final JournalReader reader) {
        if (replay == null) {
            return;
        }
        final EntryView entry = reader.entry();
        try {
            replay.onEntry(entry.frames(), entry.digestSequence(), entry.digest(), entry.bookDate());
            compared++;
        } catch (final ReplayException e) {
            fault = e.getMessage();
            place = reader.place();
        }
    }
}
