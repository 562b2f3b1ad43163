package io.suanpan.node.warm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Role;
import io.suanpan.access.Tls;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.http.HttpContext;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.StandaloneNode;
import io.suanpan.standalone.watch.WatchedNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warm-up beside a real node that has keys, and a certificate without the address of loopback. */
@Tag(Campaign.LONG)
class WarmUpTest {
    private static final long HOUR_MS = 3_600_000;

    private final List<String> said = new ArrayList<>();

    @TempDir
    private Path home;

    private NodeSettings settings;

    private WatchedNode open(final boolean isMember) throws Exception {
        final Path data = Files.createDirectory(home.resolve("data"));
        settings = NodeSettings.parse("""
            ledger { accounts = 100, transfers = 1000, holds = 10 }
            journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 16 MiB, touch-bytes = 256 KiB }
            """ + (isMember ? "cluster.members = [\"127.0.0.1:" + FreePorts.take(10) + "\"]" : ""));
        return isMember ? MemberNode.open(settings, data, new Keys(), fault -> {})
            : new StandaloneNode(new EngineOpening(settings).keptIn(data, settings.durability()).open(), settings, data);
    }

    private HttpContext protectedPorts() throws Exception {
        final KeyFile keys = new KeyFile(home.resolve("keys"));
        keys.create("gateway", Role.TRANSACT);
        final X509Bundle own = new CertificateBuilder().subject("CN=ledger.example").ecp256().setIsCertificateAuthority(true)
            .buildSelfSigned();
        return settings.http().keys(new Keys(keys)).tls(new Tls(Files.writeString(home.resolve("node.pem"), own.getCertificatePEM()),
            Files.writeString(home.resolve("node.key"), own.getPrivateKeyPEM())));
    }

    /** A member with keys needs one in the environment, so this one has none. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveNoTraceAndEndForAClient(final boolean isMember) throws Exception {
        try (WatchedNode node = open(isMember)) {
            final HttpContext http = isMember ? settings.http() : protectedPorts();
            final Path scratch = Files.createDirectories(node.data().resolve("warm-up/of-a-killed-node")).getParent();
            try (WarmUp warmUp = new WarmUp(settings, node, http, HOUR_MS, System.nanoTime(), said::add)) {
                Await.until("the warm-up ends", () -> {
                    assertNotNull(node.obstacle());
                    warmUp.look(() -> warmUp.calls() > 15_000);
                    return !said.isEmpty();
                });
            }
            assertTrue(said.get(0).matches("[1-9].* calls .*: (a client has come|the code is compiled)"), said::toString);
            assertNull(node.obstacle());
            assertEquals(0, node.status().sequence());
            assertEquals(0, node.host().results().orders());
            http.keys().all().forEach(key -> assertEquals(0, key.requests()));
            assertFalse(Files.exists(scratch));
        }
    }

    @Test
    void shouldWarmUpAfterALongRecoveryToo() throws Exception {
        try (WatchedNode node = open(false);
            WarmUp warmUp = new WarmUp(settings, node, settings.http(), HOUR_MS, System.nanoTime() - HOUR_MS * 1_000_000, said::add)) {
            warmUp.look(() -> false);
            assertNotNull(node.obstacle());
            Await.until("the warm-up sends calls", () -> warmUp.calls() > 0);
            warmUp.look(() -> true);
            assertNull(node.obstacle());
        }
    }

    @Test
    void shouldSilenceOnlyItsOwnThreads() {
        final Logger log = LoggerFactory.getLogger(WarmUpTest.class);
        final Executor newThread = task -> new Thread(task).start();
        final Silence silence = CompletableFuture.supplyAsync(() -> {
            final Silence begun = new Silence();
            assertFalse(CompletableFuture.supplyAsync(log::isErrorEnabled, newThread).join());
            return begun;
        }, newThread).join();
        try (silence) {
            assertTrue(log.isErrorEnabled());
        }
    }
}
