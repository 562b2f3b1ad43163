package io.suanpan.journal.archive;

import com.github.luben.zstd.EndDirective;
import com.github.luben.zstd.ZstdCompressCtx;
import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.engine.file.Sha256;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.DocumentScanner;
import io.suanpan.journal.file.PageCache;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;

/**
 * Archives one roll file. It writes each file under a temporary name, fsyncs it and renames it, the manifest last. So
 * each file with its final name is complete. It reads the compressed file back from the disk and checks it before the
 * renaming.
 */
final class ArchiveWriter {
    static final String PART = ".part";

    private static final int LEVEL = 3;
    private static final int CHUNK_BYTES = 1 << 20;

    private final ArchiveSettings settings;
    private final ArchivedFile archived;
    private final MessageDigest archiveHash = Sha256.start();
    private final MessageDigest rawHash = Sha256.start();

    ArchiveWriter(final ArchiveSettings settings, final ArchivedFile archived) {
        this.settings = settings;
        this.archived = archived;
    }

    /**
     * Archives a file.
     *
     * @param original checked, and ended by Chronicle
     * @return manifest of the archive, which is on disk
     * @throws IOException if anything cannot be written; then no incomplete file has the final name
     */
    ArchiveManifest write(final RollSummary original) throws IOException {
        final Path part = part(archived.archive());
        try {
            compress(original, part);
            settings.onStep().accept(ArchiveStep.COMPRESSED);
            DurableFiles.fsync(part);
            settings.onStep().accept(ArchiveStep.SYNCED);
            final ArchiveManifest manifest = readBack(original, part);
            settings.onStep().accept(ArchiveStep.READ_BACK);
            DurableFiles.rename(part, archived.archive());
            settings.onStep().accept(ArchiveStep.NAMED);
            final byte[] description = ManifestCodec.encode(manifest);
            sign(description);
            DurableFiles.write(archived.manifest(), description);
            settings.onStep().accept(ArchiveStep.DESCRIBED);
            return manifest;
        } finally {
            Files.deleteIfExists(part);
        }
    }

    private void compress(final RollSummary original, final Path part) throws IOException {
        final long rawBytes = original.bytes() + DocumentScanner.WORD_BYTES;
        final ByteBuffer raw = ByteBuffer.allocateDirect(CHUNK_BYTES);
        final ByteBuffer packed = ByteBuffer.allocateDirect(CHUNK_BYTES);
        try (FileChannel from = FileChannel.open(original.file(), StandardOpenOption.READ);
            FileChannel to = FileChannel.open(OwnerOnly.createFile(part), StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
            ZstdCompressCtx compressor = new ZstdCompressCtx()) {
            compressor.setLevel(LEVEL).setChecksum(true).setContentSize(true);
            compressor.setPledgedSrcSize(rawBytes);
            for (long left = rawBytes; left > 0; left -= raw.limit()) {
                raw.clear().limit((int) Math.min(left, raw.capacity()));
                readWhole(from, raw, original);
                rawHash.update(raw.flip().duplicate());
                settings.progress().accept(raw.limit());
                pack(compressor, raw, packed, to, left == raw.limit() ? EndDirective.END : EndDirective.CONTINUE);
            }
        }
    }

    private static void readWhole(final FileChannel from, final ByteBuffer target, final RollSummary original) throws IOException {
        while (target.hasRemaining()) {
            if (from.read(target) < 0) {
                throw new DamagedJournalException(original.endPlace(), "the file became shorter while it was read");
            }
        }
    }

    private void pack(final ZstdCompressCtx compressor, final ByteBuffer raw, final ByteBuffer packed, final FileChannel to,
        final EndDirective directive) throws IOException {
        boolean done = false;
        while (!done) {
            packed.clear();
            final boolean flushed = compressor.compressDirectByteBufferStream(packed, raw, directive);
            done = directive == EndDirective.END ? flushed : !raw.hasRemaining();
            archiveHash.update(packed.flip().duplicate());
            while (packed.hasRemaining()) {
                to.write(packed);
            }
        }
    }

    private ArchiveManifest readBack(final RollSummary original, final Path part) throws IOException {
        PageCache.drop(part); // so that the next read comes from the disk
        final ArchiveCheck.Content content = ArchiveCheck.read(part, settings.progress());
        final RollSummary copy = content.summary();
        if (copy.fault() != null || !copy.sameEntries(original) || !content.archiveSha256().equals(ArchiveCheck.hex(archiveHash))
            || !content.rawSha256().equals(ArchiveCheck.hex(rawHash))) {
            throw new DamagedJournalException(copy.place() == null ? new JournalPlace(part, 0, 0, original.firstSequence()) : copy.place(),
                "the new archive cannot be read back" + (copy.fault() == null ? "" : ": " + copy.fault()));
        }
        return new ArchiveManifest(archived.name(), copy.begin(), copy.end(), copy.firstTimestamp(), copy.entries(), content.rawBytes(),
            content.rawSha256(), content.archiveBytes(), content.archiveSha256(), copy.schemaVersion(), copy.parameters());
    }

    /** Signs a manifest, if there is a key. */
    void sign(final byte[] manifest) throws IOException {
        if (settings.signingKey() != null) {
            DurableFiles.write(archived.signature(), ManifestKeys.sign(settings.signingKey(), manifest));
            settings.onStep().accept(ArchiveStep.SIGNED);
        }
    }

    private static Path part(final Path file) {
        return file.resolveSibling(file.getFileName() + PART);
    }
}
