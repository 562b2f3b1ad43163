package io.suanpan.backoffice.reconcile.bill;

import io.suanpan.backoffice.input.InputFile;
import io.suanpan.backoffice.input.MapSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** UnionPay's download for online merchants: its files of transactions (ZM) and of corrections (ZME), or one file of transactions. */
final class UnionPayBill implements Bill {
    private final ColumnMap transactions;
    private final ColumnMap corrections = MapSettings.read(null, BillFormat.ready("unionpay-corrections"), ColumnMap::new);
    private final String currency;
    private List<InputFile.Part> parts;
    private boolean openEnded;

    UnionPayBill(final ColumnMap transactions, final String currency) {
        this.transactions = transactions;
        this.currency = currency;
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        parts = InputFile.parts(file, "ZME?_");
        return map(parts.get(0)).table.open(parts.get(0));
    }

    @Override
    public BillTotals read(final InputFile first, final Consumer<BillRow> rows) throws IOException {
        BillTotals all = new MappedBill(map(parts.get(0)), currency).read(first, rows);
        openEnded = !first.hasChecksum();
        for (final InputFile.Part part : parts.subList(1, parts.size())) {
            try (InputFile text = map(part).table.open(part)) {
                final BillTotals more = new MappedBill(map(part), currency).read(text, rows);
                all = new BillTotals(all.rows() + more.rows(),
                    Stream.of(all.fees(), more.fees()).filter(Objects::nonNull).reduce(BigDecimal::add).orElse(null),
                    all.ignored() + more.ignored());
            }
        }
        return all;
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
