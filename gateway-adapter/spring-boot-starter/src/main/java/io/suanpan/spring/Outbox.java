package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.Movement.Kind;
import io.suanpan.spring.tables.BooksTable;
import io.suanpan.spring.tables.OutboxTable;
import io.suanpan.spring.tables.OutboxTable.Row;
import io.suanpan.spring.tables.Tables;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Ties movements to database transactions ({@code docs/internals/decisions/wallets.md}). A call reserves its money and
 * writes a row in the caller's transaction. Only a committed row moves money.
 *
 * <p>The caller's thread delivers the row after the commit, and never takes a second connection from the pool. One
 * background thread deletes delivered rows, and delivers those that any instance has left behind.
 */
final class Outbox implements AutoCloseable {
    static final long RETRY_MS = 60_000;
    /** Time in which the background thread leaves a new row to its caller. */
    private static final long GRACE_MS = 5_000;
    private static final long SWEEP_MS = 200;
    private static final long CLOSE_S = 5;
    private static final int MAX_QUEUED = 100_000;
    private static final int MAX_CLAIMS = 100;
    /** Start of the text of a row that keeps the number of a refund. The key of the refund's row follows. */
    private static final String POINTER = ">";
    private static final Logger LOG = LoggerFactory.getLogger(Outbox.class);

    final RowWriter rows;
    final BooksTable books;
    private final SuanpanClient client;
    private final OutboxTable table;
    private final Reservations reservations;
    private final DeferredCalls calls;
    private final WalletPostings postings;
    private final Deliveries deliveries;
    private final Counters counters;
    private final LongSupplier clockMs;
    /** Why the table cannot be trusted; null = it can. */
    private final IllegalStateException tableFault;
    /** Rows to delete. A row that is lost from here is delivered again, without effect. */
    private final BlockingQueue<Row> delivered = new LinkedBlockingQueue<>(MAX_QUEUED);
    /** Reservations to release. A reservation that is lost from here expires. */
    private final Queue<Row> abandoned = new LinkedBlockingQueue<>(MAX_QUEUED);
    /** Rows whose transactions have ended without telling how. A reservation that is lost from here expires. */
    private final Queue<Row> doubtful = new LinkedBlockingQueue<>(MAX_QUEUED);
    private final ScheduledExecutorService sweeper = Executors.newSingleThreadScheduledExecutor(task -> {
        final Thread thread = new Thread(task, "suanpan-outbox");
        thread.setDaemon(true);
        return thread;
    });
    private boolean isFailing;
    private boolean hasToldStop;

    Outbox(final SuanpanClient client, final DataSource dataSource, final SuanpanProperties properties, final Counters counters,
        final LongSupplier clockMs) {
        this(client, dataSource, properties, counters, clockMs, "");
    }

