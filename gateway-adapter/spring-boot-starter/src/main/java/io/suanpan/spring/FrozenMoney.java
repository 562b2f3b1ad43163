package io.suanpan.spring;

import io.suanpan.client.DerivedIds;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.List;
import java.util.OptionalLong;

/**
 * Rule that keeps the withdrawals of a wallet apart, although they share one account: a number takes and unfreezes at most what it has
 * frozen. Money can also be frozen under another number, or under none. Then the number cannot both take and unfreeze the same amount.
 */
final class FrozenMoney {
    private final Attempts attempts;
    private final Movement movement;
    private final List<Movement> pending;

    /** Prepares the rule for a movement, after the pending ones of its transaction. */
    FrozenMoney(final Attempts attempts, final Movement movement, final List<Movement> pending) {
        this.attempts = attempts;
        this.movement = movement;
        this.pending = pending;
    }

    /** Returns the most that the movement may have. The first of the two operations gets a gate, so that the other must see it. */
    long limit(final Attempt attempt) {
        final OptionalLong used = amount(movement.kind == Kind.UNFREEZE ? Kind.TAKE_FROZEN : Kind.UNFREEZE);
        if (!used.isPresent()) {
            attempt.gate = DerivedIds.of("wallet thaw " + movement.wallet.accountId(), movement.number, 1);
        }
        final OptionalLong frozen = amount(Kind.FREEZE);
        if (frozen.isPresent()) {
            return Math.max(0, frozen.getAsLong() - used.orElse(0));
        }
        final Attempt freeze = attempts.locked(Kind.FREEZE);
        return (freeze.wasDeclined && !freeze.isMade) || used.orElse(-1) == movement.amount() ? 0 : Long.MAX_VALUE;
    }

    /** Whether an unfreeze has returned money of the freeze with this number. No repeat of that freeze may then report success. */
    boolean isUnfrozen() {
        return amount(Kind.UNFREEZE).orElse(0) > 0 && made(Kind.UNFREEZE).sequence() > made(Kind.FREEZE).sequence();
    }

    /** Whether money that this number has taken is frozen again, by whichever step. The withdrawal has then ended. */
    boolean hasComeBack() {
        final Transfer taken = made(Kind.TAKE_FROZEN);
        return taken.result() == Reason.OK && taken.debitAccountId() == movement.wallet.frozenAccountId() && taken.refunded() > 0;
    }

    /** Amount that an operation has moved with this number in this wallet. A withdrawal that has come back is frozen again. */
    private OptionalLong amount(final Kind kind) {
        for (final Movement other : pending) {
            if (other.kind == kind && other.number.equals(movement.number) && other.wallet.equals(movement.wallet)) {
                return OptionalLong.of(other.amount());
            }
        }
        final Transfer made = made(kind);
        final long account = kind == Kind.FREEZE ? made.creditAccountId() : made.debitAccountId();
        final long returned = kind == Kind.TAKE_FROZEN ? made.refunded() : 0;
        return made.result() == Reason.OK && account == movement.wallet.frozenAccountId()
            ? OptionalLong.of(Math.max(0, made.amount() - returned)) : OptionalLong.empty();
    }

    private Transfer made(final Kind kind) {
        return attempts.record(attempts.find(kind).id);
    }
}
