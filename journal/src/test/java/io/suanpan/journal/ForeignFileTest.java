package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.log.Durability;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.file.CycleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A journal whose newest file is the first file of another journal. A start and both verifications must find the same fault. */
class ForeignFileTest {
    @TempDir
    private Path own;
    @TempDir
    private Path other;

    @ParameterizedTest
    @CsvSource({
        "8, the hash of the previous entry does not match",
        "6, sequence 9 instead of 7",
        "10, no entry begins at sequence 11"})
    void shouldRefuseACommitRingThatDoesNotContinueTheFile(final int commands, final String fault) throws IOException {
        write(own, Durability.DISK, 4, 4, 4);
        write(other, Durability.DISK, commands);
        assertRefused(Durability.DISK, "commit ring does not continue the journal: " + fault);
    }

    /** Either file can be the foreign one, so a start must not cut the shorter one off like the rest of a write. */
    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    void shouldRefuseASecondBeginning(final int count) throws IOException {
        try (JournalRig rig = new JournalRig(JournalRig.context(own, Durability.PROCESS).rollBytes(1 << 18))) {
            while (CycleFiles.list(own.resolve(JournalContext.QUEUE_DIRECTORY)).size() < 2) {
                rig.write(100);
            }
        }
        final long next = JournalFiles.of(own).list().get(1).firstSequence();
        final int[] entries = new int[count];
        Arrays.fill(entries, 101);
        write(other, Durability.PROCESS, entries);
        assertRefused(Durability.PROCESS, "sequence 1 instead of " + next);
    }

    private static void write(final Path directory, final Durability durability, final int... entries) {
        try (JournalRig rig = new JournalRig(JournalRig.context(directory, durability))) {
            Arrays.stream(entries).forEach(rig::write);
        }
    }

    private void assertRefused(final Durability durability, final String fault) throws IOException {
        Files.copy(Bytes.newestFile(other), Bytes.newestFile(own), StandardCopyOption.REPLACE_EXISTING);
        assertEquals(fault, new JournalVerifier(JournalFiles.of(own), null, null, (d, s, b, t) -> {}).verify().fault());
        assertEquals(fault, new StructureVerifier(JournalFiles.of(own), null, (d, s, b, t) -> {}).verify().fault());
        assertEquals(fault, assertThrows(DamagedJournalException.class, () -> write(own, durability)).reason());
    }
}
