package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.file.JournalPieces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of a journal that two members have in files of different sizes. */
class JournalCopyTest {
    private static final int ENTRIES = 600;
    private static final int COMMANDS = 400;

    @TempDir
    private Path home;

    private JournalContext context(final String name, final int rollMib) {
        return JournalRig.context(home.resolve(name), Durability.PROCESS).rollBytes((long) rollMib << 20);
    }

    private JournalPieces write(final String name, final int rollMib, final int entries, final int commands) {
        try (JournalRig rig = new JournalRig(context(name, rollMib))) {
            IntStream.range(0, entries).forEach(entry -> rig.write(commands));
        }
        return new JournalPieces(home.resolve(name).resolve(JournalContext.QUEUE_DIRECTORY));
    }

    private List<Integer> checksums(final String name) {
        final List<Integer> checksums = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(home.resolve(name), 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                checksums.add(reader.entry().headerCrc());
            }
            assertNull(reader.fault());
        }
        return checksums;
    }

    @Test
    void shouldContinueFromAnyMemberWhateverTheOffsetSays() throws IOException {
        final Random random = new Random(Seeds.next(JournalCopyTest.class));
        final List<JournalPieces> members = List.of(write("a", 2, ENTRIES, COMMANDS), write("b", 16, ENTRIES, COMMANDS));
        write("behind", 2, ENTRIES / 3, COMMANDS);
        final List<Integer> own = checksums("behind");
        JournalCopy.link(home.resolve("behind"), home.resolve("copy"));
        final long last = (ENTRIES - 1L) * COMMANDS;
        long offset = 0;
        for (long next = 0; next <= last;) {
            try (JournalCopy copy = JournalCopy.open(context("copy", 3))) {
                final long from = copy.nextSequence();
                final byte[] piece = members.get(random.nextInt(2)).read(from, Math.min(last, from - 1 + 90L * COMMANDS),
                    random.nextBoolean() ? offset : random.nextInt(1 << 21));
                assertNull(copy.append(piece));
                offset = ByteBuffer.wrap(piece).order(ByteOrder.LITTLE_ENDIAN).getLong();
                next = copy.nextSequence();
                assertTrue(next > from);
            }
        }
        assertEquals(checksums("a").subList(0, ENTRIES - 1), checksums("copy"));
        assertEquals(own, checksums("behind"));
        try (JournalRig node = new JournalRig(context("copy", 3))) {
            assertEquals(last, node.replayed().last());
        }
    }

    @Test
    void shouldTakeNothingThatIsDamagedOrOfOtherBooks() {
        final byte[] piece = write("a", 2, 4, 3).read(1, 6, 0);
        final JournalPieces other = write("other", 2, 9, 2);
        try (JournalCopy copy = JournalCopy.open(context("copy", 2))) {
            piece[piece.length - 9] ^= 1;
            assertEquals("checksum of the payload does not match", copy.append(piece));
            assertEquals(4, copy.nextSequence());
            assertEquals("sequence 5 instead of 4", copy.append(other.read(4, 18, 0)));
            assertNull(copy.append(new JournalPieces(home.resolve("a/journal")).read(4, 6, 0)));
            assertEquals("the hash of the previous entry does not match", copy.append(other.read(7, 18, 0)));
            assertEquals("too short for an entry", copy.append(Arrays.copyOf(piece, 20)));
        }
        assertEquals(checksums("a").subList(0, 2), checksums("copy"));
    }
}
