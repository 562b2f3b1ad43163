package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads of a node's own ledger, for a thread that may wait. */
public final class AwaitedReads {
    private AwaitedReads() {}

    /**
     * Reads and waits. Throws if the node has stopped.
     *
     * @param key     null = the node reads for itself
     * @param refusal makes the exception for {@code pages_exhausted}, if the node is too busy
     */
    public static ResultBatch read(
        final Node node, final AccessKey key, final List<Command> reads, final Function<ResultCode, RuntimeException> refusal) {
        final int frames = reads.stream().mapToInt(Command::frames).sum();
        final CommandBatch batch = CommandBatch.onHeap(frames + (key == null ? 0 : key.bounds().frames()));
        reads.forEach(read -> read.encode(batch));
        batch.references(reads);
        if (key != null) {
            key.sign(batch);
        }
        final CompletableFuture<ResultBatch> answer = new CompletableFuture<>();
        final Submission submission = node.read(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.copy());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(new IllegalStateException("the node has stopped", cause));
            }
        });
        if (submission != Submission.ACCEPTED) {
            throw submission == Submission.OVERLOADED ? refusal.apply(ResultCode.PAGES_EXHAUSTED)
                : new IllegalStateException("the node takes no read: " + submission);
        }
        return answer.join();
    }
}
