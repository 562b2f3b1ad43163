package io.suanpan.benchmarks.turns;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.PreparedIds;
import io.suanpan.engine.log.Numbering;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.function.IntFunction;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ledger of this build for a comparison in turns, without journal and history. One thread.
 *
 * <p><b>Later builds load this class from this build.</b> So its name, its constructor and the names of its figures never change, and it
 * takes and gives only types of the JDK.
 */
public final class LedgerDriver implements IntFunction<Map<String, Long>> {
    private final ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    private final FrameWindow frames = new FrameWindow(CommandFrame.BYTES);
    private final FrameWindow results = new FrameWindow(ResultFrame.BYTES);
    private final PreparedIds preparer = new PreparedIds();
    private final FrameIds frameIds;
    private final UnsafeBuffer ring;
    private final UnsafeBuffer answers;
    private final Ledger ledger;

    /**
     * Creates an empty ledger with the newest rules.
     *
     * @param commands has the frames of each entry: complete batches
     * @param answers  receives a result at the index of each command
     */
    public LedgerDriver(final int accounts, final int transfers, final ByteBuffer commands, final ByteBuffer answers) {
        this.ring = new UnsafeBuffer(commands);
        this.answers = new UnsafeBuffer(answers);
        this.frameIds = new FrameIds(commands.capacity() / CommandFrame.BYTES);
        this.ledger = new Ledger(new LedgerContext().accounts(accounts).transfers(transfers).holds(1));
        ledger.frameIdsOf(ring, frameIds);
    }

    /**
     * Applies an entry of a number of frames, at the time 1.
     *
     * @return {@code digest} and {@code rules} after it; CPU time of the {@code ledger}, and of the {@code preparation} that a port does
     */
    @Override
    public Map<String, Long> apply(final int count) {
        final long startNs = clock.getCurrentThreadCpuTime();
        preparer.prepare(frames.wrap(ring, count), 0, count, false, frameIds);
        final long preparedNs = clock.getCurrentThreadCpuTime();
        Numbering.number(frames, 1, ledger.sequence(), ledger.timestamp(), ledger.rules());
        final long numberedNs = clock.getCurrentThreadCpuTime();
        ledger.apply(frames, results.wrap(answers, count));
        final long appliedNs = clock.getCurrentThreadCpuTime();
        ledger.rows().freeAll();
        return Map.of("digest", ledger.digest(), "rules", (long) ledger.rules().number(), "ledger", appliedNs - numberedNs, "preparation",
            preparedNs - startNs);
    }
}
