package io.suanpan.node.nights;

import io.suanpan.engine.Node;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.acts.Night;
import io.suanpan.engine.acts.NightNote;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.http.ChangeResource;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpContext;
import io.suanpan.http.RefusedActException;
import io.suanpan.text.JsonBytes;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resource {@code /v1/nights}: GET shows the steps of each book date's night, and POST notes some. */
public final class NightsResource extends ChangeResource<List<NightNote>> {
    /** Path of the resource. */
    public static final String PATH = "/v1/nights";

    private static final String NOTE = "note=";

    private final Node node;
    private final IntSupplier tcpPort;

    private NightsResource(final Node node, final IntSupplier tcpPort) {
        super("It is safe to send the notes again");
        this.node = node;
        this.tcpPort = tcpPort;
    }

    /** Adds the resource, the payouts and the metrics of a node to the settings of its HTTP server. */
    public static void offer(final Node node, final IntSupplier tcpPort, final HttpContext http) {
        http.resource(PATH, new NightsResource(node, tcpPort));
        ServiceLoader.load(PayoutService.class, PayoutService.class.getClassLoader()).forEach(payouts -> http.payouts(payouts.of(node)));
        NightMeters.of(node.host()::nights, () -> node.status().ledger().bookDate()).forEach(http::meter);
    }

    /** Path and query that give notes to a node. */
    public static String path(final List<NightNote> notes) {
        return notes.stream().map(note -> NOTE + LocalDate.ofEpochDay(note.bookDate()) + '.' + note.step().text() + '.'
            + note.state().text() + '.' + note.count()).collect(Collectors.joining("&", PATH + '?', ""));
    }

    @Override
    protected List<NightNote> request(final String query) {
        return Stream.of((query == null ? "" : query).split("&", -1)).map(NightsResource::note).toList();
    }

    private static NightNote note(final String parameter) {
        final String rule = parameter + ": must be note=DATE.STEP.STATE.COUNT, such as note=2026-11-24.reconciled.done.0";
        if (!parameter.matches(NOTE + "[0-9-]{10}\\.[a-z_]+\\.[a-z]+\\.[0-9]{1,18}")) {
            throw new IllegalArgumentException(rule);
        }
        final String[] parts = parameter.substring(NOTE.length()).toUpperCase(Locale.ROOT).split("\\.", -1);
        try {
            final long date = LocalDate.parse(parts[0]).toEpochDay();
            if (date > 0 && date <= DayCuts.LAST_DATE) {
                return new NightNote((int) date, NightStep.valueOf(parts[1]), State.valueOf(parts[2]), Long.parseLong(parts[3]));
            }
        } catch (final DateTimeException | IllegalArgumentException e) {
            // The exception below has the rule.
        }
        throw new IllegalArgumentException(rule);
    }

    @Override
    protected Act actFor(final List<NightNote> notes) {
        return Act.NIGHT;
    }

    @Override
    protected String change(final List<NightNote> notes) {
        if (node.obstacle() != null) {
            throw new RefusedActException("the node is not ready: " + node.obstacle());
        }
        if (!node.status().ledger().rules().has(RuleChange.NIGHTS)) {
            throw new RefusedActException(
                node.mayHaveOldRules() ? Node.REPLAYING : "the ledger keeps notes only under newer rules. " + RulesVersion.ADVICE);
        }
        for (final NightNote note : notes) {
            if (note.bookDate() >= node.status().ledger().bookDate()) {
                throw new RefusedActException("book date " + LocalDate.ofEpochDay(note.bookDate()) + " is not closed");
            }
        }
        final CompletableFuture<List<Result>> answer = OwnCommand.send(node, notes.stream().map(NightNote::command).toList());
        if (answer == null) {
            throw new RefusedActException("the node takes no commands now. Try again, or ask the leader");
        }
        answer.join();
        return "noted";
    }

    /** Verbs find the TCP port here, with any key. The steps have counts of the whole node. */
    @Override
    public CompletableFuture<HttpAnswer> lookWithinBounds() {
        return CompletableFuture.completedFuture(HttpAnswer.of(200, json -> write(json, List.of())));
    }

    @Override
    protected void write(final JsonBytes json) {
        write(json, node.host().nights());
    }

    private void write(final JsonBytes json, final List<Night> nights) {
        final int bookDate = node.status().ledger().bookDate();
        json.name("book_date").text(bookDate == 0 ? null : LocalDate.ofEpochDay(bookDate).toString())
            .name("tcp_port").plain(tcpPort.getAsInt()).name("nights").startArray();
        for (final Night night : nights) {
            json.startObject().name("book_date").text(LocalDate.ofEpochDay(night.bookDate()).toString());
            for (final NightNote note : night.notes()) {
                final String step = note.step().text();
                json.name(step).text(note.state().text()).name(step + "_count").plain(note.count())
                    .name(step + "_at_s").plain(night.timesS().get(note.step().ordinal()));
            }
            json.endObject();
        }
        json.endArray();
    }
}
