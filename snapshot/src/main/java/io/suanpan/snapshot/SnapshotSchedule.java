package io.suanpan.snapshot;

import io.suanpan.snapshot.format.SnapshotFacts;

/** Schedule of snapshots. Has no clock and no ledger; not thread-safe. */
final class SnapshotSchedule {
    private final SnapshotContext context;
    private long lastSequence;
    /** {@link io.suanpan.engine.ledger.Ledger#attached} at the last question, and at the one before the last snapshot. */
    private long attached;
    private long lastAttached;
    private int lastBookDate;
    private long lastMs;
    private long notBeforeMs;

    /** Starts after the snapshot from which the ledger started; without one, at the ledger's current state. */
    SnapshotSchedule(final SnapshotContext context, final SnapshotFacts recovered, final int bookDate, final long nowMs) {
        this.context = context;
        lastSequence = recovered == null ? 0 : recovered.sequence();
        lastBookDate = recovered == null ? bookDate : recovered.bookDate();
        lastMs = nowMs;
        notBeforeMs = nowMs;
    }

    /** Whether a snapshot can become due without a request. */
    boolean isNeeded() {
        return context.atDayCut() || context.everyCommands() > 0 || context.everyMs() > 0;
    }

    /** Sequence of the last one; 0 = none. */
    long lastSequence() {
        return lastSequence;
    }

    void onOutcome(final SnapshotOutcome outcome, final long nowMs) {
        switch (outcome.kind()) {
            case TAKEN -> {
                lastSequence = outcome.facts().sequence();
                lastAttached = attached;
                lastBookDate = outcome.facts().bookDate();
                lastMs = nowMs;
            }
            case SKIPPED -> lastMs = nowMs;
            case GAVE_UP, FAILED -> notBeforeMs = nowMs + context.retryAfterMs();
        }
    }

    /** Reason why a snapshot is due; null = none is due. References and details do not count as commands. */
    SnapshotTrigger due(final long sequence, final long nowAttached, final int bookDate, final long nowMs) {
        attached = nowAttached;
        if (sequence == lastSequence || nowMs < notBeforeMs) {
            return null;
        }
        if (context.atDayCut() && bookDate != lastBookDate) {
            return SnapshotTrigger.DAY_CUT;
        }
        if (context.everyCommands() > 0 && sequence - lastSequence - (attached - lastAttached) >= context.everyCommands()) {
            return SnapshotTrigger.COMMANDS;
        }
        return context.everyMs() > 0 && nowMs - lastMs >= context.everyMs() ? SnapshotTrigger.TIME : null;
    }
}
