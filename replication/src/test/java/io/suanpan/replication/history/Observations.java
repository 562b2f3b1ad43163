package io.suanpan.replication.history;

import io.suanpan.engine.command.AccountRecord;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Result;
import java.util.List;

/** Collects observations of accounts from results. */
public final class Observations {
    private Observations() {}

    /**
     * Adds the observations in a result.
     *
     * @param result   result of a command
     * @param invoked  submission time of the command
     * @param answered time of its answer
     * @param history  receives the observations
     */
    public static void add(final Result result, final long invoked, final long answered, final List<Observation> history) {
        if (result.details().dryRun()) {
            return;
        }
        if (result.debit() != null) {
            history.add(of(result, result.debit(), invoked, answered, true));
            history.add(of(result, result.credit(), invoked, answered, true));
        }
        final AccountRecord account = result.account();
        if (account != null) {
            history.add(of(result, account.balances(), invoked, answered, false));
        }
    }

    private static Observation of(
        final Result result, final Balances balances, final long invoked, final long answered, final boolean isPosting) {
        return new Observation(invoked, answered, result.sequence(), balances.accountId(), balances.version(), isPosting,
            balances.debitsPending(), balances.debitsPosted(), balances.creditsPending(), balances.creditsPosted());
    }
}
