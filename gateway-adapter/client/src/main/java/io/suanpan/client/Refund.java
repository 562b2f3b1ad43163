package io.suanpan.client;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Plan of a refund: its postings in each cluster, and the holds that reserve their money. It reads the payment, so it is true only while no
 * other refund has taken the turn that was free before it. One thread.
 */
final class Refund {
    final List<Line> lines = new ArrayList<>();
    /** Holds without ids, by cluster. */
    final NavigableMap<Integer, List<Command>> holds = new TreeMap<>();
    /** Reason why the refund cannot be made; null = none is known. */
    Outcome decline;

    private final Bridges bridges;
    private final int home;
    private final List<Share> shares = new ArrayList<>();

    /** Plans the refund of a payment that was made. The payment is the record of its attempt. */
    Refund(final Bridges bridges, final int home, final Order order, final Transfer payment) {
        this.bridges = bridges;
        this.home = home;
        read(payment);
        shares.removeIf(share -> share.paid.debitAccountId() != order.payer.accountId);
        if (shares.isEmpty()) {
            decline = Outcome.declined(Reason.ORIGINAL_NOT_FOUND, 0, 0);
        } else if (!order.payees.isEmpty()) {
            order.payees.forEach(this::addPayee);
        } else if (order.amount == 0) {
            shares.stream().filter(share -> share.left() > 0).forEach(share -> add(share, share.left(), share.hasRule));
        } else if (shares.size() == 1) {
            add(shares.get(0), order.amount, shares.get(0).hasRule);
        } else {
            throw new IllegalArgumentException(
                "amount: the payment " + order.paymentNumber + " has several payees; name each one's amount");
        }
        if (decline == null && lines.isEmpty()) {
            decline = Outcome.declined(Reason.EXCEEDS_ORIGINAL_AMOUNT, 0, 0);
        }
    }

    /** Refunds in one cluster. The first has the id. */
    static List<Command> commands(final List<Line> lines, final int cluster, final UUID id, final String number) {
        final List<Command> refunds = new ArrayList<>();
        lines.stream().filter(line -> line.cluster == cluster)
            .forEach(line -> refunds.add(line.command().id(refunds.isEmpty() ? id : UUID.randomUUID()).reference(number)));
        return refunds;
    }

    /** The n-th leg that the home has paid to a bridge is the n-th leg in that bridge's cluster. */
    private void read(final Transfer payment) {
        final UUID token = payment.userData128();
        final Transfer posted = Crossing.isHold(payment) ? posting(token, home) : payment;
        final Map<Integer, Iterator<Transfer>> received = new HashMap<>();
        final Map<Integer, Boolean> rules = new HashMap<>();
        rules.put(home, posted.legs().rule() != null);
        for (final Transfer leg : rules.get(home) ? Records.legs(posted).subList(0, 1) : Records.legs(posted)) {
            final int peer = Bridges.peer(leg.creditAccountId());
            if (peer != 0 && !received.containsKey(peer)) {
                final Transfer there = posting(token, peer);
                received.put(peer, Records.legs(there).iterator());
                rules.put(peer, there.legs().rule() != null);
            }
            final int cluster = peer == 0 ? home : peer;
            shares.add(new Share(leg, cluster, peer == 0 ? leg : received.get(peer).next(), rules.get(cluster)));
        }
    }

    private Transfer posting(final UUID token, final int cluster) {
        final Transfer record = Crossing.posting(bridges.client(cluster), token, cluster).record;
        if (record.result() != Reason.OK) {
            throw new IllegalStateException("cluster " + cluster + " lacks its part of the payment; run suanpan bridges");
        }
        return record;
    }

    private void addPayee(final Order.Party payee) {
        final int cluster = Clusters.route(payee.owner, bridges.size());
        for (final Share share : shares) {
            if (share.cluster == cluster && share.received.creditAccountId() == payee.accountId) {
                shares.remove(share);
                add(share, payee.amount, false);
                return;
            }
        }
        decline = Outcome.declined(Reason.ORIGINAL_NOT_FOUND, payee.amount, 0);
    }

    private void add(final Share share, final long amount, final boolean hasFees) {
        if (amount > share.left()) {
            decline = Outcome.declined(Reason.EXCEEDS_ORIGINAL_AMOUNT, amount, share.left());
            return;
        }
        if (share.cluster != home) {
            reserve(new Line(home, share.paid.id(), amount, false), share.paid);
        }
        reserve(new Line(share.cluster, share.received.id(), amount, hasFees), share.received);
    }

    /** A payee returns the fees only when it has got them back. So each account reserves what it loses in all, by a dry run. */
    private void reserve(final Line line, final Transfer original) {
        lines.add(line);
        final Map<Long, Long> losses = new LinkedHashMap<>();
        losses.put(original.creditAccountId(), line.amount);
        if (line.hasFees) {
            final Outcome dry = Records.answered(bridges.client(line.cluster).execute(line.command().id(UUID.randomUUID()).dryRun()));
            if (dry.status() == Outcome.Status.DECLINED) {
                decline = dry;
                return;
            }
            Records.whole(dry.legs()).stream().skip(1).forEach(fee -> {
                losses.merge(fee.debitAccountId(), fee.amount(), Long::sum);
                losses.merge(fee.creditAccountId(), -fee.amount(), Long::sum);
            });
        }
        losses.remove(original.debitAccountId());
        long open = line.amount; // rounding can let an account gain, so that the losses are more
        for (final Map.Entry<Long, Long> loss : losses.entrySet()) {
            final long held = Math.max(0, Math.min(open, loss.getValue()));
            open -= held;
            if (held > 0 || loss.getKey() == original.creditAccountId()) {
                holds.computeIfAbsent(line.cluster, cluster -> new ArrayList<>()).add(Command.hold().debitAccountId(loss.getKey())
                    .creditAccountId(original.debitAccountId()).amount(held).ledger(original.ledger()).code(original.code()));
            }
        }
    }

    /** Refund of one leg. */
    static final class Line {
        final int cluster;
        final UUID original;
        final long amount;
        final boolean hasFees;

        Line(final int cluster, final UUID original, final long amount, final boolean hasFees) {
            this.cluster = cluster;
            this.original = original;
            this.amount = amount;
            this.hasFees = hasFees;
        }

        Command command() {
            final Command refund = Command.refund(original).amount(amount);
            return hasFees ? refund.proportionalFees() : refund;
        }
    }

    /** Money of one payee: its leg in the home, and its leg in the payee's cluster. */
    private static final class Share {
        final Transfer paid;
        final int cluster;
        final Transfer received;
        final boolean hasRule;

        Share(final Transfer paid, final int cluster, final Transfer received, final boolean hasRule) {
            this.paid = paid;
            this.cluster = cluster;
            this.received = received;
            this.hasRule = hasRule;
        }

        long left() {
            return paid.amount() - Math.max(paid.refunded(), received.refunded());
        }
    }
}
