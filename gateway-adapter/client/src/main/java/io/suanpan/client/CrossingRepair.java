package io.suanpan.client;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Confirm of a crossing of which somebody has released a hold. That can happen between the postings of two clusters, so no read prevents
 * it. A payment is undone in all clusters, because its payer may have spent the money. A refund cannot be undone, so it is finished if a
 * cluster has posted it. Each step can be repeated, also beside another confirm. One thread.
 */
final class CrossingRepair {
    private final Crossing crossing;
    private final Bridges bridges;
    private final SuanpanClient home;
    private final Transfer claim;

    CrossingRepair(final Crossing crossing, final Bridges bridges) {
        this.crossing = crossing;
        this.bridges = bridges;
        this.home = bridges.client(crossing.home);
        this.claim = home.execute(Transfer.read(crossing.claim));
    }

    /** Returns only if all clusters have posted the order. Otherwise the exception makes the coordinator log it, and try again. */
    void run() {
        if (posting(crossing.home).result() == Reason.OK) {
            return;
        }
        if (!claim.isOpen() && !Crossing.isReleased(claim)) {
            throw byHand("captured its hold in cluster " + crossing.home);
        }
        if (crossing.turn == null) {
            crossing.peers.forEach(this::undoPayment);
        } else if (!crossing.stopRefund(bridges)) {
            crossing.peers.forEach(this::finishRefund);
            finishRefund(crossing.home);
            return;
        }
        crossing.cancelHome(bridges);
        throw failure("somebody has released one of its holds, so this try is undone and NO MONEY HAS MOVED. Repeat the order if your "
            + "database has it as made, and delete the transaction from the coordinator's store");
    }

    /** Ends the holds first. After that, no other confirm can post. */
    private void undoPayment(final int peer) {
        final SuanpanClient client = bridges.client(peer);
        final Outcome ended = Records.answered(client.execute(crossing.reversal(crossing.holdId(peer))));
        if (ended.status() == Outcome.Status.SUCCEEDED || ended.reason() == Reason.HOLD_ALREADY_RELEASED) {
            return;
        }
        final Transfer posting = posting(peer);
        if (posting.result() != Reason.OK) {
            throw byHand("captured its hold in cluster " + peer);
        }
        if (Records.legs(posting).stream().anyMatch(leg -> leg.refunded() < leg.amount())) {
            require(peer, client.execute(crossing.reversal(posting.id())));
        }
        mirror(peer, Records.sales(posting).stream().mapToLong(Transfer::amount).sum());
    }

    /** The peer's bridge shows the amount in both directions. The home's bridge must show the same, so it passes from a lock account. */
    private void mirror(final int peer, final long amount) {
        final Records.Found passage = Records.first(home,
            attempt -> mirrorId(crossing.token, peer, attempt), Records::isBurnt);
        if (passage.record.result() != Reason.OK) {
            final long lock = Bridges.account(claim.ledger(), 0);
            final long bridge = Bridges.account(claim.ledger(), peer);
            require(crossing.home, home.execute(Payment.of(transfer(lock, bridge, amount), transfer(bridge, lock, amount)).id(passage.id)));
        }
    }

    static UUID mirrorId(final UUID token, final int peer, final int attempt) {
        return DerivedIds.of("crossing mirror", token + "\n" + peer, attempt);
    }

    /** It has no order number, because it pays no order. */
    private Command transfer(final long from, final long to, final long amount) {
        return Command.transfer().debitAccountId(from).creditAccountId(to).amount(amount).ledger(claim.ledger()).code(Bridges.CODE)
            .userData128(crossing.token);
    }

    private void finishRefund(final int cluster) {
        final SuanpanClient client = bridges.client(cluster);
        if (!crossing.post(client, cluster, id -> refundChain(client, cluster, id))) {
            throw failure("somebody is releasing its holds in cluster " + cluster + "; the coordinator will finish it");
        }
    }

    /** Commands of a confirm, without those for holds that are released. */
    private List<Command> refundChain(final SuanpanClient client, final int cluster, final UUID id) {
        final List<Command> chain = new ArrayList<>();
        if (!Records.legs(client.execute(Transfer.read(crossing.holdId(cluster)))).stream().allMatch(Crossing::isReleased)) {
            chain.add(crossing.reversal(crossing.holdId(cluster)));
        }
        chain.addAll(crossing.refunds(cluster, id));
        if (cluster != crossing.home) {
            return chain;
        }
        if (home.execute(Transfer.read(crossing.turn)).isOpen()) {
            chain.add(Command.release(crossing.turn).id(UUID.randomUUID()));
        }
        final UUID last = claim.isOpen() ? crossing.claim : nextAttempt();
        if (!claim.isOpen()) {
            chain.add(Crossing.marked(Bridges.lock(claim.ledger(), cluster), crossing.token, claim.userData64()).id(last)
                .reference(crossing.number));
        }
        chain.add(Command.capture(last).id(UUID.randomUUID()));
        return chain;
    }

    /** A released claim counts as a rollback, so a repeat would refund again. The refund therefore takes the next attempt too. */
    private UUID nextAttempt() {
        final boolean isCancellation = claim.userData64() == Order.cancellation(crossing.number).fingerprint();
        final Records.Found next = OrderCall.attempt(home, isCancellation ? OrderCall.CANCELLATION : "refund", crossing.number);
        if (next.record.result() != Reason.NOT_FOUND) {
            throw byHand("released its holds in cluster " + crossing.home + ", and another call has taken its number");
        }
        return next.id;
    }

    private Transfer posting(final int cluster) {
        return Crossing.posting(bridges.client(cluster), crossing.token, cluster).record;
    }

    private void require(final int cluster, final Outcome outcome) {
        if (Records.answered(outcome).status() != Outcome.Status.SUCCEEDED) {
            throw failure("somebody has released one of its holds, and cluster " + cluster + " declines to undo its part: " + outcome.text()
                + "; remove the cause, and the coordinator will undo it");
        }
    }

    private IllegalStateException byHand(final String act) {
        return failure("somebody has " + act + "; compare the balances of the bridge, and finish the order by hand");
    }

    private IllegalStateException failure(final String why) {
        return new IllegalStateException("order " + crossing.number + " is committed, but " + why);
    }
}
