package io.suanpan.replication.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.journal.JournalReader;
import io.suanpan.journal.entry.EntryView;
import io.suanpan.replication.backup.BackupContext;
import io.suanpan.replication.seed.MemberSeed;
import io.suanpan.replication.seed.SeedException;
import io.suanpan.replication.seed.SeedReport;
import io.suanpan.replication.standby.Standby;
import io.suanpan.replication.standby.StandbyContext;
import io.suanpan.replication.wire.EgressMessage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.SemanticVersion;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Standby with the same state as the members, and a new cluster that is created from it after they are lost. */
class StandbyTest {
    private static final int TRANSFERS = 100_000;

    private final List<String> faults = Collections.synchronizedList(new ArrayList<>());
    @TempDir
    Path directory;

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static Command transfer(final long id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(1).ledger(156).code(1).build();
    }

    private static List<Command> transfers(final long from, final int count) {
        final List<Command> transfers = new ArrayList<>();
        for (long id = from; id < from + count; id++) {
            transfers.add(transfer(id));
        }
        return transfers;
    }

    private static int code(final PlainClient client, final Command command) {
        final List<UnsafeBuffer> answers = client.ask(List.of(command));
        final UnsafeBuffer bytes = answers.get(answers.size() - 1);
        return ResultFrame.resultCode(bytes, new EgressMessage().wrap(bytes, 0, bytes.capacity()).framesOffset());
    }

    private Standby standby(final ClusterRig rig, final String name, final int remembered) {
        return standby(rig, name, new LedgerContext().accounts(1_000).transfers(remembered).holds(1_000), null);
    }

    private Standby standby(final ClusterRig rig, final String name, final LedgerContext ledger, final Supplier<RecordHistory> history) {
        return Standby.launch(new StandbyContext()
            .backup(new BackupContext().members(rig.addresses()).directory(directory.resolve(name))
                .address(FreeAddresses.further(rig.addresses())).queryIntervalNs(TimeUnit.MILLISECONDS.toNanos(200)))
            .ledger(ledger).history(history)
            .journal(ClusterRig.journal()).faultHandler((where, cause) -> faults.add(where + ": " + cause)));
    }

    private void awaitEqual(final Standby standby, final LedgerProgress.Reading members) {
        ClusterRig.await("the standby at " + members, () -> {
            assertEquals(List.of(), faults);
            assertTrue(standby.isOpen());
            return standby.host().progress().read().sequence() >= members.sequence() && standby.journaled() >= members.sequence();
        });
        assertEquals(members.digest(), standby.host().progress().read().digest());
    }

