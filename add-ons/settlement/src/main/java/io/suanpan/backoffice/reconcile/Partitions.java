package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.parts.Buckets;
import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.parts.Workers;
import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Rows of both sides, divided by the hashes of their keys. Each partition is sorted and matched alone, so that all cores work, and time
 * grows only with the number of rows. Any thread can add rows.
 */
final class Partitions implements Closeable {
    private static final int BITS = 10;
    private static final int COUNT = 1 << BITS;
    /** Fewer rows are not worth a task of their own. */
    private static final int ROWS_A_TASK = 2_048;
    private static final int MOST_HOLDS = 20_000;

    private final ReconcileSettings context;
    private final Movement.Source source;
    /** Our rows, their rows, and our open holds, for each partition. */
    private final Buckets buckets;
    private final LongAdder ours = new LongAdder();
    private final LongAdder theirs = new LongAdder();

    /** Figures of some partitions. */
    static final class Counts {
        final Map<Summary.Group, Summary.Tally> tallies = new HashMap<>();
        long rows;
        long leftOut;
        long unsettled;
    }

    /** The source tells what has become of holds; null = the rows do. */
    Partitions(final ReconcileSettings context, final Movement.Source source) {
        this.context = context;
        this.source = source;
        buckets = new Buckets(context.work(), 3 * COUNT);
    }

    void addOurs(final Row row) throws IOException {
        ours.increment();
        add(source != null && row.status() == Status.PENDING ? 2 * COUNT : 0, row);
    }

    void addTheirs(final Row row) throws IOException {
        theirs.increment();
        add(COUNT, row);
    }

    long ourRows() {
        return ours.sum();
    }

    /**
     * Compares both sides.
     *
     * @param compared kinds of our rows that count
     * @param listener receives the matches that are not {@linkplain Match#isPlain plain}
     */
    Counts match(final Predicate<Kind> compared, final OrderControls controls, final ReconcileProgress progress,
        final Match.Listener listener) throws IOException {
        final long rows = ours.sum() + theirs.sum();
        final int tasks = (int) Math.min(COUNT, rows / ROWS_A_TASK + 1);
        final Counts all = new Counts();
        try (SortedLines findings = context.sortedLines()) {
            Workers.run(tasks, task -> match(task * COUNT / tasks, (task + 1) * COUNT / tasks, compared, controls, findings), counts -> {
                counts.tallies.forEach((group, tally) -> all.tallies.merge(group, tally, Summary.Tally::plus));
                all.rows += counts.rows;
                all.leftOut += counts.leftOut;
                all.unsettled += counts.unsettled;
                progress.onProgress("matching", all.rows, all.rows, rows);
            });
            findings.sort("sorting the breaks", progress);
            for (long done = 1; done <= findings.count(); done++) {
                listener.onMatch(Match.ofLine(findings.next()));
                progress.onProgress("listing the breaks", done, done, findings.count());
            }
        }
        return all;
    }

    @Override
    public void close() throws IOException {
        buckets.close();
    }

    private void add(final int side, final Row row) throws IOException {
        buckets.add(side + ((row.key().hashCode() * 0x9E37_79B9) >>> (Integer.SIZE - BITS)), row.line().getBytes(StandardCharsets.UTF_8));
    }

    private Counts match(final int first, final int end, final Predicate<Kind> compared, final OrderControls controls,
        final SortedLines findings) throws IOException {
        final long memoryBytes = context.sortBytes() / (2L * Workers.COUNT);
        try (SortedLines own = new SortedLines(context.work(), memoryBytes);
            SortedLines other = new SortedLines(context.work(), memoryBytes)) {
            final Counts counts = new Counts();
            final long bytes = IntStream.range(first, end)
                .mapToLong(part -> buckets.bytes(part) + buckets.bytes(COUNT + part) + buckets.bytes(2 * COUNT + part)).sum();
            if (bytes < memoryBytes) {
                final PlainPairs pairs = new PlainPairs((int) (ours.sum() * (end - first) / COUNT));
                readOurs(first, end, (line, start, length) -> pairs.add(true, line, start, length));
                read(COUNT + first, COUNT + end, (line, start, length) -> pairs.add(false, line, start, length));
                pairs.divide(compared, counts, own, other);
            } else {
                readOurs(first, end, asText(own::add));
                read(COUNT + first, COUNT + end, asText(other::add));
            }
            own.sort("", ReconcileProgress.NONE);
            other.sort("", ReconcileProgress.NONE);
            final OrderControls.FailedSales failed = controls.new FailedSales();
            final PendingRows.SameBill pending = new PendingRows.SameBill();
            final Side ourSide = new Side(own, true, context.keys().addLegs(), compared, failed::onOurs);
            final boolean isCarried = source != null;
            final Matcher matcher = new Matcher(ourSide, new Side(other, false, false, kind -> true, failed::onTheirs), isCarried,
                match -> {
                    final Match finding = source == null ? match : pending.filter(match);
                    if (!match.isUnsettled()) {
                        counts.tallies.merge(new Summary.Group(match.outcome(), match.kind()), Summary.Tally.of(match),
                            Summary.Tally::plus);
                    }
                    if (!match.isPlain()) {
                        synchronized (this) {
                            findings.add(finding.line());
                        }
                    }
                });
            matcher.run();
            failed.end();
            counts.rows += own.count() + other.count();
            counts.leftOut = ourSide.leftOut();
            counts.unsettled = matcher.unsettled();
            return counts;
        }
    }

    private void readOurs(final int first, final int end, final Buckets.Reader own) throws IOException {
        read(first, end, own);
        final List<Row> holds = new ArrayList<>();
        read(2 * COUNT + first, 2 * COUNT + end, asText(line -> {
            holds.add(Row.ofLine(line));
            if (holds.size() == MOST_HOLDS) {
                addHolds(holds, first, end, own);
            }
        }));
        addHolds(holds, first, end, own);
    }

    /** Moves holds to our side. One says nothing beside its capture, so only the others cost a read of their state. */
    private void addHolds(final List<Row> holds, final int first, final int end, final Buckets.Reader own) throws IOException {
        if (holds.isEmpty()) {
            return;
        }
        final Map<List<?>, List<Row>> alone = new HashMap<>(holds.stream().collect(Collectors.groupingBy(Partitions::wholeKey)));
        read(first, end, asText(line -> {
            final Row row = Row.ofLine(line);
            if (row.status() == Status.SUCCESS) {
                alone.remove(wholeKey(row));
            }
        }));
        final Set<Id128> failed = source
            .failedHolds(alone.values().stream().flatMap(List::stream).map(hold -> OrderNumber.ofText(hold.reference())).toList());
        for (final Row hold : holds) {
            final boolean hasFailed = !failed.isEmpty() && failed.contains(OrderNumber.ofText(hold.reference()));
            final byte[] line = (hasFailed ? hold.withStatus(Status.FAILED) : hold).line().getBytes(StandardCharsets.UTF_8);
            own.onRecord(line, 0, line.length);
        }
        holds.clear();
    }

    private static List<?> wholeKey(final Row row) {
        return List.of(row.key(), row.parts());
    }

    private void read(final int first, final int end, final Buckets.Reader lines) throws IOException {
        for (int bucket = first; bucket < end; bucket++) {
            buckets.read(bucket, false, lines);
        }
    }

    private static Buckets.Reader asText(final Receiver<String> lines) {
        return (bytes, start, length) -> lines.take(new String(bytes, start, length, StandardCharsets.UTF_8));
    }
}
