package io.suanpan.journal.archive;

import io.suanpan.engine.settings.Context;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Settings of one {@link JournalArchiver} run. Set them, then pass the context to the archiver. */
public final class ArchiveContext extends Context<ArchiveContext> {
    private Path queueDirectory;
    private Path target;
    private long upTo = Long.MAX_VALUE;
    private long floor;
    private PrivateKey signingKey;
    private LongConsumer progress = bytes -> {};
    private Consumer<ArchiveStep> onStep = step -> {};

    /**
     * Sets the directory of the roll files.
     *
     * @param value directory of the queue
     */
    public ArchiveContext queueDirectory(final Path value) {
        queueDirectory = value;
        return this;
    }

    public Path queueDirectory() {
        return queueDirectory;
    }

    /**
     * Sets the directory of the archive. It is created if it does not exist.
     *
     * @param value directory outside of the queue's directory
     */
    public ArchiveContext target(final Path value) {
        target = value;
        return this;
    }

    public Path target() {
        return target;
    }

    /**
     * Sets the end of the range to archive.
     *
     * @param value last sequence; files that end after it are not archived
     */
    public ArchiveContext upTo(final long value) {
        upTo = value;
        return this;
    }

    public long upTo() {
        return upTo;
    }

    /**
     * Sets the end of the part that recovery does not need.
     *
     * @param value last sequence that the oldest kept snapshot covers and that the queue's files have on disk.
     *              Originals that end after it stay; 0 = all stay
     */
    public ArchiveContext floor(final long value) {
        floor = value;
        return this;
    }

    /**
     * Whether an original may be deleted after it was archived.
     *
     * @param lastSequence last sequence in the file
     * @return false = it must stay
     */
    boolean mayRemove(final long lastSequence) {
        return lastSequence <= floor;
    }

    /**
     * Sets the key that signs manifests.
     *
     * @param value an Ed25519 key; null = do not sign
     */
    public ArchiveContext signingKey(final PrivateKey value) {
        signingKey = value;
        return this;
    }

    public PrivateKey signingKey() {
        return signingKey;
    }

    /**
     * Sets the receiver of the progress.
     *
     * @param value receives bytes of documents, each three times: when they are checked, compressed and read back
     */
    public ArchiveContext progress(final LongConsumer value) {
        progress = value;
        return this;
    }

    public LongConsumer progress() {
        return progress;
    }

    /**
     * Sets the receiver of the steps.
     *
     * @param value called after each step, on the archiving thread
     */
    public ArchiveContext onStep(final Consumer<ArchiveStep> value) {
        onStep = value;
        return this;
    }

    void done(final ArchiveStep step) {
        onStep.accept(step);
    }
}
