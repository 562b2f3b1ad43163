package io.suanpan.engine.ledger;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.RulesVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Laws of fees for orders with two payers, and for orders on which commands with ids act. Version 6 must break each that it can run. */
final class FeeLawsTest {
    private static final int STORIES = 150;
    private static final long CARD = 1;
    private static final long WALLET = 2;
    private static final long SELLER = 3;
    private static final long OTHER_SELLER = 4;
    private static final long PLATFORM = 5;
    private static final List<Party> PAYERS = List.of(new Party(CARD, 6_000), new Party(WALLET, 4_000));

    private RulesVersion rules = RulesVersion.NEWEST;
    private OrderRig rig;
    private long ids;

    @Test
    void shouldGiveNoPayerMoreThanItHasPaid() {
        assertKeptOnlyNow(seed -> {
            final Random random = new Random(seed);
            open(3L * random.nextInt(2), true, false);
            done(OrderCall.pay("A", random.nextBoolean() ? PAYERS : List.of(new Party(CARD, 10_000)),
                List.of(new Party(SELLER, 6_000), new Party(OTHER_SELLER, 4_000))).rule("fees"));
            boolean holds = true;
            for (int i = 0; i < 12; i++) {
                final long payee = SELLER + random.nextInt(2);
                final long amount = List.of(1_000L, 4_000L, 6_000L, 6_100L, 6_600L).get(random.nextInt(5));
                final OrderCall dispute = OrderCall.dispute("A", "D" + i).payee(payee).amount(amount);
                final OrderCall refund = OrderCall.refund("A", "R" + i);
                if (random.nextInt(3) == 0) {
                    apply((random.nextBoolean() ? dispute : dispute.despiteRefunds()).build());
                    continue;
                }
                final List<Long> before = balances();
                apply(switch (random.nextInt(4)) {
                    case 0 -> refund.build();
                    case 1 -> refund.payee(payee).build();
                    case 2 -> refund.payees(List.of(new Party(payee, amount))).build();
                    default -> refund.amount(amount).build();
                });
                final List<Long> after = balances();
                holds &= after.get(0) <= Math.max(0, before.get(0)) && after.get(1) <= Math.max(0, before.get(1));
            }
            return holds;
        });
    }

    @Test
    void shouldKeepTheFeesOfARefundByIdInAnySequence() {
        rules = RulesVersion.V7; // the last that lets a command change an order
        assertKeptOnlyNow(seed -> endsAlike(seed, random -> {
            open(30L * random.nextInt(2), random.nextInt(4) == 0, false);
            final boolean isCart = random.nextBoolean();
            final boolean isInParts = random.nextBoolean();
            final OrderCall pay = OrderCall.pay("A", List.of(new Party(CARD, 10_000)), isCart
                ? List.of(new Party(SELLER, 5_000), new Party(OTHER_SELLER, 5_000)) : List.of(new Party(SELLER, 10_000))).rule("fees");
            final Id128 payment = done(isInParts ? pay.authorize(0) : pay);
            final Id128 first = isInParts ? done(OrderCall.capture("A", "C").payee(SELLER).amount(5_000).notFinal()) : payment;
            final long amount = 500L + random.nextInt(1_500);
            final OrderCall refund = OrderCall.refund("A", "R").amount(1_000);
            final List<Command> steps = new ArrayList<>(List.of(byId(Operation.REFUND, first, amount), byId(Operation.REFUND, first, 700),
                (isCart ? refund.payee(SELLER) : refund).build()));
            if (isInParts) {
                steps.add(OrderCall.capture("A", "D").amount(5_000).build());
            }
            return steps;
        }));
    }

    @Test
    void shouldNotChargeAKeptRateAgainAfterAReversal() {
        rules = RulesVersion.V7;
        assertKeptOnlyNow(seed -> endsAlike(seed, random -> {
            open(0, random.nextBoolean(), true);
            done(OrderCall.pay("A", List.of(new Party(CARD, 10_000)), List.of(new Party(SELLER, 5_000), new Party(OTHER_SELLER, 5_000)))
                .rule("fees").authorize(0));
            final Id128 first = done(OrderCall.capture("A", "C").payee(SELLER).amount(1_000L + random.nextInt(2_000)).notFinal());
            return List.of(byId(Operation.REVERSE, first, 0), OrderCall.capture("A", "D").payee(SELLER).amount(1_000).notFinal().build(),
                OrderCall.capture("A", "E").payee(OTHER_SELLER).amount(4_000).notFinal().build());
        }));
    }

