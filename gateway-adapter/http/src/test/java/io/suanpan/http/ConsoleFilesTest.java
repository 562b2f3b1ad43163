package io.suanpan.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Files of the console, without a browser. {@code ConsoleTest} in {@code node} uses one. */
class ConsoleFilesTest {
    private static final Path SOURCES = Path.of("src/main/resources/io/suanpan/http/console");

    /** First group of each match in some files. */
    private static Set<String> find(final String glob, final String pattern) throws IOException {
        final Set<String> found = new TreeSet<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(SOURCES, glob)) {
            for (final Path file : files) {
                Pattern.compile(pattern).matcher(Files.readString(file)).results().forEach(match -> found.add(match.group(1)));
            }
        }
        return found;
    }

    @Test
    void shouldHaveEachTextInChinese() throws IOException {
        assertEquals(find("*.js", "\\bt\\(\\s*'([^']*)'"), find("zh.js", "\n  '([^']*)':"));
    }

    @Test
    void shouldHaveEachFileThatAnotherNames() throws IOException {
        final Set<String> names = find("*", "['\"](?:\\.|/console)/([\\w.-]+)");
        assertTrue(names.containsAll(List.of("uplot.js", "currencies.js", "main.js")), names::toString);
        names.forEach(name -> assertNotNull(ConsoleFiles.find("/console/" + name), name));
    }

    @Test
    void shouldLetOtherSitesLinkToThePageButNotReadTheData() throws IOException {
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(new LedgerContext().accounts(10).transfers(100).holds(10)));
            HttpDoor door = new HttpDoor(new HttpContext().port(0), new Node(engine, Durability.MEMORY))) {
            door.open();
            final DoorClient client = new DoorClient(door.port());
            final HttpResponse<String> page = client.send(client.request("/console").header("Sec-Fetch-Site", "cross-site"));
            assertEquals(200, page.statusCode());
            assertTrue(page.headers().firstValue("Content-Security-Policy").orElseThrow().contains("frame-ancestors 'none'"));
            assertEquals(403, client.send(client.request("/v1/trends").header("Sec-Fetch-Site", "cross-site")).statusCode());
            assertTrue(client.raw("GET /console HTTP/1.1\r\nHost: evil.example\r\nConnection: close\r\n\r\n").startsWith("HTTP/1.1 421"));
            assertEquals(405, client.send(client.request("/console").POST(BodyPublishers.noBody())).statusCode());
            assertEquals(400, client.get("/console/../Router.class").statusCode());
            assertEquals(404, client.get("/console/nothing.js").statusCode());
            final HttpResponse<String> root = client.get("/");
            assertEquals("302 /console", root.statusCode() + " " + root.headers().firstValue("Location").orElse(""));
        }
    }
}
