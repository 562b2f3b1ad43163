package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Options of requests, on a follower that forwards nothing. */
@SuppressWarnings("ByteBufferBackingArray") // all are on the heap
class LocalRequestsTest {
    private static final int LOCAL = 1;
    private static final int SEARCH = 3;
    private static final int REFERENCES = 4;
    private static final Command LOOKUP = Command.of(Operation.LOOKUP_ACCOUNT).id(1).build();

    private final MapHistory history = new MapHistory();
    private Suanpan engine;
    private TcpDoor door;
    private Raw raw;

    private void open(final long sequenceTimeoutMs) throws IOException {
        final LedgerContext ledger = new LedgerContext().accounts(10).holds(10);
        MapHistory.configure(ledger, 100);
        engine = Suanpan.open(new SuanpanContext().ledger(ledger).history(history));
        engine.execute(List.of(account(1), account(2), pay(7, "订单-1"), pay(8, ""), pay(9, "订单-1")));
        door = new TcpDoor(new TcpContext().port(0).sequenceTimeoutMs(sequenceTimeoutMs), new Node(engine, Durability.MEMORY) {
            @Override
            public String role() {
                return "follower";
            }
        });
        door.open();
        raw = new Raw(door).greet();
    }

    @AfterEach
    void close() throws IOException {
        Await.until("all is given back", () -> door.queuedBytes() == 0 && door.commands() == 0);
        raw.close();
        door.close();
        engine.close();
    }

    private static Command account(final long id) {
        return Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build();
    }

    private static Command pay(final long id, final String reference) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(2).amount(id).ledger(156).code(1)
            .merchantReference(reference).build();
    }

    private static byte[] frame(final Command command) {
        final CommandBatch batch = new CommandBatch(1);
        command.encode(batch);
        final byte[] frame = new byte[CommandFrame.BYTES];
        batch.buffer().getBytes(0, frame);
        return frame;
    }

    private static byte[] frame(final String reference) {
        return Arrays.copyOf(reference.getBytes(StandardCharsets.UTF_8), CommandFrame.BYTES);
    }

    private Raw ask(final int options, final long minSequence, final byte[] frame) throws IOException {
        final ByteBuffer request = Raw.buffer(16 + 8 * (options & LOCAL) + frame.length);
        request.putInt(request.capacity()).putShort((short) 1).putShort((short) options).putLong(42);
        return raw.send(((options & LOCAL) == 0 ? request : request.putLong(minSequence)).put(frame));
    }

    private ByteBuffer results(final int count) throws IOException {
        final ByteBuffer header = raw.read(16);
        assertEquals(List.of(0, count), List.of((int) header.getShort(4), (int) header.getShort(6)));
        return raw.read(header.getInt(0) - 16);
    }

    private static List<String> texts(final ByteBuffer body, final int results, final int rows) {
        final List<String> texts = new ArrayList<>();
        body.position(results * ResultFrame.BYTES + rows * RowMemory.ROW_BYTES);
        while (body.hasRemaining()) {
            final byte[] text = new byte[body.get()];
            body.get(text);
            texts.add(new String(text, StandardCharsets.UTF_8));
        }
        return texts;
    }

    private void assertRefused(final int status, final String beginning) throws IOException {
        final List<Object> answer = raw.answer();
        assertEquals(status, answer.get(0));
        assertTrue(answer.get(2).toString().startsWith(beginning), answer::toString);
    }

    @Test
    void shouldReadItsOwnStateWithoutASequence() throws IOException {
        open(0);
        final long applied = engine.status().sequence();
        ask(0, 0, frame(LOOKUP));
        assertRefused(3, "this member does not take commands");
        ask(LOCAL, applied, frame(LOOKUP));
        assertEquals(applied, ResultFrame.sequence(new UnsafeBuffer(results(1).array()), 0));
        ask(LOCAL, applied + 1, frame(LOOKUP));
        assertRefused(3, "min_sequence: this node has applied only sequence " + applied);
        assertEquals(applied, engine.status().sequence());
    }

    @Test
    void shouldWaitForASequenceAndAnswerOthersMeanwhile() throws IOException {
        open(60_000);
        final long applied = engine.status().sequence();
        ask(LOCAL, applied + 1, frame(LOOKUP));
        ask(SEARCH, 0, frame("none"));
        results(0);
        engine.execute(pay(10, ""));
        assertEquals(applied + 1, ResultFrame.sequence(new UnsafeBuffer(results(1).array()), 0));
    }

    @Test
    void shouldFindPaymentsByTheirReference() throws IOException {
        open(0);
        ask(SEARCH | REFERENCES, 0, frame("订单-1"));
        final ByteBuffer body = results(2);
        final ResultBatch found = new ResultBatch();
        found.frames().wrap(new UnsafeBuffer(body.array()), 2);
        assertEquals(List.of(7L, 9L), found.toList().stream().map(result -> result.transfer().amount()).toList());
        assertEquals(List.of("订单-1", "订单-1"), texts(body, 2, 0));
    }

    @Test
    void shouldShowTheReferencesOfAStatement() throws IOException {
        open(0);
        ask(LOCAL | REFERENCES, 0, frame(Command.of(Operation.ACCOUNT_TRANSFERS).id(1).rowLimit(10).flags(PageFlags.DEBITS).build()));
        assertEquals(List.of("", "订单-1", "", "订单-1"), texts(results(1), 1, 3));
    }

    @Test
    void shouldServeTheJavaClient() throws IOException {
        open(60_000);
        final long applied = engine.status().sequence();
        try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + door.port())) {
            assertEquals(List.of("订单-1 7", "订单-1 9"),
                client.execute(Transfer.search("订单-1")).stream().map(found -> found.reference() + " " + found.amount()).toList());
            assertEquals(List.of(), client.execute(Transfer.search("none")));
            assertEquals(Arrays.asList("订单-1", null, "订单-1"),
                client.local(0).execute(Statement.of(1)).rows().stream().map(Transfer::reference).toList());
            final CompletableFuture<Account> later = client.local(applied + 1).submit(Account.read(2));
            assertEquals(24, client.local(applied).execute(Account.read(2)).creditsPosted());
            engine.execute(pay(10, ""));
            assertEquals(34, later.join().creditsPosted());
        }
    }

    @Test
    void shouldRefuseWhatIsNoReadOrNoReference() throws IOException {
        open(0);
        ask(LOCAL, 0, frame(pay(10, "")));
        assertRefused(1, "options: a local request must have only reads");
        for (final byte[] frame : List.of(frame(""), frame("a\0b"), frame("x".repeat(CommandFrame.BYTES)),
            Arrays.copyOf(new byte[] {-1}, CommandFrame.BYTES))) {
            ask(SEARCH, 0, frame);
            assertRefused(1, "reference: must be 1 to ");
        }
        ask(2, 0, frame("订单-1"));
        assertRefused(1, "options: must be ");
        assertTrue(raw.isEnded());
        assertEquals(3, engine.status().transfers());
    }
}
