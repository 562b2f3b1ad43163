package io.suanpan.node.local;

import com.typesafe.config.ConfigUtil;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.node.config.TimeoutsName;
import io.suanpan.replication.member.MemberAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Settings of a cluster whose members all run on this machine.
 *
 * @param count      number of members, odd
 * @param directory  parent of the members' directories
 * @param config     settings file (HOCON) for all members; null = the defaults
 * @param basePort   first UDP port of the first member. Each member uses ten ports
 * @param timeouts   timeouts between members; null = as in the settings file
 * @param httpHost   host of all members
 * @param httpPort   HTTP port of the first member. The others use the following ports; 0 = any free port for each
 * @param jvmOptions options for the members' JVMs, in addition to those of this JVM
 */
public record LocalMembers(
    int count, Path directory, Path config, int basePort, TimeoutsName timeouts, String httpHost, int httpPort, List<String> jvmOptions) {
    List<MemberAddress> addresses() {
        return MemberAddress.local(count, basePort);
    }

    int httpPortOf(final int id) {
        return httpPort == 0 ? 0 : httpPort + id;
    }

    /** Settings file of one member, with which an operator can start it again. */
    Path file(final int id) {
        return directory.toAbsolutePath().normalize().resolve("member-" + id + ".conf");
    }

    void writeFile(final int id) throws IOException {
        final StringBuilder text = new StringBuilder("# Written by suanpan cluster start at each start.\n");
        if (config != null) {
            text.append("include required(file(").append(quoted(config)).append("))\n");
        }
        final Stream<String> http = IntStream.range(0, httpPort == 0 ? 0 : count).mapToObj(i -> "http://" + httpHost + ':' + httpPortOf(i));
        text.append("node.data = ").append(quoted(directory.resolve("member-" + id))).append('\n')
            .append("http.port = ").append(httpPortOf(id)).append('\n')
            .append("tcp.port = -1\n")
            .append("cluster.members = ").append(list(addresses().stream().map(MemberAddress::ingress))).append('\n')
            .append("cluster.member-id = ").append(id).append('\n')
            .append("cluster.http-addresses = ").append(list(http)).append('\n')
            .append("cluster.embedded-driver = true\n")
            .append("cluster.aeron-dir = \"\"\n");
        if (timeouts != null) {
            text.append("cluster.timeouts = ").append(timeouts).append('\n');
        }
        OwnerOnly.createDirectories(file(id).getParent());
        Files.writeString(file(id), text);
    }

    private static String list(final Stream<String> texts) {
        return texts.map(ConfigUtil::quoteString).collect(Collectors.joining(", ", "[", "]"));
    }

    private static String quoted(final Path path) {
        return ConfigUtil.quoteString(path.toAbsolutePath().normalize().toString());
    }
}
