package io.suanpan.replication.chaos;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import java.util.List;
import java.util.function.Consumer;

/** Batch with its result. The client's thread writes it; other threads read it after all answers have arrived. */
final class ChaosBatch implements ResultHandler {
    final long invokedNs = System.nanoTime();
    final CommandBatch commands;
    /** False for orders, whose ids also come in other batches, with other content. */
    final boolean ownsItsIds;
    private final Consumer<ChaosBatch> onResults;
    private List<Result> results = List.of();
    private Throwable unknown;
    private long answeredNs;
    private volatile int calls;

    /** Creates a batch; the consumer is called when there are results. */
    ChaosBatch(final CommandBatch commands, final boolean ownsItsIds, final Consumer<ChaosBatch> onResults) {
        this.commands = commands;
        this.ownsItsIds = ownsItsIds;
        this.onResults = onResults;
    }

    @Override
    public void onResults(final ResultBatch batch) {
        results = batch.toList();
        onAnswer();
        onResults.accept(this);
    }

    @Override
    public void onUnknown(final Throwable cause) {
        unknown = cause;
        onAnswer();
    }

    private void onAnswer() {
        answeredNs = System.nanoTime();
        final int before = calls; // written by one thread alone
        calls = before + 1;
    }

    /** Results; empty = the outcome is unknown. */
    List<Result> results() {
        return results;
    }

    Throwable unknown() {
        return unknown;
    }

    long answeredNs() {
        return answeredNs;
    }

    int calls() {
        return calls;
    }
}
