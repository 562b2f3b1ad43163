package io.suanpan.node.restore;

import io.suanpan.engine.Node;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.OwnCommand;
import io.suanpan.engine.state.Lineage;
import io.suanpan.http.ChangeResource;
import io.suanpan.http.Incident;
import io.suanpan.http.RefusedActException;
import io.suanpan.journal.archive.ArchiveEnd;
import io.suanpan.journal.entry.DamagedJournalException;
import io.suanpan.text.JsonBytes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Resource {@code /v1/books}: GET shows the ledger's identity, its last restore, and what is known to be missing. POST opens the books
 * after a restore, or closes them.
 */
public final class BooksResource extends ChangeResource<BooksResource.Action> {
    /** Path of the resource. */
    public static final String PATH = "/v1/books";

    private static final long APPLY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Node node;
    private final Path archive;

    /** Request in the query of a POST. */
    public enum Action {
        /** Opens the books, unless the archive has more. */
        OPEN("action=open"),
        /** Opens them in any case. */
        OPEN_WITHOUT_ARCHIVE("action=open&without_archive=true"),
        /** Begins a new epoch, in which the books are closed. */
        CLOSE("action=close");

        private final String query;

        Action(final String query) {
            this.query = query;
        }

        /** Path and query of the request. */
        public String path() {
            return PATH + '?' + query;
        }
    }

    /** Creates the resource of a node with the archive of its journal; null = it has none. */
    public BooksResource(final Node node, final Path archive) {
        super("It is safe to ask again");
        this.node = node;
        this.archive = archive;
    }

    @Override
    protected Action request(final String query) {
        final Set<String> parameters = Set.copyOf(List.of(String.valueOf(query).split("&")));
        return Stream.of(Action.values()).filter(action -> Set.of(action.query.split("&")).equals(parameters)).findFirst()
            .orElseThrow(
                () -> new IllegalArgumentException("query: must be action=open, with or without &without_archive=true, or action=close"));
    }

    @Override
    protected Act actFor(final Action action) {
        return action == Action.CLOSE ? Act.CLOSE : Act.OPEN;
    }

    @Override
    protected String change(final Action action) {
        if (node.obstacle() != null) {
            throw new RefusedActException("this node is not ready: " + node.obstacle() + ". Try again");
        }
        awaitNewest();
        final Lineage lineage = node.host().lineage();
        if (lineage.isClosed() == (action == Action.CLOSE)) {
            return "unchanged";
        }
        if (action == Action.CLOSE && !node.status().ledger().rules().has(RuleChange.IDENTITY)) {
            throw new RefusedActException("these books cannot be read-only until the cluster has switched its rules. Stop the clients");
        }
        final String lacking = action == Action.OPEN ? inArchive(lineage) : null;
        if (lacking != null) {
            throw new RefusedActException(lacking + ". To open the books all the same, add --without-archive");
        }
        if (action == Action.CLOSE) {
            send(Act.RESTORED.command());
            return "closed";
        }
        if (node.isStandalone() && node.host().rules() != RulesVersion.NEWEST) { // a cluster switches when its books are open
            send(Command.of(Operation.UPGRADE).id(RulesVersion.NEWEST.number()).build());
        }
        send(Act.OPENED.command());
        return "opened";
    }

    /** A follower may not have applied the restore yet. */
    private void awaitNewest() {
        if (!node.isStandalone()) {
            send(Command.of(Operation.LOOKUP_ACCOUNT).id(1).build());
        }
    }

    /** Sends a command, and waits until this node has applied it. */
    private void send(final Command command) {
        final CompletableFuture<Result> answer = OwnCommand.send(node, command);
        if (answer == null) {
            throw new RefusedActException(
                "this node takes no commands now: it is a standby, is overloaded, or stops. Ask a member, or later");
        }
        final long sequence = answer.join().sequence();
        final long deadlineNs = System.nanoTime() + APPLY_NS;
        while (node.status().sequence() < sequence) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new IllegalStateException("this member lags behind its leader");
            }
            LockSupport.parkNanos(LOOK_NS);
        }
    }

    /** Sentence about the commands that only the archive has; null = there are none. Any key may read it, so it names no path. */
    private String inArchive(final Lineage lineage) {
        try {
            final ArchiveEnd end = archive == null ? null : ArchiveEnd.of(archive);
            return end == null || !end.isAheadOf(lineage) ? null : "The archive of the journal reaches "
                + new BooksMark(0, end.sequence(), end.timestamp()).describe() + ". To get these commands back, use suanpan restore replay";
        } catch (final DamagedJournalException | UncheckedIOException e) {
            return "The archive of the journal cannot be read: " + Incident.describe(e);
        }
    }

    @Override
    protected void write(final JsonBytes json) {
        final Lineage lineage = node.host().lineage();
        final BooksMark lost = node.host().booksCheck().newestLost();
        final List<String> missing = new ArrayList<>();
        if (lineage.identity() != 0) {
            json.name("identity").text(lineage.identityText());
        }
        json.name("sequence").plain(node.status().sequence()).name("closed").bool(lineage.isClosed());
        if (lineage.epoch() != 0) {
            json.name("epoch").text(Instant.EPOCH.plusNanos(lineage.epoch()).toString()).name("kept_sequence").plain(lineage.keptSequence())
                .name("kept_until").text(Instant.EPOCH.plusNanos(lineage.keptTimestamp()).toString());
            missing.add(inArchive(lineage));
        }
        if (lineage.isClosed()) {
            missing.add(0, "All that happened after " + new BooksMark(0, lineage.keptSequence(), lineage.keptTimestamp()).describe()
                + ", unless it was sent again: payments, accounts, fee rules, freezes, limits, day-cuts and revoked keys");
        }
        missing.add(lost == null ? null : "A client has seen " + lost.describe());
        json.name("missing").startArray();
        missing.stream().filter(Objects::nonNull).forEach(json::escaped);
        json.endArray();
    }
}
