package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.iso8583.Note.Kind;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Everything that the ledger has under the keys that one message can have, in their order. */
record Found(List<Notes> notes, List<Booking> bookings) {
    Optional<Booking> booking(final Predicate<Booking> fits) {
        return bookings.stream().filter(fits).findFirst();
    }

    Optional<Note> decline() {
        return notes.stream().flatMap(ofKey -> ofKey.ofKind(Kind.DECLINE)).findFirst();
    }

    /** Amount that stays of a message, if reversals have arrived before it. */
    OptionalLong keptEarly(final long amount) {
        return notes.stream().flatMap(ofKey -> ofKey.ofKind(Kind.EARLY_REVERSAL))
            .filter(note -> note.amount() == amount || note.amount() == Note.ANY_AMOUNT).mapToLong(Note::value).min();
    }

    /** Commands that add a note to each key that lacks it. */
    List<Command> add(final Note note) {
        return notes.stream().filter(ofKey -> !ofKey.all().contains(note)).map(ofKey -> ofKey.add(note)).toList();
    }
}
