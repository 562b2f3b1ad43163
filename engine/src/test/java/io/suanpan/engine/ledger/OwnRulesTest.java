package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.PayeeRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Carts whose payees have their own fee rules: examples, and random stories against the formula of the manual. */
@Tag(Campaign.SCALED)
final class OwnRulesTest {
    private static final long CARD = 1;
    private static final long WALLET = 2;
    private static final long PLATFORM = 3;
    private static final long AGENT = 4;
    /** Seller n, from 0, has this account + n. In stories, its fees go to that + 10, and their shares to that + 20. */
    private static final long SELLER = 10;
    private static final int SELLERS = 3;
    private static final int STEPS = 30;

    private OrderRig rig;
    private long ids;

    @Test
    void shouldCalculateTheFeesOfEachPayeeOnItsOwnPart() {
        open(1);
        final Result paid = done(cart("A").rule("flat"));
        assertEquals(List.of(new PayeeRecord(10, 2_000, 0, 2_000, 200, 0, 0, 0, 0, 1_800, "tenth", 1),
            new PayeeRecord(11, 48_000, 0, 48_000, 30, 0, 0, 0, 0, 47_970, "flat", 1),
            new PayeeRecord(12, 500, 0, 500, 30, 0, 0, 0, 0, 470, "flat", 1)), paid.order().payeeFigures());
        assertEquals(260, paid.order().fee());

        rule("tenth", Fee.to(PLATFORM, 2).withRatePpm(900_000));
        assertEquals(new PayeeRecord(10, 2_000, 0, 2_000, 200, 500, 50, 0, 0, 1_350, "tenth", 1),
            done(OrderCall.refund("A", "R").payee(10).amount(500)).order().payeeFigures().get(0));
        assertEquals(List.of(1_350L, 47_970L, 470L, 180L, 30L), balances(10, 11, 12, PLATFORM, AGENT));
    }

    @Test
    void shouldFailACaptureAfterTheReversalOfAnotherPayee() {
        open(1);
        done(cart("A").authorize(0));
        done(OrderCall.capture("A", "C10").payee(10));
        done(OrderCall.capture("A", "C11").payee(11));
        done(OrderCall.reverse("A", "V").payee(11).amount(100));

        assertEquals(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, code(OrderCall.failCapture("A", "C11")));
        done(OrderCall.failCapture("A", "C10"));
        assertEquals(List.of(0L, 47_900L, 0L), balances(10, 11, PLATFORM));
    }

    @Test
    void shouldKeepAnIncrementInEffectAfterTheReleaseOfAnotherPayee() {
        open(1);
        done(cart("A").authorize(0));
        done(OrderCall.raise("A", "U10", 5).payee(10));
        done(OrderCall.raise("A", "U11", 5).payee(11));
        done(OrderCall.release("A", "F", 11));

        assertEquals(ResultCode.EXISTS, code(OrderCall.raise("A", "U10", 5).payee(10)));
        assertEquals(ResultCode.HOLD_ALREADY_RELEASED, code(OrderCall.raise("A", "U11", 5).payee(11)));
        assertEquals(ResultCode.HOLD_ALREADY_RELEASED, code(cart("A").authorize(0).channel(CARD, "ch_1")));
        assertEquals("A", done(OrderCall.find(CARD, "ch_1")).found().number());
    }

    @Test
    void shouldLeaveEachPayeeRoomForItsLastCapture() {
        open(1);
        done(pay("A", sellers("tenth")).authorize(0));
        assertEquals(ResultCode.STEPS_EXHAUSTED, code(OrderCall.capture("A", "half").amount(25_000).notFinal()));
        int parcels = 0;
        while (code(OrderCall.capture("A", "P" + parcels).payee(SELLER).amount(100).notFinal()) == ResultCode.OK && parcels < 8) {
            parcels++;
        }
        assertEquals(8, parcels);
        while (code(OrderCall.capture("A", "Q" + parcels).payee(SELLER + 1).amount(50).notFinal()) == ResultCode.OK) {
            parcels++;
        }
        LongStream.range(SELLER, SELLER + 50).forEach(seller -> done(OrderCall.capture("A", "C" + seller).payee(seller)));
        assertEquals(List.of(-50_000L, 900L, 900L), balances(CARD, SELLER + 1, SELLER + 49));
        done(OrderCall.cancel("A"));
        assertEquals(List.of(0L, 0L, 0L), balances(CARD, SELLER, PLATFORM));
    }

