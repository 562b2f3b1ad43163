package io.suanpan.benchmarks.plan;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.report.CallCosts;
import io.suanpan.benchmarks.report.Report;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Carries the CPU times of a run over to another mix. The run's own mix sets the level, because a mix costs more than its kinds do alone.
 * The costs of the kinds give only the ratio between two mixes. A kind without a measured cost counts as a payment.
 *
 * @param run    run whose times are carried over
 * @param priced run that has the costs of the kinds
 */
record Prices(Report run, Report priced) {
    /** Takes the costs from the run itself. */
    Prices(final Report run) {
        this(run, run);
    }

    /** Time of a stage for a new order of a wish, with its share of all other calls, in mean calls of the run. */
    double factor(final Wish wish, final String stage) {
        return factor(wish, kind -> stages(kind).getOrDefault(stage, 0.0));
    }

    /** The same for all stages together. */
    double factor(final Wish wish) {
        return factor(wish, this::ns);
    }

    /** Kinds of a mix that count as payments, although they are none. */
    List<CallKind> unpriced(final Mix mix) {
        return mix.equals(measured()) ? List.of()
            : mix.weights().keySet().stream().filter(kind -> kind != CallKind.PAY && !has(kind)).toList();
    }

    /** Whether the cost of a kind was measured. */
    boolean has(final CallKind kind) {
        return !CallCosts.stages(priced, kind).isEmpty();
    }

    /** CPU time of all stages for a call alone. */
    double ns(final CallKind kind) {
        return stages(kind).values().stream().mapToDouble(Double::doubleValue).sum();
    }

    private double factor(final Wish wish, final ToDoubleFunction<CallKind> cost) {
        final double measured = measured().mean(cost);
        return wish.callsAnOrder() * (measured > 0 ? wish.mix().mean(cost) / measured : 1);
    }

    /** The calls of a report that names no mix count as payments. */
    private Mix measured() {
        return run.text(Report.MIX).isEmpty() ? Mix.of(CallKind.PAY) : Mix.parse(run.text(Report.MIX));
    }

    private Map<String, Double> stages(final CallKind kind) {
        return CallCosts.stages(priced, has(kind) ? kind : CallKind.PAY);
    }
}
