package io.suanpan.backoffice.reconcile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Partitions and their fast path find what one matcher finds in all rows. */
class PartitionsTest {
    private final Random random = new Random(Seeds.next(getClass()));

    @ParameterizedTest
    @ValueSource(longs = {100_000, 1_000_000_000})
    void shouldMatchAsOneSortedPassDoes(final long sortBytes, @TempDir final Path work) throws IOException {
        final ReconcileSettings settings = new ReconcileSettings(null, 1, 156, Set.of(), 70, ReconcileSettings.Keys.USUAL, work, sortBytes,
            ReconcileSettings.USUAL_KINDS);
        final Predicate<Kind> compared = kind -> kind != Kind.CHARGEBACK;
        final Movement.Source holds = new Movement.Source() {
            @Override
            public void read(final Receiver<Movement> listener) {}

            @Override
            public Set<Id128> failedHolds(final List<Id128> ids) {
                return ids.stream().filter(id -> id.lo() % 2 == 0).collect(Collectors.toSet());
            }
        };
        try (Partitions rows = new Partitions(settings, holds); SortedLines ours = settings.sortedLines();
            SortedLines theirs = settings.sortedLines()) {
            for (int place = 1; place <= 6_000; place++) {
                final Row own = row(place, false);
                final Row other = row(place, random.nextBoolean());
                rows.addOurs(own);
                ours.add((own.status() == Status.PENDING && place % 2 == 0 ? own.withStatus(Status.FAILED) : own).line());
                rows.addTheirs(other);
                theirs.add(other.line());
            }
            ours.sort("", ReconcileProgress.NONE);
            theirs.sort("", ReconcileProgress.NONE);
            final List<Match> all = new ArrayList<>();
            new Matcher(new Side(ours, true, false, compared, row -> {}), new Side(theirs, false, false, kind -> true, row -> {}),
                true, all::add).run();

            final List<Match> found = new ArrayList<>();
            final Partitions.Counts counts = rows.match(compared, new OrderControls(), ReconcileProgress.NONE, found::add);
            assertIterableEquals(all.stream().map(new PendingRows.SameBill()::filter).filter(match -> !match.isPlain()).toList(), found);
            assertEquals(all.stream().collect(
                Collectors.toMap(match -> new Summary.Group(match.outcome(), match.kind()), Summary.Tally::of, Summary.Tally::plus)),
                counts.tallies);
            assertEquals(12_000, counts.rows);
        }
    }

    private Row row(final int place, final boolean isGuess) {
        final String number = "单" + random.nextInt(2_000);
        final String kind = any("P", "R", "C");
        final long call = kind.equals("R") ? 0 : Long.parseLong(any("0", "0", "0", "-1", "7", "8"));
        return new Row(kind + ReconcileSettings.Keys.USUAL.keyOf(number),
            random.nextBoolean() ? Status.SUCCESS : Status.values()[random.nextInt(Status.values().length)],
            Long.parseLong(any("10", "10", "100", "999999999999999999")), number, Integer.toString(place), "", place,
            Row.parts(any("", "", "A", "AB"), any("", "a", "a", "b"), isGuess ? Row.GUESS : ""), call, "");
    }

    private String any(final String... words) {
        return words[random.nextInt(words.length)];
    }
}
