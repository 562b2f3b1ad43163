package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Account;
import io.suanpan.client.Reason;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.node.Main;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Campaign: 64 threads pay thousands of orders while a real node is killed and one answer in ten is lost. Half of the orders run
 * in transactions of PostgreSQL, of which some roll back. Two threads pay every fifth order at the same time.
 */
@Tag(Campaign.LONG)
class KilledNodeTest {
    private static final int ORDERS = Campaign.size(5_000, 5_000);
    private static final int USERS = 100;
    private static final int THREADS = 64;
    private static final long PRICE = 100;
    private static final long NEEDED = PRICE * ORDERS / USERS;

    private final Random random = new Random(Seeds.next(KilledNodeTest.class));
    private final Set<Integer> paid = ConcurrentHashMap.newKeySet();
    private final Counters counters = new Counters();
    private final List<Wallet> users = new ArrayList<>();
    private final AtomicInteger calls = new AtomicInteger();
    private final AtomicLong nowMs = new AtomicLong();
    @TempDir
    private Path home;
    private volatile Process node;
    private Network network;
    private Outbox outbox;
    private WalletOperations wallets;
    private TransactionTemplate transaction;
    private JdbcTemplate jdbc;
    private Wallet shop;
    private Wallet fees;

    @AfterEach
    void kill() throws InterruptedException {
        if (node != null) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void shouldPayEachOrderOnce() throws Exception {
        try (Postgres postgres = new Postgres(home); Network proxy = new Network(start());
            HikariDataSource pool = WalletFixture.pool(postgres.url())) {
            network = proxy;
            pool.setMaximumPoolSize(THREADS / 2);
            jdbc = new JdbcTemplate(pool);
            jdbc.execute("CREATE TABLE paid (id INT PRIMARY KEY)");
            transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
            outbox = new Outbox(network.client, pool, new SuanpanProperties(), counters, nowMs::get);
            wallets = new LedgerWallets(network.client, outbox, counters);
            shop = wallets.open("shop", Wallet.MERCHANT, "CNY");
            fees = wallets.open("platform", Wallet.FEES, "CNY");
            IntStream.range(0, USERS).forEach(i -> users.add(wallets.open("user " + i, Wallet.USER, "CNY")));

            topUpAndPay(NEEDED * 9 / 10, NEEDED * 9 / 10);
            final int declined = ORDERS - paid.size();
            assertTrue(declined >= ORDERS / 10, "declined " + declined);
            topUpAndPay(100 * NEEDED, 100 * NEEDED + NEEDED * 9 / 10);

            assertEquals(ORDERS, paid.size());
            assertEquals(ORDERS / 2, jdbc.queryForObject("SELECT COUNT(*) FROM paid", Integer.class));
            assertTrue(counters.unknown.count.sum() > ORDERS / 10);
            System.out.println(ORDERS + " orders paid, " + declined + " after a top-up; " + network.lost + " answers lost");
        }
    }

    private void topUpAndPay(final long topUp, final long total) throws Exception {
        users.forEach(user -> wallets.credit(user.owner() + " " + topUp, user, Amount.minor(topUp)));
        final Queue<Integer> open = new LinkedBlockingQueue<>();
        IntStream.range(0, ORDERS).filter(i -> !paid.contains(i)).forEach(i -> open.addAll(Collections.nCopies(i % 5 == 0 ? 2 : 1, i)));
        network.losesAnswer = () -> random.nextInt(10) == 0;
        WalletFixture.concurrently(THREADS, () -> {
            for (Integer order = open.poll(); order != null; order = open.poll()) {
                disturb(calls.incrementAndGet());
                payUntilKnown(order);
            }
            return null;
        });
        network.losesAnswer = () -> false;
        sweep();
        assertEquals(0, counters.outboxRows);
        for (final Wallet user : users) {
            final long expected = total - PRICE * paid.stream().filter(order -> payer(order).equals(user)).count();
            assertEquals(expected, wallets.balance(user).balance(), user::toString);
            assertEquals(expected, wallets.balance(user).available(), user::toString);
        }
        assertEquals((PRICE - 1) * paid.size(), wallets.balance(shop).balance());
        assertEquals(paid.size(), wallets.balance(fees).balance());
        assertEquals(total * USERS, network.client.execute(Account.read(shop.outside().accountId())).debitsPosted());
    }

    private void disturb(final int call) throws Exception {
        if (call == ORDERS / 2) {
            kill();
            network.nodePort = start();
        } else if (call % 100 == 0) {
            try {
                sweep();
            } catch (final OutcomeUnknownException e) {
                // The next sweep continues.
            }
        }
    }

    private synchronized void sweep() {
        nowMs.addAndGet(Outbox.RETRY_MS);
        outbox.sweep();
    }

    private void payUntilKnown(final int order) {
        while (true) {
            try {
                if (order % 2 == 0) {
                    pay(order);
                } else if (!commits(order)) {
                    continue;
                }
                paid.add(order);
                return;
            } catch (final WalletDeclinedException e) {
                assertEquals(Reason.EXCEEDS_CREDITS, e.reason());
                return;
            } catch (final OutcomeUnknownException e) {
                // The same call again.
            }
        }
    }

    private boolean commits(final int order) {
        return transaction.execute(status -> {
            if (!pay(order).isRepeat()) {
                jdbc.update("INSERT INTO paid VALUES (?)", order);
            }
            if (random.nextInt(10) == 0) {
                status.setRollbackOnly();
            }
            return !status.isRollbackOnly();
        });
    }

    private Receipt pay(final int order) {
        return wallets.pay("order " + order, payer(order), WalletFixture.share(shop, PRICE - 1), WalletFixture.share(fees, 1));
    }

    private Wallet payer(final int order) {
        return users.get(order / 2 % USERS);
    }

    /** Starts the node, and returns its TCP port. */
    private int start() throws IOException {
        final Path settings = Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 1000, transfers = 200000, holds = 500000 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            node.durability = process
            tcp.port = 0
            """);
        final Path out = Files.createTempFile(home, "serve", ".out");
        node = ChildJvm.of(List.of("-Xmx1g", "-XX:TieredStopAtLevel=1"), Main.class, "serve", "--config", settings.toString(), "--data",
            home.resolve("data").toString(), "--http", "0").redirectErrorStream(true).redirectOutput(out.toFile()).start();
        Await.until("the node is ready", () -> text(out).contains("ready at") || !node.isAlive());
        final Matcher port = Pattern.compile("tcp port +127.0.0.1:(\\d+)").matcher(text(out));
        assertTrue(port.find(), text(out));
        return Integer.parseInt(port.group(1));
    }

    private static String text(final Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
