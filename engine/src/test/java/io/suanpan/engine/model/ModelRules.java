package io.suanpan.engine.model;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;

/** Evaluates one command in the current state, and applies it if it passes. Other classes handle expiries and chains. */
final class ModelRules {
    private static final int GUARDS = AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS | AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS;

    private final ModelState state;
    private final ModelPostings postings;
    private final ModelSettlements settlements;
    private final ModelReturns returns;
    private final ModelReads reads;
    private final ModelFigures figures;
    private final ModelAttempts attempts;
    private final ModelLegs legs;

    ModelRules(final ModelState state) {
        this.state = state;
        this.postings = new ModelPostings(state);
        this.settlements = new ModelSettlements(state);
        this.returns = new ModelReturns(state);
        this.reads = new ModelReads(state);
        this.figures = new ModelFigures(state);
        this.attempts = new ModelAttempts(state);
        this.legs = new ModelLegs(state, returns, this::plain);
    }

    ModelAttempts attempts() {
        return attempts;
    }

    void beginBatch() {
        legs.beginBatch();
    }

    /** Evaluates the command at an index of its chain. */
    Result evaluate(final List<Stamped> chain, final int index) {
        final Stamped stamped = chain.get(index);
        state.books().gains().begin(index);
        return switch (stamped.command().operation()) {
            case OPEN_ACCOUNT -> openAccount(stamped);
            case SET_LIMIT, FREEZE, UNFREEZE, SET_VELOCITY -> control(stamped);
            case SET_NAME, LOOKUP_NAME -> state.names().evaluate(stamped, state);
            case DAY_CUT -> dayCut(stamped);
            case CHECKPOINT -> checkpoint(stamped);
            case RECALL -> stamped.done();
            case ACT -> {
                state.onAct(stamped.id().lo());
                yield stamped.done();
            }
            case UPGRADE -> {
                state.rules(Math.max(state.rules(), stamped.command().id().lo()));
                yield stamped.done();
            }
            case GROW -> {
                state.enlarge(stamped.command().sizes());
                yield stamped.done();
            }
            case TRANSFER, HOLD, CAPTURE, RELEASE, INCREMENT, REFUND, REVERSE, PAY, CONFIRM, UNCONFIRM -> transferLike(stamped,
                index == 0 ? null : chain.get(index - 1).command(), index + 1 == chain.size() ? null : chain.get(index + 1).command());
            case SET_RULE -> setRule(stamped);
            case PAY_ORDER, CAPTURE_ORDER, REFUND_ORDER, CANCEL_ORDER, DISPUTE_ORDER, CLOSE_DISPUTE, FAIL_ORDER, FAIL_REFUND,
                RAISE_ORDER, FAIL_CAPTURE, FAIL_CANCELLATION, REVERSE_ORDER -> stamped.isLinked() || (index > 0 && state.rules() < 6)
                    ? stamped.decline(ResultCode.ORDER_MUST_NOT_BE_LINKED)
                    : new ModelOrderCall(state, stamped).apply(legs, index > 0);
            default -> reads.read(stamped);
        };
    }

    /**
     * Result that follows from the id alone.
     *
     * @return null = the id is unknown, or the operation has none
     */
    Result seen(final Stamped stamped) {
        final Command command = stamped.command();
        if (command.operation() == Operation.OPEN_ACCOUNT) {
            final ModelAccount account = state.account(command.id().lo());
            return account == null ? null : answer(stamped, ModelRepeat.compare(command, account), stamped.exists(account));
        }
        if (command.operation().layout() != Operation.Layout.TRANSFER) {
            return null;
        }
        final ModelRecord record = ModelRepeat.first(stamped, state);
        if (record == null) {
            return null;
        }
        if (state.belongsToOrder(record)) {
            return stamped.decline(ResultCode.BELONGS_TO_ORDER);
        }
        if (record.has(ModelRecord.DECLINED)) {
            return stamped.alreadyFailed(record.declined());
        }
        final ResultCode code = ModelRepeat.compare(command, record, state);
        return code == ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT
            ? stamped.decline(code, command.amount(), new Figures(record.content().amount(), 0))
            : answer(stamped, code,
                Payment.isLeg(command.operation()) ? stamped.exists(record) : reads.withLegs(stamped.exists(record), stamped));
    }

