package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.engine.command.Id128;
import io.suanpan.input.bill.KeyParts;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import java.io.IOException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;

/**
 * Row, or sum of a day, about which the books and the bills so far do not agree. Immutable.
 *
 * @param id      permanent id of the item, and of its correction
 * @param since   book date on which it began
 * @param changed book date of its newest row
 */
public record OpenItem(Id128 id, LocalDate since, LocalDate changed, Match match) {
    /** Header for {@link #write}. */
    public static final List<String> COLUMNS = List.of("id", "state", "since", "age_days", "outcome", "kind", "duplicate", "number",
        "channel_no", "our_amount", "their_amount", "our_status", "their_status", "transfer_id", "their_time", "scope", "order_number");

    /** Order in which a {@link CarryOver} takes and gives items. */
    public static final Comparator<OpenItem> ORDER = Comparator.comparing((final OpenItem item) -> item.kind().isSummed())
        .thenComparing(item -> item.match.either().key());

    private static final String TAB = "\t";
    private static final int OWN_FIELDS = 4;
    private static final int ROW_FIELDS = 6;
    /** The parts of both rows follow them. The files of earlier releases lack those. */
    private static final int PARTS = OWN_FIELDS + 2 * ROW_FIELDS;
    private static final int PART_FIELDS = 3;
    /** The call and the sale of both rows come last. The files of earlier releases lack those too. */
    private static final int CALLS = PARTS + 2 * PART_FIELDS;

    /** Reads what {@link #line} has written. */
    public static OpenItem ofLine(final String line) {
        final String[] fields = line.split(TAB, -1);
        return new OpenItem(OrderNumber.ofHex(fields[0]), LocalDate.parse(fields[1]), LocalDate.parse(fields[2]),
            match(row(fields, 0), row(fields, 1), Boolean.parseBoolean(fields[3])));
    }

    /** The item as one line of text. */
    public String line() {
        return String.join(TAB, OrderNumber.hex(id), since.toString(), changed.toString(), Boolean.toString(match.duplicate()),
            line(match.ours()), line(match.theirs()), parts(match.ours()), parts(match.theirs()), call(match.ours()),
            call(match.theirs()));
    }

    /** Amount by which the channel owes us more than the books say; negative = less. */
    public long owed() {
        return match.owed();
    }

    /** The same, but a pending row counts as far as it takes more than the books have given. */
    public long atRisk() {
        final long done = Match.has(match.theirs(), Status.PENDING) && match.theirs().takesMoney()
            ? match(match.ours(), match.theirs().withStatus(Status.SUCCESS), false).owed() : 0;
        return done < 0 ? done : owed();
    }

    /** The same as {@link #owed}, for {@link BillSums#keyed}. */
    public long keyed() {
        return match.either().keyed(owed());
    }

    public Kind kind() {
        return match.kind();
    }

    /** Number of the order, as the bill has it; empty = the bill lacks the item. */
    public String orderNo() {
        return match.theirs() == null ? "" : match.theirs().number();
    }

    /** Number of the sale, as far as a side knows it. */
    public String saleNo() {
        return parts().order().isEmpty() ? (match.theirs() == null ? match.ours() : match.theirs()).number() : parts().order();
    }

    /** Returns true if a number of the channel has found its order. An empty scope then means that the order has none. */
    public boolean isNamed() {
        return match.theirs() != null && !match.theirs().sale().isEmpty();
    }

    /** Returns true if an earlier row has had its chargeback or reversal, with the same number, amount and time. */
    public boolean isRepeatedDispute() {
        return kind().isDispute() && match.theirs() != null && RepeatedRows.isRepeat(match.theirs());
    }

    /** Number of the sale, as the bill has it; empty = the bill lacks the item. */
    public String billedSale() {
        return match.theirs() == null ? "" : match.theirs().billedSale();
    }

    /** The channel's number of its row; empty = there is none. */
    public String channelNo() {
        return match.theirs() == null ? "" : match.theirs().reference();
    }

    /** Id of our posting; null = the books lack the item. */
    public Id128 posting() {
        return match.ours() == null || match.ours().reference().isEmpty() ? null : OrderNumber.ofText(match.ours().reference());
    }

    public long ourAmount() {
        return match.ourAmount();
    }

