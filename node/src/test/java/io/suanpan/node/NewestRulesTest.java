package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.process.ChildJvm;
import io.suanpan.engine.process.Release;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.journal.file.RestoreMark;
import io.suanpan.node.damage.DataDirectory;
import io.suanpan.node.golden.ReleasedBooks;
import io.suanpan.node.golden.ReleasedData;
import io.suanpan.standalone.compose.NodeEngine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The books of each release take payments only under the newest rules. {@link RollingUpgradeTest} has the cluster. */
class NewestRulesTest {
    private static final String NEWEST = Integer.toString(RulesVersion.NEWEST.number());
    /** Older rules refuse its field {@code by_channel}, or the call. */
    private static final String ORDER = "{'op':'pay_order','number':'after the switch','payer':11,'payee':12,'amount':7,'by_channel':true}";
    private static final int KILLED = 9;
    private static final int KILLS = 3;

    @TempDir
    private Path home;
    private ReleasedData data;

    /** Program that dies some nanoseconds after the switch has got its timestamp. */
    static final class Dying {
        private Dying() {}

        public static void main(final String[] args) throws InterruptedException {
            final Thread killer = new Thread(() -> {
                LockSupport.park();
                LockSupport.parkNanos(Long.parseLong(args[2]));
                Runtime.getRuntime().halt(KILLED);
            });
            killer.start();
            new ReleasedData(Path.of(args[0])).opening(args[1]).clock(() -> {
                LockSupport.unpark(killer);
                return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
            }).open();
            LockSupport.unpark(killer); // an earlier run has finished the switch
            killer.join();
        }
    }

    static List<Release> releases() {
        return Release.inTurn(_ -> true);
    }

    @ParameterizedTest
    @MethodSource("releases")
    @Tag(Campaign.LONG)
    void shouldPayUnderTheNewestRulesAndSurviveKills(final Release release) throws Exception {
        data = ReleasedData.unpack(release.commit(), "standalone", home);
        final String books = release.format() == 1 ? "new" : "data";
        if (release.format() == 1) {
            data.run(0, "migrate --config @suanpan.conf --data @data --archive @archive --to @new");
        }
        final SplittableRandom random = new SplittableRandom(Seeds.next(NewestRulesTest.class));
        for (int kill = 0; kill < KILLS; kill++) {
            final long delayNs = random.nextLong(TimeUnit.MILLISECONDS.toNanos(1L << (2 * kill)));
            assertEquals(KILLED, ChildJvm.of(List.of("-Xmx256m"), Dying.class, home.toString(), books, Long.toString(delayNs)).inheritIO()
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start().waitFor());
        }

        try (ServingNode node = serve(books)) {
            assertEquals(NEWEST, rules(node));
            asked(node).requireWhole();
            assertEquals("ok", result(node, ORDER));
            node.kill();
        }
        try (ServingNode node = serve(books)) {
            assertEquals("exists", result(node, ORDER));
            node.kill();
        }

        final String journal = " --data @" + books + " --archive @archive";
        assertTrue(data.run(0, "audit" + journal).contains("EQUAL"));
        DataDirectory.delete(data.path(books + "/history"));
        data.run(0, "history rebuild --config @suanpan.conf" + journal);
        try (NodeEngine node = data.opening(books).open()) {
            assertEquals(0, node.history().lost());
            data.books(node).requireResults(data.lines("retries.ndjson"), "exists");
            data.books(node).requireResults(List.of(ORDER), "exists");
        }
    }

    @Test
    void shouldKeepTheRulesOfRestoredBooksUntilTheyAreOpened() throws Exception {
        data = ReleasedData.unpack(Release.last().commit(), "killed", home);
        RestoreMark.put(data.path("data"));
        try (ServingNode node = serve("data")) {
            assertEquals(Integer.toString(Release.last().format()), rules(node));
            assertEquals(503, node.post(ORDER).statusCode());
            data.run(0, "restore open --node 127.0.0.1:" + node.port());
            assertEquals(NEWEST, rules(node));
            assertEquals("ok", result(node, ORDER));
        }
    }

    @Test
    void shouldSwitchWhenAProgramOpensRestoredBooks() throws Exception {
        data = ReleasedData.unpack(Release.last().commit(), "killed", home);
        RestoreMark.put(data.path("data"));
        try (NodeEngine node = data.opening("data").open()) {
            assertEquals(Release.last().format(), node.host().rules().number());
            node.engine().openBooks();
            assertEquals(RulesVersion.NEWEST, node.host().rules());
        }
    }

    @Test
    void shouldCloseRestoredBooksWhoseOwnRulesCannot() throws Exception {
        data = ReleasedData.unpack(ReleasedData.FORMAT_2, "standalone", home);
        RestoreMark.put(data.path("data"));
        try (NodeEngine node = data.opening("data").open()) {
            assertTrue(node.engine().isAwaitingOpening());
        }
    }

    @Test
    void shouldLeaveTheRulesToReaders() throws Exception {
        data = ReleasedData.unpack(Release.last().commit(), "aging", home);
        for (final String reader : List.of("snapshot --config @suanpan.conf", "audit --archive @archive",
            "backup --to @copy --config @suanpan.conf")) {
            data.run(0, reader + " --data @data");
        }
        try (NodeEngine node = data.opening("data").sendingNoCommand().open()) {
            assertEquals(Release.last().format(), node.host().rules().number());
        }
    }

    private ServingNode serve(final String books) throws IOException {
        return new ServingNode(Files.createTempDirectory(home, "run"), data.path(books), Files.readString(data.path("suanpan.conf")));
    }

    private ReleasedBooks asked(final ServingNode node) {
        return new ReleasedBooks(data, line -> FlatJson.of(node.post(line).body()));
    }

    private static String rules(final ServingNode node) throws IOException {
        return FlatJson.of(node.get("/v1/rules").body()).get("rules");
    }

    private static String result(final ServingNode node, final String command) throws IOException {
        return FlatJson.of(node.post(command).body()).get("result");
    }
}
