package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.wire.OrderFrames;
import java.util.function.Supplier;

/** Search for an amount that a declined call could have had. Fees make it differ from what the declining account allows. */
final class AmountSearch {
    private final Call call;
    private final PostingPlan plan;
    private final Evaluation evaluation;
    private final Supplier<ResultCode> rules;

    /** The rules evaluate the call, and fill the plan. */
    AmountSearch(final Call call, final PostingPlan plan, final Evaluation evaluation, final Supplier<ResultCode> rules) {
        this.call = call;
        this.plan = plan;
        this.evaluation = evaluation;
        this.rules = rules;
    }

    /**
     * Replaces the figure of an account by an amount that is accepted, while the next higher one is not; 0 if there is none. That figure is
     * usually the answer, so the bisection tries it first.
     */
    void correct(final ResultCode decline) {
        final OrderStep step = call.step;
        final boolean isByAccount = decline == ResultCode.EXCEEDS_CREDITS || decline == ResultCode.EXCEEDS_DEBITS
            || decline == ResultCode.EXCEEDS_VELOCITY_AMOUNT;
        if (!isByAccount || step.amount == 0 || step.isOutcome() || step.kind == OrderEvent.Kind.CANCELLATION
            || call.has(OrderFrames.HAS_PARTIES)) {
            return;
        }
        final long asked = step.asked;
        final long amount = step.amount;
        final long limit = evaluation.limit;
        final long guess = evaluation.available;
        long accepted = 0;
        for (long declined = amount; declined - accepted > 1;) {
            final long next = guess > accepted && guess < declined ? guess
                : guess == accepted ? guess + 1 : accepted + (declined - accepted) / 2;
            if (isAccepted(next)) {
                accepted = next;
            } else {
                declined = next;
            }
        }
        call.ask(amount);
        step.asked = asked;
        evaluation.declined(decline, amount, accepted, limit);
    }

    private boolean isAccepted(final long amount) {
        plan.clear();
        call.ask(amount);
        return rules.get() == ResultCode.OK;
    }
}
