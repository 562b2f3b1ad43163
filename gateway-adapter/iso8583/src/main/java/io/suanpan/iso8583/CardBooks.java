package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads what the ledger has of messages, and changes it on the condition that it is still so. Thread-safe; never blocks. */
final class CardBooks {
    private static final Logger LOG = LoggerFactory.getLogger(CardBooks.class);
    /** Enough for a booking, one later event, and the free id after them. */
    private static final int FIRST_READ = 3;
    /** Results that the adapter has ruled out by its reads, so the books have changed since. */
    private static final Set<Reason> OUTDATED = Set.of(Reason.EXCEEDS_ORIGINAL_AMOUNT, Reason.EXCEEDS_HOLD_AMOUNT,
        Reason.ORDER_NOT_AUTHORIZED, Reason.ORDER_NOT_PAID, Reason.ORDER_CANCELLED, Reason.HOLD_EXPIRED,
        Reason.HOLD_ALREADY_CAPTURED, Reason.HOLD_ALREADY_RELEASED);

    private final SuanpanClient ledger;

    /** Thrown when a change has done nothing, because the books have changed since they were read. */
    static final class OutdatedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutdatedException(final String result) {
            super(result, null, false, false);
        }
    }

    CardBooks(final SuanpanClient ledger) {
        this.ledger = ledger;
    }

    CompletableFuture<Found> find(final List<MessageKey> keys) {
        return all(keys.stream().map(key -> notes(key, FIRST_READ))).thenCompose(notes -> all(
            notes.stream().map(Notes::booking).flatMap(Optional::stream).distinct().map(note -> booking(note, notes)))
            .thenApply(bookings -> new Found(notes, bookings)));
    }

    /** Reads accounts; null = there is no such account. */
    CompletableFuture<List<Account>> accounts(final long... ids) {
        return ledger.submit(Account.readAll(ids));
    }

    /**
     * Applies commands and a call, all or none. A decline leaves no trace. The future fails unless the outcome is certain.
     *
     * @param commands begin with a note, unless there is nothing to do
     * @param call     null = none
     */
    CompletableFuture<Response> change(final List<Command> commands, final OrderCommand call) {
        return commands.isEmpty() ? completedFuture(Response.DONE)
            : ledger.submit(Chain.of(commands, call)).thenApply(outcome -> respond(outcome, call));
    }

    private static Response respond(final Outcome outcome, final OrderCommand call) {
        final Reason reason = outcome.reason();
        if (reason != null && (reason.text().startsWith("exists") || OUTDATED.contains(reason))) {
            throw new OutdatedException(outcome.text());
        }
        if (reason == Reason.OUT_OF_BOUNDS && call != null) {
            LOG.error("NOT BOOKED: {} gets no response: {}. A restricted SUANPAN_KEY needs --channel-facts, and cannot have --guarded-only",
                call, outcome.text());
        }
        return Response.of(outcome);
    }

    private CompletableFuture<Notes> notes(final MessageKey key, final int most) {
        final List<UUID> ids = new ArrayList<>(key.oldIds());
        IntStream.rangeClosed(1, most).mapToObj(key::noteId).forEach(ids::add);
        return ledger.submit(Transfer.readAll(ids)).thenApply(records -> Notes.of(key, records))
            .thenCompose(notes -> notes.stored() < most ? completedFuture(notes) : notes(key, 2 * most));
    }

    private CompletableFuture<Booking> booking(final Note note, final List<Notes> known) {
        final MessageKey first = known.get(0).key().unpack(note.value());
        return known.stream().filter(notes -> notes.key().equals(first)).findFirst().map(CompletableFuture::completedFuture)
            .orElseGet(() -> notes(first, FIRST_READ))
            .thenCompose(notes -> note.order() == 0 || note.order() == note.value() ? withOrder(notes, note, notes)
                : notes(first.unpack(note.order()), FIRST_READ).thenCompose(ofOrder -> withOrder(notes, note, ofOrder)));
    }

    private CompletableFuture<Booking> withOrder(final Notes notes, final Note note, final Notes ofOrder) {
        if (ofOrder.old().result() == Reason.OK) {
            return completedFuture(new Booking(notes, note, null, ofOrder));
        }
        return ledger.submit(OrderRecord.read(ofOrder.key().reference())).thenApply(order -> {
            if (order == null) {
                throw new NoResponseException(notes.key().reference() + " was booked, but the node has forgotten it");
            }
            return new Booking(notes, note, order, ofOrder);
        });
    }

    private static <T> CompletableFuture<List<T>> all(final Stream<CompletableFuture<T>> reads) {
        final List<CompletableFuture<T>> sent = reads.toList();
        return CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new))
            .thenApply(done -> sent.stream().map(CompletableFuture::join).toList());
    }
}
