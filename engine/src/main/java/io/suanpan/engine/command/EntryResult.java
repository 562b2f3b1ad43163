package io.suanpan.engine.command;

import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Result of an {@link Entry}.
 *
 * @param code      result of the whole payment
 * @param brokenLeg number of the leg that failed, from 1; 0 = none
 * @param legs      result of each leg
 * @deprecated use {@link PaymentResult}
 */
@Deprecated
public record EntryResult(ResultCode code, int brokenLeg, List<Result> legs) {
    /** See {@link PaymentResult#of}. */
    public static EntryResult of(final List<Result> legs) {
        final PaymentResult result = PaymentResult.of(legs);
        return new EntryResult(result.code(), result.brokenLeg(), result.legs());
    }

    /** See {@link PaymentResult#code(int, IntUnaryOperator)}. */
    public static ResultCode code(final int legs, final IntUnaryOperator codes) {
        return PaymentResult.code(legs, codes);
    }

    /** See {@link PaymentResult#brokenLeg(int, IntUnaryOperator)}. */
    public static int brokenLeg(final int legs, final IntUnaryOperator codes) {
        return PaymentResult.brokenLeg(legs, codes);
    }
}
