package io.suanpan.spring;

import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Legs;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import io.suanpan.spring.Movement.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds and sends the commands with ids that make a movement, and compares a repeat with their records. Thread-safe. */
final class WalletTransfers {
    private final SuanpanClient client;
    private final Accounts accounts;
    private final WalletOrders orders;

    WalletTransfers(final SuanpanClient client, final Accounts accounts, final WalletOrders orders) {
        this.client = client;
        this.accounts = accounts;
        this.orders = orders;
    }

    /** Commands that move the money of an attempt; none for a refund that does not fit its payment. */
    List<Command> commands(final Movement movement, final Attempt attempt) {
        final List<Command> commands = new ArrayList<>();
        if (movement.kind == Kind.REFUND) {
            commands.addAll(refunds(movement, attempt.id));
        } else {
            for (final Leg leg : movement.legs()) {
                final Command command = posting(movement.rule == null ? Command.transfer() : Command.pay(movement.rule), movement, leg);
                commands.add((attempt.previous == null ? command : command.previousId(attempt.previous)).code(movement.kind.code));
            }
        }
        for (int i = 0; i < commands.size(); i++) {
            commands.get(i).id(DerivedIds.leg(attempt.id, i + 1)).reference(movement.number);
        }
        return commands;
    }

    static Command posting(final Command command, final Movement movement, final Leg leg) {
        return command.debitAccountId(leg.from).creditAccountId(leg.to).amount(leg.amount)
            .ledger(movement.wallet.currency().getNumericCode()).reference(movement.number);
    }

    Outcome send(final List<Command> chain) {
        return WalletPostings.answered(client.execute(Chain.of(chain)));
    }

    /** Lets the ledger compare. This cannot move money: the first id exists. */
    boolean isSameRefund(final Movement movement, final Attempt attempt) {
        if (movement.amount() == 0) {
            return accounts.read(Transfer.read(attempt.id)).amount() == 0;
        }
        final List<Command> commands = commands(movement, attempt);
        return !commands.isEmpty() && send(commands).status() == Outcome.Status.SUCCEEDED;
    }

    /** Compares only accounts, amounts and rule, because another sender may have used another command or code. */
    boolean isSameTransfer(final Movement movement, final Attempt attempt) {
        final List<Transfer> made = legs(attempt, movement.shares.size() + 1);
        if (WalletOrders.isHold(made.get(0))) {
            return orders.isCaptured(movement);
        }
        final List<Leg> legs = made.get(0).step() == null ? movement.legs() : movement.parts();
        for (int i = 0; i < legs.size(); i++) {
            final Transfer record = made.get(i);
            if (record.result() != Reason.OK || "hold".equals(record.kind()) || record.amount() != legs.get(i).amount
                || record.debitAccountId() != legs.get(i).from || record.creditAccountId() != legs.get(i).to) {
                return false;
            }
        }
        return Objects.equals(movement.rule, whole(made.get(0).legs()).rule())
            && (movement.rule != null || made.get(legs.size()).result() != Reason.OK);
    }

    /** Whether the next attempt needs other ids, although that of the first leg is free. */
    boolean hasBurntLeg(final Movement movement, final Attempt attempt) {
        return legs(attempt, movement.shares.size()).stream().anyMatch(leg -> leg.result() == Reason.DECLINED);
    }

    /** Returns the legs of an answer, and throws if the node has omitted them. */
    static Legs whole(final Legs legs) {
        if (legs.areOmitted()) {
            throw new OutcomeUnknownException("the node has no room for the legs in its answer", null);
        }
        return legs;
    }

    private List<Command> refunds(final Movement refund, final UUID id) {
        final Map<Long, Transfer> originals = orders.originals(refund);
        final List<Command> commands = new ArrayList<>();
        if (refund.amount() == 0 && originals.values().stream().anyMatch(leg -> leg.step() != null)) { // an order has no step of 0
            commands.add(Attempts.marker(id, id));
            return commands;
        }
        if (refund.withFees && !originals.isEmpty()) {
            final Command command = Command.refund(originals.values().iterator().next().id()).proportionalFees();
            if (refund.amount() != Movement.ALL && originals.size() > 1 && originals.values().iterator().next().legs().rule() == null) {
                throw new IllegalArgumentException("paymentNumber: " + refund.paymentNumber + " was paid in shares; name each in refund");
            }
            commands.add(refund.amount() == Movement.ALL ? command : command.amount(refund.amount()));
            return commands;
        }
        for (final Share share : refund.shares) {
            final Transfer original = originals.get(share.wallet.accountId());
            if (original == null) {
                return new ArrayList<>();
            }
            commands.add(Command.refund(original.id()).amount(share.amount));
        }
        return commands;
    }

    private List<Transfer> legs(final Attempt attempt, final int count) {
        return accounts.read(
            Transfer
                .readAll(IntStream.rangeClosed(1, count).mapToObj(leg -> DerivedIds.leg(attempt.id, leg)).collect(Collectors.toList())));
    }
}
