package io.suanpan.engine.ledger;

import io.suanpan.engine.check.VersionCheck;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Field;
import io.suanpan.engine.command.Fields;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.Party;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.OrderStream;
import io.suanpan.engine.wire.OrderFrames;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The five laws of docs/reference/orders.md, for seeded stories of orders. It knows no rule: it reads the result of each call, and the
 * balances before and after it. Each story has accounts of its own.
 */
@Tag(Campaign.SCALED)
final class OrderLawsTest {
    private static final int STORIES = Campaign.size(250, 2_500);
    private static final int CALLS = 40;
    private static final long SHARE = 12_000;
    private static final long LIMIT = 15_000;
    // Accounts of a story, from its first one.
    private static final int PAYER = 0;
    private static final int SELLERS = 3;
    private static final int PLATFORM = 4;
    private static final int AGENT = 5;
    private static final int WALLET = 6;
    private static final int ACCOUNTS = 7;

    private static final Set<ResultCode> BY_ACCOUNTS = EnumSet.of(ResultCode.DEBIT_ACCOUNT_CLOSED, ResultCode.CREDIT_ACCOUNT_CLOSED,
        ResultCode.DEBIT_ACCOUNT_FROZEN, ResultCode.CREDIT_ACCOUNT_FROZEN, ResultCode.EXCEEDS_VELOCITY_AMOUNT);
    private static final Set<Operation> WITH_ATTEMPTS = EnumSet.of(Operation.PAY_ORDER, Operation.CAPTURE_ORDER, Operation.RAISE_ORDER,
        Operation.REFUND_ORDER);

    private final Map<Law, String> broken = new EnumMap<>(Law.class);
    private final List<Command> story = new ArrayList<>();
    private final List<ResultCode> results = new ArrayList<>();
    /** Calls that were done, and those with any answer that is final. */
    private final Set<Command> done = new HashSet<>();
    private final Set<Command> answered = new HashSet<>();
    /** Calls that have answered {@code ok}, without the fields of a fact. The same attempt from the other sender is a repeat. */
    private final Set<Command> succeeded = new HashSet<>();
    /** Amount that the payer has got under each number of a refund or a dispute. */
    private final Map<String, Long> gotBack = new HashMap<>();
    /** Amount that the payer has paid or got by the last capture or refund with each number. */
    private final Map<String, Long> moved = new HashMap<>();
    /** Operation, number and attempt of each call that has answered {@code ok}. */
    private final Set<String> attempts = new HashSet<>();
    private RandomGenerator random;
    private OrderRig rig;
    private RulesVersion last;
    /** Whether the last attempt that was made is an authorization. */
    private boolean isAuthorized;
    private int attemptsMade;
    private long first;
    private long ids;

    private enum Law {
        SUCCESS_HAS_HAPPENED, REPEAT_MOVES_NOTHING, FACT_MOVES_ITS_AMOUNT, FEES_IGNORE_THE_ORDER, LIMIT_HOLDS
    }

    /** Books that begin with older rules are switched in the middle of each story. */
    @ParameterizedTest
    @EnumSource(RulesVersion.class)
    void shouldKeepAllLaws(final RulesVersion rules) {
        OrderOracleTest.forSeeds(OrderLawsTest.class, rules == RulesVersion.NEWEST ? STORIES : STORIES / 5, seed -> {
            tell(seed, rules, RulesVersion.NEWEST);
            assertTrue(broken.isEmpty(), broken::toString);
        });
    }

    @Test
    void shouldFindEachLawBrokenByVersion6() {
        for (int seed = 0; seed < 2_000 && broken.size() < Law.values().length; seed++) {
            tell(seed, RulesVersion.V6, RulesVersion.V6);
        }
        assertEquals(EnumSet.allOf(Law.class), broken.keySet());
    }

    private void tell(final long seed, final RulesVersion from, final RulesVersion to) {
        random = new SplittableRandom(seed);
        last = to;
        for (final Runnable kind : List.<Runnable>of(this::liveThroughAnOrder, this::shipInTwoSequences, this::shrinkASale,
            this::reportOfOnePayer,
            this::spendUnderALimit, this::reportInTwoSequences, this::refundInBothWays, this::surchargeInTwoSequences,
            this::failARefundOrACancellation)) {
            rig = new OrderRig(OrderOracle.forgetting(1_024), posting -> {}, seed, 64);
            rig.ledger().rules(from);
            first = 1;
            story.clear();
            results.clear();
            kind.run();
        }
    }

    // Laws 1 to 3

