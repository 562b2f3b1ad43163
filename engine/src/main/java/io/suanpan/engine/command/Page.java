package io.suanpan.engine.command;

import java.util.List;

/**
 * Rows of a page read, as immutable values. Lists that the operation does not answer are empty.
 *
 * @param transfers    rows of {@code account_transfers}
 * @param balances     rows of {@code account_balances}, and the balances after each of the {@code transfers}
 * @param trialBalance rows of {@code trial_balance}
 * @param truncatedAt  nanoseconds since 1970: earlier rows are no longer in the node's memory, only in its journal; 0 =
 *                     the page is complete
 * @param bookDate     epoch day of a {@code trial_balance}; 0 = now
 * @param next         command for the next page of a statement; null = this is the last page
 */
public record Page(
    List<TransferRecord> transfers,
    List<BalanceRecord> balances,
    List<TrialBalanceRecord> trialBalance,
    long truncatedAt,
    int bookDate,
    Command next) {}
