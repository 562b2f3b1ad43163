package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Coverage;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.stream.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Comparison of the ledger with the model for streams of orders, and the invariants about orders. Most ledgers have a history; some
 * forget. Some begin under older rules. All restart from their state.
 */
@Tag(Campaign.SCALED)
class OrderOracleTest {
    private static final int WORLDS = Campaign.size(8, 20);
    private static final int MOST_WORLDS = 60;
    private static final int BATCHES = 300;
    private static final int STORY = 30;
    private static final List<RulesVersion> FIRST_RULES = List.of(RulesVersion.V2, RulesVersion.V4, RulesVersion.NEWEST);

    private final Coverage coverage = new Coverage();
    private int worlds;
    private long recalled;
    private long cancelled;
    private long paidQuickly;

    /** Some answers are so rare that a few worlds can lack them. More worlds follow until each was compared. */
    @Test
    void shouldAgreeWithModelAndPayEachOrderOnce() {
        forSeeds(MOST_WORLDS, seed -> {
            if (worlds < WORLDS || !unseen().isEmpty()) {
                run(seed);
            }
        });

        System.out.println(coverage + "worlds " + worlds + ", recalled " + recalled + ", cancelled " + cancelled);
        assertEquals(List.of(), unseen(), "the streams are too tame");
    }

