package io.suanpan.migration;

import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.standalone.compose.OpeningException;
import java.util.Arrays;

/** Balances of all accounts after the last command of format 1, for the comparison at the end of a migration. */
final class MigratedBalances {
    private static final int WORDS = 5;

    private final long[] words;
    private final int holds;

    MigratedBalances(final Ledger old) {
        words = new long[old.accounts() * WORDS];
        holds = old.holds();
        for (final AccountWalk walk = new AccountWalk(old); walk.next();) {
            System.arraycopy(words(walk), 0, words, (walk.ordinal() - 1) * WORDS, WORDS);
        }
    }

    private static long[] words(final AccountWalk walk) {
        return new long[] {walk.id(), walk.debitsPosted(), walk.creditsPosted(), walk.debitsPending(), walk.creditsPending()};
    }

    /**
     * Compares every account. Pending balances can only be lower if a hold was due in the nanoseconds of the migration's commands.
     *
     * @throws OpeningException if one differs
     */
    void requireEqual(final Ledger migrated) {
        if (migrated.accounts() * WORDS != words.length) {
            throw new OpeningException("the migration has failed: it has " + migrated.accounts() + " accounts instead of "
                + words.length / WORDS, null);
        }
        final int exact = migrated.holds() < holds ? WORDS - 2 : WORDS;
        for (final AccountWalk walk = new AccountWalk(migrated); walk.next();) {
            final long[] before = Arrays.copyOfRange(words, (walk.ordinal() - 1) * WORDS, walk.ordinal() * WORDS);
            final long[] after = words(walk);
            if (!Arrays.equals(before, 0, exact, after, 0, exact) || after[WORDS - 2] > before[WORDS - 2]
                || after[WORDS - 1] > before[WORDS - 1]) {
                throw new OpeningException("the migration has failed: id, posted and pending balances of an account were "
                    + Arrays.toString(before) + ", and are " + Arrays.toString(after), null);
            }
        }
    }
}
