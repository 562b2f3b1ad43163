package io.suanpan.engine.model;

import io.suanpan.engine.command.ClosingBalances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.TransferFlags;

/**
 * Command as the ledger receives it, with sequence and timestamp. Also creates the results that answer it.
 *
 * @param command   what is asked
 * @param timestamp nanoseconds since 1970, strictly increasing from command to command
 * @param sequence  from 1, without gaps
 */
public record Stamped(Command command, long timestamp, long sequence) {
    /**
     * Returns true if the next command of the batch belongs to the same chain. The bit is the same for all operations.
     *
     * @return true for all but the last command of a closed chain
     */
    public boolean isLinked() {
        return (command.flags() & TransferFlags.LINKED) != 0;
    }

    /**
     * Returns true if the command only reads.
     *
     * @return true for lookups, statements and books
     */
    public boolean isRead() {
        return command.operation().isRead();
    }

    /** Another command at the same time. */
    Stamped with(final Command other) {
        return new Stamped(other, timestamp, sequence);
    }

    boolean has(final int flag) {
        return (command.flags() & flag) != 0;
    }

    /** Id in the result. That of a command about names is its account. */
    public Id128 id() {
        final Names names = command.names();
        return names != null && names.subject() == Names.Subject.ACCOUNT ? Id128.of(names.number()) : command.id();
    }

    Result decline(final ResultCode code) {
        return decline(code, 0, null);
    }

    /** Declined because of its amount. */
    Result decline(final ResultCode code, final long amount, final Figures figures) {
        return new Result(command.operation(), code, sequence, timestamp, false, id(), amount, null, null, null, null,
            null, null, null, null, null, null, figures);
    }

    /** Declined again, with the reason and the figures of the first time. */
    Result alreadyFailed(final Result first) {
        return new Result(command.operation(), ResultCode.ID_ALREADY_FAILED, sequence, timestamp, false, command.id(),
            first.amount(), null, null, null, null, null, null, null, first.code(), null, null, first.figures()).with(first.details());
    }

    /** Done, and there is nothing to tell. */
    Result done() {
        return decline(ResultCode.OK);
    }

    Result posted(final long amount, final ModelAccount debit, final ModelAccount credit) {
        return posted(amount, debit, credit, null);
    }

    Result reversed(final Reversed reversed, final long amount, final ModelAccount debit, final ModelAccount credit) {
        return posted(amount, debit, credit, reversed);
    }

    Result entombed() {
        return new Result(command.operation(), ResultCode.OK, sequence, timestamp, false, command.id(), 0, null, null, null, null,
            Reversed.TOMBSTONE, null, null, null, null, null, null);
    }

    private Result posted(final long amount, final ModelAccount debit, final ModelAccount credit, final Reversed reversed) {
        return new Result(command.operation(), ResultCode.OK, sequence, timestamp, false, command.id(), amount, debit.answered(),
            credit.answered(), null, null, reversed, null, null, null, debit.available(), credit.available(), null);
    }

    Result exists(final ModelAccount first) {
        return new Result(command.operation(), ResultCode.EXISTS, first.sequence(), first.timestamp(), true, command.id(), 0,
            null, null, null, null, null, null, null, null, null, null, null);
    }

    Result exists(final ModelRecord first) {
        return new Result(command.operation(), ResultCode.EXISTS, first.sequence(), first.timestamp(), true, command.id(),
            first.content().amount(), null, null, null, null, first.reversed(), null, null, null, null, null, null);
    }

    Result found(final ModelAccount account) {
        return new Result(command.operation(), ResultCode.OK, sequence, timestamp, false, command.id(), 0, null, null,
            account.toRecord(), null, null, null, null, null, null, null, null);
    }

    Result found(final ModelRecord record, final long remaining) {
        final ResultCode code = record.has(ModelRecord.DECLINED) ? ResultCode.DECLINED
            : record.has(ModelRecord.TOMBSTONE) ? ResultCode.ALREADY_REVERSED : ResultCode.OK;
        return new Result(command.operation(), code, sequence, timestamp, false, command.id(), 0, null, null,
            null, record.toRecord(remaining), null, null, null, record.reason(), null, null,
            record.declined() == null ? null : record.declined().figures())
            .with(record.declined() == null ? ResultDetails.NONE : record.declined().details());
    }

    Result found(final ClosingBalances closing) {
        return new Result(command.operation(), ResultCode.OK, sequence, timestamp, false, command.id(), 0, null, null,
            null, null, null, closing, null, null, null, null, null);
    }

    Result found(final Page page) {
        return new Result(command.operation(), ResultCode.OK, sequence, timestamp, false, command.id(), 0, null, null,
            null, null, null, null, page, null, null, null, null);
    }
}
