package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.FreePorts;
import io.suanpan.engine.ring.Await;
import io.suanpan.node.Main;
import io.suanpan.replication.member.MemberAddress;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;

/** Cluster of three members, each in a process of its own. */
final class Members implements AutoCloseable {
    /** Ports of one member: those of the cluster, then TCP and HTTP. */
    private static final int STEP = MemberAddress.PORTS + 2;

    private final Path home;
    private final int base;
    private final Process[] processes = new Process[3];

    /** Starts the members, without waiting for them. */
    Members(final Path home) throws IOException {
        this.home = home;
        base = FreePorts.take(processes.length * STEP);
        for (int id = 0; id < processes.length; id++) {
            start(id);
        }
    }

    Path data(final int id) {
        return home.resolve("member-" + id);
    }

    private void start(final int id) throws IOException {
        final Path settings = Files.writeString(home.resolve("member-" + id + ".conf"), """
            node { entry-commands = 512, page-rows = 8192, ring-commands = 16384, warn-free-bytes = 0, reserve-free-bytes = 0 }
            ledger { accounts = 100, transfers = 200000, holds = 20000, groups = 16, closings = 100, velocities = 10 }
            history.filter-bytes = 16 MiB
            journal { block-bytes = 4 MiB, roll-bytes = 128 KiB, touch-bytes = 64 KiB }
            cluster { durability = cluster, segment-bytes = 16 MiB, member-id = %d, members = [%s] }
            tcp.port = %d, http.port = %d
            """.formatted(id, String.join(",", addresses(0).map(address -> '"' + address + '"').toList()), port(id, STEP - 2),
            port(id, STEP - 1)));
        processes[id] = ChildJvm
            .of(List.of("-Xmx384m"), Main.class, "serve", "--config", settings.toString(), "--data", data(id).toString())
            .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.appendTo(home.resolve("member-" + id + ".log").toFile()))
            .start();
    }

    SuanpanClient connect() {
        return SuanpanClient.connect(addresses(STEP - 2).toArray(String[]::new));
    }

    /** Waits for a leader. */
    int leader() {
        final AtomicInteger id = new AtomicInteger();
        Await.until("a member leads", () -> {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
            return leads(id.updateAndGet(last -> (last + 1) % processes.length));
        });
        return id.get();
    }

    private boolean leads(final int id) {
        if (!processes[id].isAlive()) {
            throw new AssertionError(assertDoesNotThrow(() -> Files.readString(home.resolve("member-" + id + ".log"))));
        }
        return page(id, "/health/leader") != null;
    }

    /** Null = the member gives no such page now. */
    String page(final int id, final String path) {
        try (InputStream page = URI.create("http://127.0.0.1:" + port(id, STEP - 1) + path).toURL().openStream()) {
            return new String(page.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            return null;
        }
    }

    void kill(final int id) {
        processes[id].destroyForcibly().onExit().join();
    }

    private Stream<String> addresses(final int offset) {
        return IntStream.range(0, processes.length).mapToObj(id -> "127.0.0.1:" + port(id, offset));
    }

    private int port(final int id, final int offset) {
        return base + id * STEP + offset;
    }

    @Override
    public void close() {
        for (int id = 0; id < processes.length; id++) {
            kill(id);
            IoUtil.delete(new File("/dev/shm/suanpan-" + System.getProperty("user.name") + '-' + port(id, 0)), true);
        }
    }
}
