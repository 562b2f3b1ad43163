package io.suanpan.input.bill;

import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Refuses the bill of another day. If the bill does not state its day, at least half of its rows must be of the day; the others
 * can be those of another time zone.
 */
public final class DateCheck {
    private static final String CURE = ". Use the bill of that day; if this is the right one, say so with bill-date";

    private static final Pattern WITHOUT_YEAR = Pattern.compile("(0[1-9]|1[0-2])\\d{8}");

    private final LocalDate date;
    private String time = "";
    private List<LocalDate> readings = List.of();
    private long ofTheDay;
    private long others;
    private BillRow other;

    private DateCheck(final LocalDate date) {
        this.date = date;
    }

    /** As {@link Bill#read}, for the bill of a date; null = of any. */
    public static BillTotals read(final Bill bill, final LocalDate date, final InputFile text, final Consumer<BillRow> rows)
        throws IOException {
        return date == null ? bill.read(text, rows) : new DateCheck(date).read(bill, text, rows);
    }

    private BillTotals read(final Bill bill, final InputFile text, final Consumer<BillRow> rows) throws IOException {
        final BillTotals totals = bill.read(text, rows.andThen(this::onRow));
        final BillDays days = bill.days();
        if (days != null && !(days.first().equals(date) && days.last().equals(date))) {
            throw new BadInputException(text.name(), days.line(), "is the bill of " + days + ", not of " + date + CURE);
        }
        if (days == null && others > ofTheDay) {
            throw new BadInputException(text.name(), other.line(), "is of " + BadInputException.quote(other.time()) + ", and " + others
                + " of " + (others + ofTheDay) + " rows are not of " + date + CURE);
        }
        return totals;
    }

    private void onRow(final BillRow row) {
        if (!row.kind().isOfOrder() || row.kind().isDispute()) { // these can have the date of their cause
            return;
        }
        if (!row.time().equals(time)) {
            time = row.time();
            readings = BillDays.readings(WITHOUT_YEAR.matcher(time).matches() ? date.getYear() + time : time);
        }
        if (readings.contains(date)) {
            ofTheDay++;
        } else if (!readings.isEmpty() && others++ == 0) {
            other = row;
        }
    }
}
