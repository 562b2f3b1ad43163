package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.util.concurrent.FastThreadLocal;
import io.suanpan.testkit.TestLedger;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.seata.core.context.RootContext;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/** Refusal of the starter without a coordinator. It stands here, because only this module has the two real clients of Seata. */
class WithoutModuleTest {
    private static final String XID = "127.0.0.1:8091:7";

    @Test
    void shouldRefuseACallInAGlobalTransaction() {
        try (TestLedger ledger = TestLedger.open()) {
            final WalletOperations wallets = new LedgerWallets(ledger.client(), null, new Counters());
            final Wallet user = wallets.open("7", Wallet.USER, "CNY");
            RootContext.bind(XID);
            try {
                assertRefusal(assertThrows(IllegalStateException.class, () -> wallets.credit("1", user, Amount.minor(5))));
                assertEquals(0, wallets.balance(user).balance());
            } finally {
                RootContext.unbind();
            }
            assertEquals(5, wallets.credit("1", user, Amount.minor(5)).balance());
        }
    }

    @Test
    void shouldKnowTheOlderClient() throws Exception {
        final List<URL> jars = new ArrayList<>();
        Stream.of(Logger.class, FastThreadLocal.class).forEach(type -> jars.add(type.getProtectionDomain().getCodeSource().getLocation()));
        try (Stream<Path> files = Files.list(Path.of("target/coordinator"))) {
            for (final Path jar : files.toList()) {
                jars.add(jar.toUri().toURL());
            }
        }
        final ClassLoader own = Thread.currentThread().getContextClassLoader();
        try (URLClassLoader older = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Thread.currentThread().setContextClassLoader(older);
            final GlobalTransactions transactions = new GlobalTransactions(older);
            transactions.refuse("credit 1");
            older.loadClass("io.seata.core.context.RootContext").getMethod("bind", String.class).invoke(null, XID);
            assertRefusal(assertThrows(IllegalStateException.class, () -> transactions.refuse("credit 1")));
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }
    }

    private static void assertRefusal(final RuntimeException refusal) {
        assertTrue(refusal.getMessage().matches("credit 1 runs in Seata's global transaction " + XID + ".*suanpan-seata.*"),
            refusal::toString);
    }
}
