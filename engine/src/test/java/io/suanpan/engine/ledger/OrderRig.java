package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.check.BatchCheck;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.host.PreparedBatch;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.PreparedIds;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.past.PastStatements;
import io.suanpan.engine.sbe.MessageHeaderEncoder;
import io.suanpan.engine.sbe.PageResultDecoder;
import io.suanpan.engine.sbe.PageResultEncoder;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Ledger with the node's part around it: numbering, and the search in a history that is always late. */
final class OrderRig {
    private final LedgerContext context;
    private final PostingListener postings;
    private final MapHistory history = new MapHistory();
    private final SplittableRandom random;
    private final CommandBatch sent;
    private final FrameWindow window = new FrameWindow(CommandFrame.BYTES);
    private final BitSet cutPages = new BitSet();

    private Ledger ledger;
    private Bounds bounds = Bounds.NONE;
    private boolean prepares;
    private long clockNs = 1_000_000_000L;

    OrderRig(final LedgerContext context, final PostingListener postings, final long seed, final int mostFrames) {
        this.context = context;
        this.postings = postings;
        random = new SplittableRandom(seed);
        sent = new CommandBatch(mostFrames);
        ledger = new Ledger(context, postings);
        if (context.remembersAll()) {
            ledger.history(history);
        }
    }

    Ledger ledger() {
        return ledger;
    }

    /** Sends the next batches with a key that has bounds, or without a key. */
    void confine(final Bounds value) {
        bounds = value;
    }

    /** Lets the ids of the numbers come with the batches, as in a node, or lets the ledger hash them, as in a replay. */
    void prepare(final boolean value) {
        prepares = value;
    }

    /** Number of records that were found in the history. */
    long recalled() {
        return history.found();
    }

    /** Frames of the last batch, as they were stamped when the ledger accepted it. */
    FrameWindow frames() {
        return window;
    }

    /** Whether a result of the last batch is a page that ends early, because its own dry run has filled the memory. */
    boolean isCutPage(final int index) {
        return cutPages.get(index);
    }

    /** Applies a batch until the ledger accepts it. Returns one result for each command. */
    List<Result> apply(final List<Command> commands) {
        sent.clear();
        commands.forEach(command -> command.encode(sent));
        sent.references(commands);
        Signatures.sign(sent, bounds.isNone() ? 0 : 1_234, bounds);
        for (int i = 0; i < sent.count(); i++) {
            assertNull(FrameCheck.fault(sent.buffer(), i << CommandFrame.SHIFT, CommandFrame.BYTES), commands::toString);
            assertTrue(VersionCheck.isKnown(ledger.rules(), sent.buffer(), i << CommandFrame.SHIFT));
        }
        assertTrue(BatchCheck.fit(sent.buffer(), 0, sent.count() << CommandFrame.SHIFT, sent.references()));
        clockNs += random.nextInt(4) == 0 ? random.nextInt(300_000_000) : 0;
        List<Result> results = applyAfter(null);
        while (results.get(0).code() == ResultCode.RECALL_NEEDED) {
            history.write(history.written() + random.nextInt(128));
            try (PreparedBatch found = PreparedBatch.of(sent, ledger.hasOlderRecords())) {
                found.search(history, ledger.lastToSearch());
                results = applyAfter(found.recall(0));
            }
        }
        return results.subList(0, commands.size());
    }

    /** Moves the clock on. */
    void pass(final long seconds) {
        clockNs += TimeUnit.SECONDS.toNanos(seconds);
    }

    /** Goes on with a ledger that is restored from a capture. */
    void restart() {
        final StateCapture capture = new StateCapture(ledger.tables(), new ImageMemory(1, 1));
        ledger.begin(capture);
        ledger.endCapture();
        ledger = StateCopy.of(ledger).restored(new Ledger(context, postings), capture);
        if (context.remembersAll()) {
            history.fsync();
            ledger.history(history);
        }
    }

    private List<Result> applyAfter(final CommandBatch recall) {
        final int before = recall == null ? 0 : recall.count();
        final int count = before + sent.count();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[count << CommandFrame.SHIFT]);
        if (recall != null) {
            buffer.putBytes(0, recall.buffer(), 0, before << CommandFrame.SHIFT);
        }
        buffer.putBytes(before << CommandFrame.SHIFT, sent.buffer(), 0, sent.count() << CommandFrame.SHIFT);
        Numbering.number(window.wrap(buffer, count), clockNs, ledger.sequence(), ledger.timestamp(), ledger.rules());
        if (prepares) {
            final FrameIds frameIds = new FrameIds(count);
            new PreparedIds().prepare(window, 0, count, ledger.hasOlderRecords(), frameIds);
            ledger.frameIdsOf(buffer, frameIds);
        }
        final ResultBatch results = new ResultBatch(ledger.rows());
        ledger.apply(window, results.frames().wrap(new UnsafeBuffer(new byte[count * ResultFrame.BYTES]), count));
        allowForLongDryRuns(results, before);
        final List<Result> decoded = new PastStatements(history, task -> task.accept(ledger)).continued(results).toList();
        ledger.rows().free(results);
        assertFalse(ledger.rows().isInUse(), "rows are left");
        window.skip(before);
        return decoded.subList(before, count);
    }

    /**
     * A node's memory holds four times the records that a batch can make, so its history has all that a page names. One dry run can fill
     * the tiny memory of a test. A page in it then names records that the history has not written, or that were undone.
     */
    private void allowForLongDryRuns(final ResultBatch results, final int before) {
        cutPages.clear();
        for (int i = before; i < results.count(); i++) {
            if (results.isPage(i) && results.details(i).dryRun() && isAheadOfHistory(results.page(i))) {
                history.fsync();
                if (isAheadOfHistory(results.page(i))) {
                    new PageResultEncoder()
                        .wrap(results.frames().buffer(), results.frames().offset(i) + MessageHeaderEncoder.ENCODED_LENGTH)
                        .olderDebit(0).olderCredit(0);
                    cutPages.set(i - before);
                }
            }
        }
    }

    private boolean isAheadOfHistory(final PageResultDecoder page) {
        return Math.max(page.olderDebit(), page.olderCredit()) > history.written();
    }
}
