package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;

import io.suanpan.client.SuanpanClient;
import io.suanpan.iso8583.CardBooks.OutdatedException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers messages, as the issuer of the cards, and reports those that it could not book. Thread-safe; never blocks. */
final class Issuer {
    private static final Logger LOG = LoggerFactory.getLogger(Issuer.class);
    /** A try is repeated only if another message about the same payment has come first. */
    private static final int TRIES = 10;
    /** Sign-on, sign-off, cutover and echo test. */
    private static final Set<String> NETWORK_CODES = Set.of("001", "002", "201", "301");

    private final IsoSettings settings;
    private final CardBooks books;
    private final Clock clock;
    private final Reversals reversals;

    Issuer(final IsoSettings settings, final SuanpanClient ledger, final Clock clock) {
        this.settings = settings;
        this.books = new CardBooks(ledger);
        this.clock = clock;
        this.reversals = new Reversals(settings, books);
    }

    /** Answers a message. If the future fails, the outcome is unknown and the switch must get no response. */
    CompletableFuture<Response> decide(final CardMessage message) {
        return decide(message, TRIES).thenApply(response -> logIfNotBooked(message, response));
    }

    private CompletableFuture<Response> decide(final CardMessage message, final int tries) {
        return completedFuture(message).thenCompose(this::book).exceptionallyCompose(failure -> {
            if (failure.getCause() instanceof FieldException fault) {
                return completedFuture(Response.formatError(fault));
            }
            if (failure.getCause() instanceof OutdatedException outdated) {
                return tries > 1 ? decide(message, tries - 1)
                    : failedFuture(new NoResponseException(describe(message) + " meets " + outdated.getMessage()));
            }
            return failedFuture(failure);
        });
    }

    private CompletableFuture<Response> book(final CardMessage message) {
        return switch (message.type()) {
            case CardMessage.AUTHORISATION, CardMessage.AUTHORISATION_ADVICE, CardMessage.FINANCIAL, CardMessage.FINANCIAL_ADVICE ->
                new CardPayment(settings, books, reversals, message, keys(message)).decide();
            case CardMessage.REVERSAL, CardMessage.REVERSAL_ADVICE -> reversals.decide(message, keys(message));
            case CardMessage.NETWORK, CardMessage.NETWORK_ADVICE -> completedFuture(network(message));
            default -> completedFuture(Response.INVALID_TRANSACTION);
        };
    }

    private static Response network(final CardMessage message) {
        return NETWORK_CODES.contains(message.text(CardMessage.NETWORK_CODE)) ? Response.DONE : Response.INVALID_TRANSACTION;
    }

    private List<MessageKey> keys(final CardMessage message) {
        return MessageKey.of(message, LocalDate.now(clock));
    }

    /** Many switches ignore the response code of an advice or a reversal, so an operator must hear of one that moves no money. */
    private Response logIfNotBooked(final CardMessage message, final Response response) {
        if ((message.isAdvice() || message.isReversal()) && !response.isDone()) {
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
            final List<MessageKey> keys = keys(message);
            text = keys.get(0).reference();
            if (!message.isReversal()) {
                return text;
            }
            final List<MessageKey> originals = MessageKey.originals(message, keys);
            return text + ", the reversal of " + originals.stream().filter(key -> !key.isLocal()).findFirst().orElseThrow().reference()
                + ",";
        } catch (final FieldException | NoResponseException e) {
            return text;
        }
    }
}
