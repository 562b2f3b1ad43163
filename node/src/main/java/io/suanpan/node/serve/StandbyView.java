package io.suanpan.node.serve;

import io.suanpan.engine.SuanpanStatus;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.http.ClusterStanding;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.replication.backup.BackupStatus;
import io.suanpan.replication.standby.Standby;
import io.suanpan.text.JsonBytes;
import java.util.Locale;

/** Status of a standby for HTTP clients, at {@code /health/ready} and at {@code /v1/standby}. Any thread. */
final class StandbyView implements ClusterStanding, HttpResource, SuanpanStatus {
    /** Path of the full status. */
    static final String PATH = "/v1/standby";

    private static final int BYTES = 1_024;

    private final Standby standby;
    private volatile BackupStatus backup;

    StandbyView(final Standby standby) {
        this.standby = standby;
        this.backup = standby.look();
    }

    /** Updates the status of the backup. Only for the thread that opened the standby. */
    BackupStatus lookAnew() {
        final BackupStatus now = standby.look();
        backup = now;
        return now;
    }

    /** Size of the member's log that is not applied here; negative = unknown. */
    long lagBytes() {
        final BackupStatus status = backup;
        return status.sourcePosition() < 0 ? -1 : Math.max(0, status.sourcePosition() - standby.appliedPosition());
    }

    @Override
    public String durability() {
        return "standby";
    }

    @Override
    public Submitter reads() {
        return standby.reads();
    }

    @Override
    public boolean leads() {
        return false;
    }

    /** Always false, because the standby must not change anything outside of the cluster. */
    @Override
    public boolean takesCommands() {
        return false;
    }

    /** Unknown: clients at another site must know the addresses of the cluster. */
    @Override
    public String leader() {
        return null;
    }

    @Override
    public String obstacle() {
        final BackupStatus status = backup;
        if (status.live()) {
            return null;
        }
        return "it receives nothing from the cluster" + (status.lastFailure() == null ? "" : "; see the node's log for the cause");
    }

    @Override
    public void write(final JsonBytes json) {
        json.name("role").text("standby").name("applied_sequence").plain(sequence());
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
        final LedgerProgress.Reading progress = ledger();
        final BackupStatus status = backup;
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("role").text("standby").name("live").bool(status.live()).name("sequence").plain(progress.sequence())
            .name("digest").text(String.format(Locale.ROOT, "%016x", progress.digest()))
            .name("applied_position").plain(standby.appliedPosition()).name("copied_position").plain(status.position())
            .name("journal_sequence").plain(standby.journaled()).name("checkpoint_sequence").plain(progress.checkpoint())
            .name("failures").plain(status.failures());
        known(json, "source", status.source());
        known(json, "lag_bytes", lagBytes());
        known(json, "snapshot_position", status.snapshot());
        if (status.lastFailure() != null) { // the cause can name addresses and files, so only the log has it
            json.name("last_failure").text("see the node's log for the cause");
        }
        json.endObject().newLine();
        return HttpAnswer.of(200, json);
    }

    @Override
    public boolean isRunning() {
        return !standby.isEnded();
    }

    @Override
    public ResultCounts results() {
        return standby.results();
    }

    @Override
    public Throwable fault() {
        return null;
    }

    @Override
    public LedgerProgress.Reading ledger() {
        return standby.progress();
    }
}
