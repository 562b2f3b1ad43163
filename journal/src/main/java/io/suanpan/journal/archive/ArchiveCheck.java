package io.suanpan.journal.archive;

import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.file.Sha256;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.DocumentScanner;
import io.suanpan.journal.file.JournalFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.util.HexFormat;
import java.util.function.LongConsumer;

/**
 * Checks one archived roll file completely: the signature of its manifest, the manifest against the archive, the
 * archive against its documents, and the documents as in the journal. Reads the archive once. Single thread.
 *
 * @param key key with which every manifest must be signed; null = do not check signatures
 */
public record ArchiveCheck(PublicKey key) {
    /**
     * Reads a manifest, and checks its signature.
     *
     * @param archived the archived file
     * @return the manifest
     * @throws DamagedJournalException if the manifest is missing, invalid, or that of another file, or if its signature
     *                                 is missing or wrong
     */
    public ArchiveManifest manifest(final ArchivedFile archived) {
        final Path file = archived.manifest();
        final byte[] bytes = read(file, "the archive has no manifest");
        final ArchiveManifest manifest;
        try {
            manifest = ManifestCodec.decode(bytes);
        } catch (final IOException e) {
            throw damaged(file, 0, "the manifest " + e.getMessage().lines().findFirst().orElse("cannot be read"));
        }
        if (!manifest.file().equals(archived.name())) {
            throw damaged(file, manifest.firstSequence(), "the manifest belongs to " + manifest.file());
        }
        if (key != null && !ManifestKeys.isSigned(key, bytes, read(archived.signature(), "the manifest is not signed"))) {
            throw damaged(archived.signature(), manifest.firstSequence(), "the signature does not match this manifest and key");
        }
        return manifest;
    }

    private static byte[] read(final Path file, final String complaint) {
        if (!FileLookup.exists(file)) {
            throw damaged(file, 0, complaint);
        }
        try {
            return Files.readAllBytes(file);
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /**
     * Checks everything.
     *
     * @param archived the archived file
     * @param progress receives the bytes of documents that were checked since the last call, every few MiB
     * @return summary of the contents; a fault in the documents is in the summary
     * @throws DamagedJournalException if anything else is damaged
     */
    public RollSummary check(final ArchivedFile archived, final LongConsumer progress) {
        final ArchiveManifest manifest = manifest(archived);
        if (!FileLookup.exists(archived.archive())) {
            throw damaged(archived.archive(), manifest.firstSequence(), "the archive is missing");
        }
        final Content content = read(archived.archive(), progress);
        final RollSummary summary = content.summary();
        if (summary.fault() == null) {
            final String fault = fault(manifest, content);
            if (fault != null) {
                throw damaged(archived.archive(), manifest.firstSequence(), fault);
            }
        }
        return summary;
    }

    /**
     * Whether the archive has exactly the entries of a journal file. Reads both.
     *
     * @param archived the archived file
     * @param original the file in the journal
     * @return false = there is no archive with its name
     * @throws DamagedJournalException if either is damaged, or they differ
     */
    public boolean holds(final ArchivedFile archived, final Path original) {
        if (!FileLookup.exists(archived.manifest())) {
            return false;
        }
        final RollSummary copy = check(archived, bytes -> {}).requireWhole();
        final RollSummary file = RollCheck.of(new JournalFile(original), bytes -> {}).requireWhole();
        if (!copy.sameEntries(file)) {
            throw damaged(original, file.firstSequence(), archived.archive() + " contains other entries than this file");
        }
        return true;
    }

    private static String fault(final ArchiveManifest manifest, final Content content) {
        if (manifest.archiveBytes() != content.archiveBytes()) {
            return "the archive has " + content.archiveBytes() + " bytes, its manifest says " + manifest.archiveBytes();
        }
        if (!manifest.archiveSha256().equals(content.archiveSha256())) {
            return "the archive's SHA-256 differs from the one in its manifest";
        }
        if (manifest.rawBytes() != content.rawBytes() || !manifest.rawSha256().equals(content.rawSha256())) {
            return "the documents' SHA-256 differs from the one in the manifest";
        }
        return manifest.describes(content.summary()) ? null : "the contents of the archive differ from its manifest";
    }

    /** Contents and checksums of an archive. */
    record Content(RollSummary summary, long rawBytes, String rawSha256, long archiveBytes, String archiveSha256) {}

    /** Reads an archive to its end and checks its documents. */
    static Content read(final Path archive, final LongConsumer progress) {
        final MessageDigest archiveHash = Sha256.start();
        final MessageDigest rawHash = Sha256.start();
        try {
            final RollSummary summary = RollCheck.of(new JournalFile(archive, archiveHash, rawHash), progress);
            return new Content(summary, summary.bytes() + DocumentScanner.WORD_BYTES, hex(rawHash), Files.size(archive), hex(archiveHash));
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot read " + archive, e);
        }
    }

    static String hex(final MessageDigest hash) {
        return HexFormat.of().formatHex(hash.digest());
    }

    private static DamagedJournalException damaged(final Path file, final long sequence, final String reason) {
        return new DamagedJournalException(new JournalPlace(file, 0, 0, sequence), reason);
    }
}
