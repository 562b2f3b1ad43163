package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import java.util.OptionalLong;

/**
 * Thrown when the ledger declines a call. The number has moved no money, and no earlier request with it can still
 * arrive. A new call with the same number is judged again, for example after a top-up.
 */
public final class WalletDeclinedException extends RuntimeException {
    static final long NO_FIGURE = Long.MIN_VALUE;
    private static final long serialVersionUID = 1;

    private final Reason reason;
    private final transient Wallet wallet;
    private final long amount;
    private final long available;
    private final int nextAttempt;

    WalletDeclinedException(final Object call, final Reason reason) {
        this(call, reason, null, 0, NO_FIGURE);
    }

    WalletDeclinedException(final Object call, final Reason reason, final Wallet wallet, final long amount, final long available) {
        super(call + " was declined: " + reason.text() + (wallet == null ? "" : "; wallet " + wallet + ", amount " + wallet.decimal(amount)
            + (available == NO_FIGURE ? "" : ", available " + wallet.decimal(available))));
        this.reason = reason;
        this.wallet = wallet;
        this.amount = amount;
        this.available = available;
        this.nextAttempt = 0;
    }

    WalletDeclinedException(final OrderCommand call, final Outcome outcome) {
        super(call + " was declined: " + outcome.text());
        this.reason = outcome.reason();
        this.wallet = null;
        this.amount = Math.max(0, outcome.amount());
        this.available = reason.name().startsWith("EXCEEDS") ? outcome.available() : NO_FIGURE;
        final int next = outcome.order() == null ? 0 : outcome.order().nextAttempt();
        final boolean isUndone = outcome.isDryRun() && !outcome.isReplayed() && next > call.attemptNumber();
        this.nextAttempt = isUndone ? call.attemptNumber() : next;
    }

    /** Attempt with which {@link WalletOperations#execute} is judged anew; 0 = the call needs none. */
    public int nextAttempt() {
        return nextAttempt;
    }

    /** Wallet that has caused the decline; the wallet of the call if there is no such one. Null after deserialization. */
    public Wallet wallet() {
        return wallet;
    }

    /** Amount that the wallet should give or receive, in minor units. */
    public long amount() {
        return amount;
    }

    /** Most that would have been accepted, in minor units; empty if the amount was not the reason. */
    public OptionalLong available() {
        return available == NO_FIGURE ? OptionalLong.empty() : OptionalLong.of(available);
    }

    /** Result code of the ledger. */
    public Reason reason() {
        return reason;
    }

    /** Whether the wallet that should give the money has too little. */
    public boolean isInsufficientFunds() {
        return reason == Reason.EXCEEDS_CREDITS;
    }
}
