package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;

/**
 * Figures of commands that were declined by their amount. A declined command changes nothing, so this class finds them out
 * afterwards, from the code alone.
 */
final class ModelFigures {
    private final ModelState state;

    ModelFigures(final ModelState state) {
        this.state = state;
    }

    /** Adds the figures to a decline by amount; returns every other result as it is. */
    Result added(final Stamped stamped, final Result result) {
        return switch (result.code()) {
            case EXCEEDS_CREDITS, EXCEEDS_DEBITS, EXCEEDS_VELOCITY_AMOUNT, EXCEEDS_VELOCITY_COUNT ->
                ofAccounts(stamped, result.code());
            case EXCEEDS_HOLD_AMOUNT, HOLD_HAS_DIFFERENT_AMOUNT -> ofHold(stamped, result.code());
            case EXCEEDS_ORIGINAL_AMOUNT -> ofOriginal(stamped, result.code());
            default -> result;
        };
    }

    private Result ofAccounts(final Stamped stamped, final ResultCode code) {
        final Command command = stamped.command();
        final Command named = command.operation() == Operation.TRANSFER || command.operation() == Operation.HOLD
            ? command : reference(stamped).content();
        final boolean isReturn = command.operation() == Operation.REFUND || command.operation() == Operation.REVERSE;
        final ModelAccount debit = state.account(isReturn ? named.creditAccountId() : named.debitAccountId());
        final ModelAccount credit = state.account(isReturn ? named.debitAccountId() : named.creditAccountId());
        final long brought = state.brought(debit, command.operation() != Operation.TRANSFER);
        final Figures figures = switch (code) {
            case EXCEEDS_CREDITS -> new Figures(isReturn ? debit.allowed() : debit.spendable(brought), debit.creditLimit());
            case EXCEEDS_DEBITS -> new Figures(credit.available(), credit.creditLimit());
            default -> state.velocities().figures(debit.id(), code, state.bookDate());
        };
        return switch (command.operation()) {
            case TRANSFER, HOLD -> stamped.decline(code, ModelPostings.balanced(command, debit, credit, brought), figures);
            case CAPTURE -> {
                final long held = state.records().live(command.reference()).remaining();
                yield stamped.decline(code, command.amount(), new Figures(held + Math.max(0, figures.available()), figures.limit()));
            }
            case REFUND -> stamped.decline(
                code, command.amount() == CommandFrame.ALL ? reference(stamped).refundable() : command.amount(), figures);
            case REVERSE -> stamped.decline(code, reference(stamped).refundable(), figures);
            default -> stamped.decline(code, command.amount(), figures);
        };
    }

    private Result ofHold(final Stamped stamped, final ResultCode code) {
        final Command command = stamped.command();
        final ModelRecord record = reference(stamped);
        final ModelHold hold = state.records().live(command.reference());
        if (command.operation() == Operation.RELEASE) {
            return stamped.decline(code, command.amount(), new Figures(hold == null ? record.settled() : hold.remaining(), 0));
        }
        final long ceiling = ModelHold.ceiling(hold == null ? record.settled() : hold.inAll(), record.content().overcaptureBps())
            .longValueExact();
        return stamped.decline(code, command.amount(), new Figures(hold == null ? ceiling : ceiling - hold.captured(), ceiling));
    }

    private Result ofOriginal(final Stamped stamped, final ResultCode code) {
        final ModelRecord original = reference(stamped);
        return stamped.decline(code, stamped.command().amount(), new Figures(original.refundable(), original.content().amount()));
    }

    /** The hold or original that the command names. */
    private ModelRecord reference(final Stamped stamped) {
        return state.records().known(stamped.command().reference(), stamped.timestamp());
    }
}
