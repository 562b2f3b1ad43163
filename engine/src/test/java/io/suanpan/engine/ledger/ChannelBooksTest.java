package io.suanpan.engine.ledger;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.stream.Campaign;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A card channel with books of its own, over seeded months. Its notices come late, twice, out of order, or only with the bill at the end.
 * Our account of the channel must then equal its books, and nothing may stay reserved.
 */
@Tag(Campaign.SCALED)
final class ChannelBooksTest {

    private static final long CHANNEL = 1;
    private static final int DAYS = 90;
    private static final int SALES_A_DAY = 6;
    private static final int DAY_S = 86_400;
    private static final int AUTHORIZED_S = 7 * DAY_S;

    private static final Set<ResultCode> DONE = Set.of(ResultCode.OK, ResultCode.EXISTS, ResultCode.OUTCOME_CHANGED);

    private final Set<Operation> told = EnumSet.noneOf(Operation.class);
    private RandomGenerator random;
    private OrderOracle ledger;
    private List<Sale> sales;
    private List<Notice> post;
    private List<OrderCall> bill;
    private int today;

    /** A sale as the channel knows it. */
    private static final class Sale {

        private final String number;
        private final Map<OrderCall, Long> refunds = new LinkedHashMap<>();
        private int attempt;
        private long paid;
        private long refunded;
        private int refundCount;
        private long disputed;
        private long won;
        private int round;

        Sale(final String number) {
            this.number = number;
        }

        long owed() {
            return paid - refunded - disputed + won;
        }
    }

    private record Notice(OrderCall call, int day) {}

    @Test
    void shouldAgreeWithTheBooksOfTheChannel() {
        OrderOracleTest.forSeeds(ChannelBooksTest.class, Campaign.size(2, 20), this::run);

        assertEquals(EnumSet.of(Operation.FAIL_ORDER, Operation.FAIL_REFUND, Operation.DISPUTE_ORDER, Operation.CLOSE_DISPUTE), told);
    }

    private void run(final long seed) {
        random = new SplittableRandom(seed);
        ledger = new OrderOracle(OrderOracle.withHistory(), RulesVersion.NEWEST, seed);
        sales = new ArrayList<>();
        post = new ArrayList<>();
        bill = new ArrayList<>();
        ledger.apply(
            List.of(Command.of(Operation.SET_RULE).rule("standard").fees(List.of(Fee.to(6, 2).withRatePpm(6_000).withFixed(30))).build()));
        for (today = 0; today < DAYS; today++) {
            for (int i = 0; i < SALES_A_DAY; i++) {
                sales.add(new Sale("S-" + sales.size()));
                sell(sales.get(sales.size() - 1));
                act(sales.get(sales.size() - 1 - random.nextInt(Math.min(sales.size(), 60))));
                act(sales.get(sales.size() - 1 - random.nextInt(Math.min(sales.size(), 10))));
            }
            Collections.shuffle(post, new Random(random.nextLong()));
            post.removeIf(notice -> notice.day() <= today && deliver(notice.call()));
            ledger.rig().pass(DAY_S);
        }
        bill.forEach(call -> assertTrue(deliver(call), () -> "the bill has " + call.build()));
        ledger.rig().pass(AUTHORIZED_S);
        compare();
    }

    /** The channel accepts an authorization, refuses it, or never answers. The shop then tries another card. */
    private void sell(final Sale sale) {
        final long amount = 100L + random.nextInt(20_000);
        final Result authorized = ledger.apply(OrderCall.pay(sale.number, CHANNEL, 3 + random.nextInt(2), amount).rule("standard")
            .authorize(AUTHORIZED_S).attempt(sale.attempt + 1));
        if (authorized.code() != ResultCode.OK) { // the attempt before is still open
            return;
        }
        sale.attempt++;
        final int answer = random.nextInt(10);
        if (answer < 2) {
            tell(OrderCall.fail(sale.number).attempt(sale.attempt));
        } else if (answer > 2) {
            final long tip = random.nextInt(2) * 200L;
            assertEquals(ResultCode.OK, ledger.apply(OrderCall.raise(sale.number, "TIP", tip).timeout(DAY_S)).code());
            assertEquals(ResultCode.OK, ledger.apply(OrderCall.capture(sale.number, "C")).code());
            sale.paid = amount + tip;
        }
    }

    private void act(final Sale sale) {
        final int kind = random.nextInt(10);
        if (sale.paid == 0) {
            sell(sale);
        } else if (kind < 4) {
            refund(sale);
        } else if (kind < 6 && !sale.refunds.isEmpty()) {
            final OrderCall failure = sale.refunds.keySet().iterator().next();
            sale.refunded -= sale.refunds.remove(failure);
            tell(failure);
        } else if (kind >= 6 && sale.disputed == 0) {
            sale.disputed = random.nextBoolean() ? sale.paid : 1 + random.nextLong(sale.paid);
            tell(OrderCall.dispute(sale.number, "D").amount(sale.disputed).despiteRefunds().fee(15, 0));
        } else if (kind >= 6 && sale.round < 5) {
            sale.won = random.nextLong(3) * sale.disputed / 2;
            final OrderCall outcome = sale.won == 0 ? OrderCall.loseDispute(sale.number, "D")
                : OrderCall.winDispute(sale.number, "D").amount(sale.won);
            tell(outcome.round(++sale.round));
        }
    }

    /** The ledger decides, and only then does the channel hear of it. */
    private void refund(final Sale sale) {
        final String number = "R-" + sale.refundCount / 2;
        final OrderCall refund = OrderCall.refund(sale.number, number).amount(1 + random.nextLong(sale.paid));
        final Result first = ledger.apply(refund);
        final int next = first.replayed() ? first.order().nextAttempt() : 0;
        final Result result = next == 0 ? first : ledger.apply(refund.attempt(next));
        sale.refundCount++;
        if (result.code() == ResultCode.OK) {
            sale.refunded += result.amount();
            sale.refunds.put(OrderCall.failRefund(sale.number, number).attempt(Math.max(1, next)), result.amount());
        }
    }

    private void tell(final OrderCall fact) {
        bill.add(fact);
        told.add(fact.build().operation());
        for (int copies = random.nextInt(3); copies > 0; copies--) {
            post.add(new Notice(fact, today + random.nextInt(10)));
        }
    }

    /** Returns false if the notice must come again. */
    private boolean deliver(final OrderCall fact) {
        final ResultCode code = ledger.apply(fact).code();
        assertTrue(DONE.contains(code) || code == ResultCode.DISPUTE_NOT_FOUND, () -> code + ": " + fact.build());
        return DONE.contains(code);
    }

    private void compare() {
        for (final Sale sale : sales) {
            final OrderRecord order = ledger.apply(OrderCall.read(sale.number)).order();
            assertEquals(sale.owed(), order.captured() - order.refunded() - order.disputed() - order.chargedBack(), sale.number);
        }
        final Balances channel = ledger.apply(List.of(Command.of(Operation.LOOKUP_ACCOUNT).id(CHANNEL).build())).get(0).account()
            .balances();
        assertEquals(sales.stream().mapToLong(Sale::owed).sum(), channel.debitsPosted() - channel.creditsPosted());
        assertEquals(0, channel.debitsPending());
        ledger.requireSameState();
    }
}
