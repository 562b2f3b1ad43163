package io.suanpan.node.cluster;

import io.suanpan.engine.file.DurableFiles;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.journal.file.LineageNote;
import io.suanpan.journal.file.RestoreMark;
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
import java.util.function.BooleanSupplier;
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
    private final boolean isOfStandby;
    private final LongSupplier clock;
    private final Set<URI> open = ConcurrentHashMap.newKeySet();
    private final Map<URI, Taken> taken = new ConcurrentHashMap<>();
    /** Reason of each node that listens and refuses the call. */
    private final Map<URI, String> refusing = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
        Thread.ofPlatform().name("suanpan-site").daemon().factory());

    /** Last call that a member has taken, with the size of its cluster. */
    private record Taken(String member, int members, long atNs) {}

    /** The path is null while no call is due. */
    private SiteCalls(final List<URI> nodes, final Supplier<String> path, final boolean isOfStandby, final LongSupplier clock) {
        this.isOfStandby = isOfStandby;
        this.clock = clock;
        final var unused = timer.scheduleWithFixedDelay(() -> nodes.forEach(node -> call(node, path)), 0, 1, TimeUnit.SECONDS);
    }

    /** Begins the calls of the standby with an address and a data directory. */
    public static SiteCalls ofStandby(final List<URI> nodes, final String address, final Path data, final LongSupplier clock) {
        return new SiteCalls(nodes, () -> SiteResource.standby(address, LineageNote.ofData(data)), true, clock);
    }

    /** Begins the calls of a member, if its directory names a lost site. They wait for its new epoch, and end when it is replaced. */
    public static SiteCalls ofMember(final Path data, final BooleanSupplier isCurrent) throws IOException {
        final Path file = data.resolve(LOST);
        final List<String> lines = !FileLookup.exists(file) ? List.of(Instant.EPOCH.toString())
            : Files.readAllLines(file).stream().filter(line -> !line.isBlank()).map(String::strip).toList();
        try {
            final long takeoverNs = Instant.EPOCH.until(Instant.parse(lines.getFirst()), ChronoUnit.NANOS);
            return new SiteCalls(lines.stream().skip(1).map(URI::create).toList(),
                () -> isCurrent.getAsBoolean() && !RestoreMark.exists(data) ? SiteResource.successor(takeoverNs, LineageNote.ofData(data))
                    : null,
                false, System::nanoTime);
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
            final var unused = CompletableFuture.completedFuture(path).thenApply(Supplier::get)
                .thenCompose(due -> due == null ? ended(null) : client.post(node, due, LIMIT).thenCompose(answer -> onAnswer(node, answer)))
                .exceptionally(NodeClient::complaint).thenAccept(reason -> note(node, reason))
                .whenComplete((done, failure) -> open.remove(node));
        }
    }

    /** Gives the reason of a refusal; null = none. A standby that catches up has another epoch for a while. */
    private CompletableFuture<String> onAnswer(final URI node, final HttpResponse<String> answer) {
        return switch (answer.statusCode()) {
            case HttpURLConnection.HTTP_OK -> {
                final Map<String, String> values = NodeJson.of(node, answer).values();
                taken.put(node, new Taken(values.get("member"), Integer.parseInt(values.get("members")), clock.getAsLong()));
                yield ended(null);
            }
            case HttpURLConnection.HTTP_NOT_FOUND -> client.get(node, MemberView.PATH, LIMIT).thenApply(view -> onOther(node, view));
            case HttpURLConnection.HTTP_UNAVAILABLE -> ended(null);
            case HttpURLConnection.HTTP_CONFLICT -> ended(isOfStandby ? null : "says: " + NodeJson.of(node, answer).values().get("reason"));
            default -> ended(NodeClient.isLocked(answer) ? NodeClient.LOCKED : "answers " + answer.statusCode());
        };
    }

    /** A member of release 0.7.0 takes no calls. It learns of the standby when it is upgraded. */
    private String onOther(final URI node, final HttpResponse<String> view) {
        final String member = view.statusCode() == HttpURLConnection.HTTP_OK ? NodeJson.of(node, view).values().get("member") : null;
        if (member == null) {
            return isOfStandby ? "is no member. Correct --nodes" : null;
        }
        taken.put(node, new Taken(member, 1, clock.getAsLong()));
        return isOfStandby ? null : "has a release that takes no such call";
    }

    private static CompletableFuture<String> ended(final String reason) {
        return CompletableFuture.completedFuture(reason);
    }

    private void note(final URI node, final String reason) {
        if (reason == null || reason.equals(NodeClient.DOWN) || reason.equals(NodeClient.LATE)) {
            refusing.remove(node);
        } else if (!reason.equals(refusing.put(node, reason))) {
            LOG.warn("{}: {} {}", isOfStandby ? "A member does not note this standby" : "THE LOST SITE MAY PAY AGAIN. Stop it", node,
                reason);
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
