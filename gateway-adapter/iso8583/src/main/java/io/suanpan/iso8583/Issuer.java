package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.time.Clock;
import java.time.LocalDate;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides requests, as the issuer of the cards: turns each one into commands of the ledger. Thread-safe; never blocks. */
final class Issuer {
    private static final Logger LOG = LoggerFactory.getLogger(Issuer.class);
    /** Ids that no account can have. The ledger then declines for good, unless it has paid an earlier copy of the message. */
    private static final long NO_CARD = -2;
    private static final long NO_MERCHANT = -3;
    private static final String GOODS_AND_SERVICES = "00";
    /** Sign-on, sign-off, cutover and echo test. */
    private static final Set<String> NETWORK_CODES = Set.of("001", "002", "201", "301");

    private final IsoSettings settings;
    private final SuanpanClient ledger;
    private final Clock clock;

    Issuer(final IsoSettings settings, final SuanpanClient ledger, final Clock clock) {
        this.settings = settings;
        this.ledger = ledger;
        this.clock = clock;
    }

    /** Decides a request. If the future fails, the outcome is unknown and the switch must get no response. */
    CompletableFuture<Response> decide(final CardMessage message) {
        try {
            return switch (message.type()) {
                case CardMessage.AUTHORISATION, CardMessage.FINANCIAL, CardMessage.FINANCIAL_ADVICE -> pay(message, key(message));
                case CardMessage.REVERSAL, CardMessage.REVERSAL_ADVICE -> reverse(message, key(message).original(message));
                case CardMessage.NETWORK, CardMessage.NETWORK_ADVICE -> now(network(message));
                default -> now(Response.INVALID_TRANSACTION);
            };
        } catch (final FieldException e) {
            return now(Response.formatError(e));
        } catch (final RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private static Response network(final CardMessage message) {
        return NETWORK_CODES.contains(message.text(CardMessage.NETWORK_CODE)) ? Response.DONE : Response.INVALID_TRANSACTION;
    }

    private MessageKey key(final CardMessage message) {
        final LocalDate today = LocalDate.now(clock);
        final MessageKey key = MessageKey.of(message, settings.usesLocalTime, today);
        if (!key.isNear(today)) {
            throw new NoResponseException("the time " + key.time() + " is more than " + MessageKey.WINDOW_DAYS + " days from today");
        }
        return key;
    }

    private CompletableFuture<Response> pay(final CardMessage message, final MessageKey key) {
        if (!message.digits(CardMessage.PROCESSING_CODE, 6).startsWith(GOODS_AND_SERVICES)) {
            return now(Response.INVALID_TRANSACTION);
        }
        final int currency = Integer.parseInt(message.digits(CardMessage.CURRENCY, 3));
        if (currency == 0) { // a capture would take it as any currency
            throw new FieldException(CardMessage.CURRENCY, "not a currency");
        }
        final Command command = operation(message, key).id(key.id()).reference(key.reference()).amount(message.amount()).ledger(currency)
            .debitAccountId(settings.cards.find(message).orElse(NO_CARD))
            .creditAccountId(settings.merchants.find(message).orElse(NO_MERCHANT));
        return ledger.submit(command).thenCompose(outcome -> {
            final Response response = Response.of(outcome);
            if (!response.isDone()) {
                return now(key.type() == CardMessage.FINANCIAL_ADVICE ? logIfNotBooked("completion", key, response) : response);
            }
            return outcome.reason() == Reason.EXISTS ? approveAgain(key) : now(Response.approved(key.id()));
        });
    }

    private Command operation(final CardMessage message, final MessageKey key) {
        if (key.type() == CardMessage.AUTHORISATION) {
            return Command.hold().code(settings.authorisationCode).timeoutS(settings.holdTimeoutS);
        }
        if (key.type() == CardMessage.FINANCIAL && !message.has(CardMessage.ORIGINAL_DATA)) {
            return Command.transfer().code(settings.purchaseCode);
        }
        final MessageKey authorisation = key.original(message);
        if (authorisation.type() != CardMessage.AUTHORISATION) {
            throw new FieldException(CardMessage.ORIGINAL_DATA, "type not 0100");
        }
        return Command.capture(authorisation.id());
    }

    /** The ledger answers {@code exists} also after a reversal. An approval would then give goods away. */
    private CompletableFuture<Response> approveAgain(final MessageKey key) {
        return ledger.submit(Transfer.read(key.reversalId())).thenApply(reversal -> switch (reversal.result()) {
            case NOT_FOUND -> Response.approved(key.id());
            case OK -> Response.INVALID_TRANSACTION;
            default -> throw new NoResponseException(key.reference() + " was paid, and may have been reversed");
        });
    }

    private CompletableFuture<Response> reverse(final CardMessage message, final MessageKey original) {
        final long amount = message.amount();
        final long kept = message.has(CardMessage.REPLACEMENT_AMOUNTS)
            ? Long.parseLong(message.firstDigits(CardMessage.REPLACEMENT_AMOUNTS, 12)) : 0;
        final OptionalLong card = message.has(settings.cards.field()) ? settings.cards.find(message) : OptionalLong.empty();
        return ledger.submit(Transfer.read(original.id())).thenCompose(found -> {
            final boolean isOtherCard = card.isPresent() && card.getAsLong() != found.debitAccountId();
            if (found.result() == Reason.OK && (found.amount() != amount || isOtherCard)) {
                return now(Response.NO_ORIGINAL);
            }
            if (kept > amount) {
                return now(Response.INVALID_AMOUNT);
            }
            return kept == 0 ? reverseAll(original) : reversePart(original, found, amount - kept);
        }).thenApply(response -> logIfNotBooked("reversal of", original, response));
    }

    /**
     * A declined id stays declined, but the repeat of a reversal must succeed when the merchant has money again. A new id
     * is safe here, because all reversals together never give back more than the original has moved.
     */
    private CompletableFuture<Response> reverseAll(final MessageKey original) {
        return sendReversal(original, original.reversalId()).thenCompose(
            first -> first.isDone() || first.equals(Response.NO_ACTION) ? now(first) : sendReversal(original, UUID.randomUUID()));
    }

    private CompletableFuture<Response> sendReversal(final MessageKey original, final UUID id) {
        return ledger.submit(Command.reverse(original.id()).id(id).reference(original.reference())).thenApply(outcome -> {
            final Response response = Response.of(outcome);
            return switch (outcome.reason()) {
                case HOLD_ALREADY_RELEASED, HOLD_EXPIRED -> Response.DONE;
                case HOLD_ALREADY_CAPTURED -> Response.NO_ACTION;
                default -> response;
            };
        });
    }

    private CompletableFuture<Response> reversePart(final MessageKey original, final Transfer found, final long amount) {
        if (found.result() == Reason.NOT_FOUND) {
            throw new NoResponseException("a partial reversal has arrived before " + original.reference());
        }
        if (found.result() != Reason.OK) {
            return now(Response.NO_ORIGINAL);
        }
        return ledger.submit(Command.refund(original.id()).id(original.partialReversalId()).reference(original.reference()).amount(amount))
            .thenApply(Response::of);
    }

    /** Many switches ignore the response code of an advice, so an operator must hear of it. */
    private static Response logIfNotBooked(final String kind, final MessageKey key, final Response response) {
        if (!response.isDone()) {
            LOG.warn("NOT BOOKED: {} {} got response code {}. Compare it with the switch's records", kind, key.reference(),
                response.code());
        }
        return response;
    }

    private static CompletableFuture<Response> now(final Response response) {
        return CompletableFuture.completedFuture(response);
    }
}