    private void liveThroughAnOrder() {
        open(fees());
        final List<Supplier<OrderCall>> sent = new ArrayList<>();
        done.clear();
        answered.clear();
        succeeded.clear();
        gotBack.clear();
        moved.clear();
        attempts.clear();
        isAuthorized = false;
        attemptsMade = 0;
        if (!rig.ledger().rules().has(RuleChange.ORDER_CALLS)) {
            payWithAnId();
        }
        final int switchAt = random.nextInt(CALLS / 2);
        for (int i = 0; i < CALLS; i++) {
            if (i == switchAt) {
                upgrade();
            }
            disturb();
            if (i == 0 || random.nextInt(5) < 3) {
                final long draw = random.nextLong();
                final boolean isFirst = i == 0;
                sent.add(() -> call(new SplittableRandom(draw), isFirst));
                send(sent.get(sent.size() - 1).get().build());
                continue;
            }
            final OrderCall again = sent.get(random.nextInt(sent.size())).get();
            if (Fields.of(again.build().operation()).has(Field.ATTEMPT) && random.nextBoolean()) {
                again.attempt(2 + random.nextInt(2));
            }
            send(random.nextInt(4) == 0 ? asNotice(again) : again.build());
        }
        sent.forEach(call -> send(asNotice(call.get())));
        story.stream().filter(call -> call.order() != null).distinct().toList().forEach(this::send);
    }

    /** The channel reports a capture or a refund with what it has moved, or with another amount. */
    private Command asNotice(final OrderCall step) {
        final Command own = step.build();
        final long amount = random.nextInt(4) == 0 ? own.amount() : moved.getOrDefault(own.order().stepNumber(), 0L);
        return hasNotice(own) && amount > 0 && own.order().payees().isEmpty() && last == RulesVersion.NEWEST
            ? step.byChannel().includesFees().amount(amount).build() : own;
    }

    private static boolean hasNotice(final Command call) {
        return call.operation() == Operation.CAPTURE_ORDER || call.operation() == Operation.REFUND_ORDER;
    }

    /** Before there were calls on orders, a number was paid by a command with the id that follows from it. */
    private void payWithAnId() {
        final boolean hasFees = rig.ledger().rules().has(RuleChange.LEGS_AND_FEES);
        final Operation operation = hasFees ? Operation.PAY : Operation.TRANSFER;
        final Command payment = Command.of(operation).id(ReferenceIds.id(hasFees ? ReferenceIds.ENTRY : "transfer", "A", 1))
            .debitAccountId(first)
            .creditAccountId(first + 1).amount(SHARE).ledger(156).code(1).rule(hasFees ? "fees" + first : "").build();
        assertEquals(ResultCode.OK, apply(payment).code());
        attempts.add(attemptOf(OrderCall.pay("A", first, first + 1, SHARE).build()));
    }

    /** Sends a call twice, and checks what it has moved. A call without a final answer can still move its money, once. */
    private void send(final Command call) {
        if (!isKnown(call)) {
            return;
        }
        final List<Balances> before = balances();
        final Result result = apply(call);
        final ResultCode code = result.code();
        final List<Balances> after = balances();
        final Result copy = apply(call);
        require(after.equals(balances()) && (before.equals(after) || (code == ResultCode.OK && !answered.contains(call))),
            Law.REPEAT_MOVES_NOTHING);
        final long back = net(after.get(PAYER)) - net(before.get(PAYER));
        final long allBack = gotBack.merge(call.order().stepNumber(), back, Long::sum);
        checkNotice(call, code, Math.abs(back));
        checkAmount(call, code, moved(call, before.get(PAYER), after.get(PAYER)));
        if (code == ResultCode.OK) {
            attempts.add(attemptOf(call));
        }
        if (code == ResultCode.OK && call.operation() == Operation.REVERSE_ORDER) { // it means the last attempt, and one kind of money
            require((attemptsMade < 2 || call.order().attempt() > 1) && ((call.flags() & OrderFrames.AUTHORIZE) == 0
                ? before.get(PAYER).debitsPending() == after.get(PAYER).debitsPending() : back == 0), Law.FACT_MOVES_ITS_AMOUNT);
        }
        require(code != ResultCode.EXISTS || call.operation() != Operation.CANCEL_ORDER || after.get(PAYER).debitsPending() == 0,
            Law.SUCCESS_HAS_HAPPENED);
        require(code != ResultCode.EXISTS || !WITH_ATTEMPTS.contains(call.operation()) || attempts.contains(attemptOf(call)),
            Law.SUCCESS_HAS_HAPPENED);
        if (done.contains(call)) {
            return;
        }
        final Operation operation = call.operation();
        if (code == ResultCode.OK || (code.isTransient() && operation == Operation.PAY_ORDER)) {
            done.add(call);
        }
        if (done.contains(call) || (code.isTransient() && WITH_ATTEMPTS.contains(operation))
            || code == ResultCode.EXISTS || (copy.replayed() && rig.ledger().rules() == last)) {
            answered.add(call);
        }
        final Command attempt = call.toBuilder()
            .flags(call.flags() & ~(OrderFrames.BY_CHANNEL | OrderFrames.INCLUDES_FEES | OrderFrames.EXCLUDES_FEES)).build();
        if (code == ResultCode.OK) {
            succeeded.add(attempt);
        }
        if (code == ResultCode.OK || (code == ResultCode.EXISTS && isHigher(call) && !succeeded.contains(attempt))) {
            require(hasHappened(call, after.get(PAYER), allBack), Law.SUCCESS_HAS_HAPPENED);
        }
        checkFact(call, result, -net(before.get(PAYER)), back);
    }

