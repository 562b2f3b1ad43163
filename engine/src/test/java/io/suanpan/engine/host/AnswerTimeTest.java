package io.suanpan.engine.host;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AnswerTimeTest {
    @ParameterizedTest
    @CsvSource({"2, 10, 1, true", "2, 200, 1, true", "2, 400, 1, false", "1, 10, 1, false", "2, 10, 2, false", "4, 10, 3, true"})
    void shouldSpinOnlyForQuickAnswersOnAFreeCore(final int cores, final long answerUs, final int callers, final boolean lastSpins) {
        final AnswerTime time = new AnswerTime(cores);
        IntStream.range(0, 50).forEach(i -> time.onAnswer(answerUs * 1_000));
        IntStream.range(1, callers).forEach(i -> time.beginSpin());
        final long spinNs = time.beginSpin();
        assertTrue(lastSpins ? spinNs > answerUs * 1_000 && spinNs <= AnswerTime.LONGEST_SPIN_NS : spinNs == 0, spinNs + " ns");
    }

    @Test
    void shouldSpinOnAfterOnePause() {
        final AnswerTime time = new AnswerTime(2);
        time.beginSpin();
        time.endSpin();
        time.onAnswer(TimeUnit.SECONDS.toNanos(1));
        assertTrue(time.beginSpin() > 0);
    }
}
