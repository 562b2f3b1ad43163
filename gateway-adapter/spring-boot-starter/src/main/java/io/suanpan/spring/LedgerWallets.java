package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.Movement.Kind;
import java.util.Collections;
import java.util.Currency;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Wallet operations on a ledger: posts a call at once, or gives it to the outbox inside a transaction. Thread-safe. */
class LedgerWallets implements WalletOperations {
    private static final int MAX_KIND = 0xFFFF;

    /** Whether the ledger is known to be the right one for all owners that come here. */
    volatile boolean isPlaceChecked;

    private final Accounts accounts;
    private final WalletPostings postings;
    /** Null if the application has no database. */
    final Outbox outbox;
    private final Counters counters;
    /** Null if the application has no coordinator of global transactions. */
    private final WalletBranches branches;
    private final Scope scope;

    LedgerWallets(final SuanpanClient client, final Outbox outbox, final Counters counters) {
        this(client, outbox, counters, null);
    }

    LedgerWallets(final SuanpanClient client, final Outbox outbox, final Counters counters, final WalletBranches branches) {
        this(client, outbox, counters, branches, Scope.NONE);
    }

    LedgerWallets(final SuanpanClient client, final Outbox outbox, final Counters counters, final WalletBranches branches,
        final Scope scope) {
        this.scope = scope;
        this.branches = branches;
        this.accounts = new Accounts(client);
        this.postings = new WalletPostings(client);
        this.outbox = outbox;
        this.counters = counters;
    }

    static Currency currency(final String field, final String code) {
        final String rule = field + ": must be the ISO 4217 code of a currency, such as CNY; is " + code;
        final Currency currency;
        try {
            currency = Currency.getInstance(String.valueOf(code));
        } catch (final IllegalArgumentException e) {
            throw new IllegalArgumentException(rule, e);
        }
        if (currency.getDefaultFractionDigits() < 0) {
            throw new IllegalArgumentException(rule);
        }
        return currency;
    }

    /** Checks and names a wallet, without the ledger. */
    static Wallet wallet(final String owner, final int kind, final String currency) {
        if (kind < 1 || kind > MAX_KIND || kind == Wallet.OUTSIDE) {
            throw new IllegalArgumentException("kind: must be 1 to " + MAX_KIND + " and not " + Wallet.OUTSIDE + ", is " + kind);
        }
        return new Wallet(owner, kind, currency("currency", currency));
    }

    @Override
    public Wallet open(final String owner, final int kind, final String currency) {
        final Wallet wallet = wallet(owner, kind, currency);
        if (!isPlaceChecked) { // the ledger may have been down at the start
            accounts.requireAlone();
            isPlaceChecked = true;
        }
        if (!accounts.open(wallet) && outbox != null) {
            outbox.rows.requireNoMoney(wallet);
        }
        return wallet;
    }

    @Override
    public WalletBalance balance(final Wallet wallet) {
        if (outbox != null) {
            outbox.rows.mark(wallet);
        }
        return accounts.balance(wallet);
    }

    @Override
    public Receipt credit(final String number, final Wallet wallet, final Amount amount) {
        return make(new Movement(Kind.CREDIT, number, number, wallet, Share.of(wallet.outside(), amount)));
    }

    @Override
    public Receipt debit(final String number, final Wallet wallet, final Amount amount) {
        return pay(number, wallet, Share.of(wallet.outside(), amount));
    }

    @Override
    public Receipt pay(final String number, final Wallet payer, final Share... shares) {
        return make(new Movement(Kind.PAY, number, number, payer, shares));
    }

    @Override
    public Receipt refund(final String number, final String paymentNumber, final Wallet payer, final Share... shares) {
        return make(new Movement(Kind.REFUND, number, paymentNumber, payer, shares));
    }

    @Override
    public Receipt refund(final String number, final String paymentNumber, final Wallet payer, final Amount amount) {
        return refund(number, paymentNumber, payer, Share.of(payer.outside(), amount));
    }

    @Override
    public Receipt payByRule(final String number, final Wallet payer, final Wallet payee, final Amount amount, final String rule) {
        return make(new Movement(Kind.PAY, number, number, Movement.checked("rule", rule), false, payer, Share.of(payee, amount)));
    }

