package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.backoffice.Shoppers;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.JournalFiles;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.standalone.EmbeddedNode;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Embedded node with small journal files, and random orders for it. */
final class TestBooks implements AutoCloseable {
    static final String SETTINGS = """
        node { durability = process, entry-commands = 512, page-rows = 8192, ring-commands = 32768, warn-free-bytes = 0, reserve-free-bytes = 0 }
        journal { block-bytes = 4 MiB, roll-bytes = 64 KiB, touch-bytes = 64 KiB }
        snapshot { free-bytes = 0, keep = 2, every = 0 s, at-day-cut = false, at-shutdown = false }
        ledger { accounts = 100, transfers = 20000, holds = 2000, groups = 16, closings = 100, velocities = 10 }
        history.filter-bytes = 16 MiB
        """;

    final Path data;

    private final String settings;
    private final OrderStream orders = new OrderStream(Seeds.next(TestBooks.class)).confirming();

    private EmbeddedNode node;

    /** Opens new books with the accounts of the random orders. */
    TestBooks(final Path data, final String more) {
        this.data = data;
        settings = SETTINGS + more;
        open();
        run(OrderStream.opening().toArray(Command[]::new));
    }

    void open() {
        node = EmbeddedNode.open(data, settings);
    }

    /** Sends random orders. Their holds do not expire, so the books stand still between two runs of a feed. */
    void order(final int batches) {
        for (int i = 0; i < batches; i++) {
            orders.onResults(node.engine().execute(orders.batch(RulesVersion.NEWEST).stream()
                .map(command -> command.operation() == Operation.HOLD ? command.toBuilder().timeoutS(0).build() : command).toList()));
        }
    }

    /** Sends random calls on orders. */
    void shop(final int batches) {
        final Shoppers shoppers = new Shoppers(Seeds.next(TestBooks.class), 0);
        run(Shoppers.rule());
        for (int i = 0; i < batches; i++) {
            shoppers.onResults(node.engine().execute(shoppers.batch()));
        }
    }

    Result send(final Command command) {
        return node.engine().execute(command);
    }

    /** Pays enough to fill some journal files. */
    void fill(final int files) {
        final int before = JournalFiles.of(data).list().size();
        final Path newest = JournalFiles.of(data).list().get(before - 1).path();
        while (JournalFiles.of(data).list().stream().filter(file -> file.path().compareTo(newest) > 0).count() < files) {
            node.engine().execute(Stream.generate(() -> Command.of(Operation.TRANSFER).id(Id128.of(UUID.randomUUID())).debitAccountId(1)
                .creditAccountId(2).amount(1).ledger(ledger()).code(1).userData128(Id128.of(UUID.randomUUID())).build()).limit(200)
                .toList());
        }
    }

    static int ledger() {
        return OrderStream.opening().get(0).ledger();
    }

    /** Runs commands that must succeed. */
    List<Result> run(final Command... commands) {
        final List<Result> results = node.engine().execute(List.of(commands));
        results.forEach(result -> assertEquals(ResultCode.OK, result.code()));
        return results;
    }

    long sequence() {
        return node.engine().status().sequence();
    }

    void snapshot() {
        assertEquals(SnapshotOutcome.Kind.TAKEN, node.snapshot().join().kind());
    }

    /** Lines that the manual's consumer must print. */
    List<String> balances() {
        return LongStream.rangeClosed(1, OrderStream.ACCOUNTS)
            .mapToObj(id -> run(Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).get(0).account().balances())
            .filter(account -> account.version() > 0).map(TestBooks::line).toList();
    }

    static String line(final Balances account) {
        return Events.line(account.accountId(), account.version(), account.debitsPending(), account.debitsPosted(),
            account.creditsPending(),
            account.creditsPosted());
    }

    @Override
    public void close() {
        node.close();
    }
}
