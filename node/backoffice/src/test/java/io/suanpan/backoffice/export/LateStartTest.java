package io.suanpan.backoffice.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.Shoppers;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalReader;
import io.suanpan.snapshot.StillState;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.starts.ReplayStarts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports that begin at a snapshot, compared with those that begin at the first command. */
class LateStartTest {
    private static final int DAYS = 4;
    private static final long START_NS = 1_795_000_000_000_000_000L;
    private static final long DAY_NS = 2_000_000_000L;

    @TempDir
    private Path home;
    private long firstReplayed;

    @Test
    @Tag(Campaign.SCALED)
    void shouldWriteTheSameBytesFromEachStart() throws IOException {
        for (int round = 0; round < Campaign.size(1, 5); round++) {
            final Path data = home.resolve("data-" + round);
            final List<Long> cuts = trade(data, Seeds.next(LateStartTest.class), START_NS);
            final List<String> whole = exports(data);
            final AtomicLong entries = new AtomicLong();
            keepStarts(data, data, sequence -> entries.incrementAndGet() % 30 == 0);
            assertEquals(whole, exports(data));
            assertTrue(firstReplayed > cuts.get(0));
            keepStarts(data, data, cuts::contains);
            assertEquals(whole, exports(data));
            assertTrue(firstReplayed > cuts.get(DAYS - 1));
        }
    }

    @Test
    void shouldPassOverStartsThatAreDamagedOrOfOtherBooks() throws IOException {
        final Path data = home.resolve("data");
        final List<Long> cuts = trade(data, 1, START_NS);
        final String whole = export(data, Selection.ofBookDate(DAYS), Set.of());
        final List<Long> others = trade(home.resolve("other"), 1, START_NS + 1);
        keepStarts(data, data, cuts.subList(1, 3)::contains);
        final Path damaged = new ReplayStarts(data).list().get(0).file();
        final byte[] bytes = Files.readAllBytes(damaged);
        bytes[bytes.length / 2] ^= 1;
        Files.write(damaged, bytes);
        keepStarts(home.resolve("other"), data, others.subList(3, DAYS)::contains);
        assertEquals(whole, export(data, Selection.ofBookDate(DAYS), Set.of()));
        assertTrue(firstReplayed > cuts.get(1) && firstReplayed < cuts.get(2));
    }

    @Test
    void shouldNeedAnOldFileOnlyForAHoldThatItShows() throws IOException {
        final List<Long> cuts = trade(home, 2, START_NS);
        final String whole = export(home, Selection.ofBookDate(DAYS), Set.of(103L));
        assertTrue(export(home, Selection.ofBookDate(DAYS), Set.of(101L)).contains("oldest-hold"));
        keepStarts(home, home, cuts::contains);
        Files.delete(JournalFiles.of(home).list().get(0).path());
        assertEquals(whole, export(home, Selection.ofBookDate(DAYS), Set.of(103L)));
        assertTrue(assertThrows(ExportFailedException.class, () -> export(home, Selection.ofBookDate(DAYS), Set.of(101L))).getMessage()
            .matches(".* needs its hold .* --archive"));
    }

    /** Returns the sequences of the day-cuts. One hold stays open from before the first to after the last. */
    private static List<Long> trade(final Path data, final long seed, final long startNs) {
        final AtomicLong clock = new AtomicLong(startNs);
        final Shoppers shoppers = new Shoppers(seed, 3);
        final List<Long> cuts = new ArrayList<>();
        final LedgerContext ledger = new LedgerContext().accounts(20).transfers(10_000).holds(1_000);
        try (Suanpan node = Suanpan.open(new SuanpanContext().ledger(ledger).clock(clock::get).commandLog(ChronicleCommandLog.open(
            new JournalContext().directory(data).durability(Durability.PROCESS).blockBytes(4 << 20).rollBytes(64 << 10)
                .parameters(ledger.parameters()))))) {
            node.execute(OrderStream.opening());
            node.execute(Shoppers.rule());
            LongStream.rangeClosed(101, 103)
                .forEach(id -> node.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1).build()));
            final Command hold = Command.of(Operation.HOLD).id(1L << 50).debitAccountId(101).creditAccountId(102).amount(9).ledger(1)
                .code(1)
                .merchantReference("oldest-hold").build();
            assertEquals(ResultCode.OK, node.execute(hold).code());
            node.execute(Collections.nCopies(2_000, hold));
            for (int day = 1; day <= DAYS; day++) {
                cuts.add(node.execute(Command.of(Operation.DAY_CUT).bookDate(day).build()).sequence());
                for (int i = 0; i < 40; i++) {
                    clock.addAndGet(DAY_NS / 40);
                    shoppers.onResults(node.execute(shoppers.batch()));
                }
            }
            assertEquals(ResultCode.OK,
                node.execute(Command.of(Operation.CAPTURE).id(1L << 51).reference(hold.id()).amount(1).build()).code());
        }
        return cuts;
    }

    private static void keepStarts(final Path data, final Path target, final LongPredicate isKept) throws IOException {
        final EventReplay replay = EventReplay.fromBeginning(JournalFiles.of(data));
        try (JournalReader reader = JournalReader.open(data, 1, Long.MAX_VALUE)) {
            while (reader.next()) {
                replay.apply(reader.entry());
                if (isKept.test(replay.ledger().sequence())) {
                    StillState.write(replay.ledger(), replay.parameters(), new SnapshotCatalog(target.resolve(ReplayStarts.DIRECTORY)));
                }
            }
        }
    }

    /** Each date must also have its lines of the export of all times, which reports every posting. */
    private List<String> exports(final Path data) throws IOException {
        final String ofAllTimes = export(data, Selection.ofTime(0, Long.MAX_VALUE), Set.of());
        final List<String> all = new ArrayList<>();
        for (int day = 1; day <= DAYS; day++) {
            final String statement = export(data, Selection.ofTime(START_NS + day * DAY_NS - DAY_NS / 2, START_NS + day * DAY_NS),
                Set.of(1L + day % 6));
            statement.lines().filter(line -> !line.startsWith("#")).forEach(line -> assertTrue(ofAllTimes.contains(line + "\r\n"), line));
            final String export = export(data, Selection.ofBookDate(day), Set.of());
            final String date = "," + LocalDate.ofEpochDay(day) + ",";
            assertIterableEquals(ofAllTimes.lines().filter(line -> line.contains(date)).toList(),
                export.lines().filter(line -> line.contains(date)).toList());
            all.add(statement + export);
        }
        return all;
    }

    private String export(final Path data, final Selection selection, final Set<Long> accounts) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        firstReplayed = Long.MAX_VALUE;
        new PostingExport(selection, accounts, (documents, sequence, bytes, total) -> firstReplayed = Math.min(firstReplayed, sequence))
            .run(JournalFiles.of(data), LineFormat.CSV, out);
        return out.toString(StandardCharsets.UTF_8);
    }
}
