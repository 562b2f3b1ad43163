package io.suanpan.node.cli.lists;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.NodeClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Options and output that all lists of a running node share, for {@code @Mixin}. */
final class ListOptions {
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;

    @Option(names = "--node", paramLabel = "URL", defaultValue = "http://127.0.0.1:8711",
        description = "Running node (default: ${DEFAULT-VALUE}).")
    private URI node;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "Most rows (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Mixin
    private OutputFormat.Choice choice;

    /** Requests a list and prints it: in JSON as the node answered it, otherwise as a table. */
    Integer print(final CommandSpec spec, final String path, final String query, final String heading,
        final Function<Map<String, String>, String> line) throws InterruptedException {
        final String body = ask(spec, path + "?limit=" + limit + (query.isEmpty() ? "" : "&" + query));
        final PrintWriter out = spec.commandLine().getOut();
        if (choice.format() == OutputFormat.JSON) {
            out.print(body);
        } else {
            final List<Map<String, String>> rows = objects(body);
            final boolean hasMore = rows.remove(rows.size() - 1).containsKey("next");
            out.println(heading);
            rows.forEach(row -> out.println(line.apply(row)));
            if (hasMore) {
                out.println("There are more: use a larger --limit.");
            }
        }
        return ExitCode.OK;
    }

    private String ask(final CommandSpec spec, final String request) throws InterruptedException {
        final HttpResponse<String> answer = new NodeClient().get(node, request, wait.start(spec), () -> node + " to make the list");
        if (answer.statusCode() == OK) {
            return answer.body();
        }
        final List<Map<String, String>> problem = objects(answer.body());
        final String detail = node + ": " + problem.get(problem.size() - 1).getOrDefault("detail", "answers " + answer.statusCode());
        throw answer.statusCode() == BAD_REQUEST ? VerbException.badInput(detail) : VerbException.failed(detail, null);
    }

    /** Scalar members of all objects, in the order of their ends: the rows, and last the object around them. */
    private List<Map<String, String>> objects(final String json) {
        final List<Map<String, String>> objects = new ArrayList<>();
        final Map<String, String> outer = new HashMap<>();
        Map<String, String> inner = outer;
        try (JsonParser parser = new JsonFactory().createParser(json)) {
            parser.nextToken();
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (token == JsonToken.START_OBJECT) {
                    inner = new HashMap<>();
                    objects.add(inner);
                } else if (token == JsonToken.END_OBJECT) {
                    inner = outer;
                } else if (token.isScalarValue() && parser.currentName() != null) {
                    inner.put(parser.currentName(), parser.getText());
                }
            }
        } catch (final IOException e) {
            throw VerbException.failed(node + ": the answer is not that of a Suanpan node: " + e.getMessage(), e);
        }
        objects.add(outer);
        return objects;
    }

    /** Time to the second, a number of seconds after a timestamp. */
    static String time(final String timestampNs, final String seconds) {
        return Instant.EPOCH.plusNanos(Long.parseLong(timestampNs)).plusSeconds(Long.parseLong(seconds)).truncatedTo(ChronoUnit.SECONDS)
            .toString();
    }
}
