package io.suanpan.backoffice.restore;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import java.util.function.Function;

/** Declines the attempts of calls on orders again, also if the files lack their cause. For one call. */
final class LostDeclines {
    private final Ledger ledger;
    private final Function<Command, Result> books;

    /** Whether a hold has expired right after a dry run, so that the call was done after all. */
    private boolean hasMoved;

    /** Uses books that apply a command at the time of the decline. */
    LostDeclines(final Ledger ledger, final Function<Command, Result> books) {
        this.ledger = ledger;
        this.books = books;
    }

    /** Declines the attempts of a call that are open, up to a last one. Returns false if one of them has moved money, or could. */
    boolean declineUpTo(final Command call, final int last) {
        int first = last; // an earlier attempt can have been made, and have expired or failed
        while (first > 1 && books.apply(dry(attempt(call, first))).code() == ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED) {
            first--;
        }
        boolean isDeclined = true;
        for (int number = Math.max(1, first); number <= last && isDeclined; number++) {
            final Command attempt = attempt(call, number);
            isDeclined = decline(attempt)
                || (call.operation() == Operation.PAY_ORDER ? declinePayment(attempt) : declineStep(attempt));
        }
        return isDeclined && !hasMoved;
    }

    /** Sends a call only if it is declined as the books are. */
    private boolean decline(final Command call) {
        final Result dry = books.apply(dry(call));
        if (!dry.replayed() && dry.code().isTransient()) {
            hasMoved |= !books.apply(call).code().isTransient();
        }
        return dry.replayed() || dry.code().isTransient() || dry.code() == ResultCode.ATTEMPT_REPLACED;
    }

    private boolean declinePayment(final Command call) {
        final OrderTerms terms = call.order();
        final long payee = terms.payees().isEmpty() ? call.creditAccountId() : terms.payees().get(0).account();
        final AccountWalk accounts = new AccountWalk(ledger);
        long nobody = Long.MAX_VALUE;
        while (accounts.find(nobody) || nobody == payee) {
            nobody--;
        }
        final OrderCall payment = OrderCall.pay(terms.number(), nobody, payee, call.amount()).attempt(terms.attempt());
        return decline((terms.scope().isEmpty() ? payment : payment.scope(terms.scope())).build());
    }

    /** The payer of a step is frozen for a moment, which stops a refund or a raise. */
    private boolean declineStep(final Command call) {
        final boolean isRaise = call.operation() == Operation.RAISE_ORDER;
        final Command ofAll = call.toBuilder().amount(isRaise ? Math.max(1, call.amount()) : CommandFrame.ALL).build();
        final OrderRecord order = books.apply(dry(ofAll)).order();
        final long account = call.debitAccountId() != 0 || order == null ? call.debitAccountId() : order.payer();
        final int side = isRaise ? AccountFlags.DEBIT_FROZEN : AccountFlags.CREDIT_FROZEN;
        final AccountWalk payer = new AccountWalk(ledger);
        if (order == null || !payer.find(account) || (payer.flags() & side) != 0) {
            return decline(ofAll);
        }
        final boolean isDeclined = change(Operation.FREEZE, account, side) && (decline(call) || decline(ofAll));
        return change(Operation.UNFREEZE, account, side) && isDeclined;
    }

    private boolean change(final Operation operation, final long account, final int side) {
        return books.apply(Command.of(operation).id(account).flags(side).build()).code() == ResultCode.OK;
    }

    private static Command attempt(final Command call, final int number) {
        final OrderTerms terms = call.order();
        return call.toBuilder().order(new OrderTerms(terms.scope(), terms.number(), terms.stepNumber(), number, terms.payers(),
            terms.payees(), terms.fee(), terms.metadata(), terms.stepPayee(), terms.channel())).build();
    }

    private static Command dry(final Command call) {
        return call.toBuilder().flags(call.flags() | TransferFlags.DRY_RUN).build();
    }
}
