package io.suanpan.feed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Consumers of events. */
final class Events {
    static final Path PAGE = Path.of("../docs/integrate/feed.md");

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

    /** First block of a language on the manual's page. */
    static String block(final String language) throws IOException {
        final Matcher block = Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(Files.readString(PAGE));
        assertTrue(block.find());
        return block.group(1);
    }

    /** Runs the manual's consumer. Returns its line for each account. */
    static List<String> addUp(final List<String> events, final Path scratch) throws IOException, InterruptedException {
        requireEachVersionOnce(events);
        final Process python = new ProcessBuilder("python3", "-c", block("python")).redirectErrorStream(true)
            .redirectInput(Files.write(scratch.resolve("events.ndjson"), events).toFile()).start();
        final String said = new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, python.waitFor(), said);
        return said.lines().skip(1).toList();
    }

    /** Stricter than the manual's consumer, which ignores repeats. */
    private static void requireEachVersionOnce(final List<String> events) {
        final Map<Long, Long> versions = new HashMap<>();
        for (final String event : events) {
            for (final JsonNode leg : parse(event).path("legs")) {
                for (final JsonNode account : List.of(leg.get("debit"), leg.get("credit"))) {
                    assertEquals(versions.merge(account.get("account_id").asLong(), 1L, Long::sum), account.get("version").asLong(), event);
                }
            }
        }
    }

    /** Line of the manual's consumer. */
    static String line(final long... values) {
        return LongStream.of(values).mapToObj(Long::toString).collect(Collectors.joining(" "));
    }
}
