package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.file.IndexFiles;
import io.suanpan.engine.host.PreparedBatch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ledger.StateCopy;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.history.index.IndexSearch;
import io.suanpan.history.index.IndexShape;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;

/** Ledger on a scale model of the history. Each answer of that history is compared with a plain map of all its rows. */
final class OldBooks implements AutoCloseable {
    /** An era has 64 rows, and a run 1,024. */
    static final int SCALE = 1 << 16;

    final HistoryContext context;
    final List<String> warnings = new CopyOnWriteArrayList<>();
    DiskHistory history;
    Ledger ledger;
    /** Searches that have found a row although they had a floor above the first era. */
    int foundWithFloor;

    private final LedgerContext sizes = new LedgerContext().accounts(10).holds(2_000).groups(2).velocities(10);
    private final Map<Id128, TreeSet<Long>> rows = new HashMap<>();
    private RecordHistory checked;
    /** Last row that the history had before the current search. */
    private long written;
    private long clockNs = 1_000_000_000L;

    OldBooks(final Path directory, final long salt) {
        context = new HistoryContext().directory(directory).indexShape(new IndexShape(IndexShape.USUAL.eraBits(), 12)).shrink(SCALE)
            .salts(() -> salt).indexListener(warnings::add);
        MapHistory.configure(sizes, 4_096);
        ledger = new Ledger(sizes);
        open();
        apply(OrderStream.opening());
        apply(List.of(OrderStream.salesRule()));
    }

    /** Opens the history for the current ledger, which can be an earlier {@link #copy}. */
    void open() {
        history = new DiskHistory(context);
        checked = (RecordHistory) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {RecordHistory.class},
            (proxy, method, arguments) -> {
                final Object answer = method.invoke(history, arguments);
                check(method.getName(), arguments, answer);
                return answer;
            });
        ledger.history(checked);
    }

    Ledger copy() {
        final StateCapture capture = new StateCapture(ledger.tables(), new ImageMemory(1, 1));
        ledger.begin(capture);
        ledger.endCapture();
        return StateCopy.of(ledger).restored(new Ledger(sizes), capture);
    }

    /** Applies a batch behind its old records, as a standalone node does. */
    List<Result> apply(final List<Command> commands) {
        final CommandBatch batch = OrderStream.frames(commands);
        final CommandBatch recall = search(batch, ledger.lastToSearch());
        final int count = recall.count() + batch.count();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[count * CommandFrame.BYTES]);
        buffer.putBytes(0, recall.buffer(), 0, recall.count() * CommandFrame.BYTES);
        buffer.putBytes(recall.count() * CommandFrame.BYTES, batch.buffer(), 0, batch.count() * CommandFrame.BYTES);
        final FrameWindow frames = new FrameWindow(CommandFrame.BYTES).wrap(buffer, count);
        clockNs += 10_000_000;
        Numbering.number(frames, clockNs, ledger.sequence(), ledger.timestamp(), ledger.rules());
        final ResultBatch results = new ResultBatch(ledger.rows());
        ledger.apply(frames, results.frames().wrap(new UnsafeBuffer(new byte[count * ResultFrame.BYTES]), count));
        final List<Result> decoded = IntStream.range(recall.count(), recall.count() + commands.size()).mapToObj(results::result).toList();
        ledger.rows().free(results);
        return decoded;
    }

    /** Only searches the whole history for a batch. */
    void search(final List<Command> commands) {
        search(OrderStream.frames(commands), Long.MAX_VALUE);
    }

    /** Waits until the index has all rows, and has nothing to merge. */
    void settle() {
        history.fsync();
        history.indexer().wake();
        Await.until("the indexer rests", history.indexer()::isIdle);
    }

    /** Checks that the layers lead to each row. Returns what they say if a floor lets them skip it, which shows its section. */
    List<Long> erasOfAllIds() {
        final List<Long> eras = new ArrayList<>();
        try (IndexSearch search = ((DiskReferences) history.references()).store().rows().index().search()) {
            rows.forEach((id, ordinals) -> ordinals.forEach(ordinal -> {
                final long found = search.newest(id.hi(), id.lo(), 0, ordinal, IndexSearch.Effort.EXACT);
                assertEquals(ordinal, found, id::toString);
                eras.add(search.newest(id.hi(), id.lo(), ordinal, ordinal, IndexSearch.Effort.EXACT));
            }));
        }
        return eras;
    }

    /** Searches each id of the plain map up to each of its rows, and up to the row before. */
    void searchAllIds() {
        written = history.written();
        final long[] row = new long[RecordHistory.ROW];
        rows.forEach((id, ordinals) -> ordinals.forEach(ordinal -> {
            for (final long upTo : new long[] {ordinal, ordinal - 1}) {
                assertEquals(newest(id, upTo), history.find(id.lo(), id.hi(), upTo, row), id::toString);
            }
        }));
    }

    List<Path> indexFiles() throws IOException {
        try (Stream<Path> files = Files.list(Files.createDirectories(context.directory().resolve(IndexFiles.DIRECTORY)))) {
            return files.sorted().toList();
        }
    }

    @Override
    public void close() {
        history.close();
    }

    private CommandBatch search(final CommandBatch batch, final long upTo) {
        try (PreparedBatch found = PreparedBatch.of(batch, ledger.hasOlderRecords())) {
            written = history.written();
            found.search(checked, upTo);
            return found.recall(0);
        }
    }

    private void check(final String method, final Object[] arguments, final Object answer) {
        if (method.equals("append")) {
            for (int row = 0; row < (int) arguments[1]; row++) {
                rows.computeIfAbsent(idAt(arguments[2], (int) arguments[3] + row * RecordTable.ROW), id -> new TreeSet<>())
                    .add((long) arguments[0] + row);
            }
        } else if (method.equals("continueAfter")) {
            rows.values().forEach(ordinals -> ordinals.tailSet((long) arguments[0], false).clear());
        } else if (method.equals("sift")) {
            for (int id = 0; id < (int) arguments[2]; id++) {
                assertTrue(
                    ((long) answer >>> id & 1) != 0
                        || newest(idAt(arguments[0], id * RecordHistory.SIFTED_WORDS), (long) arguments[3]) == 0,
                    "an old id seems new");
            }
        } else if (method.equals("find")) {
            checkFound(new Id128((long) arguments[1], (long) arguments[0]), (long) arguments[2], (long) arguments[3], (long) answer);
        }
    }

    /** The writer may have added rows during the search. */
    private void checkFound(final Id128 id, final long floor, final long upTo, final long found) {
        assertTrue(found >= newest(id, upTo), () -> id + " with the floor " + floor + " is at " + rows.get(id) + ", not at " + found);
        if (found > 0) {
            assertTrue(rows.get(id).contains(found) && history.mayHave(id.lo(), id.hi(), floor, upTo));
            foundWithFloor += floor > 1 ? 1 : 0;
        }
    }

    private long newest(final Id128 id, final long upTo) {
        return rows.containsKey(id) ? Objects.requireNonNullElse(rows.get(id).floor(Math.min(upTo, written)), 0L) : 0;
    }

    private static Id128 idAt(final Object words, final int at) {
        return new Id128(((long[]) words)[at + 1], ((long[]) words)[at]);
    }
}
