package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.iso8583.Note.Kind;
import io.suanpan.iso8583.Response.Idle;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Books reversals, as facts: compares each with its original, and returns all or a part of the money. Thread-safe; never blocks. */
final class Reversals {
    private final IsoSettings settings;
    private final CardBooks books;

    Reversals(final IsoSettings settings, final CardBooks books) {
        this.settings = settings;
        this.books = books;
    }

    CompletableFuture<Response> decide(final CardMessage message, final List<MessageKey> keys) {
        final List<MessageKey> originals = MessageKey.originals(message, keys);
        final long amount = message.amount();
        final long kept = message.has(CardMessage.REPLACEMENT_AMOUNTS)
            ? Long.parseLong(message.firstDigits(CardMessage.REPLACEMENT_AMOUNTS, 12)) : 0;
        if (kept > amount) {
            return completedFuture(Response.INVALID_AMOUNT);
        }
        return books.find(originals).thenCompose(found -> {
            if (found.booking(original -> original.amount() == amount).isPresent()) {
                return found.booking(original -> matches(message, original)).map(original -> lower(original, kept))
                    .orElseGet(() -> completedFuture(Response.NO_ORIGINAL));
            }
            // A booking with another amount can be another payment, whose other time is that of field 90.
            return idle(found.add(new Note(Kind.EARLY_REVERSAL, amount, kept)),
                found.decline().isPresent() ? Idle.DECLINED : Idle.NO_ORIGINAL)
                .thenApply(noted -> found.bookings().isEmpty() ? noted : Response.NO_ORIGINAL);
        });
    }

    /** Lowers a booking to the amount that stays. Reversals state that amount, so their order and their repeats do not matter. */
    CompletableFuture<Response> lower(final Booking original, final long kept) {
        if (original.wasReversedTo(kept)) {
            return completedFuture(Response.DONE);
        }
        if (original.notes().has(Kind.COMPLETION)) {
            return completedFuture(Response.NO_ACTION);
        }
        final Command note = original.notes().add(new Note(Kind.REVERSAL, original.amount(), kept));
        final long amount = original.kept() - kept;
        if (original.isAuthorisation()) {
            return release(original, note, kept, Math.min(amount, original.left()));
        }
        return original.amount() == 0 ? books.change(List.of(note), null) : giveBack(original, note, amount); // 0 is a card check
    }

    private boolean matches(final CardMessage message, final Booking original) {
        final boolean hasItsKind = !message.has(CardMessage.PROCESSING_CODE)
            || (original.isRefund() ? message.isRefund() : message.isForGoods());
        return hasItsKind && message.amount() == original.amount() && original.hasCurrencyOf(message)
            && original.hasAccountsOf(message, settings);
    }

    private CompletableFuture<Response> release(final Booking original, final Command note, final long kept, final long amount) {
        if (!original.isOpen() || (kept > 0 && amount <= 0)) {
            return idle(List.of(note), Idle.ENDED);
        }
        if (original.hasOrder()) {
            final String order = original.order().number();
            return books.change(List.of(note),
                kept == 0 ? OrderCommand.fail(order) : OrderCommand.reverseAuthorization(order, number(original)).amount(amount));
        }
        return kept > 0 ? completedFuture(Response.INVALID_TRANSACTION) // a hold with an id is released whole
            : books.change(List.of(note, withId(Command.reverse(original.notes().old().id()), original)), null);
    }

    /** Money that has gone back through another port does not go back again. But the switch has moved each of its refunds in addition. */
    private CompletableFuture<Response> giveBack(final Booking original, final Command note, final long reversed) {
        final long amount = Math.min(reversed, original.left() + original.refundedBySwitch());
        if (amount <= 0) {
            return idle(List.of(note), Idle.ENDED);
        }
        if (original.hasOrder()) {
            return books.change(List.of(note), fact(original, amount));
        }
        // A refund by id is a decision, so the merchant's account can decline it.
        return books.change(List.of(note, withId(Command.refund(original.notes().old().id()).amount(amount), original)), null)
            .thenCompose(refund -> refund.isDone() ? completedFuture(refund) : books.change(List.of(note), payBack(original, amount)));
    }

    private OrderCommand fact(final Booking original, final long amount) {
        if (amount > original.left()) {
            return payBack(original, amount);
        }
        if (!original.isStep()) {
            return reverse(original, amount);
        }
        final String order = original.order().number();
        final boolean isWhole = amount == original.amount();
        if (original.isRefund()) {
            return isWhole ? OrderCommand.failRefund(order, original.key().reference()) : payBack(original, amount);
        }
        // After a reversal of the order, the ledger cannot tell what is left of one capture.
        return isWhole && original.order().timeline().stream().noneMatch(event -> event.kind() == OrderEvent.Kind.REVERSAL)
            ? OrderCommand.failCapture(order, original.key().reference()) : reverse(original, amount);
    }

    private CompletableFuture<Response> idle(final List<Command> notes, final Idle why) {
        return books.change(notes, null).thenApply(noted -> noted.isDone() ? Response.idle(why) : noted);
    }

    private static OrderCommand reverse(final Booking original, final long amount) {
        return OrderCommand.reverse(original.order().number(), number(original)).amount(amount);
    }

    /** Reversal as an order of its own, for an original that cannot take it. */
    private OrderCommand payBack(final Booking original, final long amount) {
        final OrderCommand back = original.isRefund() ? OrderCommand.pay(number(original), original.card(), original.merchant(), amount)
            : OrderCommand.pay(number(original), original.merchant(), original.card(), amount);
        return back.code(settings.purchaseCode).byChannel();
    }

    private static String number(final Booking original) {
        return "R" + (original.notes().stored() + 1) + "/" + original.key().reference();
    }

    /** The note in the same chain is the idempotency key. */
    private static Command withId(final Command command, final Booking original) {
        return command.id(UUID.randomUUID()).reference(original.key().reference());
    }
}
