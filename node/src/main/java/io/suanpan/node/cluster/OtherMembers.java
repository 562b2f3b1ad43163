package io.suanpan.node.cluster;

import io.suanpan.http.Incident;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Asks the other members over HTTP whether they can follow a command, before it enters the log. */
final class OtherMembers {
    private static final Duration ATTEMPT = Duration.ofSeconds(5);
    private static final int OK = 200;

    private OtherMembers() {}

    /**
     * Sends a POST to all other members at once.
     *
     * @param addresses HTTP addresses of all members, by member id
     * @param own       id of the member that asks
     * @param path      path and query of the check
     * @return message that names each member which has not agreed; null = all have
     */
    static String obstacles(final List<String> addresses, final int own, final String path) {
        final NodeClient client = new NodeClient();
        final List<CompletableFuture<String>> answers = new ArrayList<>();
        for (int id = 0; id < addresses.size(); id++) {
            if (id != own) {
                answers.add(ask(client, id, URI.create(addresses.get(id)), path));
            }
        }
        final List<String> obstacles = answers.stream().map(CompletableFuture::join).filter(Objects::nonNull).toList();
        return obstacles.isEmpty() ? null : String.join(". ", obstacles) + ". Nothing has changed on any member";
    }

    /** Sends a POST to one member; completes with null if it has agreed. */
    private static CompletableFuture<String> ask(final NodeClient client, final int id, final URI address, final String path) {
        return client.post(address, path, ATTEMPT).handle((response, failure) -> {
            final String obstacle = failure == null ? obstacle(response) : complaint(failure);
            return obstacle == null ? null : "Member " + id + " (" + address + ") " + obstacle;
        });
    }

    /** A client reads this, so only the log gets the message of an exception. */
    private static String complaint(final Throwable failure) {
        final String complaint = NodeClient.complaint(failure);
        return complaint.equals(NodeClient.LATE) || complaint.equals(NodeClient.DOWN) ? complaint
            : "cannot be asked: " + Incident.describe(failure);
    }

    /** Completes the message "Member 1 ..."; null = it has agreed. */
    private static String obstacle(final HttpResponse<String> response) {
        if (response.statusCode() == OK) {
            return null;
        }
        try {
            final String reason = NodeJson.read(response.body()).values().get("reason");
            return reason == null ? "answers " + response.statusCode() : "refuses: " + reason;
        } catch (final IOException e) {
            return "answers " + response.statusCode();
        }
    }
}
