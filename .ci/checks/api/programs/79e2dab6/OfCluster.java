import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import io.suanpan.replication.client.UnansweredException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.SystemEpochClock;

/** Pays through a cluster, twice with the same id. Then gives a batch up that it could not send. */
public final class OfCluster {
    public static void main(final String[] args) throws Exception {
        final AeronSessionContext connection = new AeronSessionContext().ingressEndpoints(args[1])
            .ingressStreamId(101).egressStreamId(102).connectTimeoutNs(TimeUnit.SECONDS.toNanos(10))
            .newLeaderTimeoutNs(TimeUnit.SECONDS.toNanos(20)).epochClock(SystemEpochClock.INSTANCE).credentials(new byte[0]);
        final ClusterClientContext settings = new ClusterClientContext().deadlineNs(TimeUnit.MINUTES.toNanos(3))
            .keepAliveNs(TimeUnit.MILLISECONDS.toNanos(500)).shortestBackoffNs(50_000_000).longestBackoffNs(500_000_000)
            .closeTimeoutNs(0).idleStrategy(() -> new SleepingMillisIdleStrategy(1));
        final CommandBatch batch = new CommandBatch(4);
        try (AeronSessions sessions = new AeronSessions(connection); ClusterClient client = new ClusterClient(settings, sessions)) {
            batch.account(Operation.OPEN_ACCOUNT).accountId(1).ledger(156).code(1001);
            batch.account(Operation.OPEN_ACCOUNT).accountId(2).ledger(156).code(2001);
            submit(client, batch).get();
            batch.clear();
            batch.transfer(Operation.TRANSFER).debitAccountId(1).creditAccountId(2).amount(10_000).ledger(156).code(1);
            batch.transfer(Operation.TRANSFER).debitAccountId(2).creditAccountId(1).amount(60).ledger(156).code(2);
            batch.entry(0, 0, 7);
            batch.lookup(Operation.LOOKUP_ACCOUNT).idLo(2);
            submit(client, batch).get();
            System.out.println(submit(client, batch).get());
        }

        final CompletableFuture<String> answer;
        try (ClusterClient client = new ClusterClient(settings, events -> {
            throw new IllegalStateException("no cluster");
        })) {
            answer = submit(client, batch);
        }
        System.out.println(answer.get());
    }

    private static CompletableFuture<String> submit(final ClusterClient client, final CommandBatch batch) {
        final CompletableFuture<String> answer = new CompletableFuture<>();
        System.out.println(client.submit(batch, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.toList().stream()
                    .map(result -> result.account() == null ? result.code().text() : "credits " + result.account().balances().creditsPosted())
                    .collect(Collectors.joining(", ")));
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.complete(cause instanceof UnansweredException unanswered ? "was sent: " + unanswered.wasSent() : cause.toString());
            }
        }));
        return answer;
    }
}
