package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.rules.Lookahead;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies linked chains: commands that succeed or fail together.
 *
 * <p>The ledger looks through a chain before it applies it. If all commands were done before, it replays all results.
 * If only some were done before, it judges no new command, and a known command breaks the chain. Otherwise it
 * applies the commands one after the other, and undoes them if one fails.
 */
final class Chains {
    private enum Past {
        /** No command of the chain was done before. */
        NONE,
        /** All commands were done before, with the same content. A read at the end does not count. */
        WHOLE,
        /** Some commands were done before. */
        PART
    }

    private static final int REFERENCE = Operation.REFERENCE.number();

    private final Books books;
    private final Lookahead lookahead;
    private final Judge judge;
    private final RowMemory rows;

    Chains(final Books books, final Lookahead lookahead, final Judge judge, final RowMemory rows) {
        this.books = books;
        this.lookahead = lookahead;
        this.judge = judge;
        this.rows = rows;
    }

    /** Applies the chain that starts at a command. Returns the index after its last command. */
    int apply(final FrameWindow commands, final FrameWindow results, final int first) {
        final UnsafeBuffer buffer = commands.buffer();
        int last = first;
        while (isLinked(buffer, commands.offset(last)) && !endsCommands(commands, last)) {
            last++;
        }
        final boolean open = isLinked(buffer, commands.offset(last));
        judge.expire(CommandFrame.timestamp(buffer, commands.offset(first)));
        switch (open ? Past.NONE : past(commands, first, last)) {
            case NONE -> applyNew(commands, results, first, last, open);
            case WHOLE -> replay(commands, results, first, last);
            case PART -> breakAt(commands, results, first, last, known(commands, first, last));
        }
        return last + 1;
    }

    private Past past(final FrameWindow commands, final int first, final int last) {
        final UnsafeBuffer buffer = commands.buffer();
        boolean any = false;
        boolean all = true;
        for (int i = first; i <= last; i++) {
            final int offset = commands.offset(i);
            if (i == last && isRead(buffer, offset)) {
                break;
            }
            final boolean exists = judge.known(buffer, offset) == ResultCode.EXISTS;
            any |= exists;
            all &= exists;
        }
        return !any ? Past.NONE : all ? Past.WHOLE : Past.PART;
    }

    /** The first command that exists with another amount, because its answer names both, or else the first whose id is known. */
    private int known(final FrameWindow commands, final int first, final int last) {
        int known = last + 1;
        for (int i = first; i <= last; i++) {
            final ResultCode code = judge.known(commands.buffer(), commands.offset(i));
            if (code == ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT && books.rules().has(RuleChange.CHAIN_FAILS_AT_OTHER_AMOUNT)) {
                return i;
            }
            known = code == null ? known : Math.min(known, i);
        }
        return known;
    }

    private void replay(final FrameWindow commands, final FrameWindow results, final int first, final int last) {
        final UnsafeBuffer buffer = commands.buffer();
        for (int i = first; i <= last; i++) {
            if (isRead(buffer, commands.offset(i))) {
                judge.expire(CommandFrame.timestamp(buffer, commands.offset(i)));
            }
            execute(commands, results, i);
        }
        judge.expire(CommandFrame.timestamp(buffer, commands.offset(last)));
    }

    private void applyNew(
        final FrameWindow commands, final FrameWindow results, final int first, final int last, final boolean open) {
        final UnsafeBuffer buffer = commands.buffer();
        final long firstRow = rows.next();
        books.begin();
        for (int i = first; i <= last; i++) {
            final int offset = commands.offset(i);
            judge.expire(CommandFrame.timestamp(buffer, offset));
            final ResultCode code = open && i == last
                ? ResultCode.LINKED_EVENT_CHAIN_OPEN : execute(commands, results, i);
            if (code != ResultCode.OK) {
                books.rollback();
                rows.giveBack(firstRow);
                if (code.isTransient()) {
                    judge.burn(buffer, offset, code);
                } else if (code == ResultCode.EXISTS && books.rules().has(RuleChange.UNDONE_DOES_NOT_EXIST)
                    && isFirstUseIn(commands, first, results, i)) {
                    decline(commands, results, i, ResultCode.EXISTS_WITH_DIFFERENT_FLAGS);
                }
                fail(commands, results, first, last, i, open);
                return;
            }
        }
        books.commit();
    }

    private void breakAt(
        final FrameWindow commands, final FrameWindow results, final int first, final int last, final int breaker) {
        execute(commands, results, breaker);
        fail(commands, results, first, last, breaker, false);
    }

    /** Writes the results of a failed chain, except that of the command which failed. */
    private void fail(
        final FrameWindow commands, final FrameWindow results, final int first, final int last, final int breaker,
        final boolean open) {
        final UnsafeBuffer buffer = commands.buffer();
        for (int i = first; i <= last; i++) {
            if (open && i == last) {
                decline(commands, results, i, ResultCode.LINKED_EVENT_CHAIN_OPEN);
            } else if (i != breaker) {
                decline(commands, results, i, ResultCode.LINKED_EVENT_FAILED);
            }
        }
        judge.expire(CommandFrame.timestamp(buffer, commands.offset(last)));
    }

    private ResultCode execute(final FrameWindow commands, final FrameWindow results, final int index) {
        lookahead.at(index);
        return judge.execute(commands.buffer(), commands.offset(index), results.buffer(), results.offset(index));
    }

    private void decline(
        final FrameWindow commands, final FrameWindow results, final int index, final ResultCode code) {
        judge.decline(commands.buffer(), commands.offset(index), results.buffer(), results.offset(index), code);
    }

    /** Whether a repeated command was first applied in its own chain. Its result has the sequence of that first use. */
    private static boolean isFirstUseIn(final FrameWindow commands, final int first, final FrameWindow results, final int repeated) {
        return ResultFrame.sequence(results.buffer(), results.offset(repeated))
            >= CommandFrame.sequence(commands.buffer(), commands.offset(first));
    }

    private static boolean isLinked(final UnsafeBuffer buffer, final int offset) {
        return (CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) != 0;
    }

    /** Whether a command is the last of its batch, apart from references. */
    private static boolean endsCommands(final FrameWindow commands, final int index) {
        final UnsafeBuffer buffer = commands.buffer();
        return (CommandFrame.control(buffer, commands.offset(index)) & CommandFrame.END_OF_BATCH) != 0
            || CommandFrame.operation(buffer, commands.offset(index + 1)) == REFERENCE;
    }

    private static boolean isRead(final UnsafeBuffer buffer, final int offset) {
        return Operation.isRead(CommandFrame.operation(buffer, offset));
    }
}
