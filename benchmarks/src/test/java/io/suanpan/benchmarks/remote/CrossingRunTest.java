package io.suanpan.benchmarks.remote;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.benchmarks.report.Report;
import io.suanpan.client.Coordinator;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Campaign.LONG)
class CrossingRunTest {
    @TempDir
    private Path directory;

    @Test
    void shouldMeasureBothKindsAndCheckTheBooks() throws IOException, InterruptedException {
        final Report report = new CrossingRun(new Committing(), directory, (phase, done, note) -> {}).run(0, 0.05);
        assertTrue(report.isValid() && report.number("tps") > 0 && report.number("inside_per_s") > 0, report::headline);
        assertTrue(report.headline().contains("cross-shard payments/s"), report::headline);
    }

    /** Coordinator in memory that commits each transaction. */
    private static final class Committing implements Coordinator {
        private final Map<Thread, List<String>> branches = new ConcurrentHashMap<>();
        private volatile Participant participant;

        @Override
        public String current() {
            return branches.containsKey(Thread.currentThread()) ? Thread.currentThread().toString() : null;
        }

        @Override
        public void run(final String name, final Runnable work) {
            branches.put(Thread.currentThread(), new ArrayList<>());
            work.run();
            branches.remove(Thread.currentThread()).forEach(participant::confirm);
        }

        @Override
        public void enlist(final String resource, final String branch) {
            branches.get(Thread.currentThread()).add(branch);
        }

        @Override
        public void rollBack(final String xid) {
            throw new IllegalStateException("nothing is rolled back");
        }

        @Override
        public void serve(final String resource, final Participant value) {
            participant = value;
        }
    }
}
