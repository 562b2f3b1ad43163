package io.suanpan.spring;

import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** Calculates the money that a movement must reserve, builds its holds, and releases them. Thread-safe. */
final class WalletHolds {
    private final SuanpanClient client;
    private final WalletOrders orders;
    private final WalletCalls calls;
    private final WalletTransfers transfers;
    private final Declines declines;

    WalletHolds(final SuanpanClient client, final WalletOrders orders, final WalletCalls calls, final WalletTransfers transfers,
        final Declines declines) {
        this.client = client;
        this.orders = orders;
        this.calls = calls;
        this.transfers = transfers;
        this.declines = declines;
    }

    /** Returns the money that a movement needs. Throws the declines that its holds would not show, without sealing. */
    List<Leg> needs(final Movement movement, final Attempt attempt) {
        if (attempt.isJudged()) {
            final List<Leg> legs = calls.needs(movement, attempt);
            if (WalletPostings.hasLostRace(attempt.verdict.reason())) {
                throw new OutcomeUnknownException("another request has just made " + movement, null);
            }
            if (attempt.verdict.reason() != Reason.OK) {
                throw declines.explain(movement, attempt.verdict);
            }
            return legs;
        }
        final List<Command> commands = transfers.commands(movement, attempt);
        if (commands.isEmpty()) {
            throw Declines.of(movement, Reason.ORIGINAL_NOT_FOUND);
        }
        if (movement.isLedgerPriced()) {
            return priced(movement, transfers.send(Collections.singletonList(commands.get(0).id(UUID.randomUUID()).dryRun())));
        }
        if (movement.kind == Kind.REFUND) {
            declines.excess(movement).ifPresent(decline -> {
                throw decline;
            });
        }
        return movement.legs();
    }

    /** As {@link #needs}, from the dry run of a movement whose legs only the ledger knows. Fees on top are a second leg. */
    List<Leg> priced(final Movement movement, final Outcome dry) {
        // A payment may lack money only because of a dead reservation. Its hold will tell.
        final boolean isLeftToHold = !movement.withFees && dry.reason() == Reason.EXCEEDS_CREDITS && dry.leg() <= 1;
        if (dry.status() != Outcome.Status.SUCCEEDED && !isLeftToHold) {
            throw declines.explain(movement, dry);
        }
        if (movement.withFees) {
            return net(movement, dry);
        }
        final List<Leg> legs = new ArrayList<>(movement.legs());
        WalletTransfers.whole(dry.legs()).stream().skip(1).filter(fee -> fee.debitAccountId() == movement.wallet.accountId())
            .map(fee -> new Leg(fee.debitAccountId(), fee.creditAccountId(), fee.amount()))
            .reduce((sum, fee) -> new Leg(sum.from, sum.to, sum.amount + fee.amount)).ifPresent(legs::add);
        return legs;
    }

    /** One hold for each leg, with ids that follow from a reservation. */
    static List<Command> commands(final Movement movement, final List<Leg> legs, final UUID reservation) {
        final List<Command> holds = new ArrayList<>();
        for (final Leg leg : legs) {
            holds.add(WalletTransfers.posting(Command.hold(), movement, leg).id(DerivedIds.leg(reservation, holds.size() + 1)));
        }
        return holds;
    }

    /** Ends a reservation, also one that has ended before or has not arrived yet. */
    void release(final Movement movement, final UUID reservation) {
        final Batch batch = new Batch();
        for (int leg = 1; movement.kind != Kind.REFUND && leg <= movement.shares.size(); leg++) { // so that statements show no reversal
            batch.add(Command.release(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        reversals(movement, reservation).forEach(batch::add);
        client.execute(batch).forEach(WalletPostings::answered);
    }

    /** Frees all holds of a reservation. Support would take a reversal for a failure, but only that works after the first has ended. */
    static Command end(final Transfer hold) {
        return (hold.isOpen() ? Command.release(hold.id()).whole() : Command.reverse(hold.id())).id(UUID.randomUUID());
    }

    /** The same, if any of them is open. */
    static List<Command> releases(final Transfer hold) {
        return hold.isOpen() || hold.legs().stream().anyMatch(Transfer::isOpen) ? Collections.singletonList(end(hold))
            : Collections.emptyList();
    }

    /** What each account loses in a refund with fees. The merchant gets its fees back first, so it needs only the rest. */
    private List<Leg> net(final Movement refund, final Outcome dry) {
        final long payer = refund.wallet.accountId();
        if (WalletTransfers.whole(dry.legs()).isEmpty()) {
            return Collections.singletonList(new Leg(orders.originals(refund).keySet().iterator().next(), payer, dry.amount()));
        }
        final Map<Long, Long> losses = new LinkedHashMap<>();
        for (final Transfer leg : dry.legs()) {
            losses.merge(leg.debitAccountId(), leg.amount(), Long::sum);
            losses.merge(leg.creditAccountId(), -leg.amount(), Long::sum);
        }
        losses.remove(payer);
        return losses.entrySet().stream().map(loss -> new Leg(loss.getKey(), payer, Math.max(0, loss.getValue())))
            .collect(Collectors.toList());
    }

    /** A refund with fees has one share, whose reversal ends all holds. */
    private static List<Command> reversals(final Movement movement, final UUID reservation) {
        final List<Command> reversals = new ArrayList<>();
        for (int leg = 1; leg <= movement.shares.size(); leg++) {
            reversals.add(Command.reverse(DerivedIds.leg(reservation, leg)).id(UUID.randomUUID()));
        }
        return reversals;
    }
}
