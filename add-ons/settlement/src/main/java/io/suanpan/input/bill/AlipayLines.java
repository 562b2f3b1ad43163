package io.suanpan.input.bill;

import de.siegmar.fastcsv.reader.CsvRecord;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Form of all bills of Alipay: CSV, with lines that begin with {@code #} before and after the rows. They state the days of the
 * bill, the end of the rows, and totals.
 */
final class AlipayLines {
    static final int DECIMALS = 2;

    private static final Pattern DAYS = Pattern.compile("起始日期\\P{Nd}{0,3}([^\\]]{8,40})].{0,20}终止日期\\P{Nd}{0,3}([^\\]]{8,40})]");
    private static final Pattern TOTAL = Pattern.compile("(..合计)[：:](\\d{1,18})笔(.*)");
    private static final Pattern SUM = Pattern.compile("共(-?[\\d.,]{1,30})元");

    private final String file;
    private final CsvTable table;
    private final String end;
    private final Map<String, List<ColumnSum>> totals = new LinkedHashMap<>();
    private final Set<String> stated = new HashSet<>();
    private BillDays days;
    private boolean ended;

    /**
     * Reads a bill up to its header.
     *
     * @param end words of the line that ends the rows
     */
    AlipayLines(final InputFile text, final List<String> required, final String end) throws IOException {
        this.file = text.name();
        this.table = CsvTable.open(text, new CsvTable.Dialect(',', '"', true, 0), required);
        this.end = end;
        for (final CsvRecord title : table.titles()) {
            final Matcher both = DAYS.matcher(title.getField(0));
            if (both.find()) {
                days = BillDays.of(both.group(1), both.group(2), file, title.getStartingLineNumber());
            }
        }
    }

    int column(final String name) {
        return table.column(name);
    }

    BillDays days() {
        return days;
    }

    /** Names the sums that a line of totals states, in its order. The first one also has the count of rows. */
    void total(final String name, final ColumnSum... sums) {
        totals.put(name, List.of(sums));
    }

    /** The next row; null = the file has ended, and all totals that it states are right. */
    Cells next() throws IOException {
        for (CsvRecord record = table.nextRecord(); record != null; record = table.nextRecord()) {
            if (record.isComment() || (record.getField(0).startsWith("#") && Cells.names(record.getFields()).size() == 1)) {
                onComment(record.getStartingLineNumber(), record.getField(0).strip());
            } else if (ended) {
                throw new BadInputException(file, record.getStartingLineNumber(), "there is a row after the end of the list");
            } else {
                return table.cells(record);
            }
        }
        if (!ended) {
            throw incomplete(end);
        }
        return null;
    }

    /** Requires that the file has stated the total of each kind that has rows, and at least one. */
    void requireTotals() {
        totals.keySet().stream().filter(name -> !stated.contains(name) && (stated.isEmpty() || totals.get(name).get(0).count() > 0))
            .findFirst().ifPresent(name -> {
                throw incomplete(name);
            });
    }

    private BadInputException incomplete(final String missing) {
        return new BadInputException(file + ": the bill is incomplete: there is no " + missing + " at its end; download it again");
    }

    private void onComment(final long line, final String comment) {
        ended |= comment.contains(end);
        final String name = totals.keySet().stream().filter(comment::contains).findFirst().orElse(null);
        if (name == null) {
            return;
        }
        final List<ColumnSum> sums = totals.get(name);
        final Matcher total = TOTAL.matcher(comment);
        if (!total.find() || Long.parseLong(total.group(2)) != sums.get(0).count() || !agree(total.group(3), sums)) {
            throw new BadInputException(file, line, name + ": the bill has " + sums.get(0).count() + " such rows, which add up to "
                + String.join(" and ", sums.stream().map(sum -> AmountForm.text(sum.sum(), DECIMALS)).toList()) + "; is "
                + BadInputException.quote(comment));
        }
        stated.add(name);
    }

    /** The name of a total says in which direction the money went, so its sign does not count. */
    private static boolean agree(final String text, final List<ColumnSum> sums) {
        final List<String> figures = SUM.matcher(text).results().map(figure -> figure.group(1)).toList();
        try {
            return !figures.isEmpty() && IntStream.range(0, Math.min(figures.size(), sums.size()))
                .allMatch(i -> Math.abs(AmountForm.POINT.parse(figures.get(i), DECIMALS)) == Math.abs(sums.get(i).sum()));
        } catch (final NumberFormatException e) {
            return false;
        }
    }
}
