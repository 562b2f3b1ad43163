package io.suanpan.engine.stream;

import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandBuilder;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Fee;
import io.suanpan.engine.command.FeeBand;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderCall;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.Rounding;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TransferFlags;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Endless stream of random batches about a few orders at a time, from a seed. Each order comes again and again: in another form, with
 * other legs, as another attempt, or exactly as before. Between these come reversals, refunds, captures, new fee rules, freezes and dry
 * runs. Some commands name orders from long ago. Several clients can share a stream.
 */
public final class OrderStream {
    /** Accounts 1 to this one exist. Account 1 has no guard. */
    public static final int ACCOUNTS = 7;

    private static final int LEDGER = 156;
    private static final String SALES_RULE = "sales";
    private static final List<String> RULES = List.of("standard", "费率-2");

    private final RandomGenerator random;
    private final List<List<Command>> sent = new ArrayList<>();
    private final List<Id128> payments = new ArrayList<>(List.of(Id128.of(1)));
    private final List<Id128> holds = new ArrayList<>(List.of(Id128.of(1)));
    private final List<Id128> others = new ArrayList<>(List.of(Id128.of(1)));
    private final List<Id128> tried = new ArrayList<>(List.of(Id128.of(1)));
    /** Ids whose later legs the stream names: no command will make legs with them any more. */
    private final Set<Id128> made = new HashSet<>();
    /** Null = the stream has only commands with ids. */
    private CallMaker calls;
    private boolean isWild;
    private boolean confirms;
    private boolean hasCalls;
    private boolean hasOrders;
    private int orders = 1;
    private long ownIds;

    public OrderStream(final long seed) {
        random = new SplittableRandom(seed);
    }

    /** Adds calls on the same orders, and the options of fees, once the rules have them. */
    public OrderStream withCalls() {
        calls = new CallMaker(random, this);
        return this;
    }

    /**
     * Adds huge amounts, closed accounts, and reversals of legs and attempts long before they come. The ledger looks for some of these
     * only in memory, so the model agrees only as long as no record has left it.
     */
    public OrderStream wild() {
        isWild = true;
        return this;
    }

    /** Lets accounts need confirmation, and confirms their money, once the rules allow it. */
    public OrderStream confirming() {
        confirms = true;
        return this;
    }

    /** Opens the accounts. */
    public static List<Command> opening() {
        return IntStream.rangeClosed(1, ACCOUNTS).mapToObj(id -> Command.of(Operation.OPEN_ACCOUNT).id(id).ledger(LEDGER).code(1)
            .flags(id == 1 ? 0 : AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS).build()).toList();
    }

    /** Frames of the {@link #declines}. */
    public static List<CommandBatch> ageing() {
        return declines().map(OrderStream::frames).toList();
    }

    /** Declined transfers, so many that all earlier records leave a memory of up to 8,000 records and its reserve. */
    public static Stream<List<Command>> declines() {
        return LongStream.rangeClosed(1, 74).mapToObj(batch -> LongStream.range(0, 1_000).mapToObj(id -> Command.of(Operation.TRANSFER)
            .id(new Id128(1, batch * 1_000 + id)).debitAccountId(98).creditAccountId(99).amount(1).ledger(LEDGER).code(1).build())
            .toList());
    }

    /** Encodes a batch. */
    public static CommandBatch frames(final List<Command> commands) {
        final CommandBatch batch = CommandBatch.onHeap(commands.stream().mapToInt(Command::frames).sum());
        commands.forEach(command -> command.encode(batch));
        return batch.references(commands);
    }

    /** Operations that a run has not both done and repeated; a run with any such was too tame. */
    public static List<Operation> untried(final Coverage coverage) {
        return Stream
            .of(Operation.PAY, Operation.TRANSFER, Operation.HOLD, Operation.CAPTURE, Operation.REFUND, Operation.REVERSE,
                Operation.PAY_ORDER, Operation.CANCEL_ORDER)
            .filter(operation -> coverage.count(operation, ResultCode.OK) == 0 || coverage.count(operation, ResultCode.EXISTS) == 0)
            .toList();
    }

