package io.suanpan.client;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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
        if (order.isCancellation) {
            shares.forEach(this::undo);
            return;
        }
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

    /** Refunds in one cluster, behind their covers. The first refund has the id. */
    static List<Command> commands(final List<Line> lines, final int cluster, final UUID id, final String number) {
        final List<Command> refunds = new ArrayList<>();
        lines.stream().filter(line -> line.cluster == cluster).forEach(line -> {
            final Command refund = line.command().id(refunds.isEmpty() ? id : UUID.randomUUID());
            refunds.add(number == null ? refund : refund.reference(number));
        });
        lines.stream().filter(line -> line.cluster == cluster)
            .forEach(line -> line.covers.forEach(cover -> refunds.add(0, cover.command())));
        return refunds;
    }

    /** The n-th leg that the home has paid to a bridge is the n-th leg in that bridge's cluster. */
    private void read(final Transfer payment) {
        final UUID token = payment.userData128();
        final Transfer posted = Crossing.isHold(payment) ? posting(token, home) : payment;
        final Map<Integer, Iterator<Transfer>> received = new HashMap<>();
        final Map<Integer, Transfer> postings = new HashMap<>();
        postings.put(home, posted);
        for (final Transfer leg : Records.sales(posted)) {
            final int peer = Bridges.peer(leg.creditAccountId());
            if (peer != 0 && !received.containsKey(peer)) {
                final Transfer there = posting(token, peer);
                received.put(peer, Records.legs(there).iterator());
                postings.put(peer, there);
            }
            final int cluster = peer == 0 ? home : peer;
            shares.add(new Share(leg, cluster, peer == 0 ? leg : received.get(peer).next(), postings.get(cluster).legs()));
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
        final Map<Long, Long> losses = new LinkedHashMap<>();
        losses.put(share.received.creditAccountId(), amount);
        final Line line = new Line(share.cluster, share.received.id(), amount, hasFees);
        if (hasFees) {
            Outcome dry = dryRun(Collections.singletonList(line));
            final boolean lacksMoney = dry.reason() == Reason.EXCEEDS_CREDITS;
            if (lacksMoney) { // a dry run with more than enough shows what each fee returns
                bridges.open(share.cluster, share.received.ledger());
                covered(share).forEach((fee, account) -> line.covers.add(new Cover(Bridges.account(fee.ledger(), 0), fee, fee.amount())));
                dry = line.covers.isEmpty() ? dry : dryRun(Collections.singletonList(line));
                line.covers.clear();
            }
            if (dry.status() == Outcome.Status.DECLINED) {
                decline = dry;
                return;
            }
            final Map<UUID, Long> returned = new HashMap<>();
            for (final Transfer fee : Records.whole(dry.legs()).subList(1, dry.legs().size())) {
                move(losses, fee, fee.amount());
                returned.put(fee.otherId(), fee.amount());
            }
            if (lacksMoney) {
                cover(share, returned, Collections.singletonList(line), losses);
            }
        }
        reserve(share, line, losses);
    }

    /** Fees of a share whose rule names a cover, the last first, each with the covering account. */
    private Map<Transfer, Long> covered(final Share share) {
        final Map<Transfer, Long> covered = new LinkedHashMap<>();
        final List<Fee> rule = share.fees.isEmpty() ? Collections.emptyList()
            : bridges.client(share.cluster).execute(Rule.read(share.legs.rule(), share.legs.ruleVersion())).fees();
        for (int i = Math.min(rule.size(), share.fees.size()) - 1; i >= 0; i--) {
            if (rule.get(i).coveredBy() != 0) {
                covered.put(share.fees.get(i), rule.get(i).coveredBy());
            }
        }
        return covered;
    }

    /** Lets the covering accounts give each receiver what it lacks, at most what it returns. The holds then reserve that money too. */
    private void cover(final Share share, final Map<UUID, Long> returned, final List<Line> own, final Map<Long, Long> losses) {
        covered(share).forEach((fee, account) -> {
            final long has = bridges.client(share.cluster).execute(Account.read(fee.creditAccountId())).available().orElse(Long.MAX_VALUE);
            final long lacking = Math.min(returned.getOrDefault(fee.id(), 0L),
                Math.max(0, losses.getOrDefault(fee.creditAccountId(), 0L)) - Math.max(0, has));
            if (lacking > 0 && account != fee.creditAccountId()) {
                own.get(0).covers.add(new Cover(account, fee, lacking));
                losses.merge(account, lacking, Long::sum);
                losses.merge(fee.creditAccountId(), -lacking, Long::sum);
            }
        });
        final Outcome dry = dryRun(own);
        if (dry.status() == Outcome.Status.DECLINED) {
            decline = dry;
        }
    }

    /** Tries some lines of one cluster. Returns the first decline, or else the outcome of the last. */
    private Outcome dryRun(final List<Line> own) {
        final Batch batch = new Batch();
        commands(own, own.get(0).cluster, UUID.randomUUID(), null).forEach(command -> batch.add(command.dryRun()));
        final List<Outcome> outcomes = bridges.client(own.get(0).cluster).execute(batch);
        return outcomes.stream().map(Records::answered).filter(outcome -> outcome.status() == Outcome.Status.DECLINED).findFirst()
            .orElse(outcomes.get(outcomes.size() - 1));
    }

    /** Gives back all that is left of a share and of each fee, the last fee first. A proportional refund would leave the kept fees. */
    private void undo(final Share share) {
        final Map<Long, Long> losses = new LinkedHashMap<>();
        losses.put(share.received.creditAccountId(), share.left());
        final int first = lines.size();
        final Map<UUID, Long> returned = new HashMap<>();
        for (int i = share.fees.size() - 1; i >= 0; i--) {
            final Transfer fee = share.fees.get(i);
            if (fee.refunded() < fee.amount()) {
                lines.add(new Line(share.cluster, fee.id(), fee.amount() - fee.refunded(), false));
                move(losses, fee, fee.refunded() - fee.amount());
                returned.put(fee.id(), fee.amount() - fee.refunded());
            }
        }
        if (!returned.isEmpty() && !covered(share).isEmpty()) {
            cover(share, returned, lines.subList(first, lines.size()), losses);
        }
        if (share.left() > 0 || losses.size() > 1) {
            reserve(share, new Line(share.cluster, share.received.id(), share.left(), false), losses);
        }
    }

    private static void move(final Map<Long, Long> losses, final Transfer between, final long amount) {
        losses.merge(between.debitAccountId(), amount, Long::sum);
        losses.merge(between.creditAccountId(), -amount, Long::sum);
    }

    /** A payee returns the fees only when it has got them back. So each account reserves what it loses in all. */
    private void reserve(final Share share, final Line line, final Map<Long, Long> losses) {
        final Transfer original = share.received;
        if (share.cluster != home) {
            lines.add(new Line(home, share.paid.id(), line.amount, false));
            hold(home, share.paid, share.paid.creditAccountId(), share.paid.debitAccountId(), line.amount);
        }
        lines.add(line);
        losses.remove(original.debitAccountId());
        long open = line.amount; // the holds on a bridge have exactly this sum; further losses are the gain of an account
        for (final Map.Entry<Long, Long> loss : losses.entrySet()) {
            final long held = Math.max(0, Math.min(open, loss.getValue()));
            open -= held;
            if (held > 0 || loss.getKey() == original.creditAccountId()) {
                hold(line.cluster, original, loss.getKey(), original.debitAccountId(), held);
            }
            if (loss.getValue() > held && loss.getKey() != original.creditAccountId()) {
                hold(line.cluster, original, loss.getKey(), original.creditAccountId(), loss.getValue() - held);
            }
        }
    }

    private void hold(final int cluster, final Transfer original, final long from, final long to, final long amount) {
        holds.computeIfAbsent(cluster, key -> new ArrayList<>())
            .add(Command.hold().debitAccountId(from).creditAccountId(to).amount(amount).ledger(original.ledger()).code(original.code()));
    }

    /** Refund of one leg. */
    static final class Line {
        final int cluster;
        final UUID original;
        final long amount;
        final boolean hasFees;
        /** Transfers that come before all refunds of the cluster. */
        final List<Cover> covers = new ArrayList<>();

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

    /** Transfer that gives the receiver of a fee what it lacks to return the fee. */
    static final class Cover {
        private final long[] terms;

        Cover(final long account, final Transfer fee, final long amount) {
            terms = new long[] {account, fee.creditAccountId(), amount, fee.ledger(), fee.code()};
        }

        /** Reads a {@link #text}. */
        Cover(final String text) {
            terms = Stream.of(text.split(",", -1)).mapToLong(Long::parseLong).toArray();
        }

        String text() {
            return LongStream.of(terms).mapToObj(Long::toString).collect(Collectors.joining(","));
        }

        Command command() {
            return Command.transfer().id(UUID.randomUUID()).debitAccountId(terms[0]).creditAccountId(terms[1]).amount(terms[2])
                .ledger((int) terms[3]).code((int) terms[4]);
        }
    }

    /** Money of one payee: its leg in the home, and its leg in the payee's cluster. */
    private static final class Share {
        final Transfer paid;
        final int cluster;
        final Transfer received;
        final Legs legs;
        final boolean hasRule;
        final List<Transfer> fees;

        Share(final Transfer paid, final int cluster, final Transfer received, final Legs all) {
            this.paid = paid;
            this.cluster = cluster;
            this.received = received;
            this.legs = all;
            this.hasRule = all.rule() != null;
            this.fees = hasRule && !all.isEmpty() ? all.subList(1, all.size()) : Collections.emptyList();
        }

        long left() {
            return paid.amount() - Math.max(paid.refunded(), received.refunded());
        }
    }
}
