package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.stream.OrderStream;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The ledger allocates nothing for orders: not for attempts, fees, legs or dry runs. */
class OrderAllocationTest {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final int FRAMES = 256;
    private static final int BATCHES = 1_000;
    private static final int ATTEMPTS = 5;

    private final Ledger ledger = new Ledger(new LedgerContext().accounts(16).velocities(8).transfers(4_096).holds(4_096));
    private final CommandBatch batch = new CommandBatch(FRAMES);
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES);
    private final ResultBatch results = new ResultBatch(ledger.rows());
    private final UnsafeBuffer resultMemory = new UnsafeBuffer(new byte[FRAMES * ResultFrame.BYTES]);
    private final OrderStream stream = new OrderStream(1).withCalls();
    private int withLegs;

    @Test
    void shouldAllocateNothingInSteadyState() {
        apply(OrderStream.opening());
        long allocated = -1;
        // The compiler may still turn up late; what allocates by itself does so every time.
        for (int attempt = 0; attempt < ATTEMPTS && allocated != 0; attempt++) {
            allocated = 0;
            withLegs = 0;
            for (int done = 0; done < BATCHES; done++) {
                allocated += apply(stream.batch(RulesVersion.NEWEST));
            }
        }
        assertEquals(0, allocated);
        assertTrue(withLegs > BATCHES / 10, "the stream is too tame");
    }

    @Test
    void shouldAllocateNothingForOwnRulesAndChannelNumbers() {
        apply(LongStream.rangeClosed(1, 4).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
        apply(List.of(Command.of(Operation.SET_RULE).rule("own").fees(List.of(Fee.to(4, 2).withFixed(3))).build()));
        long allocated = -1;
        for (int order = 0; order < ATTEMPTS * BATCHES && allocated != 0;) {
            allocated = 0;
            for (int done = 0; done < BATCHES; done++, order++) {
                final String number = "A" + order;
                allocated += apply(Stream.of(
                    OrderCall.pay(number, List.of(new Party(1, 200)), List.of(new Party(2, 100, "own"), new Party(3, 100))).authorize(0),
                    OrderCall.release(number, "V", 3), OrderCall.capture(number, "C").channel(1, number),
                    OrderCall.refund(number, "R").amount(50), OrderCall.pay("B" + order, 1, 2, 10).channel(1, "B" + order),
                    OrderCall.find(1, number)).map(OrderCall::build).toList());
            }
        }
        assertEquals(0, allocated);
        assertEquals(ResultCode.OK.number(), results.resultCode(5));
    }

    /** Returns the bytes that the ledger allocated. A batch that sets a rule may enlarge their table, and does not count. */
    private long apply(final List<Command> commands) {
        batch.clear();
        commands.forEach(command -> command.encode(batch));
        batch.references(commands);
        Numbering.number(frames.wrap(batch.buffer(), batch.count()), ledger.timestamp() + 10_000_000, ledger.sequence(), ledger.timestamp(),
            ledger.rules());
        results.frames().wrap(resultMemory, batch.count());
        final long before = THREADS.getCurrentThreadAllocatedBytes();
        ledger.apply(frames, results.frames());
        final long allocated = THREADS.getCurrentThreadAllocatedBytes() - before;
        final List<Result> answers = results.toList().subList(0, commands.size());
        ledger.rows().freeAll();
        stream.onResults(answers);
        withLegs += (int) answers.stream().filter(result -> result.details().legs().size() > 1).count();
        return commands.stream().anyMatch(command -> command.operation() == Operation.SET_RULE) ? 0 : allocated;
    }
}
