package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.ResultBatch;
import java.util.List;

/** Thread that uses the shared Java client, and waits for each answer. */
final class ClientCaller implements Caller {
    private final SuanpanClient client;
    private final ClientRequests requests;
    private final Answers answers = new Answers();

    ClientCaller(final SuanpanClient client, final ClientRequests requests) {
        this.client = client;
        this.requests = requests;
    }

    @Override
    public ResultBatch call(final CommandBatch batch) {
        final List<Outcome> outcomes = batch.count() == 1 ? List.of(client.execute(requests.command(batch, 0)))
            : client.execute(requests.batch(batch));
        ClientRequests.write(outcomes, answers.begin(CommandFrame.operation(batch.buffer(), 0), batch.count()));
        return answers.results();
    }
}
