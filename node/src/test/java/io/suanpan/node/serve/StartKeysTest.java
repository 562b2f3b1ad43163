package io.suanpan.node.serve;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node never loses its locks without a word. */
class StartKeysTest {
    @TempDir
    private Path home;

    private boolean needsKeys(final String settings) throws IOException {
        return StartKeys.read(NodeSettings.parse(settings), home.resolve("data")).areNeeded();
    }

    private String refusal(final String settings) {
        return assertThrows(SettingsException.class, () -> needsKeys(settings)).getMessage();
    }

    @Test
    void shouldRefuseANamedFileThatIsMissing() throws IOException {
        assertTrue(refusal("keys.file = \"" + home.resolve("kyes") + '"').contains("kyes does not exist. Correct the setting"));
        assertFalse(needsKeys(""));
    }

    @Test
    void shouldNoteAFirstKeyThatComesAfterTheStart() throws IOException {
        final Keys keys = StartKeys.read(NodeSettings.parse(""), home.resolve("data"));
        final KeyFile file = new KeyFile(home.resolve("data/keys"));
        file.create("shop", Role.TRANSACT);
        keys.look();
        Files.delete(file.path());
        assertTrue(refusal("").contains("this node has had keys"));
    }

    @Test
    void shouldTakeOnlyTheSafeValueOfHideCounts() throws IOException {
        assertFalse(needsKeys("security.hide-counts = true"));
        assertTrue(refusal("security.hide-counts = false").contains("Remove the setting"));
    }

    @Test
    void shouldRefuseToStartWithoutTheKeysThatItHasHad() throws IOException {
        final Path file = home.resolve("keys");
        final String named = "keys.file = \"" + file + '"';
        new KeyFile(file).create("shop", Role.TRANSACT);
        assertTrue(needsKeys(named));
        assertTrue(refusal("").contains("does not exist, but this node has had keys"), "the setting was lost");
        Files.writeString(file, "");
        assertTrue(refusal(named).contains("has no key, but this node has had keys"));
        Files.delete(home.resolve("data/keys-in-use"));
        assertFalse(needsKeys(named));
    }
}
