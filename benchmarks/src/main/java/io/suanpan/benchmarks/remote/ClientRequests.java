package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.IdKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.NumberKind;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.run.Answers;
import io.suanpan.benchmarks.run.OrderSettings;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/** Converts the frames of the load into the requests that a gateway would send, and their outcomes into results. Immutable. */
final class ClientRequests {
    private final OrderSettings settings;
    private final boolean hasNumbers;

    /**
     * Answer to a batch.
     *
     * @param sequence highest sequence of a command that has succeeded; 0 = none has
     * @param results  writes the result of each frame
     */
    record Reply(long sequence, Consumer<Answers> results) {}

    ClientRequests(final OrderSettings settings, final IdKind ids) {
        this.settings = settings;
        this.hasNumbers = ids == IdKind.NUMBERS;
    }

    /** Sends all frames. The client's batches take no reads, so each read travels beside the batch of the commands. */
    CompletableFuture<Reply> send(final SuanpanClient client, final CommandBatch frames) {
        if (operation(frames) == Operation.LOOKUP_ACCOUNT.number()) {
            return readAccounts(client, frames);
        }
        final List<Request<Outcome>> commands = new ArrayList<>(frames.count());
        final SortedMap<Integer, CompletableFuture<OrderRecord>> reads = new TreeMap<>();
        for (int i = 0; i < frames.count(); i++) {
            if (isRead(frames, i)) {
                reads.put(i, client.submit(read(LoadOrder.of(frames, i))));
            } else {
                commands.add(command(frames, i));
            }
        }
        final CompletableFuture<List<Outcome>> outcomes = submit(client, commands);
        return reads.isEmpty() ? outcomes.thenApply(all -> reply(all, reads))
            : outcomes.thenCombine(CompletableFuture.allOf(reads.values().toArray(CompletableFuture[]::new)),
                (all, none) -> reply(all, reads));
    }

    /** Sends all frames, and waits for their answers as a gateway's thread does. */
    Reply execute(final SuanpanClient client, final CommandBatch frames) {
        return frames.count() == 1 && !isRead(frames, 0) ? reply(List.of(client.execute(command(frames, 0))), Map.of())
            : send(client, frames).join();
    }

    /** Reads an order by its number. */
    Request<OrderRecord> read(final LoadOrder order) {
        return OrderRecord.read(settings.numbers().isScoped() ? order.scope() : null, settings.numbers().number(order.id()));
    }

    /** Id under which the ledger has the first leg of an order. */
    UUID ledgerId(final UUID order) {
        return hasNumbers ? DerivedIds.of("entry", LoadOrder.number(order), 1) : order;
    }

    private static int operation(final CommandBatch frames) {
        return CommandFrame.operation(frames.buffer(), 0);
    }

    private static boolean isRead(final CommandBatch frames, final int index) {
        return operation(frames) == Operation.PAY.number() && LoadOrder.kind(frames, index) == CallKind.READ_OLD;
    }

    private static CompletableFuture<List<Outcome>> submit(final SuanpanClient client, final List<Request<Outcome>> commands) {
        if (commands.size() <= 1) {
            return commands.isEmpty() ? CompletableFuture.completedFuture(List.of()) : client.submit(commands.get(0)).thenApply(List::of);
        }
        final Batch batch = new Batch();
        commands.forEach(batch::add);
        return client.submit(batch);
    }

    private Request<Outcome> command(final CommandBatch batch, final int index) {
        if (operation(batch) == Operation.OPEN_ACCOUNT.number()) {
            final UnsafeBuffer frames = batch.buffer();
            final int offset = index << CommandFrame.SHIFT;
            return Command.openAccount(CommandFrame.idLo(frames, offset)).creditLimit(CommandFrame.creditLimit(frames, offset))
                .debitsMustNotExceedCredits().ledger(CommandFrame.ledger(frames, offset)).code(CommandFrame.code(frames, offset));
        }
        final LoadOrder order = LoadOrder.of(batch, index);
        if (settings.isOrderCall()) {
            return call(order).scope(settings.numbers().isScoped() ? order.scope() : null);
        }
        return settings.byRule() ? byRule(order) : byLegs(order);
    }

