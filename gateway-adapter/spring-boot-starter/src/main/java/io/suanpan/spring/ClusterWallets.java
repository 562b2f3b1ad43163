package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.Coordinator;
import io.suanpan.client.CrossingRecord;
import io.suanpan.client.Order;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.client.UnansweredException;
import io.suanpan.spring.Movement.Kind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Wallet operations on several clusters. A call goes to the cluster of its wallet's owner, or becomes an order between clusters. Wallets
 * for fees exist in every cluster, so that no payment crosses because of its fee. Thread-safe.
 */
final class ClusterWallets extends LedgerWallets {
    private final ClusterSet set;
    private final Coordinator coordinator;
    private final Counters counters;

    ClusterWallets(final ClusterSet set, final Coordinator coordinator, final Counters counters) {
        super(null, null, counters); // it only turns calls into movements
        this.set = set;
        this.coordinator = coordinator;
        this.counters = counters;
    }

    @Override
    public Wallet open(final String owner, final int kind, final String currency) {
        final Wallet wallet = wallet(owner, kind, currency);
        places(wallet).forEach(number -> set.wallets(number).open(owner, kind, currency));
        return wallet;
    }

    @Override
    public WalletBalance balance(final Wallet wallet) {
        return places(wallet).mapToObj(number -> set.wallets(number).balance(wallet))
            .reduce((one, other) -> new WalletBalance(one.balance() + other.balance(), one.available() + other.available(),
                one.frozen() + other.frozen(), one.version() + other.version()))
            .orElseThrow(IllegalStateException::new);
    }

    @Override
    public Optional<UUID> resolvePayment(final String number) {
        for (int cluster = 1; cluster <= set.clusters.size(); cluster++) {
            Optional<UUID> paid = set.wallets(cluster).resolvePayment(number);
            if (paid.isPresent() && new Accounts(set.client(cluster)).read(Transfer.read(paid.get())).kind().equals("hold")) {
                // The hold of a crossing has the payment's id, whatever becomes of it.
                paid = payment(number, cluster).filter(order -> order.state() != OrderState.CANCELLED).map(WalletOrder::id);
            }
            if (paid.isPresent()) {
                return paid;
            }
        }
        return Optional.empty();
    }

    @Override
    public Optional<WalletOrder> findPayment(final String number) {
        // A cancellation is in every cluster, but the payer's can have declined it.
        return all().map(cluster -> payment(number, cluster)).filter(Optional::isPresent).map(Optional::get)
            .max(Comparator.comparingLong(WalletOrder::paid));
    }

    @Override
    public Optional<UUID> findRefund(final String number, final String paymentNumber) {
        return all().map(cluster -> crossing(paymentNumber, cluster).isPresent()
            ? ask(() -> set.clusters.findRefund(number, paymentNumber, cluster)) : set.wallets(cluster).findRefund(number, paymentNumber))
            .filter(Optional::isPresent).map(Optional::get).findFirst();
    }

    @Override
    public void cancelPayment(final String number) {
        requireNoTransaction("cancel " + number);
        all().forEach(cluster -> {
            if (crossing(number, cluster).isPresent()) {
                WalletOrders.requireCancelled(number, set.clusters.cancel(number, cluster));
            } else {
                set.wallets(cluster).cancelPayment(number);
            }
        });
    }

    @Override
    public OrderRecord execute(final OrderCommand call) {
        if (call.isCancellation()) {
            throw new IllegalArgumentException(call + ": must reach all clusters; use cancelPayment");
        }
        final int home = all().filter(cluster -> {
            final Reason reason = WalletPostings.answered(ask(() -> set.client(cluster).execute(call.trial(new HashMap<>())))).reason();
            return reason != Reason.ORDER_NOT_FOUND && reason != Reason.DEBIT_ACCOUNT_NOT_FOUND && reason != Reason.CREDIT_ACCOUNT_NOT_FOUND
                && reason != Reason.ORDER_CANCELLED;
        }).findFirst().orElse(1);
        return set.wallets(home).execute(call);
    }

    @Override
    public Optional<OrderRecord> findOrder(final String number) {
        return all().map(cluster -> set.wallets(cluster).findOrder(number)).filter(Optional::isPresent).map(Optional::get)
            .max(Comparator.comparingLong(order -> order.captured() + order.reserved()));
    }

    @Override
    public OrderList.Page orders(final OrderList list) {
        if (list.accountId() == 0) {
            throw new IllegalArgumentException("list: each shard has its own disputes; name an account, or ask the client of each shard");
        }
        return set.wallets(all().filter(cluster -> ask(() -> set.client(cluster).execute(Account.read(list.accountId()))) != null)
            .findFirst().orElse(1)).orders(list);
    }

    @Override
    public WalletStatement statement(final Wallet wallet, final long cursor, final int limit) {
        return set.wallets(set.number(wallet)).statement(wallet, cursor, limit);
    }

