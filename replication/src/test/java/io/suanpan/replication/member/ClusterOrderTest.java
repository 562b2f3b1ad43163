package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.OldOrders;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.sbe.TransferResultDecoder;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.client.ClusterClient;
import io.suanpan.replication.client.ClusterClientContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders in a cluster whose leader changes, and whose members have them only on disk. */
@Tag(Campaign.LONG)
class ClusterOrderTest {
    /** More than the ring of records has rows. */
    private static final int MANY = 10 * CommandBatch.MAX_COMMANDS;

    @TempDir
    private Path directory;

    private ClusterClient client;
    private long nextId = 1_000_000;

    @Test
    void shouldKeepOrdersWholeThroughChangesOfTheLeader() {
        run(rig -> {
            final OldOrders orders = new OldOrders(commands -> submit(commands).join());
            orders.pay();
            rig.takeSnapshot();
            payOthers();
            final int first = rig.awaitLeader();
            rig.stop(first);
            orders.giveBack();
            rig.start(first);
            payOthers();
            rig.awaitEqual(client.status().lastSequence());
            rig.stop(rig.awaitLeader());
            orders.requireGivenBack();
            assertTrue(rig.history(first).found() > 0, "the orders were on disk");
        });
    }

    @Test
    void shouldShowAClientNoScopeAsUserData() {
        run(rig -> {
            new OldOrders(commands -> submit(commands).join()).pay();
            final Id128 id = submit(List.of(OrderCall.pay("1001", 1, 2, 1).scope("merchant1").build())).join().get(0).id();
            final CommandBatch batch = new CommandBatch(2);
            Command.of(Operation.LOOKUP_TRANSFER).id(id).build().encode(batch);
            Command.of(Operation.ACCOUNT_TRANSFERS).id(2).flags(PageFlags.CREDITS | PageFlags.REVERSED).rowLimit(1).build().encode(batch);
            final CompletableFuture<ResultBatch> answer = new CompletableFuture<>();
            client.submit(batch, new ResultHandler() {
                @Override
                public void onResults(final ResultBatch results) {
                    answer.complete(results.copy());
                }

                @Override
                public void onUnknown(final Throwable cause) {
                    answer.completeExceptionally(cause);
                }
            });

            for (final TransferResultDecoder row : List.of(answer.join().transfer(0), answer.join().rows(1).transfer(0))) {
                assertEquals(List.of(id.lo(), 0L, 0L), List.of(row.idLo(), row.referenceHi(), row.userData128Lo()));
            }
        });
    }

    /** The client sends again what the old leader has not answered. */
    @Test
    void shouldPayAndRefundOnceWhatIsOnItsWayWhenTheLeaderGoes() {
        run(rig -> {
            new OldOrders(commands -> submit(commands).join()).pay();
            final Balances before = fees();
            final List<CompletableFuture<List<Result>>> answers = new ArrayList<>();
            for (int order = 0; order < 400; order++) {
                if (order == 200) {
                    rig.stop(rig.awaitLeader());
                }
                final Command pay = Command.of(Operation.PAY).merchantReference("NEW-" + order).rule("standard").debitAccountId(1)
                    .creditAccountId(2).amount(300).ledger(156).code(1).build();
                answers.add(submit(List.of(pay, Command.of(Operation.REFUND).merchantReference("BACK-NEW-" + order).reference(pay.id())
                    .amount(100).flags(TransferFlags.PROPORTIONAL).build())));
            }

            answers.forEach(answer -> assertEquals(List.of(99L, 33L),
                answer.join().subList(0, 2).stream().map(result -> result.details().legs().get(1).amount()).toList()));
            assertEquals(400 * 99, fees().creditsPosted() - before.creditsPosted());
            assertEquals(400 * 33, fees().debitsPosted() - before.debitsPosted());
        });
    }

    private void run(final Consumer<ClusterRig> test) {
        try (ClusterRig rig = new ClusterRig(directory, 3).withHistory().withCheckpoints().startAll();
            AeronSessions sessions = new AeronSessions(
                new AeronSessionContext().ingressEndpoints(MemberAddress.ingressEndpoints(rig.addresses())));
            ClusterClient opened = new ClusterClient(new ClusterClientContext().deadlineNs(TimeUnit.SECONDS.toNanos(Await.DEADLINE_S)),
                sessions)) {
            client = opened;
            test.accept(rig);
            rig.awaitEqual(client.status().lastSequence());
            assertEquals(List.of(), rig.faults());
        }
    }

    private Balances fees() {
        return submit(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(5).build())).join().get(0).account().balances();
    }

    private void payOthers() {
        for (final long end = nextId + MANY; nextId < end; nextId += CommandBatch.MAX_COMMANDS) {
            submit(LongStream.range(nextId, nextId + CommandBatch.MAX_COMMANDS).mapToObj(id -> Command.of(Operation.TRANSFER).id(id)
                .debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(1).build()).toList()).join();
        }
    }

    private CompletableFuture<List<Result>> submit(final List<Command> commands) {
        final CommandBatch batch = new CommandBatch(Math.max(commands.size(), 16));
        commands.forEach(command -> command.encode(batch));
        final CompletableFuture<List<Result>> answer = new CompletableFuture<>();
        assertEquals(Submission.ACCEPTED, client.submit(batch.references(commands), new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                answer.complete(results.toList());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                answer.completeExceptionally(cause);
            }
        }));
        return answer;
    }
}
