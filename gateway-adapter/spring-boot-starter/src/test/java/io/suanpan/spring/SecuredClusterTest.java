package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Role;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeansException;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Campaign: an application on MariaDB and a cluster of three with TLS and keys, with right and wrong settings. */
@Tag(Campaign.LONG)
class SecuredClusterTest {
    private static final int ORDERS = 60;
    private static final List<NodeProcess> MEMBERS = new ArrayList<>();

    private static String certificate;
    private static String key;
    private static String nextKey;
    private static String readKey;
    private static String guardedKey;
    private static String scopedKey;
    private static String euroKey;

    @BeforeAll
    static void startCluster(@TempDir final Path home) throws Exception {
        certificate = home.resolve("node.pem").toString();
        assertEquals(0,
            new ProcessBuilder(Programs.require("openssl"), "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj", "/CN=test", "-addext", "subjectAltName=IP:127.0.0.1", "-keyout", "node.key", "-out", "node.pem")
                .directory(home.toFile()).start().waitFor());
        final KeyFile keys = new KeyFile(home.resolve("keys"));
        key = keys.createWithin("shop", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156"));
        nextKey = keys.createWithin("next", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156"));
        readKey = keys.create("reader", Role.READ);
        guardedKey = keys.createWithin("guarded", Role.TRANSACT, 0, null, Bounds.parse("ledgers=156 guarded-only"));
        scopedKey = keys.createWithin("scoped", Role.TRANSACT, 0, null, Bounds.parse("scopes=shop"));
        euroKey = keys.createWithin("euro", Role.TRANSACT, 0, null, Bounds.parse("ledgers=978"));
        final Map<String, String> environment = Map.of("SUANPAN_KEY", keys.create("member", Role.OPERATE), "SUANPAN_CERTIFICATE",
            certificate);
        final int port = FreePorts.take(30);
        for (int id = 0; id < 3; id++) {
            MEMBERS.add(new NodeProcess(home.resolve("member-" + id), """
                tls { certificate = "%1$s/node.pem", private-key = "%1$s/node.key" }
                keys.file = "%1$s/keys"
                cluster { members = ["127.0.0.1:%3$d", "127.0.0.1:%4$d", "127.0.0.1:%5$d"], member-id = %2$d, timeouts = patient }
                """.formatted(home, id, port, port + 10, port + 20), null, environment));
        }
    }

    @AfterAll
    static void stopCluster() {
        MEMBERS.forEach(NodeProcess::close);
    }

    @Test
    void shouldStartOnlyWithRightSettingsAndThenSurviveTheLeader() throws Exception {
        final String all = MEMBERS.stream().map(NodeProcess::tcp).collect(Collectors.joining(","));
        try (HikariDataSource pool = WalletFixture.pool(MariaDb.database());
            AnnotationConfigApplicationContext spring = start(pool, all, key, certificate)) {
            assertAll(() -> assertNoStart("does not know this key. Set suanpan.key", all, "0f".repeat(32), certificate),
                () -> assertNoStart("out_of_bounds. Set suanpan.key", all, guardedKey, certificate),
                () -> assertNoStart("has --scopes but no --accounts", all, scopedKey, certificate),
                () -> start(null, all, euroKey, certificate).close(),
                () -> assertNoStart("needs a key", all, null, certificate),
                () -> assertNoStart("has the role read; this needs transact. Set suanpan.key", all, readKey, certificate),
                () -> assertNoStart("needs TLS. Set suanpan.certificate", all, key, null),
                () -> assertNoStart("cannot be trusted", MEMBERS.get(0).tcp().replace("127.0.0.1", "localhost"), key, certificate),
                () -> assertNoStart("to the TCP port", MEMBERS.get(0).http(), key, certificate), () -> {
                    try (SuanpanClient reader = SuanpanClient.at(all.split(",")).key(readKey).tls(Path.of(certificate)).connect()) {
                        assertEquals("DOWN", new HealthCheck(new Ledgers().add(reader, new Counters())).status);
                    }
                });
            payWhileTheLeaderDies(spring.getBean(WalletOperations.class), pool);
            start(null, all, guardedKey, certificate).close(); // it can pay, now that the outside account exists
            try (AnnotationConfigApplicationContext next = start(null, all, nextKey, certificate)) {
                final WalletOperations wallets = next.getBean(WalletOperations.class);
                assertTrue(wallets.credit("top-up", wallets.open("用户", Wallet.USER, "CNY"), Amount.minor(10L * ORDERS)).isRepeat());
            }
        }
    }

    static void assertNoStart(final String cure, final String addresses, final String withKey, final String withCertificate) {
        final String message = assertThrows(BeansException.class, () -> start(null, addresses, withKey, withCertificate).close())
            .getMessage();
        assertTrue(message.contains(cure), message);
    }

    static AnnotationConfigApplicationContext start(final DataSource pool, final String addresses, final String withKey,
        final String withCertificate, final String... more) {
        final Map<String, Object> settings = new HashMap<>(Map.of("suanpan.addresses", addresses, "suanpan.timeout", "2m"));
        settings.put("suanpan.key", withKey);
        settings.put("suanpan.certificate", withCertificate);
        Stream.of(more).map(setting -> setting.split("=", -1)).filter(pair -> pair.length == 2)
            .forEach(pair -> settings.put("suanpan." + pair[0], pair[1]));
        settings.values().removeIf(Objects::isNull);
        final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", settings));
        if (pool != null) {
            spring.registerBean(DataSource.class, () -> pool);
        }
        spring.register(SuanpanAutoConfiguration.class);
        spring.refresh();
        return spring;
    }

    private static void payWhileTheLeaderDies(final WalletOperations wallets, final DataSource pool) throws Exception {
        final TransactionTemplate transaction = new TransactionTemplate(new DataSourceTransactionManager(pool));
        final Wallet user = wallets.open("用户", Wallet.USER, "CNY");
        final Wallet shop = wallets.open("商店", Wallet.MERCHANT, "CNY");
        wallets.credit("top-up", user, Amount.minor(10L * ORDERS));
        final AtomicInteger calls = new AtomicInteger();
        WalletFixture.concurrently(4, () -> {
            for (int call = calls.getAndIncrement(); call < 2 * ORDERS; call = calls.getAndIncrement()) {
                final String order = "订单-" + call / 2;
                if (call == ORDERS) {
                    MEMBERS.stream().filter(member -> ledTerm(member) >= 0).max(Comparator.comparing(SecuredClusterTest::ledTerm))
                        .orElseThrow().kill();
                }
                transaction.executeWithoutResult(status -> wallets.pay(order, user, WalletFixture.share(shop, 3)));
            }
            return null;
        });
        Await.until("the outbox is empty", () -> new JdbcTemplate(pool).queryForList("SELECT id FROM suanpan_outbox").isEmpty());
        assertEquals(7L * ORDERS, wallets.balance(user).available());
        assertEquals(3L * ORDERS, wallets.balance(shop).balance());
        assertEquals(IntStream.range(0, ORDERS).mapToObj(order -> "订单-" + order + " 用户").collect(Collectors.toSet()),
            wallets.statement(shop, 0, 1_000).lines().stream().map(line -> line.number() + " " + line.otherOwner())
                .collect(Collectors.toSet()));
    }

    /** Newest term that a member has led; -1 = none. */
    private static int ledTerm(final NodeProcess member) {
        return Pattern.compile("is now the leader of term (\\d+)").matcher(member.said()).results()
            .mapToInt(found -> Integer.parseInt(found.group(1))).max().orElse(-1);
    }
}
