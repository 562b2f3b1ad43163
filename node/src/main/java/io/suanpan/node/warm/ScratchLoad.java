package io.suanpan.node.warm;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Calls of a gateway on scratch books. The compiler leaves out each branch that it has not seen, and begins again when one is taken.
 * So every round has all that is usual: new connections and accounts, single calls and batches, retries, declines and reads. One thread.
 */
final class ScratchLoad {
    private static final String RULE = "fees";
    private static final int LEDGER = 156;
    private static final long FEES = 1;
    private static final long CHANNEL = 3;
    /** Accounts from here on are wallets, which cannot pay more than they have. */
    private static final long FIRST_WALLET = 8;
    private static final long FUNDS = 1L << 40;
    private static final int NEW_ACCOUNTS = 50;
    private static final int STEPS = 16;
    private static final int MOST_CALLERS = 256;
    private static final int HTTP_CALLS = 4;
    private static final int SINGLE_CALLS = 16;
    private static final int BURST = 8;
    /** One call of so many is a retry, one a refund, and one a decline. */
    private static final int KINDS = 32;

    private final ScratchNode node;
    private final BooleanSupplier isToEnd;
    private final SplittableRandom random = new SplittableRandom(1);
    private final List<CompletableFuture<?>> open = new ArrayList<>();

    private final Earlier[] earlier = new Earlier[4_096];
    private long accounts;
    private long numbers;

    private record Earlier(String number, String scope, OrderCommand payment) {}

    ScratchLoad(final ScratchNode node, final BooleanSupplier isToEnd) {
        this.node = node;
        this.isToEnd = isToEnd;
    }

    /** Sends some thousand calls. Returns the number of all calls so far that had a new number. */
    long round() throws IOException {
        try (SuanpanClient client = node.connect(); HttpCaller http = node.connectHttp()) {
            openAccounts(client);
            for (int step = 0; step < STEPS && !isToEnd.getAsBoolean(); step++) {
                sendBatch(client, step == 0 ? 1_000 : 1 + random.nextInt(50));
                for (int batch = 0; batch < BURST && step == 1; batch++) { // more than the port reads at once
                    sendBatch(client, 1_000);
                }
                for (int callers = random.nextInt(MOST_CALLERS); callers > 0; callers--) {
                    open.add(client.submit(order(number())).thenAccept(ScratchLoad::require));
                }
                sendOthers(client);
                sendHttp(http);
                open.forEach(CompletableFuture::join);
                open.clear();
                for (int call = 0; call < SINGLE_CALLS; call++) {
                    client.execute(call());
                }
                require(client.execute(order(number())));
            }
        }
        return numbers;
    }

    private void openAccounts(final SuanpanClient client) {
        final Batch batch = new Batch();
        for (int i = 0; i < NEW_ACCOUNTS && accounts < ScratchNode.ACCOUNTS; i++) {
            final Command account = Command.openAccount(++accounts).ledger(LEDGER).code(1 + i % 2);
            if (accounts < FIRST_WALLET) {
                batch.add(account);
            } else {
                batch.add(account.debitsMustNotExceedCredits()).add(posting(Command.transfer(), accounts).id(accounts).amount(FUNDS));
            }
        }
        client.execute(batch.add(posting(Command.transfer(), FEES).id(id()))).forEach(ScratchLoad::require);
        require(client.execute(Command.setRule(RULE, Fee.to(FEES, 2).ratePpm(6_000), Fee.to(FEES + 1, 3).ratePpm(1_000).min(1))));
    }

    private void sendBatch(final SuanpanClient client, final int orders) {
        final Batch batch = new Batch();
        for (int i = 0; i < orders; i++) {
            batch.add(call());
        }
        open.add(client.submit(batch));
    }

    /** Mostly a new order. Otherwise a decline, or the retry or refund of an earlier order, which may have left the memory. */
    private OrderCommand call() {
        final int place = random.nextInt(earlier.length);
        final Earlier old = earlier[place];
        final int kind = random.nextInt(KINDS);
        if (kind < 2 && old != null) {
            return kind == 0 ? old.payment : OrderCommand.refund(old.number, number()).scope(old.scope);
        }
        if (kind == 2) {
            return OrderCommand.pay(number(), wallet(), CHANNEL, 2 * FUNDS).rule(RULE).scope(scope());
        }
        final String number = number();
        if (kind % 4 == 0) {
            return order(number);
        }
        final String scope = scope();
        final OrderCommand payment = OrderCommand.pay(number, wallet(), wallet(), amount()).rule(RULE).scope(scope);
        if (old == null || random.nextInt(KINDS) == 0) {
            earlier[place] = new Earlier(number, scope, payment);
        }
        return payment;
    }

    private String scope() {
        return "shop-" + random.nextInt(1 << random.nextInt(20));
    }

    /** The life of two orders, a decline, and the commands with ids. */
    private void sendOthers(final SuanpanClient client) {
        final String held = number();
        final String cancelled = number();
        final OrderCommand twice = OrderCommand.pay(cancelled, CHANNEL, wallet(), amount());
        final UUID hold = id();
        Stream.of(OrderCommand.pay(held, CHANNEL, wallet(), amount()).rule(RULE).authorize(60), OrderCommand.capture(held, number()),
            OrderCommand.refund(held, number()).amount(1), OrderRecord.read(held), twice, twice, OrderCommand.cancel(cancelled),
            OrderCommand.pay(number(), wallet(), CHANNEL, 2 * FUNDS), Account.read(wallet()),
            posting(Command.pay(RULE), wallet()).reference(number()), posting(Command.transfer(), wallet()).id(id()),
            posting(Command.hold(), wallet()).id(hold).timeoutS(60), Command.capture(hold).id(id()))
            .forEach(request -> open.add(client.submit(request)));
    }

    private void sendHttp(final HttpCaller http) throws IOException {
        for (int i = 0; i < HTTP_CALLS; i++) {
            http.post("/v1/orders", '{' + orderMembers());
        }
        http.post("/v1/commands", Stream.generate(() -> "{\"op\": \"pay_order\", " + orderMembers()).limit(1L + random.nextInt(20))
            .collect(Collectors.joining(",", "[", "]")));
        http.get("/v1/accounts/" + wallet());
    }

    private String orderMembers() {
        return "\"number\":\"" + number() + "\",\"payer\":" + CHANNEL + ",\"payee\":\"" + wallet() + "\",\"amount\":" + amount()
            + ",\"rule\":\"" + RULE + "\"}";
    }

    private OrderCommand order(final String number) {
        final OrderCommand order = (random.nextBoolean() ? OrderCommand.pay(number, wallet(), CHANNEL, amount())
            : OrderCommand.pay(number, CHANNEL, wallet(), amount())).rule(RULE);
        return random.nextBoolean() ? order.scope("shop") : order;
    }

    private Command posting(final Command command, final long payee) {
        return command.debitAccountId(CHANNEL).creditAccountId(payee).amount(amount()).ledger(LEDGER).code(1);
    }

    private String number() {
        return "0".repeat(random.nextInt(26)) + '-' + ++numbers;
    }

    private UUID id() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private long wallet() {
        return random.nextLong(FIRST_WALLET, accounts + 1);
    }

    private long amount() {
        return random.nextLong(100, 1L << random.nextInt(8, 22));
    }

    /** Declines alone would warm the wrong code. */
    private static void require(final Outcome outcome) {
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new IllegalStateException(outcome.toString());
        }
    }
}
