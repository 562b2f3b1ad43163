package io.suanpan.engine.stream;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingListener;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Laws of unconfirmed money, for accounts that get their flag by an {@code unconfirm}. It knows neither the ledger nor the model, and
 * reads only postings.
 *
 * <ul>
 *   <li>The changes of an account's postings add up to its unconfirmed balance.</li>
 *   <li>No command but a {@code confirm} leaves an account more confirmed money than it had.</li>
 *   <li>No command but a give-back, a fact or an {@code unconfirm} lowers what is available below 0.</li>
 * </ul>
 */
public final class UnconfirmedAudit implements PostingListener {
    private static final Set<Operation> SPENDING = Set.of(Operation.TRANSFER, Operation.HOLD, Operation.INCREMENT, Operation.CAPTURE);
    private static final Set<OrderEvent.Kind> SPENDING_STEPS = Set.of(OrderEvent.Kind.PAYMENT, OrderEvent.Kind.AUTHORIZATION,
        OrderEvent.Kind.RAISE);

    private final Set<Long> flagged = new HashSet<>();
    private final Map<Long, Balances> latest = new HashMap<>();
    /** Flagged accounts as they were before the current command. */
    private final Map<Long, Balances> before = new HashMap<>();
    private final Set<Long> facts = new HashSet<>();
    private Posting last;

    /** Notes the sequence of a payment that the channel has taken, before its postings are checked. */
    public void onFact(final long sequence) {
        facts.add(sequence);
    }

    @Override
    public void onPosting(final Posting posting) {
        if (last != null && (last.sequence() != posting.sequence() || last.expired())) {
            endCommand();
        }
        last = posting;
        if (posting.kind() == Operation.UNCONFIRM) {
            flagged.add(posting.credit().accountId());
        }
        follow(posting.debit(), posting.debitUnconfirmedChange());
        follow(posting.credit(), posting.creditUnconfirmedChange());
    }

    /** Checks the command of the last posting. */
    public void endCommand() {
        before.forEach((id, was) -> {
            final Balances now = latest.get(id);
            require(confirmed(now).compareTo(confirmed(was)) <= 0 || last.kind() == Operation.CONFIRM,
                "money is confirmed without a confirm");
            final boolean spends = last.order() == null ? SPENDING.contains(last.kind())
                : SPENDING_STEPS.contains(last.order().step()) && !facts.contains(last.sequence());
            require(!spends || available(now).compareTo(available(was).min(BigInteger.ZERO)) >= 0,
                "unconfirmed money is spent");
        });
        before.clear();
    }

    private void follow(final Balances now, final long change) {
        final Balances was = latest.getOrDefault(now.accountId(), new Balances(now.accountId(), 0, 0, 0, 0, 0));
        require(now.unconfirmed() == was.unconfirmed() + change && now.unconfirmed() >= 0, "the changes do not add up");
        if (flagged.contains(now.accountId())) {
            before.putIfAbsent(now.accountId(), was);
        } else {
            require(now.unconfirmed() == 0, "an account without the flag has unconfirmed money");
        }
        latest.put(now.accountId(), now);
    }

    private static BigInteger confirmed(final Balances balances) {
        return BigInteger.valueOf(balances.creditsPosted() - balances.debitsPosted()).subtract(BigInteger.valueOf(balances.unconfirmed()));
    }

    private static BigInteger available(final Balances balances) {
        return confirmed(balances).subtract(BigInteger.valueOf(balances.debitsPending()));
    }

    private void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise + ": " + last);
        }
    }
}
