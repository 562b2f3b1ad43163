package io.suanpan.replication.seed;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.suanpan.journal.file.OperatingSystem;
import io.suanpan.replication.driver.PrivateDriver;
import io.suanpan.replication.errors.AeronErrors;
import io.suanpan.replication.member.ArchiveStart;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.LogDirectory;
import io.suanpan.replication.member.MemberParts;
import io.suanpan.replication.member.NetworkContext;
import io.suanpan.replication.upkeep.UpkeepContext;
import java.nio.file.Path;
import org.agrona.CloseHelper;

/** Archive of a directory, opened as a member would open it, for this process alone. One thread. */
final class OpenedCopy implements AutoCloseable {
    private MediaDriver driver;
    private Archive archive;
    private AeronArchive client;

    /** Opens a directory. */
    OpenedCopy(final Path directory) {
        this(directory, new UpkeepContext().segmentBytes());
    }

    /** Opens a directory whose new recordings have files of a given size. */
    OpenedCopy(final Path directory, final int segmentBytes) {
        final AeronErrors errors = new AeronErrors("copy of the log");
        final MemberParts parts = new MemberParts(new ClusterMemberContext().directory(directory).network(new NetworkContext()
            .aeronDirectory(OperatingSystem.current().memoryDirectory() + "/suanpan-seed-" + ProcessHandle.current().pid()))
            .conclude(), errors, errors::onError);
        LogDirectory.repairCopy(directory);
        boolean opened = false;
        try {
            driver = PrivateDriver.launch(parts.driver());
            archive = ArchiveStart.launch(() -> parts.archive().controlChannelEnabled(false).segmentFileLength(segmentBytes)
                .archiveClientContext(new AeronArchive.Context().controlResponseChannel("aeron:ipc")));
            client = AeronArchive.connect(parts.withConnection(parts.archiveClient()));
            opened = true;
        } finally {
            if (!opened) {
                close();
            }
        }
    }

    AeronArchive archive() {
        return client;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, archive, driver);
    }
}
