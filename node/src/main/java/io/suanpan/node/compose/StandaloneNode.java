package io.suanpan.node.compose;

import io.suanpan.journal.recovery.RecoveryReport;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.node.watch.WatchedNode;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Running standalone node without its ports: an engine with its journal, history, snapshots and checkpoints. */
public final class StandaloneNode extends WatchedNode {
    private static final Logger LOG = LoggerFactory.getLogger(StandaloneNode.class);

    private final NodeEngine engine;
    private final long checkpointCommands;
    private volatile long lastCheckpoint;

    /**
     * Takes over an engine.
     *
     * @param data directory in which it was opened
     */
    public StandaloneNode(final NodeEngine engine, final NodeSettings settings, final Path data) {
        super(engine.host(), engine.durability().text(), engine.ledger(),
            engine.recovery() == null ? null : data, settings.disk());
        this.engine = engine;
        this.checkpointCommands = settings.checkpointCommands();
        if (engine.recovery() != null) {
            tellCut(engine.recovery());
        }
    }

    private static void tellCut(final RecoveryReport recovery) {
        if (recovery.publishedCut() && recovery.restoredEntries() == 0) {
            LOG.error(
                "The journal's end was damaged. The node removed an entry that may have been acknowledged: {}; {} bytes, copied to {}",
                recovery.cutReason(), recovery.cutBytes(), recovery.keptAside());
        } else if (recovery.publishedCut()) {
            LOG.warn("The journal's end was damaged. The node restored it from the commit ring: {}; {} bytes, the damaged ones are in {}",
                recovery.cutReason(), recovery.cutBytes(), recovery.keptAside());
        } else if (recovery.cutBytes() > 0) {
            LOG.warn("The node removed an entry that was never acknowledged from the journal's end: {}; {} bytes",
                recovery.cutReason(), recovery.cutBytes());
        }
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