    private static String attemptOf(final Command call) {
        return call.operation() + " " + call.order().stepNumber() + " " + Math.max(1, call.order().attempt());
    }

    /** Amount that a call has charged the payer. Only an authorization and a reversal count what is reserved. */
    private static long moved(final Command call, final Balances before, final Balances after) {
        final boolean reserves = call.operation() == Operation.PAY_ORDER || call.operation() == Operation.REVERSE_ORDER;
        return net(before) - net(after) + (reserves ? after.debitsPending() - before.debitsPending() : 0);
    }

    /** A fact moves the payer's account by its amount, unless it says that this is the payees'. A failure undoes its subject. */
    private void checkAmount(final Command call, final ResultCode code, final long charged) {
        final boolean isFact = call.operation() == Operation.REVERSE_ORDER
            || (WITH_ATTEMPTS.contains(call.operation()) && (call.flags() & OrderFrames.BY_CHANNEL) != 0);
        final boolean endsHolds = call.operation() == Operation.REVERSE_ORDER && balances().get(PAYER).debitsPending() == 0;
        if (code == ResultCode.OK && isFact && call.amount() > 0 && (call.flags() & OrderFrames.EXCLUDES_FEES) == 0) {
            require(Math.abs(charged) == call.amount() || (endsHolds && -charged > call.amount()), Law.FACT_MOVES_ITS_AMOUNT);
        }
        if (code == ResultCode.OK && call.operation() == Operation.FAIL_CAPTURE) {
            require(-charged == moved.get(call.order().stepNumber()), Law.FACT_MOVES_ITS_AMOUNT);
        }
    }

    private boolean isHigher(final Command call) {
        return call.order().attempt() > 1 && done.stream()
            .noneMatch(other -> other.operation() == call.operation() && other.order().attempt() > call.order().attempt());
    }

    private void checkNotice(final Command call, final ResultCode code, final long amount) {
        if (hasNotice(call) && code == ResultCode.OK) {
            moved.put(call.order().stepNumber(), amount);
        }
        if (hasNotice(call) && (call.flags() & OrderFrames.INCLUDES_FEES) != 0) {
            final boolean isBooked = moved.getOrDefault(call.order().stepNumber(), 0L) == call.amount();
            require(isBooked || (code != ResultCode.OK && code != ResultCode.EXISTS), Law.FACT_MOVES_ITS_AMOUNT);
            require(!isBooked || code != ResultCode.EXISTS_WITH_DIFFERENT_AMOUNT || story.stream()
                .anyMatch(other -> other.operation() == Operation.REFUND_ORDER && !other.order().payees().isEmpty()),
                Law.FACT_MOVES_ITS_AMOUNT);
        }
    }

    private void checkFact(final Command call, final Result result, final long paid, final long back) {
        final Operation operation = call.operation();
        final boolean isDecision = operation == Operation.CANCEL_ORDER
            || (WITH_ATTEMPTS.contains(operation) && (call.flags() & OrderFrames.BY_CHANNEL) == 0);
        require(isDecision || !BY_ACCOUNTS.contains(result.code())
            || (result.replayed() && result.details().order().nextAttempt() > call.order().attempt()), Law.FACT_MOVES_ITS_AMOUNT);
        final boolean isRefused = result.code() == ResultCode.ORDER_NOT_AUTHORIZED || result.code() == ResultCode.ORDER_CANCELLED;
        if (operation == Operation.CAPTURE_ORDER && !isDecision && call.amount() > 0 && isRefused && !result.replayed()) {
            require(!isAuthorized, Law.FACT_MOVES_ITS_AMOUNT);
        }
        require(result.code() != ResultCode.CAPTURE_NEEDS_NEW_ORDER || attemptsMade > 1, Law.FACT_MOVES_ITS_AMOUNT);
        if (operation == Operation.PAY_ORDER && result.code() == ResultCode.OK) {
            attemptsMade++;
            isAuthorized = (call.flags() & OrderFrames.AUTHORIZE) != 0;
        }
        final boolean isRefund = operation == Operation.REFUND_ORDER && !isDecision
            && ((call.flags() & OrderFrames.INCLUDES_FEES) != 0 || last != RulesVersion.NEWEST);
        if ((isRefund || operation == Operation.DISPUTE_ORDER) && call.amount() > 0) {
            final boolean isPossible = isRefund && call.order().stepPayee() == 0 && call.order().payees().isEmpty()
                && call.amount() <= paid;
            require(result.code() == ResultCode.OK ? back == call.amount()
                : !isPossible || result.code() != ResultCode.EXCEEDS_ORIGINAL_AMOUNT, Law.FACT_MOVES_ITS_AMOUNT);
        }
    }

