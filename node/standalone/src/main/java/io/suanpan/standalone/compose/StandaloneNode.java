package io.suanpan.standalone.compose;

import io.suanpan.standalone.config.StandaloneSettings;
import io.suanpan.standalone.watch.WatchedNode;
import java.nio.file.Path;

/** Running standalone node without its ports: an engine with its journal, history, snapshots and checkpoints. */
public final class StandaloneNode extends WatchedNode {

    private final NodeEngine engine;
    private final long checkpointCommands;
    private volatile long lastCheckpoint;

    /**
     * Takes over an engine.
     *
     * @param data directory in which it was opened
     */
    public StandaloneNode(final NodeEngine engine, final StandaloneSettings settings, final Path data) {
        super(engine.host(), engine.durability().text(), engine.ledger(),
            engine.recovery() == null ? null : data, settings.disk());
        this.engine = engine;
        this.checkpointCommands = settings.checkpointCommands();
    }

    /** The engine and its parts, open until this is closed. */
    public NodeEngine engine() {
        return engine;
    }

    @Override
    public void look(final long refusals) {
        super.look(refusals);
        lastCheckpoint = host().checkpoint(checkpointCommands);
    }

    /** Sequence of the last checkpoint since the start; 0 = none. Any thread. */
    public long lastCheckpoint() {
        return lastCheckpoint;
    }

    @Override
    public void close() {
        engine.close();
    }
}
