package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.aeron.cluster.RecordingLog;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.backup.LogBackup;
import io.suanpan.replication.member.StagedStream.Stage;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedReport;
import io.suanpan.replication.standby.Standby;
import io.suanpan.replication.standby.StandbyContext;
import io.suanpan.replication.upkeep.UpkeepContext;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.agrona.SemanticVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots whose state is written while commands continue, and what members, backups and standbys do with unfinished ones. */
class BackgroundSnapshotTest {
    private final StagedStream stream = new StagedStream();
    @TempDir
    Path directory;
    private long sequence;

    private ClusterRig rig() {
        return new ClusterRig(directory, 1).snapshots(stream).upkeep(() -> new UpkeepContext().keep(1));
    }

    private void open(final PlainClient client) {
        client.ask(List.of(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build(),
            Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(1).build()));
        sequence += 2;
    }

    private void pay(final PlainClient client) {
        client.ask(List.of(
            Command.of(Operation.TRANSFER).id(++sequence).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build()));
    }

    private void begin(final ClusterRig rig, final Stage stage) {
        stream.stage(stage);
        ClusterRig.await("a request", rig.member(0)::requestSnapshot);
    }

    private static List<Long> listed(final Path data) {
        return new SnapshotCatalog(data, new ClusterFiles(data)).list().stream().map(CatalogEntry::sequence).toList();
    }

    @Test
    void shouldAnswerCommandsAndCountTheSnapshotOnlyWhenItIsWhole() {
        try (ClusterRig rig = rig().startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            open(client);
            begin(rig, Stage.HOLD_BEFORE_PAGES);
            try {
                stream.awaitHeld();
                pay(client);
                assertFalse(rig.member(0).requestSnapshot(), "one is in progress");
                assertEquals(0, rig.member(0).snapshots());
                assertEquals(-1, rig.member(0).upkeep().newestSnapshot());
                assertEquals(List.of(), listed(rig.memberDirectory(0)));
            } finally {
                stream.stage(Stage.NONE);
            }
            final long digest = rig.awaitEqual(3).digest();
            rig.stop(0); // waits for the snapshot
            assertEquals(List.of(2L), listed(rig.memberDirectory(0)));
            rig.start(0);
            assertEquals(digest, rig.awaitEqual(3).digest());
            assertEquals(List.of(2L), rig.startedFrom());
        }
    }

    @Test
    void shouldBeginNoSnapshotWhileBothFollowersWriteTheLastOne() {
        final List<StagedStream> streams = List.of(new StagedStream(), new StagedStream(), new StagedStream());
        try (ClusterRig rig = new ClusterRig(directory, 3)) {
            IntStream.range(0, 3).forEach(id -> rig.snapshots(streams.get(id)).start(id));
            final int leaderId = rig.awaitLeader();
            final ClusterMember leader = rig.member(leaderId);
            final List<Integer> followers = IntStream.range(0, 3).filter(id -> id != leaderId).boxed().toList();
            final Runnable probe = () -> followers.forEach(id -> leader.watch().onPulse(id, rig.member(id).watch().pulse()));
            try (PlainClient client = new PlainClient(rig.addresses())) {
                open(client);
                followers.forEach(id -> streams.get(id).stage(Stage.HOLD_BEFORE_PAGES));
                ClusterRig.await("a request", leader::requestSnapshot);
                ClusterRig.await("only the followers to write", () -> leader.snapshots() == 1 && !leader.service().isWritingSnapshot()
                    && followers.stream().allMatch(id -> rig.member(id).watch().pulse().isWritingSnapshot()));
                pay(client);
                probe.run();
                assertFalse(leader.requestSnapshot());

                streams.get(followers.getFirst()).stage(Stage.NONE);
                ClusterRig.await("a request that one follower can take", () -> {
                    probe.run();
                    return leader.requestSnapshot();
                });
                ClusterRig.await("the second snapshot", () -> leader.snapshots() == 2);
                pay(client);
            } finally {
                streams.forEach(held -> held.stage(Stage.NONE));
            }
            rig.awaitEqual(4);
        }
    }