    @Override
    public Receipt refundWithFees(final String number, final String paymentNumber, final Wallet payer, final Amount amount) {
        return make(new Movement(Kind.REFUND, number, paymentNumber, null, true, payer, Share.of(payer.outside(), amount)));
    }

    @Override
    public Receipt refundAll(final String number, final String paymentNumber, final Wallet payer) {
        return make(new Movement(Kind.REFUND, number, paymentNumber, null, true, payer, new Share(payer.outside(), Movement.ALL)));
    }

    @Override
    public Receipt freeze(final String number, final Wallet wallet, final Amount amount) {
        return make(new Movement(Kind.FREEZE, number, number, wallet, Share.of(wallet, amount)));
    }

    @Override
    public Receipt unfreeze(final String number, final Wallet wallet, final Amount amount) {
        return make(new Movement(Kind.UNFREEZE, number, number, wallet, Share.of(wallet, amount)));
    }

    @Override
    public Receipt takeFrozen(final String number, final Wallet wallet, final Amount amount) {
        return make(new Movement(Kind.TAKE_FROZEN, number, number, wallet, Share.of(wallet.outside(), amount)));
    }

    @Override
    public Optional<UUID> resolvePayment(final String number) {
        requireDecided(Movement.checked("number", number));
        return postings.resolvePayment(scopeOf(number), number);
    }

    @Override
    public Optional<WalletOrder> findPayment(final String number) {
        return find(Kind.PAY, number, number, () -> postings.orders.payment(scopeOf(number), number));
    }

    @Override
    public Optional<UUID> findRefund(final String number, final String paymentNumber) {
        return find(Kind.REFUND, number, paymentNumber, () -> postings.orders.refund(scopeOf(paymentNumber), number, paymentNumber));
    }

    @Override
    public void cancelPayment(final String number) {
        requireNoTransaction("cancel " + Movement.checked("number", number));
        requireDecided(number);
        if (outbox == null) {
            postings.orders.cancel(scopeOf(number), number);
        } else {
            outbox.inTurnOf(number, () -> postings.orders.cancel(scopeOf(number), number).forEach(outbox.rows::mark));
        }
    }

    @Override
    public OrderRecord execute(final OrderCommand call) {
        final boolean isLocal = isInTransaction() && outbox != null && !isInBranch() && GlobalTransactions.xid() == null;
        if (!isLocal) {
            requireNoTransaction(call);
        }
        return counters.count(() -> {
            requireDecided(call.orderNumber());
            if (isLocal && !call.isDryRun()) {
                return outbox.enlist(call.orderNumber(), scope, () -> complete(call));
            }
            if (isLocal || outbox == null) {
                return send(call).order();
            }
            final AtomicReference<Outcome> done = new AtomicReference<>();
            outbox.inTurnOf(call.orderNumber(), () -> done.set(send(call)));
            if (outbox.rows.isCopying()) {
                postings.orders.legs(Collections.singletonList(done.get().id())).forEach(outbox.rows::mark);
            }
            return done.get().order();
        });
    }

    @Override
    public Optional<OrderRecord> findOrder(final String number) {
        return find(Kind.PAY, number, number, () -> {
            final String known = postings.orders.scopeOf(scope, number, Kind.PAY, Kind.CREDIT);
            requireOrder(known, number);
            return Optional.ofNullable(accounts.read(OrderRecord.read(known, number)));
        });
    }

    @Override
    public OrderList.Page orders(final OrderList list) {
        return accounts.read(list);
    }

    @Override
    public WalletStatement statement(final Wallet wallet, final long cursor, final int limit) {
        return WalletStatement.read(accounts, wallet, cursor, limit);
    }

    /** Every call that moves money comes here first. */
    Receipt move(final Movement movement) {
        return counters.count(() -> {
            if (isInBranch()) {
                return unlessUndone(movement, branches.join(movement, outbox));
            }
            GlobalTransactions.requireNone(movement);
            return unlessUndone(movement, isInTransaction() ? enlist(movement) : post(movement));
        });
    }

