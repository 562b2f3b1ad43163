package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import io.suanpan.standalone.EmbeddedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.BeansException;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** The table of scenarios through an application whose node is embedded. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EmbeddedScenarioTest extends Scenarios {
    private AnnotationConfigApplicationContext spring;

    @BeforeAll
    void start(@TempDir final Path home) throws IOException {
        final Path settings = Files.writeString(home.resolve("suanpan.conf"), """
            ledger { accounts = 1000, transfers = 200000, holds = 1000 }
            history.filter-bytes = 16 MiB
            journal { block-bytes = 4 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            node { durability = process, warn-free-bytes = 0, reserve-free-bytes = 0 }
            """);
        try (EmbeddedNode node = EmbeddedNode.open(home.resolve("data"), settings); SuanpanClient operator = node.client()) {
            operator.execute(new Batch().add(Command.openAccount(1).ledger(840).code(1)).add(Command.setRule("free")));
        }
        spring = SecuredClusterTest.start(pool, "", null, null, "scope=shop", "rule=free", "embedded.directory=" + home.resolve("data"),
            "embedded.settings=" + settings);
        wallets = spring.getBean(WalletOperations.class);
        client = spring.getBean(SuanpanClient.class);
        client.execute(Command.setRule("tenth", Fee.to(wallets.open("we", Wallet.FEES, "CNY").accountId(), 2).ratePpm(100_000)));
    }

    @AfterAll
    void stop() {
        final EmbeddedNode node = spring.getBean(EmbeddedNode.class);
        spring.close();
        assertFalse(node.engine().status().isRunning());
    }

    @Override
    boolean hasRestrictedKey() {
        return false;
    }

    @Test
    void shouldBeHealthy() {
        Await.until("the starter is healthy", () -> "UP".equals(new HealthCheck(spring.getBean(Ledgers.class)).status));
    }

    @Test
    void shouldRefuseAnAddressBesideTheDirectory(@TempDir final Path data) {
        final String message = assertThrows(BeansException.class,
            () -> SecuredClusterTest.start(null, "127.0.0.1:1", null, null, "embedded.directory=" + data)).getCause().getMessage();
        assertTrue(message.contains("suanpan.addresses: cannot be combined with suanpan.embedded.directory"), message);
    }
}
