package io.suanpan.node.cli.cluster;

import io.suanpan.node.cli.VerbException;
import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.member.MemberAddress;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Option;

/**
 * Options for copying a cluster's log, for {@code @Mixin}: the members to copy from, and the address of the copier.
 */
final class SourceOptions {
    @Option(names = "--from", paramLabel = "HOST:PORT", split = ",", required = true,
        description = "Members of the cluster, as in cluster.members.")
    private List<String> from;

    @Option(names = "--at", paramLabel = "HOST:PORT", defaultValue = "localhost:9190",
        description = "Address at which the members reach this process: a host, and the first of ten UDP ports (default: localhost:9190).")
    private String at;

    @Option(names = "--config", paramLabel = "FILE",
        description = "Settings file (HOCON). A backup uses only those of network, journal and disk.")
    private Path config;

    NodeSettings settings() {
        return NodeSettings.of(config);
    }

    /** A fresh context without a directory. */
    BackupContext backup() {
        try {
            return settings().cluster().backup().members(MemberAddress.parse(String.join(",", from), ClusterSettings.DEFAULT_BASE_PORT))
                .address(MemberAddress.parse(at, ClusterSettings.DEFAULT_BASE_PORT).get(0));
        } catch (final IllegalArgumentException e) {
            throw VerbException.badInput(e.getMessage());
        }
    }
}
