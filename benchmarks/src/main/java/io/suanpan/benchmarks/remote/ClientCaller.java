package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;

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
        requests.execute(client, batch).results().accept(answers.begin(batch.count()));
        return answers.results();
    }
}
