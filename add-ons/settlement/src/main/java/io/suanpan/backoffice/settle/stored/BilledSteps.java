package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.Map;
import java.util.UUID;

/**
 * Notes on the postings that book a row of an earlier bill, such as a chargeback. They outlast that bill and the run's directory.
 * {@code user_data_32} is the epoch day of the row.
 */
public final class BilledSteps {
    private BilledSteps() {}

    /** Notes the postings of some steps of orders, each with the date of its row. The first note of a posting counts. */
    public static void note(final Books books, final int ledger, final Map<UUID, LocalDate> steps) {
        if (!steps.isEmpty()) {
            NoteAccount.open(books, ledger);
        }
        books.send(steps.entrySet().stream().flatMap(step -> books.legs(step.getKey()).stream()
            .map(leg -> NoteAccount.note(ledger, id(leg.id())).userData32((int) step.getValue().toEpochDay()))).toList());
    }

    /** Date of the row that a posting has booked; null = it has booked none. */
    public static LocalDate rowDate(final Books books, final UUID posting) {
        final Transfer note = books.record(id(posting));
        return note.result() == Reason.OK ? LocalDate.ofEpochDay(note.userData32()) : null;
    }

    private static UUID id(final UUID posting) {
        return UUID.nameUUIDFromBytes(("suanpan billed " + posting).getBytes(StandardCharsets.UTF_8));
    }
}
