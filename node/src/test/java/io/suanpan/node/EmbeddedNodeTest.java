package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.ReadOnlyException;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.JournalFile;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.standalone.EmbeddedNode;
import io.suanpan.standalone.compose.NodePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** A whole node in the process of its user. */
class EmbeddedNodeTest {
    private static final int ORDERS = 500_000;
    private static final String SETTINGS = ServingNode.SETTINGS + "snapshot { free-bytes = 0, bytes-per-second = 0 }\n";

    @TempDir
    private Path home;

    private Path data() {
        return home.resolve("data");
    }

    @Test
    void shouldNotPayTheFirstOrderAgain() throws Exception {
        final String settings = SETTINGS + "journal { roll-bytes = 1 MiB, keep-bytes = 1 MiB, archive-to = \"" + home.resolve("archive")
            + "\" }";
        try (EmbeddedNode node = EmbeddedNode.open(data(), settings)) {
            Orders.openAccounts(node.engine());
            final Path first = JournalFile.list(data().resolve("journal")).get(0).path();
            Orders.pay(node.engine(), 1, ORDERS);
            Orders.requireKnown(node.engine(), Orders.order(1));
            assertEquals(SnapshotOutcome.Kind.TAKEN, node.snapshot().get().kind());
            Await.until("the first journal file is archived and deleted", () -> Files.notExists(first));
        }
        try (EmbeddedNode node = EmbeddedNode.open(data(), Files.writeString(home.resolve("own.conf"), settings))) {
            Orders.requireKnown(node.engine(), Orders.order(2));
            assertEquals(List.of(Orders.order(3).id()), node.search("ORDER-3"));
            assertEquals(100L * ORDERS, Orders.received(node.engine()));
        }
        new ReleasedData(home).run(0, "audit --data @data --archive @archive");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldShareItsDirectoryWithAServingNode() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS)) {
            Orders.openAccounts(node.engine());
            Orders.pay(node.engine(), 1, 1);
        }
        try (ServingNode served = new ServingNode(home, data())) {
            final String order = "{'op':'transfer','reference':'ORDER-%d','debit_account_id':1,'credit_account_id':2,'amount':100,"
                + "'ledger':156,'code':1}";
            assertEquals("exists", FlatJson.of(served.post(order.formatted(1)).body()).get("result"));
            assertEquals("ok", FlatJson.of(served.post(order.formatted(2)).body()).get("result"));
            assertThrows(IllegalStateException.class, () -> EmbeddedNode.open(data(), SETTINGS));
        }
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS)) {
            Orders.requireKnown(node.engine(), Orders.order(2));
        }
    }

    @Test
    void shouldOnlyReadWhileTheDiskIsAlmostFull() {
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS)) {
            Orders.openAccounts(node.engine());
        }
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS + "node { warn-free-bytes = 2 EiB, reserve-free-bytes = 1 EiB }")) {
            assertThrows(ReadOnlyException.class, () -> node.engine().execute(Orders.order(1)));
            assertEquals(0, Orders.received(node.engine()));
        }
    }

    @Test
    void shouldSendCheckpoints() {
        try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS + "node.checkpoint-commands = 2")) {
            Orders.openAccounts(node.engine());
            Await.until("a checkpoint follows", () -> node.engine().status().ledger().sequence() > 2);
        }
    }

    /** Released programs can have this module's jar and the settings of a server. */
    @Test
    void shouldOpenNoPortAndNameTheArtifactThatHasThem() throws IOException {
        final ListAppender<ILoggingEvent> log = new ListAppender<>();
        final Logger logger = (Logger) LoggerFactory.getLogger(NodePorts.class);
        log.start();
        logger.addAppender(log);
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            EmbeddedNode.open(data(), SETTINGS).close();
            assertEquals(List.of(), log.list);
            try (EmbeddedNode node = EmbeddedNode.open(data(), SETTINGS + "keys.file = lost, http.port = " + other.getLocalPort())) {
                Orders.openAccounts(node.engine());
            }
            assertTrue(log.list.get(0).getFormattedMessage().contains("io.suanpan:suanpan-ports"));
        } finally {
            logger.detachAppender(log);
        }
    }

    @Test
    void shouldNameABadSettingAndCreateNothing() {
        for (final String bad : List.of("ledger.acounts = 1", "node.durability = memory", "cluster.members = [\"localhost:9100\"]")) {
            final String message = assertThrows(IllegalArgumentException.class, () -> EmbeddedNode.open(data(), bad)).getMessage();
            assertTrue(message.contains(bad.substring(0, bad.indexOf(' '))), message);
        }
        assertTrue(Files.notExists(data()));
    }
}
