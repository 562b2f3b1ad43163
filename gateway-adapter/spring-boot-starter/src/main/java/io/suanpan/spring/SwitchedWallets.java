package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.Movement.Kind;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Wallet operations of an application that is going live. Each call runs in a database transaction, reads the mode in force there, and
 * lets that side decide. In shadow mode it never uses the ledger. Thread-safe.
 */
final class SwitchedWallets extends LedgerWallets {
    private final Sides sides;
    private final Accounts accounts;
    private final Counters counters;
    private final JdbcTemplate jdbc;
    private final TransactionTemplate ownTransaction;

    SwitchedWallets(final SuanpanClient client, final Sides sides, final Counters counters, final WalletBranches branches,
        final Scope scope) {
        super(client, sides.outbox, counters, branches, scope);
        if (scope.name != null && sides.modes.mode() != WalletMode.DONE) {
            throw new IllegalStateException("suanpan.scope: the wallet tables know no scopes; leave it out until suanpan.mode is done");
        }
        this.sides = sides;
        this.counters = counters;
        accounts = new Accounts(client);
        jdbc = new JdbcTemplate(sides.dataSource);
        ownTransaction = ModeTable.transaction(sides.dataSource, TransactionDefinition.ISOLATION_DEFAULT);
    }

    /** Only names the wallet. Its accounts are opened when the ledger needs them, because the mode can change before that. */
    @Override
    public Wallet open(final String owner, final int kind, final String currency) {
        if (sides.isDone()) {
            return super.open(owner, kind, currency);
        }
        final Wallet wallet = wallet(owner, kind, currency);
        sides.table(wallet);
        return wallet;
    }

    @Override
    public WalletBalance balance(final Wallet wallet) {
        if (isShadow()) {
            return balance(Optional.ofNullable(sides.table(wallet).read(wallet, false)).orElse(Funds.NONE));
        }
        accounts.open(wallet);
        return super.balance(wallet);
    }

    @Override
    public Optional<UUID> resolvePayment(final String number) {
        Movement.checked("number", number);
        return sides.isDone() ? super.resolvePayment(number) : atomically(() -> {
            final WalletMode mode = sides.modes.share();
            final NumberTable.Call payment = sides.numbers.lock(Kind.PAY, number);
            if (payment != null) {
                return Optional.of(payment.id);
            }
            return mode == WalletMode.SHADOW ? Optional.empty() : super.resolvePayment(number);
        });
    }

    @Override
    public Optional<WalletOrder> findPayment(final String number) {
        final Optional<WalletOrder> recorded = recorded(Kind.PAY, number).map(NumberTable.Call::order);
        return recorded.isPresent() || isShadow() ? recorded : super.findPayment(number);
    }

    @Override
    public Optional<UUID> findRefund(final String number, final String paymentNumber) {
        final Optional<UUID> recorded = recorded(Kind.REFUND, number).filter(call -> call.movement.paymentNumber.equals(paymentNumber))
            .map(call -> call.id);
        return recorded.isPresent() || isShadow() ? recorded : super.findRefund(number, paymentNumber);
    }

    @Override
    public void cancelPayment(final String number) {
        requireDone("cancel " + number);
        super.cancelPayment(number);
    }

    @Override
    public OrderRecord execute(final OrderCommand call) {
        requireDone(call);
        return super.execute(call);
    }

    @Override
    public Optional<OrderRecord> findOrder(final String number) {
        requireDone("findOrder " + number);
        return super.findOrder(number);
    }

    @Override
    public WalletStatement statement(final Wallet wallet, final long cursor, final int limit) {
        accounts.open(wallet);
        return super.statement(wallet, cursor, limit);
    }

    @Override
    Receipt move(final Movement movement) {
        if (sides.isDone()) {
            open(movement);
            return super.move(movement);
        }
        if (isInBranch() || GlobalTransactions.xid() != null) {
            throw new IllegalStateException(movement + " runs in a global transaction, which the wallet tables cannot follow; "
                + "call it outside until suanpan.mode is done");
        }
        return counters.count(() -> atomically(() -> decide(movement)));
    }

    private void requireDone(final Object call) {
        if (sides.notice(sides.modes.mode()) != WalletMode.DONE) {
            throw new IllegalStateException(call + ": the wallet tables cannot follow it; use resolvePayment and refund "
                + "until suanpan.mode is done");
        }
    }

    private boolean isShadow() {
        return !sides.isDone() && sides.modes.mode() == WalletMode.SHADOW;
    }

    private Optional<NumberTable.Call> recorded(final Kind kind, final String number) {
        Movement.checked("number", number);
        return sides.isDone() ? Optional.empty() : sides.numbers.read(kind, number);
    }

