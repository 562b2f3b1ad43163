package io.suanpan.journal.queue;

import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.openhft.chronicle.core.io.BackgroundResourceReleaser;
import net.openhft.chronicle.queue.ExcerptTailer;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueue;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;

/**
 * Opens Chronicle queues with the settings of this project: rolled by size, silent, and without the lock that an
 * earlier writer left. Only the owner of the directory lock may use it.
 */
public final class ChronicleFiles {
    /**
     * Name of the number up to which Chronicle's files have their end marks. Without it, Chronicle would open every
     * older file to look for its mark, wait ten seconds for a file without a header, and then rename it.
     */
    private static final String MARKED_TO = "normalisedEOFsTo";
    /** Entries between two in Chronicle's own index, which only its tools use. Only the ring's thread appends such an entry. */
    private static final int INDEX_SPACING = 4_096;

    static {
        // Chronicle reads these once, when its classes load. Settings of the operator stay.
        final String[] silent = {"chronicle.analytics.disable", "chronicle.announcer.disable", "chronicle.disk.monitor.disable"};
        for (final String property : silent) {
            if (System.getProperty(property) == null) {
                System.setProperty(property, "true");
            }
        }
    }

    private ChronicleFiles() {}

    /** Loads the part of Chronicle that adds a shutdown hook. After SIGTERM the JVM refuses hooks, and no first journal could open. */
    public static void loadBeforeShutdown() {
        BackgroundResourceReleaser.releasePendingResources();
    }

    static SingleChronicleQueue open(final QueueSettings settings, final CycleClock clock) {
        try {
            DurableFiles.createDirectories(settings.directory());
            QueueMetadata.prepare(settings.directory());
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot open the queue in " + settings.directory(), e);
        }
        final SingleChronicleQueue queue = new WriterBuilder().path(settings.directory())
            .rollCycle(CycleClock.CYCLES)
            .indexSpacing(INDEX_SPACING)
            .timeProvider(clock)
            .blockSize(settings.blockBytes())
            .build();
        queue.tableStorePut(MARKED_TO, clock.cycle());
        return queue;
    }

    /** Tries to read Chronicle's own header of a file, through a link in another directory. */
    static boolean tryToRead(final Path file, final Path aside) throws IOException {
        Files.createDirectories(aside);
        Files.createLink(aside.resolve(file.getFileName()), file);
        try (SingleChronicleQueue queue = SingleChronicleQueueBuilder.binary(aside).rollCycle(CycleClock.CYCLES).readOnly(true).build();
            ExcerptTailer tailer = queue.createTailer()) {
            return tailer.moveToCycle(CycleClock.of(file));
        } catch (final Exception | AssertionError e) { // Chronicle throws undeclared exceptions of all kinds
            return false;
        }
    }

    /**
     * Builds a queue that sees only its newest file, because a new appender looks for a file in every minute back to the oldest. The
     * metadata keeps the true oldest one, for tailers.
     */
    private static final class WriterBuilder extends SingleChronicleQueueBuilder {
        @Override
        public SingleChronicleQueue build() {
            preBuild();
            return new SingleChronicleQueue(this) {
                @Override
                public int firstCycle() {
                    return Math.max(super.firstCycle(), lastCycle());
                }
            };
        }
    }
}
