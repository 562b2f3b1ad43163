package io.suanpan.spring;

import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Calls on orders that wait in the {@link Outbox} for their commit. A dry run judges a call, and holds keep the money that it needs.
 * Thread-safe.
 */
final class DeferredCalls {
    /** Start of the text of their rows. Releases leave such a row to newer instances. */
    private static final String START = "!";

    private final Accounts accounts;
    private final WalletPostings postings;
    private final Reservations reservations;

    DeferredCalls(final WalletPostings postings, final Reservations reservations) {
        this.accounts = postings.accounts;
        this.postings = postings;
        this.reservations = reservations;
    }

    static boolean isCall(final String row) {
        return row.startsWith(START);
    }

    /** Text for the outbox, in ASCII: the name of the call for people, a tab, and the call. */
    static String encode(final OrderCommand call) {
        return START + Movement.convert(call.toString(), true) + "\t" + call.encode();
    }

    static OrderCommand decode(final String row) {
        return OrderCommand.decode(row.substring(row.indexOf('\t') + 1));
    }

    /**
     * Judges a call, and reserves its money unless it is a repeat. Returns its dry run, or throws its refusal.
     *
     * @param mark see {@link Movement#mark()}
     */
    Outcome reserve(final OrderCommand call, final UUID mark, final UUID reservation) {
        final OrderRecord before = accounts.order(call.orderScope(), call.orderNumber());
        final Map<Long, Long> losses = call.needsMoney() ? parties(call, before) : new LinkedHashMap<>();
        if (!losses.isEmpty()) {
            reservations.releaseDead(call.orderNumber(), losses.keySet().stream(), hold -> hold.userData128().equals(mark));
        }
        final Outcome dry = WalletCalls.succeeded(call, accounts.read(call.trial(losses)));
        final OrderRecord order = dry.order();
        if (dry.isReplayed()) {
            addChannelNumber(call);
        }
        if (!dry.isReplayed() && needsAuthorization(call, before, order)
            && lifeS(before, dry.timestampNs()) < reservations.timeoutS) {
            throw new IllegalStateException(call + ": its authorization ends within suanpan.reservation-timeout, and could expire before "
                + "the commit; no money moves. Call it outside the transaction, or first extend the authorization there with raise");
        }
        final List<Command> holds = new ArrayList<>();
        losses.forEach((account, loss) -> {
            if (loss > 0) {
                holds.add(Command.hold().id(DerivedIds.leg(reservation, holds.size() + 1)).debitAccountId(account)
                    .creditAccountId(call.isCharge() ? order.payee() : order.payer()).amount(loss).ledger(order.ledger())
                    .code(Movement.RESERVATION_CODE).reference(call.orderNumber()).timeoutS(reservations.timeoutS).userData128(mark));
            }
        });
        final Outcome held = holds.isEmpty() ? dry : postings.transfers.send(holds);
        if (held.status() != Outcome.Status.SUCCEEDED) {
            throw new WalletDeclinedException(call, held);
        }
        return dry;
    }

    /** Frees the money of a call and makes it, in one step. A marker tells a repeat that it was made, also if it holds no longer. */
    void deliver(final OrderCommand call, final UUID reservation) {
        final UUID marker = DerivedIds.of("wallet call", reservation.toString(), 1);
        final Transfer hold = accounts.read(Transfer.read(reservation));
        final List<Command> chain = new ArrayList<>(Collections.singleton(Attempts.marker(marker, reservation)));
        chain.addAll(WalletHolds.releases(hold));
        final Outcome outcome = WalletPostings.answered(accounts.read(Chain.of(chain, call)));
        if (outcome.reason() == Reason.OK || accounts.read(Transfer.read(marker)).result() == Reason.OK) {
            return;
        }
        if (outcome.reason() == Reason.AMOUNT_IS_AMBIGUOUS && !call.toString().startsWith("dispute_order")) {
            deliver(call.includesFees(false), reservation); // earlier rules have judged the row, and have read its amount so
            return;
        }
        if (outcome.reason() != Reason.EXISTS) {
            throw new WalletDeclinedException(call, outcome.reason());
        }
        release(reservation); // another sender has made the call
        addChannelNumber(call);
        postings.transfers.send(chain.subList(0, 1));
    }

    /** A repeat moves no money, but it can add its channel's number. It does that neither in a dry run nor in a chain. */
    private void addChannelNumber(final OrderCommand repeat) {
        if (repeat.hasChannelNumber()) {
            WalletCalls.succeeded(repeat, accounts.read(repeat));
        }
    }

    /** Ends a reservation, also one that has ended before or has not arrived yet. */
    void release(final UUID reservation) {
        postings.transfers.send(Collections.singletonList(WalletHolds.end(accounts.read(Transfer.read(reservation)))));
    }

    /** Whether an expiry would decline a call that has passed. A cancellation and a capture of the channel pass also then. */
    private static boolean needsAuthorization(final OrderCommand call, final OrderRecord before, final OrderRecord after) {
        if (before == null || call.isCancellation() || call.toString().startsWith("pay_order")) {
            return false;
        }
        if (call.toString().startsWith("capture_order")) {
            return !call.withDefaults(null, null).byChannel().encode().equals(call.encode());
        }
        return call.isCharge() || before.reserved() != after.reserved();
    }

    /** Seconds until the authorization of an order expires; 0 if its timeline is too long to tell. */
    private long lifeS(final OrderRecord order, final long nowNs) {
        final OrderEvent start = order.timeline().stream().filter(step -> step.result() == Reason.OK)
            .filter(step -> step.kind() == OrderEvent.Kind.AUTHORIZATION || (step.kind() == OrderEvent.Kind.RAISE && step.timeoutS() != 0))
            .reduce((earlier, later) -> later).orElse(null);
        if (start == null) {
            return 0;
        }
        final int timeoutS = start.kind() == OrderEvent.Kind.RAISE ? start.timeoutS() : accounts.read(Transfer.read(start.id())).timeoutS();
        return timeoutS == 0 ? Long.MAX_VALUE
            : Integer.toUnsignedLong(timeoutS) - TimeUnit.NANOSECONDS.toSeconds(nowNs - start.timestampNs());
    }

    /** Accounts from which a call can take money. The order can be null. */
    private Map<Long, Long> parties(final OrderCommand call, final OrderRecord order) {
        final Map<Long, Long> parties = new LinkedHashMap<>();
        call.payerIds().forEach(payer -> parties.put(payer, 0L));
        if (order != null) {
            order.payers().keySet().forEach(payer -> parties.put(payer, 0L));
            order.payees().keySet().forEach(payee -> parties.put(payee, 0L));
            postings.orders.legs(order).forEach(leg -> parties.put(leg.creditAccountId(), 0L));
        }
        return parties;
    }
}
