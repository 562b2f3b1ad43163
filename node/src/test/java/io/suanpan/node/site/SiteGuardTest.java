package io.suanpan.node.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.state.Lineage;
import io.suanpan.http.RefusedActException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories of one member, with its state at the end, and whether it pays then. */
class SiteGuardTest {
    private static final long IDENTITY = 7;

    @TempDir
    private Path data;
    private Lineage books = new Lineage(IDENTITY, 10, 0, 0, false);
    private long nowNs;
    private SiteGuard guard;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        join                                                 | RUNS     | true
        standby a, join, start                               | WAITS    | false
        standby a, start, join                               | WAITS    | false
        standby a, start, standby a                          | CLEAR    | true
        standby a, standby b, start, standby a, join         | WAITS    | false
        standby a, start, standby b, join                    | WAITS    | false
        standby a, start, others RUNS                        | RUNS     | true
        standby a, start, others CLEAR                       | WAITS    | false
        # a member with a new disk knows no standby
        others WAITS, join                                   | CLEAR    | false
        others WAITS, others CLEAR, join                     | RUNS     | true
        join, others WAITS                                   | RUNS     | true
        # an operator forgets only the silent ones
        standby a, start, forget, start                      | CLEAR    | true
        standby a, forget, start                             | WAITS    | false
        standby a, wait, forget, start                       | CLEAR    | true
        join, successor 11                                   | REPLACED | false
        successor 11, start, others RUNS, standby a          | REPLACED | false
        join, others REPLACED                                | RUNS     | false
        successor 11, force, start                           | CLEAR    | true
        join, successor 10                                   | RUNS     | true
        join, stranger 11                                    | RUNS     | true
        # it belongs to the new cluster, and has applied the restore late
        successor 11, epoch 11, join                         | RUNS     | true
        """)
    void shouldPayOnlyIfNoOtherSiteCan(final String story, final SiteState state, final boolean pays) throws IOException {
        play("start, " + story);
        assertEquals(state, guard.state());
        assertEquals(pays, guard.refusal() == null, guard::refusal);
    }

    @Test
    void shouldRefuseStandbysOfOtherBooksAndAnUnforcedReturn() throws IOException {
        play("start");
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", IDENTITY + 1, 0));
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", 0, 0));
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", IDENTITY, 11));
        assertEquals(List.of(), guard.standbys());
        play("successor 11");
        assertThrows(RefusedActException.class, () -> guard.forget(false));
    }

    @Test
    void shouldNotStartWithADamagedFile() throws IOException {
        Files.writeString(data.resolve("site"), "\0\0\0");
        assertThrows(IOException.class, () -> play("start"));
    }

    private void play(final String story) throws IOException {
        List<SiteState> others = List.of();
        for (final String step : story.split(", ", -1)) {
            final String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "start" -> guard = new SiteGuard(data, () -> books, () -> nowNs);
                case "standby" -> guard.onStandby(words[1], IDENTITY, books.epoch());
                case "successor" -> guard.onSuccessor(IDENTITY, Long.parseLong(words[1]));
                case "stranger" -> guard.onSuccessor(IDENTITY + 1, Long.parseLong(words[1]));
                case "epoch" -> books = new Lineage(IDENTITY, Long.parseLong(words[1]), 0, 0, false);
                case "others" -> {
                    others = List.of(SiteState.valueOf(words[1]));
                    guard.onMembers(others, false);
                }
                case "join" -> guard.onMembers(others, true);
                case "wait" -> nowNs += TimeUnit.MINUTES.toNanos(1);
                case "forget", "force" -> guard.forget(step.equals("force"));
                default -> throw new IllegalArgumentException(step);
            }
        }
    }
}
