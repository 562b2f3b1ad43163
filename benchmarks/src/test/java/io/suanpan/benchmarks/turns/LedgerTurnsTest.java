package io.suanpan.benchmarks.turns;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.run.Progress;
import io.suanpan.benchmarks.run.SmallRuns;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PostingResultEncoder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerTurnsTest {
    private static final int ACCOUNTS = SmallRuns.ACCOUNTS;
    private static final int RETAINED = 100_000;
    private static final Progress SILENT = (phase, done, detail) -> {};
    private static final LedgerTurns.Opener RIGHT = (commands, answers) -> new LedgerDriver(ACCOUNTS, RETAINED, commands, answers);

    private static LedgerTurns turns(final String call, final int batch) {
        return new LedgerTurns(SmallRuns.of("suanpan", null, RETAINED, 0.01, SmallRuns.clients(1, 1, batch),
            SmallRuns.orders(call.equals("pay") ? Mix.BASIC : Mix.DAY, !call.equals("pay"), List.of(), 0)), call.equals("transfer"));
    }

    @ParameterizedTest
    @CsvSource({"pay_order, 256", "pay_order, 1", "pay, 256", "transfer, 1000"})
    void shouldFindABuildEqualToItself(final String call, final int batch) throws IOException {
        final Report report = turns(call, batch).run(Build.own(), Build.own(), SILENT);

        assertTrue(report.isValid(), report::headline);
        assertEquals(2, report.parts("checks").size());
        assertTrue(report.number("gain") > 0);
    }

    @Test
    void shouldNoticeAnotherDigest() throws IOException {
        assertEquals("equal answers and digests: the digests differ after entry 5",
            withFault((answers, figures) -> figures.merge("digest", 1L, Long::sum)).text("why_invalid"));
    }

    @Test
    void shouldNoticeAnotherByteInAnAnswer() throws IOException {
        assertEquals("equal answers and digests: the answers to command 1 of entry 5 differ in the word at byte 168",
            withFault((answers, figures) -> answers.put(2 * ResultFrame.BYTES - 1, (byte) 77)).text("why_invalid"));
    }

    @Test
    void shouldNoticeAWrongResultAlsoUnderOtherRules() throws IOException {
        final Report report = withFault((answers, figures) -> {
            figures.put("rules", 99L);
            new PostingResultEncoder().wrap(new UnsafeBuffer(answers), MessageHeaderEncoder.ENCODED_LENGTH)
                .resultCode(ResultCode.EXISTS.number());
        });

        assertEquals("every command answered as expected: this build answers exists instead of ok in entry 5", report.text("why_invalid"));
    }

    /** Compares with a ledger that has a fault in its fifth entry. */
    private static Report withFault(final BiConsumer<ByteBuffer, Map<String, Long>> fault) throws IOException {
        final AtomicInteger entries = new AtomicInteger();
        return turns("transfer", 256).run(RIGHT, (commands, answers) -> {
            final IntFunction<Map<String, Long>> ledger = RIGHT.open(commands, answers);
            return count -> {
                final Map<String, Long> figures = new HashMap<>(ledger.apply(count));
                if (entries.incrementAndGet() == 5) {
                    fault.accept(answers, figures);
                }
                return figures;
            };
        }, SILENT);
    }
}
