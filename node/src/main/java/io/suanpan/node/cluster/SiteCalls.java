package io.suanpan.node.cluster;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.engine.state.Lineage;
import io.suanpan.node.site.SiteResource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Calls of a standby to its members, or of a promoted cluster to the members of the lost site. Each is repeated once a second. */
public final class SiteCalls implements AutoCloseable {
    /** File with the HTTP addresses of the lost site, one in each line. */
    private static final String LOST = "lost-site";
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private final NodeClient client = new NodeClient();
    private final Set<URI> open = ConcurrentHashMap.newKeySet();
    private final Set<URI> older = ConcurrentHashMap.newKeySet();
    /** Size of the cluster, by the id of each member that has taken a call. */
    private final Map<String, Integer> informed = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().name("suanpan-site").daemon().factory());

    private SiteCalls(final List<URI> nodes, final Supplier<String> path) {
        final var unused = timer.scheduleWithFixedDelay(() -> nodes.forEach(node -> call(node, path)), 0, 1, TimeUnit.SECONDS);
    }

    /** Begins the calls of the standby with an address. */
    public static SiteCalls ofStandby(final List<URI> nodes, final String address, final Supplier<Lineage> books) {
        return new SiteCalls(nodes, () -> SiteResource.call(address, books.get()));
    }

    /** Begins the calls of a member; null = its directory names no lost site. */
    public static SiteCalls ofMember(final Path data, final Supplier<Lineage> books) throws IOException {
        return !FileLookup.exists(data.resolve(LOST)) ? null : new SiteCalls(
            Files.readAllLines(data.resolve(LOST)).stream().filter(line -> !line.isBlank()).map(String::strip).map(URI::create).toList(),
            () -> SiteResource.call(null, books.get()));
    }

    /** Lets the members that start from a directory call the members that they replace. */
    public static void noteLost(final Path data, final List<URI> nodes) throws IOException {
        DurableFiles.write(data.resolve(LOST), nodes.stream().map(node -> node + "\n").collect(Collectors.joining()));
    }

    private void call(final URI node, final Supplier<String> path) {
        if (open.add(node)) {
            final var unused = CompletableFuture.completedFuture(node).thenCompose(to -> client.post(to, path.get(), LIMIT))
                .thenAccept(answer -> onAnswer(node, answer)).whenComplete((done, failure) -> open.remove(node));
        }
    }

    /** A member of release 0.7.0 has no such resource. It learns of the standby when it is upgraded. */
    private void onAnswer(final URI node, final HttpResponse<String> answer) {
        if (answer.statusCode() == HttpURLConnection.HTTP_OK) {
            final Map<String, String> values = NodeJson.of(node, answer).values();
            informed.put(values.get("member"), Integer.valueOf(values.get("members")));
        }
        if (answer.statusCode() == HttpURLConnection.HTTP_NOT_FOUND) {
            older.add(node);
        } else {
            older.remove(node);
        }
    }

    /** Returns true if a majority of the cluster has taken a call. */
    public boolean isKnown() {
        return informed.size() + older.size() > informed.values().stream().mapToInt(size -> size).max().orElse(1) / 2;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