    @Test
    void shouldReturnAFeeOnTopInAnySequenceOfThePayers() {
        assertKept(seed -> endsAlike(seed, random -> {
            open(30L * random.nextInt(2), true, false);
            done(OrderCall.pay("A", PAYERS, List.of(new Party(SELLER, 10_000))).rule("fees"));
            final OrderCall card = OrderCall.refund("A", "R").payer(CARD).amount(6_000);
            final long part = 1L + random.nextInt(3_999);
            return List.of((random.nextBoolean() ? card : card.amount(6_000 + random.nextInt(2) * 600L).byChannel().includesFees()).build(),
                ofWallet("S", part).byChannel().includesFees().build(), ofWallet("T", 4_000 - part).byChannel().includesFees().build());
        }));
    }

    @Test
    void shouldKnowTheNoticeOfARefundToTheSecondPayer() {
        open(0, true, false);
        done(OrderCall.pay("A", PAYERS, List.of(new Party(SELLER, 10_000))).rule("fees"));
        done(ofWallet("R", 4_000));
        assertEquals(ResultCode.EXISTS, apply(ofWallet("R", 4_000).byChannel().includesFees().build()).code());
    }

    private static OrderCall ofWallet(final String number, final long amount) {
        return OrderCall.refund("A", number).payer(WALLET).amount(amount);
    }

    private void assertKept(final LongPredicate law) {
        LongStream.range(0, STORIES).forEach(seed -> assertTrue(law.test(seed), "seed " + seed));
    }

    private void assertKeptOnlyNow(final LongPredicate law) {
        assertKept(law);
        rules = RulesVersion.V6;
        assertFalse(LongStream.range(0, STORIES).allMatch(law));
    }

    /** Begins a story twice, and takes its steps in two sequences. */
    private boolean endsAlike(final long seed, final Function<Random, List<Command>> story) {
        final List<List<Long>> ends = new ArrayList<>();
        for (int run = 0; run < 2; run++) {
            final Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            final List<Command> steps = new ArrayList<>(story.apply(random));
            Collections.shuffle(steps, random);
            if (run == 1) {
                Collections.reverse(steps);
            }
            steps.forEach(step -> assertEquals(ResultCode.OK, apply(step).code(), "seed " + seed));
            ends.add(balances());
        }
        return LongStream.range(0, PLATFORM).allMatch(i -> Math.abs(ends.get(0).get((int) i) - ends.get(1).get((int) i)) <= 4);
    }

    private void open(final long fixed, final boolean isOnTop, final boolean isKept) {
        rig = new OrderRig(OrderOracle.forgetting(1_024), posting -> {}, 1, 64);
        rig.ledger().rules(rules);
        LongStream.rangeClosed(CARD, PLATFORM).forEach(id -> apply(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()));
        apply(Command.of(Operation.SET_RULE).rule("fees")
            .fees(List.of(new Fee(PLATFORM, 2, fixed, 100_000, 0, 0, Rounding.HALF_UP, 0, List.of(), isOnTop, isKept, 0))).build());
    }

    private Command byId(final Operation operation, final Id128 original, final long amount) {
        return Command.of(operation).id(new Id128(Long.MAX_VALUE, ++ids)).reference(original).amount(amount).build();
    }

    private Id128 done(final OrderCall call) {
        final Result result = apply(call.build());
        assertEquals(ResultCode.OK, result.code());
        return result.id();
    }

    private Result apply(final Command command) {
        return rig.apply(List.of(command)).get(0);
    }

    private List<Long> balances() {
        return LongStream.rangeClosed(CARD, PLATFORM)
            .mapToObj(id -> apply(Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).account().balances())
            .map(account -> account.creditsPosted() - account.debitsPosted()).toList();
    }
}