    /** Draws the next batch, of commands that a version of the rules accepts. */
    public synchronized List<Command> batch(final RulesVersion rules) {
        hasOrders = rules.has(RuleChange.LEGS_AND_FEES);
        hasCalls = calls != null && rules.has(RuleChange.ORDER_CALLS);
        final List<Command> batch = new ArrayList<>();
        boolean isDry = false;
        for (int runs = 1 + random.nextInt(6); runs > 0; runs--) {
            final List<Command> run = new ArrayList<>(chance(15) && !sent.isEmpty() ? recent(sent) : run());
            sent.add(List.copyOf(run));
            final int firstCall = run.size();
            run.addAll(hasCalls && chance(50) ? calls.run(rules) : List.of());
            if (rules.has(RuleChange.CALL_ENDS_CHAIN) && run.size() > firstCall && chance(15)) {
                run.add(firstCall,
                    Command.of(Operation.REVERSE).id(++ownIds).reference(Id128.of(++ownIds)).flags(TransferFlags.LINKED).build());
            }
            if (confirms && rules.has(RuleChange.CONFIRMATIONS) && chance(30)) {
                run.addAll(chance(70) ? 0 : run.size(), confirmations());
            }
            isDry = hasOrders && chance(isDry ? 60 : 6);
            if (isDry && hasCalls && chance(50)) {
                IntStream.range(0, run.size()).forEach(index -> flag(run, index, TransferFlags.DRY_RUN));
            } else if (isDry) {
                flag(run, random.nextInt(run.size()), TransferFlags.DRY_RUN);
            }
            if (chance(4)) {
                flag(run, run.size() - 1, TransferFlags.LINKED);
            }
            batch.addAll(run);
        }
        return batch;
    }

    /** Sets the rule of {@link #sales}. */
    public static Command salesRule() {
        return Command.of(Operation.SET_RULE).rule(SALES_RULE).fees(IntStream.range(0, 4)
            .mapToObj(fee -> new Fee(ACCOUNTS - fee % 2, 2, fee, 1_500, 0, 0, Rounding.ofNumber(fee), 0, List.of())).toList()).build();
    }

    /** Draws new orders with four fees each, which fill a memory quickly. Later batches name them like any others. */
    public synchronized List<Command> sales(final int count) {
        return Stream.generate(this::sale).limit(count).toList();
    }

    /** Draws a new rule, and a new authorization that has it. */
    public synchronized List<Command> authorization() {
        hasCalls = true;
        return List.of(Command.of(Operation.SET_RULE).rule(RULES.get(0)).fees(fees()).build(),
            calls.authorization("ORDER-" + ++orders).rule(RULES.get(0)).build());
    }

    /** Draws a call on that order, or a command on one of its captures. So one order gets into states that a batch seldom reaches. */
    public synchronized Command step(final RulesVersion rules, final List<Id128> captures) {
        if (captures.isEmpty() || chance(75)) {
            return chance(5) ? other() : calls.stepOf("ORDER-" + orders, rules);
        }
        final Id128 capture = recent(captures);
        if (chance(25)) {
            return Command.of(Operation.REVERSE).id(++ownIds).reference(capture).build();
        }
        final CommandBuilder refund = Command.of(Operation.REFUND).reference(chance(85) ? capture : LegIds.leg(capture, 2));
        return (chance(25) ? refund.merchantReference("ORDER-" + orders + "/1") : refund.id(++ownIds))
            .amount(chance(70) ? CommandFrame.ALL : amount(500)).flags(chance(75) ? TransferFlags.PROPORTIONAL : 0).build();
    }

    private Command sale() {
        final String number = "ORDER-" + ++orders;
        final long payee = 2L + random.nextInt(4);
        if (calls == null || random.nextBoolean()) {
            return leg(Operation.PAY, 0).debitAccountId(1).creditAccountId(payee).rule(SALES_RULE).merchantReference(number).build();
        }
        final OrderCall call = OrderCall.pay(number, 1, payee, 1 + random.nextInt(1_000)).rule(SALES_RULE);
        return (random.nextBoolean() ? call.scope("sales") : call).build();
    }

