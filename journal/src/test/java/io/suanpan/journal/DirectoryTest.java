package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.file.DirectoryInUseException;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.OperatingSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Access to a data directory: its lock, and its ledger parameters. */
class DirectoryTest {
    @TempDir
    private Path directory;

    @Test
    void shouldRefuseASecondOpeningInTheSameProcess() {
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            final DirectoryInUseException refused = assertThrows(DirectoryInUseException.class,
                () -> ChronicleCommandLog.open(JournalRig.context(directory, Durability.PROCESS)));
            assertEquals(Long.toString(ProcessHandle.current().pid()), refused.owner());
            rig.write(3);
        }
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            assertEquals(3, rig.replayed().last());
        }
    }

    @Test
    void shouldFreeTheDirectoryAfterAnInterruptHasClosedItsLock() {
        try (DirectoryLock lock = DirectoryLock.take(directory)) {
            Thread.currentThread().interrupt();
            assertThrows(RuntimeException.class, () -> lock.cleanlyClosed("boot"));
        } finally {
            Thread.interrupted();
        }
        DirectoryLock.take(directory).close();
    }

    /** Looking at a lock, or being refused, must not lose the one that the process has. */
    @Test
    void shouldStillHaveTheDirectoryAfterASecondOpeningWasRefused() throws Exception {
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            assertThrows(DirectoryInUseException.class,
                () -> ChronicleCommandLog.open(JournalRig.context(directory, Durability.PROCESS)));
            assertThrows(DirectoryInUseException.class, () -> DirectoryLock.requireFree(directory));
            try (WriterProcess writer = new WriterProcess(directory, Durability.PROCESS, 1)) {
                assertThrows(IOException.class, () -> writer.awaitAcknowledged(1), "another process could take the directory");
            }
            rig.write(3);
        }
        DirectoryLock.requireFree(directory);
    }

    /** A checksum or a copy in the same process opens and closes the file. An interrupt closes the lock's own channel. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheDirectoryWhenItsProcessClosesTheLockFile(final boolean byInterrupt) throws Exception {
        assumeLinux();
        try (DirectoryLock lock = DirectoryLock.take(directory)) {
            if (byInterrupt) {
                Thread.currentThread().interrupt();
                assertThrows(RuntimeException.class, () -> lock.cleanlyClosed("boot"));
                assertTrue(Thread.interrupted());
            } else {
                Files.readAllBytes(directory.resolve(DirectoryLock.FILE));
            }
            try (WriterProcess writer = new WriterProcess(directory, Durability.PROCESS, 1)) {
                assertThrows(IOException.class, () -> writer.awaitAcknowledged(1), "another process could take the directory");
            }
        }
    }

    /** Released builds lock the file through the JDK. */
    @Test
    void shouldExcludeALockOfTheJdkAndBeExcludedByIt() throws IOException {
        assumeLinux();
        final Path file = Files.createFile(directory.resolve(DirectoryLock.FILE));
        try (FileChannel other = FileChannel.open(file, StandardOpenOption.WRITE)) {
            final DirectoryLock lock = DirectoryLock.take(directory);
            try (lock) {
                assertNull(other.tryLock());
            }
            assertNotNull(other.tryLock());
            assertThrows(DirectoryInUseException.class, () -> DirectoryLock.take(directory));
        }
    }

    private static void assumeLinux() {
        assumeFalse(OperatingSystem.current().pageCache() == null, "the plain JDK has only the locks of a process");
    }

    @Test
    void shouldSayThatADirectoryIsFree() throws Exception {
        DirectoryLock.requireFree(directory.resolve("nowhere"));
        DirectoryLock.requireFree(directory);
        try (WriterProcess writer = new WriterProcess(directory, Durability.PROCESS, 1)) {
            writer.awaitAcknowledged(1);
            final DirectoryInUseException refused = assertThrows(
                DirectoryInUseException.class, () -> DirectoryLock.requireFree(directory));
            assertEquals(Long.toString(writer.pid()), refused.owner());
            writer.kill();
        }
        DirectoryLock.requireFree(directory);
    }

    @Test
    void shouldNameTheProcessThatHasTheDirectory() throws Exception {
        try (WriterProcess writer = new WriterProcess(directory, Durability.PROCESS, 1)) {
            writer.awaitAcknowledged(100);
            final DirectoryInUseException refused = assertThrows(DirectoryInUseException.class,
                () -> ChronicleCommandLog.open(JournalRig.context(directory, Durability.PROCESS)));
            assertEquals("data directory " + directory + " is in use by process " + writer.pid(), refused.getMessage());
        }
    }

    /** Root may write anywhere: there is nothing to see then. */
    @Test
    void shouldSayBeforeTheReplayThatItMayNotWrite() throws IOException {
        final Path queue = Files.createDirectory(directory.resolve(JournalContext.QUEUE_DIRECTORY));
        assertTrue(queue.toFile().setWritable(false));
        assumeFalse(Files.isWritable(queue), "this process may write to every directory");
        final UncheckedIOException refused = assertThrows(UncheckedIOException.class,
            () -> ChronicleCommandLog.open(JournalRig.context(directory, Durability.PROCESS)));
        assertEquals(queue.toString(), refused.getCause().getMessage());
    }

    @Test
    void shouldRefuseOtherParametersAndNameBothValues() {
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            rig.write(1);
        }
        final TreeMap<String, String> other = new TreeMap<>(JournalRig.context(directory, Durability.PROCESS).parameters());
        other.put("transfers", "6000");
        final JournalContext context = JournalRig.context(directory, Durability.PROCESS).parameters(other);
        final ParametersMismatchException refused = assertThrows(ParametersMismatchException.class,
            () -> ChronicleCommandLog.open(context));
        assertEquals("transfers", refused.parameter());
        assertTrue(refused.getMessage().contains("transfers = 5000, now 6000"), refused.getMessage());
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            assertEquals(1, rig.replayed().last());
        }
    }

    @Test
    void shouldRefuseAnEntryThatDoesNotContinue() {
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            rig.write(2);
            final FrameSource source = new FrameSource(4);
            assertThrows(IllegalArgumentException.class, () -> rig.log().append(source.take(1), 2, 0, 0));
            assertThrows(IllegalStateException.class, () -> rig.log().commit());
        }
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, Durability.PROCESS))) {
            assertEquals(2, rig.replayed().last());
        }
    }
}
