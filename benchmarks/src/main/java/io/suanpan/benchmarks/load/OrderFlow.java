package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.CommandBatch;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongArrayQueue;

/**
 * Calls on orders in the shares of a {@link Mix}. Each call is one frame, which a target reads as an {@link LoadOrder}. Thread-safe.
 *
 * <p>An order follows from its serial number, so the flow needs one bit for each payment, and can name any of the last billion. It names
 * only orders that were answered, and each at most once. So requests may overtake each other, each call has one right answer, and no
 * earlier call has brought an old order back into memory. A call that finds no such order gives its place to the order that it lacks.
 */
public final class OrderFlow implements Workload {
    private static final int LEAST_AMOUNT = 100;
    private static final int AMOUNTS = 100_000;
    private static final int SAMPLES = 256;
    /** Serial numbers that the flow can name. */
    private static final int REACH = 1 << 30;
    private static final int DRAWS = 64;
    /** Range of the serial numbers that count as recent. Those of a large node have left the processor's caches. */
    private static final int LEAST_RECENT = 1_024;
    private static final int MOST_RECENT = 100_000;
    private static final int MEMORY_A_RECENT_LEG = 10;
    /** Authorizations that stay open before the oldest one ends. */
    private static final int MOST_WAITING = 8_000;
    private static final int MEMORY_A_WAITING = 500;
    private static final int MARKS_IN_MEMORY = 64;

    private final long seed;
    private final int legs;
    private final int retained;
    private final boolean hasOneHold;
    private final int recent;
    private final int waiting;
    private final Ids ids;
    private final SplitMix random;
    private final SplitMix terms = new SplitMix(0);
    private final Market market;
    private final Books books;
    /** Payments that were answered, and that no later call has named. */
    private final BitSet untouched = new BitSet();
    private final LongArrayQueue authorized = new LongArrayQueue();
    /** Each time that ids contain, and the first serial number that has it. */
    private final LongArrayList times = new LongArrayList();
    private final LongArrayList firstSerials = new LongArrayList();
    private final Deque<Mark> marks = new ArrayDeque<>();
    private final long[] sent = new long[CallKind.values().length];
    private final List<LoadOrder> samples = new ArrayList<>();
    private CallKind[] deck;
    private int card;
    private long callsLeft;
    private long lastSerial;
    private long lastAnswered;
    private long lastOld;

    /** Postings that the calls up to a serial number have made. */
    private record Mark(long serial, long postings) {}

    /**
     * Creates a flow that sends nothing before {@link #use}.
     *
     * @param retained   records in the ledger's memory
     * @param hasOneHold whether the ledger has room for only one hold. It must then apply the calls in their order
     */
    public OrderFlow(final Population population, final IdKind kind, final long seed, final int legs, final int retained,
        final boolean hasOneHold) {
        this.seed = seed;
        this.legs = legs;
        this.retained = retained;
        this.hasOneHold = hasOneHold;
        this.recent = Math.clamp(retained / legs / MEMORY_A_RECENT_LEG, LEAST_RECENT, MOST_RECENT);
        this.waiting = hasOneHold ? 0 : Math.min(MOST_WAITING, retained / MEMORY_A_WAITING);
        this.ids = new Ids(kind, seed);
        this.random = new SplitMix(~seed);
        this.market = new Market(population.accounts(), terms);
        this.books = new Books(legs);
    }

    /** Sends a mix from now on, without an end. */
    public OrderFlow use(final Mix mix) {
        return use(mix, Long.MAX_VALUE);
    }

    /** Sends a mix from now on, and ends after a number of calls. */
    public synchronized OrderFlow use(final Mix mix, final long calls) {
        deck = mix.deck();
        card = 0;
        callsLeft = calls;
        return this;
    }

    /** Sends the new orders that a number of calls of one kind will need, and then ends. */
    public synchronized OrderFlow prepare(final CallKind kind, final int calls) {
        if (kind.endsHold()) {
            return use(Mix.of(CallKind.AUTHORIZE), Math.max(0, waiting + calls - authorized.size()));
        }
        return use(Mix.of(CallKind.PAY), kind.followsPayment() ? 2L * calls : 0);
    }

    @Override
    public synchronized int fill(final CommandBatch batch, final Flight flight, final int count) {
        final int filled = (int) Math.min(count, callsLeft);
        callsLeft -= filled;
        readClock();
        age();
        flight.clear();
        for (int i = 0; i < filled; i++) {
            send(deal(), batch, flight);
        }
        return filled;
    }

    @Override
    public synchronized void onReturn(final Flight flight) {
        for (int call = 0; call < flight.calls(); call++) {
            lastAnswered = Math.max(lastAnswered, flight.serial(call));
            if (flight.kind(call) == CallKind.PAY) {
                untouched.set(bit(flight.serial(call)));
            } else if (flight.kind(call) == CallKind.AUTHORIZE && !hasOneHold) {
                authorized.addLong(flight.serial(call));
            }
        }
    }

