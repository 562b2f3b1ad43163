package io.suanpan.engine.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
    @ValueSource(strings = {"700", "755", "1777"})
    void shouldCreateForTheOwnerAlone(final String mode) throws IOException {
        final Path parent = directory(home.resolve("parent"), mode);
        final Path journal = DurableFiles.createDirectories(parent.resolve("data/journal"));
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
    void shouldLeaveTheUmaskInChargeBelowADirectoryOfAGroup() throws IOException {
        final Path shared = directory(home.resolve("shared"), "750");
        for (final Path parent : List.of(shared, directory(shared.resolve("older"), "755"))) {
            assertEquals(mode(Files.createFile(parent.resolve("usual"))), mode(OwnerOnly.createFile(parent.resolve("file"))));
            assertEquals(mode(Files.createDirectory(parent.resolve("plain"))), mode(DurableFiles.createDirectories(parent.resolve("a/b"))));
        }
        assertEquals("rwxr-x---", mode(DurableFiles.createDirectories(shared)));
    }

    @Test
    void shouldKeepOnlyTheGroupInADirectoryWithSetgid() throws IOException {
        final Path outbox = directory(home.resolve("outbox"), "2775");
        final String usual = mode(Files.createFile(outbox.resolve("usual")));
        assertEquals(usual.substring(0, 6) + "---", mode(OwnerOnly.createFile(outbox.resolve("payouts"))));
    }
}
