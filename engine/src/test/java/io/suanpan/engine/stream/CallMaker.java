package io.suanpan.engine.stream;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Creator of calls on orders, and of the commands with ids that heed their numbers. */
final class CallMaker {
    private static final List<String> SCOPES = List.of("shop-a", "店-b");
    private static final String UUID_SCOPE = "E3b0c442-98fc-4c14-9afb-f4c8996fb924";
    private static final List<String> FORMS = List.of(ReferenceIds.ENTRY, "transfer", "hold");

    private final RandomGenerator random;
    private final OrderStream stream;
    private final List<Name> names = new ArrayList<>();
    private final List<Command> sent = new ArrayList<>();

    private boolean hasFacts;
    private boolean hasAllFacts;
    private boolean takesMoney;
    private boolean canShrink;

    private record Name(String scope, String number) {}

    CallMaker(final RandomGenerator random, final OrderStream stream) {
        this.random = random;
        this.stream = stream;
    }

    /** Draws a few commands on one order, or a repeat. */
    List<Command> run(final RulesVersion rules) {
        heed(rules);
        if (!sent.isEmpty() && stream.chance(25)) {
            return List.of(stream.recent(sent), stream.recent(sent));
        }
        final boolean isNew = names.isEmpty() || stream.chance(45);
        final Name name = isNew ? new Name(stream.chance(30) ? scope() : "", stream.number()) : stream.recent(names);
        final List<Command> run = new ArrayList<>();
        if (isNew) {
            names.add(name);
            run.add(stream.chance(12) ? hold(name.number()) : build(name, pay(name.number())));
        }
        if (isNew && hasAllFacts && stream.chance(20)) {
            run.set(0, build(name, pay(name.number()).authorize(random.nextInt(3))));
            parcels(name, run);
        }
        if (hasAllFacts && name.scope().isEmpty() && stream.chance(8)) {
            refundInBothForms(name.number(), run);
        }
        for (int steps = random.nextInt(hasFacts ? 5 : 3) + (isNew ? 0 : 1); steps > 0; steps--) {
            run.add(name.scope().isEmpty() && stream.chance(30) ? withId(name.number()) : build(name, step(name.number())));
        }
        if (hasFacts) {
            follow(name, run.get(run.size() - 1), run);
        }
        sent.addAll(run);
        return List.copyOf(run);
    }

    OrderCall authorization(final String number) {
        return (stream.chance(70) ? split(number) : OrderCall.pay(number, 1, 3, stream.amount(10_000))).authorize(0);
    }

    /** Draws a call on an order, most often a small capture or refund. */
    Command stepOf(final String number, final RulesVersion rules) {
        heed(rules);
        final String step = "P" + random.nextInt(8);
        final int kind = random.nextInt(100);
        if (canShrink && stream.chance(12)) {
            return shrink(number, step).build();
        }
        return (kind < 35 ? withParties(OrderCall.capture(number, step).amount(stream.amount(700)).notFinal())
            : kind < 50 ? withParties(OrderCall.refund(number, step).amount(1 + stream.amount(300)))
            : kind < 55 ? OrderCall.failRefund(number, stream.chance(50) ? step : number) : step(number)).build();
    }

    private void heed(final RulesVersion rules) {
        hasFacts = rules.has(RuleChange.CHANNEL_FACTS);
        hasAllFacts = rules.has(RuleChange.ALL_FACTS);
        takesMoney = rules.has(RuleChange.CHANNEL_TAKES_MONEY);
        canShrink = rules.has(RuleChange.SALE_CAN_SHRINK);
    }

    /** Mixes small captures with refunds and their failures. */
    private void parcels(final Name name, final List<Command> run) {
        final String number = name.number();
        for (int i = random.nextInt(4); i >= 0; i--) {
            run.add(build(name, withParties(OrderCall.capture(number, "P" + i).amount(stream.amount(2_500)).notFinal())));
            run.add(build(name, stream.chance(60) ? withParties(OrderCall.refund(number, "P" + i).amount(1 + stream.amount(1_000)))
                : OrderCall.failRefund(number, "P" + (i + 1))));
        }
    }

