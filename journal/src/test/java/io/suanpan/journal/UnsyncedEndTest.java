package io.suanpan.journal;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.journal.entry.JournalPlace;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.journal.file.JournalWalk;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals whose last files have lost unsynced pages. */
class UnsyncedEndTest {
    private static final int COMMANDS = 100;
    private static final int SYNCED_ENTRIES = 5;
    private static final int ENTRIES = 14;

    @TempDir
    private Path home;

    private JournalContext context(final String name) {
        return JournalRig.context(home.resolve(name), Durability.PROCESS).rollBytes(1 << 16);
    }

    /** Leaves the directories "synced" and "killed". */
    private void write() {
        try (JournalRig rig = new JournalRig(context("live"))) {
            for (int entry = 1; entry <= ENTRIES; entry++) {
                rig.write(COMMANDS);
                if (entry == SYNCED_ENTRIES) {
                    rig.log().fsync();
                    PowerCut.copy(home.resolve("live"), home.resolve("synced"));
                }
            }
            PowerCut.copy(home.resolve("live"), home.resolve("killed"));
        }
    }

    private void wipeEntry(final int index) {
        final JournalPlace place = Bytes.places(home.resolve("killed")).get(index);
        Bytes.put(place.file(), place.offset(), new byte[512]);
    }

    @Test
    void shouldContinueWhicheverUnsyncedPagesAreLost() {
        write();
        final SplittableRandom random = new SplittableRandom(Seeds.next(UnsyncedEndTest.class));
        for (int round = 0; round < 8; round++) {
            final String name = "cut-" + round;
            PowerCut.copy(home.resolve("killed"), home.resolve(name));
            PowerCut.cut(home.resolve("synced"), home.resolve(name), random, List.of());
            final long kept;
            try (JournalRig rig = new JournalRig(context(name).boot("the next"))) {
                kept = rig.replayed().last();
                assertTrue(kept >= SYNCED_ENTRIES * COMMANDS);
                rig.write(COMMANDS);
            }
            try (JournalRig rig = new JournalRig(context(name))) {
                assertEquals(kept + COMMANDS, rig.replayed().last());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCutAtAGapOnlyAfterAPowerFailureOrBesideALog(final boolean followsLog) {
        write();
        wipeEntry(SYNCED_ENTRIES);
        final JournalContext context = followsLog ? context("killed").followingLog() : context("killed");
        if (!followsLog) {
            assertThrows(DamagedJournalException.class, () -> new JournalRig(context).close());
        }
        try (JournalRig rig = new JournalRig(followsLog ? context : context.boot("the next"))) {
            assertEquals(SYNCED_ENTRIES * COMMANDS, rig.replayed().last());
            assertEquals(followsLog, rig.log().recovery().keptAside() == null, "only a log makes the removed entries needless");
        }
    }

    @Test
    void shouldRefuseAGapInWhatWasSynced() {
        write();
        wipeEntry(SYNCED_ENTRIES - 1);
        assertThrows(DamagedJournalException.class, () -> new JournalRig(context("killed").boot("the next")).close());
    }

    @Test
    void shouldRestoreALostEndMark() {
        write();
        final Path file = Bytes.places(home.resolve("killed")).get(SYNCED_ENTRIES).file();
        final long end;
        try (JournalWalk walk = new JournalWalk(List.of(new JournalFile(file)))) {
            while (walk.next()) {
                // to its end
            }
            assertTrue(walk.ended());
            end = walk.place().offset();
        }
        Bytes.put(file, end, new byte[Integer.BYTES]);
        new JournalRig(context("killed").boot("the next")).close();
        assertArrayEquals(new byte[] {0, 0, 0, (byte) 0xC0}, Bytes.get(file, end, Integer.BYTES));
    }
}
