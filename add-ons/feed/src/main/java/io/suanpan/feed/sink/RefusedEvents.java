package io.suanpan.feed.sink;

import io.suanpan.engine.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Events that a webhook refuses. Such an event blocks all later ones, until the receiver takes it or an operator sets it aside. It then
 * stays in a file until the operator deletes that. Single thread.
 */
public final class RefusedEvents {
    private static final Logger LOG = LoggerFactory.getLogger(RefusedEvents.class);
    /** Refusals of one event after which it counts as blocked. */
    private static final int BLOCKED_AFTER = 3;

    private final Path directory;
    private final List<String> toSetAside;
    private final IntConsumer onCount;
    private int refusals;
    private int files;

    /**
     * Uses the directory of a feed.
     *
     * @param toSetAside ids of the events that go into a file if the receiver refuses them
     * @param onCount    receives the number of events that are blocked or set aside
     */
    public RefusedEvents(final Path state, final List<String> toSetAside, final IntConsumer onCount) {
        this.directory = state.resolve("refused");
        this.toSetAside = List.copyOf(toSetAside);
        this.onCount = onCount;
    }

    /** Notes that the receiver has refused a single event. Returns whether it is safe in a file, so that the feed may go on. */
    boolean onRefused(final String id, final byte[] event, final String answer) throws IOException {
        if (toSetAside.contains(id)) {
            final Path file = DurableFiles.createDirectories(directory).resolve(id + ".json");
            DurableFiles.write(file, event);
            LOG.error("The webhook has refused an event, which is set aside in {}. Give it to the receiver, then delete the file", file);
            count();
            return true;
        }
        if (++refusals >= BLOCKED_AFTER) {
            LOG.error("THE FEED IS BLOCKED: the webhook refuses the event {} ({}). Correct the receiver. Or start the feed with"
                + " --set-aside {}: it then keeps this event in {}, and sends the later ones", id, answer, id, directory);
            count();
        }
        return false;
    }

    /** Notes that no event is blocked. */
    void onPassed() {
        if (refusals > 0 || files > 0) {
            refusals = 0;
            count();
        }
    }

    /** Reports the number of events that are blocked or set aside. */
    void count() {
        final String[] names = directory.toFile().list((parent, name) -> name.endsWith(".json"));
        files = names == null ? 0 : names.length;
        onCount.accept(files + (refusals >= BLOCKED_AFTER ? 1 : 0));
    }
}
