package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.node.config.NodeSettings;
import io.suanpan.settings.SettingsException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A file of settings that is named without a directory finds the files that it includes. */
class IncludeTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"keys list --config a.conf", "iso8583 --config a.conf"})
    void shouldReadThem(final String line) throws Exception {
        assertReadsIncluded(home, line);
    }

    @Test
    void shouldNotStartWithoutOne() throws Exception {
        final Path file = Files.writeString(home.resolve("a.conf"), "include \"site.conf\"\nnode.data = books\n");
        assertTrue(assertThrows(SettingsException.class, () -> NodeSettings.of(file)).getMessage().contains("site.conf"));
    }

    /** Runs a command line that reads {@code a.conf}. */
    static void assertReadsIncluded(final Path home, final String line) throws Exception {
        Files.writeString(home.resolve("a.conf"), "include \"b.conf\"\n");
        Files.writeString(home.resolve("b.conf"), "only-in-b = 1\n");
        final Process process = Program.process(line.split(" ", -1)).directory(home.toFile()).redirectErrorStream(true).start();
        final String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(2, process.waitFor(), said);
        assertTrue(said.contains("only-in-b"), said);
    }
}
