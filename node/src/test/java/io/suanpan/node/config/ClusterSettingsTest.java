package io.suanpan.node.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.replication.member.ClusterDurability;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.Timeouts;
import io.suanpan.replication.seal.ClusterSecret;
import io.suanpan.settings.SettingsException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings from the section {@code cluster} of a file, and the refusal of wrong ones. */
class ClusterSettingsTest {
    private static final String THREE = "members = [\"a:9100\", \"b:9200\", c]\n";

    @TempDir
    private Path home;

    private ClusterSettings read(final String cluster) throws IOException {
        return NodeSettings.read(Files.writeString(home.resolve("some.conf"), "cluster {\n" + cluster + "}\n")).cluster();
    }

    @Test
    void shouldBeInNoClusterUnlessItIsSaid() {
        assertEquals(List.of(), NodeSettings.defaults().cluster().members());
    }

    @Test
    void shouldAnswerToTheNamesOfTheMembers() throws IOException {
        final Path file = Files.writeString(home.resolve("names.conf"), "http.names = [ledger.example]\ncluster {\n" + THREE
            + "http-addresses = [\"http://a.example:8711\", \"https://b/\", \"http://[::1]:8711\"]\n}\n");
        final List<String> names = NodeSettings.read(file).http().names();
        assertTrue(names.containsAll(List.of("ledger.example", "a", "b", "c", "a.example")), names::toString);
        Files.writeString(file, "http.names = [\"ledger.example:8711\"]");
        final SettingsException refused = assertThrows(SettingsException.class, () -> NodeSettings.read(file));
        assertTrue(refused.getMessage().contains("http.names: must be host names without a port"), refused.getMessage());
    }

    @Test
    void shouldSetEverything() throws IOException {
        final ClusterSettings settings = read(THREE + """
            member-id = 2, durability = cluster, timeouts = fast, aeron-dir = /dev/shm/mine, embedded-driver = false
            threading-mode = shared
            mtu-bytes = 1408, term-bytes = 32 MiB, window-bytes = 1 MiB, log-flow-control = max, max-sessions = 7
            checkpoint-interval = 250 ms, local-reads = 9, forward = false, ready-lag-bytes = 1 KiB, segment-bytes = 64 MiB, purge = false
            http-addresses = ["http://a:8711", "https://b/", "http://[::1]:8711"]
            snapshot { every-commands = 12, every = 2 h, retry-after = 3 s, keep = 4 }
            client { deadline = 3 s, messages-in-flight = 16, message-commands = 100 }
            """);
        final ClusterMemberContext member = settings.member();
        assertEquals(List.of(new MemberAddress("a", 9_100), new MemberAddress("b", 9_200), new MemberAddress("c", 9_100)),
            member.members());
        assertEquals(2, member.memberId());
        assertEquals(ClusterDurability.CLUSTER, member.durability());
        assertEquals(Timeouts.FAST, member.timeouts());
        assertEquals("/dev/shm/mine", member.network().aeronDirectory());
        assertFalse(member.network().embeddedDriver());
        assertEquals(1_408, member.network().mtuBytes());
        assertEquals(32 << 20, member.network().termBytes());
        assertEquals(1 << 20, member.network().windowBytes());
        assertEquals(7, member.maxSessions());
        assertEquals(9, member.service().localReads());
        assertFalse(settings.forward());
        assertEquals(1_024, settings.readyLagBytes());
        assertEquals(List.of("http://a:8711", "https://b", "http://[::1]:8711"), settings.httpAddresses());
        assertEquals(TimeUnit.MILLISECONDS.toNanos(250), member.service().checkpointIntervalNs());
        assertEquals(12, member.upkeep().everyCommands());
        assertEquals(TimeUnit.HOURS.toNanos(2), member.upkeep().everyNs());
        assertEquals(TimeUnit.SECONDS.toNanos(3), member.upkeep().retryNs());
        assertEquals(4, member.upkeep().keep());
        assertFalse(member.upkeep().purges());
        assertEquals(64 << 20, member.upkeep().segmentBytes());
        assertEquals(TimeUnit.SECONDS.toNanos(3), settings.client().deadlineNs());
        assertEquals(16, settings.client().messagesInFlight());
        assertEquals(100, settings.client().messageCommands());
        assertEquals("aeron:udp?endpoint=c:0|term-length=33554432|mtu=1408", settings.sessions(member.members(), "c").egressChannel());
    }

    @Test
    void shouldReadTheSecretOnlyForThoseThatTalkToMembers() throws IOException {
        final Path file = home.resolve("cluster.pem");
        final String secret = THREE + "secret = \"" + file + "\"\n";
        final ClusterSettings settings = read(secret);
        final String missing = assertThrows(SettingsException.class, settings::member).getMessage();
        assertTrue(missing.contains("cluster.secret: " + file + " is missing"), missing);

        ClusterSecret.create(file);

        final List<String> fingerprints = ClusterSecret.read(file, false).fingerprints();
        assertEquals(fingerprints, settings.member().network().secret().fingerprints());
        assertEquals(fingerprints, settings.backup().network().secret().fingerprints());
        assertEquals(fingerprints, NodeSettings.read(home.resolve("some.conf")).withSameCode("").cluster().secret().fingerprints());
        assertFalse(settings.secret().allowsPlain());
        final ClusterSettings separate = read(secret + "embedded-driver = false, aeron-dir = /dev/shm/mine\n");
        final String refused = assertThrows(SettingsException.class, separate::member).getMessage();
        assertTrue(refused.contains("cluster.embedded-driver: must be true with a secret"), refused);
    }