    @Test
    void shouldRecallAllThatItReadsOfOldOrders() {
        forSeeds(Campaign.size(1, 2), seed -> {
            final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.of(3 + Math.floorMod(seed, 5)), seed);
            final OrderStream stream = new OrderStream(seed).withCalls().confirming();
            send(oracle, stream, BATCHES / 3);
            upgrade(oracle);
            send(oracle, stream, BATCHES / 3);
            upgrade(oracle);
            send(oracle, stream, BATCHES);
            oracle.age();
            send(oracle, stream, BATCHES);
            oracle.requireSameState();
        });
    }

    @Test
    void shouldFailTheCancellationAndDateTheExpiryOfOldOrders() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.NEWEST, 0);
        Stream.of(OrderCall.pay("A", 1, 2, 100), OrderCall.cancel("A"), OrderCall.pay("B", 1, 2, 100).authorize(1_000))
            .forEach(oracle::apply);
        oracle.apply(List.of(Command.of(Operation.DAY_CUT).bookDate(7).build()));
        oracle.rig().pass(1_001);
        oracle.apply(List.of(Command.of(Operation.DAY_CUT).bookDate(8).build()));
        oracle.age();

        assertEquals(ResultCode.OK, oracle.apply(OrderCall.failCancellation("A")).code());
        assertEquals(7, oracle.apply(OrderCall.read("B")).order().timeline().get(1).bookDate());
        oracle.requireSameState();
    }

    /** The other seller has withdrawn its money, and the first capture has left the memory. */
    @ParameterizedTest
    @CsvSource({"V6, 0, 0", "V7, 1200, -1200"})
    void shouldLetTheOtherSellerOfAnOldCartPayItsFee(final RulesVersion rules, final long fee, final long ofOther) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V6, 0);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("capped")
            .fees(List.of(new Fee(6, 2, 0, 30_000, 0, 2_400, Rounding.HALF_UP, 0, List.of()))).build()));
        Stream.of(OrderCall.pay("A", List.of(new Party(1, 240_000)), List.of(new Party(3, 120_000), new Party(4, 120_000))).rule("capped")
            .authorize(0), OrderCall.capture("A", "3").payee(3), OrderCall.capture("A", "4").payee(4), OrderCall.pay("OUT", 4, 1, 120_000))
            .forEach(oracle::apply);
        oracle.apply(List.of(Command.of(Operation.UPGRADE).id(rules.number()).build()));
        assertEquals(ResultCode.OK, oracle.apply(OrderCall.refund("A", "R").payee(3)).code());
        oracle.age();
        final OrderRecord order = oracle.apply(OrderCall.read("A")).order();
        assertEquals(List.of(fee, 0L, ofOther), List.of(order.fee() - order.feeRefunded(), available(oracle, 3), available(oracle, 4)));
        oracle.apply(OrderCall.failRefund("A", "R"));
        assertEquals(List.of(117_600 - ofOther, ofOther), List.of(available(oracle, 3), available(oracle, 4)));
        oracle.requireSameState();
    }

    /** The note of the refund without fees does not lead to its postings, and they have left the memory. */
    @Test
    void shouldDivideTheFeesOfAnOldCartAfterARefundWithoutFees() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V6, 0);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("card").fees(List.of(Fee.to(6, 2).withFixed(40))).build()));
        Stream.of(OrderCall.pay("A", List.of(new Party(1, 400)), List.of(new Party(3, 200), new Party(4, 200))).rule("card").authorize(0),
            OrderCall.capture("A", "3").payee(3), OrderCall.capture("A", "4").payee(4),
            OrderCall.refund("A", "R").keepFees().payees(List.of(new Party(3, 100)))).forEach(oracle::apply);
        upgrade(oracle);
        oracle.age();
        oracle.apply(OrderCall.refund("A", "S").payee(4).amount(100));
        assertEquals(List.of(80L, 90L, 30L), List.of(available(oracle, 3), available(oracle, 4), available(oracle, 6)));
        oracle.requireSameState();
    }

    @Test
    void shouldRecallTheFeesOnTopOfAnOldRefundForItsNotice() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V6, 0);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("card")
            .fees(List.of(new Fee(6, 2, 0, 100_000, 0, 0, Rounding.HALF_UP, 0, List.of(), true, false, 0))).build()));
        Stream.of(OrderCall.pay("A", 1, 3, 1_000).rule("card"), OrderCall.refund("A", "S").amount(1), OrderCall.failRefund("A", "S"),
            OrderCall.refund("A", "S").amount(400).attempt(2)).forEach(oracle::apply);
        upgrade(oracle);
        oracle.age();
        assertEquals(ResultCode.EXISTS, oracle.apply(OrderCall.refund("A", "S").amount(440).byChannel().includesFees()).code());
    }

    /** The second capture has returned a part of the first one's fee to the other seller. */
    @ParameterizedTest
    @CsvSource({"false, false", "false, true", "true, false", "true, true"})
    void shouldReturnAllFeesIfEachCaptureIsUndoneByItsId(final boolean isRefund, final boolean isLastFirst) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V7, 0);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("card").fees(List.of(Fee.to(6, 2).withFixed(30))).build()));
        oracle
            .apply(OrderCall.pay("A", List.of(new Party(1, 300)), List.of(new Party(3, 100), new Party(4, 200))).rule("card").authorize(0));
        final List<Id128> captures = Stream.of(3, 4).map(payee -> oracle.apply(OrderCall.capture("A", "C" + payee).payee(payee)).id())
            .toList();
        final Command part = Command.of(Operation.REFUND).id(9).reference(captures.get(0)).amount(1).flags(TransferFlags.PROPORTIONAL)
            .build();
        assertEquals(ResultCode.BELONGS_TO_ORDER, oracle.apply(List.of(part)).get(0).code());
        for (final int i : isLastFirst ? List.of(1, 0) : List.of(0, 1)) {
            final CommandBuilder undo = isRefund ? part.toBuilder().amount(CommandFrame.ALL) : Command.of(Operation.REVERSE);
            assertEquals(ResultCode.OK, oracle.apply(List.of(undo.id(1L + i).reference(captures.get(i)).build())).get(0).code());
            assertEquals(0, available(oracle, 3L + i));
        }
        assertEquals(List.of(0L, 0L), List.of(available(oracle, 1), available(oracle, 6)));
        oracle.requireSameState();
    }

    @ParameterizedTest
    @CsvSource({"V6, -15, 0", "V7, -5, -10"})
    void shouldDivideTheFeeOfADisputeAmongItsPayees(final RulesVersion rules, final long first, final long second) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), rules, 0);
        oracle.apply(OrderCall.pay("A", List.of(new Party(1, 300)), List.of(new Party(3, 100), new Party(4, 200))));
        oracle.apply(OrderCall.dispute("A", "D").fee(15, 6));
        assertEquals(List.of(first, second), List.of(available(oracle, 3), available(oracle, 4)));
        oracle.apply(OrderCall.winDispute("A", "D").returnFee());
        assertEquals(List.of(100L, 200L), List.of(available(oracle, 3), available(oracle, 4)));
        oracle.requireSameState();
    }

    /** The order has left the memory. Under version 6, only the captures of its first hold lead to it. */
    @ParameterizedTest
    @CsvSource({"V7, 3, 0, 200, 180, 20", "V7, 4, 100, 0, 90, 10", "V6, 3, 0, 200, 200, 0", "V6, 4, 100, 0, 70, 30"})
    void shouldKeepTheFeeOfTheOtherCaptureOfAnOldOrder(
        final RulesVersion rules, final long undone, final long of3, final long of4, final long net, final long fee) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), rules, 0);
        oracle.apply(List.of(Command.of(Operation.SET_RULE).rule("card").fees(List.of(Fee.to(6, 2).withFixed(30))).build()));
        oracle.apply(OrderCall.pay("A", List.of(new Party(1, 300)), List.of(new Party(3, 100), new Party(4, 200))).rule("card").scope("S")
            .authorize(0));
        final List<Id128> captures = Stream.of(3, 4)
            .map(payee -> oracle.apply(OrderCall.capture("A", "C" + payee).scope("S").payee(payee)).id()).toList();
        oracle.apply(List.of(Command.of(Operation.UPGRADE).id(RulesVersion.V7.number()).build()));
        oracle.age();
        oracle.apply(List.of(Command.of(Operation.REVERSE).id(1).reference(captures.get((int) undone - 3)).build()));
        assertEquals(List.of(-of3 - of4, 0L, net, fee),
            List.of(available(oracle, 1), available(oracle, undone), available(oracle, 7 - undone), available(oracle, 6)));
        oracle.requireSameState();
    }

    /** Two of three worlds begin under older rules, and are switched in the middle of an order. */
    @Test
    void shouldAgreeWithModelOnLongStoriesOfOneOrder() {
        forSeeds(Campaign.size(20, 200), seed -> {
            final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.of(6 + Math.floorMod(seed, 3)), seed);
            final OrderStream stream = new OrderStream(seed).withCalls().confirming();
            final List<Id128> captures = new ArrayList<>();
            oracle.apply(OrderCall.pay("FUNDS", 1, 2, 20_000));
            for (int i = 0; i < 10 * STORY; i++) {
                if (i % STORY == 0) {
                    oracle.apply(stream.authorization());
                    captures.clear();
                } else if (i == STORY / 2) {
                    upgrade(oracle);
                }
                final Result result = oracle.apply(List.of(stream.step(oracle.rig().ledger().rules(), captures))).get(0);
                if (result.operation() == Operation.CAPTURE_ORDER && result.code() == ResultCode.OK) {
                    captures.add(result.id());
                }
            }
            oracle.requireSameState();
        });
    }

    @Test
    void shouldRefundTheNamedSharesOnce() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.NEWEST, 0);
        oracle.apply(OrderCall.pay("A", List.of(new Party(1, 100)), List.of(new Party(2, 90), new Party(3, 10))));
        assertEquals(List.of(ResultCode.EXCEEDS_ORIGINAL_AMOUNT, ResultCode.OK, ResultCode.EXISTS, ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT),
            Stream.of(11, 9, 9, 8).map(share -> List.of(new Party(3, share), new Party(2, 20 - share)))
                .map(shares -> oracle.apply(OrderCall.refund("A", "R").payees(shares)).code()).toList());
        assertEquals(1, oracle.apply(OrderCall.refund("A", "S").payee(3)).amount());
        assertEquals(99, oracle.apply(OrderCall.failRefund("A", "R")).order().kept());
        oracle.requireSameState();
    }

    @ParameterizedTest
    @CsvSource({"0, 10", "45, 5", "90, 0"})
    void shouldReturnOfOtherLegsOnlyTheShareOfThisRefund(final long withoutThem, final long returned) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V7, 0);
        final Id128 id = oracle.apply(OrderCall.pay("A", List.of(new Party(1, 100)), List.of(new Party(2, 90), new Party(3, 10)))).id();
        oracle.apply(List.of(Command.of(Operation.REFUND).id(1).reference(id).amount(withoutThem).build()));

        final Result rest = oracle.apply(List.of(
            Command.of(Operation.REFUND).id(2).reference(id).amount(CommandFrame.ALL).flags(TransferFlags.PROPORTIONAL).build())).get(0);

        assertEquals(List.of(90 - withoutThem, returned), rest.details().legs().stream().map(TransferRecord::amount).toList());
        oracle.requireSameState();
    }

    @Test
    void shouldReturnAllOtherLegsWithAFirstLegOfZero() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V7, 0);
        oracle.apply(OrderCall.pay("A", List.of(new Party(1, 100)), List.of(new Party(2, 10), new Party(3, 90))).authorize(0));
        final Id128 id = oracle.apply(OrderCall.capture("A", "1").amount(2)).id();

        final Result all = oracle.apply(List.of(
            Command.of(Operation.REFUND).id(1).reference(id).amount(CommandFrame.ALL).flags(TransferFlags.PROPORTIONAL).build())).get(0);

        assertEquals(List.of(0L, 2L), all.details().legs().stream().map(TransferRecord::amount).toList());
        oracle.requireSameState();
    }

    @Test
    void shouldLetNoCommandWithAnIdReturnTheFixedFeeOfSeveralCapturesInVersion6() {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.V6, 0);
        for (final int fixed : List.of(0, 10)) {
            final String name = "fixed" + fixed;
            final Fee fee = Fee.to(3, 2).withRatePpm(20_000).withFixed(fixed);
            oracle.apply(List.of(Command.of(Operation.SET_RULE).rule(name).fees(List.of(fee)).build()));
            oracle.apply(OrderCall.pay(name, 1, 2, 200).rule(name).authorize(0));
            final Id128 first = oracle.apply(OrderCall.capture(name, "1").amount(100).notFinal()).id();
            final Id128 last = oracle.apply(OrderCall.capture(name, "2")).id();
            oracle.apply(List.of(Command.of(Operation.REVERSE).id(fixed + 1L).reference(last).build(),
                Command.of(Operation.REFUND).id(fixed + 2L).reference(first).amount(100).flags(TransferFlags.PROPORTIONAL).build()))
                .forEach(result -> assertEquals(fixed == 0 ? ResultCode.OK : ResultCode.BELONGS_TO_ORDER, result.code()));
        }
        oracle.requireSameState();
    }

    @ParameterizedTest
    @CsvSource({"false, 2", "true, 1"})
    void shouldShowStatementInDryRunThatFillsTheMemory(final boolean isFirstUndone, final int rows) {
        final OrderOracle oracle = new OrderOracle(OrderOracle.withHistory(), RulesVersion.NEWEST, 0);
        final List<Command> batch = new ArrayList<>();
        batch.add(transfer(1, 3, isFirstUndone ? TransferFlags.DRY_RUN : 0));
        IntStream.range(2, 100).forEach(id -> batch.add(transfer(id, 2, TransferFlags.DRY_RUN)));
        batch.add(transfer(100, 3, TransferFlags.DRY_RUN));
        batch.add(Command.of(Operation.ACCOUNT_BALANCES).id(3).flags(PageFlags.CREDITS | PageFlags.REVERSED | TransferFlags.DRY_RUN)
            .rowLimit(20).build());

        assertEquals(rows, oracle.apply(batch).get(100).page().balances().size());
        oracle.requireSameState();
    }

    /** One call can overwrite its own records. A restart compares the digest, and debits with credits. */
    @Test
    void shouldKeepItsBooksInTinyTables() {
        forSeeds(WORLDS / 2, seed -> {
            final OrderRig rig = new OrderRig(OrderOracle.forgetting(1 + Math.floorMod(seed * 5, 16)).holds(12)
                .retentionS(Math.floorMod(seed, 2)), posting -> {}, seed, 256);
            final OrderStream stream = new OrderStream(seed).withCalls().wild().confirming();
            rig.apply(OrderStream.opening());
            for (int done = 1; done <= BATCHES; done++) {
                stream.onResults(rig.apply(stream.batch(RulesVersion.NEWEST)));
            }
            final long digest = rig.ledger().digest();
            rig.restart();
            assertEquals(digest, rig.ledger().digest());
        });
    }

    private void run(final long seed) {
        final LedgerContext context = seed % 4 == 0 ? OrderOracle.forgetting(seed % 8 == 0 ? 48 : 150) : OrderOracle.withHistory();
        final OrderOracle oracle = new OrderOracle(context, FIRST_RULES.get(Math.floorMod(seed, 3)), seed);
        final OrderStream stream = new OrderStream(seed).withCalls().wild().confirming();
        for (int part = 1; part <= 5; part++) {
            send(oracle, stream, BATCHES / 5);
            oracle.requireSameState();
            upgrade(oracle);
            if (part == 3) {
                oracle.rig().restart();
            }
        }
        worlds++;
        recalled += oracle.rig().recalled();
        cancelled += oracle.cancelled();
        paidQuickly += oracle.rig().ledger().paidQuickly();
    }

    private void send(final OrderOracle oracle, final OrderStream stream, final int batches) {
        for (int done = 0; done < batches; done++) {
            final List<Result> results = oracle.apply(stream.batch(oracle.rig().ledger().rules()));
            coverage.add(results);
            stream.onResults(results);
        }
    }

    private static Command transfer(final long id, final long payee, final int flags) {
        return Command.of(Operation.TRANSFER).id(id).debitAccountId(1).creditAccountId(payee).amount(1).ledger(156).code(1).flags(flags)
            .build();
    }

    private static long available(final OrderOracle oracle, final long account) {
        final Balances balances = oracle.apply(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(account).build())).get(0).account()
            .balances();
        return balances.creditsPosted() - balances.debitsPosted();
    }

    private static void upgrade(final OrderOracle oracle) {
        final int next = Math.min(RulesVersion.NEWEST.number(), oracle.rig().ledger().rules().number() + 1);
        oracle.apply(List.of(Command.of(Operation.UPGRADE).id(next).build()));
    }

    private List<String> unseen() {
        return Stream.of(
            recalled > 1_000 && cancelled > 100 && paidQuickly > 20 ? Stream.<String>of() : Stream.of("recalls, cancels or quick orders"),
            unseen(Operation.PAY, ResultCode.EXISTS_WITH_DIFFERENT_FLAGS, ResultCode.EXISTS_WITH_DIFFERENT_RULE,
                ResultCode.ID_ALREADY_FAILED, ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED, ResultCode.RULE_NOT_FOUND),
            unseen(Operation.REVERSE),
            unseen(Operation.PAY_ORDER, ResultCode.ORDER_CANCELLED, ResultCode.ORDER_NEEDS_IDS, ResultCode.EXISTS_WITH_DIFFERENT_FLAGS),
            unseen(Operation.REFUND_ORDER, ResultCode.EXCEEDS_ORIGINAL_AMOUNT, ResultCode.ORDER_NOT_PAID),
            unseen(Operation.CANCEL_ORDER), unseen(Operation.CONFIRM, ResultCode.EXCEEDS_UNCONFIRMED), unseen(Operation.UNCONFIRM),
            unseen(Operation.FAIL_REFUND, ResultCode.REFUND_NOT_FOUND),
            unseen(Operation.FAIL_CAPTURE, ResultCode.CAPTURE_NOT_FOUND),
            unseen(Operation.REVERSE_ORDER, ResultCode.PAYER_MUST_BE_NAMED, ResultCode.EXCEEDS_ORIGINAL_AMOUNT),
            unseen(Operation.FAIL_ORDER, ResultCode.ORDER_NOT_AUTHORIZED)).flatMap(each -> each).toList();
    }

    private Stream<String> unseen(final Operation operation, final ResultCode... declines) {
        return Stream.concat(Stream.of(ResultCode.OK, ResultCode.EXISTS), Stream.of(declines))
            .filter(code -> coverage.count(operation, code) == 0).map(code -> operation.text() + " " + code.text());
    }

    private static void forSeeds(final int count, final LongConsumer world) {
        forSeeds(OrderOracleTest.class, count, world);
    }

    static void forSeeds(final Class<?> test, final int count, final LongConsumer world) {
        final long first = Seeds.next(test);
        for (long seed = first; seed < first + count; seed++) {
            try {
                world.accept(seed);
            } catch (final AssertionError | RuntimeException e) {
                throw new AssertionError("-Dsuanpan.seed=" + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
