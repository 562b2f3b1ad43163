package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.Reason;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.function.Executable;

/** Empty ledger behind a {@link Network}, with a user who has 100, a shop and a wallet for fees. */
abstract class WalletFixture {
    final Counters counters = new Counters();
    TestLedger ledger;
    Network network;
    WalletOperations wallets;
    Wallet user;
    Wallet shop;
    Wallet fees;

    @BeforeEach
    void openLedger() throws IOException {
        ledger = TestLedger.open();
        network = new Network(Integer.parseInt(ledger.address().replaceAll(".*:", "")));
        wallets = new LedgerWallets(network.client, null, counters);
        user = wallets.open("7", Wallet.USER, "CNY");
        shop = wallets.open("商店", Wallet.MERCHANT, "CNY");
        fees = wallets.open("platform", Wallet.FEES, "CNY");
        wallets.credit("first", user, Amount.minor(100));
    }

    @AfterEach
    void closeLedger() throws IOException {
        network.close();
        ledger.close();
    }

    static HikariDataSource pool(final String url) {
        final HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setMinimumIdle(1);
        pool.setConnectionTimeout(TimeUnit.MINUTES.toMillis(5));
        return pool;
    }

    static String h2() {
        return "jdbc:h2:mem:" + UUID.randomUUID() + ";LOCK_TIMEOUT=300000";
    }

    static Share share(final Wallet wallet, final long amount) {
        return Share.of(wallet, Amount.minor(amount));
    }

    static void assertDeclined(final Reason reason, final Executable call) {
        assertEquals(reason, assertThrows(WalletDeclinedException.class, call).reason());
    }

    static <T> List<T> concurrently(final int threads, final Callable<T> task) throws Exception {
        final ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            final List<T> results = new ArrayList<>();
            for (final Future<T> result : pool.invokeAll(Collections.nCopies(threads, task))) {
                results.add(result.get());
            }
            return results;
        } finally {
            pool.shutdownNow();
        }
    }

    Receipt pay(final String number, final long amount) {
        return wallets.pay(number, user, share(shop, amount));
    }

    /** Loses one of the next answers, counted from 1. */
    void loseAnswer(final int number) {
        final AtomicInteger answers = new AtomicInteger();
        network.losesAnswer = () -> answers.incrementAndGet() == number;
    }

    /** Checks the balances, and that nothing is reserved. */
    void assertMoney(final long ofUser, final long ofShop) {
        ledger.assertBalance(user.accountId(), ofUser);
        ledger.assertAvailable(user.accountId(), ofUser);
        ledger.assertBalance(shop.accountId(), ofShop);
        ledger.assertAvailable(shop.accountId(), ofShop);
    }
}
