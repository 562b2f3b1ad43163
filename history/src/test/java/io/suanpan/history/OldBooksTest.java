package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.history.blocks.BlockFiles;
import io.suanpan.history.blocks.Notes;
import io.suanpan.history.filters.IdHash;
import io.suanpan.history.pace.Steps;
import io.suanpan.history.references.ReferenceCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** A wrong "new" pays twice. So the index of old ids must agree with a plain map, whatever happens to its files. */
@Tag(Campaign.SCALED)
class OldBooksTest {
    @TempDir
    private Path directory;
    private final SplittableRandom random = new SplittableRandom(Seeds.next(OldBooksTest.class));
    private final List<List<Command>> sent = new ArrayList<>();
    private OldBooks books;
    private long counter = 1_000_000;

    @BeforeEach
    void open() {
        books = new OldBooks(directory.resolve("history"), random.nextLong());
    }

    @AfterEach
    void close() {
        books.close();
    }

    /** All commands and calls, between rising numbers. Files get damaged, lost and unreadable, and the books go back to earlier states. */
    @Test
    void shouldFindAllThatAPlainMapHas() throws IOException {
        final OrderStream stream = new OrderStream(random.nextLong()).withCalls().wild();
        Ledger earlier = null;
        for (int round = 0; round < Campaign.size(3, 15); round++) {
            for (int batch = 0; batch < 40; batch++) {
                stream.onResults(send(stream.batch(books.ledger.rules())));
                send(Stream.generate(this::rising).limit(12).toList());
                books.apply(sent.get(random.nextInt(sent.size())));
            }
            if (random.nextBoolean()) {
                books.settle();
            }
            books.close();
            if (earlier != null && random.nextInt(3) == 0) {
                books.ledger = earlier;
            }
            earlier = books.copy();
            for (final Path file : books.indexFiles()) {
                spoil(file, random.nextInt(16));
            }
            books.open();
            random.ints(100, 0, sent.size()).forEach(batch -> books.search(sent.get(batch)));
            searchWhileReadsFail();
        }
        fill(600);
        sent.forEach(books::search);
        books.settle();
        books.searchAllIds();
        assertEquals(0, books.history.indexStatus().behindRecords());
        assertTrue(books.foundWithFloor > 0);
        assertEquals(List.of(), books.warnings.stream().filter(warning -> !warning.contains("is damaged. No record is lost")).toList());
    }

    /** The scan of the disk is the oracle. Eras begin among the fees of an order. */
    @Test
    void shouldMakeTheSameLayersFromMemoryAsFromTheDisk() throws IOException {
        final OrderStream stream = new OrderStream(random.nextLong()).withCalls().wild();
        for (int batch = 0; batch < 30; batch++) {
            stream.onResults(send(stream.batch(books.ledger.rules())));
            send(Stream.generate(this::rising).limit(30).toList());
        }
        books.settle();
        final List<Long> fromMemory = books.erasOfAllIds();
        books.close();
        remake("");
        books.open();
        assertEquals(fromMemory, books.erasOfAllIds());
    }

    /** The number is above all marks, so only its id shows that it was used. */
    @Test
    void shouldKnowAnIdThatCameWithoutItsNumber() {
        final String number = "P9999999";
        send(List.of(payment().id(ReferenceIds.id("pay", number, 1)).build(), OrderCall.cancel(number).scope("shop-0").build()));
        fill(2_000);

        assertEquals(List.of(ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, ResultCode.ORDER_CANCELLED),
            send(List.of(payment().merchantReference(number).build(), order(number, "shop-0"))).stream().map(Result::code).toList());
    }

    /** The steps leave the row of the open hold as it is. So the only row that the floor cannot skip is the oldest one. */
    @Test
    void shouldFindTheStepsOfAnOrderWhoseNumberIsLost() throws IOException, RocksDBException {
        final String number = "P9999999";
        send(List.of(OrderCall.pay(number, 1, 2, 1_000).scope("shop-0").authorize(3_600).build()));
        fill(300);
        books.close();
        replaceNumbers(ReferenceCatalog.empty(new IdHash(1)).store());
        remake("");
        books.open();
        final List<Command> steps = List.of(OrderCall.capture(number, "C1").scope("shop-0").amount(400).notFinal().build(),
            OrderCall.refund(number, "R1").scope("shop-0").amount(100).build());
        assertEquals(List.of(ResultCode.OK, ResultCode.OK), send(steps).stream().map(Result::code).toList());
        fill(3_000);

        assertEquals(List.of(ResultCode.EXISTS, ResultCode.EXISTS), send(steps).stream().map(Result::code).toList());
    }

    /** One half of the index is made while the numbers are lost, and the other while they are there. */
    @ParameterizedTest
    @ValueSource(strings = {".keys", ".marks"})
    void shouldNotTrustMarksThatLackANumber(final String remade) throws IOException, RocksDBException {
        fill(1_200); // so many that even empty marks are written
        books.close();
        final byte[] numbers = replaceNumbers(ReferenceCatalog.empty(new IdHash(1)).store());
        if (remade.equals(".keys")) {
            remake("");
            replaceNumbers(numbers);
        }
        remake(remade);

        books.open();
        books.settle();
        sent.forEach(books::search);
    }

