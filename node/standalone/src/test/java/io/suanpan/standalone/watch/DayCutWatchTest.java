package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.settings.SettingsException;
import io.suanpan.standalone.EmbeddedNode;
import io.suanpan.standalone.config.DayCutSchedule;
import io.suanpan.standalone.config.StandaloneSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scheduled day-cuts on a real engine with a clock of its own. */
class DayCutWatchTest {
    private final List<String> sent = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private volatile Instant now = Instant.parse("2011-01-01T00:00:00Z");
    private Duration aheadOfMachine = Duration.ZERO;
    private boolean mayCut = true;
    private boolean losesAnswers;
    private final Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(4).transfers(16).holds(1))
        .clock(() -> ChronoUnit.NANOS.between(Instant.EPOCH, now)));
    private final Node node = new Node(engine, Durability.MEMORY) {
        @Override
        public Submission submit(final CommandBatch batch, final ResultHandler handler) {
            for (int i = 0; i < batch.count(); i++) {
                sent.add(LocalDate.ofEpochDay(CommandFrame.bookDate(batch.buffer(), i << CommandFrame.SHIFT)) + " at " + now);
            }
            if (losesAnswers) {
                handler.onUnknown(new IllegalStateException("the leader is gone"));
                return Submission.ACCEPTED;
            }
            return super.submit(batch, handler);
        }
    };

    @AfterEach
    void close() {
        engine.close();
    }

    /** Berlin skips 02:30 in March and has it twice in October. Santiago skips midnight, and Apia skipped a whole day. */
    @ParameterizedTest
    @CsvSource({
        "00:00, Asia/Shanghai, 2026-11-24, 2026-11-23T16:00:00Z, 2026-11-24T16:00:00Z",
        "23:00, Asia/Shanghai, 2026-11-24, 2026-11-23T15:00:00Z, 2026-11-24T15:00:00Z",
        "02:30, Europe/Berlin, 2026-03-29, 2026-03-29T01:00:00Z, 2026-03-30T00:30:00Z",
        "02:30, Europe/Berlin, 2026-10-25, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z",
        "00:00, America/Santiago, 2023-09-03, 2023-09-03T04:00:00Z, 2023-09-04T03:00:00Z",
        "23:30, America/Santiago, 2023-04-02, 2023-04-02T02:30:00Z, 2023-04-03T03:30:00Z",
        "06:00, Pacific/Apia, 2011-12-30, 2011-12-30T10:00:00Z, 2011-12-30T16:00:00Z"})
    void shouldCutOnceAtTheLocalTime(final String at, final String zone, final LocalDate date, final Instant first, final Instant second) {
        final DayCutSchedule schedule = schedule(at, zone);
        final Instant start = first.minus(Duration.ofHours(3));
        for (now = start; now.isBefore(second.plus(Duration.ofHours(3))); now = now.plus(Duration.ofMinutes(10))) {
            watch(schedule).lookAndWait(); // a new watch, as after a restart or on a new leader
        }
        assertEquals(List.of(date.minusDays(1) + " at " + start, date + " at " + first, date.plusDays(1) + " at " + second), sent);
    }

    @Test
    void shouldCutEachMissedDateWhenItMay() {
        final DayCutWatch watch = watch(schedule("00:00", "UTC"));
        watch.lookAndWait();
        now = Instant.parse("2011-01-04T00:00:07Z");
        mayCut = false;
        watch.lookAndWait();
        assertEquals(2 * 86_400 + 7, watch.lateS());
        mayCut = true;
        watch.lookAndWait();
        assertEquals(List.of("2011-01-02 at " + now, "2011-01-03 at " + now, "2011-01-04 at " + now), sent.subList(1, sent.size()));
        assertEquals(0, watch.lateS());
    }

    @Test
    void shouldLetTheCalendarCatchUpAfterAStartWithAWrongClock() {
        final DayCutWatch watch = watch(schedule("00:00", "UTC"));
        watch.lookAndWait();
        aheadOfMachine = Duration.ofDays(20);
        for (int day = 1; day <= 21; day++) {
            now = now.plus(Duration.ofDays(1));
            watch.lookAndWait();
            assertEquals(0, watch.lateS());
        }
        assertEquals(List.of("2011-01-02 at " + now), sent.subList(1, sent.size()));
    }

    /** The machine's clock jumps for three seconds. The node's time is right, or ahead since its start. */
    @ParameterizedTest
    @CsvSource({"0, 20", "0, -20", "400, 20", "400, -20", "10, 20"})
    void shouldIgnoreAJumpOfTheMachinesClock(final int daysAhead, final int jumpDays) {
        final DayCutWatch watch = watch(schedule("00:00", "UTC"));
        now = now.plus(Duration.ofHours(12));
        watch.lookAndWait();
        now = now.plus(Duration.ofDays(daysAhead));
        for (final int days : List.of(0, jumpDays, jumpDays, jumpDays, 0)) {
            now = now.plusSeconds(1);
            aheadOfMachine = Duration.ofDays(daysAhead - days);
            watch.lookAndWait();
        }
        now = now.plus(Duration.ofHours(12));
        watch.lookAndWait();
        assertEquals(List.of("2011-01-02 at " + now), sent.subList(1, sent.size()));
    }

    @Test
    void shouldTryAgainAfterAnUnknownOutcome() {
        final DayCutWatch watch = watch(schedule("00:00", "UTC"));
        losesAnswers = true;
        watch.lookAndWait();
        watch.lookAndWait();
        losesAnswers = false;
        now = now.plusSeconds(1);
        watch.lookAndWait();
        assertEquals(2, sent.size());
        assertEquals(LocalDate.parse("2011-01-01").toEpochDay(), engine.status().ledger().bookDate());
    }

    @Test
    void shouldNotFollowAClockThatIsFarAhead() {
        final DayCutWatch watch = watch(schedule("00:00", "UTC"));
        watch.lookAndWait();
        now = now.plus(Duration.ofDays(DayCutWatch.MOST_MISSED + 1));
        watch.lookAndWait();
        watch.lookAndWait();
        assertEquals(1, sent.size());
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("Check the machine's clock") && watch.lateS() > 0, warnings::toString);
    }

    /** The cut is twelve hours away, so that the date does not change during the test. */
    @Test
    void shouldCatchUpBeforeAnEmbeddedNodeTakesPayments(@TempDir final Path data) {
        final String tables = "ledger { accounts = 4, transfers = 16, holds = 1 }, snapshot.at-shutdown = false\n";
        final String at = LocalTime.now(ZoneOffset.UTC).plusHours(12).truncatedTo(ChronoUnit.MINUTES).toString();
        final int due = (int) schedule(at, "UTC").dateAt(Instant.now()).toEpochDay();
        try (EmbeddedNode plain = EmbeddedNode.open(data, tables)) {
            assertEquals(0, plain.engine().status().ledger().bookDate());
            plain.engine().execute(Command.of(Operation.DAY_CUT).bookDate(due - 3).build());
        }
        try (EmbeddedNode scheduled = EmbeddedNode.open(data, tables + "day-cut { at = \"" + at + "\", zone = UTC }")) {
            assertEquals(due, scheduled.engine().status().ledger().bookDate());
        }
    }

    @ParameterizedTest
    @CsvSource({"24:00, UTC, day-cut.at: must be a time", "0, UTC, day-cut.at: must be a time", "00:00, '', set both or none",
        "00:00, Asia/Beijing, day-cut.zone: must be a time zone"})
    void shouldRefuseBadSettings(final String at, final String zone, final String rule) {
        final String message = assertThrows(SettingsException.class, () -> schedule(at, zone)).getMessage();
        assertTrue(message.contains(rule), message);
    }

    private static DayCutSchedule schedule(final String at, final String zone) {
        return StandaloneSettings.parse("day-cut { at = \"" + at + "\", zone = \"" + zone + "\" }").dayCut();
    }

    private DayCutWatch watch(final DayCutSchedule schedule) {
        return new DayCutWatch(node, () -> now.minus(aheadOfMachine), schedule, () -> mayCut, warnings::add);
    }
}
