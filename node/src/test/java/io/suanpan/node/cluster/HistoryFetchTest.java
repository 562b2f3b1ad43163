package io.suanpan.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.suanpan.engine.ledger.books.RecordTable;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.history.DiskHistory;
import io.suanpan.history.HistoryContext;
import io.suanpan.http.HttpAnswer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Copy of a member's history over HTTP, piece by piece, while the member renews it. */
@Timeout(120)
class HistoryFetchTest {
    private static final int ROWS = 2_000;
    private static final int PIECE_BYTES = 20_000;

    @TempDir
    private Path home;

    /** Member with a history of its own, which takes snapshots when the test wants it. */
    private final class Member implements AutoCloseable {
        private final Path directory;
        private final DiskHistory history;
        private volatile HistoryCopy resource;
        private final HttpServer server;
        private final Random random;
        private volatile long snapshot = -1;
        private long rows;
        private volatile byte[] list;

        Member(final int id) {
            directory = home.resolve("member-" + id + "/history");
            random = new Random(id);
            history = new DiskHistory(new HistoryContext().directory(directory).segmentRows(ROWS));
            resource = new HistoryCopy(id, directory, () -> snapshot, PIECE_BYTES);
            try {
                server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
            server.createContext(HistoryCopy.PATH, this::answer);
            server.start();
        }

        private void answer(final HttpExchange exchange) throws IOException {
            final String path = exchange.getRequestURI().getPath();
            final boolean isList = path.equals(HistoryCopy.PATH);
            final HttpAnswer answer = !isList ? resource.look(path.substring(HistoryCopy.PATH.length() + 1))
                : list != null ? new HttpAnswer(200, list) : resource.look();
            exchange.sendResponseHeaders(answer.status(), answer.body().length);
            exchange.getResponseBody().write(answer.body());
            exchange.close();
        }

        URI uri() {
            return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        }

        /** Makes records, and a snapshot after them. */
        void snapshotAfter(final int more) throws IOException {
            for (int i = 0; i < more; i++) {
                final long[] row = new long[RecordHistory.ROW];
                for (int word = 0; word < row.length; word++) {
                    row[word] = random.nextLong();
                }
                row[RecordHistory.ID_HI] = 0;
                row[RecordHistory.ID_LO] = ++rows;
                history.append(rows, 1, row, 0, row, RecordTable.ROW, row, RecordHistory.UNCONFIRMED_AT);
            }
            history.fsync();
            history.copy();
            final Path copy = directory.resolveSibling("history-copy");
            // as if it had been a while ago
            Files.setLastModifiedTime(copy, FileTime.fromMillis(Files.getLastModifiedTime(copy).toMillis() - 5_000));
            snapshot = rows;
        }

        @Override
        public void close() {
            server.stop(0);
            history.close();
        }
    }

    private Path fetched() {
        return home.resolve("backup/history");
    }

    private HistoryFetch fetch(final URI... nodes) {
        return new HistoryFetch(List.of(nodes), fetched(), 0);
    }

    private static void finish(final HistoryFetch fetch, final long snapshot) {
        Await.until("the history is there", () -> fetch.poll(snapshot));
    }

    private static void poll(final HistoryFetch fetch, final long snapshot, final long bytes) {
        Await.until("a part of the history is there", () -> {
            assertFalse(fetch.poll(snapshot));
            return fetch.bytes() >= bytes;
        });
    }

    /** Checks a copy of the fetched history, because opening it changes it. */
    private void requireRows(final long rows) throws IOException {
        final Path opened = Files.createTempDirectory(home, "opened");
        try (Stream<Path> files = Files.list(fetched())) {
            for (final Path file : files.toList()) {
                Files.copy(file, opened.resolve(file.getFileName()));
            }
        }
        try (DiskHistory history = new DiskHistory(new HistoryContext().directory(opened).segmentRows(ROWS))) {
            assertEquals(0, history.lost());
            assertEquals(rows, history.durable());
            final long[] row = new long[RecordHistory.ROW];
            for (long id = 1; id <= rows; id++) {
                assertEquals(id, history.find(id, 0, row));
            }
        }
    }

