package io.suanpan.node.cluster;

import io.suanpan.node.config.ClusterSettings;
import io.suanpan.node.roster.RosterResource;
import io.suanpan.replication.member.MemberAddress;
import java.io.PrintWriter;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Change of a cluster's list of members: it restarts one member after the other, the leader last, and waits for the new members. It
 * keeps no state, and each member checks its own step. So it can be interrupted anywhere, and run again. Single thread.
 */
public final class ClusterChange {
    private static final Duration ATTEMPT = Duration.ofSeconds(20);
    private static final String AGAIN = "No payment is lost. Remove the cause, and run the same command again: it continues.";
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    private final NodeClient client = new NodeClient();
    private final List<URI> nodes;
    private final Deadline deadline;
    private final PrintWriter out;
    private final List<String> complaints = new ArrayList<>();

    private List<MemberAddress> target;
    private String awaited = "";

    /** Answer of one node at {@link RosterResource#PATH}. */
    private record View(URI node, int member, List<Map<String, String>> rows) {
        List<MemberAddress> members() {
            return MemberAddress.parse(String.join(",", column("address")), ClusterSettings.DEFAULT_BASE_PORT);
        }

        List<String> column(final String name) {
            return rows.stream().map(row -> row.get(name)).filter(Objects::nonNull).toList();
        }

        boolean leads() {
            return rows.get(member).get("state").equals("leader");
        }

        boolean hasJoined(final int id) {
            return List.of("leader", "follower").contains(rows.get(id).get("state"));
        }

        /** Whether payments wait while this member restarts. */
        boolean pauses() {
            return leads() || IntStream.range(0, rows.size()).filter(id -> id != member && hasJoined(id)).count() <= rows.size() / 2;
        }

        String pause() {
            if (rows.size() == 1) {
                return "payments PAUSE until it and member 1 have started, and one of them leads";
            }
            return !pauses() ? "payments continue"
                : "payments PAUSE for its start and an election, because " + (leads() ? "it leads" : "the others are no majority");
        }
    }

    /** Creates a change of the members at some HTTP addresses, which prints its steps. */
    public ClusterChange(final List<URI> nodes, final Deadline deadline, final PrintWriter out) {
        this.nodes = List.copyOf(nodes);
        this.deadline = deadline;
        this.out = out;
    }

    /**
     * Asks the members whether they can change, and prints the steps with their pauses.
     *
     * @param change makes the new list from the present one, or from itself
     * @return reason against the change; null = none
     */
    public String plan(final UnaryOperator<List<MemberAddress>> change) {
        final List<View> views = views();
        if (views.isEmpty()) {
            return String.join("; ", complaints) + ". Name the members with --nodes";
        }
        target = change.apply(views.get(0).members());
        final List<View> steps = steps(views);
        for (final View view : steps) {
            final String obstacle = post(view, true);
            if (obstacle != null) {
                return obstacle;
            }
            for (int id = 0; id < view.rows().size(); id++) {
                if (view.hasJoined(id) && !views.stream().map(View::member).toList().contains(id)) {
                    return "member " + id + " is missing in --nodes" + (complaints.isEmpty() ? "" : ", or " + complaints.get(0));
                }
            }
        }
        steps.forEach(view -> out.printf(Locale.ROOT, "member %d will restart: %s%n", view.member(), view.pause()));
        out.flush();
        return null;
    }

    /** Takes the steps of the {@link #plan}. */
    public void run() throws InterruptedException {
        final View last = deadline.await(() -> awaited, AGAIN, this::next);
        out.printf(Locale.ROOT, "all %d members vote, after %d ms. Write this into the settings of each; it needs no restart:%n",
            target.size(),
            deadline.elapsedMs());
        out.println("cluster.members = " + setting(last.column("address")));
        if (!last.column("http_address").isEmpty()) {
            out.println("cluster.http-addresses = " + setting(last.column("http_address")));
        }
        out.flush();
    }

    private static String setting(final List<String> values) {
        return values.stream().collect(Collectors.joining("\", \"", "[\"", "\"]"));
    }

    /** Takes the next step. Returns the answer of a member when the change is complete. */
    private View next() throws InterruptedException {
        final List<View> views = views();
        final List<View> steps = steps(views);
        if (!steps.isEmpty()) {
            restart(steps.get(0));
            return null;
        }
        awaited = "the members to answer: " + String.join("; ", complaints);
        for (final View view : views) {
            final List<String> missing = IntStream.range(0, target.size())
                .filter(id -> !view.hasJoined(id) || !Boolean.parseBoolean(view.rows().get(id).get("same_list")))
                .mapToObj(id -> "member " + id + " (" + view.rows().get(id).get("state") + ')').toList();
            if (missing.isEmpty()) {
                return view;
            }
            awaited = String.join(", ", missing) + " to join";
        }
        return null;
    }

    private List<View> steps(final List<View> views) {
        return views.stream().filter(view -> !view.members().equals(target)).sorted(Comparator.comparing(View::leads)).toList();
    }

    private void restart(final View view) throws InterruptedException {
        final String obstacle = post(view, false);
        if (obstacle != null) {
            awaited = "the step of member " + view.member() + ": " + obstacle;
            return;
        }
        final long startMs = deadline.elapsedMs();
        out.printf(Locale.ROOT, "member %d restarts%n", view.member());
        out.flush();
        deadline.await(() -> "member " + view.member() + " to join with the new list", AGAIN, () -> {
            final View now = view(view.node(), client.get(view.node(), RosterResource.PATH, ATTEMPT));
            return now != null && now.members().equals(target) && now.hasJoined(now.member()) ? now : null;
        });
        out.printf(Locale.ROOT, "member %d is back after %d ms%s%n", view.member(), deadline.elapsedMs() - startMs,
            view.pauses() ? "; payments have paused for up to that long" : "");
        out.flush();
    }

    /** Asks a member for its step, and returns the obstacle; null = none. */
    private String post(final View view, final boolean isCheck) {
        try {
            final HttpResponse<String> answer = client.post(view.node(), new RosterResource.Request(target, isCheck).path(), ATTEMPT)
                .join();
            if (NodeClient.isLocked(answer)) {
                throw new NoAnswerException(view.node() + " " + NodeClient.LOCKED, null);
            }
            return answer.statusCode() == OK ? null
                : NodeJson.of(view.node(), answer).values().getOrDefault("reason", view.node() + " answers " + answer.statusCode());
        } catch (final CompletionException e) {
            return view.node() + " " + NodeClient.complaint(e);
        }
    }

    private List<View> views() {
        complaints.clear();
        final List<CompletableFuture<HttpResponse<String>>> answers = nodes.stream()
            .map(node -> client.get(node, RosterResource.PATH, ClusterNodes.ATTEMPT)).toList();
        return IntStream.range(0, nodes.size()).mapToObj(i -> view(nodes.get(i), answers.get(i))).filter(Objects::nonNull).toList();
    }

    /** Reads the answer of a node; null = it has given none, and the reason is among the complaints. */
    private View view(final URI node, final CompletableFuture<HttpResponse<String>> later) {
        try {
            final HttpResponse<String> answer = later.join();
            if (answer.statusCode() == OK) {
                final NodeJson json = NodeJson.of(node, answer);
                return new View(node, Integer.parseInt(json.values().get("member")), json.rows());
            }
            complaints.add(node + " " + (answer.statusCode() == NOT_FOUND
                ? "is a standalone node (see suanpan cluster convert)"
                : ClusterNodes.report(node, answer).fault()));
        } catch (final CompletionException e) {
            complaints.add(node + " " + NodeClient.complaint(e));
        }
        return null;
    }
}
