package io.suanpan.backoffice.day;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.Shoppers;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.engine.past.PostingScan;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.tcp.TcpContext;
import io.suanpan.tcp.TcpDoor;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Postings in bulk, from a node with few records in memory, and their cache. */
class DayPostingsTest {
    private static final LocalDate DAY = LocalDate.of(2020, 1, 6);
    private static final int LEDGER = 156;

    private final MapHistory history = new MapHistory();
    private Suanpan engine;
    private TcpDoor port;
    private SuanpanClient client;
    private Books books;
    @TempDir
    private Path cache;

    @BeforeEach
    void open() throws IOException {
        final SuanpanContext context = new SuanpanContext().history(history).ledger(new LedgerContext().accounts(100).holds(1_000));
        MapHistory.configure(context.ledger(), 300);
        engine = Suanpan.open(context);
        port = new TcpDoor(new TcpContext().port(0), new Node(engine, Durability.MEMORY));
        port.open();
        client = SuanpanClient.connect("127.0.0.1:" + port.port());
        books = new Books(client.within(Duration.ofMinutes(1)));
        engine.execute(OrderStream.opening());
        engine.execute(Shoppers.rule());
        cut(0);
    }

    @AfterEach
    void close() {
        client.close();
        port.close();
        engine.close();
    }

    @Test
    void shouldHaveTheRowsOfAllStatementsWithTheirOrders() throws IOException {
        final Shoppers shoppers = new Shoppers(Seeds.next(getClass()), 0);
        final Map<Long, OrderName> calls = new HashMap<>();
        for (int i = 0; i < 600; i++) {
            final List<Command> batch = i == 0 ? shoppers.tour() : shoppers.batch();
            final List<Result> results = engine.execute(batch);
            shoppers.onResults(results);
            IntStream.range(0, batch.size()).filter(n -> batch.get(n).order() != null && results.get(n).code() == ResultCode.OK)
                .forEach(n -> calls.put(results.get(n).sequence(), batch.get(n).order().name()));
            if (i % 200 == 199) {
                cut(2 * (i / 200 + 1));
            }
        }
        final Set<PostingRole> roles = EnumSet.noneOf(PostingRole.class);
        for (final LocalDate date : DAY.datesUntil(DAY.plusDays(7)).toList()) {
            for (final long account : List.of(1L, 4L, 6L)) {
                assertEquals(books.read(Statement.of(account)).rows().stream().filter(row -> date.equals(row.bookDate()))
                    .peek(row -> roles.add(Codes.role(row))).map(row -> text(row, row.step() == null ? null : calls.get(row.sequence())))
                    .toList(),
                    rows(DayPostings.range(books, date, date), account));
            }
        }
        assertTrue(roles.containsAll(EnumSet.range(PostingRole.NONE, PostingRole.DISPUTE_FEE)), roles::toString);
        final List<String> singly = new ArrayList<>();
        for (long record = 2; record <= 150; record++) { // a fee can be in another page than its capture
            singly.addAll(rows(new DayPostings.Range(record, record, 0, 0), 6));
        }
        assertEquals(rows(new DayPostings.Range(2, 150, 0, 0), 6), singly);
    }

    private void writeAsRelease06(final List<byte[]> pages) throws IOException {
        try (CheckedOutputStream checked = new CheckedOutputStream(Files.newOutputStream(cache.resolve("0000000000000000.postings")),
            new CRC32C())) {
            final DataOutputStream out = new DataOutputStream(checked);
            for (final byte[] page : pages) {
                out.writeInt(page.length);
                out.write(page);
            }
            out.writeInt(0);
            out.writeLong(checked.getChecksum().getValue());
        }
    }

    @Test
    void shouldKeepAPartWhileItIsThatOfTheLedger() throws IOException {
        IntStream.range(0, DayPostings.PART / 100 + 10).forEach(batch -> engine.execute(
            IntStream.range(0, 20).mapToObj(i -> OrderCall.pay(batch + "-" + i, 1, 4, 1_000).rule("shop").build()).toList()));
        cut(1);
        final DayPostings.Range day = DayPostings.range(books, DAY, DAY);
        final List<String> right = rows(day, 7);
        final PartFiles files = new PartFiles(cache, 0);
        final List<byte[]> pages = new ArrayList<>(files.read(0));
        final long reads = history.reads();
        assertEquals(right, rows(day, 7));
        assertTrue(history.reads() - reads < PostingScan.PAGE, "the node has read the part again");

        try (Stream<Path> all = Files.list(cache);
            FileChannel file = FileChannel.open(all.findAny().orElseThrow(), StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(100), 5_000);
        }
        assertEquals(right, rows(day, 7), "damaged");
        writeAsRelease06(pages);
        assertEquals(List.of(), files.read(0), "its rows have other roles");
        files.write(0, pages.subList(0, 2));
        assertEquals(right, rows(day, 7), "of other books");
        files.write(0, pages.subList(1, pages.size()));
        assertThrows(DayPostings.Unserved.class, () -> rows(day, 7), "only the trial balance shows the gap");
        assertEquals(right, rows(day, 7));

        final DayPostings days = new DayPostings(cache, ReconcileProgress.NONE, 0);
        days.forgetBefore(books, () -> DAY);
        assertFalse(files.read(0).isEmpty());
        days.forgetBefore(books, () -> DAY.plusDays(1));
        assertTrue(files.read(0).isEmpty());
        history.deleteBefore(books.read(Statement.of(4).limit(100)).rows().get(99).timestampNs());
        assertNull(DayPostings.range(books, DAY, DAY), "the node has forgotten its beginning");
    }

    private void cut(final int day) {
        books.require("a cut", List.of(io.suanpan.client.Command.dayCut(DAY.plusDays(day))));
    }

    private List<String> rows(final DayPostings.Range range, final long account) throws IOException {
        final List<String> all = new ArrayList<>();
        new DayPostings(cache, ReconcileProgress.NONE, 0).read(books, range, LEDGER, "", () -> new DayPostings.Reader() {
            private final List<String> own = new ArrayList<>();

            @Override
            public void onRow(final PostingRow row) {
                if (row.debitAccountId() == account || row.creditAccountId() == account) {
                    own.add(text(DayPostings.statementRow(row, account), DayPostings.order(row)));
                }
            }

            @Override
            public void onEnd() {
                all.addAll(own);
            }
        });
        return all;
    }

    private static String text(final StatementRow row, final OrderName order) {
        return Arrays.<Object>asList(row.id(), row.kind(), row.reversed(), row.step(), row.role(), row.reference(), order, row.amount(),
            row.debitAccountId(), row.creditAccountId(), row.otherId(), row.userData128(), row.userData64(), row.userData32(), row.code(),
            row.bookDate(), row.timestampNs(), row.sequence(), row.debitsPending(), row.debitsPosted(), row.creditsPending(),
            row.creditsPosted()) + "\n";
    }
}
