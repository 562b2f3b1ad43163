package io.suanpan.tcp;

import io.suanpan.client.Command;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.StubNode;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.Submitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.UnaryOperator;

/** Engine in memory behind a TCP server, with a channel, a wallet and a merchant, and a client of it. */
final class Bank implements AutoCloseable {
    static final int CNY = 156;
    static final long CHANNEL = 10010001;
    static final long WALLET = 20040001;
    static final long MERCHANT = 20010001;

    private static final int TRANSFERS = 100_000;

    final Suanpan engine;
    final TcpDoor door;
    final SuanpanClient client;

    Bank() {
        this(TRANSFERS);
    }

    /** Opens a bank whose ledger remembers a number of transfers. */
    Bank(final int transfers) {
        this(transfers, engine -> engine, new TcpContext());
    }

    /**
     * Opens the bank.
     *
     * @param between what stands between the server and the engine
     */
    Bank(final UnaryOperator<Submitter> between, final TcpContext context) {
        this(TRANSFERS, between, context);
    }

    private Bank(final int transfers, final UnaryOperator<Submitter> between, final TcpContext context) {
        engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(1_000).transfers(transfers).holds(1_000)));
        door = new TcpDoor(context.port(0), new StubNode(engine, "memory", between.apply(engine::submit), engine.status()));
        try {
            door.open();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        client = SuanpanClient.connect(address());
        for (final long account : new long[] {CHANNEL, WALLET, MERCHANT}) {
            final Command opening = Command.openAccount(account).ledger(CNY).code(1);
            client.execute(account == CHANNEL ? opening : opening.debitsMustNotExceedCredits());
        }
    }

    String address() {
        return "127.0.0.1:" + door.port();
    }

    static Command pay(final long from, final long to, final long amount) {
        return Command.transfer().debitAccountId(from).creditAccountId(to).amount(amount).ledger(CNY).code(1);
    }

    @Override
    public void close() {
        client.close();
        door.close();
        engine.close();
    }
}
