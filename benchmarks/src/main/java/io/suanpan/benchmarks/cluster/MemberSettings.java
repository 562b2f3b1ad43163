package io.suanpan.benchmarks.cluster;

import io.suanpan.benchmarks.run.JavaCommand;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournalContext;
import io.suanpan.node.cluster.ClusterNodes;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.node.local.LocalMembers;
import io.suanpan.node.local.MemberProcesses;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.seal.ClusterSecret;
import io.suanpan.replication.service.LedgerServiceContext;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;

/**
 * Settings of the cluster members on this machine.
 *
 * @param members   number of members
 * @param basePort  first port of the first member
 * @param directory parent of the members' directories
 * @param patience  timeouts between the members
 * @param accounts  capacity of the ledger
 * @param transfers number of transfers that the ledger remembers
 * @param holds     capacity of the ledger
 */
public record MemberSettings(
    int members, int basePort, Path directory, TimeoutsName patience, int accounts, int transfers, int holds) {
    private static final int FIRST_PORT = 10_000;
    private static final int PLACES = 50;
    private static final int FEW_HOLDS = 10_000;
    private static final int TCP_AFTER_HTTP = 10;
    private static final int PORTS = 5 * MemberAddress.PORTS;

    /** Each keeps the last port of one cluster's place bound, so that no other program chooses the place. */
    private static final List<Socket> PLACEHOLDERS = new ArrayList<>();

    /** Base port of the first member, the same at each call. No other benchmark on this machine has it. */
    public static int anyBasePort() {
        return basePort(0);
    }

    /** The same for one of several clusters that run at the same time, from 0. */
    static synchronized int basePort(final int cluster) {
        for (int place = 0; PLACEHOLDERS.size() <= cluster; place++) {
            final Socket socket = new Socket();
            try {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(),
                    FIRST_PORT + (int) ((ProcessHandle.current().pid() + place) % PLACES + 1) * PORTS - 1));
                PLACEHOLDERS.add(socket);
            } catch (final IOException e) {
                CloseHelper.quietClose(socket);
                if (place >= PLACES) {
                    throw new UncheckedIOException("no ports are free from " + FIRST_PORT + " on: end another benchmark", e);
                }
            }
        }
        return PLACEHOLDERS.get(cluster).getLocalPort() + 1 - PORTS;
    }

    /** The same with spare accounts, so that no member warns of a full table, and with few holds, which paid orders do not need. */
    MemberSettings forOrders() {
        return new MemberSettings(members, basePort, directory, patience, accounts + accounts / 2, transfers, FEW_HOLDS);
    }

    /** Addresses of the members. */
    List<MemberAddress> addresses() {
        return MemberAddress.local(members, basePort);
    }

    /** Line of a settings file that names a secret. */
    public static String naming(final Path secret) {
        return "cluster.secret = \"" + secret.toString().replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n";
    }

    /** File with the secret of the members, as a user's cluster has one. The first call creates it. */
    Path secret() {
        final Path file = directory.resolve("cluster.pem").toAbsolutePath();
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(directory);
                ClusterSecret.create(file);
            }
            return file;
        } catch (final IOException e) {
            throw new UncheckedIOException("cannot create " + file, e);
        }
    }

    /** Settings of one member. */
    ClusterMemberContext context(final int id) {
        return new ClusterMemberContext().memberId(id).members(addresses()).directory(directory.resolve("member-" + id))
            .timeouts(patience.timeouts()).network(new NetworkContext().secret(ClusterSecret.read(secret(), false)))
            .service(new LedgerServiceContext().ledger(
                new LedgerContext().accounts(accounts).transfers(transfers).holds(holds)))
            .journal(new JournalContext().durability(Durability.PROCESS));
    }

    /** Members in processes of their own: real nodes, which take no snapshots. */
    MemberProcesses processes() throws IOException {
        final Path common = Files.writeString(Files.createDirectories(directory).resolve("members.conf"), String.format(Locale.ROOT, """
            ledger { accounts = %d, transfers = %d, holds = %d }
            cluster { timeouts = %s, purge = false, snapshot { every-commands = 0, every = 0 s } }
            """, accounts, transfers, holds, patience) + naming(secret()));
        return new MemberProcesses(
            new LocalMembers(members, directory, common, basePort, null, "127.0.0.1", basePort, List.of(JavaCommand.NO_BOUNDS_CHECKS)),
            new PrintWriter(Writer.nullWriter()), new PrintWriter(System.err, true, StandardCharsets.UTF_8));
    }

    /** TCP port of a member that {@link #processes()} starts. */
    String tcpAddress(final int id) {
        return "127.0.0.1:" + (basePort + id + TCP_AFTER_HTTP);
    }

    /** Nodes that {@link #processes()} starts. */
    ClusterNodes nodes() {
        return new ClusterNodes(IntStream.range(0, members).mapToObj(id -> URI.create("http://127.0.0.1:" + (basePort + id))).toList());
    }
}