    /** Returns true if the bill has failed a sale that stands in the books. */
    public boolean isFailedSale() {
        return hasOurSale() && Match.has(match.theirs(), Status.FAILED);
    }

    /** Returns true if the bill has paid a sale that the books lack, or more of it. A row that can be a copy does not count. */
    public boolean isSaleBeyondOurs() {
        return kind() == Kind.PAYMENT && Match.has(match.theirs(), Status.SUCCESS) && owed() > 0 && !match.duplicate();
    }

    /** Returns true if the row was compared with a sale of ours, and not with a hold or with nothing. */
    public boolean hasOurSale() {
        return kind() == Kind.PAYMENT && Match.has(match.ours(), Status.SUCCESS);
    }

    /** Returns true if no bill has a row for it. */
    public boolean isOnlyOurs() {
        return match.theirs() == null;
    }

    /** Returns true if the books have given money back, and no bill has. */
    public boolean isUndoingOfOurs() {
        return match.ours() != null && match.ours().moved() < 0 && owed() == -match.ours().moved();
    }

    /** Returns true if a side can still move its money. */
    public boolean isPending() {
        return match.isPending();
    }

    /** Key that its correction carries. */
    public Id128 key() {
        return match.either().carried();
    }

    /** Kind, number and the two sides, for people. */
    public String describe() {
        return (atRisk() == owed() ? "" : "pending ") + (isFailedSale() || isUndoneSale() ? "failed sale"
            : (kind() != Kind.REFUND && Match.has(match.theirs(), Status.UNDONE) ? "failed " : "") + kind().text().replace('_', ' ') + " ("
                + match.outcome().text().replace('_', ' ') + ')')
            + (saleNo().isEmpty() ? "" : " " + saleNo());
    }

    /** Returns true if a bill has failed a sale that it, or an earlier one, had paid. */
    public boolean isUndoneSale() {
        return kind() == Kind.PAYMENT && match.ours() == null && Match.has(match.theirs(), Status.UNDONE);
    }

    /** The item if the bill's pending row has moved its money; null = both sides then agree. */
    public OpenItem withoutPending() {
        if (!Match.has(match.theirs(), Status.PENDING)) {
            return this;
        }
        final Match done = match(match.ours(), match.theirs().withStatus(Status.SUCCESS), match.duplicate());
        return done.outcome() == MatchOutcome.EQUAL ? null : new OpenItem(id, since, changed, done);
    }

    /** Scope of the item, and the order of a refund, as far as a side knows them. */
    public KeyParts parts() {
        return match.parts();
    }

    /** Amount of a refund that the bill has failed, and that stands in the books; 0 = the item is no such. */
    public long failedRefund() {
        final boolean hasFailed = kind() == Kind.REFUND
            && (Match.has(match.theirs(), Status.FAILED) || Match.has(match.theirs(), Status.UNDONE));
        return hasFailed && owed() == match.theirAmount() ? owed() : 0;
    }

    /** The channel's number of a row that has moved money, and that the books lack; null = the item is no such row. */
    public String lackingNo() {
        return match.ours() == null && match.hasMoved() ? match.theirs().reference() : null;
    }

    /** Returns true if a later bill or book date is likely to end it: one side lacks it, or has it as pending. */
    public boolean mayArrive() {
        return (match.ours() == null && !kind().isDispute() && kind() != Kind.OTHER && !isUndoneSale()) || match.theirs() == null
            || match.isPending();
    }

    /** Writes a row for people. */
    public void write(final Sheet sheet, final UUID breakId, final String state, final long ageDays, final int decimals)
        throws IOException {
        final Row ours = match.ours();
        final Row theirs = match.theirs();
        sheet.text(breakId.toString()).text(state).text(since.toString()).number(ageDays).text(match.outcome().text())
            .text(match.kind().text()).text(match.duplicate() ? "yes" : "no")
            .text(theirs == null ? ours.number() : theirs.number()).text(theirs == null ? null : theirs.reference());
        for (final Row row : Arrays.asList(ours, theirs)) {
            if (row == null) {
                sheet.text(null);
            } else {
                sheet.amount(row.amount(), decimals);
            }
        }
        sheet.text(ours == null ? null : ours.status().text()).text(theirs == null ? null : theirs.status().text())
            .text(ours == null ? null : ours.reference()).text(theirs == null ? null : theirs.time())
            .text(parts().scope()).text(parts().order()).endRow();
    }