    /** Refunds as the starter does, and repeats that as its releases do. */
    private void refundInBothForms(final String number, final List<Command> run) {
        final String step = stepNumber(number);
        final long amount = 1 + stream.amount(500);
        run.add(Command.of(Operation.REVERSE).id(ReferenceIds.id("refund", step, 1)).reference(stream.ownId()).flags(TransferFlags.LINKED)
            .build());
        run.add(OrderCall.refund(number, step).amount(amount).keepFees().build());
        run.add(Command.of(Operation.REFUND).reference(ReferenceIds.id(ReferenceIds.ENTRY, number, 1)).merchantReference(step)
            .amount(amount + random.nextInt(2)).build());
    }

    private OrderCall refundInShares(final String number, final String step) {
        final List<Party> shares = List.of(new Party(3, 1 + stream.amount(200)), new Party(4 + random.nextInt(2), 1 + stream.amount(200)));
        final OrderCall call = OrderCall.refund(number, step).payees(shares.subList(0, 1 + random.nextInt(2)));
        sometimes(20, call::keepFees);
        sometimes(20, call::byChannel);
        sometimes(20, () -> call.payer(1));
        return withMetadata(call);
    }

    /** Lets the channel answer a call, so that most facts find their subject. */
    private void follow(final Name name, final Command last, final List<Command> run) {
        final String step = last.order() == null ? "" : last.order().stepNumber();
        final List<OrderCall> answers = switch (last.operation()) {
            case PAY_ORDER -> List.of(OrderCall.fail(name.number()), pay(name.number()).attempt(2));
            case REFUND_ORDER -> List.of(OrderCall.failRefund(name.number(), step), OrderCall.refund(name.number(), step).attempt(2));
            case DISPUTE_ORDER -> List.of(OrderCall.winDispute(name.number(), step).amount(1 + stream.amount(500)).returnFee(),
                OrderCall.loseDispute(name.number(), step).round(2));
            case CANCEL_ORDER ->
                hasAllFacts
                    ? List.of(canShrink ? OrderCall.failCancellation(name.number()) : OrderCall.failRefund(name.number(), name.number()),
                        OrderCall.cancel(name.number()).attempt(1 + random.nextInt(3)))
                    : List.of();
            case RAISE_ORDER ->
                hasAllFacts ? List.of(OrderCall.fail(name.number()), pay(name.number()).authorize(0).attempt(2)) : List.of();
            case CAPTURE_ORDER -> canShrink
                ? List.of(OrderCall.failCapture(name.number(), step), OrderCall.capture(name.number(), step).attempt(2).byChannel())
                : List.of();
            default -> List.of();
        };
        answers.stream().limit(random.nextInt(3)).forEach(call -> run.add(build(name, call)));
    }

    private OrderCall pay(final String number) {
        final boolean isSplit = stream.chance(25);
        final OrderCall call = isSplit
            ? split(number)
            : OrderCall.pay(number, stream.chance(70) ? 1 : account(), stream.chance(85) ? 3 + random.nextInt(3) : account(),
                stream.amount(10_000));
        sometimes(80, () -> call.rule(stream.rule()));
        sometimes(35, () -> call.authorize(random.nextInt(3)));
        sometimes(10, () -> call.code(3));
        sometimes(takesMoney ? (canShrink ? 20 : 8) : 0, () -> {
            call.byChannel();
            sometimes(canShrink ? 80 : 0, () -> call.includesFees(!isSplit && stream.chance(70)));
        });
        sometimes(15, () -> call.metadata(Map.of("cart", "茶".repeat(random.nextInt(60)), "a", "")));
        return call;
    }

