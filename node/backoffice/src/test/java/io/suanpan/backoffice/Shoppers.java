package io.suanpan.backoffice;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.stream.OrderStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random lives of orders on the accounts of an {@link OrderStream}. Calls mix with the commands that pay a number, or name an id. */
public final class Shoppers {
    private static final String RULE = "shop";
    private static final String OWN_RULE = "seller";
    private static final int LEDGER = 156;

    private final RandomGenerator random;
    private final int mostTimeoutS;
    private final List<Id128> ids = new ArrayList<>(List.of(Id128.of(1)));
    private int numbers = 3;
    private long ownIds;

    /** Creates shoppers whose authorizations last up to some seconds; 0 = for ever. */
    public Shoppers(final long seed, final int mostTimeoutS) {
        random = new SplittableRandom(seed);
        this.mostTimeoutS = mostTimeoutS;
    }

    /** Sets their fee rule, which has every kind of fee. */
    public static Command rule() {
        return Command.of(Operation.SET_RULE).rule(RULE).fees(List.of(Fee.to(6, 2).withRatePpm(60_000),
            Fee.to(7, 3).withRatePpm(500_000).asShareOf(1).withCover(1), Fee.to(6, 4).withFixed(7).paidOnTop(),
            Fee.to(5, 5).withFixed(3).keptAtRefunds())).build();
    }

    /** Sets a rule for one payee. Its second fee is a share, unlike that of the other payees. */
    private static Command ownRule() {
        return Command.of(Operation.SET_RULE).rule(OWN_RULE)
            .fees(List.of(Fee.to(6, 2).withRatePpm(80_000).withFixed(5), Fee.to(7, 3).withRatePpm(250_000).asShareOf(1).withCover(1)))
            .build();
    }

    private static OrderCall cart(final String number) {
        return OrderCall.pay(number, List.of(new Party(1, 1_200)),
            List.of(new Party(4, 700, OWN_RULE), new Party(5, 300), new Party(3, 200)));
    }

    /** Reads all orders that there can be so far. */
    public List<Command> lookups() {
        return IntStream.rangeClosed(1, numbers).mapToObj(n -> scoped(OrderCall.read(number(n)), n).build()).toList();
    }

    /** Lives of new orders in which each call succeeds with each of its members, whatever the seed is. Send them first. */
    public List<Command> tour() {
        final String held = number(5);
        final String paid = number(7);
        final String reversed = number(3);
        final String late = number(1);
        final Map<String, String> note = Map.of("by", "渠道");
        final OrderCall split = OrderCall.pay(held, List.of(new Party(1, 1_000)), List.of(new Party(4, 700), new Party(5, 300)));
        final Fee banded = new Fee(6, 2, 9, 10_000, 0, 0, Rounding.DOWN, 0,
            List.of(new FeeBand(400, 0, 100_000, 0, 0), new FeeBand(900, 0, 5_000, 0, 0)));
        final String cart = number(9);
        numbers += 9;
        return Stream.concat(Stream.of(Command.of(Operation.SET_RULE).rule("bands").fees(List.of(banded)).build(), ownRule()), Stream.of(
            cart(cart).rule("bands").authorize(0).channel(1, "au"), OrderCall.raise(cart, "T", 50).channel(1, "ra"),
            OrderCall.release(cart, "V", 3).metadata(note).channel(1, "rl"), OrderCall.capture(cart, "1").channel(1, "ca"),
            OrderCall.refund(cart, "R").amount(300).channel(1, "re"), OrderCall.failRefund(cart, "R"),
            OrderCall.reverse(cart, "W").amount(70).channel(1, "rv"), OrderCall.dispute(cart, "D").amount(90).fee(15, 6).channel(1, "dp"),
            OrderCall.pay(held, 1, 3, 50).authorize(60), OrderCall.fail(held).attempt(1).metadata(note),
            split.attempt(2).rule("bands").code(1).authorize(1).metadata(note),
            ofParties(OrderCall.raise(held, "T", 100).timeout(1), note),
            ofParties(OrderCall.capture(held, "1").amount(300).notFinal(), note), OrderCall.refund(held, "R").amount(200),
            OrderCall.capture(held, "2").amount(200).payee(5).notFinal(), OrderCall.failRefund(held, "R").attempt(1).metadata(note),
            OrderCall.refund(held, "S").amount(200), OrderCall.capture(held, "3").amount(450).payee(4).notFinal(),
            OrderCall.failRefund(held, "S"), OrderCall.refund(held, "U").payees(List.of(new Party(5, 20), new Party(4, 30))),
            OrderCall.capture(held, "4").amount(400).payee(4).byChannel(),
            OrderCall.capture(held, "5").amount(90).payee(5).byChannel().includesFees(),
            OrderCall.pay(reversed, 1, 4, 2_000).rule("bands").authorize(0), OrderCall.reverseAuthorization(reversed, "V").amount(300),
            OrderCall.capture(reversed, "1").amount(400).notFinal(), OrderCall.capture(reversed, "2").amount(600).notFinal(),
            OrderCall.failCapture(reversed, "2").attempt(1).metadata(note),
            OrderCall.reverse(reversed, "W").attempt(1).amount(50).includesFees().payer(1).payee(4).metadata(note), OrderCall.cancel(late),
            OrderCall.pay(late, 1, 3, 500).rule(RULE).byChannel().includesFees(false), OrderCall.reverse(late, "V"),
            OrderCall.pay(paid, 1, 4, 1_007).rule(RULE).byChannel().includesFees(),
            OrderCall.cancel(paid).attempt(1).amount(1_000).channel(1, "cn"),
            OrderCall.failCancellation(paid).attempt(1).metadata(note), OrderCall.refund(paid, "R").amount(100),
            ofParties(OrderCall.dispute(paid, "D").amount(1_007).despiteRefunds().fee(15, 6), note),
            ofParties(OrderCall.refund(paid, "S").amount(50).keepFees().byChannel().includesFees(), note), OrderCall.loseDispute(paid, "D"),
            OrderCall.winDispute(paid, "D").amount(10).round(2).returnFee().metadata(note)).map(call -> scoped(call, 1).build())).toList();
    }

