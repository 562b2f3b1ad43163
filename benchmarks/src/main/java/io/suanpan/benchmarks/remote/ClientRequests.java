package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.run.Answers;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Request;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts the commands of the load into requests of the Java client, and its outcomes into results. Stateless. */
class ClientRequests {
    /** The reading of an account. */
    static Request<Account> read(final CommandBatch batch, final int index) {
        return Account.read(CommandFrame.idLo(batch.buffer(), index << CommandFrame.SHIFT));
    }

    /** All commands of a batch. A chain becomes a payment with legs. */
    Batch batch(final CommandBatch batch) {
        final Batch request = new Batch();
        final int legs = legs(batch);
        for (int i = 0; i < batch.count(); i += legs) {
            request.add(legs == 1 ? command(batch, i) : payment(batch, i, legs));
        }
        return request;
    }

    /** Legs of each payment of a batch. All have the same number. */
    private static int legs(final CommandBatch batch) {
        int legs = 1;
        while ((CommandFrame.flags(batch.buffer(), (legs - 1) << CommandFrame.SHIFT) & TransferFlags.LINKED) != 0) {
            legs++;
        }
        return legs;
    }

    private static Payment payment(final CommandBatch batch, final int first, final int count) {
        final Command[] legs = new Command[count];
        Arrays.setAll(legs, leg -> transfer(batch.buffer(), (first + leg) << CommandFrame.SHIFT));
        return Payment.of(legs).id(id(batch.buffer(), first << CommandFrame.SHIFT));
    }

    /** A transfer, or the opening of an account. */
    Request<Outcome> command(final CommandBatch batch, final int index) {
        final UnsafeBuffer frames = batch.buffer();
        final int offset = index << CommandFrame.SHIFT;
        if (CommandFrame.operation(frames, offset) != Operation.OPEN_ACCOUNT.number()) {
            return transfer(frames, offset).id(id(frames, offset));
        }
        return Command.openAccount(CommandFrame.idLo(frames, offset)).creditLimit(CommandFrame.creditLimit(frames, offset))
            .debitsMustNotExceedCredits().ledger(CommandFrame.ledger(frames, offset)).code(CommandFrame.code(frames, offset));
    }

    private static Command transfer(final UnsafeBuffer frames, final int offset) {
        return Command.transfer().debitAccountId(CommandFrame.debitAccountId(frames, offset))
            .creditAccountId(CommandFrame.creditAccountId(frames, offset)).amount(CommandFrame.amount(frames, offset))
            .ledger(CommandFrame.ledger(frames, offset)).code(CommandFrame.code(frames, offset));
    }

    static UUID id(final UnsafeBuffer frames, final int offset) {
        return new UUID(CommandFrame.idHi(frames, offset), CommandFrame.idLo(frames, offset));
    }

    /** Writes a result for each leg. An outcome tells the amount of one leg; the load gives all legs the same amount. */
    static void write(final List<Outcome> outcomes, final Answers answers) {
        final int legs = answers.commands() / outcomes.size();
        for (final Outcome outcome : outcomes) {
            if (outcome.reason() == null) {
                throw new IllegalStateException("a command has no result: " + outcome);
            }
            for (int leg = 0; leg < legs; leg++) {
                answers.add(ResultCode.valueOf(outcome.reason().name()), outcome.amount());
            }
        }
    }

    static void write(final Account account, final Answers answers) {
        if (account == null) {
            answers.add(ResultCode.NOT_FOUND, 0);
            return;
        }
        answers.addAccount().accountId(account.id()).version(account.version()).ledger(account.ledger())
            .debitsPending(account.debitsPending()).debitsPosted(account.debitsPosted())
            .creditsPending(account.creditsPending()).creditsPosted(account.creditsPosted());
    }
}
