package io.suanpan.node.cli.books;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.PostingExport;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.JournalFiles;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.exec.Script;
import io.suanpan.node.exec.ScriptClock;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Exports shown in docs/operate/export-and-audit.md, compared with real output character by character. */
class DocumentedExportTest {
    private static final Path DOCS = Path.of("..", "docs");

    @TempDir
    private Path directory;

    @BeforeEach
    void runTheExample() throws Exception {
        final Path config = directory.resolve("small.conf");
        Files.writeString(config,
            "ledger { accounts = 100, transfers = 1000, holds = 100, groups = 16, velocities = 100 }\n");
        final ScriptClock clock = new ScriptClock();
        try (NodeEngine node = new EngineOpening(NodeSettings.read(config)).clock(clock)
            .keptIn(directory.resolve("data"), Durability.PROCESS).open();
            InputStream script = Files.newInputStream(DOCS.resolve("examples").resolve("end-of-day.ndjson"))) {
            new Script(node.engine()::submit, clock, script, OutputStream.nullOutputStream()).run();
        }
    }

    @Test
    void shouldShowTheExportOfABookDate() throws IOException {
        final int date = (int) LocalDate.parse("2026-11-24").toEpochDay();
        assertShown(export(Selection.ofBookDate(date), Set.of(40_010_001L), LineFormat.CSV));
    }

    @Test
    void shouldShowAStatement() throws IOException {
        assertShown(export(Selection.ofTime(1_795_536_000_000_000_000L, Long.MAX_VALUE), Set.of(40_010_001L), LineFormat.NDJSON));
    }

    private String export(final Selection selection, final Set<Long> accounts, final LineFormat format) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        new PostingExport(selection, accounts, (documents, sequence, bytes, totalBytes) -> {})
            .run(JournalFiles.of(directory.resolve("data")), format, out);
        return out.toString(UTF_8).replace("\r\n", "\n");
    }

    private static void assertShown(final String output) throws IOException {
        assertTrue(Files.readString(DOCS.resolve("operate/export-and-audit.md")).contains(output), output);
    }
}
