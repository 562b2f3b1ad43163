package io.suanpan.node.cluster;

import io.suanpan.engine.acts.Act;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpContext;
import io.suanpan.http.HttpResource;
import io.suanpan.node.snapshots.SnapshotResource;
import io.suanpan.replication.member.ClusterMember;
import io.suanpan.replication.upkeep.PurgeOutcome;
import io.suanpan.standalone.notes.Task;
import io.suanpan.standalone.notes.TaskNotes;
import io.suanpan.text.JsonBytes;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Resources with which operators make a cluster member act. A GET of each shows the same members as the answer to its POST. */
public final class MemberActs {
    /** The leader leaves the cluster and returns, in the same process, so that another member leads. */
    static final String STEP_DOWN = "/v1/cluster/step-down";
    /** The leader deletes the part of its log that no member needs; the others follow within seconds. */
    static final String PURGE = "/v1/cluster/purge";
    /** As {@link #PURGE}, but it ignores members that are down. */
    static final String FORCED_PURGE = PURGE + "/force";
    /** A backup tells that its copy is complete. */
    static final String BACKUP = "/v1/cluster/backup";

    private static final int CONFLICT = 409;

    private final ClusterMember member;
    private final Runnable leave;

    private record Resource(Act journaled, Supplier<HttpAnswer> shown, Consumer<Consumer<HttpAnswer>> action) implements HttpResource {
        @Override
        public HttpAnswer look() {
            return shown.get();
        }

        @Override
        public Act actOf(final String query) {
            return journaled;
        }

        @Override
        public void act(final String query, final Consumer<HttpAnswer> whenDone) {
            action.accept(whenDone);
        }
    }

    /**
     * Creates the resources of a member.
     *
     * @param leave makes the member leave and return; returns at once
     */
    public MemberActs(final ClusterMember member, final Runnable leave) {
        this.member = member;
        this.leave = leave;
    }

    /** Adds the resources to a server. */
    public void offer(final HttpContext http, final TaskNotes notes) {
        final Supplier<HttpAnswer> backup = () -> HttpAnswer.of(200,
            json -> json.name("complete_at_ms").plain(notes.succeededAtMs(Task.BACKUP)));
        http.resource(SnapshotResource.PATH, new Resource(Act.SNAPSHOT, () -> counted(this::writeSnapshots), this::snapshot))
            .resource(STEP_DOWN, new Resource(Act.STEP_DOWN, () -> counted(this::writeLeader), this::stepDown))
            .resource(PURGE, purge(false)).resource(FORCED_PURGE, purge(true))
            .resource(BACKUP, new Resource(null, backup, whenDone -> {
                notes.note(Task.BACKUP, true);
                whenDone.accept(backup.get());
            }));
    }

    /** All members take the snapshot at the same log position. It is complete when {@code snapshots} has risen. */
    private void snapshot(final Consumer<HttpAnswer> whenDone) {
        whenDone.accept(begun(member.requestSnapshot() ? null : "this member is not the leader, or a snapshot is already in progress",
            this::writeSnapshots));
    }

    private void stepDown(final Consumer<HttpAnswer> whenDone) {
        member.watch().stepDown(obstacle -> {
            whenDone.accept(begun(obstacle, this::writeLeader));
            if (obstacle == null) {
                leave.run();
            }
        });
    }

    private HttpResource purge(final boolean isForced) {
        return new Resource(Act.PURGE, () -> counted(log(member.upkeep().logStart(), 0)),
            whenDone -> member.upkeep().purge(isForced, outcome -> whenDone.accept(HttpAnswer.ofOutcome(
                outcome.kind() == PurgeOutcome.Kind.REFUSED ? CONFLICT : 200, outcome.kind().name().toLowerCase(Locale.ROOT),
                outcome.reason(), log(outcome.logStart(), outcome.files())))));
    }

    private static HttpAnswer counted(final Consumer<JsonBytes> members) {
        return HttpAnswer.ofOutcome(200, "counted", null, members);
    }

    private static HttpAnswer begun(final String obstacle, final Consumer<JsonBytes> members) {
        return obstacle == null ? HttpAnswer.ofOutcome(SnapshotResource.UNDER_WAY, "under_way", null, members)
            : HttpAnswer.ofOutcome(CONFLICT, "refused", obstacle, members);
    }

    private static Consumer<JsonBytes> log(final long start, final long files) {
        return json -> json.name("log_start").plain(start).name("files").plain(files);
    }

    private void writeSnapshots(final JsonBytes json) {
        writeLeader(json.name("snapshots").plain(member.snapshots()));
    }

    private void writeLeader(final JsonBytes json) {
        json.name("leader").plain(member.service().leaderMemberId());
    }
}