    /** Calls of some kinds that were sent. */
    public synchronized long sent(final Predicate<CallKind> kinds) {
        return Stream.of(CallKind.values()).filter(kinds).mapToLong(kind -> sent[kind.ordinal()]).sum();
    }

    /** New orders that were sent, without those that must be declined. */
    public long orders() {
        return sent(CallKind::isNewOrder);
    }

    /** Books of all calls. Read them while no driver runs. */
    public Books books() {
        return books;
    }

    /** Random payments from the whole run. Read them while no driver runs. */
    public List<LoadOrder> samples() {
        return samples;
    }

    private void readClock() {
        final long time = ids.time();
        if (times.isEmpty() || times.getLong(times.size() - 1) != time) {
            times.addLong(time);
            firstSerials.addLong(lastSerial + 1);
        }
    }

    /** An order is old when later calls have made as many postings as the memory has records. */
    private void age() {
        if (marks.isEmpty() || books.postings() - marks.getLast().postings > retained / MARKS_IN_MEMORY) {
            marks.add(new Mark(lastSerial, books.postings()));
        }
        while (!marks.isEmpty() && books.postings() - marks.getFirst().postings >= retained) {
            lastOld = marks.remove().serial;
        }
    }

    /** Draws one of the cards that this pass through the deck has not dealt yet. */
    private CallKind deal() {
        final int drawn = card + random.below(deck.length - card);
        final CallKind kind = deck[drawn];
        deck[drawn] = deck[card];
        deck[card] = kind;
        card = card + 1 == deck.length ? 0 : card + 1;
        return kind;
    }

    private void send(final CallKind wanted, final CommandBatch batch, final Flight flight) {
        final CallKind kind = wanted == CallKind.AUTHORIZE && hasOneHold && !authorized.isEmpty() ? CallKind.CAPTURE : wanted;
        final long serial = subject(kind);
        if (serial == 0) {
            send(kind.endsHold() ? CallKind.AUTHORIZE : CallKind.PAY, batch, flight);
            return;
        }
        final LoadOrder call = call(kind, serial);
        call.addTo(batch);
        flight.add(kind, serial, books.add(call), legs);
        sent[kind.ordinal()]++;
        if (kind == CallKind.PAY) {
            sample(call);
        } else if (kind == CallKind.AUTHORIZE && hasOneHold) {
            authorized.addLong(serial);
        }
    }

    /** Chooses the serial number of the order that a call concerns; 0 = there is no such order yet. */
    private long subject(final CallKind kind) {
        return switch (kind) {
            case PAY, AUTHORIZE, CART, DECLINE -> nextSerial();
            case CAPTURE, CANCEL -> authorized.size() > waiting ? authorized.pollLong() : 0;
            case REPEAT, REFUND -> takePayment(lastAnswered - recent, lastAnswered);
            case REPEAT_OLD, REFUND_OLD, READ_OLD -> takePayment(0, lastOld);
        };
    }

    private long nextSerial() {
        lastSerial++;
        if (lastSerial >= REACH) {
            untouched.clear(bit(lastSerial));
        }
        return lastSerial;
    }

    /** Takes a random payment after one serial number, and up to another; 0 = none was found. */
    private long takePayment(final long after, final long last) {
        final long range = last - Math.max(after, Math.max(0, lastSerial - REACH));
        for (int draw = 0; draw < DRAWS && range > 0; draw++) {
            final long serial = last - random.below((int) range);
            if (untouched.get(bit(serial))) {
                untouched.clear(bit(serial));
                return serial;
            }
        }
        return 0;
    }

    private LoadOrder call(final CallKind kind, final long serial) {
        terms.restart(SplitMix.mix(seed) + serial);
        final int customer = kind == CallKind.DECLINE ? market.pennilessCustomer() : market.customer();
        final int merchant = kind == CallKind.CART ? market.firstSeller() : market.merchant();
        final int amount = LEAST_AMOUNT + terms.below(AMOUNTS);
        if (kind.isRefund() || kind == CallKind.CAPTURE) {
            return new LoadOrder(kind, id(nextSerial()), id(serial), customer, merchant, amount);
        }
        return new LoadOrder(kind, id(serial), null, customer, merchant,
            kind == CallKind.CART ? amount - amount % LoadOrder.SELLERS : amount);
    }

    /** Gives a serial number the same id at each call, by the last time that began at it or before it. */
    private UUID id(final long serial) {
        int high = times.size() - 1;
        int low = firstSerials.getLong(high) <= serial ? high : 0;
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (firstSerials.getLong(middle) <= serial) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return new UUID(ids.hi(serial, times.getLong(low)), ids.lo(serial));
    }

    /** Gives each payment of the run the same chance to be a sample. */
    private void sample(final LoadOrder payment) {
        final long place = (random.next() >>> 1) % sent[CallKind.PAY.ordinal()];
        if (samples.size() < SAMPLES) {
            samples.add(payment);
        } else if (place < SAMPLES) {
            samples.set((int) place, payment);
        }
    }

    private static int bit(final long serial) {
        return (int) (serial % REACH);
    }
}
