package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * Result of the reconciliations for one plan. The night puts it into the ledger, and every settlement reads it there. The claims are
 * notes on the {@link Board}. A {@link Remark#WITHHELD} then makes them valid, all at once.
 *
 * @param unreconciled first book date whose bills are not all compared; {@link LocalDate#MAX} = the plan has no bills
 * @param stopped      first book date that must not be settled; {@link LocalDate#MAX} = none
 */
public record Withholding(List<Claim> claims, LocalDate unreconciled, LocalDate stopped) {
    public static final Withholding NONE = new Withholding(List.of(), LocalDate.MAX, LocalDate.MAX);

    private static final long PREFIX = 0x5E7720;

    /** Reads the newest one. */
    public static Withholding current(final Books books, final Runs runs) {
        final Withholding found = read(books, runs, Long.MAX_VALUE);
        if (found == null) {
            throw new SettleException("the node has forgotten what the night withholds from merchants. Run suanpan night first");
        }
        return found;
    }

    /** Returns true if a date has bills that no night has compared. */
    public static boolean isUnreconciled(final Runs runs, final LocalDate date) {
        final Transfer mark = runs.withholding(Long.MAX_VALUE);
        return mark != null && of(mark, List.of()).isUnreconciled(date);
    }

    public boolean isUnreconciled(final LocalDate date) {
        return !date.isBefore(unreconciled);
    }

    /** Reads what was valid at a time; null = the node has forgotten it. */
    public static Withholding read(final Books books, final Runs runs, final long timeNs) {
        final Transfer mark = runs.withholding(timeNs);
        if (mark == null) {
            return NONE;
        }
        final long[] numbers = mark.userData64() == 0 ? new long[0] : Board.numbers(books, mark.creditAccountId(), ids(mark.userData64()));
        return numbers == null ? null : of(mark, Board.decode(numbers, 0));
    }

    /** Replaces the one in the ledger. Dates that were reconciled, and are so no longer, have lost their claims: they are stopped. */
    public void publish(final Books books, final Plan plan) {
        final Runs runs = new Runs(books, plan.controlAccount());
        final Withholding old = read(books, runs, Long.MAX_VALUE);
        final boolean hasGoneBack = old != null && old.unreconciled.isBefore(LocalDate.MAX) && old.unreconciled.isAfter(unreconciled);
        final Withholding next = hasGoneBack ? new Withholding(claims, old.unreconciled, Collections.min(List.of(stopped, unreconciled)))
            : this;
        if (next.equals(old)) {
            return;
        }
        final long series = claims.isEmpty() ? 0 : UUID.randomUUID().getLeastSignificantBits();
        if (series != 0) {
            Board.open(books, plan);
            final List<Command> notes = Board.notes(plan, ids(series), Board.encode(claims).toArray());
            for (int first = 0; first < notes.size(); first += Books.PORTION) {
                books.require("a note of withheld money, to account " + Board.account(plan.ledger()) + ",",
                    notes.subList(first, Math.min(notes.size(), first + Books.PORTION)));
            }
        }
        runs.markWithholding(plan, series, new UUID(next.unreconciled.toEpochDay(), next.stopped.toEpochDay()));
    }

    private static Withholding of(final Transfer mark, final List<Claim> claims) {
        return new Withholding(claims, LocalDate.ofEpochDay(mark.userData128().getMostSignificantBits()),
            LocalDate.ofEpochDay(mark.userData128().getLeastSignificantBits()));
    }

    private static IntFunction<UUID> ids(final long series) {
        return part -> new UUID(PREFIX << 40 | (long) part << 16 | 8L << 12, series);
    }
}
