package io.suanpan.standalone.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.standalone.config.DiskLimits;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Log messages, forecast and reserve of the disk. */
class DiskWatchTest {
    private final DiskWatch watch = new DiskWatch(Path.of("data"), new DiskLimits(1_000, 100));

    /** One step: free bytes, and the first words that the log has of it. */
    private void look(final long freeBytes, final String said) {
        final String news = watch.news(freeBytes);
        assertEquals(said, news == null ? "" : news.substring(0, news.indexOf(':')), "at " + freeBytes);
    }

    @Test
    void shouldWarnWhenRoomIsShortAndAgainAtHalfOfIt() {
        final String low = "The disk of data is almost full";
        look(1_000, "");
        look(999, low);
        look(998, "");
        look(500, "");
        look(499, low);
        look(1_100, "");
        look(450, "");
        look(0, low);
        look(0, "");
        look(1_250, "The disk of data has space again");
        look(1_250, "");
        look(900, low);
    }

    @Test
    void shouldStayBelowTheReserveUntilAQuarterMoreIsFree() {
        for (final long[] step : new long[][] {{100, 0}, {99, 1}, {100, 1}, {124, 1}, {125, 0}, {100, 0}, {0, 1}}) {
            watch.onFree(step[0], 0);
            assertEquals(step[1] == 1, watch.isBelowReserve(), "at " + step[0]);
        }
        assertEquals(0, watch.leftS());
    }

    @Test
    void shouldForecastFromTheLastTenMinutes() {
        for (long s = 0; s <= 100; s++) {
            watch.onFree(2_100 - 2 * s, TimeUnit.SECONDS.toNanos(s));
            assertEquals(s < 60 ? Double.POSITIVE_INFINITY : (double) (1_000 - s), watch.leftS(), 1e-6);
        }
        for (long s = 101; s <= 700; s++) {
            watch.onFree(1_900, TimeUnit.SECONDS.toNanos(s));
            assertEquals(s == 700, Double.isInfinite(watch.leftS()), "after " + s);
        }
    }
}
