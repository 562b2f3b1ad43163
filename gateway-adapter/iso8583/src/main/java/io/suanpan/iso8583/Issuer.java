package io.suanpan.iso8583;

import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.time.Clock;
import java.time.LocalDate;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides requests, as the issuer of the cards: turns each one into commands of the ledger. Thread-safe; never blocks. */
final class Issuer {
    private static final Logger LOG = LoggerFactory.getLogger(Issuer.class);
    /** Ids that no account can have. The ledger then declines for good, unless it has paid an earlier copy of the message. */
    private static final long NO_CARD = -2;
    private static final long NO_MERCHANT = -3;
    /** Sign-on, sign-off, cutover and echo test. */
    private static final Set<String> NETWORK_CODES = Set.of("001", "002", "201", "301");

    private final IsoSettings settings;
    private final SuanpanClient ledger;
    private final Clock clock;
    private final Reversals reversals;

    Issuer(final IsoSettings settings, final SuanpanClient ledger, final Clock clock) {
        this.settings = settings;
        this.ledger = ledger;
        this.clock = clock;
        this.reversals = new Reversals(settings, ledger);
    }

    /** Decides a request. If the future fails, the outcome is unknown and the switch must get no response. */
    CompletableFuture<Response> decide(final CardMessage message) {
        return book(message).thenApply(response -> logIfNotBooked(message, response));
    }

    private CompletableFuture<Response> book(final CardMessage message) {
        try {
            return switch (message.type()) {
                case CardMessage.AUTHORISATION, CardMessage.FINANCIAL, CardMessage.FINANCIAL_ADVICE -> pay(message, key(message));
                case CardMessage.REVERSAL, CardMessage.REVERSAL_ADVICE -> reversals.decide(message, key(message).original(message));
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
        if (!message.isForGoods()) {
            return now(Response.INVALID_TRANSACTION);
        }
        final int currency = message.currency();
        if (currency == 0) { // a capture would take it as any currency
            throw new FieldException(CardMessage.CURRENCY, "not a currency");
        }
        final Command command = operation(message, key).id(key.id()).reference(key.reference()).amount(message.amount()).ledger(currency)
            .debitAccountId(settings.cards.find(message).orElse(NO_CARD))
            .creditAccountId(settings.merchants.find(message).orElse(NO_MERCHANT));
        return ledger.submit(command).thenCompose(outcome -> {
            final Response response = Response.of(outcome);
            if (!response.isDone()) {
                return now(response);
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

    /**
     * The ledger answers {@code exists} also for a payment that has ended. An approval would then give goods away. An
     * authorisation is approved only while it reserves its amount.
     */
    private CompletableFuture<Response> approveAgain(final MessageKey key) {
        return ledger.submit(Transfer.read(key.id())).thenCompose(paid -> {
            if (paid.result() != Reason.OK) {
                throw new NoResponseException(key.reference() + " was paid, but the node has forgotten it");
            }
            if (key.type() == CardMessage.AUTHORISATION) {
                return now(approveIf(paid.isOpen() && paid.remaining() >= paid.amount(), key));
            }
            return ledger.submit(Transfer.read(key.reversalId())).thenApply(reversal -> switch (reversal.result()) {
                case NOT_FOUND -> approveIf(paid.amount() == 0 || paid.refunded() < paid.amount(), key);
                case OK -> Response.INVALID_TRANSACTION;
                default -> throw new NoResponseException(key.reference() + " was paid, and may have been reversed");
            });
        });
    }

    private static Response approveIf(final boolean stands, final MessageKey key) {
        return stands ? Response.approved(key.id()) : Response.INVALID_TRANSACTION;
    }

    /** Many switches ignore the response code of an advice or a reversal, so an operator must hear of one that moves no money. */
    private Response logIfNotBooked(final CardMessage message, final Response response) {
        if (message.isReport() && !response.isDone()) {
            LOG.warn("NOT BOOKED: {} got response code {}{}. Compare it with the switch's records", describe(message), response.code(),
                response.detail() == null ? "" : " (" + response.detail() + ")");
        } else if (response.idle() != null) {
            LOG.warn("NO MONEY RETURNED: {} got response code 00 ({}). Compare it with the switch's records", describe(message),
                response.idle().label());
        }
        return response;
    }

    /** Names a message for the log, as far as its fields allow. Unchecked fields stay out, because they can contain card data. */
    private String describe(final CardMessage message) {
        String text = "a message of type 0" + Integer.toHexString(message.type());
        try {
            final MessageKey key = MessageKey.of(message, settings.usesLocalTime, LocalDate.now(clock));
            text = key.reference();
            return message.isReversal() ? text + ", the reversal of " + key.original(message).reference() + "," : text;
        } catch (final FieldException e) {
            return text;
        }
    }

    private static CompletableFuture<Response> now(final Response response) {
        return CompletableFuture.completedFuture(response);
    }
}
