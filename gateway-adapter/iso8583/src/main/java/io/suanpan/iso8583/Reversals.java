package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.iso8583.Note.Kind;
import io.suanpan.iso8583.Response.Idle;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongFunction;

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
                return found.booking(original -> matches(message, original))
                    .map(original -> original.isReplaced(originals.get(0)) ? completedFuture(Response.idle(Idle.DECLINED))
                        : lower(original, kept))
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
        final Note last = original.notes().all().stream().filter(one -> one.kind() == Kind.REVERSAL || one.kind() == Kind.REFUND_AGAIN)
            .reduce(original.note(), (earlier, later) -> later);
        if (last.kind() == Kind.REFUND_AGAIN) {
            return thenLower(refundAgain(original, last), original, kept);
        }
        if (original.wasReversedTo(kept)) {
            return completedFuture(Response.DONE);
        }
        if (original.isCompleted()) {
            return completedFuture(Response.NO_ACTION);
        }
        final Command note = original.notes().add(reversal(original, kept));
        final long amount = original.kept() - kept;
        if (original.isAuthorisation()) {
            return release(original, note, kept, Math.min(amount, original.left()));
        }
        if (original.amount() == 0) { // a card check
            return books.change(List.of(note), null);
        }
        return original.isRefund() && original.isStep() ? takeBack(original, kept) : giveBack(original, kept);
    }

    /**
     * Pays the card for a sale with an id. A refund by id takes what it can, so that nobody refunds that again. But it is a decision, so
     * an order with the given number pays what it leaves, or all if it is declined.
     *
     * @param notes returns the notes of the change, among them the given one for the sale
     */
    CompletableFuture<Response> returnOfOld(final Booking sale, final long amount, final String number,
        final Function<Note, List<Command>> notes) {
        final LongFunction<CompletableFuture<Response>> change = byId -> {
            final List<Command> commands = new ArrayList<>(notes.apply(new Note(Kind.RETURNED, amount, byId)));
            if (byId > 0) {
                commands.add(withId(Command.refund(sale.old().id()).amount(byId), sale));
            }
            return books.change(commands, byId == amount ? null : pay(number, sale.merchant(), sale.card(), amount - byId));
        };
        return change.apply(Math.min(amount, sale.amount() - sale.old().refunded()))
            .thenCompose(first -> first.isDone() ? completedFuture(first) : change.apply(0));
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
            : books.change(List.of(note, withId(Command.reverse(original.old().id()), original)), null);
    }

    /** Takes what is left of the original, then what open disputes have, and only then pays an excess. Each is a partial reversal. */
    private CompletableFuture<Response> giveBack(final Booking original, final long kept) {
        final long due = Math.min(original.kept() - kept, original.reversible());
        final Command note = original.notes().add(reversal(original, kept));
        if (due <= 0) {
            return idle(List.of(note), Idle.ENDED);
        }
        if (!original.hasOrder()) {
            return returnOfOld(original, due, number(original), returned -> original.add(reversal(original, kept), returned));
        }
        final long amount = Math.min(due, original.left() > 0 ? original.left() : original.unrefunded() - original.order().chargedBack());
        if (amount <= 0) {
            return books.change(original.addWithExcess(reversal(original, kept), due, due), toCard(original, due));
        }
        final OrderCommand call = original.left() > 0 ? fact(original, amount)
            : OrderCommand.refund(original.order().number(), number(original)).amount(amount).byChannel();
        return amount == due ? books.change(List.of(note), call)
            : thenLower(books.change(List.of(original.notes().add(step(original, amount, kept))), call), original, kept);
    }

    /** Reverses a refund step. Takes the excess of its order first, so that no money is both returned and refundable. */
    private CompletableFuture<Response> takeBack(final Booking refund, final long kept) {
        final long due = refund.kept() - kept;
        final boolean hasFailedElsewhere = refund.hasFailed() && !refund.notes().has(Kind.REFUND_AGAIN);
        if (due <= 0 || (refund.hasFailed() && refund.excess() == 0)) {
            return idle(List.of(refund.notes().add(reversal(refund, kept))), Idle.ENDED);
        }
        if (!refund.hasOrder()) { // nothing undoes a refund by id
            return books.change(refund.add(reversal(refund, kept), new Note(Kind.RETURNED, -due, 0)), fromCard(refund, due));
        }
        if (hasFailedElsewhere || due > refund.excess() + refund.left()) { // no note guards these reads, so read again
            return read(refund).thenCompose(
                again -> again.notes().stored() == refund.notes().stored() ? completedFuture(Response.INVALID_AMOUNT) : lower(again, kept));
        }
        final long amount = Math.min(due, refund.excess());
        if (amount > 0) {
            return thenLower(books.change(refund.addWithExcess(step(refund, amount, kept), -amount, 0),
                fromCard(refund, amount)), refund, kept);
        }
        final Note note = due == refund.left() ? reversal(refund, kept) : new Note(Kind.REFUND_AGAIN, refund.left() - due, kept);
        return thenLower(books.change(refund.addWithExcess(note, 0, 0),
            OrderCommand.failRefund(refund.order().number(), refund.key().reference()).attempt(refund.attempt())), refund, kept);
    }

    /** Second half of the partial reversal of a refund. Other messages can have taken the money of the order since the first. */
    private CompletableFuture<Response> refundAgain(final Booking refund, final Note owed) {
        final Note done = reversal(refund, owed.value());
        final long excess = owed.amount() - refund.unrefunded();
        if (excess > 0) {
            final Note note = excess == owed.amount() ? done : new Note(Kind.REFUND_AGAIN, refund.unrefunded(), owed.value());
            return books.change(refund.addWithExcess(note, excess, 0), toCard(refund, excess));
        }
        return books.change(List.of(refund.notes().add(done)), OrderCommand.refund(refund.order().number(), refund.key().reference())
            .attempt(refund.attempt() + 1).amount(owed.amount()).byChannel());
    }

    /** Goes on from what the ledger has, as the repeat of an interrupted reversal does. */
    private CompletableFuture<Response> thenLower(final CompletableFuture<Response> change, final Booking original, final long kept) {
        return change.thenCompose(part -> part.isDone() ? read(original).thenCompose(again -> lower(again, kept)) : completedFuture(part));
    }

    private CompletableFuture<Booking> read(final Booking original) {
        return books.find(List.of(original.key())).thenApply(found -> found.bookings().get(0));
    }

    private static OrderCommand fact(final Booking original, final long amount) {
        // After a reversal of the order, the ledger cannot tell what is left of one capture.
        return original.isStep() && amount == original.amount()
            && original.order().timeline().stream().noneMatch(event -> event.kind() == OrderEvent.Kind.REVERSAL)
                ? OrderCommand.failCapture(original.order().number(), original.key().reference()) : reverse(original, amount);
    }

    private static Note reversal(final Booking original, final long kept) {
        return new Note(Kind.REVERSAL, original.amount(), kept);
    }

    /** Note of a step that returns an amount on the way to what stays. */
    private static Note step(final Booking original, final long amount, final long kept) {
        final long now = original.kept() - amount;
        return new Note(Kind.REVERSAL, original.amount(), now, now - kept);
    }

    private CompletableFuture<Response> idle(final List<Command> notes, final Idle why) {
        return books.change(notes, null).thenApply(noted -> noted.isDone() ? Response.idle(why) : noted);
    }

    private static OrderCommand reverse(final Booking original, final long amount) {
        return OrderCommand.reverse(original.order().number(), number(original)).amount(amount);
    }

    private OrderCommand toCard(final Booking original, final long amount) {
        return pay(number(original), original.merchant(), original.card(), amount);
    }

    private OrderCommand fromCard(final Booking refund, final long amount) {
        return pay(number(refund), refund.card(), refund.merchant(), amount);
    }

    /** Order of its own, for money that the order of an original cannot take. */
    OrderCommand pay(final String number, final long payer, final long payee, final long amount) {
        return OrderCommand.pay(number, payer, payee, amount).code(settings.purchaseCode).byChannel();
    }

    private static String number(final Booking original) {
        return "R" + (original.notes().stored() + 1) + "/" + original.key().reference();
    }

    /** The note in the same chain is the idempotency key. */
    private static Command withId(final Command command, final Booking original) {
        return command.id(UUID.randomUUID()).reference(original.key().reference());
    }
}
