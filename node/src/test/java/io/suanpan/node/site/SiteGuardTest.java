package io.suanpan.node.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.engine.state.Lineage;
import io.suanpan.http.RefusedActException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stories of one member of three, with its state at the end, and whether it pays then. */
class SiteGuardTest {
    private static final long IDENTITY = 7;

    @TempDir
    private Path data;
    private Lineage books = new Lineage(IDENTITY, 10, 0, 0, false);
    private SiteGuard guard;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        alone                                                  | CLEAR    | false
        others CLEAR                                           | RUNS     | true
        others WAITS CLEAR                                     | RUNS     | true
        others WAITS, alone                                    | CLEAR    | false
        others CLEAR, others WAITS                             | RUNS     | true
        standby a, others CLEAR, start, others WAITS           | WAITS    | false
        standby a, start, others CLEAR                         | WAITS    | false
        standby a, start, others CLEAR, standby a              | RUNS     | true
        standby a, start, others WAITS, standby a              | CLEAR    | false
        standby a, standby b, start, standby a, others CLEAR   | WAITS    | false
        standby a, start, standby b, others CLEAR              | WAITS    | false
        standby a, start, others RUNS                          | RUNS     | true
        inherit a, start, others CLEAR                         | WAITS    | false
        standby a, forget, start, others CLEAR                 | RUNS     | true
        standby a, forget, standby a, start, others CLEAR      | WAITS    | false
        others CLEAR, successor 11                             | REPLACED | false
        successor 11, start, others RUNS, standby a            | REPLACED | false
        others RUNS, others REPLACED, alone                    | RUNS     | false
        others RUNS, others REPLACED, others CLEAR             | RUNS     | true
        successor 11, force, start, others CLEAR               | RUNS     | true
        others CLEAR, successor 10                             | RUNS     | true
        others CLEAR, stranger 11                              | RUNS     | true
        # it belongs to the new cluster, and has applied the restore late
        successor 11, epoch 11, others CLEAR                   | RUNS     | true
        # the other member does, and is still replaying the older epoch
        epoch 11, others RUNS REPLACED, alone                  | RUNS     | true
        others RUNS REPLACED, force, alone                     | RUNS     | true
        """)
    void shouldPayOnlyIfNoOtherSiteCan(final String story, final SiteState state, final boolean pays) throws IOException {
        play("start, " + story);
        assertEquals(state, guard.view().state());
        assertEquals(pays, guard.refusal() == null, guard::refusal);
        assertEquals(!pays && guard.refusal().contains("has replaced"), guard.isReplaced());
    }

    @Test
    void shouldRefuseStandbysOfOtherBooksAndAnUnforcedReturn() throws IOException {
        play("start");
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", IDENTITY + 1, 0));
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", 0, 0));
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", IDENTITY, 11));
        assertThrows(RefusedActException.class, () -> guard.onStandby("a", IDENTITY, 9));
        assertEquals(List.of(), guard.view().standbys());
        play("successor 11");
        assertThrows(RefusedActException.class, () -> guard.forget(false));
    }

    /** This cluster has the epoch 10. */
    @ParameterizedTest
    @CsvSource({"9, 10, false", "9, 9, true", "9, 12, true", "12, 9, true"})
    void shouldYieldToNoEarlierTakeover(final long takeover, final long epoch, final boolean isRival) throws IOException {
        play("start, others CLEAR");
        if (isRival) {
            assertThrows(RefusedActException.class, () -> guard.onSuccessor(IDENTITY, takeover, epoch));
        } else {
            guard.onSuccessor(IDENTITY, takeover, epoch);
        }
        assertEquals(isRival, guard.hasRival());
        assertNull(guard.refusal());
    }

    @Test
    void shouldNotStartWithADamagedFile() throws IOException {
        Files.writeString(data.resolve("site"), "\0\0\0");
        assertThrows(IOException.class, () -> play("start"));
    }

    private void play(final String story) throws IOException {
        for (final String step : story.split(", ", -1)) {
            final String[] words = step.split(" ", -1);
            switch (words[0]) {
                case "start" -> guard = new SiteGuard(data, () -> books, () -> 0);
                case "standby" -> guard.onStandby(words[1], IDENTITY, books.epoch());
                case "successor" -> guard.onSuccessor(IDENTITY, Long.parseLong(words[1]), Long.parseLong(words[1]));
                case "stranger" -> guard.onSuccessor(IDENTITY + 1, Long.parseLong(words[1]), Long.parseLong(words[1]));
                case "epoch" -> books = new Lineage(IDENTITY, Long.parseLong(words[1]), 0, 0, false);
                case "others", "alone" -> guard.onMembers(IntStream.range(1, words.length).boxed()
                    .collect(Collectors.toMap(id -> id,
                        id -> new SiteView(SiteState.valueOf(words[id]), words[id].equals("REPLACED") ? 11 : 0, List.of()))),
                    2);
                case "inherit" -> guard.inherit(List.of(words[1]));
                case "forget", "force" -> guard.forget(step.equals("force"));
                default -> throw new IllegalArgumentException(step);
            }
        }
    }
}
