package io.suanpan.iso8583;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.iso8583.Response.Idle;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Decides reversals: compares each with its original, and returns all or a part of the money. Thread-safe; never blocks. */
final class Reversals {
    private final IsoSettings settings;
    private final SuanpanClient ledger;

    Reversals(final IsoSettings settings, final SuanpanClient ledger) {
        this.settings = settings;
        this.ledger = ledger;
    }

    /** Decides a reversal. If the future fails, the outcome is unknown. */
    CompletableFuture<Response> decide(final CardMessage message, final MessageKey original) {
        final long amount = message.amount();
        final long kept = message.has(CardMessage.REPLACEMENT_AMOUNTS)
            ? Long.parseLong(message.firstDigits(CardMessage.REPLACEMENT_AMOUNTS, 12)) : 0;
        final int currency = message.has(CardMessage.CURRENCY) ? message.currency() : 0;
        final boolean isForGoods = !message.has(CardMessage.PROCESSING_CODE) || message.isForGoods();
        return ledger.submit(Transfer.read(original.id())).thenCompose(found -> {
            final boolean hasArrived = found.result() == Reason.OK || found.result() == Reason.DECLINED;
            if (hasArrived && (!isForGoods || found.amount() != amount || (currency != 0 && currency != found.ledger())
                || namesOtherAccounts(message, found))) {
                return completedFuture(Response.NO_ORIGINAL);
            }
            if (kept > amount) {
                return completedFuture(Response.INVALID_AMOUNT);
            }
            return kept == 0 ? reverseAll(original, found) : reversePart(original, found, amount - kept);
        });
    }

    /** A declined original has no accounts if it was a completion, and none that the settings did not know. */
    private boolean namesOtherAccounts(final CardMessage message, final Transfer found) {
        return (found.debitAccountId() > 0 && settings.cards.namesOther(message, found.debitAccountId()))
            || (found.creditAccountId() > 0 && settings.merchants.namesOther(message, found.creditAccountId()));
    }

    /**
     * A declined id stays declined, but the repeat of a reversal must succeed when the merchant has money again. A new id
     * is safe here, because all reversals together never give back more than the original has moved.
     */
    private CompletableFuture<Response> reverseAll(final MessageKey original, final Transfer found) {
        return reverse(original, found, original.reversalId()).thenCompose(first -> first.isDone() || first.equals(Response.NO_ACTION)
            ? completedFuture(first) : reverse(original, found, UUID.randomUUID()));
    }

    private CompletableFuture<Response> reverse(final MessageKey original, final Transfer found, final UUID id) {
        return ledger.submit(Command.reverse(original.id()).id(id).reference(original.reference())).thenApply(outcome -> {
            final Response response = respond(outcome, found);
            return switch (outcome.reason()) {
                case HOLD_ALREADY_RELEASED, HOLD_EXPIRED -> Response.idle(Idle.ENDED);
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
            return completedFuture(Response.idle(idle(found)));
        }
        final boolean isAllBack = found.refunded() == found.amount();
        return ledger.submit(Command.refund(original.id()).id(original.partialReversalId()).reference(original.reference()).amount(amount))
            .thenApply(outcome -> isAllBack && outcome.reason() == Reason.EXCEEDS_ORIGINAL_AMOUNT
                ? Response.idle(Idle.ENDED) : respond(outcome, found));
    }

    /** The answer to a repeat has the amount of the first time. An original of 0, such as a card check, has nothing to return. */
    private static Response respond(final Outcome outcome, final Transfer found) {
        final Response response = Response.of(outcome);
        final boolean isOfNothing = found.result() == Reason.OK && found.amount() == 0;
        return response.isDone() && outcome.amount() == 0 && !isOfNothing ? Response.idle(idle(found)) : response;
    }

    private static Idle idle(final Transfer found) {
        return switch (found.result()) {
            case OK -> Idle.ENDED;
            case DECLINED -> Idle.DECLINED;
            default -> Idle.NO_ORIGINAL;
        };
    }
}
