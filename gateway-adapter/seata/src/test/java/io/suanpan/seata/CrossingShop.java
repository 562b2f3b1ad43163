package io.suanpan.seata;

import io.suanpan.client.Clusters;
import io.suanpan.client.Coordinator;
import io.suanpan.client.Order;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Application of {@link KilledCrossingTest}, in a JVM of its own. It has no memory, so each start sends all orders again. It prints one line
 * for each outcome that it knows, and finishes branches until its input closes.
 */
final class CrossingShop {
    static final int OWNERS = 40;
    /** Owners whose accounts have the ids 1000, 1001 and so on. The even ones are in cluster 1, the odd ones in cluster 2. */
    static final List<String> NAMES = IntStream.range(0, 2 * OWNERS + 2).mapToObj(index -> IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> index + "-" + i).filter(name -> Clusters.route(name, 2) == 1 + index % 2).findFirst().orElseThrow()).toList();
    private static final int THREADS = 24;

    /** Plan for an order. Of 102 orders, 100 are paid, and 5 of those are cancelled. */
    enum Plan {
        PAID,
        SENT_TWICE_AT_ONCE,
        PAID_AFTER_A_ROLLBACK,
        PAID_AND_CANCELLED,
        ONLY_ROLLED_BACK,
        WITHOUT_MONEY;

        static Plan of(final int order) {
            final int place = order % 102;
            return place == 100 ? ONLY_ROLLED_BACK : place == 101 ? WITHOUT_MONEY : place % 20 == 0 ? SENT_TWICE_AT_ONCE
                : place % 20 == 1 ? PAID_AFTER_A_ROLLBACK : place % 20 == 2 ? PAID_AND_CANCELLED : PAID;
        }

        /** Number of times that the amount crosses the bridge. */
        int crossings() {
            return this == ONLY_ROLLED_BACK || this == WITHOUT_MONEY ? 0 : this == PAID_AND_CANCELLED ? 2 : 1;
        }
    }

    private final BlockingDeque<Integer> open = new LinkedBlockingDeque<>();
    private final Coordinator coordinator;
    private final Clusters clusters;

    private CrossingShop(final Coordinator coordinator, final Clusters clusters) {
        this.coordinator = coordinator;
        this.clusters = clusters;
    }

    /** Arguments: the number of orders, and the addresses of the coordinator and of both ledgers. */
    public static void main(final String[] args) throws IOException {
        CoordinatorProcess.CLIENT.forEach(System::setProperty);
        System.setProperty("client.tm.defaultGlobalTransactionTimeout", "4000");
        final Coordinator coordinator = SeataCoordinator.connect("shop", "default_tx_group", args[1]);
        final List<SuanpanClient> clients = Stream.of(args[2], args[3]).map(SuanpanClient::connect).toList();
        final CrossingShop shop = new CrossingShop(coordinator, Clusters.of(coordinator, clients).within(Duration.ofSeconds(1)));
        IntStream.range(0, Integer.parseInt(args[0]))
            .forEach(order -> shop.open.addAll(Collections.nCopies(Plan.of(order) == Plan.SENT_TWICE_AT_ONCE ? 2 : 1, order)));
        for (int i = 0; i < THREADS; i++) {
            new Thread(shop::work).start();
        }
        System.in.readAllBytes();
        Runtime.getRuntime().halt(0);
    }

    /** Index of an order's payer. The last two owners have no money. */
    static int payer(final int order) {
        return Plan.of(order) == Plan.WITHOUT_MONEY ? 2 * OWNERS + order / 102 % 2 : order % OWNERS;
    }

    /** Index of an order's payee, who is in the other cluster. */
    static int payee(final int order) {
        return OWNERS + (payer(order) + 1 + order / OWNERS * 2) % OWNERS;
    }

    static long account(final int owner) {
        return 1_000L + owner;
    }

    static long amount(final int order) {
        return 1L + order % 97;
    }

    private void work() {
        try {
            while (true) {
                final int order = open.take();
                final String outcome = send(order);
                if (outcome == null) {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                    open.add(order);
                } else {
                    System.out.println("order " + order + " " + outcome + ".");
                }
            }
        } catch (final InterruptedException | RuntimeException e) {
            e.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }

    /** Null = the outcome is not known yet. */
    private String send(final int number) {
        final Order order = Order.payment(Integer.toString(number)).ledger(156).code(1)
            .payer(NAMES.get(payer(number)), account(payer(number)))
            .payee(NAMES.get(payee(number)), account(payee(number)), amount(number));
        final Plan plan = Plan.of(number);
        if (plan == Plan.PAID_AFTER_A_ROLLBACK || plan == Plan.ONLY_ROLLED_BACK) {
            try {
                coordinator.run("undone", () -> {
                    clusters.execute(order);
                    throw new CancellationException();
                });
            } catch (final IllegalStateException e) { // the rollback above, or a coordinator that is down
                if (plan == Plan.ONLY_ROLLED_BACK) {
                    return "unpaid";
                }
            }
        }
        final Outcome outcome = clusters.execute(order);
        if (plan == Plan.PAID_AND_CANCELLED && outcome.status() == Outcome.Status.SUCCEEDED) {
            final Outcome.Status cancelled = clusters.cancel(Integer.toString(number), 1 + payer(number) % 2).status();
            return cancelled == Outcome.Status.SUCCEEDED ? "unpaid" : cancelled == Outcome.Status.DECLINED ? "paid" : null;
        }
        return outcome.status() == Outcome.Status.SUCCEEDED ? "paid" : outcome.status() == Outcome.Status.DECLINED ? "unpaid" : null;
    }
}
