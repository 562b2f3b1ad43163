package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.access.Role;
import io.suanpan.access.Wire;
import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.OpeningBalance;
import io.suanpan.client.Outcome;
import io.suanpan.client.Outcome.Status;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.UnansweredException;
import io.suanpan.client.WalletImport;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.past.PostingRow;
import io.suanpan.engine.ring.Await;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client at a node with keys. */
class KeysTest {
    private static final Duration SHORT = Duration.ofMillis(100);
    private static final Duration LONG = Duration.ofSeconds(Await.DEADLINE_S);

    @TempDir
    private Path home;
    private KeyFile file;
    private String gateway;
    private String reader;
    private Keys keys;
    private Suanpan engine;
    private TcpDoor door;

    @BeforeEach
    void open() throws IOException {
        file = new KeyFile(home.resolve("keys"));
        gateway = file.create("gateway", Role.TRANSACT);
        reader = file.create("reader", Role.READ);
        keys = new Keys(file);
        final LedgerContext ledger = new LedgerContext().accounts(10).holds(10);
        MapHistory.configure(ledger, 100);
        engine = Suanpan.open(new SuanpanContext().ledger(ledger).history(new MapHistory()));
        door = new TcpDoor(new TcpContext().port(0).keys(keys), new Node(engine, Durability.MEMORY));
        door.open();
    }

    @AfterEach
    void close() {
        door.close();
        engine.close();
    }

    private SuanpanClient client(final String key) {
        final String address = "127.0.0.1:" + door.port();
        return key == null ? SuanpanClient.connect(address) : SuanpanClient.at(address).key(key).connect();
    }

    private static Command opening() {
        return Command.openAccount(1).ledger(156).code(1);
    }

    @Test
    void shouldServeOnlyValidKeysWithTheRole() {
        try (SuanpanClient valid = client(gateway); SuanpanClient low = client(reader); SuanpanClient none = client(null);
            SuanpanClient wrong = client("0".repeat(63) + "1")) {
            assertEquals(Status.SUCCEEDED, valid.within(LONG).execute(opening()).status());
            assertEquals(156, low.within(LONG).execute(Account.read(1)).ledger());
            assertNotApplied(low.within(LONG).execute(opening()), "the key reader has the role read; this needs transact");
            awaitRefusal(none, "the node needs a key");
            awaitRefusal(wrong, "does not know this key");
            assertThrows(UnansweredException.class, () -> none.within(SHORT).execute(Account.read(1)));
        }
        assertEquals(1, keys.refused(Refusal.ROLE_TOO_LOW));
        assertTrue(keys.refused(Refusal.KEY_MISSING) > 0 && keys.refused(Refusal.KEY_UNKNOWN) > 0);
        assertEquals(1, engine.status().sequence());
    }

    @Test
    void shouldServePostingsOnlyToKeysThatSeeWholeLedgers() throws IOException {
        final String ofLedger = file.createWithin("euros", Role.AUDIT, 0, null, Bounds.parse("ledgers=978"));
        final String ofAccount = file.createWithin("one", Role.AUDIT, 0, null, Bounds.parse("accounts=978"));
        keys.look();
        try (SuanpanClient paying = client(gateway); SuanpanClient euros = client(ofLedger); SuanpanClient one = client(ofAccount)) {
            for (final int ledger : List.of(156, 978)) {
                paying.within(LONG).execute(new Batch().add(Command.openAccount(ledger).ledger(ledger).code(1))
                    .add(Command.openAccount(ledger + 1L).ledger(ledger).code(1))
                    .add(Command.transfer().id(ledger).debitAccountId(ledger).creditAccountId(ledger + 1L).amount(5).ledger(ledger)
                        .code(1)));
            }
            final byte[] page = euros.within(LONG).execute(StatementRow.readInBulk(1, 2));
            final List<Integer> seen = new ArrayList<>();
            PostingRow.read(page, 0, page.length, row -> seen.add(row.ledger()));
            assertEquals(List.of(978), seen);
            for (final SuanpanClient refused : List.of(paying.within(LONG), one.within(LONG))) {
                assertFalse(refused.execute(StatementRow.areServedInBulk()));
                assertThrows(UnansweredException.class, () -> refused.execute(StatementRow.readInBulk(1, 2)));
            }
            Stream.of(StatementRow.readInBulk(0, 1), StatementRow.readInBulk(1, 3), StatementRow.readInBulk(1, 4_097),
                StatementRow.readInBulk(Long.MAX_VALUE, 2), StatementRow.readRange(2, 1))
                .forEach(bad -> assertThrows(IllegalArgumentException.class, () -> euros.within(LONG).execute(bad)));
        }
    }

    @Test
    void shouldNameTheKeyThatCannotImport() throws IOException {
        final String shop = file.createWithin("shop", Role.TRANSACT, 0, null, Bounds.parse("accounts=1-9"));
        keys.look();
        final List<String> faults = new ArrayList<>();
        try (SuanpanClient client = client(shop);
            WalletImport wallets = new WalletImport(client.within(LONG), 156, 1, (_, text) -> faults.add(text.split("\\.", -1)[0]))) {
            wallets.add(new OpeningBalance(1, 2, 2004, 5));
            wallets.expectTotal(5).run();
        }
        assertEquals(List.of("this API key cannot import"), faults);
    }

