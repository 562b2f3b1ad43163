package io.suanpan.backoffice.audit;

import io.suanpan.backoffice.postings.AccountWords;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.HoldWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.RecordWalk;
import io.suanpan.engine.sums.BalanceSums;
import java.util.Map;
import java.util.TreeMap;

/** Consistency checks within the books of one ledger: holds, refunds, and debits against credits. */
final class BookChecks {
    private static final int DEBITS = 0;
    private static final int CREDITS = 1;

    private final Ledger ledger;

    BookChecks(final Ledger ledger) {
        this.ledger = ledger;
    }

    /** Returns the first inconsistency; null = there is none. */
    Finding run() {
        Finding finding = checkHolds();
        finding = finding == null ? checkRefunds() : finding;
        return finding == null ? checkSums() : finding;
    }

    private Finding checkHolds() {
        final AccountWords held = new AccountWords(CREDITS + 1);
        final HoldWalk holds = new HoldWalk(ledger);
        while (holds.next()) {
            if (holds.remaining() < 0 || holds.captured() > holds.ceiling()) {
                return Finding.of("hold " + holds.id() + ": captured " + holds.captured() + " of at most " + holds.ceiling() + ", "
                    + holds.remaining() + " remains");
            }
            held.set(holds.debitOrdinal(), DEBITS, held.at(holds.debitOrdinal(), DEBITS) + holds.remaining());
            held.set(holds.creditOrdinal(), CREDITS, held.at(holds.creditOrdinal(), CREDITS) + holds.remaining());
        }
        final AccountWalk walk = new AccountWalk(ledger);
        while (walk.next()) {
            final long debits = held.at(walk.ordinal(), DEBITS);
            final long credits = held.at(walk.ordinal(), CREDITS);
            if (walk.debitsPending() != debits || walk.creditsPending() != credits) {
                return Finding.of("account " + walk.id() + ": its open holds add up to " + debits + " on the debit and " + credits
                    + " on the credit side, but its pending balances are " + walk.debitsPending() + " and " + walk.creditsPending());
            }
        }
        return null;
    }

    private Finding checkRefunds() {
        final RecordWalk records = new RecordWalk(ledger);
        while (records.next()) {
            if (records.refunded() < 0 || (records.refunded() > records.amount() && !records.isDisputed())) {
                return Finding.of("transfer " + records.id() + " at sequence " + records.sequence() + ": refunded "
                    + records.refunded() + " of " + records.amount());
            }
        }
        return null;
    }

    private Finding checkSums() {
        final Map<Integer, BalanceSums> sums = new TreeMap<>(Integer::compareUnsigned);
        final AccountWalk walk = new AccountWalk(ledger);
        while (walk.next()) {
            sums.computeIfAbsent(walk.ledger(), number -> new BalanceSums())
                .add(walk.debitsPending(), walk.debitsPosted(), walk.creditsPending(), walk.creditsPosted());
        }
        for (final Map.Entry<Integer, BalanceSums> sum : sums.entrySet()) {
            if (!sum.getValue().areBalanced()) {
                return Finding.of("ledger " + Integer.toUnsignedString(sum.getKey()) + ": debits and credits are not equal");
            }
        }
        return null;
    }
}
