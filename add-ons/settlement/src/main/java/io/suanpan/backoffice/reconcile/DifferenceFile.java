package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Writes every match that a person should check, as one row each. */
final class DifferenceFile implements Match.Listener {
    private static final List<String> COLUMNS = List.of("outcome", "kind", "duplicate", "key", "number", "channel_no", "our_amount",
        "their_amount", "difference", "our_status", "their_status", "transfer_id", "sequence", "our_timestamp", "their_time", "bill_line",
        "scope", "order_number");

    private final Sheet sheet;

    /** Writes the header. The stream is not closed. */
    DifferenceFile(final OutputStream out, final SheetFormat format) throws IOException {
        sheet = format.open(out, "differences", COLUMNS);
    }

    @Override
    public void onMatch(final Match match) throws IOException {
        if (!match.isDifference()) {
            return;
        }
        final Row ours = match.ours();
        final Row theirs = match.theirs();
        final Id128 key = match.either().carried();
        sheet.text(match.outcome().text()).text(match.kind().text()).text(match.duplicate() ? "yes" : "no")
            .text(key.equals(Id128.ZERO) ? "" : key.toString()).text(theirs == null ? ours.number() : theirs.number());
        text(theirs, Row::reference);
        number(ours, Row::amount);
        number(theirs, Row::amount);
        sheet.number(match.theirAmount() - match.ourAmount()); // neither is negative
        text(ours, row -> row.status().text());
        text(theirs, row -> row.status().text());
        text(ours, Row::reference);
        number(ours, Row::place);
        text(ours, Row::time);
        text(theirs, Row::time);
        number(theirs, Row::place);
        sheet.text(match.parts().scope()).text(match.parts().order()).endRow();
    }

    private void text(final Row row, final Function<Row, String> cell) {
        sheet.text(row == null ? "" : cell.apply(row));
    }

    private void number(final Row row, final ToLongFunction<Row> cell) {
        if (row == null) {
            sheet.text("");
        } else {
            sheet.number(cell.applyAsLong(row));
        }
    }

    @Override
    public void flush() throws IOException {
        sheet.finish();
    }
}
