package io.suanpan.replication.backup;

import io.aeron.Aeron;
import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.driver.MediaDriver;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.member.ArchiveStart;
import io.suanpan.replication.member.ClusterDurability;
import io.suanpan.replication.member.ClusterFiles;
import io.suanpan.replication.member.ClusterMemberContext;
import io.suanpan.replication.member.DamagedRecordingException;
import io.suanpan.replication.member.LogDirectory;
import io.suanpan.replication.member.MemberParts;
import java.io.File;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;

/** Media driver and archive of a process that copies from members. It locks the directory. One thread opens and closes it. */
final class CopyArchive implements AutoCloseable {
    final MemberParts parts;
    MediaDriver driver;
    Aeron aeron;
    AeronArchive client;

    private final BackupContext context;
    private final ErrorHandler errors;
    private LogDirectory files;
    private Archive archive;

    /** Takes concluded settings. */
    CopyArchive(final BackupContext context, final ErrorHandler errors, final Consumer<DamagedRecordingException> onDamage) {
        this.context = context;
        this.errors = errors;
        parts = new MemberParts(new ClusterMemberContext().members(List.of(context.address())).directory(context.directory())
            .network(context.network()).upkeep(context.upkeep()).durability(ClusterDurability.CLUSTER_DISK).conclude(), errors, onDamage);
    }

    /** Repairs the directory, and starts the parts. Close this also after a failure. */
    void start(final Supplier<Archive.Context> settings) {
        files = new LogDirectory(context.directory());
        parts.clearMarks();
        RestoreMark.put(context.directory());
        files.open(ClusterDurability.CLUSTER_DISK);
        new ClusterFiles(context.directory()).checkCopy();
        driver = parts.launchDriver(context.members());
        archive = ArchiveStart.launch(settings);
        aeron = Aeron.connect(parts.driverClock().client(driver.aeronDirectoryName(), errors));
        client = AeronArchive.connect(newClient());
    }

    AeronArchive.Context newClient() {
        return parts.archiveClient().aeron(aeron).ownsAeronClient(false);
    }

    File clusterDirectory() {
        return parts.part(MemberParts.CLUSTER).toFile();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(client, aeron, archive, driver, files);
    }
}