    private static boolean hasHappened(final Command call, final Balances payer, final long allBack) {
        return switch (call.operation()) {
            case PAY_ORDER -> payer.debitsPending() - net(payer) >= call.amount();
            case REFUND_ORDER, DISPUTE_ORDER -> call.order().stepNumber().equals("A") || allBack >= Math.max(1, call.amount());
            case CANCEL_ORDER -> net(payer) == 0 && payer.debitsPending() == 0;
            default -> true;
        };
    }

    private OrderCall call(final RandomGenerator draw, final boolean isFirst) {
        final int step = draw.nextInt(3);
        final String refund = step == 0 ? "A" : "R" + step;
        return switch (isFirst ? 0 : draw.nextInt(last == RulesVersion.NEWEST ? 24 : 18)) {
            case 0 -> {
                final boolean isCart = draw.nextBoolean();
                final OrderCall pay = isCart ? cart() : OrderCall.pay("A", first, first + 1, SHARE).rule("fees" + first);
                if (draw.nextInt(4) == 0) {
                    pay.byChannel();
                    if (draw.nextInt(4) > 0) {
                        pay.includesFees(!isCart);
                    }
                }
                yield draw.nextBoolean() ? pay.authorize(100) : pay;
            }
            case 1, 2 -> part(OrderCall.capture("A", "C" + step).notFinal(), draw);
            case 15 -> part(OrderCall.capture("A", "C" + step).byChannel(), draw);
            case 16 -> {
                final OrderCall notice = OrderCall.refund("A", refund).byChannel().payees(shares(1 + draw.nextLong(SHARE / 2)));
                yield last == RulesVersion.NEWEST ? notice.includesFees() : notice;
            }
            case 3 -> part(OrderCall.capture("A", "C" + step), draw);
            case 4 -> OrderCall.raise("A", "T" + step, 500);
            case 5 -> part(OrderCall.refund("A", refund), draw);
            case 6 -> part(OrderCall.refund("A", refund).keepFees(), draw);
            case 7 -> part(OrderCall.refund("A", refund).byChannel(), draw);
            case 8 -> {
                final OrderCall notice = part(OrderCall.refund("A", refund).byChannel(), draw)
                    .amount(draw.nextBoolean() ? SHARE + draw.nextInt(300) : 1 + draw.nextLong(SHARE / 2));
                yield last == RulesVersion.NEWEST ? notice.includesFees() : notice;
            }
            case 9, 10 -> OrderCall.failRefund("A", refund);
            case 11 -> part(OrderCall.dispute("A", "D" + step % 2).despiteRefunds().fee(15L * draw.nextInt(2), 0), draw);
            case 12 -> OrderCall.winDispute("A", "D" + step % 2);
            case 13 -> OrderCall.loseDispute("A", "D" + step % 2).round(1 + draw.nextInt(2));
            case 14 -> OrderCall.fail("A");
            case 18, 19 -> OrderCall.failCapture("A", "C" + step);
            case 20 -> OrderCall.failCancellation("A");
            case 21 -> part(reversal("V" + step, draw), draw);
            case 22 -> reversal("V" + step, draw).amount(1 + draw.nextLong(SHARE)).includesFees(draw.nextBoolean());
            case 23 -> OrderCall.capture("A", "C" + step).byChannel().amount(1 + draw.nextLong(2 * SHARE)).includesFees();
            default -> OrderCall.cancel("A");
        };
    }

    private static OrderCall reversal(final String number, final RandomGenerator draw) {
        return draw.nextBoolean() ? OrderCall.reverse("A", number) : OrderCall.reverseAuthorization("A", number);
    }

    private OrderCall part(final OrderCall step, final RandomGenerator draw) {
        if (draw.nextInt(4) == 0) {
            step.payee(first + 1 + draw.nextInt(SELLERS));
        }
        return draw.nextInt(3) == 0 ? step : step.amount(1 + draw.nextLong(SHARE / 2));
    }

    /** Lets time pass, closes an account until then, or changes a freeze or a limit. */
    private void disturb() {
        final int kind = random.nextInt(40);
        final long account = first + 1 + random.nextInt(ACCOUNTS - 1);
        if (kind == 0) {
            apply(Command.of(Operation.FREEZE).id(account).flags(AccountFlags.DEBIT_FROZEN << random.nextInt(2)).build());
        } else if (kind == 1) {
            apply(hold(account, first, 0).flags(TransferFlags.CLOSING_DEBIT).timeoutS(50).build());
        } else if (kind < 4) {
            rig.pass(60);
        } else if (kind == 4) {
            apply(hold(first, account, 0).flags(TransferFlags.CLOSING_DEBIT).timeoutS(50).build());
        } else if (kind == 5) {
            apply(Command.of(Operation.SET_VELOCITY).id(first).maxDebitAmount(random.nextInt(2)).build());
        } else if (kind < 9) {
            apply(Command.of(Operation.UNFREEZE).id(account).flags(AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN).build());
        }
    }

