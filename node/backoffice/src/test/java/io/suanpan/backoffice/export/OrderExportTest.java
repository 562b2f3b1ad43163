package io.suanpan.backoffice.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.suanpan.backoffice.audit.ExportCheck;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Statement of a merchant whose payments have fees and legs. */
class OrderExportTest {
    private static final long MERCHANT = 2;

    @TempDir
    private Path home;

    @Test
    void shouldShowEachLegWithItsPayment() throws IOException {
        final LedgerContext ledger = new LedgerContext().accounts(3).transfers(100).holds(1);
        try (Suanpan node = Suanpan.open(new SuanpanContext().ledger(ledger).commandLog(ChronicleCommandLog.open(
            new JournalContext().directory(home.resolve("data")).durability(Durability.PROCESS).parameters(ledger.parameters()))))) {
            Stream.of(1, 2, 3).forEach(id -> send(node, Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(1).code(1)));
            send(node, Names.ofTransferCode(2).withName("Fees").command().toBuilder());
            send(node, Command.of(Operation.SET_RULE).rule("=std").fees(List.of(Fee.to(3, 2).withRatePpm(6_000))));
            send(node, move(Operation.PAY, 9).rule("=std").flags(TransferFlags.DRY_RUN));
            send(node, move(Operation.PAY, 10).rule("=std").merchantReference("A"));
            send(node, Command.of(Operation.REFUND).id(11).reference(Id128.of(10)).amount(5_000).flags(TransferFlags.PROPORTIONAL));
            send(node, Command.of(Operation.REVERSE).id(12).reference(Id128.of(10)).merchantReference("B"));
            send(node, move(Operation.HOLD, 13).merchantReference("C"));
            send(node, Command.of(Operation.CAPTURE).id(14).reference(Id128.of(13)).amount(5_000).rule("=std"));
            send(node, move(Operation.TRANSFER, 15).flags(TransferFlags.LINKED),
                move(Operation.TRANSFER, 15).id(LegIds.leg(Id128.of(15), 2)).amount(1));
        }
        assertEquals("""
            10|transfer|credit|10000|A||'=std|1
            10|transfer|debit|60|A|Fees||0
            11|refund|credit|30||Fees||0
            11|refund|debit|5000||||0
            12|reverse|credit|30|B|Fees||0
            12|reverse|debit|5000|B|||0
            13|hold|credit|10000|C|||0
            14|capture|credit|5000|C||'=std|1
            14|transfer|debit|30|C|Fees||0
            15|transfer|credit|10000||||0
            15|transfer|credit|1||||0
            """, statement("payment_id", "kind", "side", "amount", "reference", "code_name", "rule", "rule_version"));
    }

    private String statement(final String... columns) throws IOException {
        final Path file = home.resolve("statement.csv");
        try (OutputStream out = Files.newOutputStream(file)) {
            new PostingExport(Selection.ofTime(0, Long.MAX_VALUE), Set.of(MERCHANT), (documents, sequence, bytes, total) -> {})
                .run(JournalFiles.of(home.resolve("data")), LineFormat.CSV, out);
        }
        assertNull(new ExportCheck().run(List.of(file)).fault());
        return ExportedLine.read(Files.readString(file), LineFormat.CSV).stream().filter(line -> line.kind().isEmpty())
            .map(line -> Stream.of(columns).map(line::text).collect(Collectors.joining("|", "", "\n"))).collect(Collectors.joining());
    }

    private static void send(final Suanpan node, final CommandBuilder... batch) {
        node.execute(Stream.of(batch).map(CommandBuilder::build).toList()).forEach(result -> assertEquals(ResultCode.OK, result.code()));
    }

    private static CommandBuilder move(final Operation operation, final long id) {
        return Command.of(operation).id(id).debitAccountId(1).creditAccountId(MERCHANT).amount(10_000).ledger(1).code(1);
    }
}
