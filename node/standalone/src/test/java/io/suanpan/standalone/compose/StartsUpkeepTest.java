package io.suanpan.standalone.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import io.suanpan.standalone.config.StandaloneSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Snapshots that a node keeps for past dates. In a script, p is many payments, 1 is one, c a day-cut and s a snapshot. */
class StartsUpkeepTest {
    private static final int MANY = 2_000;
    private final List<Long> snapshots = new ArrayList<>();

    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "ps1cs1s1s1s, [1]", // it ends with the cut
        "ps1c1s1s1s1s, [0]", // a payment has followed the cut
        "ps1c1cs1s1s1s, [0]", // a date lies between the two
        "pscs1cs1cs1cs, [1]", // small days share a start
        "pscspscs1s1s1s, '[3, 1]'",
        "1scs1s, []",
        "pspspsps, []",
        "ppppppppppppppppps1s1s1s, [0]"})
    void shouldKeepTheLastSnapshotBeforeEachLargeDate(final String script, final String kept) throws Exception {
        play(script, "", new StartsUpkeep(data(), null, false, 0, MANY));
        assertEquals(kept, starts(data()));
    }

    @Test
    void shouldGiveWayOnAShortDisk() throws Exception {
        play("pscs", "", new StartsUpkeep(data(), null, false, 0, MANY));
        final StartsUpkeep isShort = new StartsUpkeep(data(), null, false, Long.MAX_VALUE, MANY);
        isShort.makeRoom();
        isShort.run(new SnapshotCatalog(data()), () -> {});
        assertEquals("[]", starts(data()));
    }

    @ParameterizedTest
    @CsvSource({"false, false, [1], []", "true, false, [], []", "true, true, [], [1]"})
    void shouldFollowTheJournal(final boolean deletes, final boolean archives, final String inData, final String inArchive)
        throws Exception {
        final Path archive = home.resolve("archive");
        final StartsUpkeep upkeep = new StartsUpkeep(data(), archives ? archive : null, deletes, 0, MANY);
        play("pscspppppppps1s1s", archives ? "journal.archive-to = \"" + archive + '"' : "", upkeep);
        final List<JournalFile> files = JournalFiles.of(data()).list();
        for (final JournalFile file : files.subList(0, files.size() - 1)) {
            Files.delete(file.path());
        }
        upkeep.run(new SnapshotCatalog(data()), () -> {});
        assertEquals(inData + inArchive, starts(data()) + starts(archive));
    }

    private void play(final String script, final String more, final StartsUpkeep upkeep) throws Exception {
        final StandaloneSettings settings = StandaloneSettings.read(Files.writeString(home.resolve("node.conf"), more + """

            ledger { accounts = 10, transfers = 100, holds = 10, closings = 10, velocities = 10, groups = 10 }, history.enabled = false
            node { entry-commands = 2048, page-rows = 8192, ring-commands = 16384 }
            journal { block-bytes = 4 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }
            snapshot { free-bytes = 0, at-day-cut = false, at-shutdown = false, copied-bytes = 16 MiB }
            """));
        try (ChronicleCommandLog log = ChronicleCommandLog.open(
            settings.journal().directory(data()).parameters(settings.ledger(new TreeMap<>()).parameters()))) {
            log.replay(0, (frames, digestSequence, digest, bookDate) -> {}); // only existing books have such small snapshots
        }
        try (NodeEngine node = new EngineOpening(settings).keptIn(data(), Durability.PROCESS).takingSnapshots().open()) {
            for (int i = 0; i < script.length(); i++) {
                final Command payment = Command.of(Operation.TRANSFER).id(i + 1).debitAccountId(1).creditAccountId(2).amount(1).build();
                switch (script.charAt(i)) {
                    case 'p' -> node.engine().execute(Collections.nCopies(MANY, payment));
                    case '1' -> node.engine().execute(payment);
                    case 'c' -> node.engine().execute(Command.of(Operation.DAY_CUT).bookDate(i + 1).build());
                    default -> {
                        snapshots.add(node.snapshotter().request().get().facts().sequence());
                        upkeep.run(new SnapshotCatalog(data()), () -> {});
                    }
                }
            }
            Await.until("a file is archived", () -> upkeep.archive() == null || node.trim().archived() > 0);
        }
    }

    private Path data() {
        return home.resolve("data");
    }

    private String starts(final Path directory) {
        return new ReplayStarts(directory).list().stream().map(start -> snapshots.indexOf(start.sequence())).toList().toString();
    }
}