    /** A refund of an order comes again as a command with its number, for each posting of the sale, also of a later capture. */
    private void refundInBothWays() {
        upgrade();
        open(fees());
        final boolean isCaptured = random.nextBoolean();
        final Id128 payment = done(isCaptured ? cart().authorize(0) : cart()).id();
        final List<Id128> sales = new ArrayList<>();
        for (int seller = 1; seller <= SELLERS; seller++) {
            final OrderCall capture = OrderCall.capture("A", "C" + seller).payee(first + seller).amount(SHARE / 2).notFinal();
            sales.add(isCaptured ? done(capture).id() : LegIds.leg(payment, seller));
        }
        final int only = random.nextInt(SELLERS + 1);
        final OrderCall refund = OrderCall.refund("A", "R").amount(900);
        done(only == 0 ? refund : refund.payee(first + only));
        if (isCaptured) {
            sales.add(done(OrderCall.capture("A", "later")).id());
        }
        final List<Balances> before = balances();
        for (final Id128 sale : sales) {
            apply(Command.of(Operation.REFUND).id(ReferenceIds.id("refund", "R", 1)).merchantReference("R").reference(sale).amount(300)
                .build());
        }
        require(last != RulesVersion.NEWEST || before.equals(balances()), Law.REPEAT_MOVES_NOTHING);
    }

    /** A refund has the order's number. Its failure and that of the cancellation each move what their own subject has moved. */
    private void failARefundOrACancellation() {
        if (!rig.ledger().rules().has(RuleChange.ALL_FACTS)) {
            upgrade();
        }
        open(List.of());
        done(OrderCall.pay("A", first, first + 1, SHARE));
        final long part = 1 + random.nextLong(SHARE / 3);
        done(OrderCall.refund("A", "A").amount(part));
        if (random.nextBoolean()) {
            upgrade();
        }
        done(OrderCall.cancel("A"));
        upgrade();
        final boolean isOfRefund = random.nextBoolean();
        applyIfKnown((isOfRefund ? OrderCall.failRefund("A", "A") : OrderCall.failCancellation("A")).build());
        require(last != RulesVersion.NEWEST || net(balances().get(PAYER)) == (isOfRefund ? -part : part - SHARE),
            Law.FACT_MOVES_ITS_AMOUNT);
    }

    /** A card and a wallet pay together. Whatever the card's channel reports, the wallet neither pays nor gets anything. */
    private void reportOfOnePayer() {
        upgrade();
        if (last != RulesVersion.NEWEST) {
            return;
        }
        open(fees());
        final boolean isCardFirst = random.nextBoolean();
        final List<Party> payers = new ArrayList<>(List.of(new Party(first + WALLET, SHARE)));
        payers.add(isCardFirst ? 0 : 1, new Party(first, 2 * SHARE));
        done(OrderCall.pay("A", payers, shares(SHARE)).rule("fees" + first).authorize(0));
        final OrderCall ours = OrderCall.capture("A", "ours").amount(1 + random.nextLong(SHARE)).notFinal();
        done(random.nextBoolean() ? ours : ours.payer(first + WALLET));
        for (int i = 0; i < 8; i++) {
            final long amount = 1 + random.nextLong(SHARE / 2);
            final OrderCall fact = switch (random.nextInt(4)) {
                case 0 -> OrderCall.capture("A", "F" + i).byChannel().amount(amount).includesFees().notFinal();
                case 1 -> OrderCall.refund("A", "F" + i).byChannel().amount(amount).includesFees();
                case 2 -> reversal("F" + i, random).amount(amount).includesFees();
                default -> OrderCall.dispute("A", "F" + i).amount(amount);
            };
            final List<Balances> before = balances();
            final boolean isDone = apply((random.nextInt(4) == 0 ? fact : fact.payer(first)).build()).code() == ResultCode.OK;
            final List<Balances> after = balances();
            require(before.get(WALLET).equals(after.get(WALLET))
                && Math.abs(moved(fact.build(), before.get(PAYER), after.get(PAYER))) == (isDone ? amount : 0), Law.FACT_MOVES_ITS_AMOUNT);
        }
    }

    // Law 4

