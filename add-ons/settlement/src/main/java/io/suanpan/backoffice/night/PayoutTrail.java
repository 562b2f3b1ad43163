package io.suanpan.backoffice.night;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.StatementLineId;
import io.suanpan.backoffice.sort.SortedLines;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * History of one payout in the books and in the bank's statements, up to the end of a book date. A positive amount raises the bank balance.
 */
final class PayoutTrail {
    private static final String TAB = "\t";

    final PayoutNumber number;
    /** Amounts of the lines that name it. */
    final List<Long> lines = new ArrayList<>();
    /** Its amount; 0 = it is older than the days that were read, or there is no such payout. */
    long amount;
    private boolean hasEnded;
    private long posted;
    private long postedLater;
    private long noteNs;
    private long debitPlace;
    private long creditPlace;
    private long fee;

    /** Kind of a record. */
    enum Fact {
        HOLD, END, POSTED, POSTED_LATER, NOTE, LINE
    }

    PayoutTrail(final PayoutNumber number) {
        this.number = number;
    }

    /** Record that sorts by payout. */
    static String record(final PayoutNumber number, final Fact fact, final long... figures) {
        return number + TAB + fact.ordinal() + TAB + LongStream.of(figures).mapToObj(Long::toString).collect(Collectors.joining(TAB));
    }

    /** Passes on the trails in sorted records. */
    static void read(final SortedLines records, final Receiver<PayoutTrail> reader) throws IOException {
        records.rewind();
        PayoutTrail trail = null;
        String name = null;
        for (String record = records.next(); record != null; record = records.next()) {
            final String[] cells = record.split(TAB, -1);
            if (!cells[0].equals(name)) {
                if (trail != null) {
                    reader.take(trail);
                }
                name = cells[0];
                trail = new PayoutTrail(PayoutNumber.parse(name));
            }
            trail.take(Fact.values()[Integer.parseInt(cells[1])], Stream.of(cells).skip(2).mapToLong(Long::parseLong).toArray());
        }
        if (trail != null) {
            reader.take(trail);
        }
    }

    boolean isHeld() {
        return amount > 0 && !hasEnded;
    }

    /**
     * Takes at most one debit and one credit out of its lines. A note stands for a line that has a cut number, or that of the whole file.
     *
     * @param unnamed gets the place and the amount of each such line
     * @return amount by which the books have more money at the bank than the bank has; negative = the books are ahead
     */
    long settle(final LocalDate date, final BiConsumer<Long, Long> unnamed) {
        if (amount == 0) {
            final boolean isNoted = isUpTo(postedLater < 0 ? debitPlace : creditPlace, date);
            final boolean isNamed = lines.remove(Long.valueOf(postedLater));
            if (isNoted && !isNamed && postedLater != 0) {
                unnamed.accept(postedLater < 0 ? debitPlace : creditPlace, postedLater);
            }
            return isNamed || isNoted ? -postedLater : 0;
        }
        final long back = isUpTo(creditPlace, date) ? amount - fee : posted == 0 && lines.contains(amount) ? amount : 0;
        final long ahead = posted - take(-amount, debitPlace, date, unnamed) - (back == 0 ? 0 : take(back, creditPlace, date, unnamed));
        return ahead > 0 && !isHeld() ? 0 : ahead; // the merchant has the money that the bank has paid
    }

    private long take(final long line, final long place, final LocalDate date, final BiConsumer<Long, Long> unnamed) {
        if (lines.remove(Long.valueOf(line))) {
            return line;
        }
        if (!isUpTo(place, date)) {
            return 0;
        }
        unnamed.accept(place, line);
        return line;
    }

    private static boolean isUpTo(final long place, final LocalDate date) {
        return StatementLineId.day(place) != null && !StatementLineId.day(place).isAfter(date);
    }

    private void take(final Fact fact, final long[] figures) {
        switch (fact) {
            case HOLD -> amount = figures[0];
            case END -> hasEnded = true;
            case POSTED -> posted += figures[0];
            case POSTED_LATER -> postedLater += figures[0];
            case LINE -> lines.add(figures[0]);
            case NOTE -> {
                if (figures[0] > noteNs) {
                    noteNs = figures[0];
                    debitPlace = figures[1];
                    creditPlace = figures[2];
                    fee = figures[3];
                }
            }
        }
    }
}
