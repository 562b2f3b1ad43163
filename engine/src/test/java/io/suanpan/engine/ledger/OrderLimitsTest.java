package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultDetails;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.ledger.books.FeeRules;
import io.suanpan.engine.stream.OrderStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limits of legs, of their rows and of fee rules. None of them lets a payment be done or undone in part. */
class OrderLimitsTest {
    private static final List<Fee> FIFTEEN = Collections.nCopies(Fee.MAX_FEES, Fee.to(7, 2).withFixed(1));
    private static final int FITTING = BookSizes.MOST_LEGS / Fee.MAX_FEES;

    private final LedgerContext context = new LedgerContext().accounts(8).transfers(100_000).holds(1).groups(1).velocities(1);

    @Test
    void shouldRefuseTheCommandsOfABatchThatHaveNoRoomForTheirLegs() {
        final OrderRig rig = open();
        final List<Result> results = rig.apply(pays(1, FITTING + 1));

        assertEquals(ResultCode.OK, results.get(FITTING - 1).code());
        assertEquals(ResultCode.LEGS_EXHAUSTED, results.get(FITTING).code());
        assertEquals(ResultCode.OK, rig.apply(pays(FITTING + 1, 1)).get(0).code());
    }

    @Test
    void shouldPayWithoutShowingTheLegsWhenNoRowsAreFree() {
        context.pageRows(1 << 13);
        final List<Result> results = open().apply(pays(1, 513));

        assertEquals(Fee.MAX_FEES + 1, results.get(511).details().legs().size());
        assertEquals(ResultCode.OK, results.get(512).code());
        assertEquals(new ResultDetails(0, List.of(), true, "", 0, List.of(), false), results.get(512).details());
    }

    @Test
    void shouldReverseNoOldPaymentOfABatchWhoseLegsWereNotAllRecalled() {
        MapHistory.configure(context, 64);
        final OrderRig rig = open();
        rig.apply(pays(1, FITTING));
        rig.apply(pays(FITTING + 1, 100));
        final List<Command> reversals = LongStream.rangeClosed(1, FITTING + 10)
            .mapToObj(id -> Command.of(Operation.REVERSE).id(1_000_000 + id).reference(Id128.of(id)).build()).toList();
        // The ledger knows only a part of the last payment's legs. Its own count of legs alone would let that one through.
        final List<Command> last = new ArrayList<>(LongStream.rangeClosed(1, FITTING)
            .mapToObj(id -> Command.of(Operation.LOOKUP_TRANSFER).id(id).build()).toList());
        last.add(reversals.get(FITTING));

        assertEquals(ResultCode.LEGS_EXHAUSTED, rig.apply(last).get(FITTING).code());
        assertEquals(List.of(ResultCode.OK), rig.apply(reversals.subList(0, FITTING)).stream().map(Result::code).distinct().toList());
        assertEquals(Fee.MAX_FEES + 1, rig.apply(reversals.subList(FITTING, FITTING + 1)).get(0).details().legs().size());
    }

    @Test
    void shouldReadFromTheHistoryOnlyWhatMayLeaveTheMemorySoon() {
        MapHistory.configure(context, 400_000);
        final OrderRig rig = open();
        rig.apply(List.of(order("OLD", 1)));
        for (int batch = 0; batch < 30; batch++) {
            rig.apply(pays(1 + batch * 1_000L, 1_000));
            if (batch == 24) {
                rig.apply(List.of(order("RECENT", 1)));
            }
        }
        rig.restart(); // the history has written everything

        assertEquals(List.of(ResultCode.EXISTS, ResultCode.OK), codes(rig, List.of(order("RECENT", 1), order("NEW", 1))));
        assertEquals(0, rig.recalled());
        assertEquals(List.of(ResultCode.EXISTS), codes(rig, List.of(order("OLD", 1))));
        assertEquals(Fee.MAX_FEES + 1, rig.recalled());
    }