    private static Result answer(final Stamped stamped, final ResultCode code, final Result exists) {
        return code == ResultCode.EXISTS ? exists : stamped.decline(code);
    }

    private Result openAccount(final Stamped stamped) {
        final Command command = stamped.command();
        if (command.id().lo() == 0) {
            return stamped.decline(ResultCode.ID_MUST_NOT_BE_ZERO);
        }
        if (command.id().lo() < 0) {
            return stamped.decline(ResultCode.ID_OUT_OF_RANGE);
        }
        final Result seen = seen(stamped);
        if (seen != null) {
            return seen;
        }
        if ((command.flags() & GUARDS) == GUARDS
            || (stamped.has(AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS) && stamped.has(AccountFlags.NEEDS_CONFIRMATION))) {
            return stamped.decline(ResultCode.FLAGS_ARE_MUTUALLY_EXCLUSIVE);
        }
        if (command.ledger() == 0) {
            return stamped.decline(ResultCode.LEDGER_MUST_NOT_BE_ZERO);
        }
        if (command.code() == 0) {
            return stamped.decline(ResultCode.CODE_MUST_NOT_BE_ZERO);
        }
        if (state.books().isFull()) {
            return stamped.decline(ResultCode.ACCOUNTS_EXHAUSTED);
        }
        if (!state.books().hasRoomForGroup(command.ledger(), command.code())) {
            return stamped.decline(ResultCode.GROUPS_EXHAUSTED);
        }
        state.books().open(stamped);
        return stamped.done();
    }

    /** Commands that set a value of an account, whatever it was before. */
    private Result control(final Stamped stamped) {
        final Command command = stamped.command();
        final ModelAccount account = state.account(command.id().lo());
        if (account == null) {
            return stamped.decline(ResultCode.ACCOUNT_NOT_FOUND);
        }
        switch (command.operation()) {
            case SET_LIMIT -> state.books().keep(account.limited(command.creditLimit()));
            case FREEZE -> state.books().keep(frozen(account, command.flags(), true));
            case UNFREEZE -> state.books().keep(frozen(account, command.flags(), false));
            default -> {
                return setVelocity(stamped, account.id());
            }
        }
        return stamped.done();
    }

    private static ModelAccount frozen(final ModelAccount account, final int sides, final boolean frozen) {
        final int side = sides & (AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN);
        return account.with(side, frozen);
    }

    private Result setVelocity(final Stamped stamped, final long accountId) {
        final Command command = stamped.command();
        final long maxCount = Integer.toUnsignedLong(command.maxDebitCount());
        final boolean limits = command.maxDebitAmount() != 0 || maxCount != 0;
        if (limits && state.rules() >= 8 && state.bookDate() == 0) {
            return stamped.decline(ResultCode.DAY_CUT_NEEDED);
        }
        if (limits && !state.velocities().hasRoomFor(accountId)) {
            return stamped.decline(ResultCode.VELOCITIES_EXHAUSTED);
        }
        state.velocities().limit(accountId, command.maxDebitAmount(), maxCount, state.bookDate());
        return stamped.done();
    }

    private Result setRule(final Stamped stamped) {
        final List<Fee> fees = stamped.command().fees();
        if (fees.stream().anyMatch(fee -> state.account(fee.creditAccountId()) == null)) {
            return stamped.decline(ResultCode.ACCOUNT_NOT_FOUND);
        }
        return fees.stream().filter(fee -> state.rules() >= 4).map(fee -> neverPays(fee, fees)).filter(Objects::nonNull).findFirst()
            .map(stamped::decline).orElseGet(() -> state.feeRules().set(stamped));
    }

