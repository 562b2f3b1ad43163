package io.suanpan.node.cluster;

import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.text.JsonBytes;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Resource {@code /v1/cluster/members}: status and some metrics of every member. This member asks the others, because a
 * browser may connect only to the node that served its page. Requests at the same time share one round. Thread-safe.
 */
public final class MemberList implements HttpResource {
    /** Path of the resource. */
    public static final String PATH = "/v1/cluster/members";

    private static final Duration LIMIT = Duration.ofSeconds(3);
    private static final Predicate<String> SHOWN = Pattern
        .compile("^(suanpan_(build_info|task_|disk_|feed_|client_elections_total)|process_uptime_seconds)").asPredicate();
    private static final int OK = 200;
    private static final int BYTES = 4_096;

    private final List<URI> nodes;
    /** Created at the first request, because it has threads. */
    private NodeClient client;
    private CompletableFuture<HttpAnswer> round = CompletableFuture.completedFuture(null);

    /** Creates the resource, with the HTTP addresses of the members in the order of their ids; empty = unknown. */
    public MemberList(final List<String> addresses) {
        nodes = addresses.stream().map(URI::create).toList();
    }

    @Override
    public HttpAnswer look() {
        return lookLater().join();
    }

    @Override
    public synchronized CompletableFuture<HttpAnswer> lookLater() {
        if (client == null) {
            client = new NodeClient();
        }
        if (round.isDone()) {
            final List<CompletableFuture<String>> members = nodes.stream().map(this::ask).toList();
            round = CompletableFuture.allOf(members.toArray(CompletableFuture<?>[]::new)).thenApply(done -> HttpAnswer.of(OK, json -> {
                json.name("members").startArray();
                members.forEach(member -> json.literal(member.join()));
                json.endArray();
            }));
        }
        return round;
    }

    private CompletableFuture<String> ask(final URI node) {
        return client.get(node, MemberView.PATH, LIMIT)
            .thenCombine(client.get(node, "/metrics", LIMIT), (status, metrics) -> member(node, status, metrics.body()))
            .exceptionally(failure -> silent(node, NodeClient.complaint(failure)));
    }

    private static String member(final URI node, final HttpResponse<String> status, final String metrics) {
        final String fault = ClusterNodes.report(node, status).fault();
        return fault != null ? silent(node, fault) : begin(node).name("status").literal(status.body().strip())
            .name("metrics").escaped(metrics.lines().filter(SHOWN).collect(Collectors.joining("\n"))).endObject().toString();
    }

    private static String silent(final URI node, final String fault) {
        return begin(node).name("fault").escaped(fault).endObject().toString();
    }

    private static JsonBytes begin(final URI node) {
        return new JsonBytes(BYTES).startObject().name("address").escaped(node.toString());
    }
}
