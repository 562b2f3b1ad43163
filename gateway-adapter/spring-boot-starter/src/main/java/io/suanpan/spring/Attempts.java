package io.suanpan.spring;

import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntPredicate;

/**
 * Finds what has become of a business number, and the ids of its next try. One search; not thread-safe.
 *
 * <p>A call has two series of ids. Its <em>locks</em> belong to one operation of the starter, and every release uses them. Its
 * <em>order ids</em> are those that the ledger derives from a reference for any sender. The money moves under the order id, in one chain
 * with a <em>marker</em> under the lock. So neither another sender nor an instance of release 0a681893 can move it again. That release
 * moves the money under the lock itself, as does a call that has no order id.
 */
final class Attempts {
    /** After these, a cancellation leaves no tombstone. */
    static final int ATTEMPTS_OF_ORDER = 32;
    static final List<Kind> TRANSFERS = Arrays.asList(Kind.PAY, Kind.CREDIT, Kind.TAKE_FROZEN);

    /** Null = none. With a scope, a call has only locks. */
    final String scope;

    private final Accounts accounts;
    private final String number;
    private final Map<UUID, Transfer> records = new HashMap<>();

    Attempts(final Accounts accounts, final String number) {
        this(accounts, null, number);
    }

    Attempts(final Accounts accounts, final String scope, final String number) {
        this.scope = scope;
        this.accounts = accounts;
        this.number = number;
    }

    /** Command that takes an id and moves no money: the reversal of something that nobody sends. */
    static Command marker(final UUID id, final UUID names) {
        return Command.reverse(DerivedIds.of("wallet marker", id.toString(), 1)).id(id).userData128(names);
    }

    Attempt find(final Kind kind) {
        final List<UUID> first = new ArrayList<>(orderIds(kind, 1));
        first.add(kind.id(scope, number, 1));
        read(first);
        final Attempt locked = locked(kind);
        if (locked.isMade || first.size() == 1) {
            return locked;
        }
        final int attempt = firstOpen(n -> {
            final List<UUID> ids = orderIds(kind, n);
            return with(ids, Reason.DECLINED) != null && with(ids, Reason.OK) == null && with(ids, Reason.ALREADY_REVERSED) == null;
        });
        final List<UUID> ids = orderIds(kind, attempt);
        final UUID made = with(ids, Reason.OK);
        if (made != null) {
            final boolean isOfOtherOperation = kind != Kind.REFUND
                && TRANSFERS.stream().anyMatch(other -> other != kind && locked(other).id.equals(made));
            return isOfOtherOperation ? locked : new Attempt(locked.lock, made, null, true, false);
        }
        final UUID cancelled = with(ids, Reason.ALREADY_REVERSED);
        final UUID previous = attempt == 1 || kind == Kind.REFUND ? null : with(orderIds(kind, attempt - 1), Reason.DECLINED);
        final Attempt next = new Attempt(locked.lock, cancelled != null ? cancelled : ids.get(0), previous, false, locked.wasDeclined);
        next.ofOrder = attempt;
        final OrderRecord order = attempt > ATTEMPTS_OF_ORDER && kind != Kind.REFUND ? accounts.orderIfAllowed(number) : null;
        next.isCancelled = cancelled != null || (order != null && order.state() == OrderState.CANCELLED);
        return next;
    }

    /** Attempt of an operation, as far as its locks tell. */
    Attempt locked(final Kind kind) {
        final int attempt = firstOpen(n -> {
            final Reason result = record(kind.id(scope, number, n)).result();
            return result == Reason.DECLINED || result == Reason.ALREADY_REVERSED;
        });
        final UUID lock = kind.id(scope, number, attempt);
        final Transfer record = record(lock);
        final boolean isMade = record.result() == Reason.OK;
        return new Attempt(lock, isMade && "reverse".equals(record.kind()) ? record.userData128() : lock, null, isMade, attempt > 1);
    }

    /** Whether another program has made a hold with the number. */
    boolean hasHold() {
        final int attempt = firstOpen(n -> record(DerivedIds.of("hold", number, n)).result() == Reason.DECLINED);
        return record(DerivedIds.of("hold", number, attempt)).result() == Reason.OK;
    }

    /** Record of an id, as this search has first seen it. */
    Transfer record(final UUID id) {
        read(Collections.singletonList(id));
        return records.get(id);
    }

    /** Ids of an attempt for any sender, that of a call first. Freezing moves no money out of the wallet, so it is no order. */
    private List<UUID> orderIds(final Kind kind, final int attempt) {
        if (scope != null) {
            return Collections.emptyList();
        }
        if (TRANSFERS.contains(kind)) {
            return Arrays.asList(DerivedIds.of("entry", number, attempt), DerivedIds.of("transfer", number, attempt));
        }
        return kind == Kind.REFUND ? Collections.singletonList(DerivedIds.of("refund", number, attempt)) : Collections.emptyList();
    }

    /** Finds the first attempt that is not burnt. The burnt attempts have no gaps, so the search can take growing steps. */
    static int firstOpen(final IntPredicate isBurnt) {
        int burnt = 0;
        int step = 1;
        while (true) {
            if (isBurnt.test(burnt + step)) {
                burnt += step;
                step = burnt == 1 ? 1 : 2 * step;
            } else if (step > 1) {
                step = 1;
            } else {
                return burnt + 1;
            }
        }
    }

    /** One of the ids whose record has a result; null = none has. */
    private UUID with(final List<UUID> ids, final Reason result) {
        read(ids);
        return ids.stream().filter(id -> records.get(id).result() == result).findFirst().orElse(null);
    }

    private void read(final List<UUID> ids) {
        if (!records.keySet().containsAll(ids)) {
            final List<Transfer> found = accounts.read(Transfer.readAll(ids));
            for (int i = 0; i < ids.size(); i++) {
                records.putIfAbsent(ids.get(i), found.get(i));
            }
        }
    }
}
