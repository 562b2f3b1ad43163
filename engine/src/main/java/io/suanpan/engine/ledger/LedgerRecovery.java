package io.suanpan.engine.ledger;

import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.RecordHistory;
import java.util.function.Consumer;

/** Steps that make the ledger of an engine from a state and a log. On the opening thread. */
public final class LedgerRecovery {
    private final LedgerContext settings;
    private final CommandLog log;
    private final Consumer<Ledger> state;
    private final RecordHistory history;

    /**
     * Prepares a recovery.
     *
     * @param settings concluded settings
     * @param state    loads a state into the new ledger
     * @param history  null = the caller has none
     */
    public LedgerRecovery(final LedgerContext settings, final CommandLog log, final Consumer<Ledger> state, final RecordHistory history) {
        this.settings = settings;
        this.log = log;
        this.state = state;
        this.history = history;
    }

    /** Loads the state, and replays the log. */
    public Ledger run() {
        return replay(load(), () -> {});
    }

    public LedgerContext settings() {
        return settings;
    }

    /** History of the ledger; null = none. The caller must close it, also after a failure. */
    public RecordHistory history() {
        return history;
    }

    /** Creates a ledger with the caller's state. */
    public Ledger load() {
        final Ledger ledger = new Ledger(settings);
        state.accept(ledger);
        return ledger;
    }

    /** Connects a ledger with the history, and applies the entries after its state. Returns the ledger. */
    public Ledger replay(final Ledger ledger, final Runnable afterEntry) {
        if (ledger.sequence() == 0 && log.beginsInFormatOne()) {
            ledger.rules(RulesVersion.V1);
        }
        if (history != null) {
            ledger.history(history);
        }
        final LedgerReplay replay = new LedgerReplay(ledger);
        log.replay(ledger.sequence(), (frames, digestSequence, digest, bookDate) -> {
            replay.onEntry(frames, digestSequence, digest, bookDate);
            afterEntry.run();
        });
        return ledger;
    }
}