    private ResultCode neverPays(final Fee fee, final List<Fee> fees) {
        final ModelAccount receiver = state.account(fee.creditAccountId());
        final ModelAccount cover = fee.coveredBy() == 0 ? receiver : state.account(fee.coveredBy());
        final int ledger = state.account(fees.get(0).creditAccountId()).ledger();
        if (cover == null) {
            return ResultCode.ACCOUNT_NOT_FOUND;
        }
        if (receiver.ledger() != ledger || cover.ledger() != ledger) {
            return ResultCode.ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER;
        }
        if (fee.of() != 0 && fees.get(fee.of() - 1).creditAccountId() == receiver.id()) {
            return ResultCode.ACCOUNTS_MUST_BE_DIFFERENT;
        }
        return receiver.isClosed() ? ResultCode.FEE_ACCOUNT_CLOSED : null;
    }

    private Result dayCut(final Stamped stamped) {
        final int bookDate = stamped.command().bookDate();
        if (bookDate <= 0 || bookDate <= state.bookDate()) {
            return stamped.decline(ResultCode.BOOK_DATE_MUST_ADVANCE);
        }
        final boolean isTyped = state.rules() >= 8 && stamped.command().code() >= DayCuts.TYPED;
        final int bound = stamped.command().code() - (isTyped ? DayCuts.TYPED : 0);
        final LocalDate today = LocalDate.ofInstant(Instant.ofEpochSecond(0, stamped.timestamp()), ZoneOffset.UTC);
        final boolean isTooEarly = isTyped && state.bookDate() == 0 && bookDate < today.minusDays(bound).toEpochDay();
        if (bound > 0 && (stamped.command().flags() & PageFlags.FAR_AHEAD) == 0
            && (isTooEarly || bookDate > today.plusDays(bound).toEpochDay())) {
            return stamped.decline(ResultCode.BOOK_DATE_TOO_FAR);
        }
        state.books().cut(bookDate);
        return stamped.done();
    }

    /** Answers with the digest for the next checkpoint. Other tests check the digest that this one names. */
    private Result checkpoint(final Stamped stamped) {
        final long digest = ModelDigest.of(state, stamped.sequence(), stamped.timestamp());
        final Command next = stamped.command().toBuilder().id(new Id128(digest, stamped.sequence())).build();
        return new Stamped(next, stamped.timestamp(), stamped.sequence()).done();
    }

    private Result transferLike(final Stamped stamped, final Command before, final Command after) {
        final Command command = stamped.command();
        if (command.id().equals(Id128.ZERO)) {
            return stamped.decline(ResultCode.ID_MUST_NOT_BE_ZERO);
        }
        if (command.id().equals(Id128.MAX)) {
            return stamped.decline(ResultCode.ID_MUST_NOT_BE_MAX);
        }
        final Result seen = seen(stamped);
        if (seen != null) {
            return seen;
        }
        if (state.records().isOutOfTime(command.id(), stamped.timestamp())) {
            return stamped.decline(ResultCode.ID_EXPIRED);
        }
        if (command.operation() == Operation.CONFIRM || command.operation() == Operation.UNCONFIRM) {
            return postings.confirmation(stamped);
        }
        final Result ofAttempts = attempts.evaluate(stamped, before);
        if (ofAttempts != null) {
            return ofAttempts;
        }
        final Result result = ModelReferences.evaluate(state, stamped, attempts.isPaymentOfNumber(command),
            () -> legs.evaluate(stamped, after));
        return result.code() == ResultCode.OK && !Payment.isLeg(command.operation()) ? reads.withLegs(result, stamped) : result;
    }

    private Result plain(final Stamped stamped, final boolean isPassedOn) {
        return figures.added(stamped, switch (stamped.command().operation()) {
            case TRANSFER, HOLD -> postings.evaluate(stamped, isPassedOn);
            case REFUND, REVERSE -> returns.evaluate(stamped);
            default -> settlements.evaluate(stamped);
        });
    }
}
