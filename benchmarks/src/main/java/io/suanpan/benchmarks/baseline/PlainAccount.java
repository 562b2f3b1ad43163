package io.suanpan.benchmarks.baseline;

import io.suanpan.engine.command.AccountFlags;

/** Account as a plain object. */
final class PlainAccount {
    final int ledger;
    final int flags;
    final long creditLimit;
    long debits;
    long credits;
    long version;

    PlainAccount(final int ledger, final int flags, final long creditLimit) {
        this.ledger = ledger;
        this.flags = flags;
        this.creditLimit = creditLimit;
    }

    boolean isClosed() {
        return (flags & AccountFlags.CLOSED) != 0;
    }

    boolean mayDebit(final long amount) {
        return (flags & AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) == 0 || debits + amount <= credits + creditLimit;
    }
}
