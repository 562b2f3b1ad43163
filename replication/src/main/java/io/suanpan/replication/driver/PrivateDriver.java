package io.suanpan.replication.driver;

import io.aeron.driver.MediaDriver;
import io.suanpan.engine.file.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Media driver whose directory is {@linkplain OwnerOnly its owner's alone}. Its buffers have commands, answers and API keys. */
public final class PrivateDriver {
    private PrivateDriver() {}

    /** Launches a driver. Aeron always creates the directory itself, so it is closed afterwards, before a client connects. */
    public static MediaDriver launch(final MediaDriver.Context context) {
        final MediaDriver driver = MediaDriver.launch(context);
        try {
            OwnerOnly.close(Path.of(driver.aeronDirectoryName()));
            return driver;
        } catch (final IOException e) {
            driver.close();
            throw new UncheckedIOException("cannot set the permissions of " + driver.aeronDirectoryName() + ": " + e.getMessage(), e);
        }
    }
}