    /** Returns true if a row of a later date can take the place of its side, on which no money has moved so far. */
    boolean awaits(final Match lone) {
        final Row own = lone.ours() == null ? match.theirs() : match.ours();
        final boolean isSameWay = match.hasMoved() && isUndoing(match) == isUndoing(lone);
        return (own == null || own.moved() == 0) && (isSameWay || !match.hasMoved()) && match.parts().fits(lone.parts());
    }

    /** Returns true if our failure of a refund takes back the item's own refund, which no bill has confirmed. */
    boolean isUndoneBy(final Row failure) {
        return Match.has(match.ours(), Status.SUCCESS) && match.ourAmount() == failure.amount() && match.parts().fits(failure.parts())
            && (match.theirs() == null || match.theirs().moved() == 0) && failure.mayUndo(match.ours());
    }

    /** Returns true if it is a failure of ours that can be that of an item's sale. */
    boolean mayUndo(final OpenItem sale) {
        return isFailureOfOurs() && match.ours().mayUndo(sale.match.ours());
    }

    /** Returns true if a later capture of ours is exactly what the bill has paid beyond the item's own. */
    boolean isCompletedBy(final Row capture) {
        return isSaleBeyondOurs() && Match.has(match.ours(), Status.SUCCESS) && capture.isOfCall() && capture.moved() == owed()
            && match.parts().fits(capture.parts());
    }

    /** Returns true if the books have failed or reversed a sale, and no bill has. */
    boolean isFailureOfOurs() {
        return kind() == Kind.PAYMENT && isOnlyOurs() && Match.has(match.ours(), Status.UNDONE);
    }

    private static boolean isUndoing(final Match match) {
        return Match.has(match.ours(), Status.UNDONE) || Match.has(match.theirs(), Status.UNDONE);
    }

    /** The item with such a row. */
    OpenItem with(final Match lone, final LocalDate date) {
        return new OpenItem(id, since, date,
            lone.ours() == null ? match(match.ours(), lone.theirs(), false) : match(lone.ours(), match.theirs(), false));
    }

    /** The item that only a bill has, with its row translated. */
    OpenItem withRow(final Row row) {
        return new OpenItem(id, since, changed, match(null, row, match.duplicate()));
    }

    private static Match match(final Row ours, final Row theirs, final boolean duplicate) {
        return new Match(Matcher.outcome(ours, theirs), ours, theirs, duplicate, 0);
    }

    private static String line(final Row row) {
        return row == null ? TAB.repeat(ROW_FIELDS - 1)
            : String.join(TAB, row.key(), row.state(), row.number(), row.reference(), row.time(), Long.toString(row.place()));
    }

    private static String parts(final Row row) {
        final KeyParts parts = row == null ? KeyParts.NONE : row.parts();
        return String.join(TAB, parts.order(), parts.scope(), parts.isGuess() ? Row.GUESS : "");
    }

    private static String call(final Row row) {
        return row == null ? TAB : row.call() + TAB + row.sale();
    }

    /** Reads our row, which is side 0, or that of the bill. */
    private static Row row(final String[] fields, final int side) {
        final int first = OWN_FIELDS + side * ROW_FIELDS;
        final int parts = PARTS + side * PART_FIELDS;
        final int call = CALLS + side * 2;
        return fields[first].isEmpty() ? null
            : new Row(fields[first], Status.ofDigit(fields[first + 1].charAt(0)), Long.parseLong(fields[first + 1].substring(1)),
                fields[first + 2],
                fields[first + 3], fields[first + 4], Long.parseLong(fields[first + 5]),
                fields.length <= parts ? KeyParts.NONE : Row.parts(fields[parts], fields[parts + 1], fields[parts + 2]),
                callOf(fields, side == 0 ? fields[first + 5] : "0", call), fields.length <= call ? "" : fields[call + 1]);
    }

    private static long callOf(final String[] fields, final String former, final int call) {
        return Long.parseLong(fields.length <= call ? former : fields[call]);
    }
}
