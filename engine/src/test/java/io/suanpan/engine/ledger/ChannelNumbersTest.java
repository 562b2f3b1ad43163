package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderEvent;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.keys.Bounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** One number of a channel is one movement, and finds its order at any age. */
final class ChannelNumbersTest {
    private static final long CARD = 1;
    private static final long BANK = 2;
    private static final long SHOP = 3;
    private static final long OTHER_SHOP = 4;

    private OrderRig rig;
    private long ids;

    @Test
    void shouldBookANumberOnce() {
        open(1);
        assertEquals(ResultCode.OK, code(pay("A").channel(CARD, "ch_1")));
        assertEquals(ResultCode.OK, code(OrderCall.dispute("A", "D").amount(30).channel(CARD, "dp_1")));

        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(pay("B").byChannel().channel(CARD, "ch_1")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(pay("B").channel(CARD, "dp_1")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(OrderCall.dispute("A", "E").amount(30).channel(CARD, "dp_1")));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER, code(pay("A").byChannel().channel(CARD, "ch_2")));
        assertEquals(ResultCode.EXISTS, code(pay("A").channel(CARD, "ch_1")));
        assertEquals(ResultCode.EXISTS, code(pay("A")));
        assertEquals(ResultCode.NOT_FOUND, code(OrderCall.read("B")));
        assertEquals(ResultCode.NOT_FOUND, code(OrderCall.find(CARD, "ch_2")));
        assertEquals(List.of("ch_1", "dp_1"), numbers("A"));
        assertEquals(30, apply(OrderCall.read("A")).order().disputed());
    }

    @Test
    void shouldKeepTheNumbersOfChannelsApart() {
        open(1);
        assertEquals(ResultCode.OK, code(pay("A").channel(CARD, "7")));
        assertEquals(ResultCode.PARTY_NOT_FOUND, code(pay("B").channel(BANK, "7")));
        assertEquals(ResultCode.OK, code(pay("C")));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER, code(pay("C").channel(BANK, "8")));
        assertEquals(ResultCode.OK, code(OrderCall.pay("B", SHOP, BANK, 10).scope("out").channel(BANK, "7")));

