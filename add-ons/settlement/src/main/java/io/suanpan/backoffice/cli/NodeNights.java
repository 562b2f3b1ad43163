package io.suanpan.backoffice.cli;

import io.suanpan.backoffice.night.NightPlan;
import io.suanpan.backoffice.night.NightReport;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.engine.acts.Night;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.node.cli.VerbException;
import io.suanpan.node.cluster.Deadline;
import io.suanpan.node.cluster.NodeClient;
import io.suanpan.node.cluster.NodeJson;
import io.suanpan.node.nights.NightsResource;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpResponse;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Nights as a running node shows them in its console and metrics. */
final class NodeNights {
    private static final int OK = 200;
    private static final int ROWS = 8_000;
    /** Notes of one request, whose line must stay short. */
    private static final int PORTION = 48;

    private final NodeClient client = new NodeClient();
    private final URI node;
    private final Supplier<Deadline> deadline;
    private final NodeJson state;

    /** Asks a node. */
    NodeNights(final URI node, final Supplier<Deadline> deadline) throws InterruptedException {
        this.node = node;
        this.deadline = deadline;
        final HttpResponse<String> answer = client.get(node, NightsResource.PATH, deadline.get(),
            () -> node + " to list its end-of-day runs");
        if (answer.statusCode() != OK) {
            throw VerbException.failed(
                node + " lists no end-of-day runs (status " + answer.statusCode() + "). Specify a node that runs this build",
                null);
        }
        state = NodeJson.of(node, answer);
    }

    /** Current book date. */
    LocalDate today() {
        final LocalDate date = NightPlan.date(state.values().getOrDefault("book_date", ""));
        if (date == null) {
            throw VerbException.failed(node + " has no book date yet. Set day-cut in its settings, or send a day_cut", null);
        }
        return date;
    }

    String tcpAddress() {
        final String port = state.values().getOrDefault("tcp_port", "0");
        if (port.equals("0")) {
            throw VerbException.failed(node + " has no TCP port, which the end-of-day run needs. Set tcp.enabled = true", null);
        }
        return node.getHost() + ':' + port;
    }

    /** See {@link AccountLists}. */
    void accounts(final int ledger, final int code, final boolean onlyInDebit, final Consumer<long[]> ids) throws IOException {
        list("&ledger=" + ledger + "&code=" + code + (onlyInDebit ? "&side=debit" : ""), ids);
    }

    Confirmations.Accounts withUnconfirmed(final int ledger) {
        return ids -> list("&ledger=" + ledger + "&side=unconfirmed", ids);
    }

    private void list(final String filter, final Consumer<long[]> ids) throws IOException {
        final String first = "/v1/accounts?limit=" + ROWS + filter;
        try {
            for (String path = first; path != null;) {
                final HttpResponse<String> answer = client.get(node, path, deadline.get(), () -> node + " to list accounts");
                if (answer.statusCode() != OK) {
                    throw new IOException(node + " does not answer " + first + ": " + answer.body());
                }
                final NodeJson page = NodeJson.of(node, answer);
                ids.accept(page.rows().stream().mapToLong(row -> Long.parseLong(row.get("id"))).toArray());
                path = page.values().containsKey("next") ? first + "&next=" + page.values().get("next") : null;
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Sends the notes that have changed. Steps of dates that have left the plan do not stay open. */
    void note(final NightReport report) throws InterruptedException {
        final SortedMap<LocalDate, Map<String, String>> known = new TreeMap<>();
        report.dates().forEach(date -> known.put(date, Map.of()));
        state.rows().forEach(row -> known.put(LocalDate.parse(row.get("book_date")), row));
        final List<NightNote> changed = new ArrayList<>();
        known.tailMap(today().minusDays(Night.REMEMBERED)).forEach((date, row) -> {
            for (final NightStep step : NightStep.values()) {
                final NightNote note = report.note(date, step);
                final String before = row.getOrDefault(step.text(), State.NONE.text());
                final boolean staysDone = note.state() == State.OFF && !State.valueOf(before.toUpperCase(Locale.ROOT)).isOpen();
                if (note.state() != State.NONE && !staysDone
                    && !(note.state().text().equals(before) && Long.toString(note.count()).equals(row.get(step.text() + "_count")))) {
                    changed.add(note);
                }
            }
        });
        for (int from = 0; from < changed.size(); from += PORTION) {
            final HttpResponse<String> answer = client.post(node,
                NightsResource.path(changed.subList(from, Math.min(changed.size(), from + PORTION))),
                deadline.get(), () -> node + " to record the end-of-day run");
            if (answer.statusCode() != OK) {
                throw VerbException.failed("the console and the alerts do not know of this end-of-day run: "
                    + NodeJson.of(node, answer).values().getOrDefault("reason", "status " + answer.statusCode()), null);
            }
        }
    }
}