    /** Learns which payments were made, so that most later commands find their payment. */
    public synchronized void onResults(final List<Result> results) {
        Id128 payment = Id128.ZERO;
        int leg = 1;
        for (final Result result : results) {
            leg = result.id().equals(LegIds.leg(payment, leg + 1)) ? leg + 1 : 1;
            payment = leg == 1 ? result.id() : payment;
            final Operation operation = result.operation();
            if (leg == 1 && result.code() == ResultCode.OK && !result.details().dryRun()
                && (Payment.isLeg(operation) || operation == Operation.PAY || operation == Operation.CAPTURE)) {
                (operation == Operation.HOLD ? holds : payments).add(payment);
                made.add(payment);
            } else if (result.order() != null && result.code() == ResultCode.OK && !result.details().dryRun() && !operation.isRead()) {
                final boolean isHeld = operation == Operation.PAY_ORDER && result.order().state() == OrderState.AUTHORIZED;
                if (!result.id().equals(Id128.ZERO) && chance(30)) {
                    (isHeld ? holds : payments).add(result.id());
                    made.add(result.id());
                }
            }
        }
    }

    private List<Command> run() {
        final int kind = random.nextInt(100);
        if (kind < 38) {
            return payment();
        }
        if (kind < 40) {
            final Id128 payment = recent(payments);
            return List.of(Command.of(Operation.REVERSE).id(++ownIds).reference(payment).flags(TransferFlags.LINKED).build(),
                Command.of(Operation.REVERSE).id(++ownIds).reference(legId(payment, 2)).build());
        }
        return List.of(kind < 50 ? keyed(Operation.REVERSE, target(chance(30) ? holds : payments)).build()
            : kind < 64 ? refund() : kind < 74 ? onHold()
            : kind < 80 ? Command.of(Operation.LOOKUP_TRANSFER).id(target(chance(30) ? others : payments)).build() : other());
    }

    /** Draws a new number, or one that was drawn before. */
    String number() {
        orders += chance(hasCalls ? 65 : 45) ? 1 : 0;
        return "ORDER-" + (chance(90) ? Math.max(1, orders - random.nextInt(4) / 3) : 1 + random.nextInt(orders));
    }

    /** Draws an amount, mostly below a bound. No order of a wild stream overflows by itself, but several do. */
    long amount(final int bound) {
        return isWild && chance(3) ? Long.MAX_VALUE / 5 - random.nextInt(bound) : random.nextInt(chance(10) ? 5 : bound);
    }

    /** Draws a confirmation, or a chain in which an account gains, is confirmed and pays. Its last command can be linked to the next. */
    private List<Command> confirmations() {
        final long account = 2L + random.nextInt(chance(80) ? 3 : ACCOUNTS - 1);
        final List<Command> chain = new ArrayList<>();
        for (int left = chance(50) ? 1 : 2 + random.nextInt(3); left > 0; left--) {
            final int kind = random.nextInt(chain.isEmpty() ? 7 : 10);
            final boolean pays = kind > 6;
            chain.add(Command
                .of(kind == 0 ? Operation.UNCONFIRM : kind < 5 ? Operation.CONFIRM : kind < 9 ? Operation.TRANSFER : Operation.HOLD)
                .id(ownId()).debitAccountId(pays ? account : 1).creditAccountId(pays ? 1 : account).amount(amount(kind == 0 ? 500 : 8_000))
                .ledger(LEDGER).code(1).timeoutS(kind / 9)
                .flags((left > 1 || chance(15) ? TransferFlags.LINKED : 0) | (pays && chance(30) ? TransferFlags.BALANCING_DEBIT : 0))
                .build());
        }
        others.add(chain.getFirst().id());
        sent.add(List.copyOf(chain));
        return chain;
    }

