package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.books.Posting;
import io.suanpan.engine.state.ImageMemory;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StatePages;
import io.suanpan.engine.state.StateTable;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The quick path for new orders is taken where users need it, and leaves the same answers, postings and tables as the general rules. */
@Tag(Campaign.SCALED)
class NewOrdersTest {
    private static final int WORLDS = Campaign.size(9, 60);
    private static final int BATCHES = 120;
    private static final int ACCOUNTS = 10;
    private static final int GUARD = AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS;
    private static final List<String> BOUNDS = List.of("", "", "", "accounts=1-6", "accounts=1-6 rules=a", "rules=b,c", "scopes=shop",
        "codes=1",
        "max-amount=5000", "guarded-only", "ledgers=156 account-codes=1");

    /** Two ledgers that get the same commands. One has no quick path. */
    private static final class Pair {
        final List<Posting> quickPostings = new ArrayList<>();
        final List<Posting> generalPostings = new ArrayList<>();
        final OrderRig quick;
        final OrderRig general;

        Pair(final Supplier<LedgerContext> context, final long seed) {
            quick = new OrderRig(context.get(), quickPostings::add, seed, 512);
            general = new OrderRig(context.get(), generalPostings::add, seed, 512);
            general.ledger().dispatcher.lookahead.numbers().turnOff();
        }

        List<Result> apply(final String bounds, final List<Command> batch) {
            quick.confine(Bounds.parse(bounds));
            general.confine(Bounds.parse(bounds));
            final List<Result> results = general.apply(batch);
            assertEquals(results, quick.apply(batch), batch::toString);
            assertEquals(general.ledger().digest(), quick.ledger().digest(), batch::toString);
            assertEquals(generalPostings, quickPostings);
            generalPostings.clear();
            quickPostings.clear();
            return results;
        }

        void requireSameTables() {
            assertEquals(0, general.ledger().paidQuickly());
            StateCopy.of(quick.ledger()).requireEqual(StateCopy.of(general.ledger()));
        }
    }

    static Stream<Arguments> calls() {
        final ResultCode ok = ResultCode.OK;
        return Stream.of(
            arguments("", pay().scope("shop"), true, ok),
            arguments("", pay(), true, ok),
            arguments("", pay().rule("shares"), true, ok),
            arguments("", pay().rule("on-top"), true, ok),
            arguments("", pay().rule("many"), true, ok),
            arguments("", pay().rule("shares").metadata(Map.of("cart", "茶".repeat(60))), true, ok),
            arguments("", OrderCall.pay("A", 2, 3, 900).rule("on-top"), true, ok),
            arguments("accounts=1-5 codes=1-3 max-amount=1000", pay().rule("shares"), true, ok),
            arguments("accounts=1-3 rules=shares scopes=shop", pay().rule("shares").scope("shop"), true, ok),
            arguments("accounts=1-3", pay().rule("shares"), false, ResultCode.OUT_OF_BOUNDS),
            arguments("scopes=other", pay().scope("shop"), false, ResultCode.OUT_OF_BOUNDS),
            arguments("", OrderCall.pay("A", 2, 3, 901).rule("on-top"), false, ResultCode.EXCEEDS_VELOCITY_AMOUNT),
            arguments("", OrderCall.pay("A", 3, 2, 1), false, ResultCode.EXCEEDS_CREDITS),
            arguments("", OrderCall.pay("held", 1, 3, 1_000), false, ResultCode.ORDER_NEEDS_IDS),
            arguments("", pay().rule("missing"), false, ResultCode.RULE_NOT_FOUND),
            arguments("", pay().authorize(60), false, ok),
            arguments("", pay().dryRun(), false, ok));
    }

    private static OrderCall pay() {
        return OrderCall.pay("A", 1, 3, 1_000);
    }

    @ParameterizedTest
    @MethodSource("calls")
    void shouldTakeTheUsualCalls(final String bounds, final OrderCall call, final boolean isQuick, final ResultCode code) {
        for (final boolean isPrepared : new boolean[] {false, true}) {
            final Pair pair = new Pair(OrderOracle::withHistory, 1);
            pair.quick.prepare(isPrepared);
            pair.apply("", OrderStream.opening());
            pair.apply("", List.of(rule("shares", List.of(Fee.to(4, 2).withRatePpm(6_000), Fee.to(5, 3).withRatePpm(500_000).asShareOf(1))),
                rule("on-top", List.of(Fee.to(4, 2).withFixed(100).paidOnTop())),
                rule("many", Collections.nCopies(Fee.MAX_FEES, Fee.to(4, 2).withFixed(1))), transfer(1, 2, 5_000).id(1).build(),
                posting(Operation.UNCONFIRM, 1, 3, 0).id(2).build(),
                posting(Operation.UNCONFIRM, 1, 4, 0).id(3).build(),
                Command.of(Operation.DAY_CUT).bookDate(1).build(), Command.of(Operation.SET_VELOCITY).id(2).maxDebitAmount(1_000).build(),
                posting(Operation.HOLD, 1, 3, 1_000).merchantReference("held").build()));

            assertEquals(code, pair.apply(bounds, List.of(call.build())).get(0).code());
            assertEquals(isQuick ? 1 : 0, pair.quick.ledger().paidQuickly());
            pair.requireSameTables();
        }
    }