    private Receipt decide(final Movement movement) {
        final WalletMode mode = sides.notice(sides.modes.share());
        if (mode == WalletMode.DONE) {
            open(movement);
            return unlessUndone(movement, sides.outbox.enlist(movement));
        }
        if (movement.isLedgerPriced()) {
            throw new IllegalStateException(movement + ": only the ledger knows its amounts; name the shares until suanpan.mode is done");
        }
        return mode == WalletMode.SHADOW ? decideInTables(movement) : decideInLedger(movement);
    }

    private Receipt decideInTables(final Movement movement) {
        final Map<Wallet, Funds> changes = Funds.changes(movement);
        final Map<Wallet, Funds> before = new HashMap<>();
        changes.keySet().forEach(wallet -> before.put(wallet, row(movement, wallet, true)));
        final UUID repeated = sides.numbers.repeated(movement);
        if (repeated != null) {
            return new Receipt(repeated, true, balance(before.get(movement.wallet)));
        }
        final Reason reason = sides.numbers.judge(movement);
        if (reason != Reason.OK) {
            throw new WalletDeclinedException(movement, reason);
        }
        changes.forEach((wallet, change) -> {
            requireFunds(movement, wallet, before.get(wallet).balance, change.balance);
            requireFunds(movement, wallet, before.get(wallet).frozen, change.frozen);
        });
        final UUID id = movement.kind.id(movement.number, 1);
        changes.forEach((wallet, change) -> sides.table(wallet).add(wallet, change));
        ShadowCalls.add(movement, before, sides.numbers);
        sides.numbers.record(movement, id);
        sides.bookings.add(movement);
        return new Receipt(id, false, balance(before.get(movement.wallet).plus(changes.get(movement.wallet))));
    }

    private Receipt decideInLedger(final Movement movement) {
        final Map<Wallet, Funds> changes = Funds.changes(movement);
        changes.keySet().forEach(wallet -> row(movement, wallet, false));
        open(movement);
        final UUID repeated = sides.numbers.repeated(movement);
        if (repeated != null) {
            return unlessUndone(movement, new Receipt(repeated, true, accounts.balance(movement.wallet)));
        }
        final Receipt receipt = unlessUndone(movement, sides.outbox.enlist(movement));
        sides.numbers.record(movement, receipt.id());
        if (!receipt.isRepeat()) { // otherwise another program has made it, and the report lists the wallets
            changes.forEach(sides.changes::add);
        }
        return receipt;
    }

    private void open(final Movement movement) {
        accounts.open(movement.wallet);
        movement.shares.stream().map(share -> share.wallet)
            .filter(wallet -> wallet.kind() != Wallet.OUTSIDE && !wallet.equals(movement.wallet))
            .forEach(accounts::open);
    }

    /** Reads a wallet's row. Only a locking read finds a row that is newer than the transaction. */
    private Funds row(final Movement movement, final Wallet wallet, final boolean locks) {
        final Funds funds = sides.table(wallet).read(wallet, locks);
        if (funds == null && locks) {
            throw new WalletDeclinedException(movement + ", whose wallet " + wallet + " has no row,", Reason.ACCOUNT_NOT_FOUND);
        }
        return funds == null ? row(movement, wallet, true) : funds;
    }

    private static void requireFunds(final Movement movement, final Wallet wallet, final long available, final long change) {
        if (change < 0 && available < -change) {
            throw new WalletDeclinedException(movement, Reason.EXCEEDS_CREDITS, wallet, -change, available);
        }
    }

    private static WalletBalance balance(final Funds funds) {
        return new WalletBalance(funds.balance, funds.balance, funds.frozen, 0);
    }

    /** Runs a task so that nothing of it stays if it throws, even if the caller catches that and commits. */
    private <T> T atomically(final Supplier<T> task) {
        if (isInTransaction()) {
            sides.outboxTable.requireTransaction();
            return jdbc.execute((ConnectionCallback<T>) connection -> inSavepoint(connection, task));
        }
        try {
            return ownTransaction.execute(status -> task.get());
        } catch (final DataAccessException | TransactionException e) {
            throw new OutcomeUnknownException("the database has failed: " + e.getMessage(), e);
        }
    }

    private static <T> T inSavepoint(final Connection connection, final Supplier<T> task) throws SQLException {
        final Savepoint savepoint = connection.setSavepoint();
        final T result;
        try {
            result = task.get();
        } catch (final RuntimeException e) {
            try {
                connection.rollback(savepoint);
            } catch (final SQLException gone) { // the database has ended the whole transaction
                e.addSuppressed(gone);
            }
            throw e;
        }
        connection.releaseSavepoint(savepoint);
        return result;
    }
}