    @Test
    void shouldSendLargePacketsWhereNoneLeavesTheMachine() throws IOException {
        final ClusterSettings settings = read("members = [\"localhost:9000\", \"127.0.0.1:9010\", \"[::1]:9020\"]\nmember-id = 1\n");
        final ClusterMemberContext member = settings.member().conclude();
        assertEquals(65_504, member.network().mtuBytes());
        assertTrue(settings.sessions(member.members(), "localhost").ingressChannel().endsWith("|mtu=65504"));
    }

    @Test
    void shouldMakeFreshContextsWithTheDefaultsOfTheirOwn() throws IOException {
        final ClusterSettings settings = read(THREE);
        final ClusterMemberContext member = settings.member().conclude();
        final ClusterMemberContext itself = new ClusterMemberContext();
        assertNotSame(member.network(), settings.member().network());
        assertEquals(ClusterDurability.CLUSTER_DISK, member.durability());
        assertEquals(itself.timeouts(), member.timeouts());
        assertEquals(itself.maxSessions(), member.maxSessions());
        assertEquals(itself.service().localReads(), member.service().localReads());
        assertTrue(settings.forward());
        assertEquals(List.of(), settings.httpAddresses());
        assertEquals(itself.service().checkpointIntervalNs(), member.service().checkpointIntervalNs());
        assertEquals(1_408, member.network().mtuBytes());
        assertEquals(itself.network().termBytes(), member.network().termBytes());
        assertEquals(itself.network().windowBytes(), member.network().windowBytes());
        assertNull(member.network().aeronDirectory());
        assertTrue(member.network().embeddedDriver());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|',
        textBlock = """
            members = [a, b]                                   | 2: cluster.members: must be an odd number, is 2
            members = ["a:0"]                                  | 2: cluster.members: base_port: must be 1 to 65526, is 0
            members = ["a:x"]                                  | 2: cluster.members: there is no port after the colon of a:x
            members = [a, b, c], member-id = 3                 | 2: cluster.member-id: must be 0 to 2, is 3
            members = [a], durability = disk                   | 2: cluster.durability: must be one of cluster, cluster+disk: disk
            members = [a], timeouts = slow                     | 2: cluster.timeouts: must be one of default, fast, patient: slow
            members = [a], term-bytes = 1 MiB                  | 2: cluster.term-bytes: must be a power of two of at least 16 MiB, is 1048576
            members = [a], threading-mode = dedicated          | 2: cluster.threading-mode: is always shared, because nothing else is safe. Remove the setting
            members = [a], log-flow-control = min              | 2: cluster.log-flow-control: is always max, because nothing else is safe. Remove the setting
            members = [a], embedded-driver = false             | cluster.aeron-dir: must be set if the media driver runs in another process
            members = [a], allows-plain = true                 | 2: cluster.allows-plain: needs cluster.secret
            members = [a], max-sessions = 0                    | 2: cluster.max-sessions: must be at least 1, is 0
            members = [a], local-reads = 0                     | 2: cluster.local-reads: must be at least 1, is 0
            members = [a], forward = false                    | cluster.http-addresses: must have one address for each member if forward is false, has 0
            members = [a], http-addresses = ["a:1"]            | 2: cluster.http-addresses: must be a URL such as http://10.0.0.1:8711, is a:1
            members = [a], http-addresses = ["http://a", "http://b"] | 2: cluster.http-addresses: must have one address for each member, has 2
            members = [a], checkpoint-interval = 5             | 2: cluster.checkpoint-interval: needs a unit, for example 30 s or 5 minutes
            members = [a], segment-bytes = 8 MiB               | 2: cluster.segment-bytes: must be a power of two up to 1 GiB that holds a term
            members = [a], snapshot.keep = 0                   | 2: cluster.snapshot.keep: must be at least 1, is 0
            members = [a], snapshot.every-commands = -1        | 2: cluster.snapshot.every-commands: must not be negative, is -1
            client { messages-in-flight = 3 }                  | 2: cluster.client.messages-in-flight: must be a power of two up to 65536, is 3
            client { dead-line = 3 s }                         | 2: cluster.client.dead-line: unknown setting
            """)
    void shouldNameTheSettingAndTheRule(final String cluster, final String complaint) {
        final SettingsException refused = assertThrows(SettingsException.class, () -> read(cluster + "\n"));
        assertTrue(refused.getMessage().contains(complaint), refused.getMessage());
    }

    @Test
    void shouldKeepTheAgeLimitWithWhichTheJournalBegan() throws IOException {
        final NodeSettings limited = NodeSettings.read(Files.writeString(home.resolve("limited.conf"), "history.keep-for = 2 d"));
        final NodeSettings silent = NodeSettings.read(Files.writeString(home.resolve("silent.conf"), ""));
        assertEquals(172_800, silent.clusterLedger(limited.clusterLedger(new TreeMap<>()).parameters()).keepForS());
        final SortedMap<String, String> unlimited = silent.clusterLedger(new TreeMap<>()).parameters();
        assertTrue(assertThrows(SettingsException.class, () -> limited.clusterLedger(unlimited)).getMessage().contains("cannot change"));
        assertEquals(unlimited, limited.ledger(unlimited).parameters(), "a standalone node may change it");
    }
}