    final boolean isInBranch() {
        return branches != null && branches.isActive();
    }

    /** A caller would ship the order after a repeat, or let the bank pay. A delivery needs no such check: it has nothing left to do. */
    Receipt unlessUndone(final Movement movement, final Receipt receipt) {
        if (!receipt.isRepeat()) {
            return receipt;
        }
        if (movement.kind == Kind.FREEZE && branches != null && !isInBranch() && branches.isWorkingOn(Kind.FREEZE, movement.number)) {
            throw new OutcomeUnknownException("a global transaction is working on the money of " + movement, null);
        }
        final boolean isPromisedBack = movement.kind == Kind.FREEZE && outbox != null && outbox.unfreezes(movement.number);
        final Reason lapse = isPromisedBack ? Reason.ALREADY_REVERSED : postings.orders.lapse(movement, receipt.id());
        if (lapse != null) {
            throw Declines.of(movement, lapse);
        }
        return receipt;
    }

    void requireNoTransaction(final Object call) {
        if (isInTransaction() || isInBranch() || GlobalTransactions.xid() != null) {
            throw new IllegalStateException(call + " runs in a transaction, whose rollback would not undo it; call it outside");
        }
    }

    private Receipt make(final Movement movement) {
        return move(movement.in(scope));
    }

    private String scopeOf(final String paymentNumber) {
        return postings.orders.scopeOf(scope, paymentNumber, Kind.PAY);
    }

    private Outcome send(final OrderCommand call) {
        return WalletCalls.succeeded(call, accounts.read(complete(call)));
    }

    private OrderCommand complete(final OrderCommand call) {
        final boolean hasScope = call.orderScope() != null
            || postings.orders.scopeOf(scope, call.orderNumber(), Kind.PAY, Kind.CREDIT) != null;
        final OrderCommand whole = hasScope ? scope.apply(call) : call;
        requireOrder(whole.orderScope(), whole.orderNumber());
        if (!hasScope && !call.isDryRun()) {
            postings.orders.remember(call.orderNumber());
        }
        return whole;
    }

    private void requireOrder(final String known, final String number) {
        if (postings.orders.isNoOrder(known, number)) {
            throw new IllegalStateException("number: the payment " + number + " is no order, for example because a top-up has its "
                + "number too. Use findPayment and refund");
        }
    }

    private void requireDecided(final String number) {
        if (branches != null && branches.isWorkingOn(Kind.PAY, number)) {
            throw new OutcomeUnknownException("a global transaction is working on pay " + number, null);
        }
    }

    /** Reads the ledger last, so that a call that is just delivered is seen on one side. */
    private <T> Optional<T> find(final Kind kind, final String number, final String paymentNumber, final Supplier<Optional<T>> read) {
        Movement.checked("number", number);
        Movement.checked("paymentNumber", paymentNumber);
        final boolean isUnderWay = (outbox != null && outbox.promises(kind, number, paymentNumber))
            || (branches != null && branches.isWorkingOn(kind, number));
        final Optional<T> found = read.get();
        if (isUnderWay && !found.isPresent()) {
            throw new OutcomeUnknownException(kind.text + " " + number + " is reserved, and its money has not moved yet", null);
        }
        return found;
    }

    private Receipt enlist(final Movement movement) {
        if (outbox == null) {
            throw new IllegalStateException(movement + " runs in a transaction, but there is no outbox; "
                + "add spring-jdbc and one primary DataSource, or call it outside the transaction");
        }
        return outbox.enlist(movement);
    }

    private Receipt post(final Movement movement) {
        try {
            final Attempt attempt = postings.post(movement);
            return new Receipt(attempt.id, attempt.isMade, accounts.balance(movement.wallet));
        } finally {
            if (outbox != null) {
                outbox.rows.mark(movement);
            }
        }
    }

    /** Spring still calls a transaction active while it tells the listeners of its end, but without synchronization. */
    static boolean isInTransaction() {
        return TransactionSynchronizationManager.isActualTransactionActive() && TransactionSynchronizationManager.isSynchronizationActive();
    }
}
