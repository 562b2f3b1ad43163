package io.suanpan.engine.model;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import java.math.BigInteger;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Checks the accounts of a call on an order, each by its net change. */
final class ModelNetChecks {
    private final ModelState state;
    private final List<ModelMove> all;
    private final List<ModelMove> moves;
    private boolean isCapture;

    ModelNetChecks(final ModelState state, final List<ModelMove> moves) {
        this.state = state;
        all = moves.stream().filter(move -> move.kind() != Operation.RELEASE).toList();
        this.moves = all.stream().filter(move -> move.kind() != Operation.INCREMENT || move.amount() > 0).flatMap(this::withExcess)
            .toList();
    }

    /** The excess of a capture over its hold is checked like a transfer. */
    private Stream<ModelMove> withExcess(final ModelMove move) {
        final long excess = move.kind() == Operation.CAPTURE ? move.amount() - state.reserved(move.target()) : 0;
        return excess > 0 ? Stream.of(move.again(Operation.TRANSFER, excess), move) : Stream.of(move);
    }

    /** First decline, with its figures; null = there is none. */
    Result check(final Stamped call, final boolean isForced, final boolean passesClosed) {
        for (final ModelMove move : passesClosed ? List.<ModelMove>of() : all) {
            final ResultCode closed = ModelChecks.closed(state.account(move.debit()), state.account(move.credit()));
            if (closed != null) {
                return call.decline(closed);
            }
        }
        isCapture = call.command().operation() == Operation.CAPTURE_ORDER;
        final List<BiFunction<Stamped, ModelAccount, Result>> checks = isForced
            ? List.of(this::overflows)
            : List.of(this::frozen, this::overflows, this::guards, this::velocity);
        return checks.stream().flatMap(check -> accounts().map(account -> check.apply(call, account))).filter(Objects::nonNull).findFirst()
            .orElse(null);
    }

    /** Decline of what a capture takes beyond its holds; null = there is none. */
    Result checkUnreserved(final Stamped call) {
        final List<ModelMove> beyond = all.stream()
            .filter(move -> move.kind() == Operation.CAPTURE && move.amount() > state.reserved(move.target())).toList();
        if (beyond.isEmpty()) {
            return null;
        }
        final ModelAccount payer = state.account(beyond.get(0).debit());
        final long amount = beyond.stream().mapToLong(move -> move.amount() - state.reserved(move.target())).sum();
        if (payer.has(AccountFlags.DEBIT_FROZEN)) {
            return call.decline(ResultCode.DEBIT_ACCOUNT_FROZEN);
        }
        if (payer.has(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) && amount > payer.available()) {
            return call.decline(ResultCode.EXCEEDS_CREDITS, amount, new Figures(payer.available(), payer.creditLimit()));
        }
        final ResultCode code = state.velocities().exceeded(payer.id(), amount, 0, state.bookDate());
        return code == null ? null : call.decline(code, amount, state.velocities().figures(payer.id(), code, state.bookDate()));
    }

    /** Counts a payment for the velocity limits. */
    void count() {
        accounts().filter(this::isPayer).forEach(payer -> state.velocities().use(payer.id(), spent(payer), times(payer), state.bookDate()));
    }

    /** New debits of an account, less the money that arrives. */
    BigInteger loss(final ModelAccount account) {
        final boolean isRefund = moves.stream().anyMatch(move -> move.isSale() && move.kind() == Operation.REFUND);
        final long lateFees = moves.stream()
            .filter(move -> isRefund && move.isFee() && move.kind() == Operation.TRANSFER && move.debit() == account.id())
            .mapToLong(ModelMove::amount).sum();
        return sum(account, ModelMove::debit, Operation.CAPTURE).subtract(BigInteger.valueOf(lateFees))
            .subtract(isReserved() ? BigInteger.ZERO : sum(account, ModelMove::credit, Operation.HOLD));
    }

    private BigInteger gain(final ModelAccount account) {
        return sum(account, ModelMove::credit, Operation.CAPTURE)
            .subtract(isReserved() ? BigInteger.ZERO : sum(account, ModelMove::debit, Operation.CAPTURE));
    }

    private boolean isReserved() {
        return moves.stream().anyMatch(move -> move.kind() == Operation.HOLD || move.kind() == Operation.INCREMENT);
    }