    /** Draws the next batch. */
    public List<Command> batch() {
        numbers += random.nextInt(2);
        return Stream.generate(this::next).limit(random.nextInt(1, 9)).flatMap(List::stream).toList();
    }

    /** Learns the ids of postings and holds. */
    public void onResults(final List<Result> results) {
        results.stream().filter(result -> result.code() == ResultCode.OK && !result.id().equals(Id128.ZERO) && !result.details().dryRun())
            .forEach(result -> ids.add(result.id()));
    }

    private List<Command> next() {
        final int n = numbers - random.nextInt(oneIn(10) ? numbers : 3);
        if (oneIn(6)) {
            return List.of(withId());
        }
        if (n % 2 == 0 && oneIn(5)) {
            return withNumber(number(n));
        }
        final OrderCall call = scoped(call(number(n), "S-" + random.nextInt(2)), n);
        if (oneIn(8)) { // as the starter sends it
            final CommandBuilder marker = Command.of(Operation.REVERSE).id(new Id128(2, ++ownIds)).reference(new Id128(3, ownIds));
            return List.of(marker.flags(TransferFlags.LINKED).build(), call.build());
        }
        return List.of((oneIn(20) ? call.dryRun() : call).build());
    }

    private OrderCall call(final String number, final String step) {
        return switch (random.nextInt(46)) {
            case 0 -> OrderCall.capture(number, step).amount(part());
            case 1, 2 -> OrderCall.capture(number, step).amount(part()).notFinal();
            case 3 -> OrderCall.refund(number, step).attempt(attempt());
            case 4, 5 -> OrderCall.refund(number, step).amount(part()).attempt(attempt());
            case 6 -> OrderCall.refund(number, step).amount(part()).keepFees();
            case 7, 8 -> OrderCall.dispute(number, "D").payer(1).amount(part()).fee(random.nextInt(2) * 15L, 6);
            case 9 -> OrderCall.winDispute(number, "D");
            case 10 -> OrderCall.loseDispute(number, "D");
            case 11 -> oneIn(2) ? OrderCall.cancel(number).attempt(attempt()) : payment(number).metadata(Map.of("k", "茶".repeat(50)));
            case 12, 13, 14 -> payment(number).authorize(random.nextInt(mostTimeoutS + 1));
            case 18 -> OrderCall.fail(number);
            case 19, 20 -> OrderCall.failRefund(number, step);
            case 21 -> OrderCall.raise(number, step, part()).timeout(random.nextInt(mostTimeoutS + 1));
            case 22 -> OrderCall.dispute(number, "D").despiteRefunds().fee(15, 6);
            case 23 -> OrderCall.winDispute(number, "D").amount(part()).returnFee().round(attempt());
            case 24 -> OrderCall.loseDispute(number, "D").round(3);
            case 25 -> OrderCall.refund(number, step).amount(part()).payee(4).metadata(Map.of("channel", "7"));
            case 26 -> fact(OrderCall.refund(number, step).amount(part()).byChannel());
            case 27 -> OrderCall.failCancellation(number);
            case 28 -> OrderCall.dispute(number, "E").amount(1_007).despiteRefunds();
            case 29 -> OrderCall.capture(number, "P-" + part()).amount(part() / 4).payee(4).notFinal();
            case 30 -> OrderCall.raise(number, step, part()).attempt(2);
            case 31 -> fact(OrderCall.capture(number, "L-" + step).amount(2L * part()).byChannel());
            case 32 -> OrderCall.capture(number, "L-" + step).byChannel();
            case 33 -> payment(number).byChannel().includesFees(false);
            case 34, 35 -> OrderCall.failCapture(number, oneIn(3) ? "L-" + step : step);
            case 36, 37 -> fact(OrderCall.reverse(number, step).amount(part()));
            case 38 -> fact(OrderCall.reverseAuthorization(number, step).amount(part()));
            case 39 -> OrderCall.reverse(number, "V").payer(1);
            case 40 -> OrderCall.capture(number, step).amount(part()).notFinal().attempt(2);
            case 41 -> oneIn(2) ? cart(number) : cart(number).authorize(0);
            case 42 -> OrderCall.release(number, step, 5);
            case 43, 44 -> payment(number).channel(1, "ch-" + random.nextInt(200));
            case 45 -> OrderCall.refund(number, step).channel(1, "re-" + random.nextInt(200));
            default -> payment(number);
        };
    }