    private List<String> journal(final String name, final long from) {
        final List<String> entries = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(directory.resolve(name), from, Long.MAX_VALUE)) {
            while (reader.next()) {
                final EntryView entry = reader.entry();
                entries.add(entry.firstSequence() + "+" + entry.count() + "@" + entry.logPosition() + ':' + entry.headerCrc());
            }
            assertNull(reader.fault());
        }
        return entries;
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldKeepWhatMembersHaveAndBecomeThem() {
        final LedgerProgress.Reading last;
        try (ClusterRig rig = new ClusterRig(directory, 3).startAll(); PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2)));
            client.ask(transfers(1, 50));
            try (Standby standby = standby(rig, "standby", TRANSFERS)) {
                client.ask(transfers(51, 50));
                awaitEqual(standby, rig.awaitEqual(102));
                rig.takeSnapshot();
                ClusterRig.await("the snapshot copied", () -> standby.look().snapshot() > 0);
            }
            client.ask(transfers(101, 50));
            try (Standby standby = standby(rig, "standby", TRANSFERS)) {
                last = rig.awaitEqual(152);
                awaitEqual(standby, last);
            }
        }
        assertEquals(4, journal("standby", 1).size());
        assertEquals(journal("member-0", 1), journal("standby", 1));
        for (int id = 0; id < 3; id++) {
            final SeedReport report = MemberSeed.seed(directory.resolve("standby"), directory.resolve("site/member-" + id),
                ClusterRig.journal());
            assertEquals(102, report.sequence());
            assertEquals(1, report.journalStart());
            assertEquals(152, report.journalEnd());
        }
        try (ClusterRig rig = new ClusterRig(directory.resolve("site"), 3).startAll();
            PlainClient client = new PlainClient(rig.addresses())) {
            rig.awaitEqual(153);
            final Lineage restored = rig.member(0).host().lineage();
            assertTrue(restored.isClosed() && restored.keptSequence() == last.sequence(), restored::toString);
            assertEquals(ResultCode.OK.number(), code(client, Act.OPENED.command()));
            assertEquals(ResultCode.EXISTS.number(), code(client, transfer(150)));
            assertEquals(ResultCode.OK.number(), code(client, transfer(151)));
            rig.awaitEqual(156);
            assertEquals(List.of(), rig.faults());
        }
        assertEquals(8, journal("site/member-2", 1).size());
        assertEquals(journal("site/member-0", 1), journal("site/member-2", 1));
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldNotSeedFromASnapshotWithoutItsHistory() {
        try (ClusterRig rig = new ClusterRig(directory, 1).withHistory().startAll();
            PlainClient client = new PlainClient(rig.addresses())) {
            client.ask(List.of(open(1), open(2), transfer(7)));
            rig.takeSnapshot();
        }
        final String reason = assertThrows(SeedException.class,
            () -> MemberSeed.seed(directory.resolve("member-0"), directory.resolve("seed"), ClusterRig.journal())).getMessage();
        assertTrue(reason.contains("its history is missing"), reason);
        assertFalse(Files.exists(directory.resolve("seed")));
    }

    @Test
    void shouldKnowOldPaymentsLikeTheMembers() {
        try (ClusterRig rig = new ClusterRig(directory, 1).withHistory().startAll(); PlainClient client = new PlainClient(rig.addresses());
            Standby standby = standby(rig, "standby", rig.context(0).service().ledger(), MapHistory::new)) {
            client.ask(List.of(open(1), open(2), transfer(7)));
            for (long id = 1_000; id < 81_000; id += 8_000) {
                client.ask(transfers(id, 8_000));
            }
            assertEquals(ResultCode.EXISTS.number(), code(client, transfer(7)));
            awaitEqual(standby, rig.awaitEqual(80_000));
            final Page page = oldestPage(standby);
            assertEquals(Id128.of(7), page.transfers().get(0).id(), "only the history has it");
            assertEquals(0, page.truncatedAt());
        }
    }

    /** The client passes no port, so only the log shows what will be needed. Each message has several fragments. */
    @Test
    void shouldReadOldPaymentsAheadOfTheLedger() {
        final MapHistory history = new MapHistory();
        try (ClusterRig rig = new ClusterRig(directory, 1).withHistory().startAll(); PlainClient client = new PlainClient(rig.addresses());
            Standby standby = standby(rig, "standby", rig.context(0).service().ledger(), () -> history)) {
            client.ask(List.of(open(1), open(2), transfer(7)));
            for (long id = 1_000; id < 81_000; id += 8_000) {
                client.ask(transfers(id, 8_000));
            }
            for (int burst = 0; history.mostSearchedAhead() < 200 || !rig.history(0).wasReadAhead(); burst++) {
                assertTrue(burst < 30, "only the ledger's thread reads");
                for (int message = 0; message < 40; message++) {
                    client.send(transfers(1_000 + burst % 10 * 8_000 + message * 200, 200));
                }
                assertEquals(ResultCode.EXISTS.number(), code(client, transfer(7)));
                awaitEqual(standby, rig.awaitEqual(80_000));
            }
        }
    }

    @Test
    void shouldDeleteOnlyRowsThatNoRestartNeeds() {
        final MapHistory history = new MapHistory();
        try (ClusterRig rig = new ClusterRig(directory, 1).withHistory().keepForS(1).startAll()) {
            final LedgerContext ledger = rig.context(0).service().ledger();
            try (PlainClient client = new PlainClient(rig.addresses()); Standby standby = standby(rig, "standby", ledger, () -> history)) {
                client.ask(List.of(open(1), open(2), transfer(1)));
                rig.takeSnapshot();
                assertEquals(0, rig.history(0).keptSinceNs(), "the first snapshot may still fail");
                for (long id = 2; history.keptSinceNs() == 0; id++) {
                    client.ask(List.of(transfer(id)));
                    rig.takeSnapshot();
                    awaitEqual(standby, rig.awaitEqual(id));
                }
                assertTrue(rig.history(0).keptSinceNs() > 0);
            }
            try (Standby standby = standby(rig, "standby", ledger, () -> history)) {
                awaitEqual(standby, rig.awaitEqual(1));
            }
        }
    }

    private static Page oldestPage(final Standby standby) {
        final CompletableFuture<Page> page = new CompletableFuture<>();
        final CommandBatch read = new CommandBatch(1);
        Command.of(Operation.ACCOUNT_TRANSFERS).id(1).flags(PageFlags.DEBITS | PageFlags.CREDITS).rowLimit(2).build().encode(read);
        assertEquals(Submission.ACCEPTED, standby.host().read(read, new ResultHandler() {
            @Override
            public void onResults(final ResultBatch results) {
                page.complete(results.result(0).page());
            }

            @Override
            public void onUnknown(final Throwable cause) {
                page.completeExceptionally(cause);
            }
        }));
        return page.join();
    }

    @Test
    void shouldStopWhereItDiffersFromTheMembers() {
        try (ClusterRig rig = new ClusterRig(directory, 1).withCheckpoints().startAll();
            PlainClient client = new PlainClient(rig.addresses()); Standby standby = standby(rig, "standby", 100_000)) {
            client.ask(List.of(open(1), open(2)));
            ClusterRig.await("the accounts", () -> standby.host().progress().read().sequence() >= 2);
            standby.host().onLedger(ledger -> ledger.rules(RulesVersion.V2)); // as a defect would change its state
            client.ask(transfers(1, 3));
            ClusterRig.await("a fault", () -> !faults.isEmpty());
            assertFalse(standby.isOpen());
            assertTrue(faults.get(0).contains("this ledger has"), faults.get(0));
        }
    }

    @Test
    void shouldNameASettingThatDiffers() {
        try (ClusterRig rig = new ClusterRig(directory, 1).startAll(); Standby standby = standby(rig, "standby", 1)) {
            ClusterRig.await("a fault", () -> !faults.isEmpty());
            assertFalse(standby.isOpen());
            assertTrue(faults.get(0).contains("ledger.transfers is 1 here, but 100000 in the cluster"), faults.get(0));
        }
    }

    @Test
    void shouldNameASettingThatDiffersAtTheSwitchOfTheRules() {
        try (ClusterRig rig = new ClusterRig(directory, 1).logVersion(SemanticVersion.compose(1, 0, 0)).withCheckpoints().startAll();
            PlainClient client = new PlainClient(rig.addresses()); Standby standby = standby(rig, "standby", 50_000)) {
            client.ask(List.of(open(1)));
            ClusterRig.await("the account", () -> standby.host().progress().read().sequence() >= 1);
            assertEquals(List.of(), faults);
            rig.member(0).service().upgrade(RulesVersion.V3);
            client.ask(List.of(open(2)));
            ClusterRig.await("a fault", () -> !faults.isEmpty());
            assertTrue(faults.get(0).contains("ledger.transfers is 50000 here, but 100000 in the cluster"), faults.get(0));
            assertNotEquals(0, rig.member(0).host().lineage().identity());
        }
    }
}
