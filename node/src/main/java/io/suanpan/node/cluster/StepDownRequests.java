package io.suanpan.node.cluster;

import io.suanpan.engine.command.Act;
import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.node.compose.MemberNode;
import io.suanpan.text.JsonBytes;
import java.util.function.Consumer;

/**
 * Resource {@code /v1/cluster/step-down} of a member. A POST to the leader makes it leave the cluster and return, in
 * the same process, so that another member leads. A GET shows the leader.
 */
public final class StepDownRequests implements HttpResource {
    /** Path of the resource. */
    public static final String PATH = "/v1/cluster/step-down";
    /** Status of an answer to a leader that leaves. */
    public static final int UNDER_WAY = 202;

    private static final int BYTES = 512;
    private static final int CONFLICT = 409;

    private final MemberNode node;
    private final Runnable leave;

    /**
     * Creates the resource.
     *
     * @param node  the member
     * @param leave makes the member leave and return; returns at once
     */
    public StepDownRequests(final MemberNode node, final Runnable leave) {
        this.node = node;
        this.leave = leave;
    }

    @Override
    public HttpAnswer look() {
        return answer(200, "counted", null);
    }

    @Override
    public Act actOf(final String query) {
        return Act.STEP_DOWN;
    }

    @Override
    public void act(final Consumer<HttpAnswer> whenDone) {
        node.member().upkeep().stepDown(obstacle -> {
            whenDone.accept(obstacle == null ? answer(UNDER_WAY, "under_way", null) : answer(CONFLICT, "refused", obstacle));
            if (obstacle == null) {
                leave.run();
            }
        });
    }

    private HttpAnswer answer(final int status, final String outcome, final String reason) {
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("outcome").text(outcome).name("leader").plain(node.member().service().leaderMemberId());
        if (reason != null) {
            json.name("reason").escaped(reason);
        }
        json.endObject().newLine();
        return HttpAnswer.of(status, json);
    }
}