    private OrderCall fact(final OrderCall withAmount) {
        return withAmount.payer(payer()).includesFees(oneIn(2));
    }

    private static OrderCall ofParties(final OrderCall step, final Map<String, String> note) {
        return step.payer(1).payee(4).attempt(1).metadata(note);
    }

    private OrderCall payment(final String number) {
        final OrderCall call = oneIn(3)
            ? OrderCall.pay(number, List.of(new Party(1, 990), new Party(7, 10)), List.of(new Party(4, 700), new Party(5, 300)))
            : OrderCall.pay(number, payer(), 3, 1_000);
        return (oneIn(4) ? call : call.rule(RULE)).attempt(attempt());
    }

    private List<Command> withNumber(final String number) {
        final int attempt = attempt();
        final Id128 id = ReferenceIds.id(ReferenceIds.ENTRY, number, attempt);
        final Command keyed = move(Operation.TRANSFER, payer(), 3, 1_000).id(id).merchantReference(number)
            .reference(attempt == 1 ? Id128.ZERO : ReferenceIds.id(ReferenceIds.ENTRY, number, 1)).build();
        return switch (random.nextInt(4)) {
            case 0 -> List.of(keyed.as(Operation.PAY).rule(RULE).build());
            case 1 -> List.of(move(Operation.TRANSFER, payer(), 3, 1_000).merchantReference(number).build());
            case 2 -> List.of(keyed.toBuilder().flags(TransferFlags.LINKED).build(),
                move(Operation.TRANSFER, payer(), 4, 400).id(LegIds.leg(id, 2)).flags(TransferFlags.LINKED).build(),
                move(Operation.TRANSFER, 4, 6, 9).id(LegIds.leg(id, 3)).build());
            default -> List.of(Command.of(Operation.REVERSE).reference(id).merchantReference(number).build());
        };
    }

    /** Withdrawals let later refunds fail, and disputes overdraw. */
    private Command withId() {
        final Id128 id = ids.get(ids.size() - 1 - random.nextInt(oneIn(3) ? ids.size() : Math.min(ids.size(), 5)));
        final CommandBuilder command = switch (random.nextInt(6)) {
            case 0 -> Command.of(Operation.REFUND).reference(LegIds.leg(id, random.nextInt(1, 4))).amount(2);
            case 1 -> Command.of(Operation.REFUND).reference(id).amount(part()).flags(TransferFlags.PROPORTIONAL);
            case 2 -> Command.of(Operation.REVERSE).reference(id);
            case 3 -> Command.of(Operation.RELEASE).reference(id);
            default -> move(Operation.TRANSFER, oneIn(2) ? 3 : 7, 1, 1_000_000).flags(TransferFlags.BALANCING_DEBIT);
        };
        return command.id(new Id128(2, ++ownIds)).build();
    }

    private static CommandBuilder move(final Operation operation, final long debit, final long credit, final long amount) {
        return Command.of(operation).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(LEDGER).code(1);
    }

    /** Each number is used with and without a scope. */
    private static String number(final int n) {
        return "单/" + n / 2;
    }

    private static OrderCall scoped(final OrderCall call, final int n) {
        return n % 2 == 0 ? call : call.scope("shop-a");
    }

    private int payer() {
        return oneIn(4) ? 2 : 1;
    }

    private int attempt() {
        return oneIn(4) ? 2 : 1;
    }

    private int part() {
        return random.nextInt(1, 600);
    }

    private boolean oneIn(final int cases) {
        return random.nextInt(cases) == 0;
    }
}
