package io.suanpan.replication.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyProgressTest {
    @ParameterizedTest
    @CsvSource({"0, 1, 5, true", "0, 1, 1, false", "0, 0, 500, false", "1, 100, 500, false"})
    void shouldGiveUpOnlyACopyThatStandsWhileItsSourceGrows(final long copied, final long grown, final long everyS, final boolean ends) {
        final CopyProgress progress = new CopyProgress();
        assertEquals(ends, LongStream.rangeClosed(0, CopyProgress.MOST_STEPS)
            .anyMatch(look -> progress.note(look * copied, 64 + look * grown, TimeUnit.SECONDS.toNanos(look * everyS))));
    }

    /** Each look has the seconds, the end of the copy, and that of the source. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 1 1, 60 1 2, 64 1 3         | false
        0 1 1, 60 1 2, 65 1 3         | true
        0 1 1, 60 1 2, 65 1 3, 66 2 4 | false
        0 1 1, 60 1 2, 600 1 2        | false
        0 1 -1, 60 1 -1, 600 1 -1     | false
        """)
    void shouldStandOnlyAfterAWholeStep(final String looks, final boolean stands) {
        final CopyProgress progress = new CopyProgress();
        for (final String look : looks.split(", ", -1)) {
            final String[] each = look.split(" ", -1);
            progress.note(Long.parseLong(each[1]), Long.parseLong(each[2]), TimeUnit.SECONDS.toNanos(Long.parseLong(each[0])));
        }
        assertEquals(stands, progress.stands());
    }
}