    private OrderCall split(final String number) {
        final long amount = 3 + stream.amount(3_000);
        final long ofBank = random.nextLong(1, amount + 1);
        final long first = random.nextLong(1, amount - 1);
        final long second = random.nextLong(1, amount - first);
        return OrderCall.pay(number,
            stream.chance(50) || ofBank == amount ? List.of(new Party(1, amount))
                : List.of(new Party(2, amount - ofBank), new Party(1, ofBank)),
            List.of(new Party(4, first), new Party(3, second), new Party(stream.chance(80) ? 5 : account(), amount - first - second)));
    }

    private OrderCall step(final String number) {
        final int kind = random.nextInt(100);
        final String step = hasAllFacts && stream.chance(10) ? number : stepNumber(number);
        if (canShrink && stream.chance(14)) {
            return withMetadata(shrink(number, step));
        }
        if (hasAllFacts && stream.chance(12)) {
            final OrderCall refund = OrderCall.refund(number, step).amount(1 + stream.amount(3_000)).byChannel();
            sometimes(takesMoney ? 80 : 0, () -> refund.includesFees(!canShrink || stream.chance(70)));
            return withParties(kind < 50 ? refund
                : kind < 75 ? OrderCall.dispute(number, step).amount(1 + random.nextInt(30))
                : OrderCall.raise(number, step, 500).attempt(2));
        }
        if (takesMoney && stream.chance(12)) {
            final OrderCall capture = OrderCall.capture(number, step).byChannel();
            sometimes(70, () -> {
                capture.amount(stream.amount(12_000));
                sometimes(canShrink ? 85 : 50, () -> capture.includesFees(!canShrink || stream.chance(60)));
            });
            sometimes(30, capture::notFinal);
            return withParties(capture);
        }
        if (hasAllFacts && stream.chance(8)) {
            final OrderCall refund = refundInShares(number, step);
            sometimes(takesMoney ? 30 : 0, () -> refund.byChannel().includesFees());
            return refund;
        }
        if (hasFacts && stream.chance(30)) {
            return withMetadata(fact(number, step));
        }
        if (kind < 32) {
            return kind < 8 ? OrderCall.cancel(number) : kind < 20 ? OrderCall.read(number)
                : kind < 29 ? OrderCall.winDispute(number, step) : OrderCall.loseDispute(number, step);
        }
        if (kind < 42) {
            return pay(number).attempt(1 + random.nextInt(5) / 2);
        }
        final OrderCall call = kind < 62 ? OrderCall.capture(number, step) : kind < 88 ? OrderCall.refund(number, step)
            : OrderCall.dispute(number, step);
        sometimes(75, () -> call.amount((kind < 62 ? 0 : 1) + stream.amount(3_000)));
        sometimes(10, () -> call.attempt(2));
        sometimes(kind < 62 ? 70 : 25,
            kind < 62 ? call::notFinal : kind < 88 ? call::keepFees : () -> call.fee(15, stream.chance(50) ? 0 : account()));
        return hasFacts ? withMetadata(withParties(call)) : call;
    }

    private OrderCall shrink(final String number, final String step) {
        if (stream.chance(45)) {
            final OrderCall failure = stream.chance(75) ? OrderCall.failCapture(number, step) : OrderCall.failCancellation(number);
            sometimes(20, () -> failure.attempt(1 + random.nextInt(2)));
            return failure;
        }
        final OrderCall reversal = stream.chance(55) ? OrderCall.reverse(number, step) : OrderCall.reverseAuthorization(number, step);
        sometimes(25, () -> reversal.attempt(1 + random.nextInt(2)));
        sometimes(85, () -> {
            reversal.amount(1 + stream.amount(1_500));
            sometimes(90, () -> reversal.includesFees(stream.chance(60)));
        });
        return withParties(reversal);
    }

