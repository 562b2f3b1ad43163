package io.suanpan.node.golden;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.history.HistoryContext;
import io.suanpan.standalone.compose.NodeEngine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Campaign: a released history with merged runs and an index of old ids knows all its payments, also after this build has continued it.
 * The release wrote it in the scale model. A node of the usual size cannot use that index, and must find the payments without it.
 */
@Tag(Campaign.LONG)
class IndexedHistoryTest {
    /** As in {@code write_released_data.py}. */
    private static final int SCALE = 1024;
    private static final int NEW_BATCHES = 500;
    private static final int BATCH_ORDERS = 200;

    @TempDir
    private Path home;

    static Stream<Arguments> releasesAndScales() {
        return Release.all().stream().filter(release -> release.format() >= 6)
            .flatMap(release -> Stream.of(Arguments.of(release, SCALE), Arguments.of(release, 1)));
    }

    @ParameterizedTest
    @MethodSource("releasesAndScales")
    void shouldKnowAllOldPayments(final Release release, final int scale) throws Exception {
        ReleasedData.unpack(release.commit(), "indexed", home);
        final Path said = home.resolve("said.txt");
        final Process child = ChildJvm.of(List.of("-Xmx512m", "-D" + HistoryContext.SCALE + '=' + scale), Opener.class, home.toString())
            .redirectErrorStream(true).redirectOutput(said.toFile()).start();
        try {
            final int exitCode = child.waitFor();
            assertEquals(0, exitCode, Files.readString(said));
        } finally {
            child.destroyForcibly();
        }
    }

    /** Program that opens the data twice. The scale is a property of a whole JVM. */
    static final class Opener {
        private Opener() {}

        public static void main(final String[] args) throws Exception {
            final ReleasedData data = new ReleasedData(Path.of(args[0]));
            try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
                assertEquals(List.of(), node.refusedSnapshots());
                assertTrue(node.snapshot().sequence() > 0);
                requireOldPayments(data, node);
                data.books(node).requireWhole();
                for (int batch = 0; batch < NEW_BATCHES; batch++) {
                    data.books(node).requireResults(newOrders(batch), "ok");
                }
            }
            try (NodeEngine node = data.opening("data").takingSnapshots().open()) {
                requireOldPayments(data, node);
                for (int batch = 0; batch < NEW_BATCHES; batch += 10) {
                    data.books(node).requireResults(newOrders(batch), "exists");
                }
                assertEquals(0, node.history().lost());
            }
        }

        private static void requireOldPayments(final ReleasedData data, final NodeEngine node) throws Exception {
            for (final String batch : data.lines("old.ndjson")) {
                data.books(node).requireResults(List.of(batch.substring(1, batch.length() - 1).split("(?<=}),")), "exists");
            }
        }

        /** Their numbers continue a series of the release. */
        private static List<String> newOrders(final int batch) {
            return IntStream.range(0, BATCH_ORDERS).mapToObj(i -> "{'op':'pay_order','payer':13,'payee':14,'amount':500,'rule':'shop',"
                + "'number':'A-" + (1_000_000 + batch * BATCH_ORDERS + i) + "'}").toList();
        }
    }
}
