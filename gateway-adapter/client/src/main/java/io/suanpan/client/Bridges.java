package io.suanpan.client;

import io.suanpan.client.wire.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/**
 * Checked list of clusters, and the accounts that join them. Clusters have the numbers 1, 2, 3 and so on. Thread-safe.
 *
 * <p>Each cluster has one account that states its place. For each currency it has one bridge to each other cluster, and two accounts
 * between which holds of 0 serve as locks: those with the peer 0 and with its own number.
 */
final class Bridges {
    static final int CODE = 3002;
    static final int MAX_CLUSTERS = 256;
    /** Ledger of the place: ISO 4217 has it for "no currency". */
    static final int NO_CURRENCY = 999;
    static final long PLACE = 4_000_000_000_000_000_000L;
    private static final long PEERS = 1_000;

    final UUID setId;
    /** Payments whose calls in this process wait for their commit, by their token. */
    final Map<UUID, Crossing.Held> committing = new ConcurrentHashMap<>();
    private final List<SuanpanClient> clients;
    /** Own lock account of each cluster and currency whose accounts are known to exist. */
    private final Set<Long> opened = ConcurrentHashMap.newKeySet();

    /** Asks each cluster for its place, and refuses a list that differs. */
    Bridges(final List<SuanpanClient> list) {
        clients = new ArrayList<>(list);
        final List<Account> places = places(clients);
        for (int number = 1; number <= places.size(); number++) {
            if (places.get(number - 1) == null) {
                throw new IllegalStateException("clusters: entry " + number + " of the list belongs to no set of clusters; check its "
                    + "address. For new clusters, run once: suanpan bridges --create");
            }
            check(places.get(number - 1), number, places.size(), places.get(0).userData128());
        }
        setId = places.get(0).userData128();
    }

    /** Gives each cluster its place, the first one first. So a run that was interrupted, or runs twice, makes only one set. */
    static void create(final List<SuanpanClient> clients) {
        final List<Account> places = places(clients);
        final UUID setId = places.get(0) == null ? UUID.randomUUID() : places.get(0).userData128();
        for (int number = 1; number <= places.size(); number++) {
            if (places.get(number - 1) != null) {
                check(places.get(number - 1), number, places.size(), setId);
            }
        }
        requireDistinct(clients);
        for (int number = 1; number <= places.size(); number++) {
            final Outcome outcome = clients.get(number - 1).execute(Command.openAccount(PLACE).ledger(NO_CURRENCY).code(CODE)
                .userData128(setId).userData64(number).userData32(places.size()));
            if (outcome.status() != Outcome.Status.SUCCEEDED) {
                throw new IllegalStateException("clusters: entry " + number + " of the list cannot take its place: " + outcome);
            }
        }
    }

    /** Account in any cluster that stands for a peer. */
    static long account(final int ledger, final int peer) {
        return PLACE + Integer.toUnsignedLong(ledger) * PEERS + peer;
    }

    static boolean isReserved(final long accountId) {
        return accountId >= PLACE && accountId < account(-1, 0) + PEERS;
    }

    /** Cluster that a bridge leads to; 0 = the account is no bridge. */
    static int peer(final long accountId) {
        return isReserved(accountId) ? (int) (accountId % PEERS) : 0;
    }

    /** Hold of 0 that serves as a lock. */
    static Command lock(final int ledger, final int cluster) {
        return Command.hold().debitAccountId(account(ledger, 0)).creditAccountId(account(ledger, cluster)).ledger(ledger).code(CODE);
    }

    int size() {
        return clients.size();
    }

    SuanpanClient client(final int number) {
        return clients.get((int) Layout.inRange("cluster", number, 1, size()) - 1);
    }

    /** Opens the accounts of a currency in a cluster. Reads first, because an account that is frozen cannot be opened again. */
    void open(final int cluster, final int ledger) {
        if (opened.contains(account(ledger, cluster))) {
            return;
        }
        final List<Account> found = client(cluster)
            .execute(Account.readAll(IntStream.rangeClosed(0, size()).mapToLong(peer -> account(ledger, peer)).toArray()));
        final Batch missing = new Batch();
        for (int peer = 0; peer <= size(); peer++) {
            if (found.get(peer) == null) {
                missing.add(Command.openAccount(account(ledger, peer)).ledger(ledger).code(CODE));
            } else if (found.get(peer).code() != CODE || found.get(peer).ledger() != ledger) {
                throw new IllegalStateException("cluster " + cluster + ": account " + account(ledger, peer) + " is reserved for a bridge, "
                    + "but has another ledger or code");
            }
        }
        if (found.contains(null)) {
            for (final Outcome outcome : client(cluster).execute(missing)) {
                if (Records.answered(outcome).status() != Outcome.Status.SUCCEEDED) {
                    throw new IllegalStateException("cluster " + cluster + " cannot open its bridges: " + outcome.text());
                }
            }
        }
        opened.add(account(ledger, cluster));
    }

    private static List<Account> places(final List<SuanpanClient> clients) {
        Layout.inRange("clusters: their number", clients.size(), 2, MAX_CLUSTERS);
        final List<Account> places = new ArrayList<>();
        for (final SuanpanClient client : clients) {
            try {
                places.add(client.execute(Account.read(PLACE)));
            } catch (final UnansweredException e) {
                throw new UnansweredException("clusters: entry " + (places.size() + 1) + " of the list does not answer: " + e.getMessage());
            }
        }
        return places;
    }

    private static void check(final Account place, final int number, final int count, final UUID setId) {
        if (place.userData64() != number || place.userData32() != count) {
            throw new IllegalStateException("clusters: entry " + number + " of " + count + " in the list is cluster " + place.userData64()
                + " of " + place.userData32() + "; list all clusters, in their order");
        }
        if (!place.userData128().equals(setId)) {
            throw new IllegalStateException("clusters: entry " + number + " of the list belongs to another set of clusters than entry 1; "
                + "check the addresses");
        }
    }

    /** A place stays for ever, so a cluster that is listed twice must be found before. Only one ledger knows a random burnt id. */
    private static void requireDistinct(final List<SuanpanClient> clients) {
        final UUID probe = UUID.randomUUID();
        for (int number = 1; number <= clients.size(); number++) {
            if (clients.get(number - 1).execute(Transfer.read(probe)).result() != Reason.NOT_FOUND) {
                throw new IllegalStateException("clusters: entry " + number + " of the list is the same cluster as an earlier one");
            }
            Records.decided(clients.get(number - 1), probe);
        }
    }
}
