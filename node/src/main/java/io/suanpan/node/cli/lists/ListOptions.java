package io.suanpan.node.cli.lists;

import io.suanpan.node.cli.ExitCode;
import io.suanpan.node.cli.OutputFormat;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cli.WaitOption;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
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

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "Maximum number of rows (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Mixin
    private final WaitOption wait = new WaitOption(60);

    @Mixin
    private OutputFormat.Choice choice;

    /** Requests a list and prints it: in JSON as the node answered it, otherwise as a table. */
    Integer print(final CommandSpec spec, final String path, final String query, final String heading,
        final Function<Map<String, String>, String> line) throws InterruptedException {
        final HttpResponse<String> answer = ask(spec, path + "?limit=" + limit + (query.isEmpty() ? "" : "&" + query));
        final PrintWriter out = spec.commandLine().getOut();
        if (choice.format() == OutputFormat.JSON) {
            out.print(answer.body());
        } else {
            final NodeJson list = NodeJson.of(node, answer);
            out.println(heading);
            list.rows().forEach(row -> out.println(line.apply(row)));
            if (list.values().containsKey("next")) {
                out.println("There are more: use a larger --limit.");
            }
        }
        return ExitCode.OK;
    }

    private HttpResponse<String> ask(final CommandSpec spec, final String request) throws InterruptedException {
        final HttpResponse<String> answer = new NodeClient().get(node, request, wait.start(spec), () -> node + " to make the list");
        if (answer.statusCode() == OK) {
            return answer;
        }
        final String detail = node + ": " + NodeJson.of(node, answer).values().getOrDefault("detail", "answers " + answer.statusCode());
        throw answer.statusCode() == BAD_REQUEST ? VerbException.badInput(detail) : VerbException.failed(detail, null);
    }

    /** Time to the second, a number of seconds after a timestamp. */
    static String time(final String timestampNs, final String seconds) {
        return Instant.EPOCH.plusNanos(Long.parseLong(timestampNs)).plusSeconds(Long.parseLong(seconds)).truncatedTo(ChronoUnit.SECONDS)
            .toString();
    }
}