    @Test
    void shouldNotUseTheIndexOfOtherBooks() throws IOException {
        books.close();
        books = new OldBooks(directory.resolve("other"), 1);
        fill(600);
        books.close();
        final Path other = books.context.directory().resolve(IndexFiles.DIRECTORY);
        books = new OldBooks(directory.resolve("own"), 1);
        fill(700);
        books.close();
        FileTree.deleteIfExists(books.context.directory().resolve(IndexFiles.DIRECTORY));
        Files.move(other, books.context.directory().resolve(IndexFiles.DIRECTORY));

        books.open();
        sent.forEach(books::search);
    }

    @Test
    void shouldPayOnWhileItsIndexCannotBeWritten() throws IOException {
        Files.writeString(books.context.directory().resolve(IndexFiles.DIRECTORY), "no directory");
        IntStream.range(0, 10).forEach(batch -> send(Stream.generate(this::rising).limit(100).toList()));

        Await.until("a warning", () -> !books.warnings.isEmpty());
        assertTrue(books.history.indexStatus().behindRecords() > 0);
        sent.forEach(books::search);
    }

    /** Reads of an open file fail behind the place at which it is cut. */
    private void searchWhileReadsFail() throws IOException {
        books.settle();
        books.history.indexer().stop();
        final Map<Path, byte[]> whole = new HashMap<>();
        for (final Path file : books.indexFiles()) {
            whole.put(file, Files.readAllBytes(file));
            Files.write(file, Arrays.copyOf(whole.get(file), random.nextInt(whole.get(file).length)));
        }
        random.ints(100, 0, sent.size()).forEach(batch -> books.search(sent.get(batch)));
        for (final Map.Entry<Path, byte[]> file : whole.entrySet()) {
            Files.write(file.getKey(), file.getValue());
        }
    }

    private byte[] replaceNumbers(final byte[] catalog) throws RocksDBException {
        try (BlockFiles files = new BlockFiles(books.context.directory(), 1 << 20, Steps.NONE, HistoryException::of)) {
            final byte[] former = files.note(Notes.REFERENCE_CATALOG, 0);
            files.writeReferences(catalog, List.of(), 0);
            return former;
        }
    }

    /** Without a ledger, which would change the references. */
    private void remake(final String ending) throws IOException {
        for (final Path file : books.indexFiles()) {
            if (file.getFileName().toString().contains(ending)) {
                Files.delete(file);
            }
        }
        books.history = new DiskHistory(books.context);
        books.settle();
        books.close();
    }

    private void spoil(final Path file, final int way) throws IOException {
        final byte[] bytes = Files.readAllBytes(file);
        final int at = random.nextInt(bytes.length);
        if (way == 0) {
            Files.delete(file);
            return;
        }
        if (way == 1) {
            Arrays.fill(bytes, at, Math.min(bytes.length, at + 4_096), (byte) 0);
        } else if (way == 2) {
            random.ints(8, at, bytes.length).forEach(place -> bytes[place] ^= (byte) (1 << random.nextInt(Byte.SIZE)));
        }
        Files.write(file, way == 3 ? Arrays.copyOf(bytes, at) : bytes);
    }

    private void fill(final int orders) {
        for (int done = 0; done < orders; done += 100) {
            send(Stream.generate(this::rising).limit(100).toList());
            if (done % 300 == 0) {
                books.settle();
            }
        }
        books.settle();
    }

    private List<Result> send(final List<Command> batch) {
        sent.add(batch);
        return books.apply(batch);
    }

    /** Some numbers are late, and some are outliers. */
    private Command rising() {
        counter += 10;
        final int kind = random.nextInt(100);
        final String number = "P" + (kind == 0 ? random.nextLong(1_000_000, 9_000_000) : counter - random.nextInt(kind < 10 ? 5_000 : 30));
        return switch (random.nextInt(8)) {
            case 0 -> payment().merchantReference(number).build();
            case 1 -> payment().id(ReferenceIds.id("pay", number, 1)).merchantReference(random.nextBoolean() ? "" : "other").build();
            case 2 -> order(number, "");
            case 3 -> order(number, "123e4567-e89b-12d3-a456-426614174000");
            case 4 -> OrderCall.pay(number, 3, 2, 1L << 50).scope("shop-1").build(); // declined
            default -> order(number, "shop-" + random.nextInt(2));
        };
    }

    private static Command order(final String number, final String scope) {
        final OrderCall call = OrderCall.pay(number, 1, 2, 1_000).rule("sales");
        return (scope.isEmpty() ? call : call.scope(scope)).build();
    }

    private static CommandBuilder payment() {
        return Command.of(Operation.PAY).rule("sales").debitAccountId(1).creditAccountId(2).amount(1_000).ledger(156).code(1);
    }
}
