package io.suanpan.node.cluster;

import io.suanpan.http.HttpAnswer;
import io.suanpan.http.HttpResource;
import io.suanpan.node.tasks.Task;
import io.suanpan.node.tasks.TaskNotes;
import io.suanpan.text.JsonBytes;
import java.util.function.Consumer;

/** Resource {@code /v1/cluster/backup} of a member. A backup sends a POST when its copy is complete. A GET shows the last time. */
public final class BackupReports implements HttpResource {
    /** Path of the resource. */
    public static final String PATH = "/v1/cluster/backup";

    private static final int BYTES = 64;

    private final TaskNotes notes;

    /** Creates the resource for a member's notes. */
    public BackupReports(final TaskNotes notes) {
        this.notes = notes;
    }

    @Override
    public HttpAnswer look() {
        final JsonBytes json = new JsonBytes(BYTES);
        json.startObject().name("complete_at_ms").plain(notes.succeededAtMs(Task.BACKUP)).endObject().newLine();
        return HttpAnswer.of(200, json);
    }

    @Override
    public void act(final Consumer<HttpAnswer> whenDone) {
        notes.note(Task.BACKUP, true);
        whenDone.accept(look());
    }
}
