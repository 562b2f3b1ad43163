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
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls of a standby to its members, or of a promoted cluster to the members of the lost site. Each is repeated once a second. */
public final class SiteCalls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SiteCalls.class);
    /** File with the time of the promotion or restore, and then the HTTP addresses of the lost site, one in each line. */
    private static final String LOST = "lost-site";
    private static final Duration LIMIT = Duration.ofSeconds(5);
    /** Time for which a member counts as informed. An operator can make it forget the standby. */
    private static final long FRESH_NS = TimeUnit.SECONDS.toNanos(10);

    private final NodeClient client = new NodeClient();
    private final String consequence;
    private final LongSupplier clock;
    private final Set<URI> open = ConcurrentHashMap.newKeySet();
    private final Map<URI, Taken> taken = new ConcurrentHashMap<>();
    /** Reason of each node that listens and refuses the call. */
    private final Map<URI, String> refusing = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().name("suanpan-site").daemon().factory());

    /** Last call that a member has taken, with the size of its cluster. */
    private record Taken(String member, int members, long atNs) {}

    private SiteCalls(final List<URI> nodes, final Supplier<String> path, final String consequence, final LongSupplier clock) {
        this.clock = clock;
        this.consequence = consequence;
        final var unused = timer.scheduleWithFixedDelay(() -> nodes.forEach(node -> call(node, path)), 0, 1, TimeUnit.SECONDS);
    }

    /** Begins the calls of the standby with an address. */
    public static SiteCalls ofStandby(final List<URI> nodes, final String address, final Supplier<Lineage> books,
        final LongSupplier clock) {
        return new SiteCalls(nodes, () -> {
            final Lineage own = books.get();
            return SiteResource.call(address, own.identity(), own.epoch());
        }, "A member does not note this standby", clock);
    }

    /**
     * Begins the calls of a member, if its directory names a lost site. They never tell an epoch after the promotion, because an operator
     * can begin one at a site that is replaced itself.
     */
    public static SiteCalls ofMember(final Path data, final Supplier<Lineage> books) throws IOException {
        final Path file = data.resolve(LOST);
        final List<String> lines = !FileLookup.exists(file) ? List.of(Instant.EPOCH.toString())
            : Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(String::strip).toList();
        try {
            final long sinceNs = Instant.EPOCH.until(Instant.parse(lines.getFirst()), ChronoUnit.NANOS);
            return new SiteCalls(lines.stream().skip(1).map(URI::create).toList(), () -> {
                final Lineage own = books.get();
                return SiteResource.call(null, own.identity(), Math.min(own.epoch(), sinceNs));
            }, "THE LOST SITE MAY PAY AGAIN. Stop it", System::nanoTime);
        } catch (final DateTimeException | IllegalArgumentException | NoSuchElementException e) {
            throw new IOException(file + ": must have a time, and then one URL in each line. Copy that file from another member", e);
        }
    }

    /** Lets the members that start from a directory call the members that they replace. */
    public static void noteLost(final Path data, final List<URI> nodes) throws IOException {
        DurableFiles.write(data.resolve(LOST),
            nodes.stream().map(node -> node + "\n").collect(Collectors.joining("", Instant.now() + "\n", "")));
    }

    private void call(final URI node, final Supplier<String> path) {
        if (open.add(node)) {
            final var unused = CompletableFuture.completedFuture(node).thenCompose(to -> client.post(to, path.get(), LIMIT))
                .thenApply(answer -> onAnswer(node, answer)).exceptionally(NodeClient::complaint)
                .thenAccept(reason -> note(node, reason)).whenComplete((done, failure) -> open.remove(node));
        }
    }

    /** Returns the reason of a refusal; null = none. A standby or a member of 0.7.0 has no such resource, and one that starts none yet. */
    private String onAnswer(final URI node, final HttpResponse<String> answer) {
        switch (answer.statusCode()) {
            case HttpURLConnection.HTTP_OK -> {
                final Map<String, String> values = NodeJson.of(node, answer).values();
                taken.put(node, new Taken(values.get("member"), Integer.parseInt(values.get("members")), clock.getAsLong()));
            }
            case HttpURLConnection.HTTP_NOT_FOUND -> taken.put(node, new Taken(node.toString(), 1, clock.getAsLong()));
            case HttpURLConnection.HTTP_UNAVAILABLE, HttpURLConnection.HTTP_CONFLICT -> LOG.debug("{} cannot take the call now", node);
            default -> {
                return NodeClient.isLocked(answer) ? NodeClient.LOCKED : "answers " + answer.statusCode();
            }
        }
        return null;
    }

    private void note(final URI node, final String reason) {
        if (reason == null || reason.equals(NodeClient.DOWN) || reason.equals(NodeClient.LATE)) {
            refusing.remove(node);
        } else if (!reason.equals(refusing.put(node, reason))) {
            LOG.warn("{}: {} {}", consequence, node, reason);
        }
    }

    /** Number of nodes that listen and refuse the call. */
    public int refusing() {
        return refusing.size();
    }

    /** Returns true if a majority of the cluster has taken a call lately. */
    public boolean isKnown() {
        final long nowNs = clock.getAsLong();
        return taken.values().stream().filter(call -> nowNs - call.atNs() < FRESH_NS).map(Taken::member).distinct().count()
            > taken.values().stream().mapToInt(Taken::members).max().orElse(1) / 2;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
