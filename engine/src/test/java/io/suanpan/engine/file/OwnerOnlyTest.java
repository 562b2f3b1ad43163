package io.suanpan.engine.file;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OwnerOnlyTest {
    @TempDir
    private Path home;

    private static Path directory(final Path path, final String mode) throws IOException {
        return Files.setAttribute(Files.createDirectory(path), "unix:mode", Integer.parseInt(mode, 8));
    }

    private static String mode(final Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    @ParameterizedTest
    @ValueSource(strings = {"700", "750", "755", "1777", "2755"})
    void shouldCreateForTheOwnerAlone(final String mode) throws IOException {
        final Path parent = directory(home.resolve("parent"), mode);
        final Path journal = DurableFiles.createDirectories(parent.resolve("data/journal"));
        Files.setAttribute(Files.createFile(parent.resolve("cursor.part")), "unix:mode", Integer.parseInt("644", 8));
        DurableFiles.write(parent.resolve("cursor"), "7");
        final Path driver = directory(parent.resolve("driver"), "755");
        final Path images = directory(driver.resolve("images"), "755");
        OwnerOnly.close(driver);
        for (final Path each : List.of(journal, journal.getParent(), OwnerOnly.createDirectory(parent.resolve("stage")), driver, images)) {
            assertEquals("rwx------", mode(each), each::toString);
        }
        assertEquals("rw-------", mode(parent.resolve("cursor")));
    }

    @Test
    void shouldKeepOnlyTheGroupBelowASharedDirectory() throws IOException {
        final Path outbox = directory(home.resolve("outbox"), "2750");
        final String usual = mode(Files.createFile(outbox.resolve("usual")));
        for (final Path parent : List.of(outbox, DurableFiles.createDirectories(outbox.resolve("a/b")))) {
            assertEquals(usual.substring(0, 6) + "---", mode(OwnerOnly.createFile(parent.resolve("payouts"))));
        }
    }

    @ParameterizedTest
    @CsvSource({"755, 750", "700, 700", "2775, 2770", "1777, 1777"})
    void shouldCloseADataDirectoryOnlyToOthers(final String before, final String after) throws IOException {
        final Path data = directory(home.resolve("data"), before);
        OwnerOnly.closeToOthers(data);
        assertEquals(Files.getAttribute(directory(home.resolve("expected"), after), "unix:mode"), Files.getAttribute(data, "unix:mode"));
    }

    @Test
    void shouldGiveWhatRootCreatesToTheOwnerOfTheDirectory() throws IOException {
        assumeTrue(Files.getAttribute(home, "unix:uid").equals(0));
        final Path service = Files.setAttribute(directory(home.resolve("service"), "700"), "unix:uid", 10_001);
        final Path file = OwnerOnly.createFile(DurableFiles.createDirectories(service.resolve("a/b")).resolve("file"));
        for (final Path each : List.of(file, file.getParent(), service.resolve("a"))) {
            assertEquals(10_001, Files.getAttribute(each, "unix:uid"));
        }
    }
}
