package io.suanpan.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Includes and encodings of a server's settings. */
class SettingsFileTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @ValueSource(strings = {"'site.conf'", "'site'", "file('site.conf')", "classpath('site.conf')", "url('@site.conf')", "'@site.conf'"})
    void shouldRefuseAMissingInclude(final String name) throws IOException {
        for (final String include : List.of(name, "required(" + name + ")")) {
            final Path file = including(include);
            final String text = Files.readString(file);
            assertTrue(assertThrows(SettingsException.class, () -> SettingsFile.read(file)).getMessage().contains("site"));
            assertTrue(assertThrows(SettingsException.class, () -> SettingsFile.read(text)).getMessage().contains("site"));
        }
    }

    @ParameterizedTest
    @ValueSource(
        strings = {"'site.json'", "'site'", "required('site')", "url('@site.json')", "'@site.json'", "'packed'", "classpath('packed')"})
    void shouldFindAnInclude(final String name) throws IOException {
        Files.writeString(home.resolve("site.json"), "{\"data\": \"books\"}");
        assertEquals("books", SettingsFile.read(including(name)).getString("data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"url('@site.conf')", "'@site.conf'"})
    void shouldFollowNoUrlInAForeignFile(final String name) throws IOException {
        Files.writeString(home.resolve("site.conf"), "data = books");
        assertThrows(SettingsException.class, () -> SettingsFile.readForeign(including(name), Files::newBufferedReader));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM"})
    void shouldReadBehindAComment(final String charset) throws IOException {
        final Path file = Files.writeString(home.resolve("node.conf"), "# 账本\rdata = books\r", Charset.forName(charset));
        assertEquals("books", SettingsFile.read(file).getString("data"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"GBK", "UTF-16LE", "UTF-16BE"})
    void shouldRefuseAnotherCharset(final String charset) throws IOException {
        final Path file = Files.writeString(home.resolve("node.conf"), "# node\r\ndata = 账本\r\n", Charset.forName(charset));
        final String message = assertThrows(SettingsException.class, () -> SettingsFile.read(file)).getMessage();
        assertTrue(message.startsWith(file + ": line " + (charset.equals("GBK") ? 2 : 1)) && message.endsWith("save it as UTF-8"), message);
    }

    private Path including(final String name) throws IOException {
        return Files.writeString(home.resolve("node.conf"), "include " + name.replace('\'', '"').replace("@", home.toUri().toString()));
    }
}
