package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.iso8583.Note.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One try to book an authorisation, a purchase, a completion or a refund. A request is a decision. An advice is a fact: if the order of
 * its original cannot take it, it gets an order of its own. Never blocks.
 */
final class CardPayment {
    private final IsoSettings settings;
    private final CardBooks books;
    private final Reversals reversals;
    private final CardMessage message;
    private final List<MessageKey> keys;
    private final MessageKey key;
    private final long amount;
    private final OptionalLong card;
    private final OptionalLong merchant;
    /** Notes for the request of an advice, in the chain that books the advice. */
    private List<Command> ofRequest = List.of();

    CardPayment(final IsoSettings settings, final CardBooks books, final Reversals reversals, final CardMessage message,
        final List<MessageKey> keys) {
        this.settings = settings;
        this.books = books;
        this.reversals = reversals;
        this.message = message;
        this.keys = keys;
        key = keys.get(0);
        amount = message.amount();
        card = settings.cards.find(message);
        merchant = settings.merchants.find(message);
    }

    CompletableFuture<Response> decide() {
        if (!message.isForGoods() && !(message.isRefund() && !key.isAuthorisation())) {
            return completedFuture(Response.INVALID_TRANSACTION);
        }
        if (message.currency() == 0) {
            throw new FieldException(CardMessage.CURRENCY, "not a currency");
        }
        return books.find(keys).thenCompose(own -> {
            if (!own.bookings().isEmpty()) {
                return repeat(own);
            }
            return message.isAdvice() ? bookAdvice(own).thenCompose(this::unlessBooked) : decideRequest(own);
        });
    }

    /** Reads again before it refuses an advice, because another copy of it can have been booked since the first read. */
    private CompletableFuture<Response> unlessBooked(final Response response) {
        return response.isDone() ? completedFuture(response)
            : books.find(keys).thenCompose(own -> own.bookings().isEmpty() ? completedFuture(response) : repeat(own));
    }

    /** Answers a message that is booked. Gives the booking the new time of this copy, and applies the reversals that were waiting. */
    private CompletableFuture<Response> repeat(final Found own) {
        final Booking first = own
            .booking(found -> found.amount() == amount && found.isRefund() == message.isRefund() && found.hasCurrencyOf(message))
            .orElse(null);
        if (first == null) {
            return completedFuture(Response.DUPLICATE);
        }
        if (!first.hasAccountsOf(message, settings)) { // the settings may have changed, so this message may be paid
            throw new NoResponseException(first.key().reference() + " was booked with other accounts");
        }
        final OptionalLong kept = first.isReplaced(key) ? OptionalLong.empty() : own.keptEarly(amount);
        final boolean isApproved = message.isAdvice() || (first.stands() && kept.orElse(1) > 0);
        return books.change(own.add(first.note()), null)
            .thenCompose(noted -> kept.isPresent() ? reversals.lower(first, kept.getAsLong()) : completedFuture(noted))
            .thenApply(lowered -> isApproved ? Response.approved(first.key()) : Response.INVALID_TRANSACTION);
    }

    /** A decline is noted before it is sent, so that no late copy of the request can move money. */
    private CompletableFuture<Response> decideRequest(final Found own) {
        final Optional<Note> declined = own.decline();
        if (declined.isPresent()) {
            return declined.get().amount() == amount ? decline(own, declined.get().asDecline()) : completedFuture(Response.DUPLICATE);
        }
        if (own.keptEarly(amount).orElse(1) == 0) {
            return decline(own, Response.INVALID_TRANSACTION);
        }
        return book(own).thenCompose(response -> response.isDone() ? approve(own) : decline(own, response));
    }

    /** An advice that cannot be booked leaves no trace, so its repeat is booked once the cause is gone. */
    private CompletableFuture<Response> bookAdvice(final Found own) {
        if (message.reportsDecline()) {
            return completedFuture(Response.INVALID_TRANSACTION);
        }
        // A switch that has missed our answer can approve in our place, and then report the same payment.
        return books.find(keys.stream().map(MessageKey::asRequest).toList()).thenCompose(requests -> {
            if (requests.bookings().isEmpty()) {
                ofRequest = requests.add(requests.decline().orElse(Note.decline(amount, Response.DUPLICATE.code())));
            }
            final Predicate<Booking> fits = request -> request.isRefund() == message.isRefund() && hasPartiesOf(request);
            final Optional<Booking> standing = requests.booking(fits.and(request -> request.kept() > 0 || request.isCompleted()));
            if (standing.isPresent()) {
                return replace(own, standing.get());
            }
            requests.booking(fits.and(Booking::isAuthorisation))
                .ifPresent(reversed -> ofRequest = List.of(reversed.notes().add(new Note(Kind.FOLLOWED, amount, key.packed()))));
            return book(own).thenCompose(response -> response.isDone() ? approve(own) : completedFuture(response));
        });
    }

