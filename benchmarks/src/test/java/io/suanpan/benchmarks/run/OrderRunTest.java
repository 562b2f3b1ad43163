package io.suanpan.benchmarks.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.remote.EmbeddedOrders;
import io.suanpan.benchmarks.report.CallCosts;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.AccountCommandEncoder;
import io.suanpan.engine.sbe.AccountResultEncoder;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.OrderResultEncoder;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.YieldingIdleStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validity of runs: a correct node is valid, and any wrong answer or account makes a run invalid. */
class OrderRunTest {
    private static final int CALLS = 4_000;

    @TempDir
    private Path directory;

    @Test
    void shouldCheckAndPriceEachKindOfADay() throws Exception {
        final RunSettings settings = settings(Mix.DAY, CALLS, 60);
        final Report report = run(settings, new EmbeddedOrders(settings));

        assertTrue(report.isValid(), report::headline);
        assertEquals(CALLS, report.numbers("sent").values().stream().mapToDouble(Double::doubleValue).sum());
        assertTrue(report.numbers("sent").size() == 9 && !report.numbers("sent").containsValue(0.0), report.numbers("sent")::toString);
        assertEquals(CALLS, report.parts("rate_log").getLast().number("calls"));
        for (final CallKind kind : CallKind.values()) {
            assertTrue(CallCosts.stages(report, kind).containsKey("ledger"), kind::text);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "BALANCE      | debits = credits in ledger 156",
        "LOST_ANSWER  | every batch answered",
        "GENEROUS     | the first: ok instead of exceeds_credits to decline",
        "WRONG_FEE    | the first: wrong figures to ",
        "OTHER_SELLER | each account has the debits and credits of its orders",
        "NOT_DONE     | debits posted = amounts acknowledged",
        "DOUBLED      | debits posted = amounts acknowledged",
    })
    void shouldBeInvalid(final Falsehood falsehood, final String why) throws Exception {
        final RunSettings settings = settings(Mix.parse(falsehood == Falsehood.GENEROUS ? "pay=1,decline=1" : "pay=1"), 100,
            falsehood == Falsehood.LOST_ANSWER ? 1 : 60);

        final Report report = run(settings, new Falsified(new EmbeddedOrders(settings), falsehood));

        assertTrue(report.headline().startsWith("INVALID") && report.headline().contains(why), report::headline);
    }

    private RunSettings settings(final Mix mix, final int calls, final double patience) {
        return SmallRuns.of("suanpan", directory, 2_000, 0.01, new LoadShape(1, 1, 4, 16, 0, () -> YieldingIdleStrategy.INSTANCE, patience),
            SmallRuns.orders(mix, true, List.of(), calls));
    }

    private static Report run(final RunSettings settings, final OrderTarget target) throws Exception {
        return new OrderRun(settings, (phase, done, detail) -> {}).run(target, null);
    }

    private enum Falsehood {
        BALANCE, LOST_ANSWER, GENEROUS, WRONG_FEE, OTHER_SELLER, NOT_DONE, DOUBLED
    }

    /** Node with one deliberate defect. */
    private static final class Falsified implements OrderTarget {
        private final OrderTarget node;
        private final Falsehood falsehood;
        private boolean hasLied;

        Falsified(final OrderTarget node, final Falsehood falsehood) {
            this.node = node;
            this.falsehood = falsehood;
        }

        @Override
        public Submission submit(final CommandBatch batch, final ResultHandler handler) {
            final Operation victim = switch (falsehood) {
                case BALANCE -> Operation.LOOKUP_ACCOUNT;
                case GENEROUS -> Operation.OPEN_ACCOUNT;
                default -> Operation.PAY;
            };
            if (hasLied || CommandFrame.operation(batch.buffer(), 0) != victim.number()) {
                return node.submit(batch, handler);
            }
            hasLied = true;
            return switch (falsehood) {
                case BALANCE -> node.submit(batch, new Higher(handler, AccountResultEncoder.creditsPostedEncodingOffset()));
                case WRONG_FEE -> node.submit(batch, new Higher(handler, OrderResultEncoder.feeEncodingOffset()));
                case LOST_ANSWER -> Submission.ACCEPTED;
                case GENEROUS -> {
                    for (int i = 0; i < batch.count(); i++) {
                        add(batch.buffer(), i << CommandFrame.SHIFT, AccountCommandEncoder.creditLimitEncodingOffset(), 1L << 40);
                    }
                    yield node.submit(batch, handler);
                }
                case OTHER_SELLER -> {
                    add(batch.buffer(), 0, TransferCommandEncoder.creditAccountIdEncodingOffset(), 1);
                    yield node.submit(batch, handler);
                }
                case NOT_DONE -> {
                    handler.onResults(new Answers().allOk(batch.count()));
                    yield Submission.ACCEPTED;
                }
                case DOUBLED -> {
                    final CommandBatch again = batch.copy();
                    add(again.buffer(), 0, TransferCommandEncoder.idLoEncodingOffset(), 1);
                    node.submit(again, new Higher(null, 0));
                    yield node.submit(batch, handler);
                }
            };
        }

        @Override
        public void setFees() throws IOException {
            node.setFees();
        }

        @Override
        public boolean finds(final LoadOrder order) throws IOException {
            return node.finds(order);
        }

        @Override
        public List<ProcessHandle> servers() {
            return List.of();
        }

        @Override
        public State state() throws IOException {
            return node.state();
        }

        @Override
        public boolean isRunning() {
            return node.isRunning();
        }

        @Override
        public void close() {
            node.close();
        }
    }

    private static void add(final UnsafeBuffer frames, final int frame, final int field, final long more) {
        final int at = frame + MessageHeaderEncoder.ENCODED_LENGTH + field;
        frames.putLong(at, frames.getLong(at) + more);
    }

    /** Reports one field of the first answer a cent too high. Without a handler, it drops the answers. */
    private record Higher(ResultHandler handler, int field) implements ResultHandler {
        @Override
        public void onResults(final ResultBatch results) {
            if (handler != null) {
                add(results.frames().buffer(), results.frames().offset(0), field, 1);
                handler.onResults(results);
            }
        }

        @Override
        public void onUnknown(final Throwable cause) {
            throw new AssertionError(cause);
        }
    }
}
