package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.process.Release;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Standalone nodes of format 2 and later open as they are. */
class FormatTwoTest {
    private static final String JOURNAL = "--data @data --archive @archive";
    private static final long NEW_ACCOUNT = 9_000_000_000L;

    @TempDir
    private Path home;

    @ParameterizedTest
    @MethodSource(Release.WITHOUT_MIGRATION)
    void shouldKnowPaymentsAndReferencesThatOnlyTheHistoryHas(final Release release) throws Exception {
        final ReleasedData data = ReleasedData.unpack(release.commit(), "standalone", home);
        if (release.commit().equals(ReleasedData.FORMAT_2)) { // later books can have wrong hashes, see WrongHashesTest
            assertTrue(data.run(1, "migrate --data @data --to @new").contains("needs no migration"));
            assertFalse(data.path("new").toFile().exists());
        }
        try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
            assertEquals(RulesVersion.NEWEST, node.engine().status().ledger().rules());
            assertTrue(node.history().durable() - node.snapshot().transfers() > data.lines("retries.ndjson").size());
            final Map<String, String> order = data.lines("retries.ndjson").stream().map(FlatJson::of)
                .filter(command -> command.containsKey("reference") && command.containsKey("id")).findFirst().orElseThrow();
            assertEquals(order.get("id"), Long.toString(node.history().references().find(order.get("reference"), 1).get(0).lo()));
            data.books(node).requireWhole();
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
        ReleasedJournal.requireExports(data, JOURNAL);
        ReleasedJournal.requireResults(data, new JournalFiles(data.path("data"), List.of(data.path("archive")), 0));
    }

    static List<Release> withRestartPoints() {
        return Release.all().stream().filter(release -> release.format() >= 5).toList();
    }

    @ParameterizedTest
    @MethodSource("withRestartPoints")
    void shouldStartFromARestartPoint(final Release release) throws Exception {
        final ReleasedData data = ReleasedData.unpack(release.commit(), "killed", home);
        try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
            assertEquals(List.of(), node.refusedSnapshots());
            assertTrue(node.snapshot().sequence() > 1_000_000);
            data.books(node).requireWhole();
        }
    }

    @Test
    void shouldFindOldAndNewReferencesTogetherAfterTheSwitch() throws Exception {
        final ReleasedData data = ReleasedData.unpack(ReleasedData.FORMAT_2, "standalone", home);
        final Map<String, String> old = data.lines("retries.ndjson").stream().map(FlatJson::of)
            .filter(command -> command.containsKey("reference")).findFirst().orElseThrow();
        final String number = old.get("reference");
        final List<Id128> ids = new ArrayList<>();
        for (int start = 0; start < 3; start++) { // from the snapshot of the release twice, then from one after the switch
            try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
                if (start == 0) {
                    ids.addAll(node.history().references().find(number, 100));
                    node.engine().execute(LongStream.of(NEW_ACCOUNT, NEW_ACCOUNT + 1)
                        .mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
                }
                final Command leg = Command.of(Operation.TRANSFER).debitAccountId(NEW_ACCOUNT).creditAccountId(NEW_ACCOUNT + 1).amount(1)
                    .ledger(156).code(1).build();
                final Command own = leg.toBuilder().id(NEW_ACCOUNT + start).merchantReference(number).build();
                assertEquals(ResultCode.OK, node.engine().execute(own).code());
                ids.add(own.id());
                if (start == 1) {
                    final Payment payment = Payment.of(number, 1, leg, leg);
                    assertEquals(ResultCode.OK, node.engine().execute(payment).code());
                    ids.addAll(List.of(payment.id(), LegIds.leg(payment.id(), 2)));
                    assertEquals(SnapshotOutcome.Kind.TAKEN, node.snapshotter().request().get().kind());
                }
                assertEquals(Id128.of(Long.parseLong(old.get("id"))), ids.get(0));
                assertEquals(ids, node.history().references().find(number, 100));
                for (final Id128 id : ids) {
                    final Result found = node.engine().execute(Command.of(Operation.LOOKUP_TRANSFER).id(id).build());
                    assertEquals(number, node.history().references().of(found.transfer().timestamp()));
                }
            }
        }
    }

    @ParameterizedTest
    @MethodSource(Release.WITHOUT_MIGRATION)
    void shouldGiveALedgerAHistoryWithWhatItHadForgotten(final Release release) throws Exception {
        final ReleasedData data = ReleasedData.unpack(release.commit(), "aging", home);
        new EngineOpening(NodeSettings.defaults()).keptIn(data.path("data"), Durability.PROCESS).archives(List.of(data.path("archive")))
            .open().close();
        try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
            data.books(node).requireResults(data.lines("retries.ndjson"), "exists");
            data.books(node).requireAccounts();
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
    }

    @ParameterizedTest
    @MethodSource(Release.WITHOUT_MIGRATION)
    void shouldOpenANodeWithoutAHistory(final Release release) throws Exception {
        final ReleasedData data = ReleasedData.unpack(release.commit(), "aging", home);
        for (final boolean genesis : new boolean[] {false, true}) {
            try (NodeEngine node = data.opening("data").archives(List.of(data.path("archive"))).fromGenesis(genesis).open()) {
                assertEquals(genesis, node.snapshot() == null);
                assertEquals(List.of(), node.refusedSnapshots());
                data.books(node).requireAccounts();
            }
        }
        ReleasedJournal.requireAudit(data, JOURNAL);
        ReleasedJournal.requireResults(data, new JournalFiles(data.path("data"), List.of(data.path("archive")), 0));
    }
}