    /** A wild stream can leave no order for the quick path. Another world then follows. */
    @Test
    void shouldAnswerTheStreamsOfTheModelAlike() {
        final AtomicInteger missing = new AtomicInteger(WORLDS / 3);
        forSeeds(WORLDS, seed -> {
            if (missing.get() == 0) {
                return;
            }
            final Pair pair = new Pair(OrderOracle::withHistory, seed);
            final OrderStream stream = new OrderStream(seed).withCalls().wild().confirming();
            pair.quick.prepare(seed % 2 == 0);
            pair.apply("", OrderStream.opening());
            for (int done = 0; done < 300; done++) {
                stream.onResults(pair.apply("", stream.batch(RulesVersion.NEWEST)));
            }
            pair.requireSameTables();
            missing.addAndGet(-Long.signum(pair.quick.ledger().paidQuickly()));
        });
        assertEquals(0, missing.get(), "the streams are too tame");
    }

    @Test
    void shouldAnswerAlikeAtTheEdgesOfEachRuleWhileACaptureRuns() {
        final LongAdder paidQuickly = new LongAdder();
        forSeeds(WORLDS, seed -> {
            final int records = seed % 3 == 0 ? 0 : 16 + Math.floorMod(seed, 40); // room for one order
            final Pair pair = new Pair(
                () -> (records == 0 ? OrderOracle.withHistory() : OrderOracle.forgetting(records).retentionS(Math.floorMod(seed, 2)))
                    .groups(4),
                seed);
            final Edges edges = new Edges(seed);
            final Ledger ledger = pair.quick.ledger();
            pair.quick.prepare(seed % 2 == 0);
            pair.apply("", edges.opening());
            for (int done = 0; done < BATCHES; done++) {
                pair.apply("", edges.changes());
                pair.apply(BOUNDS.get(edges.random.nextInt(BOUNDS.size())), edges.orders());
            }
            pair.apply("", List.of(Command.of(Operation.DAY_CUT).bookDate(++edges.days).build()));
            requireCaptured(ledger, () -> Stream.generate(edges::orders).limit(20).forEach(orders -> pair.apply("", orders)));
            pair.requireSameTables();
            paidQuickly.add(ledger.paidQuickly());
        });
        assertTrue(paidQuickly.sum() > 20L * WORLDS, "the worlds are too wild: " + paidQuickly);
    }

    private static void requireCaptured(final Ledger ledger, final Runnable meanwhile) {
        final StateCapture capture = new StateCapture(ledger.tables(), new ImageMemory(1 << 14, 1 << 14));
        final StateCopy before = StateCopy.of(ledger);
        ledger.begin(capture);
        meanwhile.run();
        final StateCopy captured = StateCopy.empty(ledger);
        final StatePages pages = new StatePages(capture, StateTable.BLOCK * 1024);
        while (captured.takeNext(pages)) {
            assertTrue(pages.count() > 0);
        }
        ledger.endCapture();
        captured.requireEqual(before);
    }

    /** Maker of orders that are only just allowed, or only just forbidden. */
    private static final class Edges {
        final SplittableRandom random;
        int numbers;
        int ids;
        int days;

        Edges(final long seed) {
            random = new SplittableRandom(seed);
        }

        /** The last account has another currency. */
        List<Command> opening() {
            final List<Command> batch = new ArrayList<>();
            for (int id = 1; id <= ACCOUNTS; id++) {
                batch.add(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(id == ACCOUNTS ? 840 : 156).code(1 + id / 8)
                    .flags(id == 1 || chance(40) ? 0 : chance(85) ? GUARD : AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS).build());
            }
            batch.add(posting(Operation.UNCONFIRM, 1, 2 + random.nextInt(6), 0).id(++ids).build());
            Stream.of("a", "b", "c").forEach(name -> batch.add(rule(name, List.of(Fee.to(7, 2).withRatePpm(6_000)))));
            batch.add(Command.of(Operation.DAY_CUT).bookDate(++days).build());
            return batch;
        }

