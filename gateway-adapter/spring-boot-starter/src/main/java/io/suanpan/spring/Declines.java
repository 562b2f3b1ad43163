package io.suanpan.spring;

import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Finds the wallet and the amounts that explain a decline. No money depends on them. Thread-safe. */
final class Declines {
    private final Accounts accounts;
    private final WalletOrders orders;

    Declines(final Accounts accounts, final WalletOrders orders) {
        this.accounts = accounts;
        this.orders = orders;
    }

    static WalletDeclinedException of(final Movement movement, final Reason reason) {
        return new WalletDeclinedException(movement, reason, movement.wallet, Math.max(0, movement.amount()),
            WalletDeclinedException.NO_FIGURE);
    }

    /** The answer of a call names no account. So a dry run of transfers with the same legs shows which wallet is the cause. */
    WalletDeclinedException explain(final Movement movement, final Outcome outcome) {
        final Reason reason = reasonOf(movement, outcome);
        final Optional<WalletDeclinedException> named = reason == Reason.EXCEEDS_ORIGINAL_AMOUNT ? excess(movement)
            : tryLegs(movement, movement.withFees ? estimate(movement) : movement.legs(), reason);
        return named.orElseGet(() -> new WalletDeclinedException(movement, reason, movement.wallet,
            Math.max(0, outcome.leg() > 1 ? outcome.amount() : movement.amount()), available(outcome)));
    }

    /** Decline of the first share of a refund that is more than its wallet has left of the payment. */
    Optional<WalletDeclinedException> excess(final Movement refund) {
        final Map<Long, Transfer> originals = orders.originals(refund);
        for (final Share share : refund.shares) {
            final Transfer original = originals.get(share.wallet.accountId());
            if (!refund.withFees && original != null && share.amount > left(original)) {
                return Optional.of(
                    new WalletDeclinedException(refund, Reason.EXCEEDS_ORIGINAL_AMOUNT, share.wallet, share.amount, left(original)));
            }
        }
        return Optional.empty();
    }

    private Optional<WalletDeclinedException> tryLegs(final Movement movement, final List<Leg> legs, final Reason reason) {
        final UUID id = UUID.randomUUID();
        final List<Command> transfers = new ArrayList<>();
        for (final Leg leg : legs) {
            transfers.add(WalletTransfers.posting(Command.transfer(), movement, leg).id(DerivedIds.leg(id, transfers.size() + 1))
                .code(Kind.PAY.code).dryRun());
        }
        final Outcome dry = legs.isEmpty() ? null : accounts.read(Chain.of(transfers));
        if (dry == null || dry.reason() != reason) {
            return Optional.empty();
        }
        final int index = Math.max(1, dry.leg()) - 1;
        final Leg leg = legs.get(index);
        final long account = reason.name().startsWith("CREDIT_ACCOUNT") || reason == Reason.EXCEEDS_DEBITS ? leg.to : leg.from;
        final Wallet wallet = movement.withFees && account != movement.wallet.accountId()
            ? accounts.wallet(account, movement.wallet.currency()).orElse(movement.wallet) : movement.owner(account);
        if (reason != Reason.EXCEEDS_CREDITS && reason != Reason.EXCEEDS_VELOCITY_AMOUNT) {
            return Optional.of(new WalletDeclinedException(movement, reason, wallet, leg.amount, available(dry)));
        }
        // The ledger names what the legs before this one have left.
        return Optional.of(new WalletDeclinedException(movement, reason, wallet, Movement.taken(legs, leg.from),
            dry.available() + Movement.taken(legs.subList(0, index), leg.from)));
    }

    /** Legs of a refund with fees, if each wallet returns the same fraction of what it has kept. */
    private List<Leg> estimate(final Movement refund) {
        final Map<Long, Long> kept = new LinkedHashMap<>();
        for (final Transfer leg : orders.legs(refund)) {
            kept.merge(leg.creditAccountId(), left(leg), Long::sum);
            kept.merge(leg.debitAccountId(), -left(leg), Long::sum);
        }
        final long payer = refund.wallet.accountId();
        final double fraction = refund.amount() == Movement.ALL ? 1 : (double) refund.amount() / Math.max(1, -kept.getOrDefault(payer, 0L));
        return kept.entrySet().stream().filter(account -> account.getValue() > 0 && account.getKey() != payer)
            .map(account -> new Leg(account.getKey(), payer, Math.round(account.getValue() * fraction))).collect(Collectors.toList());
    }

    /** A cancelled payment has the same reasons, whether it is an order or not. */
    private static Reason reasonOf(final Movement movement, final Outcome outcome) {
        if (outcome.reason() != Reason.ORDER_CANCELLED) {
            return outcome.reason();
        }
        return movement.kind == Kind.REFUND ? Reason.EXCEEDS_ORIGINAL_AMOUNT : Reason.ALREADY_REVERSED;
    }

    private static long left(final Transfer posting) {
        return posting.amount() - posting.refunded();
    }

    private static long available(final Outcome outcome) {
        return outcome.reason().name().startsWith("EXCEEDS") ? outcome.available() : WalletDeclinedException.NO_FIGURE;
    }
}
