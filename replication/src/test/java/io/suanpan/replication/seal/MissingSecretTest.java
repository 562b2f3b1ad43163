package io.suanpan.replication.seal;

import static org.junit.jupiter.api.Assertions.assertThrows;

import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.client.AeronSessionContext;
import io.suanpan.replication.client.AeronSessions;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.FreeAddresses;
import io.suanpan.replication.member.MemberAddress;
import io.suanpan.replication.member.NetworkContext;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No part uses a network without encryption. No machine has the address, so even a part that starts sends nothing to it. */
class MissingSecretTest {
    private static final MemberAddress PUBLIC = new MemberAddress("203.0.113.5", 9_100);

    @TempDir
    private Path directory;

    @Test
    void shouldStartNoMemberWithASeparateMediaDriver() {
        final ClusterMemberContext context = new ClusterMemberContext().members(List.of(PUBLIC)).directory(directory)
            .network(new NetworkContext().embeddedDriver(false).aeronDirectory(directory.resolve("driver").toString()));
        assertThrows(MissingSecretException.class, () -> ClusterMember.launch(context).close());
    }

    @Test
    void shouldStartNoBackup() {
        final BackupContext context = new BackupContext().members(FreeAddresses.of(1)).address(PUBLIC).directory(directory);
        assertThrows(MissingSecretException.class, () -> LogBackup.launch(context).close());
    }

    @Test
    void shouldStartNoClient() {
        for (final AeronSessionContext context : List.of(new AeronSessionContext().ingressEndpoints("0=" + PUBLIC.ingress()),
            new AeronSessionContext().ingressEndpoints("0=localhost:9100").udp(PUBLIC.host(), 16 << 20, 1_408))) {
            assertThrows(MissingSecretException.class, () -> new AeronSessions(context).close());
        }
    }

    @Test
    void shouldNotPretendThatASeparateMediaDriverEncrypts() {
        final AeronSessionContext context = new AeronSessionContext().secret(Secrets.in(directory)).aeronDirectory(directory.toString());
        assertThrows(IllegalArgumentException.class, () -> new AeronSessions(context).close());
    }
}
