package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads payouts from the ledger, and writes their changes. A change is noted first, and then the money follows the note. Any later
 * process finishes that, so it can be killed in between. One thread.
 */
public record PayoutBook(Books books, SettlementPlan plan) {
    /** Runs in which a merchant's payout before a failed one is searched. */
    private static final int EARLIER_RUNS = 45;

    /** Passes on all payouts of a run. */
    public void walk(final Runs runs, final Run run, final Receiver<List<Payout>> reader) throws IOException {
        final List<Payout> batch = new ArrayList<>();
        runs.payouts(run, hold -> {
            batch.add(new Payout(new PayoutNumber(run.bookDate(), hold.debitAccountId(), false), hold));
            if (batch.size() == Books.BATCH) {
                reader.take(stored().complete(batch));
                batch.clear();
            }
        });
        reader.take(stored().complete(batch));
    }

    /** Notes the changes, and moves the money. Returns the effect on each payout. */
    public List<Effect> write(final Runs runs, final List<Payout> payouts) {
        final List<Payout> changed = payouts.stream().filter(Payout::isChanged).toList();
        changed.stream().filter(payout -> failsAgain(runs, payout)).forEach(Payout::applyBadAccount);
        changed.stream().filter(payout -> payout.closesAccount).forEach(payout -> Payees.close(books, payout.hold));
        final List<Run> watched = changed.stream().filter(payout -> !payout.state().isPlain() || payout.money == Payout.Money.WITH_MERCHANT)
            .map(payout -> payout.number.bookDate()).distinct().map(runs::of).toList();
        final List<Command> commands = new ArrayList<>();
        watched.forEach(run -> commands.add(runs.attributeMark(plan, run, RunAttribute.WATCHED, 0)));
        changed.forEach(payout -> commands.add(payout.toNote()));
        watched.forEach(run -> commands.add(runs.attributeMark(plan, run, RunAttribute.WATCHED, 0))); // a review may have begun
        books.require("a note on a payout", commands);
        final List<Payout.Money> before = payouts.stream().map(payout -> payout.money).toList();
        endHolds(payouts.stream().filter(payout -> payout.money == Payout.Money.HELD && !payout.isBooked()).toList());
        final List<Effect> effects = new ArrayList<>();
        for (final Payout payout : payouts) {
            while (!payout.isBooked() && payout.obstacle == null) {
                moveAlone(payout);
            }
            effects.add(effect(payout, before.get(effects.size())));
        }
        return effects;
    }

    /** Takes an operator's decision. {@link #write} must follow. */
    public void decide(final Payout payout, final Decision decision) {
        if (payout.state() == PayoutState.RETURNED && payout.money == Payout.Money.AT_BANK) {
            payout.byHand = HandTransfers.since(books, payout);
        }
        payout.decide(decision);
    }

    /** A bank need not say why it fails a payout. So the second failure in a row counts as a wrong bank account, whatever its reason. */
    private boolean failsAgain(final Runs runs, final Payout payout) {
        if (!hasFailed(runs, payout) || payout.isBooked() || payout.has(Evidence.BAD_ACCOUNT)) {
            return false;
        }
        final List<PayoutNumber> earlier = runs.all().reversed().stream().map(Run::bookDate).filter(payout.number.bookDate()::isAfter)
            .limit(EARLIER_RUNS).map(date -> new PayoutNumber(date, payout.number.account(), false)).toList();
        final List<Transfer> holds = books.records(earlier.stream().map(PayoutNumber::holdId).toList());
        return IntStream.range(0, holds.size()).filter(i -> holds.get(i).result() == Reason.OK && holds.get(i).amount() > 0).limit(1)
            .filter(i -> PayoutRecord.of(holds.get(i)).payee() == PayoutRecord.of(payout.hold).payee())
            .anyMatch(i -> hasFailed(runs, stored().complete(List.of(new Payout(earlier.get(i), holds.get(i)))).getFirst()));
    }

    /** The rejection of a whole file says nothing about a merchant's bank account. Nor does that of a payout which a restore has lost. */
    private static boolean hasFailed(final Runs runs, final Payout payout) {
        return payout.state() == PayoutState.RETURNED || (payout.state() == PayoutState.GIVEN_BACK
            && payout.reach() != Payout.Reach.WHOLE_FILE && payout.number.bookDate().isAfter(runs.sentBeforeRestore()));
    }

    private void endHolds(final List<Payout> payouts) {
        final Iterator<Outcome> outcomes = books
            .send(payouts.stream().map(payout -> ending(payout).id(payout.id(endStep(payout), 0))).toList()).iterator();
        for (final Payout payout : payouts) {
            if (Books.isDone(outcomes.next())) {
                payout.money = endStep(payout) == SettlementStep.CAPTURE ? Payout.Money.AT_BANK : Payout.Money.WITH_MERCHANT;
            }
        }
    }

    private static SettlementStep endStep(final Payout payout) {
        return payout.state() == PayoutState.GIVEN_BACK ? SettlementStep.GIVE_BACK : SettlementStep.CAPTURE;
    }

    private static Command ending(final Payout payout) {
        return endStep(payout) == SettlementStep.CAPTURE ? Command.capture(payout.number.holdId())
            : Command.release(payout.number.holdId());
    }