    @Test
    void shouldRequireTheFirstKeyOnOpenConnections() throws IOException {
        final KeyFile later = new KeyFile(home.resolve("later"));
        final String first = later.create("first", Role.TRANSACT);
        keys = new Keys(new KeyFile(home.resolve("none")));
        door.close();
        door = new TcpDoor(new TcpContext().port(0).keys(keys), new Node(engine, Durability.MEMORY));
        door.open();
        try (SuanpanClient none = client(null); SuanpanClient prepared = client(first)) {
            assertEquals(Status.SUCCEEDED, none.within(LONG).execute(opening()).status());
            assertEquals(Status.SUCCEEDED, prepared.within(LONG).execute(opening()).status());
            Files.move(later.path(), home.resolve("none"));
            keys.look();
            assertEquals(Status.SUCCEEDED, prepared.within(LONG).execute(opening()).status(), "the key of its greeting counts");
            awaitRefusal(none, "needs a key");
        }
    }

    @Test
    void shouldEndTheConnectionsOfARevokedKey() throws IOException {
        try (SuanpanClient client = client(gateway); SuanpanClient other = client(reader)) {
            assertEquals(Status.SUCCEEDED, client.within(LONG).execute(opening()).status());
            assertEquals(1, other.within(LONG).execute(Account.read(1)).id());
            file.revoke("gateway");
            keys.look();
            Await.until("the client has connected again, in vain", () -> keys.refused(Refusal.KEY_REVOKED) > 0);
            awaitRefusal(client, "the key was revoked, or has expired");
            assertEquals(1, other.within(LONG).execute(Account.read(1)).id());
        }
    }

    @Test
    void shouldApplyNothingBeyondTheRateOfAKey() throws IOException {
        final String limited = file.create("limited", Role.TRANSACT, 1);
        keys.look();
        final Batch twoHours = new Batch();
        IntStream.range(0, 7_200).forEach(i -> twoHours.add(opening()));
        try (SuanpanClient client = client(limited); SuanpanClient other = client(gateway)) {
            assertEquals(Status.SUCCEEDED, client.within(LONG).execute(twoHours).get(0).status());
            awaitRefusal(client, "the key limited may send 1 commands a second");
            assertEquals(Status.SUCCEEDED, other.within(LONG).execute(opening()).status());
        }
        assertEquals(7_201, engine.status().sequence());
    }

    /** On a slow machine the deadline of a call can pass before the node has said why. */
    private static void awaitRefusal(final SuanpanClient client, final String why) {
        Await.until(why, () -> {
            final Outcome outcome = client.within(SHORT).execute(opening());
            assertNotEquals(Status.SUCCEEDED, outcome.status());
            return outcome.status() == Status.NOT_APPLIED && outcome.toString().contains(why);
        });
    }

    private static void assertNotApplied(final Outcome outcome, final String why) {
        assertEquals(Status.NOT_APPLIED, outcome.status());
        assertTrue(outcome.toString().contains(why), outcome::toString);
    }

    /** The first attempt may have been applied. If the client called it "not applied", a gateway would pay again. */
    @Test
    void shouldNotForgetALostAttemptWhenTheNextIsNotAllowed() throws IOException, InterruptedException {
        try (ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            final Thread thread = new Thread(() -> loseThenRefuse(node), "test-node");
            thread.start();
            try (SuanpanClient client = SuanpanClient.connect("127.0.0.1:" + node.getLocalPort())) {
                assertEquals(Status.UNKNOWN, client.within(LONG).execute(opening()).status());
            }
            thread.join();
        }
    }

    private static void loseThenRefuse(final ServerSocket node) {
        for (int attempt = 0; attempt < 2; attempt++) {
            try (Socket socket = node.accept()) {
                final DataInputStream in = new DataInputStream(socket.getInputStream());
                in.readFully(new byte[40]);
                socket.getOutputStream().write(ByteBuffer.allocate(40).order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(Greetings.MAGIC).putInt(Greetings.VERSION).putInt(128).putInt(176).putInt(208).putInt(8190).array());
                final byte[] request = new byte[144];
                in.readFully(request); // the question about the books
                socket.getOutputStream().write(ByteBuffer.allocate(17).order(ByteOrder.LITTLE_ENDIAN)
                    .putInt(17).putShort((short) Wire.SAME_BOOKS).putShort((short) 0).put(request, 8, 8).put((byte) '1').array());
                in.readFully(request); // the question about the rules
                socket.getOutputStream().write(ByteBuffer.allocate(29).order(ByteOrder.LITTLE_ENDIAN).putInt(29).putInt(0)
                    .put(request, 8, 8).put("1 0 1 0 0 7 0".getBytes(StandardCharsets.US_ASCII)).array());
                in.readFully(request);
                if (attempt == 1) {
                    socket.getOutputStream().write(ByteBuffer.allocate(16).order(ByteOrder.LITTLE_ENDIAN)
                        .putInt(16).putShort((short) Wire.NOT_ALLOWED).putShort((short) 0).put(request, 8, 8).array());
                    in.read(); // until the client closes
                }
            } catch (final IOException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
