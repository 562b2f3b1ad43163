package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.iso8583.Note.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Notes of one key, as they were read. Each change is a chain that also adds the next note. So it fails if another message has changed
 * the same thing since the read.
 *
 * @param stored number of notes in the ledger
 * @param all    these notes, after those that stand for the records of an adapter up to 0.7.0
 * @param old    hold, transfer or capture that such an adapter has made, if its result is {@code OK}
 */
record Notes(MessageKey key, int stored, List<Note> all, Transfer old) {
    /** Reads the records of {@link MessageKey#oldIds()}, followed by those of the notes. */
    static Notes of(final MessageKey key, final List<Transfer> records) {
        final List<Note> stored = records.stream().skip(3).takeWhile(found -> found.result() == Reason.OK).map(Note::of).toList();
        final List<Note> all = ofOldRecords(key, records.get(0), records.get(1), records.get(2), stored);
        all.addAll(stored);
        return new Notes(key, stored.size(), all, records.get(0));
    }

    Command add(final Note note) {
        return note.toCommand(key, stored + 1);
    }

    /** Adds a note behind another one of the same chain. */
    Command addSecond(final Note note) {
        return note.toCommand(key, stored + 2);
    }

    Stream<Note> ofKind(final Kind kind) {
        return all.stream().filter(note -> note.kind() == kind);
    }

    boolean has(final Kind kind) {
        return ofKind(kind).findAny().isPresent();
    }

    Optional<Note> booking() {
        return all.stream().filter(Note::isBooking).findFirst();
    }

    private static List<Note> ofOldRecords(final MessageKey key, final Transfer payment, final Transfer reversal, final Transfer partial,
        final List<Note> stored) {
        final List<Note> notes = new ArrayList<>();
        final long amount = payment.amount();
        if (payment.result() == Reason.DECLINED) {
            notes.add(Note.decline(amount, Objects.requireNonNullElse(Response.declineCode(payment.reason()), "12")));
        }
        if (payment.result() != Reason.OK) {
            if (payment.result() == Reason.ALREADY_REVERSED || reversal.result() == Reason.OK) {
                notes.add(new Note(Kind.EARLY_REVERSAL, Note.ANY_AMOUNT, 0));
            }
            return notes;
        }
        notes.add(new Note(Kind.PAYMENT, amount, key.asTransmitted().packed()));
        if (payment.status().equals("captured")) {
            notes.add(new Note(Kind.COMPLETION, amount, 0));
        }
        if (partial.result() == Reason.OK) {
            notes.add(new Note(Kind.REVERSAL, amount, amount - partial.amount()));
            notes.add(new Note(Kind.RETURNED, partial.amount(), partial.amount()));
        }
        // Such an adapter has repeated a declined reversal with a random id.
        final boolean isAllBack = payment.refunded() == amount && stored.stream().noneMatch(note -> note.kind() == Kind.RETURNED);
        if (reversal.result() == Reason.OK || (reversal.result() == Reason.DECLINED && isAllBack)) {
            notes.add(new Note(Kind.REVERSAL, amount, 0));
        }
        return notes;
    }
}