    /** Creates an outbox whose tables have a suffix in their names. */
    Outbox(final SuanpanClient client, final DataSource dataSource, final SuanpanProperties properties, final Counters counters,
        final LongSupplier clockMs, final String suffix) {
        this.table = new OutboxTable(dataSource, suffix);
        this.client = client;
        this.books = new BooksTable(client, new JdbcTemplate(dataSource), table.background, suffix);
        this.postings = new WalletPostings(client);
        this.deliveries = new Deliveries(postings);
        this.rows = new RowWriter(new Accounts(client), new JdbcTemplate(dataSource), table.background, properties.getRows());
        this.counters = counters;
        this.clockMs = clockMs;
        this.reservations = new Reservations(client, postings,
            (int) TimeUnit.MILLISECONDS.toSeconds(properties.getReservationTimeout().toMillis()));
        this.calls = new DeferredCalls(postings, reservations);
        table.create();
        this.tableFault = check(dataSource, properties.isCheckAtStart());
        if (properties.isRememberBooks()) {
            books.load();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the task logs its failures
    void start() {
        sweeper.scheduleWithFixedDelay(this::sweepAndLog, 0, SWEEP_MS, TimeUnit.MILLISECONDS);
    }

    /** Makes a movement part of the transaction of this thread. If this throws, the call moves no money. */
    Receipt enlist(final Movement movement) {
        requireTable();
        table.requireTransaction();
        final Row row = new Row(movement.lock().toString(), UUID.randomUUID(), movement.encode());
        final List<Movement> pending = new ArrayList<>();
        for (final Enlisted own : takeTurns(row, turns(movement), movement.paymentNumber)) {
            if (own.row.id.equals(row.id)) {
                return own.repeat(movement);
            }
            if (own.excludes(movement)) {
                throw own.conflict(movement);
            }
            if (own.movement != null) {
                pending.add(own.movement);
            }
        }
        if (movement.kind == Kind.REFUND && claim(lock(Kind.REFUND, movement.number), movement).isPresent()) {
            throw new NumberReusedException(movement);
        }
        return reserve(movement, row, pending);
    }

    /**
     * The same for a call on an order. Returns the order as it will be after the commit.
     *
     * @param completed gives the call its scope, which can depend on a row that is delivered first
     */
    OrderRecord enlist(final String number, final Scope scope, final Supplier<OrderCommand> completed) {
        requireTable();
        table.requireTransaction();
        final Row claimed = lock(Kind.PAY, number);
        final List<Enlisted> own = takeTurns(claimed, Attempts.TRANSFERS, number);
        final OrderCommand call = completed.get();
        for (final Enlisted earlier : own) {
            if (earlier.row.id.equals(claimed.id) || earlier.mayMakeOrder(call.orderScope())) {
                return earlier.repeat(call);
            }
        }
        final Row row = new Row(claimed.id, UUID.randomUUID(), DeferredCalls.encode(call));
        final Outcome dry;
        try {
            dry = calls.reserve(call, Kind.PAY.id(scope.name, number, 1), row.reservation);
        } catch (final OutcomeUnknownException e) {
            abandoned.offer(row);
            throw e;
        }
        if (dry.isReplayed()) {
            table.delete(claimed);
        } else {
            promise(new Enlisted(null, row, null, dry.order()));
        }
        return dry.order();
    }

    /** Runs a task after all open and committed calls on a payment, and before the next. The thread must have no transaction. */
    void inTurnOf(final String paymentNumber, final Runnable task) {
        requireTable();
        final Row row = lock(Kind.PAY, paymentNumber);
        table.background.executeWithoutResult(status -> {
            takeTurns(row, Attempts.TRANSFERS, paymentNumber);
            task.run();
            table.delete(row);
        });
    }

    /** Whether a row promises a payment, or one of its refunds. */
    boolean promises(final Kind kind, final String number, final String paymentNumber) {
        return table.read(Kind.PAY.id(paymentNumber, 1).toString()).map(row -> row.movement).map(text -> {
            if (DeferredCalls.isCall(text)) {
                return kind == Kind.PAY
                    || DeferredCalls.decode(text).toString().equals(OrderCommand.refund(paymentNumber, number).toString());
            }
            final Movement movement = Movement.decode(text);
            return movement.kind == kind && (kind == Kind.PAY || movement.number.equals(number));
        }).orElse(false);
    }

    /** Whether a committed row, or one of this transaction, unfreezes a number. A read without a lock could see an old snapshot. */
    boolean unfreezes(final String number) {
        return table.lock(Kind.UNFREEZE.id(number, 1).toString()).filter(row -> row.movement != null).isPresent();
    }

    /** The table, if the transaction of this thread can write it; otherwise null. */
    OutboxTable writable() {
        return tableFault == null && table.isBound() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly() ? table : null;
    }

    /** Delivers all committed rows on this thread, and deletes none. Returns the calls that the ledger declines, with the reason. */
    Map<Movement, String> deliverAll() {
        final Map<Movement, String> declined = new LinkedHashMap<>();
        for (final Row row : table.all()) {
            try {
                if (!isPointer(row)) {
                    deliver(row);
                }
            } catch (final WalletDeclinedException | NumberReusedException e) {
                if (!DeferredCalls.isCall(row.movement)) { // wallet tables know no such calls
                    declined.put(Movement.decode(row.movement), e.getMessage());
                }
            }
        }
        return declined;
    }

    /** Does the background work once. One thread at a time. */
    void sweep() {
        try {
            deleteDelivered();
            resolveDoubtful();
            List<Row> due;
            do {
                due = tableFault == null ? table.due(clockMs.getAsLong()) : Collections.emptyList();
                due.forEach(this::redeliver);
                deleteDelivered();
            } while (due.size() == OutboxTable.PAGE);
            for (Row row = abandoned.peek(); row != null; row = abandoned.peek()) {
                releaseHolds(row);
                abandoned.remove();
            }
        } finally {
            final long[] rows = table.count();
            counters.outboxRows = rows[0];
            counters.stuckRows = rows[1];
        }
    }

    @Override
    public void close() {
        sweeper.execute(this::sweepAndLog);
        sweeper.shutdown();
        try {
            if (!sweeper.awaitTermination(CLOSE_S, TimeUnit.SECONDS)) {
                LOG.warn("The outbox has unfinished work; another instance or the next start continues it");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void requireTable() {
        if (tableFault != null) {
            throw new IllegalStateException(tableFault.getMessage(), tableFault);
        }
    }

    /** Returns the fault of the table, unless it stops the start. */
    private IllegalStateException check(final DataSource dataSource, final boolean stopsStart) {
        try {
            table.check();
        } catch (final IllegalStateException e) {
            if (stopsStart) {
                throw e;
            }
            LOG.error("The outbox refuses all calls in transactions: {}", e.getMessage());
            return e;
        }
        final List<String> others = Tables.withoutTransactions(new JdbcTemplate(dataSource));
        if (!others.isEmpty()) {
            LOG.warn("The tables {} do not follow transactions. An order in one of them can say paid, although no money has moved", others);
        }
        return null;
    }

    /** Operations with the number of a movement that can change its result. Without a scope, ids pay a number that a top-up has taken. */
    private static List<Kind> turns(final Movement movement) {
        switch (movement.kind) {
            case PAY :
                return movement.scope.name == null ? Collections.singletonList(Kind.PAY) : Arrays.asList(Kind.PAY, Kind.CREDIT);
            case REFUND :
                return Collections.singletonList(Kind.PAY);
            case CREDIT :
            case FREEZE :
                return Arrays.asList(Kind.PAY, movement.kind);
            default :
                return Arrays.asList(Kind.PAY, Kind.FREEZE, Kind.UNFREEZE, Kind.TAKE_FROZEN);
        }
    }

    /**
     * Takes the keys of some operations with one number. All calls lock in the same order, and begin with the key of the order. Only one
     * row stays; a deleted key is still locked until the transaction ends. Returns the calls of this transaction that have such a key.
     */
    private List<Enlisted> takeTurns(final Row kept, final List<Kind> kinds, final String number) {
        final List<Enlisted> own = new ArrayList<>();
        for (final Kind kind : kinds) {
            final Row lock = lock(kind, number);
            final boolean isKept = lock.id.equals(kept.id);
            final Optional<Enlisted> earlier = claim(isKept ? kept : lock, kind.text + " " + number);
            if (earlier.isPresent()) {
                own.add(earlier.get());
            } else if (!isKept) {
                table.delete(lock);
            }
        }
        return own;
    }

    private static Row lock(final Kind kind, final String number) {
        return new Row(kind.id(number, 1).toString(), UUID.randomUUID(), null);
    }

    private static boolean isPointer(final Row row) {
        return row.movement != null && row.movement.startsWith(POINTER);
    }

    /** Takes the key of a row for this transaction. Returns the call of this transaction that has it already. */
    private Optional<Enlisted> claim(final Row row, final Object call) {
        for (int i = 0; i < MAX_CLAIMS; i++) {
            if (table.claim(row)) {
                return Optional.empty();
            }
            final Optional<Row> earlier = table.lock(row.id);
            final Optional<Enlisted> own = earlier.flatMap(Outbox::inThisTransaction);
            if (own.isPresent()) {
                return own;
            }
            earlier.ifPresent(this::takeOver);
        }
        throw new OutcomeUnknownException("other transactions are working on " + call, null);
    }

    private Receipt reserve(final Movement movement, final Row claimed, final List<Movement> pending) {
        final AtomicReference<Row> tried = new AtomicReference<>(claimed);
        final Reservations.Reserved reserved;
        try {
            reserved = reservations.reserve(movement,
                () -> tried.updateAndGet(last -> new Row(last.id, UUID.randomUUID(), last.movement)).reservation, pending);
        } catch (final OutcomeUnknownException e) {
            abandoned.offer(tried.get());
            throw e;
        }
        if (reserved.receipt.isRepeat()) {
            table.delete(claimed);
        } else {
            promise(new Enlisted(movement, tried.get(), reserved, null));
        }
        return reserved.receipt;
    }

    private void promise(final Enlisted enlisted) {
        TransactionSynchronizationManager.registerSynchronization(enlisted);
        enlisted.pointer().ifPresent(pointer -> table.promise(pointer, clockMs.getAsLong() + GRACE_MS)); // alone, it moves nothing
        table.promise(enlisted.row, clockMs.getAsLong() + GRACE_MS);
    }

    private void releaseHolds(final Row row) {
        if (DeferredCalls.isCall(row.movement)) {
            calls.release(row.reservation);
        } else {
            postings.holds.release(Movement.decode(row.movement), row.reservation);
        }
    }

    private void resolveDoubtful() {
        for (int left = doubtful.size(); left > 0; left--) {
            final Row row = doubtful.remove();
            try {
                if (!table.isCommitted(row)) {
                    abandoned.offer(row);
                }
            } catch (final DataAccessException | TransactionException e) { // the database is down, or a transaction has the key
                doubtful.offer(row);
                return;
            }
        }
    }

    private static Optional<Enlisted> inThisTransaction(final Row row) {
        return TransactionSynchronizationManager.getSynchronizations().stream().filter(Enlisted.class::isInstance).map(Enlisted.class::cast)
            .filter(enlisted -> row.movement != null && enlisted.row.reservation.equals(row.reservation)).findFirst();
    }

    /** Finishes the row of an earlier transaction, so that the ledger judges this call after it. */
    private void takeOver(final Row row) {
        try {
            deliver(row);
        } catch (final WalletDeclinedException e) { // not a decline for this caller: the row will be paid later
            throw new OutcomeUnknownException("an earlier call waits in suanpan_outbox: " + e.getMessage(), e);
        }
        table.delete(row);
    }

    private void deliver(final Row row) {
        if (isPointer(row)) {
            table.lock(row.movement.substring(POINTER.length())).filter(refund -> refund.reservation.equals(row.reservation))
                .ifPresent(this::deliver);
        } else if (row.movement != null && DeferredCalls.isCall(row.movement)) {
            final OrderCommand call = DeferredCalls.decode(row.movement);
            calls.deliver(call, row.reservation);
            rows.mark(call);
        } else if (row.movement != null) {
            final Movement read = Movement.decode(row.movement);
            final Movement movement = Movement.isPlain(row.movement) ? read : reservations.restore(read, row.reservation, row.id);
            deliveries.deliver(movement, row.reservation);
            rows.mark(movement);
        }
    }

    private void redeliver(final Row row) {
        try {
            deliver(row);
            delivered.offer(row);
        } catch (final OutcomeUnknownException e) {
            table.postpone(row, clockMs.getAsLong() + GRACE_MS, null); // so that one row cannot block the others
            throw e;
        } catch (final RuntimeException e) {
            if (isPointer(row)) { // the row of its refund has the problem
                table.postpone(row, clockMs.getAsLong() + RETRY_MS, null);
                return;
            }
            LOG.error("Row {} of suanpan_outbox is committed, but its money has not moved; next try in a minute: {}", row.id, e.toString());
            // A column in latin1 would refuse other characters.
            table.postpone(row, clockMs.getAsLong() + RETRY_MS, e.toString().replaceAll("[^ -~]", "?"));
        }
    }

    /** Writes the wallet rows first, so that the outbox rows repeat the writing after a crash. */
    private void deleteDelivered() {
        final List<Row> done = new ArrayList<>();
        delivered.drainTo(done);
        books.store();
        rows.flush();
        // A call locks its order before its other keys. One transaction for both could deadlock with it.
        done.stream().collect(Collectors.partitioningBy(Outbox::isPointer)).values().forEach(table::deleteAll);
    }

    private void sweepAndLog() {
        if (client.stopReason() != null && !hasToldStop) {
            hasToldStop = true;
            LOG.error("THE WALLETS HAVE STOPPED: {}. If an operator has accepted the loss, delete row 1 of suanpan_books, and restart the"
                + " application", client.stopReason());
        }
        try {
            sweep();
            isFailing = false;
        } catch (final RuntimeException e) {
            if (!isFailing) {
                LOG.warn("The outbox cannot use the ledger or the database; it keeps trying", e);
            }
            isFailing = true;
        }
    }

    /** Row that waits for the end of its transaction. It has a movement and its reservation, or else the order of a call. */
    private final class Enlisted implements TransactionSynchronization {
        private final Movement movement;
        private final Row row;
        private final Reservations.Reserved reserved;
        private final OrderRecord order;
        private boolean isFinished;

        Enlisted(final Movement movement, final Row row, final Reservations.Reserved reserved, final OrderRecord order) {
            this.order = order;
            this.movement = movement;
            this.row = row;
            this.reserved = reserved;
        }

        /** The row of a refund has the key of its payment, so a second row keeps its own number from other payments. */
        Optional<Row> pointer() {
            return movement == null || movement.kind != Kind.REFUND ? Optional.empty()
                : Optional.of(new Row(Kind.REFUND.id(movement.number, 1).toString(), row.reservation, POINTER + row.id));
        }

        /** Whether this can be, or change, the order of its number in a scope. */
        boolean mayMakeOrder(final String scope) {
            if (movement == null) {
                return Objects.equals(DeferredCalls.decode(row.movement).orderScope(), scope);
            }
            return Attempts.TRANSFERS.contains(movement.kind) && Objects.equals(movement.scope.name, scope);
        }

        /** Whether this and another operation with its number both need the order, so that the ledger could decline the second. */
        boolean excludes(final Movement next) {
            final boolean needsOrder = movement == null || next.scope.name != null;
            return needsOrder && Attempts.TRANSFERS.contains(next.kind) && mayMakeOrder(next.scope.name);
        }

        Receipt repeat(final Movement again) {
            if (again.encode().equals(row.movement)) {
                return new Receipt(reserved.receipt.id(), true, reserved.receipt);
            }
            if (movement != null && again.kind == movement.kind && again.number.equals(movement.number)) {
                throw new NumberReusedException(again);
            }
            throw conflict(again);
        }

        OrderRecord repeat(final OrderCommand again) {
            if (!DeferredCalls.encode(again).equals(row.movement)) {
                throw conflict(again);
            }
            return order;
        }

        @Override
        public String toString() {
            return movement == null ? DeferredCalls.decode(row.movement).toString() : movement.toString();
        }

        /** Runs first, so that the application's listeners see the money. */
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCommit() {
            // Spring only lends a connection to the transaction of another database, and returns it without a commit.
            if (!table.isBound() && !table.isPromised(row, false)) {
                throw new IllegalStateException(this + " has moved no money: its transaction does not use the primary DataSource");
            }
            afterCompletion(STATUS_COMMITTED);
        }

        /** Asks the table, because the status does not tell of savepoints, or of a commit that the database made a rollback. */
        @Override
        public void afterCompletion(final int status) {
            if (isFinished) {
                return;
            }
            isFinished = true;
            if (status == STATUS_UNKNOWN) {
                doubtful.offer(row);
                return;
            }
            try {
                if (!table.isPromised(row, false) && !(status == STATUS_COMMITTED && table.isPromised(row, true))) {
                    release();
                } else if (status == STATUS_COMMITTED) {
                    if (reserved != null && reserved.ready != null && deliveries.deliverAtOnce(reserved.ready, row.reservation)) {
                        rows.mark(movement);
                    } else {
                        deliver(row);
                    }
                    delivered.offer(row);
                    pointer().ifPresent(delivered::offer);
                }
            } catch (final RuntimeException e) {
                doubtful.offer(row);
                LOG.warn("{} is not finished; if its transaction has committed, the outbox delivers it later: {}", this, e.toString());
            }
        }

        private IllegalStateException conflict(final Object again) {
            return new IllegalStateException(again + " and " + this + " belong to the same payment; use one transaction for each");
        }

        private void release() {
            try {
                releaseHolds(row);
            } catch (final OutcomeUnknownException e) {
                abandoned.offer(row);
            }
        }
    }
}
