package io.suanpan.replication.sim;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.model.AnswerCheck;
import io.suanpan.replication.history.HistoryCheck;
import io.suanpan.replication.history.Observation;
import io.suanpan.replication.history.Observations;
import io.suanpan.replication.wire.EgressMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares the answers that clients got with the log, which a member without faults reads again from its start. Every
 * acknowledged command is there exactly once. Every answer about a command, first or repeated, agrees with its single
 * application, and with the model.
 */
final class SimOracle {
    private final SimCluster cluster;
    private final List<SimClient> clients;
    private final AnswerCheck check;
    private final Map<Id128, Long> doneAt = new HashMap<>();
    private final List<String> wrong = new ArrayList<>();

    SimOracle(final SimCluster cluster, final List<SimClient> clients) {
        this.cluster = cluster;
        this.clients = clients;
        this.check = new AnswerCheck(cluster.context());
    }

    /** Judges a run, in which somebody else has sent some batches too. */
    List<String> verdict(final List<CommandBatch> ofOthers) {
        ofOthers.forEach(batch -> check.onSent(batch, List.of()));
        clients.forEach(client -> client.batches().forEach(batch -> check.onSent(batch.commands, batch.results())));
        final SimMember reader = new SimMember(cluster.context(), cluster.firstRules(), MapHistory::new, check);
        for (final LogEntry entry : cluster.log()) {
            reader.apply(entry).forEach(this::onAnswer);
        }
        for (final SimMember member : cluster.members()) {
            require(member.ledger().sequence() == reader.ledger().sequence() && member.ledger().digest() == reader.ledger().digest(),
                "a member stands elsewhere than the log");
        }
        for (final SimClient client : clients) {
            wrong.addAll(client.disorder());
            client.batches().forEach(this::batch);
        }
        wrong.addAll(check.faults());
        wrong.addAll(HistoryCheck.violations(history()));
        return wrong;
    }

    private void onAnswer(final byte[] bytes) {
        for (final Result result : results(bytes)) {
            if (SimBatch.isTransfer(result) && result.code() == ResultCode.OK && !result.details().dryRun()) {
                require(doneAt.put(result.id(), result.sequence()) == null, "done twice: " + result.id());
            }
        }
    }

    private void batch(final SimBatch batch) {
        require(batch.calls() == 1, "batch " + batch.number + " was answered " + batch.calls() + " times");
        for (final Result result : batch.results()) {
            if (batch.ownsItsIds && SimBatch.isTransfer(result)) {
                transfer(result);
            }
        }
    }

    private void transfer(final Result told) {
        final Long sequence = doneAt.get(told.id());
        if (told.code() == ResultCode.OK || told.code() == ResultCode.EXISTS) {
            require(sequence != null && sequence == told.sequence(),
                "told " + told.code() + " at " + told.sequence() + " of " + told.id() + ", done at " + sequence);
        } else {
            require(sequence == null, "told " + told.code() + " of " + told.id() + ", done at " + sequence);
        }
    }

    /** Account states that the clients saw. */
    List<Observation> history() {
        final List<Observation> history = new ArrayList<>();
        for (final SimClient client : clients) {
            for (final SimBatch batch : client.batches()) {
                batch.results().forEach(result -> Observations.add(result, batch.invoked, batch.answered(), history));
            }
        }
        return history;
    }

    /** Results of an answer, except those whose rows are in other parts of it. */
    private static List<Result> results(final byte[] answer) {
        final EgressMessage message = new EgressMessage().wrap(new UnsafeBuffer(answer), 0, answer.length);
        if (message.kind() != EgressMessage.RESULTS) {
            return List.of();
        }
        final ResultBatch batch = new ResultBatch();
        batch.frames().wrap(
            new UnsafeBuffer(answer, message.framesOffset(), message.count() * ResultFrame.BYTES), message.count());
        return IntStream.range(0, batch.count()).filter(i -> !batch.hasRows(i)).mapToObj(batch::result).toList();
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            wrong.add(otherwise);
        }
    }
}
