package io.suanpan.replication.chaos;

import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.suanpan.replication.seal.ClusterSecret;
import io.suanpan.replication.seal.SealedDriver;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Child JVM with a media driver and nothing else, for a client in another network than this JVM's. Ends when its input
 * ends.
 */
final class DriverMain {
    private static final int WINDOW_BYTES = 2 << 20;

    private DriverMain() {}

    /** Arguments: directory of the driver, and the secret. */
    public static void main(final String[] arguments) throws IOException {
        final ClusterSecret secret = ClusterSecret.read(Path.of(arguments[1]), false);
        final MediaDriver driver = MediaDriver.launch(SealedDriver.seal(new MediaDriver.Context(), secret).aeronDirectoryName(arguments[0])
            .threadingMode(ThreadingMode.SHARED).termBufferSparseFile(true).initialWindowLength(WINDOW_BYTES)
            .socketRcvbufLength(WINDOW_BYTES).socketSndbufLength(WINDOW_BYTES).dirDeleteOnStart(true).dirDeleteOnShutdown(true));
        while (System.in.read() >= 0) {
            Thread.onSpinWait();
        }
        driver.close();
    }
}