    private static long bytesIn(final Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.mapToLong(file -> file.toFile().length()).sum();
        }
    }

    @Test
    void shouldFetchTheIndexAndHideItFromEarlierReleases() throws IOException {
        try (Member member = new Member(0)) {
            final HistoryFetch fetch = fetch(member.uri());
            final Path copy = member.directory.resolveSibling("history-copy");
            final Path lasting = Files.write(home.resolve("1-2.lasting"), new byte[3 * PIECE_BYTES]);
            final Set<Object> inodes = new HashSet<>();
            for (int round = 1; round <= 2; round++) {
                member.snapshotAfter(10);
                final FileTime generation = Files.getLastModifiedTime(copy);
                Files.createLink(Files.createDirectories(copy.resolve("ids")).resolve("1-2.lasting"), lasting);
                Files.writeString(copy.resolve("ids/round-" + round), "merged soon");
                Files.setLastModifiedTime(copy, generation);
                finish(fetch, member.snapshot);
                inodes.add(Files.getAttribute(fetched().resolve("ids/1-2.lasting"), "unix:ino"));
            }
            assertEquals(1, inodes.size());
            assertEquals("merged soon", Files.readString(fetched().resolve("ids/round-2")));
            assertFalse(Files.exists(fetched().resolve("ids/round-1")));
            assertFalse(NodeJson.read(new String(member.resource.look().body(), StandardCharsets.UTF_8)).rows().toString().contains("/"));
            assertFalse(HistoryFiles.isName("ids/..") || HistoryFiles.isName("ids/../CURRENT"));
        }
    }

    @Test
    void shouldFetchWhatIsNewAndKeepTheOldCopyUntilThen() throws IOException {
        try (Member member = new Member(0)) {
            member.snapshotAfter(ROWS);
            final HistoryFetch fetch = fetch(member.uri());
            finish(fetch, ROWS);
            requireRows(ROWS);
            final long first = fetch.bytes();

            member.snapshotAfter(ROWS);
            poll(fetch, 2 * ROWS, first + PIECE_BYTES);
            requireRows(ROWS);
            finish(fetch, 2 * ROWS);
            requireRows(2 * ROWS);
            assertTrue(fetch.bytes() < first + 0.75 * bytesIn(fetched()), "it fetched everything again: " + fetch.bytes());
        }
    }

    @Test
    void shouldContinueWithACopyThatWasRenewed() throws IOException {
        try (Member member = new Member(0)) {
            member.snapshotAfter(ROWS);
            final HistoryFetch fetch = fetch(member.uri());
            poll(fetch, ROWS, 3 * PIECE_BYTES);
            member.snapshotAfter(ROWS);
            finish(fetch, ROWS);
            requireRows(2 * ROWS);
            assertTrue(fetch.bytes() < bytesIn(fetched()) + 3 * PIECE_BYTES, "it fetched everything again: " + fetch.bytes());
        }
    }

    @Test
    void shouldContinueAfterAnInterruption() throws IOException {
        try (Member member = new Member(0); Member other = new Member(1)) {
            other.snapshotAfter(ROWS);
            member.snapshotAfter(ROWS);
            final HistoryFetch interrupted = fetch(member.uri());
            poll(interrupted, ROWS, 5 * PIECE_BYTES);
            final HistoryFetch fetch = fetch(other.uri(), member.uri());
            finish(fetch, ROWS);
            requireRows(ROWS);
            assertTrue(fetch.bytes() < bytesIn(fetched()) - 4 * PIECE_BYTES, "it fetched everything again: " + fetch.bytes());
        }
    }

