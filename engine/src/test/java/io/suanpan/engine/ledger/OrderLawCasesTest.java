package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.RulesVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Cases of the five laws that the stories of {@link OrderLawsTest} do not reach. Account 1 is the channel, 2 a wallet, 3 the seller. */
class OrderLawCasesTest {
    private static final long PLATFORM = 6;

    private final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V6, 0);

    @AfterEach
    void requireSameState() {
        oracle.requireSameState();
    }

    @Test
    void shouldMoveNothingForAHigherAttemptThatOlderRulesHaveAnswered() {
        final List<OrderCall> calls = List.of(OrderCall.refund("A", "R").amount(400), OrderCall.cancel("B"),
            OrderCall.pay("C", 1, 3, 9).authorize(0));
        done(OrderCall.pay("A", 1, 3, 1_000), OrderCall.pay("B", 1, 3, 1_000));
        calls.forEach(this::done);
        calls.forEach(call -> assertEquals(ResultCode.EXISTS, oracle.apply(call.attempt(2)).code()));
        upgrade();
        done(OrderCall.failRefund("A", "R"), OrderCall.failCancellation("B"), OrderCall.fail("C"));
        oracle.age();

        for (final OrderCall copy : calls) {
            final Result result = oracle.apply(copy);
            assertEquals(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, result.code());
            assertEquals(0, result.order().nextAttempt());
        }
        assertEquals(List.of(2_000L), balances(3));

        done(calls.get(0).metadata(Map.of("retry", "2")), OrderCall.refund("B", "R"), calls.get(2).metadata(Map.of("retry", "2")));
        assertEquals(List.of(600L), balances(3));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldChargeAFixedFeeOnTopWhereverTheRefundComes(final boolean isBetween) {
        upgrade();
        rule(100, 0, true, false);
        done(OrderCall.pay("A", 1, 3, 1_000).rule("card").authorize(0), OrderCall.capture("A", "1").amount(500).notFinal());
        final OrderCall refund = OrderCall.refund("A", "R").amount(250);
        final OrderCall capture = OrderCall.capture("A", "2");
        done(isBetween ? refund : capture, isBetween ? capture : refund);
        assertEquals(List.of(-825L, 750L, 75L), balances(1, 3, PLATFORM));
    }

    @ParameterizedTest
    @CsvSource({"0, 1100, 0, EXCEEDS_VELOCITY_AMOUNT", "276, 0, 0, EXCEEDS_CREDITS", "0, 0, 1, DEBIT_ACCOUNT_FROZEN", "275, 1125, 0, OK"})
    void shouldCheckWhatACaptureOfVersion7TakesAgain(final long spent, final long limit, final int freezes, final ResultCode code) {
        upgrade(RulesVersion.V7);
        rule(100, 0, true, false);
        done(OrderCall.pay("IN", 1, 2, 1_100));
        apply(Command.of(Operation.DAY_CUT).bookDate(1).build());
        apply(Command.of(Operation.SET_VELOCITY).id(2).maxDebitAmount(limit == 0 ? 0 : limit + spent).build());
        done(OrderCall.pay("A", 2, 3, 1_000).rule("card").authorize(0), OrderCall.capture("A", "1").amount(500).notFinal(),
            OrderCall.refund("A", "R").amount(250), OrderCall.pay("OUT", 2, 1, spent));
        if (freezes > 0) {
            apply(Command.of(Operation.FREEZE).id(2).flags(AccountFlags.DEBIT_FROZEN).build());
        }
        assertEquals(code, oracle.apply(OrderCall.capture("A", "2")).code());
        assertEquals(List.of(code == ResultCode.OK ? 75L : 50L), balances(PLATFORM));
    }

    @ParameterizedTest
    @CsvSource({"3500, 900, 600", "900, 600, 3500", "1400, 100, 3500"})
    void shouldChargeABandedFeeOnTopInAnySequence(final long one, final long two, final long three) {
        upgrade();
        apply(Command.of(Operation.SET_RULE).rule("card").fees(List.of(
            new Fee(PLATFORM, 2, 0, 100_000, 0, 0, Rounding.HALF_UP, 0, List.of(new FeeBand(1_500, 0, 20_000, 0, 0)), true, false, 0)))
            .build());
        done(OrderCall.pay("A", 1, 3, 5_000).rule("card").authorize(0));
        LongStream.of(one, two, three).forEach(amount -> done(OrderCall.capture("A", "C" + amount).amount(amount).notFinal()));
        assertEquals(List.of(-5_100L, 100L), balances(1, PLATFORM));
    }

    @Test
    void shouldReturnTheFeeOnTopThatAFailureOfVersion7HasLeftOverpaid() {
        upgrade(RulesVersion.V7);
        rule(100, 0, true, false);
        done(OrderCall.pay("A", 1, 3, 1_000).rule("card").authorize(0), OrderCall.capture("A", "1").amount(500).notFinal(),
            OrderCall.refund("A", "R").amount(500), OrderCall.capture("A", "2").notFinal(), OrderCall.failRefund("A", "R"));
        assertEquals(ResultCode.EXISTS, oracle.apply(OrderCall.failRefund("A", "R")).code());
        assertEquals(List.of(-1_150L, 150L), balances(1, PLATFORM));
        assertEquals(50, oracle.apply(OrderCall.read("A")).order().timeline().get(4).fee());

        upgrade();
        done(OrderCall.refund("A", "S").amount(50).byChannel().includesFees());
        assertEquals(List.of(-1_100L, 1_000L, 100L), balances(1, 3, PLATFORM));
        done(OrderCall.capture("A", "3").amount(10).byChannel().includesFees());
        assertEquals(List.of(-1_110L, 1_010L, 100L), balances(1, 3, PLATFORM));
    }

    @Test
    void shouldBookTheChargebackOfAFeeOnTopAfterAFullRefund() {
        upgrade();
        rule(100, 0, true, false);
        done(OrderCall.pay("A", 1, 3, 1_000).rule("card"), OrderCall.refund("A", "R").keepFees(),
            OrderCall.dispute("A", "D").amount(100).despiteRefunds());
        assertEquals(List.of(0L, -100L, 100L), balances(1, 3, PLATFORM));
    }

    /** The chargeback takes 400 more than is left of the first capture. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetNoRefundByIdGiveAPayerMoreThanItHasPaid(final boolean isCapturedLater) {
        upgrade(RulesVersion.V7); // the last that lets a command change an order
        done(OrderCall.pay("A", List.of(new Party(1, 1_000)), List.of(new Party(3, 500), new Party(4, 500))).authorize(0),
            OrderCall.capture("A", "3").payee(3), OrderCall.refund("A", "R").amount(400));
        final OrderCall capture = OrderCall.capture("A", "4").payee(4);
        final OrderCall dispute = OrderCall.dispute("A", "D").payee(3).despiteRefunds();
        done(isCapturedLater ? dispute : capture, isCapturedLater ? capture : dispute);
        final Id128 other = oracle.apply(capture).id();
        final Command refund = Command.of(Operation.REFUND).id(1).reference(other).amount(CommandFrame.ALL).build();

        assertEquals(ResultCode.ORDER_DISPUTED, apply(refund));
        assertEquals(List.of(-100L), balances(1));

        done(OrderCall.winDispute("A", "D"));
        assertEquals(ResultCode.OK, apply(refund));
        assertEquals(List.of(-100L, 100L, 0L), balances(1, 3, 4));
    }

    @Test
    void shouldFailAnOldCancellationThatHasReturnedOnlyAFeeOnTop() {
        rule(0, 30_000, true, false);
        done(OrderCall.pay("A", 1, 3, 10_000).rule("card"), OrderCall.refund("A", "R").keepFees(), OrderCall.cancel("A"));
        upgrade();
        oracle.age();
        done(OrderCall.failCancellation("A"));
        assertEquals(ResultCode.EXISTS, oracle.apply(OrderCall.failCancellation("A")).code());
        assertEquals(List.of(-300L, 0L, 300L), balances(1, 3, PLATFORM));
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 30})
    void shouldNotChargeAgainTheKeptFeeThatACancellationHasReturned(final long fixed) {
        upgrade();
        rule(fixed, 100_000, false, true);
        done(OrderCall.pay("A", 1, 3, 1_000).rule("card").authorize(0), OrderCall.capture("A", "1").amount(500).notFinal(),
            OrderCall.cancel("A"), OrderCall.capture("A", "2").amount(500).byChannel());
        assertEquals(List.of(-500L, 450L, 50L), balances(1, 3, PLATFORM));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeTheWholeFeeOnTopWhicheverPayerIsCapturedFirst(final boolean isChannelFirst) {
        upgrade();
        rule(0, 30_000, true, false);
        done(OrderCall.pay("IN", 1, 2, 6_300),
            OrderCall.pay("A", List.of(new Party(2, 6_000), new Party(1, 4_000)), List.of(new Party(3, 10_000))).rule("card").authorize(0));
        final OrderCall ours = OrderCall.capture("A", "wallet").payer(2);
        final OrderCall notice = OrderCall.capture("A", "card").payer(1).amount(4_000).byChannel().includesFees();
        done(isChannelFirst ? notice : ours, isChannelFirst ? ours : notice);
        assertEquals(ResultCode.EXISTS, oracle.apply(notice).code());
        assertEquals(List.of(-10_300L, 0L, 10_000L, 300L), balances(1, 2, 3, PLATFORM));
    }

    private void rule(final long fixed, final int ratePpm, final boolean isOnTop, final boolean isKept) {
        apply(Command.of(Operation.SET_RULE).rule("card")
            .fees(List.of(new Fee(PLATFORM, 2, fixed, ratePpm, 0, 0, Rounding.HALF_UP, 0, List.of(), isOnTop, isKept, 0))).build());
    }

    private void upgrade() {
        upgrade(RulesVersion.NEWEST);
    }

    private void upgrade(final RulesVersion rules) {
        apply(Command.of(Operation.UPGRADE).id(rules.number()).build());
    }

    private void done(final OrderCall... calls) {
        for (final OrderCall call : calls) {
            assertEquals(ResultCode.OK, oracle.apply(call).code(), call.build()::toString);
        }
    }

    private ResultCode apply(final Command command) {
        return oracle.apply(List.of(command)).get(0).code();
    }

    private List<Long> balances(final long... accounts) {
        return oracle.apply(LongStream.of(accounts).mapToObj(id -> Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).toList()).stream()
            .map(result -> result.account().balances()).map(balances -> balances.creditsPosted() - balances.debitsPosted()).toList();
    }
}