    @Test
    void shouldWriteTheWholeStateAtOnceUnderTheOldRules() {
        stream.stage(Stage.FAIL_BEFORE_TRAILER);
        try (ClusterRig rig = rig().logVersion(SemanticVersion.compose(1, 0, 0)).startAll();
            PlainClient client = new PlainClient(rig.addresses())) {
            open(client);
            rig.takeSnapshot();
            ClusterRig.await("the snapshot", () -> listed(rig.memberDirectory(0)).equals(List.of(2L)));
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldSkipAnUnfinishedSnapshotEverywhereUntilItsMemberHasTakenItAgain() {
        final Path copy = directory.resolve("backup");
        final long digest;
        try (ClusterRig rig = rig().startAll()) {
            try (LogBackup backup = rig.backup("")) {
                final long first;
                try (PlainClient client = new PlainClient(rig.addresses())) {
                    open(client);
                    rig.takeSnapshot();
                    first = BackupTest.await(backup, "the first snapshot", status -> status.snapshot() > 0).snapshot();
                    pay(client);
                    begin(rig, Stage.FAIL_BEFORE_TRAILER);
                    ClusterRig.await("the failure", () -> rig.member(0).errors() > 0);
                    pay(client);
                }
                BackupTest.await(backup, "the unfinished snapshot discarded", status -> hasInvalid(copy));
                assertEquals(first, backup.look().snapshot());
                assertEquals(List.of(2L), listed(copy));
                digest = rig.awaitEqual(4).digest();
                rig.stop(0);
                assertEquals(2, MemberSeed.seed(rig.memberDirectory(0), directory.resolve("seed"), ClusterRig.journal()).sequence());
                stream.stage(Stage.NONE);
                rig.start(0);
                assertEquals(digest, rig.awaitEqual(4).digest());
                assertEquals(List.of(2L), rig.startedFrom());
                BackupTest.await(backup, "the second snapshot", status -> status.snapshot() > first && BackupTest.isLevel(status));
            }
        }
        // The member's journal was ahead when it took this snapshot. The new member has no other beginning for its own.
        final SeedReport report = MemberSeed.seed(copy, directory.resolve("site/member-0"), ClusterRig.journal());
        assertEquals(3, report.sequence());
        assertEquals(4, report.journalStart());
        RestoreMark.remove(directory.resolve("site/member-0")); // so the member adds no command
        try (ClusterRig rig = new ClusterRig(directory.resolve("site"), 1).startAll()) {
            assertEquals(digest, rig.awaitEqual(4).digest());
        }
        assertEquals(BackupTest.journal(directory.resolve("member-0"), 4), BackupTest.journal(directory.resolve("site/member-0"), 4));
    }

    private static boolean hasInvalid(final Path data) {
        try (RecordingLog log = new RecordingLog(data.resolve(MemberParts.CLUSTER).toFile(), false)) {
            return log.entries().stream().anyMatch(entry -> !entry.isValid);
        }
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldStartAStandbyFromASnapshotThatItBeganToCopyTooEarly() {
        final Path copy = directory.resolve("standby");
        try (ClusterRig rig = rig().startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            open(client);
            try (Standby standby = standby(rig, copy)) {
                pay(client);
                ClusterRig.await("the standby", () -> standby.journaled() == 3);
                begin(rig, Stage.HOLD_BEFORE_TRAILER);
                try {
                    stream.awaitHeld();
                    ClusterRig.await("the copy to begin", () -> Files.exists(copy.resolve(MemberParts.ARCHIVE).resolve("1-0.rec")));
                    pay(client);
                    ClusterRig.await("the log to continue", () -> standby.journaled() == 4);
                    assertEquals(-1, standby.look().snapshot());
                } finally {
                    stream.stage(Stage.NONE);
                }
                ClusterRig.await("the snapshot", () -> standby.look().snapshot() > 0);
            }
            try (Standby standby = standby(rig, copy)) {
                ClusterRig.await("the log", () -> standby.host().progress().read().sequence() == 4);
                assertEquals(3, standby.host().atStart().sequence());
                assertEquals(rig.awaitEqual(4).digest(), standby.host().progress().read().digest());
            }
        }
    }

    private static Standby standby(final ClusterRig rig, final Path copy) {
        return Standby.launch(new StandbyContext()
            .backup(new BackupContext().members(rig.addresses()).directory(copy).address(FreeAddresses.further(rig.addresses()))
                .queryIntervalNs(TimeUnit.MILLISECONDS.toNanos(200)))
            .ledger(rig.context(0).service().ledger()).journal(ClusterRig.journal())
            .faultHandler((where, cause) -> rig.faults().add(where + ": " + cause)));
    }
}
