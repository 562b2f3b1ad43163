package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.suanpan.engine.process.Programs;
import io.suanpan.engine.stream.Campaign;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Consumers of events. */
final class Events {
    static final Path PAGE = Path.of("../../docs/integrate/feed.md");

    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Events() {}

    static JsonNode parse(final String json) {
        try {
            return MAPPER.readTree(json);
        } catch (final JsonProcessingException e) {
            throw new AssertionError(json, e);
        }
    }

    static String idOf(final String event) {
        return parse(event).get("id").asText();
    }

    static List<String> withoutHeartbeats(final List<String> events) {
        return events.stream().filter(event -> !event.contains("\"type\":\"heartbeat\"")).toList();
    }

    /** First block on the manual's page with a language, and perhaps the beginning of a line after it. */
    static String block(final String language, final String begin) throws IOException {
        final Matcher block = Pattern.compile("(?s)```" + language + "\n(" + begin + ".*?)```").matcher(Files.readString(PAGE));
        assertTrue(block.find());
        return block.group(1);
    }

    /** Adds up the legs, and returns a line for each account. In campaigns the manual's consumer, which needs Python, must agree. */
    static List<String> addUp(final List<String> events, final Path scratch) throws IOException, InterruptedException {
        final List<String> lines = addEachVersionOnce(events);
        if (Campaign.isOn()) {
            assertEquals(lines, consume("import collections", events, scratch).stream().skip(1).toList());
        }
        return lines;
    }

    /** Runs the manual's consumer that begins with some text. */
    static List<String> consume(final String begin, final List<String> events, final Path scratch)
        throws IOException, InterruptedException {
        final Process python = new ProcessBuilder(Programs.require("python3"), "-c", block("python", begin)).redirectErrorStream(true)
            .redirectInput(Files.write(scratch.resolve("events.ndjson"), events).toFile()).start();
        final String said = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, python.waitFor(), said);
        return said.lines().toList();
    }

    /** Stricter than the manual's consumer, which ignores repeats. */
    private static List<String> addEachVersionOnce(final List<String> events) {
        final Map<Long, long[]> accounts = new TreeMap<>();
        for (final String event : events) {
            for (final JsonNode leg : parse(event).path("legs")) {
                int column = 2; // behind the account and its version
                for (final JsonNode account : List.of(leg.get("debit"), leg.get("credit"))) {
                    final long[] row = accounts.computeIfAbsent(account.get("account_id").asLong(), id -> new long[] {id, 0, 0, 0, 0, 0});
                    assertEquals(++row[1], account.get("version").asLong(), event);
                    row[column++] += leg.get("pending").asLong();
                    row[column++] += leg.get("posted").asLong();
                }
            }
        }
        return accounts.values().stream().map(Events::line).toList();
    }

    /** Line of the manual's consumer. */
    static String line(final long... values) {
        return LongStream.of(values).mapToObj(Long::toString).collect(Collectors.joining(" "));
    }
}
