package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.model.ModelLedger;
import io.suanpan.engine.model.Stamped;
import io.suanpan.engine.past.PastStatements;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.CommandStream;
import io.suanpan.engine.stream.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Comparison of a ledger that has only a few records in memory, and the others in a history, with the model, which
 * forgets nothing. The history is always late, and what it answers is often out of date when the ledger gets it.
 */
@Tag(Campaign.SCALED)
class RecallTest {
    private static final int NEAR = 64;
    private static final int WORLDS = Campaign.size(30, 150);
    private static final int COMMANDS_A_WORLD = 2_000;
    private static final int LONG_STREAM = Campaign.size(20_000, 100_000);

    private long recalled;

    @Test
    void shouldForgetNothing() {
        final long first = Seeds.next(RecallTest.class);
        for (long seed = first; seed < first + WORLDS; seed++) {
            compare(seed, COMMANDS_A_WORLD);
        }
        assertTrue(recalled > 1_000, () -> "only " + recalled + " records were recalled");
    }

    /** So long that the ring overwrites its rows many times. */
    @Test
    void shouldForgetNothingInALongStream() {
        compare(Seeds.next(RecallTest.class), LONG_STREAM);
    }

    private void compare(final long seed, final int commands) {
        final CommandStream stream = seed % 2 == 0 ? new CommandStream(seed).confirming().growing() : new CommandStream(seed).confirming();
        final LedgerContext context = LedgerContext.of(stream.world().context().parameters());
        MapHistory.configure(context, NEAR);
        final ModelLedger model = new ModelLedger(context);
        final Node node = new Node(context, seed);
        int nextDigest = 0;
        for (int done = 0; done < commands;) {
            final List<Stamped> batch = stream.batch();
            final List<Stamped> applied = new ArrayList<>();
            final List<Result> results = node.apply(batch, applied);
            model.skipTo(applied.get(0));
            final List<Result> expected = model.apply(applied);
            for (int i = 0; i < results.size(); i++) {
                if (!isOfThePast(batch.get(i).command(), i == results.size() - 1)) {
                    assertEquals(expected.get(i), results.get(i),
                        "-Dsuanpan.seed=" + seed + ", after " + done + ": " + applied.get(i) + "\n");
                }
            }
            done += batch.size();
            if (done >= nextDigest) { // costs the model a look at all its records
                assertEquals(model.digest(), node.ledger.digest(), "-Dsuanpan.seed=" + seed + ", digest after " + done);
                nextDigest = done + done / 8;
            }
        }
        recalled += node.history.found();
    }

    /**
     * Books of the past show what is in memory; {@link LedgerOracleTest} compares them. Rows of statements from the history show
     * the state after the batch, which is that of the model only for its last command.
     */
    private static boolean isOfThePast(final Command command, final boolean isLast) {
        return command.operation() == Operation.BALANCES_AT || (command.operation() == Operation.ACCOUNT_TRANSFERS && !isLast)
            || (command.operation() == Operation.TRIAL_BALANCE && command.bookDate() != 0);
    }

    /** Ledger with a history, and the node's part between them. */
    private static final class Node {
        private final Ledger ledger;
        private final MapHistory history = new MapHistory();
        private final PastStatements statements;
        private final SplittableRandom random;
        private long sequence;
        private long delayNs;

        Node(final LedgerContext context, final long seed) {
            ledger = new Ledger(context);
            ledger.history(history);
            random = new SplittableRandom(seed);
            statements = new PastStatements(history, task -> task.accept(ledger));
        }

        /** Applies a batch until the ledger accepts it. Adds its commands as they were stamped then. */
        List<Result> apply(final List<Stamped> batch, final List<Stamped> applied) {
            List<Result> results = apply(batch, new CommandBatch(batch.size()), applied);
            while (results.get(0).code() == ResultCode.RECALL_NEEDED) {
                results.forEach(result -> assertEquals(ResultCode.RECALL_NEEDED, result.code()));
                results = apply(batch, recall(batch), applied);
            }
            return results;
        }

        private CommandBatch recall(final List<Stamped> batch) {
            if (random.nextInt(4) > 0) {
                history.write(history.written() + random.nextInt(2 * NEAR));
            }
            final CommandBatch again = CommandBatch.recall(5 * batch.size(), history.written());
            final long[] row = new long[RecordHistory.ROW];
            for (final Stamped stamped : batch) {
                for (final Id128 id : List.of(stamped.command().id(), stamped.command().reference())) {
                    if (history.find(id.lo(), id.hi(), row) != 0) {
                        again.record(row);
                    }
                }
            }
            return again;
        }

        private List<Result> apply(final List<Stamped> batch, final CommandBatch frames, final List<Stamped> applied) {
            final int before = frames.count();
            batch.forEach(stamped -> stamped.command().encode(frames));
            final UnsafeBuffer buffer = frames.buffer();
            delayNs += before;
            applied.clear();
            for (int i = 0; i < frames.count(); i++) {
                final Stamped stamped = batch.get(Math.max(0, i - before));
                final long timestamp = stamped.timestamp() + delayNs - Math.max(0, before - i);
                CommandFrame.stamp(buffer, i << CommandFrame.SHIFT, timestamp, ++sequence);
                if (i >= before) {
                    applied.add(new Stamped(stamped.command(), timestamp, sequence));
                }
            }
            CommandFrame.control(buffer, (frames.count() - 1) << CommandFrame.SHIFT, CommandFrame.END_OF_BATCH | CommandFrame.END_OF_ENTRY);
            final ResultBatch results = new ResultBatch(ledger.rows());
            results.frames().wrap(new UnsafeBuffer(new byte[frames.count() * ResultFrame.BYTES]), frames.count());
            ledger.apply(new FrameWindow(CommandFrame.BYTES).wrap(buffer, frames.count()), results.frames());
            final List<Result> decoded = statements.continued(results).toList();
            ledger.rows().free(results);
            if (decoded.get(0).code() == ResultCode.RECALL_NEEDED) {
                delayNs += frames.count() - before;
            }
            return decoded.subList(before, decoded.size());
        }
    }
}