    @Override
    Receipt move(final Movement movement) {
        final int home = set.number(movement.wallet);
        final boolean crosses = movement.kind == Kind.REFUND
            ? ask(() -> set.clusters.findCrossing(movement.paymentNumber, home)).isPresent()
            : movement.shares.stream().anyMatch(share -> set.number(placed(movement, share)) != home);
        return crosses ? counters.count(() -> cross(movement)) : set.wallets(home).move(movement);
    }

    private Stream<Integer> all() {
        return IntStream.rangeClosed(1, set.clusters.size()).boxed();
    }

    private IntStream places(final Wallet wallet) {
        return wallet.kind() == Wallet.FEES ? IntStream.rangeClosed(1, set.clusters.size()) : IntStream.of(set.number(wallet));
    }

    /** Wallet whose owner decides the cluster of a share. */
    private static Wallet placed(final Movement movement, final Share share) {
        return share.wallet.kind() == Wallet.FEES || share.wallet.kind() == Wallet.OUTSIDE ? movement.wallet : share.wallet;
    }

    private Optional<WalletOrder> payment(final String number, final int cluster) {
        final CrossingRecord found = crossing(number, cluster).orElse(null);
        if (found == null) {
            return set.wallets(cluster).findPayment(number);
        }
        if (found.state() == OrderState.AUTHORIZED) {
            throw new OutcomeUnknownException("a global transaction is working on pay " + number, null);
        }
        return found.state() == OrderState.DECLINED ? Optional.empty()
            : Optional.of(new WalletOrder(found.id(), found.state(), found.paid(), found.refunded()));
    }

    private Optional<CrossingRecord> crossing(final String number, final int cluster) {
        return ask(() -> set.clusters.readCrossing(number, cluster));
    }

    private static <T> T ask(final Supplier<T> read) {
        try {
            return read.get();
        } catch (final UnansweredException e) {
            throw new OutcomeUnknownException(e.getMessage(), e);
        }
    }

    private Receipt cross(final Movement movement) {
        final boolean joins = coordinator.current() != null;
        if (!joins) {
            GlobalTransactions.requireNone(movement);
        }
        if (!joins && isInTransaction()) {
            throw new IllegalStateException(movement + " crosses shards, so a rollback of the database would not undo it; no money "
                + "moves. Call it in a global transaction (@GlobalTransactional), or outside the database transaction");
        }
        final Outcome outcome = set.clusters.execute(order(movement));
        if (outcome.status() == Outcome.Status.DECLINED) {
            throw refusal(movement, outcome);
        }
        if (joins && outcome.reason() != Reason.EXISTS) {
            final String xid = coordinator.current();
            LocalEnd.watch(movement, coordinator, set.wallets(1).outbox, () -> coordinator.rollBack(xid));
        }
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw new OutcomeUnknownException(outcome.text(), null);
        }
        movement.shares.forEach(share -> set.mark(share.wallet));
        final WalletBalance now = balance(movement.wallet);
        final boolean isRepeat = outcome.reason() == Reason.EXISTS;
        return new Receipt(outcome.id(), isRepeat, joins && !isRepeat && !movement.withFees ? movement.forecast(now) : now);
    }

    private static Order order(final Movement movement) {
        final Order order = movement.kind == Kind.REFUND ? Order.refund(movement.number, movement.paymentNumber)
            : Order.payment(movement.number).ledger(movement.wallet.currency().getNumericCode()).code(movement.kind.code);
        order.payer(movement.wallet.owner(), movement.wallet.accountId());
        if (movement.withFees) {
            return movement.shares.get(0).amount == Movement.ALL ? order : order.amount(movement.shares.get(0).amount);
        }
        movement.shares.forEach(share -> order.payee(placed(movement, share).owner(), share.wallet.accountId(), share.amount));
        return movement.rule == null ? order : order.rule(movement.rule);
    }

    private static RuntimeException refusal(final Movement movement, final Outcome outcome) {
        final Reason reason = outcome.reason();
        if (reason.text().startsWith("exists_with_different") || reason == Reason.PREVIOUS_ATTEMPT_NOT_DECLINED) {
            return new NumberReusedException(movement);
        }
        final boolean isOfPayer = movement.kind == Kind.PAY ? !reason.text().startsWith("credit_account")
            : reason == Reason.EXCEEDS_ORIGINAL_AMOUNT;
        final boolean hasFigure = reason.text().startsWith("exceeds");
        final Wallet wallet = isOfPayer ? movement.wallet
            : movement.shares.size() == 1 && !movement.withFees ? movement.shares.get(0).wallet : movement.wallet;
        return new WalletDeclinedException(movement, reason, wallet,
            hasFigure ? outcome.amount() : Math.max(0, movement.shares.stream().mapToLong(share -> share.amount).sum()),
            hasFigure ? outcome.available() : WalletDeclinedException.NO_FIGURE);
    }
}
