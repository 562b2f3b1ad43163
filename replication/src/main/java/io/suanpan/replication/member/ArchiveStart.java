package io.suanpan.replication.member;

import io.aeron.archive.Archive;
import io.aeron.archive.client.ArchiveException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.checksum.Crc32c;

/** Starts an archive, also just after a kill. {@link LogDirectory} must have repaired its files. */
public final class ArchiveStart {
    /** Checksum of each fragment. Aeron stores it in place of the session id, which has no use in a recording. */
    static final String CHECKSUM = Crc32c.class.getName();

    /** Error while the media driver still remembers an archive that has ended, up to 10 s after a kill. */
    private static final String REMEMBERED = "found existing archive";
    private static final long FORGETTING_NS = TimeUnit.SECONDS.toNanos(15);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private ArchiveStart() {}

    /**
     * Starts an archive.
     *
     * @param settings creates new settings for each attempt; the archive's directory and that of mark files belong to this process
     * @return the archive
     * @throws ArchiveException if it cannot start
     */
    public static Archive launch(final Supplier<Archive.Context> settings) {
        final long forgottenNs = System.nanoTime() + FORGETTING_NS;
        while (true) {
            final Archive.Context context = settings.get();
            try {
                return Archive.launch(context);
            } catch (final ArchiveException e) {
                context.close();
                if (!e.getMessage().contains(REMEMBERED) || System.nanoTime() - forgottenNs >= 0) {
                    throw e;
                }
                LockSupport.parkNanos(LOOK_NS);
            }
        }
    }
}
