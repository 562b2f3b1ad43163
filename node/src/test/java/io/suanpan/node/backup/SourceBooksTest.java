package io.suanpan.node.backup;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateException;
import io.suanpan.journal.file.LineageNote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceBooksTest {
    @Test
    void shouldNoticeARestoreIfTheFirstAnswerIsLate(@TempDir final Path copy) throws IOException {
        LineageNote.write(Files.createDirectory(copy.resolve("journal")), new Lineage(7, 0, 0, 0, false));
        final byte[] books = "{\"identity\":\"07\",\"epoch\":\"2026-01-01T00:00:00Z\"}".getBytes(StandardCharsets.UTF_8);
        final AtomicInteger requests = new AtomicInteger();
        final HttpServer member = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        final long firstAnswerNs = System.nanoTime() + 2_000_000_000L;
        member.createContext("/", exchange -> {
            if (requests.incrementAndGet() > 1 || System.nanoTime() - firstAnswerNs > 0) {
                exchange.sendResponseHeaders(200, books.length);
                exchange.getResponseBody().write(books);
                exchange.close();
            }
        });
        member.start();
        try {
            final SourceBooks source = new SourceBooks(List.of(URI.create("http://127.0.0.1:" + member.getAddress().getPort())), copy);
            final String message = assertThrows(StateException.class, source::require).getMessage();
            assertTrue(message.contains("is from before the restore"), message);
        } finally {
            member.stop(0);
        }
    }
}
