package io.suanpan.replication.sim;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import java.util.List;

/** Batch of a simulated client, with its result. */
final class SimBatch implements ResultHandler {
    final int number;
    final long invoked;
    final CommandBatch commands;
    /** False for orders, whose ids also come in other batches, with other content. */
    final boolean ownsItsIds;
    private final SimClient client;
    private List<Result> results;
    private Throwable unknown;
    private long answered;
    private int calls;

    SimBatch(final SimClient client, final int number, final long invoked, final CommandBatch commands, final boolean ownsItsIds) {
        this.client = client;
        this.number = number;
        this.invoked = invoked;
        this.commands = commands;
        this.ownsItsIds = ownsItsIds;
    }

    @Override
    public void onResults(final ResultBatch batch) {
        results = batch.toList();
        onAnswer();
    }

    @Override
    public void onUnknown(final Throwable cause) {
        unknown = cause;
        onAnswer();
    }

    private void onAnswer() {
        calls++;
        answered = client.step();
        client.onAnswer(this);
    }

    int calls() {
        return calls;
    }

    long answered() {
        return answered;
    }

    Throwable unknown() {
        return unknown;
    }

    /** Results; empty = the outcome is unknown. */
    List<Result> results() {
        return results == null ? List.of() : results;
    }

    static boolean isTransfer(final Result result) {
        return result.operation() == Operation.TRANSFER;
    }
}
