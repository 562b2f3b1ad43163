package io.suanpan.node.serve;

import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.node.compose.StandbyNode;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.standby.Standby;
import io.suanpan.text.JsonBytes;
import java.util.Locale;

/** Status of a standby for HTTP clients, at {@code /health/ready} and at {@code /v1/standby}. Any thread. */
final class StandbyView implements HttpResource {
    /** Path of the full status. */
    static final String PATH = "/v1/standby";

    private final StandbyNode node;
    private final Standby standby;

    StandbyView(final StandbyNode node) {
        this.node = node;
        this.standby = node.standby();
    }

    /** Size of the member's log that is not applied here; negative = unknown. */
    long lagBytes() {
        final BackupStatus status = node.backup();
        return status.sourcePosition() < 0 ? -1 : Math.max(0, status.sourcePosition() - standby.appliedPosition());
    }

    /** Writes the members that the health checks show. */
    void write(final JsonBytes json) {
        json.name("role").text("standby").name("applied_sequence").plain(node.status().sequence());
        known(json, "lag_bytes", lagBytes());
    }

    /** Writes a value, unless it is unknown. */
    private static void known(final JsonBytes json, final String name, final long value) {
        if (value >= 0) {
            json.name(name).plain(value);
        }
    }

    @Override
    public HttpAnswer look() {
        return HttpAnswer.of(200, this::writeAll);
    }

    private void writeAll(final JsonBytes json) {
        final LedgerProgress.Reading progress = node.status().ledger();
        final BackupStatus status = node.backup();
        json.name("role").text("standby").name("live").bool(status.live()).name("sequence").plain(progress.sequence())
            .name("digest").text(String.format(Locale.ROOT, "%016x", progress.digest()))
            .name("applied_position").plain(standby.appliedPosition()).name("copied_position").plain(status.position())
            .name("journal_sequence").plain(standby.journaled()).name("checkpoint_sequence").plain(progress.checkpoint())
            .name("failures").plain(status.failures());
        known(json, "source", status.source());
        known(json, "lag_bytes", lagBytes());
        known(json, "snapshot_position", status.snapshot());
    }
}