    /** A fee on top that is no mere rate. A failure moves all of its refund. */
    private void surchargeInTwoSequences() {
        upgrade();
        if (last != RulesVersion.NEWEST) {
            return;
        }
        final long seed = random.nextLong();
        final List<List<Balances>> ends = new ArrayList<>();
        for (final String number : List.of("A", "B")) {
            final RandomGenerator draw = new SplittableRandom(seed);
            final int kind = draw.nextInt(4);
            open(List.of(new Fee(first + PLATFORM, 2, kind == 0 ? 100 : 0, 100_000, kind == 1 ? 500 : 0, kind == 2 ? 240 : 0,
                Rounding.HALF_UP, 0, kind == 3 ? List.of(new FeeBand(4_000, 0, 20_000, 0, 0)) : List.of(), true, false, 0)));
            final List<List<OrderCall>> steps = new ArrayList<>();
            IntStream.rangeClosed(1, SELLERS).forEach(seller -> steps.add(stepsOf(number, first + seller, draw)));
            done(cart(number).authorize(0));
            while (!steps.isEmpty()) {
                final OrderCall step = steps.get(random.nextInt(steps.size())).remove(0);
                steps.removeIf(List::isEmpty);
                final long before = net(balances().get(PAYER));
                done(step);
                final long back = net(balances().get(PAYER)) - before;
                final Long earlier = moved.put(step.build().order().stepNumber(), back);
                if (step.build().operation() == Operation.FAIL_REFUND) {
                    require(earlier == -back, Law.FACT_MOVES_ITS_AMOUNT);
                }
            }
            if (draw.nextBoolean()) {
                IntStream.rangeClosed(1, SELLERS).forEach(i -> done(OrderCall.capture(number, "rest" + i).payee(first + i)));
            }
            ends.add(balances());
            first += ACCOUNTS;
        }
        require(areAlike(ends.get(0), ends.get(1)), Law.FEES_IGNORE_THE_ORDER);
    }

    /** Each seller has its own steps. Two carts get them all, mixed in different ways. Older rules can have made all but the last. */
    private void shipInTwoSequences() {
        if (!rig.ledger().rules().has(RuleChange.ORDER_CALLS)) {
            upgrade();
        }
        final long feesSeed = random.nextLong();
        final long stepsSeed = random.nextLong();
        final long fixedOnTop = rig.ledger().rules() == last ? random.nextInt(2) * 100L : 0;
        final boolean hasSurcharge = rig.ledger().rules().has(RuleChange.FEES_FOLLOW_SUMS); // no step corrects that of older rules
        final List<List<Balances>> ends = new ArrayList<>();
        for (final String number : List.of("A", "B")) {
            open(fees(new SplittableRandom(feesSeed), fixedOnTop).stream().filter(fee -> hasSurcharge || !fee.onTop()).toList());
            final RandomGenerator draw = new SplittableRandom(stepsSeed);
            final List<List<OrderCall>> steps = new ArrayList<>();
            IntStream.rangeClosed(1, SELLERS).forEach(seller -> steps.add(stepsOf(number, first + seller, draw)));
            if (!rig.ledger().rules().has(RuleChange.CHANNEL_FACTS)) {
                upgrade();
            }
            done(cart(number).authorize(0));
            while (!steps.isEmpty()) {
                done(steps.get(random.nextInt(steps.size())).remove(0));
                steps.removeIf(List::isEmpty);
            }
            upgrade();
            done(draw.nextBoolean() ? OrderCall.capture(number, "last").payee(first + 1).amount(100).notFinal()
                : OrderCall.refund(number, "last").payee(first + 1).amount(100));
            ends.add(balances());
            first += ACCOUNTS;
        }
        require(areAlike(ends.get(0), ends.get(1)), Law.FEES_IGNORE_THE_ORDER);
    }

    private List<OrderCall> stepsOf(final String number, final long seller, final RandomGenerator draw) {
        final List<OrderCall> steps = new ArrayList<>();
        for (int parcel = draw.nextInt(2); parcel < 2; parcel++) {
            final String step = seller + "/" + parcel;
            final long amount = 1_000 + draw.nextLong(SHARE / 3);
            steps.add(OrderCall.capture(number, step).payee(seller).amount(amount).notFinal());
            final long back = amount - 100 - draw.nextInt(2) * 800L;
            final OrderCall refund = parcel == 0 && rig.ledger().rules().has(RuleChange.REFUND_IN_SHARES)
                ? OrderCall.refund(number, step).payees(List.of(new Party(seller, back)))
                : OrderCall.refund(number, step).payee(seller).amount(back);
            switch (draw.nextInt(6)) {
                case 0, 1 -> steps.add(refund);
                case 2 -> steps.add(refund.keepFees());
                case 3 -> steps.addAll(List.of(refund, OrderCall.failRefund(number, step)));
                case 4 -> steps.add(OrderCall.dispute(number, step).payee(seller).amount(amount / 2));
                default -> { // the goods stay sold
                }
            }
        }
        return steps;
    }

