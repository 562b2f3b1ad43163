package io.suanpan.backoffice.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.audit.ExportCheck;
import io.suanpan.backoffice.sheet.SheetCells;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.model.Stamped;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputLimits;
import io.suanpan.journal.JournalFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Names in exports: as they were at each posting, and always as text. */
class NamedExportTest {
    @TempDir
    private Path home;

    @BeforeEach
    void writeJournal() {
        final List<Command> commands = List.of(open(1), open(2), transfer(1), Names.ofLedger(156).withName("人民币").command(),
            Names.ofTransferCode(2).withName("Fees").command(), Names.ofAccountCode(2).withName("Assets").command(),
            Names.ofAccount(1).withName("=1+1").command(), Names.ofAccount(1).withOwner("\"Li\", <b>").command(),
            Names.ofAccount(2).withName(" @x").command(), Names.ofAccount(2).withOwner("'t Hooft").command(), transfer(2),
            Names.ofTransferCode(2).withName("-2").command(), Names.ofAccount(1).withOwner("").command(), transfer(3));
        try (WrittenJournal journal = new WrittenJournal(home.resolve("data"), new LedgerContext().accounts(4).transfers(8).holds(1))) {
            journal.write(IntStream.range(0, commands.size()).mapToObj(i -> new Stamped(commands.get(i), i + 1, i + 1)).toList());
        }
    }

    @Test
    void shouldKeepNamesTextInCsv() throws IOException {
        assertEquals(List.of(",,,,,,", ",人民币,Fees,'=1+1,\"\"\"Li\"\", <b>\",' @x,''t Hooft", ",人民币,'-2,'=1+1,,' @x,''t Hooft"),
            export(LineFormat.CSV).stream().skip(1).limit(3).map(line -> line.split(",", 22)[21].replaceFirst(",\\d,,0,,,,,,,0,0$", ""))
                .toList());
    }

    @Test
    void shouldHaveTheExactNamesInJson() throws IOException {
        final String line = export(LineFormat.NDJSON).get(1);
        assertEquals("\"reference\":null,\"ledger_name\":\"\\u4eba\\u6c11\\u5e01\",\"code_name\":\"Fees\",\"account_name\":\"=1+1\","
            + "\"account_owner\":\"\\\"Li\\\", <b>\",\"counter_account_name\":\" @x\",\"counter_account_owner\":\"'t Hooft\","
            + "\"payment_id\":\"2\",\"rule\":null,\"rule_version\":0,"
            + "\"scope\":null,\"order_number\":null,\"step_number\":null,\"order_call\":null,\"order_step\":null,\"order_role\":null,"
            + "\"unconfirmed\":0,\"unconfirmed_change\":0}",
            line.substring(line.indexOf("\"reference\":")));
    }

    @Test
    void shouldHaveTheExactNamesInTablesForPeople() throws IOException {
        final List<String> names = List.of("人民币", "Fees", "=1+1", "\"Li\", <b>", " @x", "'t Hooft");
        final List<List<String>> book = SheetCells.xlsx(write(LineFormat.XLSX), 1);
        assertTrue(book.get(2).containsAll(names), book::toString);
        assertEquals(List.of("#footer book_date= complete=false postings=3 lines=3 last_sequence=14"), book.get(book.size() - 1));
        final String csv = Files.readString(write(LineFormat.SPREADSHEET));
        assertTrue(csv.startsWith("\uFEFFsequence,") && csv.contains(",人民币,Fees,\"\t=1+1\t\",") && csv.contains("#footer"), csv);
    }

    @Test
    void shouldRefuseAnExportWithAnEndlessLine() throws IOException {
        final Path file = Files.writeString(home.resolve("long"), "x".repeat(InputLimits.LINE_CHARACTERS + 1));
        assertEquals(file + ": line 1: " + InputLimits.LINE_TOO_LONG,
            assertThrows(BadInputException.class, () -> new ExportCheck().run(List.of(file))).getMessage());
    }

    private List<String> export(final LineFormat format) throws IOException {
        final Path file = write(format);
        assertNull(new ExportCheck().run(List.of(file)).fault());
        return Files.readAllLines(file);
    }

    private Path write(final LineFormat format) throws IOException {
        final Path file = home.resolve("export");
        try (OutputStream out = Files.newOutputStream(file)) {
            new PostingExport(Selection.ofBookDate(0), Set.of(1L), (documents, sequence, bytes, total) -> {})
                .run(JournalFiles.of(home.resolve("data")), format, out);
        }
        return file;
    }

    private static Command open(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(2).build();
    }

    private static Command transfer(final long id) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(5).ledger(156).code(2).build();
    }
}
