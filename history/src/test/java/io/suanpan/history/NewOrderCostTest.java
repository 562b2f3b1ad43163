package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.file.FileTree;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.ledger.books.Mixing;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Counts the filters and blocks that a new order costs in old books. A row stands for 65,536. */
@Tag(Campaign.LONG)
class NewOrderCostTest {
    private static final int LEGS = 5;
    private static final int BATCH = 200;
    private static final int PROBES = 1_000;
    private static final int SHOPS = 10;
    /** Orders whose rows stand for 60 billion. */
    private static final int OLDEST = 184_000;

    @TempDir
    private Path directory;
    private OldBooks books;
    private int paid;

    /** Order with a serial number. */
    private enum Numbers {
        COUNTERS_OF_SHOPS, SNOWFLAKES, UUIDS_WITH_TIME, LATE, OUTLIERS, UNSCOPED, SHOP_IN_PREFIX, BY_REFERENCE, RANDOM;

        Command order(final int serial) {
            final long noise = Mixing.mix(serial + 1L) >>> 1;
            final int shop = serial % SHOPS;
            final String number = switch (this) {
                case COUNTERS_OF_SHOPS -> Long.toString((1 + shop) * 1_000_000L + serial / SHOPS);
                case SNOWFLAKES -> Long.toString((400_000_000_000L + serial / 4) << 22 | noise % 1_024 << 12 | serial % 4);
                case UUIDS_WITH_TIME -> new UUID((1_790_000_000_000L + serial) << 16 | 0x7000, noise).toString();
                case LATE -> "P20261111" + (10_000_000 + (serial ^ 15));
                case OUTLIERS -> "T" + (serial % 1_500 == 7 ? 999_999_999_999L - serial * 1_000_000L : 100_000_000_000L + serial);
                case UNSCOPED, BY_REFERENCE -> "2026-11-11-" + (10_000_000 + serial);
                case SHOP_IN_PREFIX -> "shop-" + shop + "-" + (100_000 + serial / SHOPS);
                case RANDOM -> new UUID(Mixing.mix(noise), noise).toString();
            };
            final OrderCall call = OrderCall.pay(number, 1, 2, 1_000).rule("sales");
            return switch (this) {
                case BY_REFERENCE -> Command.of(Operation.PAY).rule("sales").debitAccountId(1).creditAccountId(2).amount(1_000).ledger(156)
                    .code(1).merchantReference(number).build();
                case UNSCOPED, SHOP_IN_PREFIX, OUTLIERS -> call.build();
                default -> call.scope("shop-" + shop).build();
            };
        }
    }

    private record Cost(double filters, double blocks) {}

    @BeforeEach
    void open() {
        books = new OldBooks(directory, 1);
    }

