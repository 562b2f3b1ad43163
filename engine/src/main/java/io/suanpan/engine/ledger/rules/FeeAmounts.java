package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.wire.FeeLines;

/** Calculates the fees of a rule for one amount. Fees count from 1; 0 is the amount itself. */
public final class FeeAmounts {
    private final FeeRules rules;
    private final long[] amounts = new long[Fee.MAX_FEES + 1];
    /** Part of each amount that no fee has taken yet. */
    private final long[] left = new long[Fee.MAX_FEES + 1];
    private final long[] receivers = new long[Fee.MAX_FEES + 1];
    private final long[] payers = new long[Fee.MAX_FEES + 1];
    private final int[] codes = new int[Fee.MAX_FEES + 1];
    private final int[] bases = new int[Fee.MAX_FEES + 1];
    private final long[] options = new long[Fee.MAX_FEES + 1];
    private final long[] covers = new long[Fee.MAX_FEES + 1];

    public FeeAmounts(final FeeRules rules) {
        this.rules = rules;
    }

    /** Returns true if a rule has no fixed part, minimum, maximum or band. */
    public static boolean hasOnlyRates(final FeeRules rules, final int rule) {
        final long[] words = rules.words;
        long others = 0;
        for (int line = 0; line < rules.lines(rule); line++) {
            final int at = rules.lineAt(rule, line);
            others |= words[at + FeeLines.FROM] | words[at + FeeLines.FIXED] | words[at + FeeLines.MIN] | words[at + FeeLines.MAX];
        }
        return others == 0;
    }

    /** Number of fees of a rule. */
    int count(final int rule) {
        int fees = 0;
        for (int line = 0; line < rules.lines(rule); line++) {
            fees += rules.words[rules.lineAt(rule, line) + FeeLines.FROM] == 0 ? 1 : 0;
        }
        return fees;
    }

    /** Calculates all fees for an amount that an account has received from a payer. Returns their number. */
    public int calculate(final int rule, final long amount, final long payer, final long receiver) {
        final long[] words = rules.words;
        amounts[0] = amount;
        left[0] = amount;
        receivers[0] = receiver;
        final int end = rules.lineAt(rule, rules.lines(rule));
        int at = rules.lineAt(rule, 0);
        int fee = 1;
        for (; at < end; fee++) {
            final int of = (int) FeeLines.of(words[at + FeeLines.RATE_OF]);
            final long terms = words[at + FeeLines.TERMS];
            bases[fee] = of;
            options[fee] = words[at + FeeLines.RATE_OF] | (options[of] & FeeLines.KEPT);
            covers[fee] = words[at + FeeLines.COVER];
            payers[fee] = isOnTop(fee) ? payer : receivers[of];
            receivers[fee] = words[at + FeeLines.ACCOUNT];
            codes[fee] = FeeLines.code(terms);
            int band = at;
            for (at += FeeRules.ROW; at < end && words[at + FeeLines.FROM] != 0; at += FeeRules.ROW) {
                band = words[at + FeeLines.FROM] <= amounts[of] ? at : band;
            }
            final long price = price(words, band, amounts[of], Rounding.ofNumber(FeeLines.rounding(terms)));
            amounts[fee] = !isOnTop(fee) ? Math.min(left[of], price) : amount == 0 ? 0 : price;
            left[of] -= isOnTop(fee) ? 0 : amounts[fee];
            left[fee] = amounts[fee];
        }
        return fee - 1;
    }

    /** Fee of which another is a share; 0 = of the amount. */
    public int base(final int fee) {
        return bases[fee];
    }

    public boolean isOnTop(final int fee) {
        return (options[fee] & FeeLines.ON_TOP) != 0;
    }

    public boolean isKept(final int fee) {
        return (options[fee] & FeeLines.KEPT) != 0;
    }

    /** Account that covers what the receiver lacks; 0 = none. */
    public long cover(final int fee) {
        return covers[fee];
    }

    public long amount(final int fee) {
        return amounts[fee];
    }

    long payer(final int fee) {
        return payers[fee];
    }

    public long receiver(final int fee) {
        return receivers[fee];
    }

    public int code(final int fee) {
        return codes[fee];
    }

    /** ⌊amount × part ÷ whole⌋ without an overflow; all of the amount if the part is the whole. The part is at most the whole. */
    public static long proportion(final long amount, final long part, final long whole) {
        if (part == whole) {
            return amount;
        }
        long rest = Math.multiplyHigh(amount, part);
        final long low = amount * part;
        if (rest == 0 && low >= 0) {
            return low / whole;
        }
        long quotient = 0;
        for (int bit = Long.SIZE - 1; bit >= 0; bit--) { // long division; the rest stays below the whole, so twice of it fits
            rest = rest << 1 | (low >>> bit & 1);
            quotient <<= 1;
            if (Long.compareUnsigned(rest, whole) >= 0) {
                rest -= whole;
                quotient++;
            }
        }
        return quotient;
    }

    /** A rate is at most 100 %, so its part is at most the base. Only the sum with the fixed part can pass 2^63-1. */
    private static long price(final long[] words, final int at, final long base, final Rounding rounding) {
        final long rate = (int) words[at + FeeLines.RATE_OF];
        final long millionths = base % Fee.WHOLE_PPM * rate;
        final long units = base / Fee.WHOLE_PPM * rate + millionths / Fee.WHOLE_PPM;
        final long twiceTheRest = 2 * (millionths % Fee.WHOLE_PPM);
        final boolean isUp = switch (rounding) {
            case HALF_UP -> twiceTheRest >= Fee.WHOLE_PPM;
            case HALF_EVEN -> twiceTheRest + (units & 1) > Fee.WHOLE_PPM;
            case DOWN -> false;
            case UP -> twiceTheRest > 0;
        };
        final long sum = words[at + FeeLines.FIXED] + units + (isUp ? 1 : 0);
        final long fee = Math.max(words[at + FeeLines.MIN], sum < 0 ? Long.MAX_VALUE : sum);
        return words[at + FeeLines.MAX] == 0 ? fee : Math.min(fee, words[at + FeeLines.MAX]);
    }
}
