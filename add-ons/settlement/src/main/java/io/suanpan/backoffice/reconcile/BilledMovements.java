package io.suanpan.backoffice.reconcile;

import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Counts the movements of one key that earlier bills have made and not failed. Equal pairs leave no trace, so the count is that of
 * the books, plus the differences of all items. For one book date.
 */
final class BilledMovements {
    private final CarryOver.Earlier books;
    private final List<OpenItem> open;
    /** Rows of this date's bill that have moved money back. */
    private final List<Row> undone = new ArrayList<>();

    /** Begins with the items that were open before the date. */
    BilledMovements(final CarryOver.Earlier books, final List<OpenItem> open) {
        this.books = books;
        this.open = List.copyOf(open);
    }

    void onUndoing(final Row row) {
        undone.add(row);
    }

    /** Returns true if the bills have the movement that a row fails. */
    boolean has(final Row row) {
        final int booked = books.standing(row.kind(), row.parts(), row.number(), row.carried(), row.amount());
        return booked + items(row).mapToInt(item -> theirs(item.theirs(), row) - ours(item.ours(), row)).sum() + undone(row) > 0;
    }

    /** Returns true if they have it, with that amount, in a row for which the books had no posting. */
    boolean hasUnbooked(final Row row) {
        return items(row).filter(item -> (item.ours() == null || item.ours().moved() == 0) && item.theirAmount() == row.amount())
            .mapToInt(item -> theirs(item.theirs(), row)).sum() + undone(row) > 0;
    }

    /** Returns true if our failure is that of an earlier row, which this row only repeats. The bill then moves nothing. */
    boolean isRepeatedFailure(final Match match) {
        return Match.has(match.ours(), Status.UNDONE) && Match.has(match.theirs(), Status.UNDONE) && items(match.theirs())
            .anyMatch(item -> item.ours() == null && Match.has(item.theirs(), Status.UNDONE) && item.theirAmount() == match.theirAmount())
            && !has(match.theirs());
    }

    private Stream<Match> items(final Row row) {
        return open.stream().map(OpenItem::match).filter(item -> item.parts().fits(row.parts()));
    }

    private int undone(final Row row) {
        return undone.stream().filter(each -> each.parts().fits(row.parts())).mapToInt(each -> theirs(each, row)).sum();
    }

    /** A bill can take a sale back in parts, so only a failure with the same amount is the same. */
    private static int theirs(final Row side, final Row row) {
        return Match.has(side, Status.UNDONE) && side.amount() != row.amount() ? 0 : ours(side, row);
    }

    /** Refunds can share a number, so their amounts tell them apart. */
    private static int ours(final Row side, final Row row) {
        return side == null || (row.kind() != Kind.PAYMENT && side.amount() != row.amount()) ? 0
            : Long.signum(side.moved()) * Long.signum(side.amount()) * row.kind().sign();
    }
}