    /** Makes the booking of a request that of its advice. A half-done reversal looks like a partial one, so it is finished first. */
    private CompletableFuture<Response> replace(final Found own, final Booking request) {
        if (request.keptInTheEnd() < request.kept()) {
            return reversals.lower(request, request.keptInTheEnd()).thenApply(lowered -> again(lowered, "a reversal of its request"));
        }
        if (request.amount() != amount || (request.kept() != amount && !request.isCompleted()) || request.notes().has(Kind.REFUND_AGAIN)) {
            return completedFuture(Response.DUPLICATE);
        }
        final Command note = request.notes().add(new Note(Kind.ADVICE, amount, 0));
        return books.change(Stream.concat(own.add(request.note()).stream(), Stream.of(note)).toList(), null)
            .thenCompose(noted -> books.find(keys)).thenCompose(this::repeat);
    }

    private CompletableFuture<Response> approve(final Found own) {
        return own.keptEarly(amount).isPresent() ? books.find(keys).thenCompose(this::repeat) : completedFuture(Response.approved(key));
    }

    private CompletableFuture<Response> decline(final Found own, final Response response) {
        return books.change(own.add(Note.decline(amount, response.code())), null).thenApply(noted -> response);
    }

    private CompletableFuture<Response> book(final Found own) {
        if (key.isAuthorisation() || !message.has(CardMessage.ORIGINAL_DATA)) {
            return message.isRefund() && !message.isAdvice() ? completedFuture(Response.NO_ORIGINAL) : pay(own, List.of());
        }
        final List<MessageKey> originals = MessageKey.originals(message, keys);
        if (message.isRefund()) {
            return books.find(originals).thenCompose(found -> refund(own, found));
        }
        if (!originals.get(0).isAuthorisation()) {
            throw new FieldException(CardMessage.ORIGINAL_DATA, "type not 0100");
        }
        // A terminal does not know whether the switch has approved in our place.
        return books.find(originals.stream().flatMap(one -> Stream.of(one.asAdvice(), one.asRequest())).toList())
            .thenCompose(found -> complete(own, found));
    }

    private CompletableFuture<Response> complete(final Found own, final Found originals) {
        if (originals.bookings().isEmpty()) { // a late authorisation must not reserve what is paid
            return message.isAdvice() ? pay(own, originals.add(new Note(Kind.EARLY_REVERSAL, Note.ANY_AMOUNT, 0)))
                : completedFuture(Response.NO_ORIGINAL);
        }
        final Booking authorisation = originals.booking(this::hasPartiesOf).orElse(null);
        if (authorisation == null) {
            return message.isAdvice() ? pay(own, List.of()) : completedFuture(Response.INVALID_TRANSACTION);
        }
        final Optional<Note> followed = authorisation.notes().ofKind(Kind.FOLLOWED).findFirst();
        if (followed.isPresent()) {
            return books.find(List.of(key.unpack(followed.get().value()))).thenCompose(advice -> complete(own, advice));
        }
        if (!message.isAdvice() && (!authorisation.isOpen() || amount > authorisation.left())) {
            return completedFuture(authorisation.isOpen() ? Response.INVALID_AMOUNT : Response.INVALID_TRANSACTION);
        }
        final List<Command> commands = new ArrayList<>(List.of(authorisation.notes().add(new Note(Kind.COMPLETION, amount, 0))));
        if (authorisation.hasOrder() && (amount > 0 || authorisation.isOpen())) { // a capture must pay or release something
            final OrderCommand capture = OrderCommand.capture(authorisation.order().number(), key.reference()).amount(amount);
            return change(own, commands, authorisation.note().order(), capture);
        }
        if (authorisation.isOpen()) {
            commands
                .add(Command.release(authorisation.old().id()).id(UUID.randomUUID()).reference(authorisation.key().reference()));
        }
        // The hold has passed all checks, so they must not stop its completion.
        return change(own, commands, key.packed(), order(authorisation.card(), authorisation.merchant()).byChannel());
    }

