package io.suanpan.journal.file;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Replacement of files with a copy. A second file stands for the disk; FailingDiskTest has real failures. */
class UnwrittenPagesTest {
    private static final int FILE_BYTES = (1 << 20) + 3 * DirectFile.BLOCK_BYTES + 7;

    enum Disk {
        SAME, OTHER_BYTE, ENDS_WITHIN_A_PAGE, ENDS_EARLY, READ_FAILS, NO_DIRECT_READS
    }

    @ParameterizedTest
    @CsvSource({"SAME, false", "OTHER_BYTE, true", "ENDS_WITHIN_A_PAGE, true", "ENDS_EARLY, true", "READ_FAILS, true",
        "NO_DIRECT_READS, false"})
    void shouldReplaceAFileThatTheDiskDoesNotShow(final Disk disk, final boolean isReplaced, @TempDir final Path home) throws IOException {
        final byte[] shown = new byte[FILE_BYTES];
        new Random(1).nextBytes(shown);
        final Path file = Files.write(home.resolve("file"), shown);
        final Path original = Files.createLink(home.resolve("original"), file);
        final FileChannel reads = FileChannel.open(Files.write(home.resolve("disk"), stored(disk, shown)));
        if (disk == Disk.READ_FAILS || disk == Disk.NO_DIRECT_READS) {
            reads.close();
        }

        UnwrittenPages.write(file, path -> disk == Disk.NO_DIRECT_READS ? null : reads);

        assertEquals(isReplaced, !Files.isSameFile(original, file));
        assertArrayEquals(shown, Files.readAllBytes(file));
    }

    private static byte[] stored(final Disk disk, final byte[] shown) {
        final int bytes = switch (disk) {
            case ENDS_WITHIN_A_PAGE -> FILE_BYTES - 1;
            case ENDS_EARLY -> DirectFile.BLOCK_BYTES;
            default -> FILE_BYTES;
        };
        final byte[] stored = Arrays.copyOf(shown, bytes);
        if (disk == Disk.OTHER_BYTE) {
            stored[FILE_BYTES - 1]++;
        }
        return stored;
    }
}
