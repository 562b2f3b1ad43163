import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.snapshot.SnapshotChoice;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.SnapshotCatalog;
import java.nio.file.Path;
import java.util.List;

/** Embeds an engine with a journal, a history and snapshots. Opens its directory twice, and sends the same payments each time. */
public final class Embedded {
    public static void main(final String[] args) throws Exception {
        run(Path.of(args[0]));
        run(Path.of(args[0]));
    }

    private static void run(final Path directory) throws Exception {
        final LedgerContext ledger = new LedgerContext().accounts(10_000).transfers(100_000).holds(10_000).remembersAll(true);
        final JournalContext journal = new JournalContext().directory(directory).parameters(ledger.parameters()).conclude();
        final SnapshotCatalog catalog = new SnapshotCatalog(directory);
        final SnapshotChoice choice = new SnapshotChoice(catalog, ledger.parameters(), facts -> true);
        final SuanpanContext context = new SuanpanContext().ledger(ledger).commandLog(ChronicleCommandLog.open(journal))
            .history(new DiskHistory(new HistoryContext().directory(directory.resolve("history"))
                .segmentRows(HistoryContext.segmentRowsFor(ledger))))
            .state(choice::load);
        try (Snapshotter snapshotter = new Snapshotter(new SnapshotContext().atShutdown(false).freeBytes(0), catalog, ledger.parameters());
             Suanpan suanpan = Suanpan.open(context.onDrained(snapshotter::onDrained))) {
            snapshotter.start(suanpan, choice.loaded());
            System.out.println("snapshot " + (choice.loaded() != null));
            suanpan.execute(List.of(
                Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(3).ledger(156).code(4001).build()));
            System.out.println("transfer " + suanpan.execute(leg(1, 2, 9_940).toBuilder().merchantReference("7001").build()).code().text());
            System.out.println("snapshot " + snapshotter.request().get().kind());
            System.out.println("payment " + suanpan.execute(Payment.of("ORDER-1", 1, leg(1, 2, 10_000), leg(2, 3, 60))).code().text());
            suanpan.execute(Command.of(Operation.ACCOUNT_BALANCES).id(2).flags(PageFlags.DEBITS | PageFlags.CREDITS).rowLimit(10).build())
                .page().balances()
                .forEach(row -> System.out.println("balance " + (row.creditsPosted() - row.debitsPosted())));
        }
    }

    private static Command leg(final long debit, final long credit, final long amount) {
        return Command.of(Operation.TRANSFER).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1).build();
    }
}