    private CompletableFuture<Response> refund(final Found own, final Found originals) {
        final List<Note> parts = own.notes().stream().flatMap(notes -> notes.ofKind(Kind.PART)).distinct().toList();
        final Booking sale = originals.booking(found -> !found.isAuthorisation() && !found.isRefund() && hasPartiesOf(found)
            && parts.stream().allMatch(paid -> paid.order() == found.note().order())).orElse(null);
        if (sale == null || !sale.hasOrder()) {
            if (!message.isAdvice() || !parts.isEmpty()) {
                return completedFuture(Response.NO_ORIGINAL);
            }
            return sale == null || amount == 0 ? pay(own, List.of()) : refundOld(own, sale);
        }
        if (message.isAdvice()) {
            return refundAsFact(own, sale, parts);
        }
        return amount > 0 && amount <= Math.min(sale.left(), sale.kept() - sale.order().refunded()) ? refundStep(own, sale, amount)
            : completedFuture(Response.INVALID_AMOUNT);
    }

    private CompletableFuture<Response> refundOld(final Found own, final Booking sale) {
        final Note note = new Note(Kind.REFUND, amount, key.packed(), sale.key().packed());
        return reversals.returnOfOld(sale, amount, "E1/" + key.reference(),
            returned -> Stream.of(own.add(note), ofRequest, List.of(sale.notes().add(returned))).flatMap(List::stream).toList());
    }

    /** Pays first what the order cannot take. The step with the rest books the message, so a repeat completes an interrupted one. */
    private CompletableFuture<Response> refundAsFact(final Found own, final Booking sale, final List<Note> parts) {
        final long due = amount - parts.stream().mapToLong(Note::amount).sum();
        final long excess = due - sale.unrefunded();
        if (parts.isEmpty() && (amount == 0 || excess == amount)) {
            return pay(own, List.of());
        }
        if (excess <= 0) {
            return due > 0 ? refundStep(own, sale, due) : completedFuture(Response.DUPLICATE);
        }
        final Command note = sale.ofOrder().add(new Note(Kind.EXCESS, excess, 0));
        final OrderCommand call = reversals.pay("E" + (parts.size() + 1) + "/" + key.reference(), sale.merchant(), sale.card(), excess);
        if (excess == due) {
            return change(own, List.of(note), sale.note().order(), call);
        }
        final Note part = new Note(Kind.PART, excess, parts.size(), sale.note().order());
        return books.change(Stream.of(own.add(part), ofRequest, List.of(note)).flatMap(List::stream).toList(), call)
            .thenApply(paid -> again(paid, "its own excess"));
    }

    /** Ends this try after a change that the next one must read. */
    private static Response again(final Response changed, final String change) {
        if (changed.isDone()) {
            throw new CardBooks.OutdatedException(change);
        }
        return changed;
    }

    private CompletableFuture<Response> refundStep(final Found own, final Booking sale, final long part) {
        return change(own, List.of(), sale.note().order(), OrderCommand.refund(sale.order().number(), key.reference()).amount(part));
    }

    /** Books the message as an order of its own. A call has no currency, so the card's account is compared with it first. */
    private CompletableFuture<Response> pay(final Found own, final List<Command> commands) {
        if (card.isEmpty() || merchant.isEmpty()) {
            return completedFuture(card.isEmpty() ? Response.NO_CARD : Response.NO_MERCHANT);
        }
        return books.accounts(card.getAsLong(), merchant.getAsLong()).thenCompose(accounts -> {
            if (accounts.get(0) == null || accounts.get(1) == null) {
                return completedFuture(accounts.get(0) == null ? Response.NO_CARD : Response.NO_MERCHANT);
            }
            return accounts.get(0).ledger() != message.currency() ? completedFuture(Response.INVALID_TRANSACTION)
                : change(own, commands, key.packed(), order(card.getAsLong(), merchant.getAsLong()));
        });
    }

    private OrderCommand order(final long cardId, final long merchantId) {
        if (message.isRefund()) {
            return OrderCommand.pay(key.reference(), merchantId, cardId, amount).code(settings.purchaseCode);
        }
        final OrderCommand sale = OrderCommand.pay(key.reference(), cardId, merchantId, amount);
        return key.isAuthorisation() ? sale.code(settings.authorisationCode).authorize(settings.holdTimeoutS)
            : sale.code(settings.purchaseCode);
    }

    private CompletableFuture<Response> change(final Found own, final List<Command> more, final long order, final OrderCommand call) {
        final Note note = new Note(message.isRefund() ? Kind.REFUND : Kind.PAYMENT, amount, key.packed(), order);
        return books.change(Stream.of(own.add(note), ofRequest, more).flatMap(List::stream).toList(),
            message.isAdvice() ? call.byChannel() : call);
    }

    private boolean hasPartiesOf(final Booking other) {
        return other.hasCurrencyOf(message) && other.hasAccountsOf(message, settings);
    }
}
