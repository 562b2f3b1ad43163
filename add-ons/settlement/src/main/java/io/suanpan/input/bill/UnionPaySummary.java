package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.StatedCharset;
import io.suanpan.input.file.TableForm;
import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Check of the summary in UnionPay's archive: a text with a table, whose last row 合计 has a count and a settled sum. UnionPay has several
 * such reports. One that has no such row proves nothing, and is passed over.
 */
final class UnionPaySummary {
    static final TableForm FORM = TableForm.of(new StatedCharset(InputFile.CHINESE, ""), AmountForm.POINT);

    private static final Pattern CELLS = Pattern.compile("[\\s\u3000|│]+");
    private static final Pattern TOTAL = Pattern.compile("[合总][\\s\u3000]*计[:：]?");
    private static final Pattern SETTLED = Pattern.compile(".*(清算|结算|入账)(金额|净额).*");

    private UnionPaySummary() {}

    /**
     * Refuses a bill that contradicts a summary.
     *
     * @param counts rows without and with the corrections
     * @param sums   settled minor units, likewise
     */
    static void verify(final InputFile.Part summary, final List<Long> counts, final List<Long> sums, final int decimals)
        throws IOException {
        try (InputFile text = FORM.open(summary)) {
            List<String> names = List.of();
            Cells total = null;
            long number = 1;
            for (String line = text.reader().readLine(); line != null; line = text.reader().readLine(), number++) {
                final List<String> cells = CELLS.splitAsStream(TOTAL.matcher(line).replaceFirst("合计 ")).filter(cell -> !cell.isEmpty())
                    .toList();
                if (cells.stream().filter(cell -> cell.endsWith("笔数")).count() == 1) {
                    names = cells;
                } else if (cells.size() > 1 && cells.size() == names.size() && cells.get(0).equals("合计")) {
                    total = new Cells(text.name(), names).at(number, cells);
                }
            }
            for (int column = 1; total != null && column < names.size(); column++) {
                if (names.get(column).endsWith("笔数")) {
                    require(total, column, counts, 0);
                } else if (SETTLED.matcher(names.get(column)).matches()) {
                    require(total, column, sums, decimals);
                }
            }
        }
    }

    private static void require(final Cells total, final int column, final List<Long> ofBill, final int decimals) {
        final long stated;
        try {
            stated = AmountForm.POINT.parse(total.text(column).replaceAll("^[CD]|[CD]$", ""), decimals);
        } catch (final NumberFormatException e) {
            return; // another layout
        }
        if (ofBill.stream().noneMatch(figure -> Math.abs(figure) == Math.abs(stated))) {
            throw total.bad(column, "the rows of the bill give " + AmountForm.text(ofBill.get(1), decimals) + ". Download it again");
        }
    }
}
