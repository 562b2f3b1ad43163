package io.suanpan.engine.stream;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Reversed;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.engine.ledger.books.Roles;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Invariants about orders, for a ledger that forgets nothing. It knows neither the ledger nor the model: it follows the postings of each
 * batch, and then its answers.
 *
 * <ul>
 *   <li>No number is done twice, or charges a payer twice for one payee.</li>
 *   <li>Nobody gives back more than a posting gave them, except by a chargeback despite refunds.</li>
 *   <li>Nothing is left of a payment that was reversed, or fully refunded with its fees. Only fees can stay for another capture.</li>
 *   <li>Nothing is left of a cancelled order, and only a fact of the channel moves any of it later.</li>
 * </ul>
 */
public final class OrderAudit implements PostingListener {
    private static final Set<Operation> FACTS = Set.of(Operation.DISPUTE_ORDER, Operation.CLOSE_DISPUTE, Operation.FAIL_REFUND,
        Operation.FAIL_CANCELLATION);

    private final Map<Id128, Leg> legs = new HashMap<>();
    private final Map<Id128, List<Leg>> payments = new HashMap<>();
    private final Map<String, Sale> sales = new HashMap<>();
    /** Original of each refund. */
    private final Map<Id128, Leg> refunded = new HashMap<>();
    private final Set<String> done = new HashSet<>();
    private final Set<Id128> followed = new HashSet<>();
    /** Sequences of the calls that have captured a hold after its end, or paid after a cancellation. */
    private final Set<Long> lateCaptures = new HashSet<>();
    private boolean heedsNumbers;
    private boolean refundsHeedOrders;
    private int undone;

    /** All that has one scope and number. */
    private static final class Sale {
        private final List<Leg> legs = new ArrayList<>();
        private boolean isOfOlderRules;
        private long cancelledAt = Long.MAX_VALUE;
        private long movedAt;
        private long factAt;
        private long paidAt;
    }

    /** Transfer, capture or hold. */
    private static final class Leg {
        private final Posting posting;
        private final Sale sale;
        /** Payment or hold that has allowed it. */
        private final Id128 source;
        /** Amount that was not given back; of a hold, 1 while it is open. */
        private long left;
        /** Sum of its proportional refunds. */
        private long withFees;
        /** Whether a call on its order has made it, or has given some of it back. */
        private boolean isOfCalls;
        private boolean wasDisputed;
        private boolean isTakenTwice;

        Leg(final Posting posting, final Sale sale, final Id128 source) {
            this.posting = posting;
            this.sale = sale;
            this.source = source;
            left = posting.kind() == Operation.HOLD ? 1 : posting.amount();
            isOfCalls = posting.order() != null;
        }

        boolean isHold() {
            return posting.kind() == Operation.HOLD;
        }

        boolean isCharge() {
            return !isHold() && left > 0
                && (posting.order() == null ? posting.id().equals(posting.paymentId()) : posting.order().role() == Roles.SALE);
        }
    }

    /** Notes the rules of the next batch. */
    public void expect(final RulesVersion rules) {
        heedsNumbers = rules.has(RuleChange.NUMBERS_ARE_ORDERS);
        refundsHeedOrders = rules.has(RuleChange.REFUND_HEEDS_ORDER);
    }

    @Override
    public void onPosting(final Posting posting) {
        if (Operations.isConfirmation(posting.kind().number())) {
            return;
        }
        final boolean isNew = !posting.expired() && Payment.isLeg(posting.kind());
        final Leg named = isNew ? null : legs.get(posting.reference());
        if (named != null && named.isHold()) {
            if (named.left == 0 && posting.kind() == Operation.CAPTURE && posting.order() != null) {
                lateCaptures.add(posting.sequence());
                named.sale.factAt = posting.sequence();
                named.sale.cancelledAt = Long.MAX_VALUE;
            }
            named.left = posting.endsHold() ? 0 : named.left;
        } else if (!isNew) {
            giveBack(posting, named == null ? refunded.get(posting.reference()) : named,
                named == null || isFeeAgain(posting, named) ? -posting.amount() : posting.amount());
        }
        if (isNew || posting.kind() == Operation.CAPTURE) {
            add(posting, named);
        }
    }

