package io.suanpan.engine.model;

import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RulesVersion;
import java.util.List;

/** Ledger as tests see it: the real one or the model. */
public interface LedgerUnderTest {
    /**
     * Applies one batch.
     *
     * @param batch numbered and stamped commands that follow the previous ones
     * @return one result for each command
     */
    List<Result> apply(List<Stamped> batch);

    /**
     * Sets the rules with which the ledger begins, instead of the newest.
     *
     * @param first before the first command
     */
    void rules(RulesVersion first);

    /**
     * The hash of all state after the last applied command.
     *
     * @return the digest
     */
    long digest();

    /**
     * Sequence of the last applied command.
     *
     * @return 0 before the first
     */
    long sequence();

    /**
     * Timestamp of the last applied command.
     *
     * @return nanoseconds since 1970, 0 before the first
     */
    long timestamp();

    /**
     * Open accounts.
     *
     * @return how many
     */
    int accounts();

    /**
     * Remembered records: the newest ones by count, whatever their age.
     *
     * @return how many
     */
    int transfers();

    /**
     * Live holds.
     *
     * @return how many
     */
    int holds();
}