    private Result frozen(final Stamped call, final ModelAccount account) {
        if (account.has(AccountFlags.DEBIT_FROZEN) && isDebited(account)) {
            return call.decline(ResultCode.DEBIT_ACCOUNT_FROZEN);
        }
        return account.has(AccountFlags.CREDIT_FROZEN) && isCredited(account)
            ? call.decline(ResultCode.CREDIT_ACCOUNT_FROZEN)
            : null;
    }

    private Result overflows(final Stamped call, final ModelAccount account) {
        if (exceeds(sum(account, ModelMove::debit, Operation.CAPTURE), Long.MAX_VALUE - account.debitsPending() - account.debitsPosted())) {
            return call.decline(ResultCode.OVERFLOWS_DEBITS);
        }
        final long room = Long.MAX_VALUE - account.creditsPending() - Math.max(account.creditsPosted(), account.unconfirmed());
        return exceeds(sum(account, ModelMove::credit, Operation.CAPTURE), room) ? call.decline(ResultCode.OVERFLOWS_CREDITS) : null;
    }

    private Result guards(final Stamped call, final ModelAccount account) {
        final Operation operation = call.command().operation();
        if (!account.needsConfirmation() || (operation != Operation.PAY_ORDER && operation != Operation.RAISE_ORDER)) {
            return guard(call, account);
        }
        final long most = account.spendable(state.brought(account, isReserved()));
        return isDebited(account) && exceeds(loss(account), Math.max(0, most))
            ? call.decline(ResultCode.EXCEEDS_CREDITS, loss(account).longValueExact(), new Figures(most, account.creditLimit()))
            : null;
    }

    private Result guard(final Stamped call, final ModelAccount account) {
        final boolean guardsDebits = account.has(AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS);
        final BigInteger change = (guardsDebits ? loss(account) : gain(account)).max(BigInteger.ZERO);
        return account.allowed() == null || !(guardsDebits ? isDebited(account) : isCredited(account))
            || !exceeds(change, account.allowed())
                ? null
                : call.decline(guardsDebits ? ResultCode.EXCEEDS_CREDITS : ResultCode.EXCEEDS_DEBITS, change.longValueExact(),
                    new Figures(account.allowed(), account.creditLimit()));
    }

    private Result velocity(final Stamped call, final ModelAccount account) {
        final ResultCode code = isPayer(account)
            ? state.velocities().exceeded(account.id(), spent(account), times(account), state.bookDate())
            : null;
        return code == null ? null : call.decline(code, spent(account), state.velocities().figures(account.id(), code, state.bookDate()));
    }

    private boolean isDebited(final ModelAccount account) {
        return !isCapture && (isPayer(account) || loss(account).signum() > 0);
    }

    private boolean isCredited(final ModelAccount account) {
        return newSales().anyMatch(move -> move.credit() == account.id()) || gain(account).signum() > 0;
    }

    private boolean isPayer(final ModelAccount account) {
        return (isReserved() ? moves.stream() : newSales()).anyMatch(move -> move.debit() == account.id());
    }

    private Stream<ModelMove> newSales() {
        return moves.stream().filter(move -> move.isSale() && (move.target() == null || isReserved()));
    }

    private long spent(final ModelAccount payer) {
        return loss(payer).max(BigInteger.ZERO).longValueExact();
    }

    private int times(final ModelAccount payer) {
        return !isReserved() ? 1 : (int) moves.stream().filter(move -> move.kind() == Operation.HOLD && move.debit() == payer.id()).count();
    }

    private Stream<ModelAccount> accounts() {
        return moves.stream().flatMap(move -> Stream.of(move.debit(), move.credit()).skip(move.kind() == Operation.CAPTURE ? 1 : 0))
            .distinct().map(state::account);
    }

    private BigInteger sum(final ModelAccount account, final ToLongFunction<ModelMove> side, final Operation without) {
        return ModelChecks.sum(moves.stream().filter(move -> side.applyAsLong(move) == account.id() && move.kind() != without)
            .mapToLong(ModelMove::amount).toArray());
    }

    private static boolean exceeds(final BigInteger amount, final long most) {
        return amount.compareTo(BigInteger.valueOf(most)) > 0;
    }
}
