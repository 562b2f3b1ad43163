package io.suanpan.backoffice;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.audit.AuditReport;
import io.suanpan.backoffice.audit.ExportCheck;
import io.suanpan.backoffice.audit.JournalAudit;
import io.suanpan.backoffice.audit.JournalDump;
import io.suanpan.backoffice.audit.SnapshotState;
import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.EventReplay;
import io.suanpan.backoffice.events.SavedReplays;
import io.suanpan.backoffice.export.LineFormat;
import io.suanpan.backoffice.export.PostingExport;
import io.suanpan.backoffice.export.Selection;
import io.suanpan.backoffice.past.PastBooks;
import io.suanpan.backoffice.past.PastStates;
import io.suanpan.backoffice.past.Until;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.journal.JournalFiles;
import io.suanpan.journal.JournalProgress;
import io.suanpan.journal.JournalReader;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers of a journal with orders: a dispute overdraws its payee and is won, and an authorization runs out in closed books. */
class OrderJournalTest {
    private static final JournalProgress UNSEEN = (documents, sequence, bytes, total) -> {};

    private final AtomicLong clock = new AtomicLong(1_795_000_000_000_000_000L);
    @TempDir
    private Path data;
    private JournalFiles files;
    private List<Result> results;

    @BeforeEach
    void trade() {
        final LedgerContext ledger = new LedgerContext().accounts(10).transfers(1_000).holds(10);
        try (Suanpan node = Suanpan.open(new SuanpanContext().ledger(ledger).clock(clock::get).commandLog(ChronicleCommandLog
            .open(new JournalContext().directory(data).durability(Durability.PROCESS).parameters(ledger.parameters()))))) {
            node.execute(OrderStream.opening());
            results = node.execute(Stream.of(
                OrderCall.pay("A", List.of(new Party(1, 100)), List.of(new Party(2, 60), new Party(3, 40))).metadata(Map.of("k", "v")),
                OrderCall.dispute("A", "D").fee(15, 6), OrderCall.winDispute("A", "D"), OrderCall.pay("B", 1, 2, 50).authorize(1),
                OrderCall.capture("B", "C").amount(20).notFinal()).map(call -> call.scope("shop").build()).toList());
            node.execute(Act.RESTORED.command());
            clock.addAndGet(2_000_000_000L);
            node.openBooks();
            node.execute(OrderCall.cancel("B").scope("shop").build());
        }
        files = JournalFiles.of(data);
    }

    @Test
    void shouldNameTheOrderInEachLineOfAStatement() throws IOException {
        final Path file = data.resolve("statement.csv");
        try (OutputStream out = Files.newOutputStream(file)) {
            new PostingExport(Selection.ofTime(0, Long.MAX_VALUE), Set.of(2L), UNSEEN).run(files, LineFormat.CSV, out);
        }

        assertNull(new ExportCheck().run(List.of(file)).fault());
        assertEquals("""
            transfer|credit|60|shop|A||pay_order
            refund|debit|60|shop|A|D|dispute_order
            transfer|debit|9|shop|A|D|dispute_order
            refund|credit|60|shop|A|D|close_dispute
            hold|credit|50|shop|B||pay_order
            capture|credit|20|shop|B|C|capture_order
            expiry|credit|30|shop|B||
            reverse|debit|20|shop|B||cancel_order
            """, Files.readAllLines(file).stream().skip(1).filter(line -> !line.startsWith("#")).map(line -> line.split(",", -1))
            .map(cells -> Stream.of("kind", "side", "amount", "scope", "order_number", "step_number", "order_call")
                .map(name -> cells[PostingExport.COLUMNS.indexOf(name)]).collect(Collectors.joining("|", "", "\n")))
            .collect(Collectors.joining()));
    }

