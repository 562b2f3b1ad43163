package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Layout;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Set of clusters that share the owners among them. Thread-safe. {@code docs/integrate/several-clusters.md} is the guide.
 *
 * <pre>{@code
 * Clusters clusters = Clusters.of(coordinator, Arrays.asList(first, second));
 * clusters.client("alice").execute(Command.openAccount(20040001).ledger(156).code(2004).debitsMustNotExceedCredits());
 * Outcome paid = clusters.execute(
 *     Order.payment("ORDER-1").ledger(156).code(1).payer("alice", 20040001).payee("shop", 20010001, 10_000));
 * }</pre>
 *
 * <p>An order inside one cluster needs no coordinator. An order between clusters is one global transaction over bridge accounts.
 */
public final class Clusters {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Bridges bridges;
    private final Coordinator coordinator;
    private final long patienceNs;

    private Clusters(final Bridges bridges, final Coordinator coordinator, final long patienceNs) {
        this.bridges = bridges;
        this.coordinator = coordinator;
        this.patienceNs = patienceNs;
    }

    /**
     * Makes new clusters a set, in this order and for ever. {@code suanpan bridges --create} does the same. It can be repeated.
     *
     * @param clients one for each of 2 to 256 clusters, which have a history, and no accounts of owners yet. Only the command checks that
     * @throws IllegalStateException if a cluster has another place already, or is listed twice
     */
    public static void create(final List<SuanpanClient> clients) {
        Bridges.create(clients);
    }

    /**
     * Checks a list of clusters, and lets this process finish their global transactions. You still close the clients.
     *
     * @param clients one for each cluster, in the order of {@link #create}. They must not be {@linkplain SuanpanClient#local local}
     * @throws IllegalStateException if the list is incomplete, has another order, or has a foreign cluster
     * @throws UnansweredException   if a cluster does not answer
     */
    public static Clusters of(final Coordinator coordinator, final List<SuanpanClient> clients) {
        return of(coordinator, clients, null);
    }

    /**
     * As {@link #of(Coordinator, List)}, for a program that keeps a copy of balances.
     *
     * @param onConfirmed gets the holds and postings of each order that this process has confirmed, leg by leg and with the number of the
     *                    cluster, at least once; null = none. If it throws, the coordinator repeats the confirm
     */
    public static Clusters of(final Coordinator coordinator, final List<SuanpanClient> clients,
        final ObjIntConsumer<Transfer> onConfirmed) {
        final Bridges bridges = new Bridges(clients);
        coordinator.serve(OrderCall.resource(bridges), new Coordinator.Participant() {
            @Override
            public void confirm(final String branch) {
                final Crossing crossing = Crossing.decode(branch);
                crossing.confirm(bridges);
                if (onConfirmed != null) {
                    crossing.readLegs(bridges, onConfirmed);
                }
            }

            @Override
            public void cancel(final String branch) {
                Crossing.decode(branch).cancel(bridges);
            }
        });
        return new Clusters(bridges, coordinator, PATIENCE.toNanos());
    }

    /**
     * Refuses a cluster of a set, for a program that knows only one cluster. A key whose bounds hide the place learns nothing.
     *
     * @throws IllegalStateException if the cluster belongs to a set
     */
    public static void requireAlone(final SuanpanClient client) {
        final Account place = place(client);
        if (place != null) {
            throw new IllegalStateException("clusters: this is cluster " + place.userData64() + " of " + place.userData32()
                + ", and has only some of the owners; list all clusters, in their order");
        }
    }

    /** Test for the owners that belong to a cluster. All do if it belongs to no set. */
    @Internal
    public static Predicate<String> owners(final SuanpanClient client) {
        final Account place = place(client);
        return owner -> place == null || route(owner, place.userData32()) == place.userData64();
    }

    /** Null = the cluster belongs to no set, or the key cannot see that. */
    private static Account place(final SuanpanClient client) {
        try {
            final Account place = client.execute(Account.read(Bridges.PLACE));
            return place != null && place.ledger() == Bridges.NO_CURRENCY && place.code() == Bridges.CODE ? place : null;
        } catch (final UnansweredException e) {
            if (Reason.OUT_OF_BOUNDS.text().equals(e.getMessage())) {
                return null;
            }
            throw e;
        }
    }

