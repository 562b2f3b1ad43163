import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Entry;
import io.suanpan.engine.command.EntryIds;
import io.suanpan.engine.command.EntryResult;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.ledger.IdTime;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.journal.ChronicleCommandLog;
import io.suanpan.journal.JournalContext;
import io.suanpan.node.reconcile.OrderNumber;
import io.suanpan.snapshot.SnapshotContext;
import io.suanpan.snapshot.SnapshotLoader;
import io.suanpan.snapshot.Snapshotter;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.snapshot.file.SnapshotFile;
import io.suanpan.snapshot.format.SnapshotFacts;
import java.nio.file.Path;
import java.util.List;

/** Embeds an engine with a journal and snapshots. Opens its directory twice, and sends the same payments each time. */
public final class Embedded {
    private static final Id128 ORDER = OrderNumber.hash("ORDER-1");

    private SnapshotFacts loaded;
    private long replayed;

    public static void main(final String[] args) throws Exception {
        new Embedded().run(Path.of(args[0]));
        new Embedded().run(Path.of(args[0]));
    }

    private void run(final Path directory) throws Exception {
        final LedgerContext ledger = new LedgerContext().accounts(10_000).transfers(100_000).holds(10_000)
            .history(1_000).idTime(IdTime.NONE);
        final JournalContext journal = new JournalContext().directory(directory).parameters(ledger.parameters())
            .ringBytes(4 << 20).conclude();
        final SnapshotCatalog catalog = new SnapshotCatalog(directory);
        final SuanpanContext context = new SuanpanContext().ledger(ledger).commandLog(ChronicleCommandLog.open(journal))
            .replayProgress(sequence -> replayed = sequence)
            .state(empty -> {
                final List<CatalogEntry> snapshots = catalog.list();
                if (!snapshots.isEmpty()) {
                    try (SnapshotFile file = SnapshotFile.open(snapshots.get(0).file())) {
                        loaded = SnapshotLoader.load(file, empty, ledger.parameters());
                    }
                }
            });
        try (Snapshotter snapshotter = new Snapshotter(new SnapshotContext().atShutdown(false).freeBytes(0), catalog, ledger.parameters());
             Suanpan suanpan = Suanpan.open(context.onDrained(snapshotter::onDrained))) {
            snapshotter.start(suanpan, loaded);
            System.out.println("snapshot " + (loaded != null) + ", replayed " + (replayed > 0));
            suanpan.execute(List.of(
                Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).flags(AccountFlags.HISTORY).build(),
                Command.of(Operation.OPEN_ACCOUNT).id(3).ledger(156).code(4001).build()));
            System.out.println("transfer " + suanpan.execute(Command.of(Operation.TRANSFER).id(7).debitAccountId(1).creditAccountId(2)
                .amount(9_940).ledger(156).code(1).build()).code().text());
            System.out.println("snapshot " + snapshotter.request().get().kind());
            pay(suanpan);
        }
    }

    private static void pay(final Suanpan suanpan) {
        final EntryResult paid = suanpan.execute(Entry.of(ORDER, leg(1, 2, 10_000), leg(2, 3, 60)));
        System.out.println("entry " + paid.code().text() + ", broken leg " + paid.brokenLeg());
        final EntryResult failed = suanpan.execute(Entry.of(Id128.of(8), leg(1, 2, 500), leg(2, 99, 5)));
        System.out.println("entry with an unknown account is applied: " + (failed.brokenLeg() == 0));
        final Id128 fee = EntryIds.leg(ORDER, 2);
        System.out.println("fee " + fee.hi() + " " + fee.lo() + ": "
            + suanpan.execute(Command.of(Operation.LOOKUP_TRANSFER).id(fee).build()).transfer().amount());
        suanpan.execute(Command.of(Operation.ACCOUNT_BALANCES).id(2).flags(PageFlags.DEBITS | PageFlags.CREDITS).rowLimit(10).build())
            .page().balances()
            .forEach(row -> System.out.println("balance " + (row.balances().creditsPosted() - row.balances().debitsPosted())));
    }

    private static Command leg(final long debit, final long credit, final long amount) {
        return Command.of(Operation.TRANSFER).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1).build();
    }
}