    /** Makes one move towards the state. Its id follows the same records that show the need, so two processes make it once. */
    private void moveAlone(final Payout payout) {
        final Transfer hold = books.records(List.of(payout.number.holdId())).get(0);
        final List<Transfer> late = stored().done(payout, SettlementStep.LATE);
        final List<Transfer> returns = stored().done(payout, SettlementStep.RETURN);
        final boolean isAtBank = (hold.status().equals("captured") ? 1 : 0) + late.size() > returns.size();
        payout.money = hold.isOpen() ? Payout.Money.HELD : isAtBank ? Payout.Money.AT_BANK : Payout.Money.WITH_MERCHANT;
        payout.isFeeBooked = !stored().done(payout, SettlementStep.RETURN_FEE).isEmpty();
        stored().readNotes(List.of(payout)); // another process can have moved the money for a newer note
        if (payout.isAheadOfNotes()) {
            payout.catchUp(isAtBank, payout.reach());
        }
        if (payout.isBooked()) {
            return;
        }
        if (hold.isOpen()) {
            send(payout, endStep(payout), List.of(), id -> List.of(ending(payout).id(id)));
        } else if (payout.state().takesMoney()) {
            send(payout, SettlementStep.LATE, late, id -> toBank(id, hold, hold.amount()));
        } else if (!isAtBank) {
            send(payout, SettlementStep.RETURN_FEE, List.of(), id -> toBank(id, hold, payout.fee()));
        } else {
            final List<Transfer> postings = late.isEmpty() ? stored().done(payout, SettlementStep.CAPTURE) : late;
            if (postings.isEmpty()) {
                payout.obstacle = "a command other than settle has captured it. Refund that capture yourself, and decide it as paid";
            } else {
                giveBack(payout, postings.get(postings.size() - 1), returns);
            }
        }
    }

    private void giveBack(final Payout payout, final Transfer posting, final List<Transfer> returns) {
        payout.byHand = HandTransfers.since(books, payout);
        if (payout.isReturnedByHand()) {
            payout.obstacle = "a transfer may have given it back already";
        } else {
            send(payout, SettlementStep.RETURN, returns, id -> Stream.concat(Stream.of(Command.refund(posting.id()).id(id)),
                OwnCredits.confirm(books, id, payout.hold.creditAccountId(), payout.number.account(), posting.amount() - posting.refunded(),
                    payout.hold.code()).stream())
                .toList());
        }
    }

    /** The bank has this money, so it is taken from unconfirmed money too. Later confirmations make up for it. */
    private List<Command> toBank(final UUID id, final Transfer hold, final long amount) {
        final Command transfer = Command.transfer().id(id).debitAccountId(hold.debitAccountId()).creditAccountId(hold.creditAccountId())
            .amount(amount).ledger(hold.ledger()).code(hold.code());
        return OwnCredits.charge(books, id, transfer, hold.debitAccountId(), hold.creditAccountId(), amount, hold.code());
    }

    /** Sends the commands of a step as one chain, given its id. */
    private void send(final Payout payout, final SettlementStep step, final List<Transfer> earlier,
        final Function<UUID, List<Command>> chain) {
        payout.obstacle = step == SettlementStep.GIVE_BACK ? null : obstacle(payout, step);
        if (payout.obstacle == null) {
            final List<Command> commands = chain.apply(stored().next(payout, step, earlier).id());
            final Outcome outcome = books.send(commands.size() == 1 ? commands.getFirst() : Chain.of(commands));
            payout.obstacle = Books.isDone(outcome) ? null : "the ledger declines it as " + outcome.text();
        }
    }

    /** Looks at the accounts first, because each decline uses up an attempt. Null = nothing is in the way. */
    private String obstacle(final Payout payout, final SettlementStep step) {
        final long amount = step == SettlementStep.LATE ? payout.hold.amount() : payout.fee();
        for (final Account account : books.accounts(payout.hold.debitAccountId(), payout.hold.creditAccountId())) {
            final boolean isDebited = (account.id() == payout.number.account()) != (step == SettlementStep.RETURN);
            if (account.has(Flag.CLOSED)
                || (step != SettlementStep.CAPTURE && account.has(isDebited ? Flag.DEBIT_FROZEN : Flag.CREDIT_FROZEN))) {
                return "account " + account.id() + " is closed or frozen";
            }
            if ((step == SettlementStep.LATE || step == SettlementStep.RETURN_FEE)
                && account.available().orElse(Long.MAX_VALUE) < amount - account.unconfirmed()) {
                return "account " + account.id() + " has less than " + plan.money(amount) + ". Its next proceeds cover it";
            }
        }
        return null;
    }

    private PayoutReader stored() {
        return new PayoutReader(books);
    }

    private static Effect effect(final Payout payout, final Payout.Money before) {
        if (payout.state() == PayoutState.REJECTED || payout.state() == PayoutState.RETURNING) {
            return Effect.UNCONFIRMED;
        }
        if (payout.money != before) {
            return payout.money == Payout.Money.AT_BANK ? Effect.PAID : Effect.GIVEN_BACK;
        }
        return payout.money == Payout.Money.HELD ? Effect.PENDING : Effect.REPEATED;
    }
}
