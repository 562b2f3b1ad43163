package io.suanpan.node.serve;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.ActJournal;
import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.access.Role;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.settings.SettingsException;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A restore lets nobody in whom the lost node has kept out, and gives no key the records of another. */
class RestoredKeysTest {
    private static final String SETTINGS = """
        ledger { accounts = 100, transfers = 1000, holds = 100 }, history.filter-bytes = 16 MiB, snapshot.free-bytes = 0
        journal { block-bytes = 4 MiB, ring-bytes = 5 MiB, roll-bytes = 64 KiB, touch-bytes = 256 KiB }
        """;
    private static final String RESTORE = "restore --config @conf --from @backup --data @restored";

    @TempDir
    private Path home;
    private ReleasedData files;
    private KeyFile file;

    @BeforeEach
    void begin() throws IOException {
        files = new ReleasedData(home);
        file = new KeyFile(home.resolve("data/keys"));
        Files.writeString(home.resolve("conf"), SETTINGS);
    }

    private Keys start(final String data) throws IOException {
        return StartKeys.read(NodeSettings.parse(SETTINGS), home.resolve(data));
    }

    /** Journals the keys as a node does, and then enough to close that file of the journal. */
    private void serve() throws IOException {
        try (NodeEngine node = new EngineOpening(NodeSettings.parse(SETTINGS)).keptIn(home.resolve("data"), Durability.PROCESS).open()) {
            new ActJournal(node.engine()::submit).addChangesOf(start("data"));
            fillJournal(node);
        }
    }

    private static void fillJournal(final NodeEngine node) {
        for (int i = 0; i < 2_000; i++) {
            node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(1).code(1).build());
        }
    }

    private void backUp() throws IOException {
        serve();
        files.run(0, "backup --config @conf --data @data --to @backup");
    }

    private void restoreWithArchive(final boolean inTwoSteps) throws IOException {
        serve();
        files.run(0, "journal archive --all-closed --keep --data @data --to @archive");
        files.run(0, RESTORE + (inTwoSteps ? "" : " --archive @archive"));
        if (inTwoSteps) {
            files.run(0, "restore replay --config @conf --data @restored --archive @archive");
        }
    }

    private void requireNoStart() {
        assertTrue(assertThrows(SettingsException.class, () -> start("restored")).getMessage().contains("has had keys"));
    }

    private int numberOfNewKey() throws IOException {
        final String key = NodeSettings.parse(SETTINGS).keys(home.resolve("restored")).create("new", Role.READ);
        final Keys keys = start("restored");
        assertNull(keys.find(key).fault());
        return keys.find(key).number();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRepeatRevocationsAndReuseNoNumber(final boolean inTwoSteps) throws IOException {
        final String kept = file.create("kept", Role.OPERATE);
        final String leaked = file.create("leaked", Role.TRANSACT);
        backUp();
        file.revoke("leaked");
        file.create("later", Role.TRANSACT);
        restoreWithArchive(inTwoSteps);

        assertNull(start("restored").find(kept).fault());
        assertEquals(Refusal.KEY_REVOKED, start("restored").find(leaked).fault());
        assertEquals(4, numberOfNewKey());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldNeedKeysThatCameAfterTheBackup(final boolean inTwoSteps) throws IOException {
        backUp();
        file.create("later", Role.OPERATE);
        restoreWithArchive(inTwoSteps);

        requireNoStart();
        assertEquals(2, numberOfNewKey());
    }

    /** The backup of a cluster has no journal before its snapshot either, and no file of keys. */
    @Test
    void shouldKnowTheKeysOfPostingsThatOnlyTheSnapshotHas() throws Exception {
        try (NodeEngine node = new EngineOpening(NodeSettings.parse(SETTINGS)).keptIn(home.resolve("data"), Durability.PROCESS)
            .takingSnapshots().open()) {
            List.of(1, 2).forEach(id -> node.engine().execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1).build()));
            final CommandBatch batch = CommandBatch.onHeap(1);
            Command.of(Operation.TRANSFER).id(1).debitAccountId(1).creditAccountId(2).amount(1).ledger(1).code(1).build().encode(batch);
            Signatures.sign(batch.buffer(), 0, 7);
            assertEquals(Submission.ACCEPTED, node.engine().submit(batch, new ResultHandler() {
                @Override
                public void onResults(final ResultBatch results) {}

                @Override
                public void onUnknown(final Throwable cause) {}
            }));
            fillJournal(node);
            node.snapshotter().request().get();
        }
        files.run(0, "journal archive --data @data --to @archive");
        assertTrue(JournalFiles.of(home.resolve("data")).list().get(0).firstSequence() > 10);
        files.run(0, "backup --config @conf --data @data --to @backup");
        files.run(0, RESTORE);

        requireNoStart();
        assertEquals(8, numberOfNewKey());
    }

    @Test
    void shouldNeedKeysThatTheBackupLacksAndRefuseAnotherWithTheirNumber() throws IOException {
        file.create("first", Role.OPERATE);
        serve();
        Files.delete(file.path());
        files.run(0, "backup --config @conf --data @data --to @backup");
        assertThrows(SettingsException.class, () -> start("backup"), "a backup is a data directory");
        files.run(0, RESTORE);
        requireNoStart();

        final KeyFile elsewhere = new KeyFile(home.resolve("secrets/keys"));
        final String other = elsewhere.create("other", Role.OPERATE);
        Files.writeString(home.resolve("restored/keys"), Files.readString(elsewhere.path()).replace("operate 2", "operate 3"));
        assertEquals(Refusal.KEY_UNKNOWN, start("restored").find(other).fault(), "it was created later");
        assertNull(start("restored").name(1));
    }
}
