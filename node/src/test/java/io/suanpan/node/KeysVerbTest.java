package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.KeyRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The option {@code --expires} of {@code keys create}. */
class KeysVerbTest {
    @TempDir
    private Path home;

    private Program.Ended create(final String expires) {
        return Program.ask("keys", "create", "shop", "--role", "schedule", "--expires", expires, "--data", home.toString());
    }

    @ParameterizedTest
    @CsvSource({"90d, 2160", "12h, 12"})
    void shouldCountFromNow(final String expires, final long hours) throws IOException {
        assertEquals(0, create(expires).exitCode());
        final KeyRow key = new KeyFile(home.resolve("keys")).read().get(0);
        assertEquals(hours, Duration.between(key.createdAt(), key.expiresAt()).plusMinutes(30).toHours());
        assertTrue(Program.ask("keys", "list", "--data", home.toString()).out().contains(key.expiresAt().toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"90", "0d", "3m", "2020-01-01T00:00:00Z", "2099-01-01"})
    void shouldRefuseWhatIsNoTimeInTheFuture(final String expires) {
        final Program.Ended refused = create(expires);
        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("--expires: must be in the future"), refused::err);
        assertFalse(Files.exists(home.resolve("keys")));
    }
}
