package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.replication.member.DefaultDurability;
import io.suanpan.replication.member.ClusterDurability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only a member that a released build has started goes on without forcing its log. */
class DefaultDurabilityTest {
    private static final String OF_A_MEMBER = "recording.log node-state.dat";

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "{0}")
    @CsvSource({"empty, '', CLUSTER_DISK", "seed, recording.log, CLUSTER_DISK", "migrated, recording.log migrated, CLUSTER",
        "released, " + OF_A_MEMBER + ", CLUSTER"})
    void shouldKeepWhatItFoundAtTheFirstStart(final String name, final String files, final ClusterDurability expected) throws IOException {
        create(files);
        assertEquals(expected, DefaultDurability.note(directory));
        create(OF_A_MEMBER);
        assertEquals(expected, DefaultDurability.note(directory));
    }

    private void create(final String files) throws IOException {
        for (final String file : files.split(" ", -1)) {
            if (!file.isEmpty()) {
                Files.writeString(Files.createDirectories(directory.resolve("cluster")).resolve(file), "");
            }
        }
    }
}
