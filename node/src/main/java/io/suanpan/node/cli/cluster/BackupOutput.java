package io.suanpan.node.cli.cluster;

import io.suanpan.node.backup.ClusterCopy;
import io.suanpan.node.cluster.HistoryFetch;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/** Prints the status of a backup, one line for each change. */
final class BackupOutput {
    private static final int BYTES = 512;

    private final PrintWriter out;
    private final boolean json;
    private BackupStatus told;
    private final Map<String, String> toldOfParts = new HashMap<>();

    BackupOutput(final PrintWriter out, final boolean json) {
        this.out = out;
        this.json = json;
    }

    void tell(final BackupStatus status) {
        if (!status.equals(told)) {
            told = status;
            out.println(json ? json(status) : text(status));
            out.flush();
        }
    }

    /** Prints from which member the history came when it is complete, and the reason why a part does not arrive. */
    void tell(final ClusterCopy copy) {
        final HistoryFetch history = copy.history();
        tell("history", history.obstacle() != null ? "not copied: " + history.obstacle() : history.summary());
        tell("journal", copy.journalObstacle() != null ? "not copied: " + copy.journalObstacle() : null);
    }

    private void tell(final String part, final String news) {
        if (news != null && !news.equals(toldOfParts.put(part, news))) {
            out.println(json ? new JsonBytes(BYTES).startObject().name(part).escaped(news).endObject() : part + ' ' + news);
            out.flush();
        }
    }

    private static String text(final BackupStatus status) {
        final StringBuilder line = new StringBuilder(128);
        line.append(String.format(Locale.ROOT, "position %,d", status.position()));
        line.append(status.snapshot() < 0 ? ", no snapshot" : String.format(Locale.ROOT, ", snapshot at %,d", status.snapshot()));
        if (status.live()) {
            line.append(", member ").append(status.source());
            line.append(status.lagBytes() < 0 ? " does not report its position"
                : String.format(Locale.ROOT, " is %,d bytes ahead", status.lagBytes()));
        } else {
            line.append(", it receives nothing").append(status.lastFailure() == null ? "" : ": " + status.lastFailure());
        }
        return line.toString();
    }

    /** Writes a value, unless it is unknown. */
    private static void known(final JsonBytes json, final String name, final long value) {
        if (value >= 0) {
            json.name(name).plain(value);
        }
    }

    private static String json(final BackupStatus status) {
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("live").bool(status.live()).name("position").plain(status.position())
            .name("failures").plain(status.failures());
        known(json, "source", status.source());
        known(json, "lag_bytes", status.lagBytes());
        known(json, "snapshot_position", status.snapshot());
        if (status.lastFailure() != null) {
            json.name("last_failure").escaped(status.lastFailure());
        }
        json.endObject();
        return json.toString();
    }
}