    /** Checks the answers of a batch. Under older rules it only notes what was done. */
    public void follow(final List<Command> batch, final List<Result> results, final RulesVersion rules) {
        final boolean isChecked = rules.has(RuleChange.LEGS_AND_FEES);
        for (int i = 0; i < batch.size(); i++) {
            final Command command = batch.get(i);
            final Result result = results.get(i);
            if (result.code() != ResultCode.OK || result.details().dryRun() || command.operation().isRead()) {
                continue;
            }
            final boolean isPayment = command.operation() == Operation.PAY || Payment.isLeg(command.operation());
            final String job = job(command);
            if (command.order() != null) {
                allowAgain(command, result);
            }
            require(job == null || done.add(job) || !isChecked || done.contains("old " + job), "twice", command);
            if (!isChecked) {
                done.add(isPayment ? "" : "old " + job); // older rules let attempt 3 of a refund pass without attempt 1
                continue;
            }
            final boolean isFirstOfChain = i == 0 || (batch.get(i - 1).flags() & TransferFlags.LINKED) == 0;
            require(!isPayment || !isFirstOfChain || command.reference().equals(Id128.ZERO) || followed.add(command.reference()),
                "a second attempt after one decline", command);
            if (command.operation() == Operation.CANCEL_ORDER) {
                requireCancelled(command, result);
            } else if (payments.containsKey(command.reference()) && result.reversed() != Reversed.TOMBSTONE) {
                requireUndone(command, result, payments.get(command.reference()));
            }
        }
    }

    /** Number of payments and orders that were found undone. */
    public int cancelled() {
        return undone;
    }

    /** A failure, an expiry or a fact after a cancellation lets a job be done again. Its postings tell whether that charges twice. */
    private void allowAgain(final Command command, final Result result) {
        final String order = name(command.order());
        require(!lateCaptures.remove(result.sequence()) || isTaken(command.operation(), command.flags()), "a late capture", command);
        if (command.operation() == Operation.PAY_ORDER && result.order().attempt() > 1) {
            done.removeIf(job -> job.startsWith(order + " " + Operation.RAISE_ORDER));
            done.remove(done.add(order + " attempt " + result.order().attempt()) && wasOnlyHeld(sale(order), result) ? order : "");
        } else if (command.operation() == Operation.FAIL_REFUND) {
            done.remove(order + " " + Operation.REFUND_ORDER + " " + command.order().stepNumber());
        } else if (command.operation() == Operation.REFUND_ORDER) {
            done.remove(order + " " + Operation.FAIL_REFUND + " " + command.order().stepNumber());
        } else if (command.operation() == Operation.FAIL_CAPTURE || command.operation() == Operation.CAPTURE_ORDER) {
            done.remove(
                order + " " + (command.operation() == Operation.FAIL_CAPTURE ? Operation.CAPTURE_ORDER : Operation.FAIL_CAPTURE) + " "
                    + command.order().stepNumber());
        } else if (command.operation() == Operation.CANCEL_ORDER) {
            done.remove(order + " " + Operation.FAIL_REFUND + " " + command.order().number());
            done.remove(order + " " + Operation.FAIL_CANCELLATION + " ");
        }
        if (FACTS.contains(command.operation()) || isTaken(command.operation(), command.flags())) {
            done.remove(order + " " + Operation.CANCEL_ORDER + " ");
        }
    }

    private static boolean wasOnlyHeld(final Sale sale, final Result before) {
        return sale.legs.stream().filter(leg -> leg.posting.sequence() < before.sequence())
            .allMatch(leg -> leg.isHold() ? leg.left == 0 : leg.posting.amount() == 0);
    }

    private void add(final Posting posting, final Leg hold) {
        final List<Leg> payment = payments.computeIfAbsent(posting.paymentId(), id -> new ArrayList<>());
        final String number = posting.merchantReference();
        final Sale sale = posting.order() != null ? posting.order().role() == Roles.COVER ? new Sale() : sale(name(posting.order().terms()))
            : !payment.isEmpty() ? payment.get(0).sale
            : isDerived(posting.id(), number, ReferenceIds.ENTRY, "transfer", "hold") && !mayLackAttempts(posting) ? sale(" " + number)
            : hold == null ? new Sale() : hold.sale;
        final Leg leg = new Leg(posting, sale, hold == null ? posting.paymentId() : hold.source);
        sale.isOfOlderRules |= !heedsNumbers;
        final boolean namesSale = posting.order() != null || sale.equals(sales.get(" " + number));
        if (posting.order() != null && posting.order().call() == Operation.PAY_ORDER) {
            if (sale.cancelledAt != Long.MAX_VALUE) {
                lateCaptures.add(posting.sequence());
            }
            sale.paidAt = posting.sequence();
            sale.cancelledAt = Long.MAX_VALUE;
        }
        require(!namesSale || sale.isOfOlderRules || !leg.isCharge() || sale.legs.stream().noneMatch(other -> other.isCharge()
            && !other.source.equals(leg.source) && other.posting.debit().accountId() == posting.debit().accountId()
            && other.posting.credit().accountId() == posting.credit().accountId()), "charged twice",
            posting);
        onMoved(sale, posting);
        legs.put(posting.id(), leg);
        payment.add(leg);
        sale.legs.add(leg);
    }

    /** Older rules let a capture take the id of a later attempt to transfer, without the attempts that lead to it. */
    private boolean mayLackAttempts(final Posting posting) {
        final String number = posting.merchantReference();
        return !heedsNumbers && posting.kind() == Operation.CAPTURE && isDerived(posting.id(), number, "transfer")
            && !posting.id().equals(ReferenceIds.id("transfer", number, 1));
    }

