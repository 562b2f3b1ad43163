import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Pays through a cluster, twice with the same id. */
public final class OfCluster {
    public static void main(final String[] args) throws Exception {
        try (AeronSessions sessions = new AeronSessions(new AeronSessionContext().ingressEndpoints(args[1]));
             ClusterClient client = new ClusterClient(new ClusterClientContext().deadlineNs(TimeUnit.MINUTES.toNanos(3)), sessions)) {
            final CommandBatch batch = new CommandBatch(4);
            batch.account(Operation.OPEN_ACCOUNT).accountId(11).ledger(156).code(1001);
            batch.account(Operation.OPEN_ACCOUNT).accountId(12).ledger(156).code(2001);
            batch.transfer(Operation.TRANSFER).idLo(17).debitAccountId(11).creditAccountId(12).amount(9_940).ledger(156).code(1);
            batch.lookup(Operation.LOOKUP_ACCOUNT).idLo(12);
            execute(client, batch);
            System.out.println(execute(client, batch));
            System.out.println("answered " + client.status().answered());
        }
    }

    private static String execute(final ClusterClient client, final CommandBatch batch) throws Exception {
        final CompletableFuture<String> answer = new CompletableFuture<>();
        System.out.println(client.submit(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.result(2).code().text() + ", credits " + results.result(3).account().balances().creditsPosted());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        }));
        return answer.get();
    }
}
