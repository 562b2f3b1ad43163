package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;

/** Opens the accounts of a population, each with the guard of a wallet. For one driver. */
public final class Openings implements Workload {
    private final Population population;
    private final int penniless;
    private int opened;

    /** Prepares accounts that can all pay. */
    public Openings(final Population population) {
        this(population, 0);
    }

    private Openings(final Population population, final int penniless) {
        this.population = population;
        this.penniless = penniless;
    }

    /** Prepares the accounts of a {@link Market}, whose last ones cannot pay. */
    public static Openings ofMarket(final Population population) {
        return new Openings(population, Market.penniless(population.accounts()));
    }

    @Override
    public int fill(final CommandBatch batch, final Flight flight, final int count) {
        final int room = Math.min(count, population.accounts() - opened);
        for (int i = 0; i < room; i++) {
            batch.account(Operation.OPEN_ACCOUNT)
                .accountId(++opened)
                .ledger(Population.LEDGER)
                .code(Population.ACCOUNT_CODE)
                .flags(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS)
                .creditLimit(opened > population.accounts() - penniless ? 0 : Population.CREDIT_LIMIT);
        }
        return room;
    }
}