    @Test
    void shouldEvaluateNoAttemptOfABatchWhoseEarlierAttemptsWereNotAllRecalled() {
        MapHistory.configure(context, 64);
        final OrderRig rig = open();
        rig.apply(pays(1, 10));
        final List<Command> late = LongStream.range(0, BookSizes.MOST_LEGS / 28 + 1).mapToObj(i -> order("LATE-" + i, 16)).toList();

        assertEquals(List.of(ResultCode.LEGS_EXHAUSTED), codes(rig, late).stream().distinct().toList());
        assertEquals(List.of(ResultCode.PREVIOUS_ATTEMPT_NOT_DECLINED), codes(rig, late.subList(0, 1)));
    }

    /** The postings of all these refunds are more than a batch can recall. A note has 56 bytes of a number. */
    @ParameterizedTest
    @CsvSource({"0, 7", "55, 7", "56, 7", "56, ''", "98, 7", "98, 89"})
    void shouldFailARefundOfALargeOldOrderWhateverItsNumberSharesWithOthers(final int shared, final String rest) {
        MapHistory.configure(context.accounts(64), 8_000);
        final OrderRig rig = open();
        rig.ledger().rules(RulesVersion.NEWEST);
        rig.apply(
            LongStream.range(10, 60).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
        rig.apply(List.of(Command.of(Operation.SET_RULE).rule("three")
            .fees(Collections.nCopies(3, Fee.to(7, 2).withRatePpm(100_000))).build()));
        final List<OrderCall> calls = new ArrayList<>(List.of(OrderCall.pay("A", List.of(new Party(1, 5_000_000)),
            LongStream.range(10, 60).mapToObj(id -> new Party(id, 100_000)).toList()).rule("three")));
        IntStream.range(0, 90).forEach(i -> calls.add(OrderCall.refund("A", "R".repeat(shared) + (i == 0 && rest.isEmpty() ? "" : i))
            .amount(50_000)));
        calls.forEach(call -> assertEquals(List.of(ResultCode.OK), codes(rig, List.of(call.build()))));
        OrderStream.declines().forEach(rig::apply);

        final Result failed = rig.apply(List.of(OrderCall.failRefund("A", "R".repeat(shared) + rest).build())).get(0);

        assertEquals(ResultCode.OK, failed.code());
        assertEquals(89 * 50_000, failed.order().refunded());
    }

    @Test
    void shouldRefuseARuleWhenTheTableIsFullAndKeepAllVersions() {
        final OrderRig rig = open();
        final List<FeeBand> bands = LongStream.rangeClosed(1, Fee.MAX_LINES - 1).mapToObj(from -> new FeeBand(from, 0, 0, 0, 0)).toList();
        final IntFunction<List<Fee>> fees = version -> List.of(Fee.to(7, 2).withFixed(version).withBands(bands));
        final int fitting = FeeRules.MOST_ROWS / (Fee.MAX_LINES + 1) - 1;
        for (int version = 1; version <= fitting + 1; version++) {
            final Result result = rig.apply(List.of(Command.of(Operation.SET_RULE).rule("large").fees(fees.apply(version)).build())).get(0);
            assertEquals(version <= fitting ? ResultCode.OK : ResultCode.RULES_EXHAUSTED, result.code());
        }
        rig.restart();

        assertEquals(fees.apply(2),
            rig.apply(List.of(Command.of(Operation.LOOKUP_RULE).rule("large").ruleVersion(2).build())).get(0).details().fees());
    }

    private OrderRig open() {
        final OrderRig rig = new OrderRig(context, null, 1, CommandBatch.MAX_COMMANDS);
        rig.apply(OrderStream.opening());
        rig.apply(List.of(Command.of(Operation.SET_RULE).rule("many").fees(FIFTEEN).build()));
        return rig;
    }

    private static List<ResultCode> codes(final OrderRig rig, final List<Command> batch) {
        return rig.apply(batch).stream().map(Result::code).toList();
    }

    private static Command order(final String number, final int attempt) {
        return Command.of(Operation.PAY).merchantReference(number).attempt(attempt).rule("many").debitAccountId(1).creditAccountId(2)
            .amount(100).ledger(156).code(1).build();
    }

    private static List<Command> pays(final long first, final int count) {
        return LongStream.range(first, first + count).mapToObj(id -> Command.of(Operation.PAY).id(id).rule("many").debitAccountId(1)
            .creditAccountId(2).amount(100).ledger(156).code(1).build()).toList();
    }
}
