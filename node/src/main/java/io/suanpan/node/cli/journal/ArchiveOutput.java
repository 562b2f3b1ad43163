package io.suanpan.node.cli.journal;

import io.suanpan.journal.archive.ArchiveManifest;
import io.suanpan.journal.archive.ArchiveOutcome;
import io.suanpan.text.JsonBytes;
import java.util.List;
import java.util.Locale;

/** Output of {@code journal archive}. */
final class ArchiveOutput {
    private static final int FIRST_BYTES = 1024;
    private static final double MIB = 1 << 20;

    private ArchiveOutput() {}

    /** Results for all files, and the sequence up to which snapshots allow their deletion. */
    static String text(final List<ArchiveOutcome> outcomes, final long floor) {
        final StringBuilder text = new StringBuilder();
        for (final ArchiveOutcome outcome : outcomes) {
            final ArchiveManifest manifest = outcome.manifest();
            text.append(String.format(Locale.ROOT, "%s  sequence %d to %d, %,.1f MiB in %,.1f MiB, %s, %s%n", manifest.file(),
                manifest.firstSequence(), manifest.lastSequence(), manifest.rawBytes() / MIB, manifest.archiveBytes() / MIB,
                outcome.written() ? "archived" : "already archived", outcome.removed() ? "removed" : "kept"));
        }
        final long written = outcomes.stream().filter(ArchiveOutcome::written).count();
        final long removed = outcomes.stream().filter(ArchiveOutcome::removed).count();
        text.append(written).append(" archived, ").append(removed).append(" removed; ");
        return text
            .append(floor == 0 ? "without a snapshot no file can be removed" : "the oldest snapshot allows removal up to sequence " + floor)
            .toString();
    }

    static String json(final List<ArchiveOutcome> outcomes, final long floor) {
        final JsonBytes json = new JsonBytes(FIRST_BYTES);
        json.startObject().name("floor").plain(floor).name("files").startArray();
        for (final ArchiveOutcome outcome : outcomes) {
            final ArchiveManifest manifest = outcome.manifest();
            json.startObject().name("file").escaped(manifest.file())
                .name("first_sequence").plain(manifest.firstSequence()).name("last_sequence").plain(manifest.lastSequence())
                .name("raw_bytes").plain(manifest.rawBytes()).name("archive_bytes").plain(manifest.archiveBytes())
                .name("written").bool(outcome.written()).name("removed").bool(outcome.removed()).endObject();
        }
        return json.endArray().endObject().toString();
    }
}
