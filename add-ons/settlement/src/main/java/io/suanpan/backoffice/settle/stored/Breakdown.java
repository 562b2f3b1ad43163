package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Command;
import java.nio.LongBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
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
 * @param withheld part of the money carried forward that is not available
 * @param claims   the largest reasons
 */
public record Breakdown(Map<Line, Long> lines, long withheld, List<Claim> claims) {
    static final int MOST_CLAIMS = 20;

    private static final long PREFIX = 0x5E7721;
    /** Ledgers store this order. */
    private static final List<Line> STORED = List.of(Line.PAYMENTS, Line.REFUNDS, Line.FEES, Line.CHARGEBACKS, Line.OTHER,
        Line.PAYOUTS_RETURNED, Line.HOLDS);

    /** Notes for all lines of a statement, in their order. */
    public static List<Command> notes(final SettlementPlan plan, final PayoutNumber number, final long[] lines, final long withheld,
        final List<Claim> claims) {
        final long[] numbers = LongStream.concat(
            LongStream.concat(STORED.stream().mapToLong(line -> lines[line.ordinal()]), LongStream.of(withheld)),
            claims.stream().sorted(Comparator.comparingLong(claim -> -claim.amount())).limit(MOST_CLAIMS).flatMapToLong(Breakdown::encode))
            .toArray();
        int length = numbers.length;
        while (claims.isEmpty() && length > 0 && numbers[length - 1] == 0) {
            length--;
        }
        return NoteAccount.notes(id -> NoteAccount.note(plan, id), part -> id(number, part), Arrays.copyOf(numbers, length));
    }

    /** Null = the payout has none, because an earlier release has made it. */
    public static Breakdown read(final Records books, final long control, final PayoutNumber number) {
        final long[] numbers = NoteAccount.numbers(books, control, part -> id(number, part));
        if (numbers == null) {
            return null;
        }
        final long[] figures = Arrays.copyOf(numbers, STORED.size() + 1);
        final List<Claim> claims = new ArrayList<>();
        for (final LongBuffer in = LongBuffer.wrap(numbers).position(Math.min(numbers.length, figures.length)); in.hasRemaining();) {
            claims.add(readClaim(in));
        }
        return new Breakdown(STORED.stream().collect(Collectors.toMap(line -> line, line -> figures[STORED.indexOf(line)])),
            figures[STORED.size()], claims.stream().filter(claim -> claim.amount() > 0).toList());
    }

    /** Reads a claim. Release 0.7 has stored the merchant in place of the source, and claims that were charged: they get the amount 0. */
    static Claim readClaim(final LongBuffer in) {
        final long account = in.get();
        final long amount = in.get();
        final Claim.Cause cause = Claim.Cause.values()[(int) in.get()];
        final long dates = in.get();
        final LocalDate since = LocalDate.ofEpochDay(dates >> Integer.SIZE);
        final UUID posting = new UUID(in.get(), in.get());
        return new Claim(account, (int) dates == 0 ? amount : 0, cause, since, posting, account, posting, 0, since);
    }

    private static LongStream encode(final Claim claim) {
        return LongStream.of(claim.source(), claim.amount(), claim.cause().ordinal(), claim.since().toEpochDay() << Integer.SIZE,
            claim.posting().getMostSignificantBits(), claim.posting().getLeastSignificantBits());
    }

    /** Payout whose first note has an id; null = it is another id. */
    static PayoutNumber payoutOf(final UUID id) {
        final PayoutNumber number = new PayoutNumber(SettlementStep.date(id), SettlementStep.account(id), false);
        return id.equals(id(number, 0)) ? number : null;
    }

    private static UUID id(final PayoutNumber number, final int part) {
        return Checkpoint.id(PREFIX, (int) number.bookDate().toEpochDay(), part, number.account());
    }
}
