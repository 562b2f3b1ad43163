package io.suanpan.journal.archive;

import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Settings of one {@link JournalArchiver} run.
 *
 * @param queueDirectory directory of the roll files
 * @param target         directory of the archive, outside of that one; created if it does not exist
 * @param upTo           last sequence to archive; files that end after it are not archived
 * @param floor          last sequence that the oldest kept snapshot covers and that the queue's files have on disk. Originals that
 *                       end after it stay; 0 = all stay
 * @param signingKey     Ed25519 key that signs manifests; null = do not sign
 * @param progress       receives bytes of documents, each three times: when they are checked, compressed and read back
 * @param onStep         called after each step, on the archiving thread
 */
public record ArchiveSettings(
    Path queueDirectory, Path target, long upTo, long floor, PrivateKey signingKey, LongConsumer progress, Consumer<ArchiveStep> onStep) {}
