package io.suanpan.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Repetitions of a comparison in turns. */
class RepeatedTurnsTest {
    private static Report turns(final double share) {
        return Report.of("run", Map.of("scenario", "turns", "share_of_uuidv7", share, "valid", true));
    }

    @Test
    void shouldShowTheMedianRatio() {
        assertEquals(0.81, Repetitions.combine(List.of(turns(0.83), turns(0.80), turns(0.81))).number("share_of_uuidv7"));
    }

    @Test
    void shouldNameTheLowestAndTheHighestShare() {
        assertEquals(List.of("Medians of 3 runs. Their shares were 0.80 to 0.83."),
            Repetitions.combine(List.of(turns(0.83), turns(0.80), turns(0.81))).list("remarks"));
    }

    @Test
    void shouldFavourNeitherOfTwoMiddleRatios() {
        assertEquals(0.79, Repetitions.combine(List.of(turns(0.82), turns(0.76))).number("share_of_uuidv7"), 1e-9);
    }
}