    private void giveBack(final Posting posting, final Leg original, final long amount) {
        original.left -= amount;
        original.isOfCalls |= posting.order() != null;
        original.wasDisputed |= amount < 0;
        refunded.put(posting.id(), original);
        final Balances receiver = amount < 0 ? posting.credit() : posting.debit();
        original.isTakenTwice |= isFact(posting);
        require((original.left >= 0 || original.isTakenTwice) && original.left <= original.posting.amount()
            && receiver.accountId() == original.posting.credit().accountId(), "more than was got is given back", posting);
        onMoved(original.sale, posting);
    }

    private static void onMoved(final Sale sale, final Posting posting) {
        sale.factAt = isFact(posting) ? posting.sequence() : sale.factAt;
        sale.cancelledAt = isFact(posting) ? Long.MAX_VALUE : sale.cancelledAt;
        sale.movedAt = posting.amount() == 0 ? sale.movedAt : posting.sequence();
        require(sale.movedAt <= sale.cancelledAt, "money of a cancelled order moves", posting);
    }

    private static boolean isFeeAgain(final Posting posting, final Leg fee) {
        return isFact(posting) && posting.order().role() == Roles.DISPUTE_FEE
            && posting.debit().accountId() == fee.posting.debit().accountId();
    }

    private static boolean isFact(final Posting posting) {
        return posting.order() != null && FACTS.contains(posting.order().call());
    }

    private static boolean isTaken(final Operation call, final int flags) {
        return (call == Operation.CAPTURE_ORDER || call == Operation.PAY_ORDER) && (flags & OrderFrames.BY_CHANNEL) != 0;
    }

    private void requireCancelled(final Command command, final Result result) {
        final Sale sale = sale(name(command.order()));
        if (sale.factAt > result.sequence() || sale.paidAt > result.sequence()) { // of the same batch
            return;
        }
        sale.cancelledAt = result.sequence();
        undone += sale.legs.isEmpty() ? 0 : 1;
        require(sale.movedAt <= sale.cancelledAt && sale.legs.stream().allMatch(leg -> leg.left == 0), "money has stayed moved", command);
    }

    /** From version 4 on, a rule can keep fees at a refund. From version 6 on, those of money that went back without them stay. */
    private void requireUndone(final Command command, final Result result, final List<Leg> payment) {
        final Leg first = payment.get(0);
        final boolean isProportional = command.operation() == Operation.REFUND && (command.flags() & TransferFlags.PROPORTIONAL) != 0;
        first.withFees += isProportional ? result.amount() : 0;
        final boolean keepsFees = (heedsNumbers && !first.posting.rule().isEmpty())
            || (refundsHeedOrders && first.isOfCalls && first.withFees < first.posting.amount());
        final boolean isReversed = command.operation() == Operation.REVERSE && (command.flags() & TransferFlags.LINKED) == 0;
        final boolean isRefunded = isProportional && command.amount() == CommandFrame.ALL && !keepsFees;
        if (isReversed || isRefunded) {
            undone++;
            final boolean sharesFees = first.posting.order() != null && first.posting.kind() == Operation.CAPTURE
                && (first.sale.movedAt > result.sequence() || first.sale.legs.stream().anyMatch(Leg::isCharge));
            require(payment.stream().allMatch(leg -> leg.left == 0 || leg.isTakenTwice || (isRefunded && (leg.isHold() || leg.wasDisputed))
                || (sharesFees && Roles.isFee(leg.posting.order().role()))),
                "a part of the payment is left", command);
        }
    }

    /** Name of the thing that a command does only once; null = it has an id of its own. */
    private static String job(final Command command) {
        final Operation operation = command.operation();
        final String number = command.merchantReference();
        if (command.order() != null) {
            return operation == Operation.FAIL_ORDER ? null
                : name(command.order()) + (operation == Operation.PAY_ORDER ? "" : " " + operation + " " + command.order().stepNumber())
                    + (operation == Operation.CLOSE_DISPUTE ? " " + Math.max(1, command.order().attempt()) : "");
        }
        return isDerived(command.id(), number, ReferenceIds.ENTRY, "transfer") ? " " + number
            : isDerived(command.id(), number, operation.text()) ? " " + number + " " + operation : null;
    }

    private static boolean isDerived(final Id128 id, final String number, final String... forms) {
        return !number.isEmpty() && ReferenceIds.mayBeDerived(id.hi(), id.lo()) && IntStream.rangeClosed(1, 4)
            .anyMatch(attempt -> Stream.of(forms).anyMatch(form -> ReferenceIds.id(form, number, attempt).equals(id)));
    }

    private Sale sale(final String name) {
        return sales.computeIfAbsent(name, any -> new Sale());
    }

    private static String name(final OrderTerms terms) {
        return terms.scope() + " " + terms.number();
    }

    private static void require(final boolean holds, final String otherwise, final Object cause) {
        if (!holds) {
            throw new AssertionError(otherwise + ": " + cause);
        }
    }
}