    /** The channel reports the same captures and refunds of two carts in different sequences, and then pays back the rest. */
    private void reportInTwoSequences() {
        upgrade();
        if (last != RulesVersion.NEWEST) {
            return;
        }
        final long seed = random.nextLong();
        final long fixed = random.nextInt(2) * 100L;
        final List<List<Balances>> ends = new ArrayList<>();
        for (final String number : List.of("A", "B")) {
            final RandomGenerator draw = new SplittableRandom(seed);
            open(List.of(new Fee(first + PLATFORM, 2, fixed, 100_000, 0, 0, Rounding.HALF_UP, 0, List.of(), true, false, 0)));
            final List<List<OrderCall>> steps = new ArrayList<>();
            IntStream.rangeClosed(1, SELLERS).forEach(seller -> steps.add(reportsOf(number, first + seller, draw)));
            done(cart(number).authorize(0));
            while (!steps.isEmpty()) {
                done(steps.get(random.nextInt(steps.size())).remove(0));
                steps.removeIf(List::isEmpty);
            }
            final List<Balances> end = balances();
            ends.add(end);
            final List<Party> rest = new ArrayList<>();
            IntStream.rangeClosed(1, SELLERS).forEach(seller -> rest.add(new Party(first + seller,
                net(end.get(seller)) + (net(end.get(PLATFORM)) + seller - 1) / SELLERS)));
            apply(OrderCall.refund(number, "rest").payees(rest).byChannel().includesFees().build());
            require(balances().stream().allMatch(account -> net(account) == 0), Law.FACT_MOVES_ITS_AMOUNT);
            first += ACCOUNTS;
        }
        require(net(ends.get(0).get(PAYER)) == net(ends.get(1).get(PAYER)), Law.FACT_MOVES_ITS_AMOUNT);
        require(areAlike(ends.get(0), ends.get(1)), Law.FEES_IGNORE_THE_ORDER);
    }

    private static List<OrderCall> reportsOf(final String number, final long seller, final RandomGenerator draw) {
        final String step = "S" + seller;
        final long amount = 1_000 + draw.nextLong(SHARE / 3);
        final OrderCall refund = OrderCall.refund(number, step).byChannel().includesFees();
        return new ArrayList<>(List.of(OrderCall.capture(number, step).payee(seller).amount(amount).notFinal().byChannel().includesFees(),
            draw.nextBoolean() ? refund.payee(seller).amount(amount / 2) : refund.payees(List.of(new Party(seller, amount / 2))),
            OrderCall.failRefund(number, step)).subList(0, 1 + draw.nextInt(3)));
    }

    /** The channel fails captures of one cart, and reverses parts of it. Another cart has only what stays, and all must end the same. */
    private void shrinkASale() {
        upgrade();
        if (last != RulesVersion.NEWEST) {
            return;
        }
        final long feesSeed = random.nextLong();
        final long fixedOnTop = random.nextInt(2) * 100L;
        open(fees(new SplittableRandom(feesSeed), fixedOnTop));
        final boolean isPaidAtOnce = random.nextInt(3) == 0;
        done(isPaidAtOnce ? cart() : cart().authorize(0));
        final long[] stays = new long[SELLERS + 1];
        for (int seller = 1; seller <= SELLERS; seller++) {
            stays[seller] = isPaidAtOnce ? SHARE : 1_000 + random.nextLong(SHARE / 2);
            if (!isPaidAtOnce) {
                done(OrderCall.capture("A", "lost" + seller).payee(first + seller).amount(1 + random.nextLong(SHARE / 3)).notFinal());
                done(OrderCall.capture("A", "C" + seller).payee(first + seller).amount(stays[seller]));
                done(OrderCall.failCapture("A", "lost" + seller));
            }
        }
        for (int seller = 1; seller <= SELLERS; seller++) {
            final long amount = random.nextInt(4) == 0 ? stays[seller] : 1 + random.nextLong(stays[seller]);
            done(OrderCall.reverse("A", "V" + seller).payee(first + seller).amount(amount).includesFees(false));
            stays[seller] -= amount;
        }
        final List<Balances> shrunk = balances();
        first += ACCOUNTS;
        open(fees(new SplittableRandom(feesSeed), fixedOnTop));
        done(cart("B").authorize(0));
        IntStream.rangeClosed(1, SELLERS).forEach(i -> done(OrderCall.capture("B", "C" + i).payee(first + i).amount(stays[i])));
        require(areAlike(shrunk, balances()), Law.FEES_IGNORE_THE_ORDER);
    }

    private static boolean areAlike(final List<Balances> one, final List<Balances> other) {
        return IntStream.range(0, ACCOUNTS).allMatch(i -> Math.abs(net(one.get(i)) - net(other.get(i))) <= 8);
    }

    // Law 5

    /** A wallet has paid one seller before it gets a limit. Afterwards it pays only another. */
    private void spendUnderALimit() {
        open(List.of());
        final List<Command> ends = new ArrayList<>();
        for (int i = 0; i < CALLS; i++) {
            if (i == 4) {
                apply(Command.of(Operation.SET_VELOCITY).id(first).maxDebitAmount(LIMIT).build());
            } else if (i == 6) {
                upgrade();
            }
            final long payee = first + (i < 4 ? 1 : 2);
            final long amount = 1 + random.nextLong(LIMIT / 2);
            final String number = "O" + i;
            final int kind = random.nextInt(i < 6 ? 3 : 6);
            if (kind == 0) {
                applyIfKnown(OrderCall.pay(number, first, payee, amount).build());
            } else if (kind == 1) {
                applyIfKnown(OrderCall.pay(number, first, payee, amount).authorize(random.nextInt(2) * 100).build());
                ends.addAll(List.of(OrderCall.cancel(number).build(), OrderCall.capture(number, "C").amount(amount / 2).build(),
                    OrderCall.raise(number, "T", i < 4 ? 1 : 2_000).build()));
            } else if (kind == 2) {
                apply(hold(first, payee, amount).build());
                ends.add(Command.of(Operation.RELEASE).reference(Id128.of(ids)).id(++ids).amount(CommandFrame.ALL).build());
            } else if (!ends.isEmpty()) {
                applyIfKnown(ends.get(random.nextInt(ends.size())));
                rig.pass(i < 6 ? 0 : 10);
            }
            final Balances paid = balances().get(2);
            require(net(paid) + paid.creditsPending() <= LIMIT, Law.LIMIT_HOLDS);
        }
    }

