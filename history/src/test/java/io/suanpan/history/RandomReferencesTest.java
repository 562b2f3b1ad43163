package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random references with snapshots, restarts, kills and the switch of the rules, compared with a list of them all. */
@Tag(Campaign.SCALED)
class RandomReferencesTest {
    private static final int WORLDS = Campaign.size(2, 3);
    private static final int KILLS = Campaign.size(2, 3);
    private static final int STEPS = 40;
    private static final int PAYMENTS_A_SNAPSHOT = 150;

    @TempDir
    private Path directory;
    private final SplittableRandom random = new SplittableRandom(Seeds.next(RandomReferencesTest.class));

    private record Snapshot(long ordinal, long timestamp, RulesVersion rules) {}

    @Test
    void shouldAnswerLikeAListOfAllReferences() {
        for (int world = 0; world < WORLDS; world++) {
            run(directory.resolve("world" + world), world % 2 == 0 ? 1 + random.nextInt(40) : 500 + random.nextInt(2_000));
        }
    }

    private void run(final Path place, final int segment) {
        final ReferenceModel model = new ReferenceModel(random.nextLong());
        final List<Snapshot> snapshots = new ArrayList<>(List.of(new Snapshot(0, model.timestamp(), RulesVersion.V2)));
        DiskHistory history = open(place, segment, snapshots.get(0));
        for (int i = 0; i < 50; i++) {
            model.pay(history.references());
        }
        history.references().fsync();
        snapshots.set(0, new Snapshot(model.ordinal(), model.timestamp(), RulesVersion.V2));
        history.rules(RulesVersion.NEWEST);
        for (int step = 0; step < STEPS; step++) {
            for (int i = random.nextInt(Math.min(4 * segment, 1_000)); i > 0; i--) {
                model.pay(history.references());
                if (random.nextInt(200) == 0) { // a snapshot fsyncs later than it begins
                    snapshots.add(new Snapshot(model.ordinal(), model.timestamp(), RulesVersion.NEWEST));
                }
            }
            if (random.nextInt(4) == 0) {
                history.references().fsync();
            } else if (random.nextInt(5) == 0) {
                history.close();
                snapshots.subList(Math.max(1, snapshots.size() - random.nextInt(3)), snapshots.size()).clear();
                final Snapshot start = snapshots.get(snapshots.size() - 1);
                history = open(place, segment, start);
                history.rules(RulesVersion.NEWEST);
                model.cut(start.ordinal, start.timestamp);
            }
            model.compare(history.references(), 1 + (int) model.ordinal() / 20);
        }
        model.compare(history.references(), 1 + (int) model.ordinal() / 1_000);
        history.close();
    }

    private static DiskHistory open(final Path place, final int segment, final Snapshot start) {
        final DiskHistory history = new DiskHistory(new HistoryContext().directory(place).segmentRows(segment).cacheBytes(1 << 20)
            .damageListener(message -> {
                throw new AssertionError(message);
            }));
        history.rules(start.rules);
        history.references().continueAfter(start.ordinal, start.timestamp);
        return history;
    }

    @Test
    void shouldHaveAllReferencesUpToTheLastSnapshotAfterEachKill() throws IOException {
        int payments = 0;
        for (int i = 0; i < KILLS; i++) {
            payments = runAndKill(payments, 1 + random.nextInt(8));
            final ReferenceModel model = modelAfter(payments);
            try (DiskHistory history = continued(directory, model)) {
                model.compare(history.references(), 7);
            }
        }
        assertTrue(payments >= KILLS * PAYMENTS_A_SNAPSHOT);
    }

    /** Kills the child after some snapshots. Returns the number of payments in the last one. */
    private int runAndKill(final int start, final int snapshots) throws IOException {
        final Process child = ChildJvm.of(List.of("-Xmx256m"), RandomReferencesTest.class, directory.toString(), "" + start).start();
        try (BufferedReader output = new BufferedReader(new InputStreamReader(child.getInputStream(), StandardCharsets.UTF_8))) {
            for (int i = 1; i <= snapshots; i++) {
                assertEquals("" + (start + i * PAYMENTS_A_SNAPSHOT), output.readLine());
            }
        } finally {
            child.destroyForcibly().onExit().join();
        }
        return start + snapshots * PAYMENTS_A_SNAPSHOT;
    }

    private static ReferenceModel modelAfter(final int payments) {
        final ReferenceModel model = new ReferenceModel(1);
        for (int i = 0; i < payments; i++) {
            model.pay(null);
        }
        return model;
    }

    private static DiskHistory continued(final Path place, final ReferenceModel model) {
        return open(place, 40, new Snapshot(model.ordinal(), model.timestamp(), RulesVersion.NEWEST));
    }

    /**
     * The child. Continues from a snapshot, and pays without end.
     *
     * @param arguments directory, and the number of payments in the snapshot
     */
    public static void main(final String[] arguments) {
        final PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        final int start = Integer.parseInt(arguments[1]);
        final ReferenceModel model = modelAfter(start);
        final DiskHistory history = continued(Path.of(arguments[0]), model);
        for (int payments = start + 1;; payments++) {
            model.pay(history.references());
            if (payments % PAYMENTS_A_SNAPSHOT == 0) {
                history.references().fsync();
                out.println(payments);
            }
        }
    }
}