    private List<Command> payment() {
        final boolean isOwn = chance(20);
        final String order = number();
        final int attempt = attempt();
        final int form = random.nextInt(hasOrders ? 4 : 2);
        final String name = form == 0 ? "transfer" : ReferenceIds.ENTRY;
        final Id128 id = isOwn ? ownId() : ReferenceIds.id(name, order, attempt);
        final Id128 previous = attempt == 1 ? Id128.ZERO : isOwn ? recent(tried) : ReferenceIds.id(name, order, attempt - 1);
        final boolean mayBeNamedEarly = isWild || isOwn || attempt == 1;
        if (chance(20) && mayBeNamedEarly) {
            payments.add(id);
        }
        if (hasCalls && isOwn && form < 2) {
            made.add(id);
        }
        tried.add(id);
        if (form != 1) {
            return List.of(leg(form == 0 ? Operation.TRANSFER : Operation.PAY, 0).id(id).reference(previous)
                .rule(form == 0 ? "" : rule()).merchantReference(isOwn ? "" : order).build());
        }
        final boolean isHeld = chance(40);
        if (isHeld && chance(10) && mayBeNamedEarly) {
            holds.add(id);
        }
        final List<Command> legs = new ArrayList<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            legs.add(leg(isHeld == chance(90) ? Operation.HOLD : Operation.TRANSFER, legs.size()).reference(previous).build());
        }
        return new Payment(id, legs, isOwn ? "" : order).commands();
    }

    CommandBuilder leg(final Operation operation, final int before) {
        final long debit = chance(55) ? 1 : before == 0 ? 2 + random.nextInt(2) : account();
        return Command.of(operation).debitAccountId(debit)
            .creditAccountId(chance(1) ? ACCOUNTS + 1 : debit + 1 + random.nextInt(4) % (8 - debit))
            .amount(before == 0 ? random.nextInt(10_000) : random.nextInt(200)).ledger(LEDGER).code(1).userData32(random.nextInt(2))
            .flags(chance(3) ? TransferFlags.BALANCING_DEBIT : 0).timeoutS(operation == Operation.HOLD ? random.nextInt(3) : 0);
    }

    private Command refund() {
        return keyed(Operation.REFUND, target(payments)).amount(chance(35) ? CommandFrame.ALL : random.nextInt(3_000))
            .flags(hasOrders && chance(70) ? TransferFlags.PROPORTIONAL : 0).build();
    }

    private Command onHold() {
        final Operation operation = chance(65) ? Operation.CAPTURE : chance(70) ? Operation.RELEASE : Operation.INCREMENT;
        final CommandBuilder builder = operation == Operation.CAPTURE && chance(15) ? asPayment() : keyed(operation, target(holds));
        if (operation == Operation.INCREMENT) {
            return builder.amount(random.nextInt(100)).build();
        }
        if (hasOrders && chance(50)) {
            builder.flags(TransferFlags.WHOLE);
        } else if (operation == Operation.CAPTURE) {
            builder.amount(chance(30) ? CommandFrame.ALL : random.nextInt(3_000)).flags(chance(50) ? TransferFlags.NOT_FINAL : 0)
                .rule(hasOrders && chance(70) ? rule() : "");
        } else {
            builder.amount(CommandFrame.ALL);
        }
        return builder.build();
    }

    /** Capture with the id of a payment. */
    private CommandBuilder asPayment() {
        final String order = "ORDER-" + (orders + random.nextInt(2));
        final String name = chance(50) ? "transfer" : ReferenceIds.ENTRY;
        final int attempt = attempt();
        return Command.of(Operation.CAPTURE).reference(target(holds)).id(ReferenceIds.id(name, order, attempt)).merchantReference(order)
            .previousId(hasOrders && attempt > 1 ? ReferenceIds.id(name, order, attempt - 1) : Id128.ZERO);
    }

    /** Command on another one, with a derived id or its own. */
    private CommandBuilder keyed(final Operation operation, final Id128 target) {
        final CommandBuilder builder = Command.of(operation).reference(target);
        if (chance(30)) {
            builder.merchantReference("PART-" + orders / 2).attempt(attempt());
        } else {
            builder.id(ownId()).previousId(hasOrders && chance(10) ? recent(others) : Id128.ZERO);
        }
        others.add(builder.build().id());
        return builder;
    }

    private Command other() {
        final int kind = random.nextInt(hasCalls ? 16 : hasOrders ? 14 : 10);
        return switch (kind) {
            case 0 -> Command.of(Operation.FREEZE).id(2 + random.nextInt(ACCOUNTS - 1))
                .flags(AccountFlags.DEBIT_FROZEN << random.nextInt(2)).build();
            case 1, 2, 3, 4, 5 ->
                Command.of(Operation.UNFREEZE).id(account()).flags(AccountFlags.DEBIT_FROZEN | AccountFlags.CREDIT_FROZEN).build();
            case 6 -> Command.of(Operation.SET_VELOCITY).id(account()).maxDebitAmount(chance(80) ? 0 : random.nextInt(20_000)).build();
            case 7 -> Command.of(Operation.ACCOUNT_BALANCES).id(account()).flags(PageFlags.DEBITS | PageFlags.CREDITS | PageFlags.REVERSED)
                .rowLimit(20).build();
            case 8, 9 -> leg(Operation.TRANSFER, 0).id(ownId()).debitAccountId(1).creditAccountId(2 + random.nextInt(2)).build();
            case 10 -> Command.of(Operation.LOOKUP_RULE).rule(rule()).ruleVersion(random.nextInt(3)).build();
            case 14, 15 -> isWild && chance(10)
                ? leg(Operation.HOLD, 0).id(ownId()).flags(TransferFlags.CLOSING_CREDIT).timeoutS(1).build()
                : leg(Operation.TRANSFER, 0).id(ownId()).debitAccountId(ACCOUNTS - random.nextInt(3)).creditAccountId(1)
                    .amount(Integer.MAX_VALUE).flags(TransferFlags.BALANCING_DEBIT).build();
            default -> Command.of(Operation.SET_RULE).rule(RULES.get(random.nextInt(2))).fees(fees()).build();
        };
    }

    private List<Fee> fees() {
        final List<Fee> fees = new ArrayList<>();
        for (int count = random.nextInt(4); count > 0; count--) {
            final long min = chance(70) ? 0 : random.nextInt(100);
            final List<FeeBand> bands = IntStream.range(0, chance(70) ? 0 : 2)
                .mapToObj(band -> new FeeBand(1 + band * 4_000L + random.nextInt(4_000), random.nextInt(3), rate(), 0, chance(50) ? 0 : 40))
                .toList();
            final int of = chance(60) ? 0 : fees.size();
            fees.add(new Fee(chance(2) ? ACCOUNTS + 1 : ACCOUNTS - fees.size() % 2, 2, chance(50) ? 0 : random.nextInt(30), rate(), min,
                chance(70) ? 0 : min + 20, Rounding.ofNumber(random.nextInt(4)), of, bands, hasCalls && of == 0 && chance(25),
                hasCalls && chance(20),
                hasCalls && chance(40) ? List.of(1, 2, ACCOUNTS - 1 + fees.size() % 2).get(random.nextInt(3)) : 0));
        }
        return fees;
    }

    private int rate() {
        return chance(30) ? 250_000 * random.nextInt(5) : random.nextInt(30_000);
    }

    String rule() {
        return chance(1) ? "missing" : RULES.get(random.nextInt(2));
    }

    private int attempt() {
        return chance(70) ? 1 : chance(97) || !hasOrders ? 2 + random.nextInt(2) : 16 + random.nextInt(2);
    }

    /** A number, or a UUIDv7 whose time rises. */
    Id128 ownId() {
        return chance(50) ? Id128.of(++ownIds) : new Id128(++ownIds << 16 | 0x7000, Long.MIN_VALUE | ownIds);
    }

    private Id128 target(final List<Id128> ids) {
        return legId(recent(ids), chance(90) ? 1 : 2);
    }

    private Id128 legId(final Id128 payment, final int leg) {
        return isWild || made.contains(payment) ? LegIds.leg(payment, leg) : payment;
    }

    <T> T recent(final List<T> all) {
        return all.get(all.size() - 1 - random.nextInt(chance(75) ? Math.min(8, all.size()) : all.size()));
    }

    private long account() {
        return 1L + random.nextInt(ACCOUNTS);
    }

    boolean chance(final int percent) {
        return random.nextInt(100) < percent;
    }

    private static void flag(final List<Command> run, final int index, final int flag) {
        run.set(index, run.get(index).toBuilder().flags(run.get(index).flags() | flag).build());
    }
}
