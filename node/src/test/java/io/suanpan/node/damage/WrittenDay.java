package io.suanpan.node.damage;

import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.log.Durability;
import io.suanpan.node.config.NodeSettings;
import io.suanpan.standalone.compose.EngineOpening;
import io.suanpan.standalone.compose.NodeEngine;
import java.nio.file.Path;

/**
 * Data directory that an engine wrote, with its acknowledged state.
 *
 * @param directory data directory
 * @param sequence  last acknowledged command
 * @param digest    digest of the state after it
 */
record WrittenDay(Path directory, long sequence, long digest) {
    static final LedgerContext LEDGER = new LedgerContext().accounts(MixedLoad.ACCOUNTS).transfers(500).holds(200).groups(8)
        .closings(MixedLoad.ACCOUNTS).velocities(8);

    private static final int SESSIONS = 2;
    private static final int BATCHES = 17;
    private static final int BATCH = 60;

    /**
     * Writes a day that ends with a clean shutdown, or with a kill: then the result is a copy of the running engine's
     * files.
     */
    static WrittenDay write(final NodeSettings settings, final Path directory, final long seed, final boolean killed) throws Exception {
        final Path live = killed ? directory.resolveSibling(directory.getFileName() + ".live") : directory;
        final MixedLoad load = new MixedLoad(seed, 1);
        WrittenDay day = null;
        for (int session = 1; session <= SESSIONS; session++) {
            final NodeEngine node = open(settings, DataDirectory.begin(settings, live));
            try (node) {
                node.engine().execute(MixedLoad.openings());
                for (int i = 0; i < BATCHES; i++) {
                    node.engine().execute(load.batch(BATCH));
                    if (i == BATCHES / 2) {
                        node.snapshotter().request().get();
                    }
                }
                if (killed && session == SESSIONS) {
                    DataDirectory.copy(live, directory);
                }
            }
            day = new WrittenDay(directory, node.engine().status().sequence(), node.engine().status().digest());
        }
        return day;
    }

    static NodeEngine open(final NodeSettings settings, final Path directory) {
        return opening(settings, directory).takingSnapshots().open();
    }

    static EngineOpening opening(final NodeSettings settings, final Path directory) {
        return new EngineOpening(settings).keptIn(directory, Durability.DISK);
    }
}