    // The books

    private List<Fee> fees() {
        return fees(random, random.nextInt(2) * 100L);
    }

    private List<Fee> fees(final RandomGenerator draw, final long fixedOnTop) {
        final int kind = draw.nextInt(5);
        final Fee fee = new Fee(first + PLATFORM, 2, kind == 1 ? 30 : 0, 30_000, kind == 2 ? 200 : 0, kind == 3 ? 240 : 0, Rounding.HALF_UP,
            0, kind == 4 ? List.of(new FeeBand(6_000, 0, 10_000 + 40_000 * draw.nextInt(2), 0, 0)) : List.of(), false, draw.nextInt(5) == 0,
            0);
        final Fee surcharge = new Fee(first + PLATFORM, 2, fixedOnTop, 22_500, 0, 0, Rounding.HALF_UP, 0, List.of(), true,
            draw.nextInt(3) == 0, 0);
        return List.of(fee, Fee.to(first + AGENT, 2).withRatePpm(250_000).asShareOf(1), surcharge).subList(0, 1 + draw.nextInt(3));
    }

    private void open(final List<Fee> fees) {
        apply(Command.of(Operation.DAY_CUT).bookDate(1).build()); // for daily limits
        LongStream.range(first, first + ACCOUNTS)
            .forEach(id -> apply(Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(156).code(1).build()));
        final CommandBuilder rule = Command.of(Operation.SET_RULE).rule("fees" + first);
        if (isKnown(rule.fees(fees).build())) {
            apply(rule.build());
        } else {
            applyIfKnown(rule.fees(List.of(Fee.to(first + PLATFORM, 2).withFixed(30))).build());
        }
    }

    private OrderCall cart() {
        return cart("A");
    }

    private OrderCall cart(final String number) {
        return OrderCall.pay(number, List.of(new Party(first, SELLERS * SHARE)),
            shares(SHARE)).rule("fees" + first);
    }

    private List<Party> shares(final long amount) {
        return IntStream.rangeClosed(1, SELLERS).mapToObj(seller -> new Party(first + seller, amount)).toList();
    }

    private CommandBuilder hold(final long debit, final long credit, final long amount) {
        return Command.of(Operation.HOLD).id(++ids).debitAccountId(debit).creditAccountId(credit).amount(amount).ledger(156).code(1);
    }

    private void upgrade() {
        apply(Command.of(Operation.UPGRADE).id(last.number()).build());
    }

    private boolean isKnown(final Command call) {
        return VersionCheck.refusal(OrderStream.frames(List.of(call)), rig.ledger().rules()) == null;
    }

    private void applyIfKnown(final Command command) {
        if (isKnown(command)) {
            apply(command);
        }
    }

    private Result done(final OrderCall call) {
        final Result result = apply(call.build());
        assertEquals(ResultCode.OK, result.code(), story::toString);
        return result;
    }

    private Result apply(final Command command) {
        story.add(command);
        final Result result = rig.apply(List.of(command)).get(0);
        results.add(result.code());
        return result;
    }

    private List<Balances> balances() {
        return rig
            .apply(LongStream.range(first, first + ACCOUNTS).mapToObj(id -> Command.of(Operation.LOOKUP_ACCOUNT).id(id).build()).toList())
            .stream().map(result -> result.account().balances()).toList();
    }

    private static long net(final Balances account) {
        return account.creditsPosted() - account.debitsPosted();
    }

    /** Older rules may break a law before the switch. */
    private void require(final boolean holds, final Law law) {
        if (!holds && rig.ledger().rules() == last) {
            broken.computeIfAbsent(law, any -> IntStream.range(0, story.size())
                .mapToObj(i -> text(story.get(i)) + ": " + results.get(i)).collect(Collectors.joining("\n", "\n", "\n")));
        }
    }

    private static String text(final Command call) {
        return call.order() == null ? call.operation() + " " + call.id().lo() + " " + call.fees()
            : call.operation() + " " + call.order().number() + "/" + call.order().stepNumber() + " attempt " + call.order().attempt()
                + " amount " + call.amount() + " flags " + call.flags() + " payee " + call.order().stepPayee();
    }
}
