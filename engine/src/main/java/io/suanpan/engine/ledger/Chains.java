package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.cache.Lookahead;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies linked chains, whose commands succeed or fail together, and dry runs, whose commands are all undone.
 *
 * <p>The ledger looks through a chain before it applies it. If all commands were done before, it replays all results.
 * If only some were done before, it evaluates no new command, and a known command breaks the chain. Otherwise it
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

    private static final int HOLD = Operation.HOLD.number();
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int REFERENCE = Operation.REFERENCE.number();

    private final Books books;
    private final Lookahead lookahead;
    private final Dispatcher dispatcher;
    private final RowMemory rows;

    Chains(final Books books, final Lookahead lookahead, final Dispatcher dispatcher, final RowMemory rows) {
        this.books = books;
        this.lookahead = lookahead;
        this.dispatcher = dispatcher;
        this.rows = rows;
    }

    /** Applies the chain or the dry run that starts at a command. Returns the index after its last command. */
    int apply(final FrameWindow commands, final FrameWindow results, final int first) {
        final int last = last(commands, first);
        if (isDry(commands, first, last)) {
            return tryOut(commands, results, first);
        }
        applyChain(commands, results, first, last, isLinked(commands.buffer(), commands.offset(last)));
        return last + 1;
    }

    /** Applies dry chains and commands as long as they follow each other, and then undoes them all. */
    private int tryOut(final FrameWindow commands, final FrameWindow results, final int start) {
        final UnsafeBuffer buffer = commands.buffer();
        dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(start)));
        books.begin();
        int first = start;
        do {
            final int last = last(commands, first);
            // Commands of the node cannot be undone, so they cannot end a dry chain.
            final boolean open = isLinked(buffer, commands.offset(last))
                || Operation.ofNumber(CommandFrame.operation(buffer, commands.offset(last))).isOfNodes();
            if (last > first || open) {
                applyChain(commands, results, first, last, open);
            } else {
                lookahead.at(first);
                dispatcher.applyAlone(buffer, commands.offset(first), results.buffer(), results.offset(first));
            }
            first = last + 1;
        } while (!endsCommands(commands, first - 1) && isDry(commands, first, last(commands, first)));
        books.rollback();
        for (int i = start; i < first; i++) {
            ResultFrame.mark(results.buffer(), results.offset(i), ResultFrame.DRY_RUN);
        }
        dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(first - 1)));
        return first;
    }

    private void applyChain(final FrameWindow commands, final FrameWindow results, final int first, final int last, final boolean open) {
        final UnsafeBuffer buffer = commands.buffer();
        dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(first)));
        switch (open ? Past.NONE : past(commands, first, last)) {
            case NONE -> applyNew(commands, results, first, last, open);
            case WHOLE -> replay(commands, results, first, last);
            case PART -> breakAt(commands, results, first, last, known(commands, first, last));
        }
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
            final boolean exists = dispatcher.known(buffer, offset) == ResultCode.EXISTS;
            any |= exists;
            all &= exists;
        }
        return !any ? Past.NONE : all ? Past.WHOLE : Past.PART;
    }

    /** The first command that exists with another amount, because its answer names both, or else the first whose id is known. */
    private int known(final FrameWindow commands, final int first, final int last) {
        int known = last + 1;
        for (int i = first; i <= last; i++) {
            final ResultCode code = dispatcher.known(commands.buffer(), commands.offset(i));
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
                dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(i)));
            }
            execute(commands, results, i);
        }
        dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(last)));
    }

    private void applyNew(
        final FrameWindow commands, final FrameWindow results, final int first, final int last, final boolean open) {
        final UnsafeBuffer buffer = commands.buffer();
        final long firstRow = rows.next();
        books.begin();
        books.unconfirmed.chain(true);
        for (int i = first; i <= last; i++) {
            final int offset = commands.offset(i);
            dispatcher.expire(CommandFrame.timestamp(buffer, offset));
            final ResultCode code = open && i == last
                ? ResultCode.LINKED_EVENT_CHAIN_OPEN : execute(commands, results, i);
            if (code != ResultCode.OK) {
                books.unconfirmed.chain(false);
                books.rollback();
                rows.giveBack(firstRow);
                fail(commands, results, first, last, onBroken(commands, results, first, open ? last - 1 : last, i, code), open);
                return;
            }
        }
        books.unconfirmed.chain(false);
        books.commit();
        dispatcher.onDone(buffer, commands.offset(last));
    }

    /** Uses up ids after a chain was undone, and completes the result of the command that has broken it. Returns the index of that. */
    private int onBroken(
        final FrameWindow commands, final FrameWindow results, final int first, final int last, final int breaker, final ResultCode code) {
        final UnsafeBuffer buffer = commands.buffer();
        int firstLeg = first;
        int legs = legs(commands, first, last);
        while (firstLeg + legs <= breaker) {
            firstLeg += legs;
            legs = legs(commands, firstLeg, last);
        }
        dispatcher.onDeclined(buffer, commands.offset(firstLeg), commands.offset(breaker), legs == 1 ? 0 : breaker - firstLeg + 1, code);
        if (Operations.isOnOrder(CommandFrame.operation(buffer, commands.offset(breaker)))) { // it has no id, and no rows
            return breaker;
        }
        if (code == ResultCode.EXISTS && books.rules().has(RuleChange.UNDONE_DOES_NOT_EXIST)
            && isFirstUseIn(commands, first, results, breaker)) {
            decline(commands, results, breaker, ResultCode.EXISTS_WITH_DIFFERENT_FLAGS);
        } else if (code == ResultCode.EXISTS) { // its rows were given back
            ResultFrame.legs(results.buffer(), results.offset(breaker), 0);
        }
        if (code != ResultCode.ID_ALREADY_FAILED || breaker > firstLeg || dispatcher.declinedLeg() < 2 || dispatcher.declinedLeg() > legs) {
            return breaker;
        }
        final int declined = firstLeg + dispatcher.declinedLeg() - 1; // a retry fails where the first request did
        dispatcher.declineAgain(buffer, commands.offset(declined), results.buffer(), results.offset(declined));
        return declined;
    }

    /** Number of commands from one on that are the legs of one payment; 1 under rules that know only chains. */
    private int legs(final FrameWindow commands, final int first, final int last) {
        final UnsafeBuffer buffer = commands.buffer();
        final long idLo = CommandFrame.idLo(buffer, commands.offset(first));
        final long idHi = CommandFrame.idHi(buffer, commands.offset(first));
        int legs = 0;
        while (books.rules().has(RuleChange.LEGS_AND_FEES) && first + legs <= last && legs < Payment.MAX_LEGS) {
            final int offset = commands.offset(first + legs);
            final int operation = CommandFrame.operation(buffer, offset);
            if ((operation != TRANSFER && operation != HOLD) || CommandFrame.idLo(buffer, offset) != LegIds.legLo(idHi, idLo, legs + 1)
                || CommandFrame.idHi(buffer, offset) != LegIds.legHi(idHi, idLo, legs + 1)) {
                break;
            }
            legs++;
        }
        return Math.max(1, legs);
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
        dispatcher.expire(CommandFrame.timestamp(buffer, commands.offset(last)));
    }

    private ResultCode execute(final FrameWindow commands, final FrameWindow results, final int index) {
        lookahead.at(index);
        return dispatcher.execute(commands.buffer(), commands.offset(index), results.buffer(), results.offset(index));
    }

    private void decline(
        final FrameWindow commands, final FrameWindow results, final int index, final ResultCode code) {
        dispatcher.decline(commands.buffer(), commands.offset(index), results.buffer(), results.offset(index), code);
    }

    /** Returns true if a repeated command was first applied in its own chain. Its result has the sequence of that first use. */
    private static boolean isFirstUseIn(final FrameWindow commands, final int first, final FrameWindow results, final int repeated) {
        return ResultFrame.sequence(results.buffer(), results.offset(repeated))
            >= CommandFrame.sequence(commands.buffer(), commands.offset(first));
    }

    /** Last command of the chain that starts at a command. */
    private static int last(final FrameWindow commands, final int first) {
        int last = first;
        while (isLinked(commands.buffer(), commands.offset(last)) && !endsCommands(commands, last)) {
            last++;
        }
        return last;
    }

    private static boolean isDry(final FrameWindow commands, final int first, final int last) {
        int flags = 0;
        for (int i = first; i <= last; i++) {
            flags |= CommandFrame.flags(commands.buffer(), commands.offset(i));
        }
        return (flags & TransferFlags.DRY_RUN) != 0;
    }

    private static boolean isLinked(final UnsafeBuffer buffer, final int offset) {
        return (CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) != 0;
    }

    /** Returns true if a command is the last of its batch, apart from references. */
    private static boolean endsCommands(final FrameWindow commands, final int index) {
        final UnsafeBuffer buffer = commands.buffer();
        return (CommandFrame.control(buffer, commands.offset(index)) & CommandFrame.END_OF_BATCH) != 0
            || CommandFrame.operation(buffer, commands.offset(index + 1)) == REFERENCE;
    }

    private static boolean isRead(final UnsafeBuffer buffer, final int offset) {
        return Operation.isRead(CommandFrame.operation(buffer, offset));
    }
}