    @AfterEach
    void close() {
        books.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RANDOM")
    void shouldAskNoOldFilterForARisingNumber(final Numbers numbers) {
        pay(numbers, numbers == Numbers.COUNTERS_OF_SHOPS ? OLDEST : 4_800);
        restart();

        final Cost cost = cost(serial -> numbers.order(paid + serial));
        assertTrue(cost.filters <= 0.05 && cost.blocks <= 0.01, cost::toString);
        assertTrue(books.apply(orders(numbers::order, 0)).stream().allMatch(result -> result.code() == ResultCode.EXISTS));
    }

    /** The rows fill three layers. With each layer in one piece, a key would be written about nine times. */
    @Test
    void shouldWriteTheKeyOfARisingNumberFewTimes() throws IOException {
        final Set<Path> written = new HashSet<>();
        while (paid < 6_400) {
            books.apply(IntStream.range(paid, paid + 16).mapToObj(Numbers.SNOWFLAKES::order).toList());
            paid += 16;
            books.settle();
            written.addAll(books.indexFiles());
        }

        final long rows = written.stream().map(file -> file.getFileName().toString()).filter(name -> name.endsWith(".keys"))
            .map(name -> name.split("-")).mapToLong(name -> (Long.parseLong(name[1]) - Long.parseLong(name[0])) >> Long.parseLong(name[2]))
            .sum();
        assertTrue(rows <= 5L * LEGS * paid, () -> "each key was written " + (double) rows / (LEGS * paid) + " times");
    }

    @Test
    void shouldAskNoOldFilterForTheStepsOfANewOrder() {
        pay(Numbers.UNSCOPED, 1_600);

        final Cost cost = cost(serial -> OrderCall.refund("2026-11-12-" + (10_000_000 + serial), "R" + serial).build());
        assertTrue(cost.filters <= 0.05 && cost.blocks <= 0.01, cost::toString);
    }

    @Test
    void shouldAskFewFiltersOfThreeBytesAnOrderForARandomNumber() {
        pay(Numbers.RANDOM, OLDEST);
        final IndexStatus status = books.history.indexStatus();
        assertTrue(status.neededBytes() > paid && status.neededBytes() <= 3L * paid, status::toString);
        restart();

        final Cost cost = cost(serial -> Numbers.RANDOM.order(paid + serial));
        assertTrue(cost.filters <= 8 && cost.blocks <= 0.02, cost::toString);
    }

    /** The cache has room for a quarter of the filters. An event loop must not ask the others. */
    @Test
    void shouldReadAboutOnceIfTheCacheIsTooSmall() {
        books.context.indexRoomBytes(() -> 6_000);
        restart();
        pay(Numbers.RANDOM, 9_600);
        books.history.indexer().stop();

        final Cost cost = cost(serial -> Numbers.RANDOM.order(paid + serial));
        assertTrue(cost.blocks > 0.5 && cost.blocks < 1.5, cost::toString);
        assertTrue(books.history.indexStatus().missingBytes() > 0);
        assertTrue(IntStream.range(0, 100).mapToObj(i -> ReferenceIds.id("pay", "new-" + i, 1))
            .filter(id -> books.history.mayHave(id.lo(), id.hi(), Long.MAX_VALUE)).count() > 50);
        books.search(orders(Numbers.RANDOM::order, 0));
    }

    /** The history of a release has no index. */
    @Test
    void shouldGainTheIndexInTheBackground() throws IOException {
        pay(Numbers.SNOWFLAKES, 3_200);
        books.close();
        FileTree.deleteIfExists(directory.resolve(IndexFiles.DIRECTORY));
        books.open();
        books.search(orders(Numbers.SNOWFLAKES::order, 0));

        Await.until("the index is whole", () -> books.history.indexer().isIdle());
        assertEquals(new Cost(0, 0), cost(serial -> Numbers.SNOWFLAKES.order(paid + serial)));
    }

    /** The rows fill whole eras, so that no young run counts. */
    private void pay(final Numbers numbers, final int orders) {
        for (; paid < orders; paid += BATCH) {
            books.apply(orders(numbers::order, paid)).forEach(result -> assertEquals(ResultCode.OK, result.code()));
            if (orders - paid <= 50 * BATCH || paid % (50 * BATCH) == 0) {
                books.settle();
            }
        }
        assertEquals((long) LEGS * paid, books.history.written());
    }

    private void restart() {
        books.close();
        books.open();
    }

    private Cost cost(final IntFunction<Command> calls) {
        final IndexStatus before = books.history.indexStatus();
        for (int first = 0; first < PROBES; first += BATCH) {
            books.search(orders(calls, first));
        }
        final IndexStatus after = books.history.indexStatus();
        return new Cost((double) (after.filtersAsked() - before.filtersAsked()) / PROBES,
            (double) (after.blocksRead() - before.blocksRead()) / PROBES);
    }

    private static List<Command> orders(final IntFunction<Command> calls, final int first) {
        return IntStream.range(first, first + BATCH).mapToObj(calls).toList();
    }
}
