package io.suanpan.standalone.compose;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.snapshot.SnapshotOutcome;
import io.suanpan.snapshot.file.CatalogEntry;
import io.suanpan.snapshot.file.SnapshotCatalog;
import io.suanpan.standalone.config.StandaloneSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the default schedule takes a restart point, and starts from it or without it. */
@Tag(Campaign.LONG)
class RestartPointTest {
    private static final String SETTINGS = """
        ledger { accounts = 100, transfers = 300000, holds = 10000 }
        snapshot { at-shutdown = false, free-bytes = 0, copied-bytes = 64 MiB }
        node.reserve-free-bytes = 0
        journal { keep-bytes = 10 GiB, keep-for = 12 h }
        """;
    private static final int BATCH = 1_000;

    @TempDir
    private Path data;

    private NodeEngine open() {
        return new EngineOpening(StandaloneSettings.parse(SETTINGS)).keptIn(data, Durability.PROCESS).takingSnapshots().open();
    }

    /** Orders with legs, and records that change after the history has them: refunded orders and captured holds. */
    private static void payOrders(final Suanpan engine, final int round) {
        final List<Command> calls = new ArrayList<>();
        for (int i = 0; i < BATCH; i++) {
            final OrderCall order = OrderCall.pay(round + "-" + i, 2 + i % 7, 10 + i % 9, 1_000 + i).rule("fees").scope("shop");
            calls.add((i % 100 == 1 ? order.authorize(3_600) : order).build());
            if (round >= 20 && i % 100 < 2) {
                final String number = round - 20 + "-" + i;
                calls.add((i % 100 == 0 ? OrderCall.refund(number, "r") : OrderCall.capture(number, "c")).scope("shop").build());
            }
        }
        engine.execute(calls).forEach(result -> assertEquals(ResultCode.OK, result.code()));
    }

    private static long[] records(final NodeEngine node) {
        final CompletableFuture<long[]> words = new CompletableFuture<>();
        node.ring().onLedger(ledger -> words.complete(ledger.tables().list().stream().filter(table -> table.name().startsWith("records"))
            .flatMapToLong(table -> {
                final long[] copy = new long[table.words()];
                table.copy(0, copy, 0, copy.length);
                return LongStream.of(copy);
            }).toArray()));
        return words.join();
    }

    @Test
    void shouldStartWithTheSameMemoryWithItAndWithoutIt() throws Exception {
        final Path point = data.resolve("snapshots/restart-point");
        final long complete;
        final long digest;
        final long[] records;
        try (NodeEngine node = open()) {
            final Suanpan engine = node.engine();
            LongStream.range(1, 20).forEach(id -> engine.execute(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()));
            engine.execute(Command.of(Operation.SET_RULE).rule("fees").fees(List.of(Fee.to(1, 2).withRatePpm(6_000))).build());
            IntStream.range(0, 160).forEach(round -> payOrders(engine, round));
            final SnapshotOutcome whole = node.snapshotter().request().get();
            complete = whole.facts().sequence();
            IntStream.range(160, 260).forEach(round -> payOrders(engine, round));
            final List<Command> repeats = Collections.nCopies(BATCH, Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1).build());
            IntStream.range(0, 1_100).forEach(round -> engine.execute(repeats));
            Await.until("there is a restart point", () -> Files.exists(point));
            assertTrue(Files.size(point) < whole.bytes() / 4, Files.size(point) + " of " + whole.bytes() + " bytes");
            payOrders(engine, 260);
            digest = engine.status().digest();
            records = records(node);
        }
        assertEquals(List.of(complete), new SnapshotCatalog(data).list().stream().map(CatalogEntry::sequence).toList());
        assertTrue(startsFrom(digest, records) > complete);

        final byte[] bytes = Files.readAllBytes(point);
        for (final int damaged : new int[] {20, bytes.length / 2}) {
            bytes[damaged] ^= 1;
            Files.write(point, bytes);
            assertEquals(complete, startsFrom(digest, records));
            bytes[damaged] ^= 1;
        }
        Files.write(point, bytes);
        final long repeated;
        try (NodeEngine node = open()) {
            final OrderCall again = OrderCall.pay("259-7", 2, 17, 1_007).rule("fees").scope("shop");
            assertEquals(ResultCode.EXISTS, node.engine().execute(again.build()).code());
            repeated = node.engine().status().digest();
        }
        FileTree.delete(data.resolve("history"));
        try (NodeEngine node = open()) {
            assertEquals(List.of(complete, repeated), List.of(node.snapshot().sequence(), node.engine().status().digest()));
            node.snapshotter().request().get();
            assertFalse(Files.exists(point));
        }
    }

    private long startsFrom(final long digest, final long[] records) {
        try (NodeEngine node = new EngineOpening(StandaloneSettings.parse(SETTINGS)).keptIn(data, Durability.PROCESS).open()) {
            assertEquals(digest, node.engine().status().digest());
            assertArrayEquals(records, records(node));

            return node.snapshot().sequence();
        }
    }
}
