package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.sbe.TransferCommandEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Scenario {@code orders}. Of 100 commands, 94 are new orders, 2 refund an order with its fees, 2 are orders of customers
 * without money, and 2 repeat an order. Each is one frame, which a target reads as an {@link Order}. Refunds and repeats
 * name only orders that were answered, so requests may overtake each other.
 *
 * <p>The flow keeps its own books of what it has sent. Owned by one driver thread; read them while no driver runs.
 */
public final class OrderFlow implements Workload {
    /** Orders that all drivers together remember, to repeat or refund them. */
    public static final int REMEMBERED = 1 << 18;

    private static final int EACH = 2;
    private static final int COMMANDS = 100;
    private static final int LEAST_AMOUNT = 100;
    private static final int AMOUNTS = 100_000;
    /** Words of an order in memory: both halves of the id, both accounts, the amount. */
    private static final int WORDS = 4;
    private static final long MERCHANT = 0xFFFF_FFFFL;
    private static final int SAMPLES = 256;

    private final Ids ids;
    private final SplitMix random;
    private final Market market;
    private final int legs;
    private final long[] answered;
    private final int mostSamples;
    private final List<Order> samples = new ArrayList<>();
    private final AtomicLong orders = new AtomicLong();
    private boolean isMixed = true;
    private long mostOrders;
    private int remembered;
    private long refunds;
    private long declines;
    private long amount;
    private long fingerprint;

    /** Creates the load of one of several drivers, by its number from 0. */
    public OrderFlow(final Population population, final IdKind kind, final long seed, final int driver, final int drivers, final int legs) {
        this.ids = new Ids(kind, seed, driver);
        this.random = new SplitMix(seed + driver);
        this.market = new Market(population.accounts(), random);
        this.legs = legs;
        this.answered = new long[REMEMBERED / drivers * WORDS];
        this.mostSamples = Math.max(1, SAMPLES / drivers);
    }

    /** Makes the flow send only new orders, and end after a number of them. */
    public OrderFlow onlyNew(final long count) {
        isMixed = false;
        mostOrders = count;
        return this;
    }

    /** Share of an account in a fingerprint of the books. The sum over all accounts changes if money is on a wrong account or side. */
    public static long fingerprint(final long account, final long debits, final long credits) {
        return debits * (SplitMix.mix(account) | 1) + credits * (SplitMix.mix(~account) | 1);
    }

    @Override
    public int memoWords(final int count) {
        return WORDS * count;
    }

    @Override
    public int expectations(final int count) {
        return count;
    }

    @Override
    public int fill(final CommandBatch batch, final Flight flight, final int count) {
        while (flight.held() > 0) {
            remember(flight);
        }
        ids.startBatch();
        final int filled = isMixed ? count : (int) Math.min(count, mostOrders - orders.getPlain());
        for (int i = 0; i < filled; i++) {
            flight.expect(i, isMixed ? any(batch, flight) : order(batch, flight));
        }
        flight.orders(flight.held() / 2);
        return filled;
    }

    private ResultCode any(final CommandBatch batch, final Flight flight) {
        final int kind = random.below(COMMANDS) / EACH;
        return kind == 0 ? decline(batch) : kind > 2 || remembered == 0 ? order(batch, flight) : kind == 1 ? repeat(batch) : refund(batch);
    }

    /** Takes an order from a flight that has come back. When the memory is full, it replaces a random one. */
    private void remember(final Flight flight) {
        final int at = WORDS * (remembered < answered.length / WORDS ? remembered++ : random.below(remembered));
        for (int word = WORDS - 2; word >= 0; word -= 2) {
            flight.takeHeld();
            answered[at + word] = flight.heldLo();
            answered[at + word + 1] = flight.heldHi();
        }
    }

    private ResultCode order(final CommandBatch batch, final Flight flight) {
        final long accounts = accounts(market.customer(), market.merchant());
        final long gross = (long) LEAST_AMOUNT + random.below(AMOUNTS);
        ids.next();
        add(batch, Operation.PAY, ids.lo(), ids.hi(), accounts, gross);
        flight.hold(ids.lo(), ids.hi());
        flight.hold(accounts, gross);
        book(accounts, gross, false);
        orders.lazySet(orders.getPlain() + 1);
        sample(batch);
        return ResultCode.OK;
    }

    private ResultCode decline(final CommandBatch batch) {
        ids.next();
        add(batch, Operation.PAY, ids.lo(), ids.hi(), accounts(market.pennilessCustomer(), market.merchant()), LEAST_AMOUNT);
        declines++;
        return ResultCode.EXCEEDS_CREDITS;
    }

    private ResultCode repeat(final CommandBatch batch) {
        final int at = WORDS * random.below(remembered);
        add(batch, Operation.PAY, answered[at], answered[at + 1], answered[at + 2], answered[at + 3]);
        return ResultCode.EXISTS;
    }

    private ResultCode refund(final CommandBatch batch) {
        final int at = WORDS * random.below(remembered);
        ids.next();
        add(batch, Operation.REFUND, ids.lo(), ids.hi(), answered[at + 2], answered[at + 3]).referenceLo(answered[at])
            .referenceHi(answered[at + 1]);
        book(answered[at + 2], answered[at + 3], true);
        refunds++;
        remembered--;
        System.arraycopy(answered, WORDS * remembered, answered, at, WORDS);
        return ResultCode.OK;
    }

    private static long accounts(final int customer, final int merchant) {
        return (long) customer << Integer.SIZE | merchant;
    }

    private static TransferCommandEncoder add(
        final CommandBatch batch, final Operation operation, final long idLo, final long idHi, final long accounts, final long gross) {
        return batch.transfer(operation).idLo(idLo).idHi(idHi).debitAccountId(accounts >>> Integer.SIZE)
            .creditAccountId(accounts & MERCHANT).amount(gross);
    }

    private void book(final long accounts, final long gross, final boolean isRefund) {
        long fees = 0;
        for (int fee = 1; fee < legs; fee++) {
            fees += Order.fee(fee, gross);
        }
        post(accounts >>> Integer.SIZE, accounts & MERCHANT, gross, isRefund);
        post(accounts & MERCHANT, Order.FEE_ACCOUNT, fees, isRefund);
    }

    private void post(final long from, final long to, final long sum, final boolean isBack) {
        amount += sum;
        fingerprint += fingerprint(isBack ? to : from, sum, 0) + fingerprint(isBack ? from : to, 0, sum);
    }

    /** Gives each order of the run the same chance to be a sample. */
    private void sample(final CommandBatch batch) {
        final long place = (random.next() >>> 1) % orders.getPlain();
        if (samples.size() < mostSamples) {
            samples.add(Order.of(batch, batch.count() - 1));
        } else if (place < mostSamples) {
            samples.set((int) place, Order.of(batch, batch.count() - 1));
        }
    }

    /** New orders that were sent, without those that must be declined. Any thread. */
    public long orders() {
        return orders.get();
    }

    /** Refunds that were sent. */
    public long refunds() {
        return refunds;
    }

    /** Orders that must be declined. */
    public long declines() {
        return declines;
    }

    /** Sum of all legs of the orders and refunds, in minor units. */
    public long amount() {
        return amount;
    }

    /** Sum of {@link #fingerprint(long, long, long)} over all postings. */
    public long fingerprint() {
        return fingerprint;
    }

    /** Random orders from the whole run. */
    public List<Order> samples() {
        return samples;
    }
}
