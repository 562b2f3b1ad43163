package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One line for each change, however often the node looks. */
class ServiceWatchTest {
    private final List<String> warnings = new ArrayList<>();
    private final List<String> news = new ArrayList<>();
    private final ServiceWatch watch = new ServiceWatch(warnings::add, news::add);

    @Test
    void shouldLogEachChangeOnce() {
        Stream.of(null, "member 1", "member 2", null, null).forEach(watch::onDisk);
        IntStream.of(0, 20_768, 20_768).forEach(watch::onBookDate);
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("the disk of member 1"), warnings::toString);
        assertEquals(List.of("The node accepts payments again", "The book date is 2026-11-11"), news);
    }

    @Test
    void shouldWarnOfOverloadAtMostOnceAMinute() {
        // refusals, seconds, warnings so far
        for (final int[] step : new int[][] {{0, 0, 0}, {1, 1, 1}, {9, 60, 1}, {9, 61, 2}, {9, 500, 2}}) {
            watch.onRefusals(step[0], TimeUnit.SECONDS.toNanos(step[1]));
            assertEquals(step[2], warnings.size());
        }
    }
}
