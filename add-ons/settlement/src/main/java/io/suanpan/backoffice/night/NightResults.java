package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Results in the directory of the end-of-day run, for the report of a day. It changes nothing, and needs no node. */
public record NightResults(NightPlan plan, LocalDate date, long ledger) {
    /**
     * Part of a list.
     *
     * @param rows  the first ones
     * @param count number of all; -1 = the end-of-day run has not written the list
     */
    public record Excerpt(String title, List<String> columns, List<List<String>> rows, long count) {}

    /** Lists what is still open of the date and of earlier ones, and then its bills. */
    public List<Excerpt> lists(final int mostRows) throws IOException {
        final List<Excerpt> lists = new ArrayList<>();
        final List<Excerpt> bills = new ArrayList<>();
        for (final Channel channel : plan.channels()) {
            if (channel.money().ledger() == ledger) {
                bills.add(read("Bill of " + channel.name(), ofDate("bill-" + channel.name() + ".csv"), mostRows,
                    "kind", "rows", "in_the_bill", "matched", "booked", "not_matched"));
                lists.add(read("Breaks and carried rows of " + channel.name() + " that are still open",
                    plan.directory().resolve("open-" + channel.name() + ".csv"), mostRows,
                    "since", "state", "kind", "scope", "order_number", "number", "outcome", "our_amount", "their_amount"));
            }
        }
        for (final SettlementPlan settlement : plan.plans()) {
            if (settlement.ledger() == ledger) {
                lists.add(read("Still unpaid", plan.directory().resolve("unpaid-" + settlement.controlAccount() + ".csv"), mostRows,
                    "since", "account", "state", "reason", "amount"));
            }
        }
        lists.addAll(bills);
        return lists;
    }

    /** The bank reconciliation with its figures, or the reason why there is none. */
    public String proof() throws IOException {
        final Path proof = ofDate("proof-" + ledger + ".txt");
        final Path failure = ofDate("no-proof-" + ledger + ".txt");
        return FileLookup.exists(proof) ? "reconciled: " + Files.readString(proof) : FileLookup.exists(failure) ? Files.readString(failure)
            : "This date has no bank reconciliation of its own.";
    }

    private Path ofDate(final String name) {
        return plan.directory().resolve(date.toString()).resolve(name);
    }

    private Excerpt read(final String title, final Path file, final int mostRows, final String... columns) throws IOException {
        final List<List<String>> rows = new ArrayList<>();
        if (!FileLookup.exists(file)) {
            return new Excerpt(title, List.of(columns), rows, -1);
        }
        long count = 0;
        try (InputFile text = InputFile.open(file)) {
            for (CsvTable table = CsvTable.open(text, List.of(columns[0])); table.next();) { // an earlier release has written fewer columns
                final List<String> row = Stream.of(columns).map(table::column).map(column -> column < 0 ? "" : table.cells().text(column))
                    .toList();
                final boolean counts = columns[0].equals("since")
                    ? row.get(0).compareTo(date.toString()) <= 0 && !row.get(1).equals("booked")
                    : !row.stream().skip(1).allMatch(cell -> cell.matches("[0.]*"));
                if (counts && count++ < mostRows) {
                    rows.add(row);
                }
            }
        }
        return new Excerpt(title, List.of(columns), rows, count);
    }
}
