package io.suanpan.engine;

import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.ring.LedgerProgress;

/**
 * Counters and state of a running engine, for operators. Safe to call from any thread. Values may be from slightly
 * different moments.
 *
 * <p>The effect of a command is visible here before its answer leaves the engine.
 */
public interface SuanpanStatus {
    /** Returns true if the engine accepts commands: it is not closed, and no fault has stopped it. */
    boolean isRunning();

    /** Fault that stopped the engine; null = none. */
    Throwable fault();

    /** State of the ledger after one of the last commands. All values belong together. */
    LedgerProgress.Reading ledger();

    /** Sequence of the last applied command; 0 before the first command. */
    default long sequence() {
        return ledger().sequence();
    }

    /** Digest of the whole state after {@link #digestSequence()}. */
    default long digest() {
        return ledger().digest();
    }

    /** Sequence of {@link #digest()}; 0 before the first command. */
    default long digestSequence() {
        return sequence();
    }

    /** Commands that answered ok or exists since start. */
    long accepted();

    /** Commands with any other result since start. */
    long declined();

    /** Results by operation and result code, since start. */
    ResultCounts results();

    /** Batches that were refused because the ring was full, since start. */
    long overloaded();

    /** Commands that are in the ring now. */
    long inFlight();

    /** Open accounts. */
    default long accounts() {
        return ledger().accounts();
    }

    /** Transfers and declined ids that the ledger remembers now. */
    default long transfers() {
        return ledger().transfers();
    }

    /** Live holds. */
    default long holds() {
        return ledger().holds();
    }

    /**
     * Last command before the newest check that debits equal credits in every ledger. If they differ, the engine stops
     * with a fault.
     *
     * @return sequence; 0 = no check yet
     */
    default long checkedSequence() {
        return ledger().checkedSequence();
    }

    /** Time of that check, by the engine's clock: nanoseconds since 1970; 0 = no check yet. */
    default long checkedTimestamp() {
        return ledger().checkedTimestamp();
    }

    /**
     * Current time of the engine's clock, which stamps commands.
     *
     * @return nanoseconds since 1970
     */
    long timeNs();
}
