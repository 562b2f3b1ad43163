package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.DigestTrail;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Single flipped bit, anywhere in any document before the last: the journal is refused, and the message names the
 * place.
 */
@Tag(Campaign.SCALED)
class FlippedBitTest {
    private static final int PREAMBLE_BYTES = 20;
    private static final int DOCUMENT_HEADER_BYTES = 84;
    private static final int PER_DOCUMENT = Campaign.size(1, 6);
    private static final int HEADER_BYTES = 197;
    private static final int STEP = Campaign.step(60, 12);

    @TempDir
    private Path directory;
    private List<JournalPlace> places;
    private final SplittableRandom random = new SplittableRandom(42);

    @BeforeEach
    void writeEntries() {
        try (JournalRig rig = new JournalRig(context())) {
            for (int i = 0; i < 12; i++) {
                rig.write(1 + i * 20);
            }
        }
        places = Bytes.places(directory);
        assertTrue(places.get(0).file().compareTo(places.get(places.size() - 1).file()) < 0, "more than one file");
    }

    private JournalContext context() {
        return JournalRig.context(directory, Durability.PROCESS).rollBytes(1 << 17);
    }

    @Test
    void shouldRefuseAndLocateAFlipAnywhereBeforeTheLastDocument() {
        for (int i = 0; i < places.size() - 2; i++) {
            final JournalPlace place = places.get(i);
            final int length = length(place, places.get(i + 1));
            for (int n = 0; n < PER_DOCUMENT; n++) {
                final long offset = place.offset() + (n < 4 ? n : random.nextInt(length));
                flipAndCheck(place, offset, random.nextInt(8));
            }
        }
        try (JournalRig rig = new JournalRig(context())) {
            assertEquals(12, rig.replayed().entries());
        }
    }

    /** Bytes of a document that are certainly its own: up to the next preamble, or the header if the next is in another file. */
    private static int length(final JournalPlace place, final JournalPlace next) {
        return next.file().equals(place.file()) ? (int) (next.offset() - place.offset()) - PREAMBLE_BYTES : DOCUMENT_HEADER_BYTES;
    }

    private void flipAndCheck(final JournalPlace place, final long offset, final int bit) {
        Bytes.flip(place.file(), offset, bit);
        final String where = "bit " + bit + " of " + offset + " in " + place;
        final DamagedJournalException refused = assertThrows(DamagedJournalException.class, () -> new JournalRig(context()).close(), where);
        assertEquals(place, refused.place(), where);
        assertNotNull(refused.reason());
        final VerifyReport report = new JournalVerifier(JournalFiles.of(directory), null, null, (d, s, b, t) -> {}).verify();
        assertFalse(report.valid(), where);
        assertEquals(place, report.place(), where);
        assertEquals(place.sequence() - 1, report.lastSequence());
        Bytes.flip(place.file(), offset, bit);
    }

    @Test
    void shouldRefuseAFlipInAPreamble() {
        final JournalPlace first = places.get(0);
        Bytes.flip(first.file(), first.offset() - PREAMBLE_BYTES, 3);
        assertThrows(DamagedJournalException.class, () -> new JournalRig(context()).close());
        Bytes.flip(first.file(), first.offset() - PREAMBLE_BYTES, 3);
    }

    /**
     * Chronicle's own header is created again if it is unreadable: in the newest file and in older ones, and also if
     * the newest one is continued or full.
     */
    @ParameterizedTest(name = "rolled at {0} bytes")
    @ValueSource(longs = {1 << 17, 1 << 16})
    void shouldMakeChroniclesHeaderAnew(final long rollBytes) throws Exception {
        final List<Path> files = places.stream().map(JournalPlace::file).distinct().toList();
        int madeAnew = 0;
        for (final Path file : List.of(files.get(files.size() - 1), files.get(files.size() - 2), files.get(0))) {
            for (int offset = 4; offset < HEADER_BYTES; offset += STEP + random.nextInt(6)) {
                final byte[] whole = Files.readAllBytes(file);
                Bytes.flip(file, offset, random.nextInt(8));
                for (int start = 0; start < 2; start++) {
                    try (JournalRig rig = new JournalRig(context().rollBytes(rollBytes))) {
                        assertEquals(12, rig.replayed().entries(), "byte " + offset + " of " + file);
                    }
                }
                madeAnew += removeKept() ? 1 : 0;
                Files.write(file, whole);
            }
        }
        assertTrue(madeAnew > 0, madeAnew + " made anew");
        System.out.println("FlippedBitTest: " + madeAnew + " headers made anew");
    }

    private boolean removeKept() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("journal"))) {
            for (final Path kept : files.filter(file -> file.toString().endsWith(".damaged")).toList()) {
                Files.delete(kept);
                return true;
            }
        }
        return false;
    }

    @Test
    void shouldRefuseAMissingFile() {
        assertTrue(places.get(0).file().toFile().delete());
        assertThrows(DamagedJournalException.class, () -> new JournalRig(context()).close());
    }

    @Test
    void shouldVerifyAWholeJournalWithItsDigests() {
        final VerifyReport report = new JournalVerifier(JournalFiles.of(directory), null, new Digests(Long.MAX_VALUE), (d, s, b, t) -> {})
            .verify();
        assertTrue(report.valid(), report.fault());
        assertEquals(12, report.documents());
        assertEquals(12, report.digestsCompared());
        assertEquals("1000", report.parameters().get("accounts"));
        assertEquals(0, report.tornBytes());
    }

    @Test
    void shouldFindAWrongDigest() {
        final VerifyReport report = new JournalVerifier(JournalFiles.of(directory), null, new Digests(200), (d, s, b, t) -> {}).verify();
        assertFalse(report.valid());
        assertTrue(report.place().sequence() > 200);
        assertTrue(report.fault().contains(": digest after sequence 2"), report.fault());
    }

    @Test
    void shouldFindAWrongDigestAtTheVeryStart() {
        final VerifyReport report = new JournalVerifier(JournalFiles.of(directory), null, new Digests(-1), (d, s, b, t) -> {}).verify();
        assertTrue(report.fault().contains(": digest after sequence 0:"), report.fault());
        assertEquals(1, report.place().sequence());
    }

    /** Digests as they were written up to a sequence, and wrong ones after it. */
    private static final class Digests implements EntryHandler {
        private final long rightThrough;
        private final DigestTrail trail;

        private Digests(final long rightThrough) {
            this.rightThrough = rightThrough;
            trail = new DigestTrail(0, digest(0));
        }

        @Override
        public void onEntry(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
            final long last = CommandFrame.sequence(frames.buffer(), frames.offset(frames.count() - 1));
            final String fault = trail.fault(last, digestSequence, digest);
            if (fault != null) {
                throw new ReplayException(fault, last - frames.count() + 1);
            }
            trail.add(last, digest(last));
        }

        private long digest(final long sequence) {
            return FrameSource.digest(sequence) + (sequence > rightThrough ? 1 : 0);
        }
    }

    @Test
    void shouldReadARangeOfSequences() {
        try (JournalReader reader = JournalReader.open(directory, 100, 130)) {
            long entries = 0;
            while (reader.next()) {
                assertTrue(reader.entry().lastSequence() >= 100 && reader.entry().firstSequence() <= 130);
                entries++;
            }
            assertEquals(2, entries);
        }
    }
}
