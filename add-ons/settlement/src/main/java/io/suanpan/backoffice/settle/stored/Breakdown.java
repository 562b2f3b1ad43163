package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Command;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Figures that explain one payout, as notes on the {@link NoteAccount}. No payout depends on them. The usual payout takes one note, because
 * zeros at the end are left out.
 *
 * <pre>{@code
 * hi = 0x5E7721 (24 bits) | epoch day (24) | 8 (4) | part (11) | bit 62 of the account
 * lo = binary 10 | bits 0 to 61 of the account
 * }</pre>
 *
 * @param lines    those lines of the statement that do not follow from the payout's records
 * @param withheld part of the money carried forward that claims keep
 * @param claims   the largest of those
 */
public record Breakdown(Map<Line, Long> lines, long withheld, List<Claim> claims) {
    private static final long PREFIX = 0x5E7721;
    private static final int MOST_CLAIMS = 20;
    /** Ledgers store this order. */
    private static final List<Line> STORED = List.of(Line.PAYMENTS, Line.REFUNDS, Line.FEES, Line.CHARGEBACKS, Line.OTHER,
        Line.PAYOUTS_RETURNED, Line.HOLDS);

    /** Notes for all lines of a statement, in their order. */
    public static List<Command> notes(final Plan plan, final PayoutNumber number, final long[] lines, final long withheld,
        final List<Claim> claims) {
        final long[] numbers = LongStream.concat(
            LongStream.concat(STORED.stream().mapToLong(line -> lines[line.ordinal()]), LongStream.of(withheld)),
            NoteAccount.encode(claims.stream().sorted(Comparator.comparingLong(claim -> -claim.amount())).limit(MOST_CLAIMS).toList()))
            .toArray();
        int length = numbers.length;
        while (claims.isEmpty() && length > 0 && numbers[length - 1] == 0) {
            length--;
        }
        return NoteAccount.notes(plan, part -> id(number, part), Arrays.copyOf(numbers, length));
    }

    /** Null = the payout has none, because an earlier release has made it. */
    static Breakdown read(final Records books, final long control, final PayoutNumber number) {
        final long[] numbers = NoteAccount.numbers(books, control, part -> id(number, part));
        if (numbers == null) {
            return null;
        }
        final long[] figures = Arrays.copyOf(numbers, STORED.size() + 1);
        return new Breakdown(STORED.stream().collect(Collectors.toMap(line -> line, line -> figures[STORED.indexOf(line)])),
            figures[STORED.size()], NoteAccount.decode(numbers, figures.length));
    }

    /** Payout whose first note has an id; null = it is another id. */
    static PayoutNumber payoutOf(final UUID id) {
        final PayoutNumber number = new PayoutNumber(Step.date(id), Step.account(id), false);
        return id.equals(id(number, 0)) ? number : null;
    }

    private static UUID id(final PayoutNumber number, final int part) {
        return new UUID(PREFIX << 40 | number.bookDate().toEpochDay() << 16 | 8L << 12 | (long) part << 1 | number.account() >>> 62,
            number.holdId().getLeastSignificantBits());
    }
}