        assertEquals(new OrderName("", "A"), apply(OrderCall.find(CARD, "7")).found());
        assertEquals(new OrderName("out", "B"), apply(OrderCall.find(BANK, "7")).found());
    }

    @Test
    void shouldLetARepeatAddTheNumber() {
        open(1);
        apply(pay("A").authorize(0));
        apply(OrderCall.capture("A", "C"));
        apply(OrderCall.refund("A", "R").amount(5));
        assertEquals(ResultCode.EXISTS, code(OrderCall.refund("A", "R").amount(5).channel(CARD, "re_1").dryRun()));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT, code(OrderCall.refund("A", "R").amount(6).channel(CARD, "re_1")));
        assertEquals(List.of("", "", ""), numbers("A"));

        assertEquals(ResultCode.EXISTS, code(OrderCall.refund("A", "R").amount(5).byChannel().channel(CARD, "re_1")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(OrderCall.capture("A", "C").channel(CARD, "re_1")));
        assertEquals(ResultCode.EXISTS, code(pay("A").authorize(0).channel(CARD, "au_1")));
        assertEquals(List.of("au_1", "", "re_1"), numbers("A"));
        assertEquals(new OrderName("", "A"), apply(OrderCall.find(CARD, "au_1")).found());
    }

    @Test
    void shouldLetOnlyTheFirstCaptureShareTheNumberOfItsAuthorization() {
        open(1);
        apply(pay("A").authorize(0).channel(CARD, "ch_1"));
        apply(pay("B").authorize(0));
        assertEquals(ResultCode.NOT_FOUND, code(OrderCall.find(CARD, "ch_1").posting()));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(OrderCall.capture("B", "C").channel(CARD, "ch_1")));

        final Result first = apply(capture("A", "C").channel(CARD, "ch_1"));

        assertEquals(List.of(ResultCode.OK, first.id()), List.of(first.code(), apply(OrderCall.find(CARD, "ch_1").posting()).id()));
        assertEquals(ResultCode.EXISTS, code(capture("A", "C").channel(CARD, "ch_1")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(capture("A", "D").byChannel().channel(CARD, "ch_1")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(OrderCall.refund("A", "R").channel(CARD, "ch_1")));
        assertEquals(ResultCode.OK, code(OrderCall.failCapture("A", "C")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(capture("A", "C").attempt(2).byChannel().channel(CARD, "ch_1")));
        assertEquals(List.of("ch_1", "ch_1", ""), numbers("A"));
    }

    @Test
    void shouldLetARepeatAddTheNumberThatAnAuthorizationAndItsCaptureShare() {
        open(1);
        apply(pay("A").authorize(0).channel(CARD, "ch_1"));
        apply(capture("A", "C"));
        apply(capture("A", "D"));
        apply(pay("B").authorize(0));
        apply(capture("B", "C").channel(CARD, "ch_2"));

        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(capture("A", "D").channel(CARD, "ch_1")));
        assertEquals(ResultCode.EXISTS, code(capture("A", "C").channel(CARD, "ch_1")));
        assertEquals(ResultCode.EXISTS, code(pay("B").authorize(0).channel(CARD, "ch_2")));
        assertEquals(List.of(List.of("ch_1", "ch_1", ""), List.of("ch_2", "ch_2")), List.of(numbers("A"), numbers("B")));
    }

    @Test
    void shouldGiveACancellationANumber() {
        open(1);
        List.of(pay("A"), pay("B"), pay("C"), OrderCall.cancel("B")).forEach(this::apply);

        assertEquals(ResultCode.OK, code(OrderCall.cancel("A").channel(CARD, "re_1")));
        assertEquals(ResultCode.EXISTS, code(OrderCall.cancel("A").channel(CARD, "re_1")));
        assertEquals(ResultCode.EXISTS_WITH_DIFFERENT_CHANNEL_NUMBER, code(OrderCall.cancel("A").channel(CARD, "re_2")));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(OrderCall.cancel("C").channel(CARD, "re_1")));
        assertEquals(ResultCode.PARTY_NOT_FOUND, code(OrderCall.cancel("D").channel(CARD, "re_3")));
        assertEquals(apply(OrderCall.cancel("B").channel(CARD, "re_2")).id(), apply(OrderCall.find(CARD, "re_2").posting()).id());
        assertEquals(List.of(List.of("", "re_1"), List.of("", "re_2"), List.of("")), List.of(numbers("A"), numbers("B"), numbers("C")));
    }

    @Test
    void shouldLetARepeatNumberWhatWasUndone() {
        open(1);
        apply(pay("A"));
        apply(OrderCall.refund("A", "R").amount(5));
        apply(OrderCall.failRefund("A", "R"));
        assertEquals(ResultCode.REFUND_FAILED, code(OrderCall.refund("A", "R").amount(6).channel(CARD, "re_2")));
        assertEquals(ResultCode.REFUND_FAILED, code(OrderCall.refund("A", "R").amount(5).channel(CARD, "re_1")));
        apply(OrderCall.cancel("A"));
        assertEquals(ResultCode.ORDER_CANCELLED, code(pay("A").channel(CARD, "ch_1")));

        assertEquals(List.of("ch_1", "re_1", "", ""), numbers("A"));
        assertEquals(ResultCode.CHANNEL_NUMBER_TAKEN, code(pay("B").byChannel().channel(CARD, "ch_1")));
    }

    @Test
    void shouldGiveNoNumberToADeclineOrABrokenChain() {
        open(1);
        rig.apply(List.of(Command.of(Operation.FREEZE).id(SHOP).flags(AccountFlags.CREDIT_FROZEN).build()));
        assertEquals(ResultCode.CREDIT_ACCOUNT_FROZEN, code(pay("A").channel(CARD, "ch_1")));
        assertEquals(ResultCode.OK, code(pay("A").attempt(2).byChannel().channel(CARD, "ch_1")));
        assertEquals(List.of("", "ch_1"), numbers("A"));

        apply(OrderCall.refund("A", "R").amount(5));
        rig.apply(List.of(transfer().toBuilder().flags(TransferFlags.LINKED).build(),
            OrderCall.refund("A", "R").amount(5).channel(CARD, "re_1").build()));
        assertEquals(ResultCode.NOT_FOUND, code(OrderCall.find(CARD, "re_1")));
    }

    @Test
    void shouldShowAKeyOnlyItsOwnOrders() {
        open(1);
        apply(pay("A").scope("a").channel(CARD, "ch_1"));
        apply(OrderCall.pay("B", CARD, OTHER_SHOP, 100).scope("a").channel(CARD, "ch_2"));
        apply(pay("C").scope("c").channel(CARD, "ch_3"));
        rig.confine(Bounds.parse("accounts=1,3 scopes=a"));

        assertEquals(new OrderName("a", "A"), apply(OrderCall.find(CARD, "ch_1")).found());
        assertEquals(ResultCode.OUT_OF_BOUNDS, code(OrderCall.find(CARD, "ch_2")));
        assertEquals(ResultCode.OUT_OF_BOUNDS, code(OrderCall.find(CARD, "ch_3")));
        assertEquals(ResultCode.OUT_OF_BOUNDS, code(OrderCall.find(BANK, "ch_1")));
    }

    @Test
    void shouldLetOnlyAKeyForTheChannelsFactsTakeOrProbeANumber() {
        open(1);
        apply(pay("A").channel(CARD, "used"));
        for (final String number : List.of("used", "free")) {
            rig.confine(Bounds.parse("accounts=1,3"));
            assertEquals(ResultCode.OUT_OF_BOUNDS, code(pay("B").channel(CARD, number)));
            rig.confine(Bounds.parse("accounts=2,3 channel-facts"));
            assertEquals(ResultCode.OUT_OF_BOUNDS, code(OrderCall.pay("B", BANK, SHOP, 10).channel(CARD, number)));
        }
        rig.confine(Bounds.parse("accounts=1,3 channel-facts"));
        assertEquals(ResultCode.OK, code(pay("B").channel(CARD, "free")));
    }

    @Test
    void shouldKnowEveryNumberAtAnyAge() {
        OrderOracleTest.forSeeds(ChannelNumbersTest.class, 6, seed -> {
            final Random random = new Random(seed);
            open(seed);
            final Map<String, OrderName> owners = new HashMap<>();
            final Map<String, Id128> postings = new HashMap<>();
            final List<OrderName> orders = new ArrayList<>();
            for (int i = 0; i < 400; i++) {
                final String number = "n".repeat(random.nextBoolean() ? 0 : 45) + random.nextInt(150);
                final OrderName order = orders.isEmpty() || random.nextBoolean() ? name(random, i)
                    : orders.get(random.nextInt(orders.size()));
                final OrderCall call = orders.contains(order) ? OrderCall.refund(order.number(), "R" + i).amount(1) : pay(order.number());
                final boolean isLate = random.nextBoolean();
                if (isLate) {
                    assertEquals(ResultCode.OK, code(inScope(call, order)));
                    rig.apply(Stream.generate(this::transfer).limit(1L + random.nextInt(100)).toList());
                }
                final Result result = apply(inScope(call, order).channel(CARD, number));
                final ResultCode code = result.code();
                assertEquals(owners.containsKey(number) ? ResultCode.CHANNEL_NUMBER_TAKEN : isLate ? ResultCode.EXISTS : ResultCode.OK,
                    code);
                if (owners.putIfAbsent(number, order) == null && orders.contains(order)) {
                    postings.put(number, result.id());
                }
                final Result step = apply(OrderCall.find(CARD, number).posting());
                assertEquals(postings.get(number), step.code() == ResultCode.NOT_FOUND ? null : step.id());
                if ((isLate || code == ResultCode.OK) && !orders.contains(order)) {
                    orders.add(order);
                }
                assertEquals(owners.get(number), apply(OrderCall.find(CARD, number)).found());
                if (random.nextInt(50) == 0) {
                    rig.restart();
                }
            }
            assertTrue(rig.recalled() > 100, "the numbers have stayed in memory");
        });
    }

    private static OrderName name(final Random random, final int index) {
        return new OrderName(List.of("", "店", "s".repeat(32), "0b9cd8a2-5f3e-4c1d-9a7b-1c2d3e4f5a6b").get(random.nextInt(4)),
            "x".repeat(random.nextInt(98)) + (100 + index));
    }

    private static OrderCall inScope(final OrderCall call, final OrderName order) {
        return order.scope().isEmpty() ? call : call.scope(order.scope());
    }

    private void open(final long seed) {
        rig = new OrderRig(OrderOracle.withHistory(), posting -> {}, seed, 128);
        rig.ledger().rules(RulesVersion.NEWEST);
        rig.prepare(seed % 2 != 0);
        rig.apply(
            LongStream.rangeClosed(1, 6).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()).toList());
    }

    private Command transfer() {
        return Command.of(Operation.TRANSFER).id(++ids).debitAccountId(5).creditAccountId(6).amount(1).ledger(156).code(1).build();
    }

    private static OrderCall pay(final String number) {
        return OrderCall.pay(number, CARD, SHOP, 1_000);
    }

    private static OrderCall capture(final String order, final String number) {
        return OrderCall.capture(order, number).amount(100).notFinal();
    }

    private List<String> numbers(final String order) {
        return apply(OrderCall.read(order)).order().timeline().stream().map(OrderEvent::channelNumber).toList();
    }

    private Result apply(final OrderCall call) {
        return rig.apply(List.of(call.build())).get(0);
    }

    private ResultCode code(final OrderCall call) {
        return apply(call).code();
    }
}