    /**
     * Number of an owner's cluster, from 1. It is 1 + the first four bytes of the owner's SHA-256, modulo the number of clusters.
     *
     * @param owner 1 to 100 bytes in UTF-8, without control characters
     */
    public static int route(final String owner, final int clusters) {
        final byte[] text = Layout.utf8("owner", owner, 1, Layout.REFERENCE_BYTES);
        return 1 + (int) (DerivedIds.hash32(text) % Layout.inRange("clusters", clusters, 1, Bridges.MAX_CLUSTERS));
    }

    /** Number of clusters. */
    public int size() {
        return bridges.size();
    }

    /** Client of an owner's cluster: open and read the owner's accounts with it. */
    public SuanpanClient client(final String owner) {
        return bridges.client(route(owner, size()));
    }

    /** Returns the same clusters with another longest wait for an order that is under way. The default is 10 seconds. */
    public Clusters within(final Duration patience) {
        return new Clusters(bridges, coordinator, patience.toNanos());
    }

    /**
     * Makes an order once for its number, in the payer's cluster. A repeat succeeds with the reason {@code EXISTS}. Another order with the
     * same number is declined as {@code EXISTS_WITH_DIFFERENT_…}. After a decline or a rollback, a new call is a new attempt.
     *
     * <p>Inside your own global transaction, a success means that the money is reserved. It moves when that transaction commits.
     *
     * @return outcome with a status, a reason, and the id of the attempt. After {@code UNKNOWN} or {@code NOT_APPLIED}, call again
     * @throws IllegalArgumentException if the order is malformed
     */
    public Outcome execute(final Order order) {
        order.check();
        return new OrderCall(bridges, coordinator, order, route(order.payer.owner, size())).run(patienceNs);
    }

    /**
     * Gives back all that is left of a payment, with all fees, and declines its number for ever, also if it has not arrived. It waits for a
     * payment that is under way.
     *
     * @param cluster number of the payer's cluster
     * @return as {@link #execute}. After a decline nothing is cancelled
     * @throws IllegalStateException inside a global transaction
     */
    public Outcome cancel(final String number, final int cluster) {
        if (coordinator.current() != null) {
            throw new IllegalStateException("cancel " + number + " runs in a global transaction, whose rollback would not undo it; "
                + "call it outside");
        }
        return new OrderCall(bridges, coordinator, Order.cancellation(number), cluster).run(patienceNs);
    }

    /**
     * Reads the state of a payment that a global transaction has tried. {@link OrderRecord#read} has that of any other.
     *
     * @param cluster number of the payer's cluster
     * @throws UnansweredException if the cluster does not answer
     */
    public Optional<CrossingRecord> readCrossing(final String number, final int cluster) {
        return CrossingRecord.read(bridges.client(cluster), cluster, Order.checked("number", number));
    }

    /**
     * Finds the id of a refund that {@link #execute} has made of a payment.
     *
     * @param cluster number of the payer's cluster
     * @throws UnansweredException if the cluster does not answer, or the refund is under way
     */
    public Optional<UUID> findRefund(final String number, final String paymentNumber, final int cluster) {
        return CrossingRecord.refund(bridges.client(cluster), cluster, Order.checked("number", number),
            Order.checked("paymentNumber", paymentNumber));
    }

    /**
     * Finds a payment that a global transaction has made. This does not stop a call that is still running.
     *
     * @param cluster number of the payer's cluster
     * @return id of its attempt; empty if there is none
     * @throws UnansweredException if the cluster does not answer, or the payment is under way
     */
    public Optional<UUID> findCrossing(final String number, final int cluster) {
        final Records.Found attempt = OrderCall.attempt(bridges.client(cluster), "entry", Order.checked("number", number));
        if (Crossing.isHold(attempt.record) && attempt.record.isOpen()) {
            throw new UnansweredException("order " + number + " is under way in a global transaction; suanpan holds lists it");
        }
        return Crossing.isHold(attempt.record) ? Optional.of(attempt.id) : Optional.empty();
    }
}