    private OrderCall fact(final String number, final String step) {
        final int kind = random.nextInt(100);
        if (kind < 35) {
            final OrderCall failure = kind < 10 ? OrderCall.fail(number) : OrderCall.failRefund(number, step);
            sometimes(30, () -> failure.attempt(1 + random.nextInt(2)));
            return failure;
        }
        if (kind < 50) {
            final OrderCall raise = OrderCall.raise(number, step, 1 + stream.amount(3_000));
            sometimes(40, () -> raise.timeout(1 + random.nextInt(2)).amount(random.nextInt(2) * 500L));
            return withParties(raise);
        }
        if (kind < 70) {
            final OrderCall dispute = OrderCall.dispute(number, step).despiteRefunds().fee(15L * random.nextInt(2), 0);
            sometimes(60, () -> dispute.amount(1 + stream.amount(6_000)));
            return withParties(dispute);
        }
        final OrderCall outcome = (kind < 90 ? OrderCall.winDispute(number, step) : OrderCall.loseDispute(number, step))
            .round(1 + random.nextInt(3));
        sometimes(kind < 90 ? 50 : 0, () -> outcome.amount(1 + stream.amount(1_000)));
        sometimes(40, outcome::returnFee);
        return outcome;
    }

    private OrderCall withParties(final OrderCall step) {
        sometimes(20, () -> step.payee(3 + random.nextInt(3)));
        sometimes(canShrink ? 35 : 10, () -> step.payer(1 + random.nextInt(2)));
        return step;
    }

    private OrderCall withMetadata(final OrderCall step) {
        sometimes(10, () -> step.metadata(Map.of("channel", "号".repeat(random.nextInt(90)))));
        return step;
    }

    private String scope() {
        if (canShrink && stream.chance(20)) {
            return UUID_SCOPE.toLowerCase(Locale.ROOT);
        }
        return hasFacts && stream.chance(canShrink ? 5 : 30) ? UUID_SCOPE : SCOPES.get(random.nextInt(2));
    }

    private Command withId(final String number) {
        final int kind = random.nextInt(100);
        final Id128 hold = ReferenceIds.id("hold", number, 1);
        final Id128 payment = ReferenceIds.id(stream.chance(70) ? ReferenceIds.ENTRY : FORMS.get(random.nextInt(3)), number, 1);
        if (kind < 15) {
            return hold(number);
        }
        if (kind < 40) {
            return Command.of(Operation.CAPTURE)
                .id(stream.chance(50) ? stream.ownId() : ReferenceIds.id(stream.chance(70) ? "capture" : "entry", number, 1))
                .reference(hold).merchantReference(number).amount(random.nextInt(500))
                .flags(stream.chance(50) ? TransferFlags.NOT_FINAL : 0).build();
        }
        if (kind < 60) {
            final CommandBuilder reverse = Command.of(Operation.REVERSE).reference(stream.chance(10) ? stream.ownId() : payment)
                .merchantReference(number);
            return (stream.chance(50) ? reverse.id(stream.ownId()) : reverse).build();
        }
        if (kind < 80) {
            return Command.of(Operation.REFUND).reference(payment).merchantReference(stepNumber(number)).attempt(stream.chance(90) ? 1 : 2)
                .amount(stream.chance(40) ? CommandFrame.ALL : random.nextInt(3_000)).flags(TransferFlags.PROPORTIONAL).build();
        }
        return kind < 88
            ? Command.of(Operation.RELEASE).id(stream.ownId()).reference(stream.chance(50) ? hold : payment).amount(CommandFrame.ALL)
                .build()
            : stream.leg(Operation.PAY, 0).rule(stream.rule()).merchantReference(number).build();
    }

    private Command hold(final String number) {
        return stream.leg(Operation.HOLD, 0).debitAccountId(1).merchantReference(number).attempt(stream.chance(85) ? 1 : 2).build();
    }

    private String stepNumber(final String number) {
        return number + (stream.chance(50) ? "/1" : stream.chance(70) ? "/2" : "/" + "3".repeat(70));
    }

    /** Any account, or one that does not exist. */
    private long account() {
        return 1L + random.nextInt(OrderStream.ACCOUNTS + 1);
    }

    private void sometimes(final int percent, final Runnable change) {
        if (stream.chance(percent)) {
            change.run();
        }
    }

    private static Command build(final Name name, final OrderCall call) {
        return (name.scope().isEmpty() ? call : call.scope(name.scope())).build();
    }
}
