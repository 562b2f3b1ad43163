package io.suanpan.benchmarks.released;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonStreamContext;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Facts about a build on which programs can rely, by subject. A fact is one word, such as {@code --data} or
 * {@code amount:number}. In a file, each line has a subject, a tab, and its facts.
 */
final class Surface {
    /** End of the fact that an option is required. This is the only kind of fact that may go, and must not come. */
    static final String REQUIRED = "!";

    /** Members whose values programs compare or store. */
    private static final Pattern PINNED = Pattern.compile("(.*\\.)?(op|result|reason|type|status|kind|role|outcome|applied|reversed|side"
        + "|durability|member|flags\\[]|id|transfer_id|hold_id|original_id|user_data_128)");
    /** Objects whose names are measured, not offered. */
    private static final Pattern MEASURED = Pattern.compile("(.*\\.)?(thread_cores|answers|tasks)\\..*");
    private static final Pattern SAMPLE_LABEL = Pattern.compile("[{,](\\w+)=\"([^\"]*)\"");
    private static final Set<String> CHANGING_LABELS = Set.of("version", "java", "status");

    private final Map<String, Set<String>> facts = new LinkedHashMap<>();

    /** Receiver of the values in a JSON text. */
    @FunctionalInterface
    private interface Values {
        void onValue(String path, JsonToken token, String text);
    }

    static Surface read(final Path file) throws IOException {
        final Surface surface = new Surface();
        for (final String line : Files.readAllLines(file)) {
            final String[] parts = line.split("\t", 2);
            List.of(parts[1].split(" ", -1)).forEach(fact -> surface.add(parts[0], fact));
        }
        return surface;
    }

    void write(final Path file) throws IOException {
        Files.write(file, facts.entrySet().stream().map(entry -> entry.getKey() + '\t' + String.join(" ", entry.getValue())).toList());
    }

    void add(final String subject, final String fact) {
        facts.computeIfAbsent(subject, key -> new LinkedHashSet<>()).add(fact.replace(" ", ""));
    }

    /** Lists what a later build lacks or newly requires, each as the subject, a colon and the fact. */
    List<String> brokenBy(final Surface later) {
        final List<String> broken = new ArrayList<>();
        facts.forEach((subject, offered) -> {
            final Set<String> now = later.facts.getOrDefault(subject, Set.of());
            offered.stream().filter(fact -> !fact.endsWith(REQUIRED) && !now.contains(fact))
                .forEach(fact -> broken.add(subject + ": " + fact));
            now.stream().filter(fact -> fact.endsWith(REQUIRED) && !offered.contains(fact))
                .forEach(fact -> broken.add(subject + ": " + fact));
        });
        return broken;
    }

    /** Adds the members of JSON values with their types, and the values that programs compare. */
    void addJson(final String subject, final String json) throws IOException {
        walk(json, (path, token, text) -> {
            add(subject, path + ':' + type(token));
            if (token != JsonToken.VALUE_NULL && PINNED.matcher(path).matches()) {
                add(subject, path + '=' + text);
            }
        });
    }

    /** Adds only the names of the members, because their values differ from run to run. */
    void addNames(final String subject, final String json) throws IOException {
        walk(json, (path, token, text) -> {
            if (!MEASURED.matcher(path).matches()) {
                add(subject, path);
            }
        });
    }

    /** Adds the number of JSON values, and every value in each of them. Those at the same path are one fact, in their order. */
    void addValues(final String subject, final String json) throws IOException {
        int count = 0;
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            while (parser.nextToken() != null) {
                final int start = (int) parser.currentTokenLocation().getCharOffset();
                final int end = (int) parser.skipChildren().currentLocation().getCharOffset();
                final Map<String, String> values = new LinkedHashMap<>();
                walk(json.substring(start, end), (path, token, text) -> values.merge(path,
                    token == JsonToken.VALUE_STRING ? '"' + text + '"' : text, (before, next) -> before + ',' + next));
                final String numbered = subject + ' ' + ++count;
                values.keySet().removeIf(path -> path.startsWith("messages[]")); // for people
                values.forEach((path, text) -> add(numbered, path + '=' + text));
            }
        }
        add(subject, "count=" + count);
    }

    /** Adds the number of rows of a CSV file, and every cell with its position. */
    void addCells(final String subject, final String text) {
        final List<String> rows = text.lines().toList();
        add(subject, "count=" + rows.size());
        for (int i = 0; i < rows.size(); i++) {
            addCsv(subject + ' ' + (i + 1), rows.get(i));
        }
    }

    /** Adds the routes of an OpenAPI description, and its members, parameters and values wherever it defines them. */
    void addDescription(final String subject, final String json) throws IOException {
        walk(json, (path, token, text) -> {
            final Matcher route = Pattern.compile("paths\\.(.*?)\\.(get|post)\\.responses\\.(\\w+)\\..*").matcher(path);
            if (route.matches()) {
                add(subject + ' ' + route.group(2) + ' ' + route.group(1), route.group(3));
            }
            Pattern.compile("\\.properties\\.(\\w+)").matcher(path).results().forEach(name -> add(subject + " members", name.group(1)));
            if (path.endsWith(".enum[]")) {
                add(subject + " values", text);
            } else if (path.contains("parameters") && path.endsWith(".name")) {
                add(subject + " parameters", text);
            }
        });
    }

    /** Adds the types and labels of metrics in the text format of Prometheus. */
    void addMetrics(final String subject, final String text) {
        String metric = null;
        for (final String line : text.lines().toList()) {
            if (line.startsWith("# TYPE ")) {
                metric = subject + ' ' + line.split(" ", -1)[2];
                add(metric, line.split(" ", -1)[3]);
            } else if (!line.startsWith("#")) {
                final Matcher label = SAMPLE_LABEL.matcher(line);
                while (label.find()) {
                    add(metric, label.group(1) + (CHANGING_LABELS.contains(label.group(1)) ? "" : '=' + label.group(2)));
                }
            }
        }
    }

    /** Adds the columns of a CSV file with their positions, and the members of its totals and its footer. */
    void addCsv(final String subject, final String text) {
        final String[] columns = text.lines().findFirst().orElseThrow().split(",", -1);
        for (int i = 0; i < columns.length; i++) {
            add(subject, (i + 1) + "=" + columns[i]);
        }
        for (final String line : text.lines().filter(each -> each.startsWith("#")).toList()) {
            Pattern.compile(" (\\w+)=").matcher(line).results().forEach(name -> add(subject, line.split(" ", 2)[0] + '.' + name.group(1)));
        }
    }

    private static void walk(final String json, final Values values) throws IOException {
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token.isScalarValue()) {
                    values.onValue(path(parser.getParsingContext()), token, parser.getText());
                }
            }
        } catch (final JsonParseException e) {
            throw new AssertionError("no JSON: " + json, e);
        }
    }

    private static String path(final JsonStreamContext context) {
        if (context.inRoot()) {
            return "";
        }
        final String outer = path(context.getParent());
        return context.inArray() ? outer + "[]" : (outer.isEmpty() ? "" : outer + '.') + context.getCurrentName();
    }

    private static String type(final JsonToken token) {
        return token.isNumeric() ? "number" : token.isBoolean() ? "boolean" : token == JsonToken.VALUE_NULL ? "null" : "string";
    }
}
