package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;

/** Plain transfers with UUIDv7 ids between random accounts, for measurements of the ledger alone. One thread. */
public final class Transfers implements Workload {
    private static final int LARGEST_AMOUNT = 10_000;

    private final Ids ids;
    private final SplitMix random;
    private final int accounts;
    private long serial;

    public Transfers(final Population population, final long seed) {
        this.ids = new Ids(IdKind.UUIDV7, seed);
        this.random = new SplitMix(seed);
        this.accounts = population.accounts();
    }

    @Override
    public int fill(final CommandBatch batch, final Flight flight, final int count) {
        final long time = ids.time();
        for (int i = 0; i < count; i++) {
            final int credit = 1 + random.below(accounts);
            final int other = 1 + random.below(accounts - 1);
            serial++;
            batch.transfer(Operation.TRANSFER).idLo(ids.lo(serial)).idHi(ids.hi(serial, time))
                .debitAccountId(other < credit ? other : other + 1).creditAccountId(credit).amount(1 + random.below(LARGEST_AMOUNT))
                .ledger(Population.LEDGER).code(Population.TRANSFER_CODE);
        }
        return count;
    }
}