    @Test
    void shouldCancelOnlyTheAmountThatIsNamed() {
        open(1);
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, code(OrderCall.cancel("A").amount(50_500)));
        done(cart("A").authorize(0));
        done(OrderCall.capture("A", "C").payee(10));
        done(OrderCall.refund("A", "R").amount(400));
        for (final long other : List.of(50_500L, 50_099L)) {
            assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, code(OrderCall.cancel("A").amount(other)));
        }
        assertEquals(List.of(-1_600L), balances(CARD));

        done(OrderCall.cancel("A").amount(50_100));
        assertEquals(ResultCode.EXISTS, code(OrderCall.cancel("A").amount(50_100)));
        assertEquals(ResultCode.EXISTS, code(OrderCall.cancel("A")));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, code(OrderCall.cancel("A").amount(50_500)));
        assertEquals(List.of(0L), balances(CARD));
    }

    @Test
    void shouldCompareTheRulesOfARepeat() {
        open(1);
        done(cart("A").rule("flat"));
        assertEquals(ResultCode.EXISTS, code(cart("A").rule("flat")));
        assertEquals(ResultCode.EXISTS, code(pay("A", done(OrderCall.read("A")).order().payees().reversed())));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_RULE, code(cart("A")));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_RULE,
            code(pay("A", List.of(new Party(10, 2_000), new Party(11, 48_000), new Party(12, 500))).rule("flat")));
    }

    @Test
    void shouldRefuseRulesThatCannotStandAlone() {
        open(1);
        rule("card", Fee.to(PLATFORM, 2).withFixed(30).paidOnTop());
        assertEquals(ResultCode.RULE_HAS_SURCHARGE, code(cart("A").rule("card")));
        assertEquals(ResultCode.RULE_HAS_SURCHARGE, code(pay("A", List.of(new Party(10, 100, "card")))));
        assertEquals(ResultCode.RULE_NOT_FOUND, code(pay("B", List.of(new Party(10, 100, "none")))));
        assertEquals(List.of(0L), balances(CARD));
    }

    @Test
    void shouldKeepAKeyToItsRules() {
        open(1);
        rig.confine(Bounds.parse("accounts=1,10-12 rules=flat needs-rule"));
        assertEquals(ResultCode.OUT_OF_BOUNDS, code(cart("A").rule("flat")));
        assertEquals(ResultCode.OUT_OF_BOUNDS, code(pay("A", List.of(new Party(10, 100, "flat"), new Party(11, 100)))));
        done(pay("A", List.of(new Party(10, 100, "flat"), new Party(11, 100, "flat"))));
        done(OrderCall.refund("A", "R"));
    }

    @Test
    void shouldServeFiftySellersOrRefuseThemAtOnce() {
        open(1);
        done(pay("A", sellers("tenth")).authorize(0));
        done(OrderCall.capture("A", "C"));
        done(OrderCall.dispute("A", "D").amount(5_000).fee(1_500, 0));
        final OrderRecord order = done(OrderCall.read("A")).order();
        assertEquals(Stream.iterate(SELLER, id -> id + 1).limit(50)
            .map(id -> new PayeeRecord(id, 1_000, 0, 1_000, 100, 0, 0, 100, 0, 770, "tenth", 1)).toList(), order.payeeFigures());
        done(OrderCall.winDispute("A", "D").returnFee());
        done(OrderCall.cancel("A"));
        assertEquals(List.of(0L, 0L, 0L, 0L), balances(CARD, PLATFORM, AGENT, 59));

        rule("three", Fee.to(PLATFORM, 2).withFixed(1), Fee.to(PLATFORM, 3).withFixed(1), Fee.to(AGENT, 4).withFixed(1));
        assertEquals(ResultCode.STEPS_EXHAUSTED, code(pay("B", sellers("three")).authorize(0)));
        assertEquals(ResultCode.STEPS_EXHAUSTED, code(pay("B", sellers("")).rule("three").authorize(0)));
        done(pay("B", sellers("three")));
        done(OrderCall.refund("B", "R"));
        assertEquals(List.of(0L), balances(CARD));
    }

    @Test
    void shouldFitTheLongestTimelineOfTheWidestCart() {
        open(1);
        done(pay("A", sellers("")));
        final Map<String, String> notes = Map.of("k", "x".repeat(290));
        for (int i = 0; i < 16; i++) {
            done(OrderCall.dispute("A", "D" + i).payee(10).amount(1).metadata(notes).channel(CARD, "D" + i));
            done(OrderCall.loseDispute("A", "D" + i).metadata(notes));
            done(OrderCall.winDispute("A", "D" + i).round(2).metadata(notes));
        }
        final OrderRecord order = done(OrderCall.read("A")).order();
        assertEquals(50, order.payeeFigures().size());
        assertEquals(16, order.timeline().stream().filter(event -> event.kind() == OrderEvent.Kind.DISPUTE).count());
        assertEquals(49, order.timeline().size() + order.eventsOmitted());
    }

    @Test
    void shouldFreeTheReservationOfOnePayeeWithItsSurcharge() {
        open(1);
        rule("card", Fee.to(PLATFORM, 2).withFixed(600).paidOnTop());
        done(OrderCall.pay("A", List.of(new Party(CARD, 6_000), new Party(WALLET, 4_000)),
            List.of(new Party(10, 5_000), new Party(11, 5_000))).rule("card").authorize(0));
        rig.confine(Bounds.parse("accounts=1-12"));
        final OrderRecord order = done(OrderCall.release("A", "V", 11)).order();
        rig.confine(Bounds.NONE);

        assertEquals(List.of(5_000L, 0L), order.payeeFigures().stream().map(PayeeRecord::reserved).toList());
        assertEquals(ResultCode.EXISTS, code(OrderCall.release("A", "V", 11)));
        assertEquals(ResultCode.EXCEEDS_HOLD_AMOUNT, code(OrderCall.release("A", "W", 11)));
        assertEquals(ResultCode.PARTY_NOT_FOUND, code(OrderCall.release("A", "W", 12)));
        assertEquals(OrderState.PAID, done(OrderCall.capture("A", "C")).order().state());
        assertEquals(List.of(-5_500L, 0L, 5_000L, 0L), balances(CARD, WALLET, 10, 11));
    }

    @Test
    void shouldLetOlderRulesRefuseWhatTheyDoNotKnow() {
        for (final OrderCall call : List.of(cart("A"), pay("A", sellers("").subList(0, 11)), OrderCall.release("A", "V", 10),
            OrderCall.find(CARD, "X"), OrderCall.refund("A", "R").channel(CARD, "X"))) {
            assertNotNull(VersionCheck.refusal(batch(call), RulesVersion.V7));
            assertNull(VersionCheck.refusal(batch(call), RulesVersion.NEWEST));
        }
        final List<Party> ten = sellers("").subList(0, 10);
        assertNull(VersionCheck.refusal(batch(OrderCall.pay("A", ten, ten)), RulesVersion.V7));
    }

    @Test
    void shouldLetTheFeesOfEachPayeeFollowItsOwnSums() {
        final int[] done = new int[1];
        OrderOracleTest.forSeeds(OwnRulesTest.class, Campaign.size(200, 5_000), seed -> done[0] += story(seed));
        assertTrue(done[0] > 1_000, "the stories are too tame");
    }

    /** Returns the number of steps that were done. */
    private int story(final long seed) {
        final Random random = new Random(seed);
        open(seed);
        final List<List<Fee>> rules = new ArrayList<>();
        final List<Party> payees = new ArrayList<>();
        for (int seller = 0; seller < SELLERS; seller++) {
            rules.add(fees(random, SELLER + seller));
            rule("r" + seller, rules.get(seller).toArray(Fee[]::new));
            payees.add(new Party(SELLER + seller, 1 + random.nextInt(random.nextBoolean() ? 60 : 9_000), "r" + seller));
        }
        final OrderCall payment = pay("A", payees);
        List<PayeeRecord> before = done(random.nextInt(4) == 0 ? payment : payment.authorize(0)).order().payeeFigures();
        final Map<String, long[]> withoutFees = new HashMap<>();
        int done = 0;
        for (int i = 0; i < STEPS; i++) {
            forget(random.nextInt(3) * 40);
            final Command step = step(random, i).build();
            final Result result = rig.apply(List.of(step)).get(0);
            final List<PayeeRecord> after = done(OrderCall.read("A")).order().payeeFigures();
            assertEquals(after, result.order().payeeFigures());
            if (result.code() == ResultCode.OK) {
                done++;
                note(step, before, after, withoutFees);
            }
            for (int seller = 0; seller < SELLERS; seller++) {
                final int place = seller;
                assertFollows(rules.get(seller), after.get(seller), withoutFees.values().stream().mapToLong(parts -> parts[place]).sum());
                if (step.order().stepPayee() != 0 && step.order().stepPayee() != SELLER + seller) {
                    assertEquals(before.get(seller), after.get(seller), step::toString);
                }
            }
            before = after;
        }
        return done;
    }

    private static void note(
        final Command step, final List<PayeeRecord> before, final List<PayeeRecord> after, final Map<String, long[]> withoutFees) {
        if (step.operation() == Operation.FAIL_REFUND) {
            withoutFees.remove(step.order().stepNumber());
        } else if (step.operation() == Operation.REFUND_ORDER && (step.flags() & OrderFrames.KEEP_FEES) != 0) {
            withoutFees.put(step.order().stepNumber(),
                IntStream.range(0, SELLERS).mapToLong(seller -> after.get(seller).refunded() - before.get(seller).refunded()).toArray());
        }
    }

    private void assertFollows(final List<Fee> fees, final PayeeRecord payee, final long withoutFees) {
        final long refunded = Math.min(payee.captured(), payee.refunded() - withoutFees);
        final long fee = price(fees.get(0), payee.captured());
        final long kept = keep(fee, fees.get(0).kept(), refunded, payee.captured());
        final long share = keep(price(fees.get(1), fee), fees.get(0).kept() || fees.get(1).kept(), refunded, payee.captured());
        final List<Long> balances = balances(payee.account(), payee.account() + 10, payee.account() + 20);
        assertEquals(List.of(payee.kept(), kept - share, share), balances, payee::toString);
        assertEquals(kept, payee.fee() - payee.feeRefunded(), payee::toString);
    }

    private static long keep(final long fee, final boolean isKept, final long refunded, final long captured) {
        return isKept || captured == 0 ? fee : fee - fee * refunded / captured;
    }

    private static long price(final Fee fee, final long base) {
        final boolean isInBand = !fee.bands().isEmpty() && base >= fee.bands().get(0).from();
        final long price = isInBand ? (base * fee.bands().get(0).ratePpm() + 500_000) / 1_000_000
            : Math.min(fee.max() == 0 ? base : fee.max(), fee.fixed() + (base * fee.ratePpm() + 500_000) / 1_000_000);
        return Math.min(base, price);
    }

    private static List<Fee> fees(final Random random, final long seller) {
        final Fee fee = Fee.to(seller + 10, 2).withFixed(30L * random.nextInt(2)).withRatePpm(random.nextInt(300_000))
            .withMax(random.nextInt(4) == 0 ? 200 : 0)
            .withBands(random.nextInt(4) == 0 ? List.of(new FeeBand(2_000, 0, 10_000, 0, 0)) : List.of());
        final Fee share = Fee.to(seller + 20, 3).withRatePpm(random.nextInt(1_000_000)).asShareOf(1);
        return List.of(random.nextInt(5) == 0 ? fee.keptAtRefunds() : fee, random.nextInt(5) == 0 ? share.keptAtRefunds() : share);
    }

    private static OrderCall step(final Random random, final int index) {
        final String number = "S" + index;
        final String earlier = "S" + random.nextInt(index + 1);
        final long payee = SELLER + random.nextInt(SELLERS);
        final long amount = 1L + random.nextInt(random.nextBoolean() ? 40 : 3_000);
        final OrderCall call = switch (random.nextInt(16)) {
            case 0, 1, 2 -> OrderCall.capture("A", number).amount(amount).notFinal();
            case 3 -> OrderCall.capture("A", number).amount(amount).notFinal().byChannel();
            case 4, 5 -> OrderCall.refund("A", number).amount(amount);
            case 6 -> OrderCall.refund("A", number).amount(amount).keepFees();
            case 7 -> random.nextBoolean() ? OrderCall.refund("A", number) : OrderCall.refund("A", number).amount(amount).byChannel();
            case 8 -> OrderCall.dispute("A", number).amount(amount).fee(random.nextInt(20), PLATFORM);
            case 9 -> OrderCall.reverse("A", number).amount(amount);
            default -> null;
        };
        return call != null ? random.nextBoolean() ? call.payee(payee) : call : switch (random.nextInt(12)) {
            case 0 -> OrderCall.release("A", number, payee);
            case 1 -> OrderCall.refund("A", number).payees(List.of(new Party(payee, amount)));
            case 2, 3 -> OrderCall.winDispute("A", earlier).amount(1 + amount / 4);
            case 4 -> OrderCall.loseDispute("A", earlier);
            case 5, 6, 7 -> OrderCall.failCapture("A", earlier);
            default -> OrderCall.failRefund("A", earlier);
        };
    }

    private void open(final long seed) {
        rig = new OrderRig(OrderOracle.withHistory().accounts(64), posting -> {}, seed, 128);
        rig.ledger().rules(RulesVersion.NEWEST);
        rig.prepare(seed % 2 == 0);
        rig.apply(
            LongStream.rangeClosed(1, 59).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
        rule("tenth", Fee.to(PLATFORM, 2).withRatePpm(100_000), Fee.to(AGENT, 3).withRatePpm(200_000).asShareOf(1));
        rule("flat", Fee.to(PLATFORM, 2).withFixed(30));
    }

    /** Pushes records out of the memory. */
    private void forget(final int records) {
        if (records > 0) {
            rig.apply(Stream.generate(() -> Command.of(Operation.TRANSFER).id(++ids).debitAccountId(5).creditAccountId(6).amount(1)
                .ledger(156).code(1).build()).limit(records).toList());
        }
    }

    private void rule(final String name, final Fee... fees) {
        assertEquals(ResultCode.OK,
            rig.apply(List.of(Command.of(Operation.SET_RULE).rule(name).fees(List.of(fees)).build())).get(0).code());
    }

    private static OrderCall cart(final String number) {
        return pay(number, List.of(new Party(10, 2_000, "tenth"), new Party(11, 48_000), new Party(12, 500)));
    }

    private static List<Party> sellers(final String rule) {
        return LongStream.range(SELLER, SELLER + 50).mapToObj(id -> new Party(id, 1_000, rule)).toList();
    }

    private static OrderCall pay(final String number, final List<Party> payees) {
        return OrderCall.pay(number, List.of(new Party(CARD, payees.stream().mapToLong(Party::amount).sum())), payees);
    }

    private static CommandBatch batch(final OrderCall call) {
        final CommandBatch batch = new CommandBatch(64);
        call.build().encode(batch);
        return batch.references(List.of(call.build()));
    }

    private Result done(final OrderCall call) {
        final Result result = rig.apply(List.of(call.build())).get(0);
        assertEquals(ResultCode.OK, result.code());
        return result;
    }

    private ResultCode code(final OrderCall call) {
        return rig.apply(List.of(call.build())).get(0).code();
    }

    private List<Long> balances(final long... accounts) {
        return rig.apply(LongStream.of(accounts).mapToObj(id -> Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).toList()).stream()
            .map(result -> result.account().balances()).map(account -> account.creditsPosted() - account.debitsPosted()).toList();
    }
}