        List<Command> changes() {
            return Stream.generate(this::change).limit(2).toList();
        }

        List<Command> orders() {
            return Stream.generate(this::order).limit(1 + random.nextInt(chance(5) ? 100 : 8)).toList();
        }

        private Command change() {
            final String next = "N" + (numbers + 1);
            final Id128 key = ReferenceIds.id(ReferenceIds.ENTRY, next, 1);
            return switch (random.nextInt(15)) {
                case 0 -> Command.of(Operation.FREEZE).id(account()).flags(AccountFlags.DEBIT_FROZEN << random.nextInt(2)).build();
                case 1, 2, 3 ->
                    Command.of(Operation.UNFREEZE).id(account()).flags(AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN).build();
                case 4 -> Command.of(Operation.SET_VELOCITY).id(account()).maxDebitAmount(chance(50) ? 0 : random.nextInt(30_000))
                    .maxDebitCount(chance(70) ? 0 : 3).build();
                case 5 -> Command.of(Operation.DAY_CUT).bookDate(++days).build();
                case 6 -> rule(name(), fees());
                case 7 -> posting(Operation.HOLD, 1, account(), amount()).id(++ids).timeoutS(1)
                    .flags(chance(50) ? TransferFlags.CLOSING_CREDIT : 0).build();
                case 8 -> transfer(1, 2, 1).id(LegIds.leg(key, List.of(2, 3, 7, -1, -6).get(random.nextInt(5)))).build();
                case 9 -> posting(chance(50) ? Operation.HOLD : Operation.TRANSFER, 1, 2, 1).merchantReference(next).build();
                case 10 -> posting(chance(20) ? Operation.UNCONFIRM : Operation.CONFIRM, 1, account(), amount()).id(++ids).build();
                case 11, 12 -> posting(Operation.CONFIRM, 1, account(), amount()).id(++ids).build();
                default -> transfer(1, account(), amount()).id(++ids).build();
            };
        }

        private Command order() {
            final String number = "N" + (chance(90) ? ++numbers : numbers);
            final OrderCall call = OrderCall.pay(number, chance(50) ? 1 : account(), chance(2) ? ACCOUNTS + 1 : account(), amount());
            sometimes(80, () -> call.rule(name()));
            sometimes(50, () -> call.scope("shop"));
            sometimes(15, () -> call.code(2));
            sometimes(15, () -> call.metadata(Map.of("cart", "x".repeat(random.nextInt(250)))));
            sometimes(3, () -> call.attempt(2));
            return call.build();
        }

        private List<Fee> fees() {
            final List<Fee> fees = new ArrayList<>();
            for (int count = 1 + random.nextInt(chance(20) ? 7 : 3); count > 0; count--) {
                final Fee fee = Fee.to(account(), 1 + random.nextInt(2))
                    .withRatePpm(chance(30) ? 500_000 * random.nextInt(3) : random.nextInt(30_000))
                    .withFixed(chance(60) ? 0 : amount() / 8);
                fees.add(chance(25) ? fee.paidOnTop() : chance(40) ? fee.asShareOf(random.nextInt(fees.size() + 1)) : fee);
            }
            return fees;
        }

        private long amount() {
            return random.nextInt(300) == 0 ? Long.MAX_VALUE >>> random.nextInt(8) : random.nextInt(chance(20) ? 3 : 10_000);
        }

        private String name() {
            return String.valueOf((char) ('a' + random.nextInt(3)));
        }

        private long account() {
            return 1L + random.nextInt(chance(70) ? 6 : ACCOUNTS);
        }

        private void sometimes(final int percent, final Runnable change) {
            if (chance(percent)) {
                change.run();
            }
        }

        private boolean chance(final int percent) {
            return random.nextInt(100) < percent;
        }
    }

    private static Command rule(final String name, final List<Fee> fees) {
        return Command.of(Operation.SET_RULE).rule(name).fees(fees).build();
    }

    private static CommandBuilder transfer(final long debit, final long credit, final long amount) {
        return posting(Operation.TRANSFER, debit, credit, amount);
    }

    private static CommandBuilder posting(final Operation operation, final long debit, final long credit, final long amount) {
        return Command.of(operation).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1);
    }

    private static void forSeeds(final int count, final LongConsumer world) {
        OrderOracleTest.forSeeds(NewOrdersTest.class, count, world);
    }
}
