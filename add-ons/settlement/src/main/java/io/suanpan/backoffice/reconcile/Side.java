package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sort.SortedLines;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.bill.Status;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Iterator over the sorted rows of one side, with a look at the next row. */
final class Side {
    private final SortedLines lines;
    private final boolean ours;
    private final boolean addLegs;
    private final Predicate<Kind> compared;
    private final Consumer<Row> control;
    private long leftOut;
    private Row row;
    private Row next;

    /**
     * Moves to the first row.
     *
     * @param lines    sorted lines
     * @param ours     whether the rows are postings, in which the end of a hold replaces the hold
     * @param addLegs  whether successful rows with the same key are legs of one movement
     * @param compared kinds of the rows that count
     * @param control  gets each row as it is read
     */
    Side(final SortedLines lines, final boolean ours, final boolean addLegs, final Predicate<Kind> compared,
        final Consumer<Row> control) throws IOException {
        this.control = control;
        this.compared = compared;
        this.lines = lines;
        this.ours = ours;
        this.addLegs = addLegs;
        next = read();
        advance();
    }

    /** Current row; null at the end. */
    Row row() {
        return row;
    }

    /** Returns true if the next row has the same key. */
    boolean repeats() {
        return row != null && next != null && next.key().equals(row.key());
    }

    void advance() throws IOException {
        row = next;
        next = next == null ? null : read();
        while (ours && repeats() && next.parts().equals(row.parts()) && isPartOf(row, next)) {
            if (next.moved() != 0) {
                row = row.withAmount(sum());
            }
            next = read();
        }
    }

    /** The postings of a split order are one row. A hold says nothing beside its capture or its end. */
    private boolean isPartOf(final Row first, final Row later) {
        if (later.status() == Status.FAILED || later.status() == Status.PENDING) {
            return true;
        }
        return later.status() == first.status() && (addLegs || later.place() == first.place());
    }

    /** Number of rows so far whose kind is not compared. */
    long leftOut() {
        return leftOut;
    }

    private long sum() {
        try {
            return Math.addExact(row.amount(), next.amount());
        } catch (final ArithmeticException e) {
            throw new BadInputException("the legs of " + row.reference() + " and " + next.reference() + " add up to more than 2^63-1");
        }
    }

    private Row read() throws IOException {
        for (String line = lines.next(); line != null; line = lines.next()) {
            if (compared.test(Kind.ofLetter(line.charAt(0)))) {
                final Row read = Row.ofLine(line);
                control.accept(read);
                return read;
            }
            leftOut++;
        }
        return null;
    }
}