    /** The files of two members have the same names and lengths, and other contents. */
    @Test
    void shouldNotMixTheFilesOfTwoMembers() throws IOException {
        try (Member other = new Member(1)) {
            other.snapshotAfter(ROWS);
            final HistoryFetch fetch;
            try (Member member = new Member(0)) {
                member.snapshotAfter(ROWS);
                fetch = fetch(member.uri(), other.uri());
                poll(fetch, ROWS, 5 * PIECE_BYTES);
            }
            finish(fetch, ROWS);
            requireRows(ROWS);
            assertTrue(fetch.bytes() > bytesIn(fetched()) + 3 * PIECE_BYTES, "it kept files of the first member: " + fetch.bytes());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", "MANIFEST-", "CURRENT"})
    void shouldUseNoDamagedFileAndNameItsMemberAndTurnToAnother(final String kind) throws IOException {
        try (Member damaged = new Member(0); Member other = new Member(1)) {
            damaged.snapshotAfter(ROWS);
            try (Stream<Path> files = Files.list(damaged.directory.resolveSibling("history-copy"))) {
                final Path file = files.filter(one -> one.getFileName().toString().contains(kind))
                    .max(Comparator.comparingLong(one -> one.toFile().length())).orElseThrow();
                final byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length / 2] ^= 1;
                Files.write(file, bytes);
            }
            final HistoryFetch fetch = fetch(damaged.uri(), other.uri());
            Await.until("it names the member", () -> {
                assertFalse(fetch.poll(ROWS));
                return String.valueOf(fetch.obstacle()).contains("the history from member 0 at " + damaged.uri() + " is damaged");
            });
            assertFalse(Files.exists(fetched()));
            other.snapshotAfter(ROWS);
            finish(fetch, ROWS);
            assertTrue(fetch.summary().contains("from member 1"), fetch.summary());
            requireRows(ROWS);
        }
    }

    @Test
    void shouldWaitForTheCopyOfTheSnapshot() throws IOException {
        try (Member member = new Member(0)) {
            final HistoryFetch fetch = fetch(member.uri(), URI.create("http://127.0.0.1:1"));
            assertFalse(fetch.poll(ROWS));
            assertEquals(member.uri() + " has no copy of this snapshot's history yet; http://127.0.0.1:1 " + NodeClient.DOWN,
                fetch.obstacle());
            member.snapshotAfter(ROWS);
            finish(fetch, ROWS);
            requireRows(ROWS);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"../../evil", "/tmp/evil", "..", ".", "", "a/b", "a\\\\b", ".hidden", "a..sst", "a.sst\\n", "a\\u0000.sst"})
    void shouldRefuseAForeignFileName(final String name) throws IOException {
        try (Member member = new Member(0)) {
            member.snapshotAfter(1);
            member.list = ("{\"member\":0,\"snapshot\":1,\"generation\":\"1\",\"files\":[{\"name\":\"" + name
                + "\",\"bytes\":1,\"written\":\"1\"}]}").getBytes(US_ASCII);
            final HistoryFetch fetch = fetch(member.uri());
            assertFalse(fetch.poll(1));
            assertTrue(fetch.obstacle().contains("which is no file of a history"), fetch.obstacle());
            assertFalse(Files.exists(home.resolve("backup")));
            assertNull(member.resource.look("1/" + name + "/0"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "{", "[]", "{}", "{\"member\":0,\"snapshot\":1,\"generation\":\"1\",\"files\":[]}",
        "{\"member\":0,\"snapshot\":1,\"files\":[{\"name\":\"CURRENT\",\"bytes\":-1,\"written\":\"1\"}]}"})
    void shouldRefuseADamagedList(final String list) {
        try (Member member = new Member(0)) {
            member.list = list.getBytes(US_ASCII);
            final HistoryFetch fetch = fetch(member.uri());
            assertFalse(fetch.poll(1));
            assertTrue(fetch.obstacle().matches("http://127.0.0.1:\\d+ (sent|lists) .*"), fetch.obstacle());
            assertFalse(Files.exists(home.resolve("backup")));
        }
    }

    @Test
    void shouldNotWaitForAClusterWithoutAHistory() {
        try (Member member = new Member(0)) {
            member.resource = new HistoryCopy(0, null, () -> ROWS);
            assertTrue(fetch(member.uri()).poll(ROWS));
            assertFalse(Files.exists(fetched()));
            assertNull(member.resource.look("1/CURRENT/0"));
        }
    }
}
