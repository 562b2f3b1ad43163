package io.suanpan.node.serve;

import io.suanpan.http.HttpContext;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.events.EventLog;
import io.suanpan.standalone.watch.StandstillWatch;
import io.suanpan.standalone.watch.WatchedNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Part of a {@link Server} that depends on the role of its node. One object serves one run of the node, on the server's thread. */
public abstract class NodeRole {
    /** Settings and parts that the server gives a role for one run. */
    record Run(NodeSettings settings, Path data, HttpContext http, StartReport report, Consumer<Throwable> onFault) {}

    NodeRole() {}

    /** Waits until the node may be opened. False = a shutdown was requested before that. */
    boolean awaitTurn(final Run run, final ShutdownSignal shutdown) throws IOException, InterruptedException {
        return true;
    }

    /**
     * Opens the node, reports its start, and adds the resources and metrics that only this role has.
     *
     * @param opened receives the node as soon as it is open; the server closes it
     * @throws IOException if a port is not free
     */
    abstract void open(Run run, Consumer<WatchedNode> opened) throws IOException;

    /** Adds the work that must move in this role. */
    abstract void watch(WatchedNode opened, StandstillWatch watch);

    /** Time of the newest snapshot, milliseconds since 1970; null = this node takes none. */
    LongSupplier snapshotMs() {
        return null;
    }

    /** Message when the ports are open; null = none, because the node is ready at once. */
    String listening(final String url) {
        return null;
    }

    /** Called once, when the node is ready. */
    void onReady() {}

    /** Called after each look at the node. */
    void look() {}

    /** Adds what has happened in this role. Called after each {@link #look}. */
    void tell(final EventLog events) {}

    /** Time for which the node stays away before its next run, because it steps down or restarts; negative = it does not. Any thread. */
    long awayMs() {
        return -1;
    }

    /** Called at the end of the run, before the node is closed. */
    void close() {}

    /** Message for operators after a fault; {@code {}} stands for its cause. */
    abstract String stops();
}
