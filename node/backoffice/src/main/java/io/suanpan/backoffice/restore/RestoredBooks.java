package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.ledger.Ledger;
import java.time.LocalDate;

/** Copy of a backup that takes commands at times of the past. No client can reach it. */
public interface RestoredBooks {
    /** The ledger, only to read. */
    Ledger ledger();

    /**
     * Applies and journals a batch.
     *
     * @param timeNs its time, unless the last command is later
     * @return the results, valid until the next call; null = the ledger's rules do not accept the batch
     */
    ResultBatch apply(CommandBatch batch, long timeNs);

    /** Gives the tables the sizes in the settings, because no file shows that they have grown. */
    void grow();

    /** Book date that the node's schedule of day-cuts gives a time; null = it has no schedule. */
    LocalDate scheduledDate(long timeNs);

    /** Time at which that schedule begins a book date. */
    long scheduledCutNs(LocalDate bookDate);

    /** Bound that the node gives day-cuts. */
    int maxDaysAhead();
}
