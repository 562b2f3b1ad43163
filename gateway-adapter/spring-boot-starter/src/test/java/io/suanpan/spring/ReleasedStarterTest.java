package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.BridgeReport;
import io.suanpan.client.Clusters;
import io.suanpan.client.Command;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Fee;
import io.suanpan.client.Order;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javax.sql.DataSource;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.BeanUtils;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Campaign: this starter delivers the outbox rows of a release, whose starter and client are compiled from their sources. For 0a681893
 * the database has latin1, and the node is first that of the release, then this build. Release 79e2dab6 has no starter.
 */
@Tag(Campaign.LONG)
class ReleasedStarterTest {
    @TempDir
    private Path home;

    static List<Release> formatTwo() {
        return Release.inTurn(format -> format == 2);
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("formatTwo")
    void shouldRecogniseItsOrdersAndDeliverItsRows(final Release release) throws Exception {
        final Path released = released(release.commit());
        try (NodeProcess old = new NodeProcess(home, "", released, Map.of()); URLClassLoader loader = compile(released);
            HikariDataSource pool = WalletFixture.pool(MariaDb.database("CHARACTER SET latin1") + "&sessionVariables=sql_mode=''");
            Network network = new Network(port(old)); Released before = start(loader, network, pool)) {
            before.accept("history");
            for (final String number : List.of("waits", "订单-1", "not committed")) {
                before.accept(number);
                network.delaysWrites = false;
            }
            assertTrue(new JdbcTemplate(pool).queryForList("SELECT movement FROM suanpan_outbox").toString().contains("??-1"));

            old.kill();
            SecuredClusterTest.start(null, old.tcp(), null, null).close(); // a ledger that is down does not stop the start

            try (NodeProcess node = new NodeProcess(home, "", null, Map.of());
                SuanpanClient client = SuanpanClient.connect(node.tcp()).within(Duration.ofMinutes(5))) {
                final Counters counters = new Counters();
                final Outbox outbox = new Outbox(client, pool, new SuanpanProperties(), counters, () -> Long.MAX_VALUE / 2);
                outbox.sweep();
                assertEquals(0, counters.outboxRows);
                final WalletOperations wallets = new LedgerWallets(client, outbox, counters);
                final Wallet user = wallets.open("用户", Wallet.USER, "CNY");
                final Wallet shop = wallets.open("商店", Wallet.MERCHANT, "CNY");
                assertTrue(wallets.credit("top-up", user, Amount.minor(1_000)).isRepeat());
                assertTrue(wallets.pay("second try", user, WalletFixture.share(shop, 100)).isRepeat());
                assertTrue(wallets.refund("refund", "second try", user, WalletFixture.share(shop, 1)).isRepeat());
                wallets.refund("new refund", "second try", user, WalletFixture.share(shop, 2));
                WalletFixture.assertDeclined(Reason.EXCEEDS_CREDITS, () -> wallets.unfreeze("W", user, Amount.minor(5)));
                assertTrue(wallets.pay("订单-1", user, WalletFixture.share(shop, 10)).isRepeat());
                assertEquals(863, wallets.balance(user).available());
                new TransactionTemplate(new DataSourceTransactionManager(pool))
                    .executeWithoutResult(status -> wallets.pay("not committed", user, WalletFixture.share(shop, 10)));
                assertTrue(overHttp(node, "not committed", user, shop).contains("\"result\":\"belongs_to_order\""));
                assertEquals(127, wallets.balance(shop).balance());
                assertEquals(863, wallets.balance(user).available());
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void shouldCrossAndCancelBesideTheReleasedClient() throws Exception {
        try (TestLedger one = TestLedger.open(); TestLedger two = TestLedger.open();
            URLClassLoader loader = compile(released(Release.last().commit()))) {
            final List<SuanpanClient> clients = List.of(one.client(), two.client());
            Clusters.create(clients);
            for (final SuanpanClient client : clients) {
                List.of(1, 2).forEach(id -> client.execute(Command.openAccount(id).ledger(156).code(1)));
                client.execute(Command.setRule("kept", Fee.to(2, 2).fixed(3).kept()));
            }
            final List<String> addresses = List.of(one.address(), two.address());
            final List<Consumer<String>> both = new ArrayList<>();
            try (Crosser now = new Crosser(addresses, both); AutoCloseable old = (AutoCloseable) BeanUtils
                .instantiateClass(loader.loadClass(Crosser.class.getName()).getDeclaredConstructors()[0], addresses, both)) {
                final UnaryOperator<String> before = (UnaryOperator<String>) old;
                assertEquals(List.of("ok", "exists", "ok", "exists"),
                    List.of(before.apply("A"), now.apply("A"), now.apply("B"), before.apply("B")));
                now.xid = "rolls back";
                now.apply("C");
                now.rollBack(now.xid);
                List.of("A", "B", "C").forEach(number -> assertEquals(Reason.OK, now.clusters.cancel(number, 1).reason()));
                assertEquals(List.of("already_reversed", "already_reversed"), List.of(before.apply("A"), before.apply("C")));
            }
            List.of(one, two).forEach(ledger -> List.of(1, 2).forEach(id -> ledger.assertBalance(id, 0)));
            assertTrue(BridgeReport.read(clients).mirrors());
        }
    }

    /** Each build delivers a row of the other, and sees one that the other has delivered. */
    @ParameterizedTest
    @MethodSource(Release.IN_TURN)
    void shouldRunBesideTheReleasedStarterOnOrders(final Release release) throws Exception {
        try (TestLedger ledger = TestLedger.open();
            URLClassLoader loader = compile(released(release.commit()));
            HikariDataSource pool = WalletFixture.pool(WalletFixture.h2());
            Network network = new Network(Integer.parseInt(ledger.address().replaceAll(".*:", "")));
            Network ofRelease = new Network(network.nodePort); Released before = start(loader, ofRelease, pool)) {
            before.accept("history");
            before.accept("old row");
            ofRelease.delaysWrites = false;
            final Counters counters = new Counters();
            final AtomicLong nowMs = new AtomicLong(-Outbox.RETRY_MS);
            final Outbox outbox = new Outbox(network.client, pool, new SuanpanProperties(), counters, nowMs::get);
            final WalletOperations wallets = new LedgerWallets(network.client, outbox, counters);
            final Wallet user = wallets.open("ascii", Wallet.USER, "CNY");
            final Wallet shop = wallets.open("shop", Wallet.MERCHANT, "CNY");
            wallets.credit("more", user, Amount.minor(100));
            for (final String number : List.of("delivered", "new row")) {
                new TransactionTemplate(new DataSourceTransactionManager(pool)).executeWithoutResult(status -> {
                    wallets.pay(number, user, WalletFixture.share(shop, 10));
                    network.delaysWrites = "new row".equals(number);
                });
            }
            network.delaysWrites = false;
            before.accept("sweep");
            ledger.assertBalance(shop.accountId(), 20);
            nowMs.set(2 * Outbox.RETRY_MS);
            outbox.sweep();
            ofRelease.deliverLate();
            network.deliverLate();
            assertEquals(0, counters.outboxRows);
            ledger.assertAvailable(user.accountId(), 80);
            assertEquals(881, wallets.balance(wallets.open("用户", Wallet.USER, "CNY")).available());
            assertEquals("PAID, paid 10, refunded 0", wallets.findPayment("new row").orElseThrow().toString());
            assertEquals("PARTLY_REFUNDED, paid 100, refunded 1", wallets.findPayment("second try").orElseThrow().toString());
            final Wallet payer = wallets.open("用户", Wallet.USER, "CNY");
            wallets.refund("by order", "second try", payer, WalletFixture.share(wallets.open("商店", Wallet.MERCHANT, "CNY"), 2));
            wallets.refundAll("all by order", "old row", payer);
            if (release.equals(Release.last())) {
                before.accept("repeat");
            }
            assertEquals(893, wallets.balance(payer).available());
            assertTrue(wallets.takeFrozen("W", payer, Amount.minor(5)).isRepeat());
            wallets.takeFrozen("other", payer, Amount.minor(2));
            assertEquals(0, wallets.unfreeze("other", payer, Amount.minor(3)).frozen());
            WalletFixture.assertDeclined(Reason.ALREADY_REVERSED, () -> wallets.freeze("other", payer, Amount.minor(5)));
            if (release.equals(Release.last())) {
                wallets.pay("new order", payer, WalletFixture.share(wallets.open("商店", Wallet.MERCHANT, "CNY"), 10));
                before.accept("refund an order");
                wallets.cancelPayment("second try");
                assertEquals(993, wallets.balance(payer).available());
            }
        }
    }

    private static Path released(final String commit) throws Exception {
        final Process script = new ProcessBuilder("../../.ci/released", commit).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        final Path released = Path.of(new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip());
        assertEquals(0, script.waitFor());
        return released;
    }

    private static String overHttp(final NodeProcess node, final String number, final Wallet from, final Wallet to) throws Exception {
        final String transfer = """
            {"op":"transfer","reference":"%s","debit_account_id":%d,"credit_account_id":%d,"amount":10,"ledger":156,"code":1}"""
            .formatted(number, from.accountId(), to.accountId());
        return HttpClient.newHttpClient().send(HttpRequest.newBuilder(URI.create("http://" + node.http() + "/v1/commands"))
            .header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(transfer)).build(),
            HttpResponse.BodyHandlers.ofString()).body();
    }

    private static int port(final NodeProcess node) {
        return Integer.parseInt(node.tcp().replaceAll(".*:", ""));
    }

    private static Released start(final URLClassLoader loader, final Network network, final DataSource pool) throws ClassNotFoundException {
        return (Released) BeanUtils.instantiateClass(loader.loadClass(Application.class.getName()).getDeclaredConstructors()[0],
            network.handOver(), pool, (Runnable) () -> network.delaysWrites = true);
    }

    /** Returns a loader that takes the starter and the client from the release, and links {@link Application} with them. */
    private URLClassLoader compile(final Path released) throws IOException {
        final Path classes = Files.createDirectory(home.resolve("classes"));
        try (Stream<Path> starter = Files.walk(released.resolve("gateway-adapter/spring-boot-starter/src/main/java"));
            Stream<Path> client = Files.walk(released.resolve("gateway-adapter/client/src/main/java"))) {
            assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null,
                Stream.concat(Stream.of("-proc:none", "-nowarn", "-encoding", "UTF-8", "-d", classes.toString()),
                    Stream.concat(starter, client).map(Path::toString).filter(name -> name.endsWith(".java"))).toArray(String[]::new)));
        }
        final URL[] path = {classes.toUri().toURL(), getClass().getProtectionDomain().getCodeSource().getLocation()};
        return new URLClassLoader(path, getClass().getClassLoader()) {
            @Override
            public Class<?> loadClass(final String name) throws ClassNotFoundException {
                final Class<?> loaded = findLoadedClass(name);
                final boolean isReleased = name.matches("io\\.suanpan\\.(spring|client)\\..*") && !name.equals(Released.class.getName());
                return loaded != null ? loaded : isReleased ? findClass(name) : super.loadClass(name);
            }
        };
    }

    /** Type that both builds share. */
    public interface Released extends Consumer<String>, AutoCloseable {
        @Override
        void close();
    }

    /** Application on the released starter. It makes its first calls, or crashes at the end of the transaction of an order. */
    static final class Application implements Released {
        private final SuanpanClient client;
        private final WalletOperations wallets;
        private final TransactionTemplate transaction;
        private final Runnable crash;
        private final Outbox outbox;

        Application(final String address, final DataSource pool, final Runnable crash) {
            this.client = SuanpanClient.connect(address).within(Duration.ofMinutes(5));
            final Counters counters = new Counters();
            this.outbox = new Outbox(client, pool, new SuanpanProperties(), counters, () -> 0);
            this.wallets = new LedgerWallets(client, outbox, counters);
            this.transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
            this.crash = crash;
        }

        @Override
        public void close() {
            client.close();
        }

        @Override
        public void accept(final String number) {
            final Wallet user = wallets.open("用户", Wallet.USER, "CNY");
            final Wallet shop = wallets.open("商店", Wallet.MERCHANT, "CNY");
            if ("sweep".equals(number)) {
                outbox.sweep();
            } else if ("repeat".equals(number)) {
                assertTrue(wallets.refund("by order", "second try", user, Share.of(shop, Amount.minor(2))).isRepeat());
                assertTrue(wallets.refundAll("all by order", "old row", user).isRepeat());
            } else if ("refund an order".equals(number)) {
                assertTrue(wallets.pay("new order", user, Share.of(shop, Amount.minor(10))).isRepeat());
                assertTrue(wallets.takeFrozen("other", user, Amount.minor(2)).isRepeat());
                wallets.refund("of new order", "new order", user, Share.of(shop, Amount.minor(10)));
            } else if ("history".equals(number)) {
                assertThrows(WalletDeclinedException.class, () -> wallets.pay("second try", user, Share.of(shop, Amount.minor(100))));
                wallets.credit("top-up", user, Amount.minor(1_000));
                wallets.pay("second try", user, Share.of(shop, Amount.minor(100)));
                wallets.refund("refund", "second try", user, Share.of(shop, Amount.minor(1)));
                wallets.freeze("W", user, Amount.minor(5));
                wallets.freeze("other", user, Amount.minor(5));
                wallets.takeFrozen("W", user, Amount.minor(5));
            } else {
                transaction.executeWithoutResult(status -> {
                    wallets.pay(number, user, Share.of(shop, Amount.minor(10)));
                    crash.run();
                    if ("not committed".equals(number)) {
                        status.setRollbackOnly();
                    }
                });
            }
        }
    }

    /** One of two applications that pay between clusters, with its coordinator. The other one confirms its branches. */
    static final class Crosser implements Coordinator, UnaryOperator<String>, AutoCloseable {
        final Clusters clusters;
        String xid;

        private final List<SuanpanClient> clients;
        private final List<Consumer<String>> both;
        private final int other;
        private Participant participant;
        private String branch;

        Crosser(final List<String> addresses, final List<Consumer<String>> both) {
            this.both = both;
            other = 1 - both.size();
            clients = addresses.stream().map(address -> SuanpanClient.connect(address).within(Duration.ofMinutes(1))).toList();
            clusters = Clusters.of(this, clients).within(Duration.ofMinutes(1));
        }

        @Override
        public String apply(final String number) {
            return clusters.execute(Order.payment(number).ledger(156).code(1).payer("bob", 1).payee("shop", 1, 10).rule("kept")).text();
        }

        @Override
        public String current() {
            return xid;
        }

        @Override
        public void run(final String name, final Runnable work) {
            xid = name;
            work.run();
            xid = null;
            both.get(other).accept(branch);
        }

        @Override
        public void enlist(final String resource, final String text) {
            branch = text;
        }

        @Override
        public void rollBack(final String transaction) {
            xid = null;
            participant.cancel(branch);
        }

        @Override
        public void serve(final String resource, final Participant own) {
            participant = own;
            both.add(own::confirm);
        }

        @Override
        public void close() {
            clients.forEach(SuanpanClient::close);
        }
    }
}
