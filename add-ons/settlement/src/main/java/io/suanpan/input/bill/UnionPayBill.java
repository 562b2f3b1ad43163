package io.suanpan.input.bill;

import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.MapSettings;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/** UnionPay's download for online merchants: its files of transactions (ZM) and of corrections (ZME), or one file of transactions. */
final class UnionPayBill implements Bill {
    private final ColumnMap transactions;
    private final ColumnMap corrections = MapSettings.read(null, BillFormat.ready("unionpay-corrections"), ColumnMap::new);
    private final String currency;
    private List<InputFile.Part> parts;
    private List<InputFile.Part> summaries;
    private boolean openEnded;

    UnionPayBill(final ColumnMap transactions, final String currency) {
        this.transactions = transactions;
        this.currency = currency;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        final Charset charset = transactions.table.stated().charset();
        parts = InputFile.parts(file, charset, "ZME?_");
        summaries = InputFile.parts(file, charset, "(^|/)RD\\d{4}").stream().filter(part -> part.entry() != null).toList();
        if (parts.get(0).entry() == null && summaries.equals(InputFile.parts(file, charset, "[^/]$"))) { // a day without transactions
            parts = List.of();
            return UnionPaySummary.FORM.open(summaries.get(0));
        }
        return map(parts.get(0)).table.open(parts.get(0));
    }

    @Override
    public BillTotals read(final InputFile first, final Consumer<BillRow> rows) throws IOException {
        // Rows and settled sums: of the transactions, and of the corrections.
        final long[] counts = new long[2];
        final long[] sums = new long[2];
        BillTotals all = parts.isEmpty() ? new BillTotals(0, null, 0) : read(parts.get(0), first, rows, counts, sums);
        openEnded = !first.hasChecksum();
        for (final InputFile.Part part : parts.stream().skip(1).toList()) {
            try (InputFile text = map(part).table.open(part)) {
                all = all.plus(read(part, text, rows, counts, sums));
            }
        }
        for (final InputFile.Part summary : summaries) {
            if (parts.isEmpty() || parts.get(0).entry() != null) {
                UnionPaySummary.verify(summary, List.of(counts[0], counts[0] + counts[1]), List.of(sums[0], sums[0] + sums[1]), decimals());
            }
        }
        return all;
    }

    private BillTotals read(final InputFile.Part part, final InputFile text, final Consumer<BillRow> rows, final long[] counts,
        final long[] sums) throws IOException {
        final int kind = map(part).equals(corrections) ? 1 : 0;
        final BillTotals totals = new MappedBill(map(part), currency, false).read(text, row -> {
            sums[kind] += row.kind().sign() * row.amount();
            rows.accept(row.key().scope().isEmpty() ? row.of(transactions.shops.of(null, -1, false), row.key().order()) : row);
        });
        counts[kind] += totals.rows() + totals.ignored();
        sums[kind] -= totals.fees() == null ? 0 : totals.fees().movePointRight(decimals()).longValue();
        return totals;
    }

    private int decimals() {
        return Math.max(0, AmountForm.decimalsOf(currency));
    }

    @Override
    public boolean isOpenEnded() {
        return openEnded;
    }

    @Override
    public boolean covers(final Kind kind) {
        return true;
    }

    private ColumnMap map(final InputFile.Part part) {
        return part.entry() != null && part.entry().contains("ZME_") ? corrections : transactions;
    }
}
