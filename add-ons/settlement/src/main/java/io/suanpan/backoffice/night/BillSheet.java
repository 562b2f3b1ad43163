package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.MatchOutcome;
import io.suanpan.backoffice.reconcile.Summary;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.bill.Kind;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Table that says where the rows of one bill have gone. Amounts have the sign of their effect on what the channel owes. */
record BillSheet(Channel channel, NightDirectory directory, LocalDate date) {

    private static final List<String> COLUMNS = List.of("kind", "rows", "in_the_bill", "matched", "booked", "not_matched");
    private static final int BOOKED = 4;

    void write(final Summary summary) throws IOException {
        final List<List<String>> rows = new ArrayList<>();
        for (final Kind kind : Kind.values()) {
            final BigInteger all = summary.sums().theirs(kind);
            final BigInteger booked = channel.rules().booked(date).contains(kind) ? all : BigInteger.ZERO;
            final BigInteger matched = kind.isSummed() ? BigInteger.valueOf(summary.sums().matched(kind))
                : summary.tally(MatchOutcome.EQUAL, kind).theirs();
            rows.add(Stream.concat(Stream.of(kind.text(), Long.toString(summary.sums().rows(kind))),
                Stream.of(all, matched, booked, all.subtract(matched).subtract(booked))
                    .map(sum -> new BigDecimal(kind.sign() < 0 ? sum.negate() : sum, channel.money().decimals()).toPlainString()))
                .toList());
        }
        rows.add(List.of("left_out", Long.toString(summary.sums().leftOut(summary.bill())), "", "", "", ""));
        write(rows);
    }

    /** Shows rows as booked that were not matched. Their items end later, so a sum never shrinks. */
    void noteBooked(final Map<Kind, Long> sums) throws IOException {
        if (!FileLookup.exists(file())) {
            return;
        }
        final List<List<String>> rows = new ArrayList<>();
        try (InputFile text = InputFile.open(file())) {
            for (final CsvTable table = CsvTable.open(text, COLUMNS); table.next();) {
                rows.add(IntStream.range(0, COLUMNS.size()).mapToObj(table.cells()::text).collect(Collectors.toList()));
            }
        }
        sums.forEach((kind, owed) -> rows.stream().filter(row -> row.get(0).equals(kind.text())).forEach(row -> {
            final BigDecimal before = new BigDecimal(row.get(BOOKED));
            final BigDecimal now = BigDecimal.valueOf(kind.sign() * Math.abs(owed), channel.money().decimals());
            if (now.abs().compareTo(before.abs()) > 0) {
                row.set(BOOKED, now.toPlainString());
                row.set(BOOKED + 1, new BigDecimal(row.get(BOOKED + 1)).add(before).subtract(now).toPlainString());
            }
        }));
        write(rows);
    }

    private void write(final List<List<String>> rows) throws IOException {
        NightDirectory.write(file(), COLUMNS, sheet -> {
            for (final List<String> row : rows) {
                sheet.text(row.get(0));
                for (final String figure : row.subList(1, row.size())) {
                    if (figure.isEmpty()) {
                        sheet.text(null);
                    } else {
                        sheet.number(new BigDecimal(figure));
                    }
                }
                sheet.endRow();
            }
        });
    }

    private Path file() {
        return directory.file(date, "bill-" + channel.name() + ".csv");
    }
}
