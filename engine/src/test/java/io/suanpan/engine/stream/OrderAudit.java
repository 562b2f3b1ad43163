package io.suanpan.engine.stream;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingListener;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Invariants about orders, for a ledger that forgets nothing. It knows neither the ledger nor the model: it follows the postings of each
 * batch, and then its answers. Each order number is paid at most once. A payment that was reversed, or fully refunded with its fees,
 * has left every account as it was.
 */
public final class OrderAudit implements PostingListener {
    private static final int MOST_LEGS = 16;

    private final Map<Id128, Id128> paymentOfLeg = new HashMap<>();
    /** For each payment: what it has posted and what it holds, by account. Debits count negative; holds have negative accounts. */
    private final Map<Id128, Map<Long, Long>> effects = new HashMap<>();
    private final Map<Long, Balances> balances = new HashMap<>();
    private final Set<String> done = new HashSet<>();
    private final Set<Id128> followed = new HashSet<>();
    private int cancelled;

    /** Notes the ids of a batch before it is applied. */
    public void expect(final List<Command> batch) {
        for (final Command command : batch) {
            for (int leg = 1; leg <= MOST_LEGS; leg++) {
                paymentOfLeg.putIfAbsent(LegIds.leg(command.id(), leg), command.id());
            }
        }
    }

    @Override
    public void onPosting(final Posting posting) {
        final Balances before = balances.getOrDefault(posting.debit().accountId(), new Balances(0, 0, 0, 0, 0, 0));
        final boolean isNew = !posting.expired() && Payment.isLeg(posting.kind());
        final long posted = posting.debit().debitsPosted() - before.debitsPosted();
        add(isNew || posting.kind() == Operation.CAPTURE ? posting.id() : posting.reference(), posting, 1, posted);
        add(isNew ? posting.id() : posting.reference(), posting, -1, posting.debit().debitsPending() - before.debitsPending());
        balances.put(posting.debit().accountId(), posting.debit());
        balances.put(posting.credit().accountId(), posting.credit());
    }

    /** Checks the answers of a batch. Under older rules it only notes what was done. */
    public void follow(final List<Command> batch, final List<Result> results, final RulesVersion rules) {
        final boolean isChecked = rules.has(RuleChange.ORDERS);
        for (int i = 0; i < batch.size(); i++) {
            final Command command = batch.get(i);
            final Result result = results.get(i);
            if (result.code() != ResultCode.OK || result.details().dryRun()) {
                continue;
            }
            final boolean isPayment = command.operation() == Operation.PAY || Payment.isLeg(command.operation());
            final String order = (isPayment ? "payment" : command.operation().text()) + " " + command.merchantReference();
            require(command.merchantReference().isEmpty() || done.add(order) || !isChecked || done.contains("old " + order),
                "twice: " + order);
            if (!isChecked) {
                done.add(isPayment ? "" : "old " + order); // older rules let attempt 3 of a refund pass without attempt 1
                continue;
            }
            final boolean isFirstOfChain = i == 0 || (batch.get(i - 1).flags() & TransferFlags.LINKED) == 0;
            require(!isPayment || !isFirstOfChain || command.reference().equals(Id128.ZERO) || followed.add(command.reference()),
                "two attempts after " + command.reference());
            requireUndone(command, result);
        }
    }

    /** Number of payments that were found undone. */
    public int cancelled() {
        return cancelled;
    }

    private void requireUndone(final Command command, final Result result) {
        final boolean isReversed = command.operation() == Operation.REVERSE && (command.flags() & TransferFlags.LINKED) == 0;
        final boolean isRefunded = (command.flags() & TransferFlags.PROPORTIONAL) != 0 && command.amount() == CommandFrame.ALL;
        if ((isReversed || isRefunded) && effects.containsKey(command.reference()) && result.reversed() != Reversed.TOMBSTONE) {
            cancelled++;
            effects.get(command.reference()).forEach((account, sum) -> require(sum == 0 || (isRefunded && account < 0),
                "account " + account + " keeps " + sum + " of " + command.reference()));
        }
    }

    private void add(final Id128 leg, final Posting posting, final int sign, final long amount) {
        final Map<Long, Long> effect = effects.computeIfAbsent(paymentOfLeg.get(leg), payment -> new HashMap<>());
        effect.merge(sign * posting.debit().accountId(), -amount, Long::sum);
        effect.merge(sign * posting.credit().accountId(), amount, Long::sum);
    }

    private static void require(final boolean holds, final String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