    @Test
    void shouldGiveTheSameStatesFromTheBeginningAndFromEachKindOfSnapshot() throws IOException {
        final EventReplay replay = EventReplay.fromBeginning(files);
        assertEquals("shop A paid, shop A disputed, shop A paid, shop B authorized, shop B authorized",
            states(replay, results.get(0).sequence()));
        final SavedReplays saved = new SavedReplays(data);
        saved.write(replay);

        final PastStates past = new PastStates(files, new SnapshotCatalog(data));
        for (final EventReplay each : List.of(replay, EventReplay.open(past, saved, any -> true),
            EventReplay.open(past, null, any -> true))) {
            assertEquals("shop B paid, shop B cancelled", states(each, Long.MAX_VALUE));
        }
    }

    @Test
    void shouldPassTheAuditAndTheTrialOfRules() throws IOException {
        final EventReplay replay = EventReplay.fromBeginning(files);
        final SnapshotCatalog catalog = new SnapshotCatalog(data);
        states(replay, Long.MAX_VALUE);
        new SavedReplays(data).write(replay);

        final AuditReport audit = new JournalAudit(files, null, new SnapshotState(catalog, catalog.list().get(0).file(), files), UNSEEN)
            .run();
        assertNull(audit.finding());
        assertEquals(12, audit.postings());
    }

    @Test
    void shouldShowAnOrderAsItWasInsideABatch() {
        final Result dispute = results.get(1);
        try (PastBooks past = PastBooks.open(new SuanpanContext(), LedgerContext::of, files, new SnapshotCatalog(data),
            Until.sequence(dispute.sequence()), UNSEEN)) {
            final CompletableFuture<List<Result>> answer = new CompletableFuture<>();
            past.submit(OrderStream.frames(List.of(OrderCall.read("A").scope("shop").build())), new ResultHandler() {
                @Override
                public void onResults(final ResultBatch answered) {
                    answer.complete(answered.toList());
                }

                @Override
                public void onUnknown(final Throwable cause) {
                    answer.completeExceptionally(cause);
                }
            });
            final OrderRecord order = answer.join().get(0).order();

            assertEquals(List.of(OrderState.DISPUTED, Map.of("k", "v"), 2),
                List.of(order.state(), order.metadata(), order.payees().size()));
        }
    }

    @Test
    void shouldDumpACallWithItsExtensions() throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        assertNull(new JournalDump(results.get(0).sequence(), results.get(1).sequence(), out).run(files));

        requireParts(out.toString(StandardCharsets.UTF_8), "'scope':'shop'", "'metadata':{'k':'v'}", "{'account':3,'amount':40}",
            "'order_number':'A'", "'number':'D'", "'fee':15");
    }

    @Test
    @Tag(Campaign.LONG)
    void shouldBeReadByTheExampleInPython() throws IOException, InterruptedException {
        final Process python = new ProcessBuilder(Programs.require("python3"), "../../examples/journal-reader/read_journal.py",
            files.list().get(0).path().toString()).redirectErrorStream(true).start();
        final String lines = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertEquals(0, python.waitFor(), lines);
        requireParts(lines, "'payer': 1, 'payee': 2, 'amount': 50, 'scope': 'shop', 'timeout_s': 1", "'scope': 'shop', 'fee': 15",
            "'of_sequence': " + results.get(1).sequence() + ", 'step_number': 'D'", "'payee': 3, 'amount': 40", "'order_number': 'B'");
    }

    private static void requireParts(final String text, final String... parts) {
        Stream.of(parts).forEach(part -> assertTrue(text.contains(part.replace('\'', '"')), () -> part + " is not in " + text));
    }

    /** Replays the entries that begin up to a sequence. */
    private String states(final EventReplay replay, final long upTo) {
        final List<BookEvent> events = new ArrayList<>();
        try (JournalReader reader = JournalReader.open(files, replay.ledger().sequence() + 1, upTo)) {
            while (reader.next()) {
                events.addAll(replay.apply(reader.entry()));
            }
        }
        return events.stream().map(BookEvent::order).filter(Objects::nonNull)
            .map(order -> order.scope() + ' ' + order.number() + ' ' + order.record().state().text()).collect(Collectors.joining(", "));
    }
}
