package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Request;
import io.suanpan.client.SuanpanClient;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Gateway that pays orders with two fees, keeps its own books of them, and compares these with the ledger. One thread. */
final class CheckedOrders {
    private static final int BATCH = 1_000;
    private static final int LEAST_AMOUNT = 100;
    private static final int MOST_AMOUNT = 100_000;

    private final SuanpanClient client;
    private final int accounts;
    private final long seed;
    private final long[] debits;
    private final long[] credits;
    private int sent;
    private long sequence;
    private String firstFailure;

    /** Prepares orders between the accounts from 1 on, which the ledger must not have yet. */
    CheckedOrders(final SuanpanClient client, final int accounts, final long seed) {
        this.client = client;
        this.accounts = accounts;
        this.seed = seed;
        this.debits = new long[accounts + 1];
        this.credits = new long[accounts + 1];
    }

    /** Opens the accounts, and sets the fee rule. */
    void open() {
        for (int first = 1; first <= accounts; first += BATCH) {
            final Batch batch = new Batch();
            IntStream.range(first, Math.min(first + BATCH, accounts + 1))
                .forEach(id -> batch.add(Command.openAccount(id).ledger(Population.LEDGER).code(1)));
            client.execute(batch).forEach(this::onOutcome);
        }
        onOutcome(client.execute(LoadOrder.clientRule(LoadOrder.LEGS)));
    }

    /** Sends one request with at most this many new orders, and waits for its answer. Returns their number. */
    int pay(final long most) {
        final int count = (int) Math.min(most, BATCH);
        final Batch batch = new Batch();
        for (int i = 0; i < count; i++) {
            final LoadOrder order = order(++sent);
            batch.add(OrderCommand.pay(LoadOrder.number(order.id()), order.customer(), order.merchant(), order.amount())
                .scope(order.scope()).rule(LoadOrder.RULE));
            post(order.customer(), order.merchant(), order.amount());
            for (int fee = 1; fee < LoadOrder.LEGS; fee++) {
                post(order.merchant(), LoadOrder.FEE_ACCOUNT, LoadOrder.fee(fee, order.amount()));
            }
        }
        client.execute(batch).forEach(this::onOutcome);
        return count;
    }

    boolean hasFailed() {
        return firstFailure != null;
    }

    int sent() {
        return sent;
    }

    /** Highest sequence in an answer. */
    long sequence() {
        return sequence;
    }

    /** Reads each order and each account. An order that was paid twice shows in the totals of its accounts. */
    void check(final Report report) {
        report.put("orders", sent);
        final int paid = count(sent, n -> OrderRecord.read(order(n).scope(), LoadOrder.number(order(n).id())),
            (n, found) -> found != null && found.captured() == order(n).amount());
        final int right = count(accounts, Account::read,
            (id, found) -> found != null && found.debitsPosted() == debits[id] && found.creditsPosted() == credits[id]);
        report.check("every call succeeded", !hasFailed(), hasFailed() ? firstFailure : "none is declined or unknown");
        if (hasFailed()) {
            return;
        }
        report.check("no order is lost", paid == sent, paid + " of " + sent + " are found as paid");
        report.check("no order is paid twice", right == accounts, right + " of " + accounts + " accounts have the totals of their orders");
    }

    /** Counts the right answers to the reads with the numbers from 1 to {@code last}. Stops at a failure. */
    private <T> int count(final int last, final IntFunction<Request<T>> read, final BiPredicate<Integer, T> isRight) {
        int right = 0;
        for (int first = 1; first <= last && !hasFailed(); first += BATCH) {
            final List<CompletableFuture<T>> answers = IntStream.range(first, Math.min(first + BATCH, last + 1))
                .mapToObj(n -> client.submit(read.apply(n))).toList();
            try {
                for (int i = 0; i < answers.size(); i++) {
                    right += isRight.test(first + i, answers.get(i).join()) ? 1 : 0;
                }
            } catch (final CompletionException e) {
                firstFailure = "a read has failed: " + e.getCause().getMessage();
            }
        }
        return right;
    }

    /** Order with a serial number. The merchants have the lower half of the accounts, after that of the fees. */
    private LoadOrder order(final int serial) {
        final SplittableRandom random = new SplittableRandom(seed + serial);
        return new LoadOrder(CallKind.PAY, new UUID(serial, serial), null, random.nextInt(accounts / 2, accounts + 1),
            random.nextInt(LoadOrder.FEE_ACCOUNT + 1, accounts / 2), random.nextInt(LEAST_AMOUNT, MOST_AMOUNT));
    }

    private void post(final long from, final long to, final long amount) {
        debits[(int) from] += amount;
        credits[(int) to] += amount;
    }

    private void onOutcome(final Outcome outcome) {
        if (outcome.status() == Outcome.Status.SUCCEEDED) {
            sequence = Math.max(sequence, outcome.sequence());
        } else if (firstFailure == null) {
            firstFailure = outcome.toString();
        }
    }
}
