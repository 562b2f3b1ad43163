package io.suanpan.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.access.DirectPort;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Empty ledger in memory, with the rules of a real node and a clock that the test sets. Applications use its client, or
 * connect to its address.
 *
 * <p>{@link SuanpanExtension} gives each test a new one. A test that needs the address earlier, such as one that starts
 * a Spring application, opens it itself:
 *
 * <pre>{@code
 * static final TestLedger LEDGER = TestLedger.open();
 *
 * @DynamicPropertySource
 * static void suanpan(DynamicPropertyRegistry properties) {
 *     properties.add("suanpan.addresses", LEDGER::address);
 * }
 * }</pre>
 *
 * <p>It has room for 10,000 accounts and 100,000 records. It stops at the next record, so that it never pays a forgotten id again.
 * Thread-safe.
 */
public final class TestLedger implements AutoCloseable {
    /** Currency of the accounts that {@link #wallet} opens: CNY. */
    public static final int CURRENCY = 156;
    /** Account from which {@link #wallet} takes its money. */
    public static final long BANK = 1;

    private static final int CODE = 1;
    private static final int ACCOUNTS = 10_000;
    private static final int TRANSFERS = 100_000;

    private final AtomicLong nowNs = new AtomicLong(TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
    private final Suanpan engine;
    private final Node node;
    private final SuanpanClient client;
    /** Null = nobody has asked for its address. */
    private TcpDoor server;

    private TestLedger(final RecordHistory history) {
        final LedgerContext ledger = new LedgerContext().accounts(ACCOUNTS).transfers(TRANSFERS).holds(ACCOUNTS);
        engine = Suanpan.open(new SuanpanContext().history(history).clock(nowNs::get).maxDaysAhead(DayCuts.DAYS_AHEAD)
            .ledger(history == null ? ledger.stoppingWhenFull() : ledger));
        node = new Node(engine, Durability.MEMORY);
        client = SuanpanClient.inProcess(new DirectPort(node)::send);
        require(client.execute(Command.openAccount(BANK).ledger(CURRENCY).code(CODE)));
    }

    /** Opens an empty ledger. */
    public static TestLedger open() {
        return open(null);
    }

    /** Opens one with a history, whose statements have order numbers. */
    @Internal
    public static TestLedger open(final RecordHistory history) {
        return new TestLedger(history);
    }

    /** Address for clients: {@code 127.0.0.1:port}. The first call opens that port. */
    public synchronized String address() {
        if (server == null) {
            final TcpDoor opened = new TcpDoor(new TcpContext().port(0), node);
            try {
                opened.open();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            server = opened;
        }
        return "127.0.0.1:" + server.port();
    }

    /** Client of this ledger, without a socket. */
    public SuanpanClient client() {
        return client;
    }

    /**
     * Opens an account with money, which can spend no more than it has.
     *
     * @param accountId from 2
     * @param balance   in the smallest unit of the currency
     */
    public void wallet(final long accountId, final long balance) {
        require(client.execute(Command.openAccount(accountId).debitsMustNotExceedCredits().ledger(CURRENCY).code(CODE)));
        require(client.execute(Command.transfer().debitAccountId(BANK).creditAccountId(accountId).amount(balance).ledger(CURRENCY)
            .code(CODE).reference("wallet " + accountId)));
    }

    private static void require(final Outcome outcome) {
        assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::toString);
    }

    /** Time of the next command. It stands still until {@link #advance} or {@link #now(Instant)} moves it. */
    public Instant now() {
        return Instant.ofEpochSecond(0, nowNs.get());
    }

    /** Sets the time. A ledger never goes back: an earlier time than that of the last command has no effect. */
    public void now(final Instant value) {
        nowNs.set(TimeUnit.SECONDS.toNanos(value.getEpochSecond()) + value.getNano());
    }

    /** Moves the time. The next command lets holds expire that are due by then. */
    public void advance(final Duration time) {
        nowNs.addAndGet(time.toNanos());
    }

    /** Posted credits minus posted debits of an account: what a customer calls the balance. */
    public long balance(final long accountId) {
        final Account account = client.execute(Account.read(accountId));
        return account.creditsPosted() - account.debitsPosted();
    }

    /** Fails unless an account has a balance. */
    public void assertBalance(final long accountId, final long expected) {
        assertEquals(expected, balance(accountId), () -> "balance of account " + accountId);
    }

    /** Fails unless an account can spend an amount: its balance without what is on hold. */
    public void assertAvailable(final long accountId, final long expected) {
        assertEquals(expected, client.execute(Account.read(accountId)).available().orElseThrow(
            () -> new AssertionError("account " + accountId + " has no overdraft constraint, so it can spend any amount")),
            () -> "available on account " + accountId);
    }

    /** Closes the client, the server and the ledger. */
    @Override
    public synchronized void close() {
        client.close();
        if (server != null) {
            server.close();
        }
        engine.close();
    }
}