    private OrderCommand call(final LoadOrder order) {
        final NumberKind numbers = settings.numbers();
        final String number = numbers.number(order.id());
        return switch (order.kind()) {
            case PAY, DECLINE, REPEAT, REPEAT_OLD ->
                OrderCommand.pay(number, order.customer(), order.merchant(), order.amount()).rule(LoadOrder.RULE);
            case AUTHORIZE -> OrderCommand.pay(number, order.customer(), order.merchant(), order.amount()).rule(LoadOrder.RULE)
                .authorize(LoadOrder.HOLD_SECONDS);
            case CART -> {
                final OrderCommand cart = OrderCommand.pay(number, order.amount()).payer(order.customer(), order.amount())
                    .rule(LoadOrder.RULE);
                for (int seller = 0; seller < LoadOrder.SELLERS; seller++) {
                    cart.payee(order.merchant() + seller, order.amount() / LoadOrder.SELLERS);
                }
                yield cart;
            }
            case CAPTURE -> OrderCommand.capture(numbers.number(order.original()), number);
            case CANCEL -> OrderCommand.cancel(number);
            case REFUND, REFUND_OLD -> OrderCommand.refund(numbers.number(order.original()), number);
            case READ_OLD -> throw new IllegalArgumentException("a read is no command");
        };
    }

    private Command byRule(final LoadOrder order) {
        final Command command = order.original() != null ? Command.refund(ledgerId(order.original())).proportionalFees()
            : Command.pay(LoadOrder.RULE).debitAccountId(order.customer()).creditAccountId(order.merchant()).amount(order.amount())
                .ledger(Population.LEDGER).code(Population.TRANSFER_CODE);
        return hasNumbers ? command.reference(LoadOrder.number(order.id())) : command.id(order.id());
    }

    /** Sends each leg. A refund has the legs of its order, in the other direction. */
    private Payment byLegs(final LoadOrder order) {
        final Command[] legs = new Command[settings.legs()];
        legs[0] = leg(order, order.customer(), order.merchant()).amount(order.amount()).code(Population.TRANSFER_CODE);
        for (int fee = 1; fee < legs.length; fee++) {
            legs[fee] = leg(order, order.merchant(), LoadOrder.FEE_ACCOUNT).amount(LoadOrder.fee(fee, order.amount()))
                .code(Population.TRANSFER_CODE + fee);
        }
        return hasNumbers ? Payment.of(legs).reference(LoadOrder.number(order.id())) : Payment.of(legs).id(order.id());
    }

    private static Command leg(final LoadOrder order, final long from, final long to) {
        final boolean isBack = order.original() != null;
        return Command.transfer().debitAccountId(isBack ? to : from).creditAccountId(isBack ? from : to).ledger(Population.LEDGER);
    }

    /** Puts the reads, by the indexes of their frames, back among the outcomes. */
    private Reply reply(final List<Outcome> outcomes, final Map<Integer, CompletableFuture<OrderRecord>> reads) {
        long sequence = 0;
        for (final Outcome outcome : outcomes) {
            if (outcome.reason() == null) {
                throw new CompletionException(new IOException("a command has no result: " + outcome));
            }
            if (outcome.status() == Outcome.Status.SUCCEEDED) {
                sequence = Math.max(sequence, outcome.sequence());
            }
        }
        return new Reply(sequence, answers -> {
            final Iterator<Outcome> rest = outcomes.iterator();
            int index = 0;
            for (final Map.Entry<Integer, CompletableFuture<OrderRecord>> read : reads.entrySet()) {
                while (index++ < read.getKey()) {
                    write(rest.next(), answers);
                }
                final OrderRecord order = read.getValue().join();
                write(order == null ? ResultCode.NOT_FOUND : ResultCode.OK, order, answers);
            }
            rest.forEachRemaining(outcome -> write(outcome, answers));
        });
    }

    private void write(final Outcome outcome, final Answers answers) {
        write(ResultCode.valueOf(outcome.reason().name()), outcome.order(), answers);
    }

    /** An answer to a call that lacks its order has the figures 0, so that it counts as wrong. */
    private void write(final ResultCode code, final OrderRecord order, final Answers answers) {
        if (!settings.isOrderCall()) {
            answers.add(code);
        } else if (order == null) {
            answers.add(code, 0, 0, 0, 0);
        } else {
            answers.add(code, order.reserved(), order.captured(), order.fee(), order.refunded());
        }
    }

    private static CompletableFuture<Reply> readAccounts(final SuanpanClient client, final CommandBatch frames) {
        final List<CompletableFuture<Account>> reads = IntStream.range(0, frames.count())
            .mapToObj(index -> client.submit(Account.read(CommandFrame.idLo(frames.buffer(), index << CommandFrame.SHIFT)))).toList();
        return CompletableFuture.allOf(reads.toArray(CompletableFuture[]::new))
            .thenApply(none -> new Reply(0, answers -> reads.forEach(read -> write(read.join(), answers))));
    }

    private static void write(final Account account, final Answers answers) {
        if (account == null) {
            answers.add(ResultCode.NOT_FOUND);
            return;
        }
        answers.addAccount().accountId(account.id()).version(account.version()).ledger(account.ledger())
            .debitsPending(account.debitsPending()).debitsPosted(account.debitsPosted())
            .creditsPending(account.creditsPending()).creditsPosted(account.creditsPosted());
    }
}
