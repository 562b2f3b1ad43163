package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import java.io.IOException;
import java.sql.SQLException;

/** Skeleton of a connection to another database. A batch has openings, reads of accounts or calls on orders. Each adds its answer. */
abstract class RivalCaller implements Caller {
    final Answers answers = new Answers();

    @Override
    public final ResultBatch call(final CommandBatch batch) throws IOException {
        final Operation operation = Operation.ofNumber(CommandFrame.operation(batch.buffer(), 0));
        answers.begin(batch.count());
        try {
            switch (operation) {
                case OPEN_ACCOUNT -> open(batch);
                case LOOKUP_ACCOUNT -> look(batch);
                default -> order(batch);
            }
        } catch (final SQLException e) {
            throw new IOException(e);
        }
        return answers.results();
    }

    abstract void open(CommandBatch batch) throws IOException, SQLException;

    /** Reads accounts whose ids rise from one command to the next. */
    abstract void look(CommandBatch batch) throws IOException, SQLException;

    abstract void order(CommandBatch batch) throws IOException, SQLException;

    abstract boolean finds(LoadOrder order) throws IOException;

    /** Number of stored orders and refunds. */
    abstract long transfers() throws IOException;
}
