package io.suanpan.benchmarks.baseline;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.Target;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Adapter that lets the plain ledger take the place of the engine. It applies and answers a batch on the thread that
 * submits it; only one thread may submit. Supports opening accounts, transfers and reading accounts.
 */
public final class PlainTarget implements Target {
    private final PlainLedger ledger;
    private final Answers answers = new Answers();
    private volatile long sequence;

    /** Creates an empty ledger with room for the expected numbers of accounts and transfers. */
    public PlainTarget(final int accounts, final int transfers) {
        this.ledger = new PlainLedger(accounts, transfers);
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        final UnsafeBuffer commands = batch.buffer();
        final Operation operation = Operation.ofNumber(CommandFrame.operation(commands, 0));
        answers.begin(operation.number(), batch.count());
        for (int offset = 0; offset < batch.count() * CommandFrame.BYTES; offset += CommandFrame.BYTES) {
            switch (operation) {
                case OPEN_ACCOUNT -> answers.add(ledger.open(commands, offset), 0);
                case TRANSFER -> answers.add(ledger.transfer(commands, offset), CommandFrame.amount(commands, offset));
                case LOOKUP_ACCOUNT -> answer(ledger.find(commands, offset));
                default -> throw new UnsupportedOperationException(operation.text());
            }
        }
        final long last = sequence + batch.count();
        sequence = last;
        handler.onResults(answers.results());
        return Submission.ACCEPTED;
    }

    private void answer(final PlainAccount found) {
        if (found == null) {
            answers.add(ResultCode.NOT_FOUND, 0);
        } else {
            answers.addAccount(0, found.debits, found.credits).version(found.version);
        }
    }

    @Override
    public boolean isRunning() {
        return true;
    }

    @Override
    public State state() {
        return new State(sequence, ledger.transfers(), 0);
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
