package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.sbe.OrderResultDecoder;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Batch of a session in flight, reused for the next batch. Its driver writes it until the batch is submitted; the
 * egress thread reads it until it returns it through the queue of returns.
 */
public final class Flight implements ResultHandler {
    private final AnswerListener answers;
    private final Queue<Flight> returns;
    private final Schedule schedule;
    private final CallKind[] kinds;
    private final long[] serials;
    private final long[] figures;
    private int calls;
    private int orders;
    private int postings;
    private long firstIntendedNs;
    private long startNs;

    Flight(final AnswerListener answers, final Queue<Flight> returns, final int room, final Schedule schedule) {
        this.schedule = schedule;
        this.answers = answers;
        this.returns = returns;
        this.kinds = new CallKind[room];
        this.serials = new long[room];
        this.figures = new long[room];
    }

    /** Creates a flight for commands that are no calls on orders, and whose sender reads the answers itself. */
    public static Flight none() {
        return of(0);
    }

    /** Creates a flight with room for some calls, for a sender who reads the answers itself. */
    public static Flight of(final int room) {
        return new Flight(null, new ArrayDeque<>(), room, null);
    }

    @Override
    public void onResults(final ResultBatch results) {
        answers.onAnswer(this, results);
        returns.offer(this);
    }

    @Override
    public void onUnknown(final Throwable cause) {
        answers.onUnknown(this, cause);
        returns.offer(this);
    }

    /**
     * Scheduled time of the batch's first command.
     *
     * @return time of {@link System#nanoTime()}; in a closed loop, the time when it was sent
     */
    public long firstIntendedNs() {
        return firstIntendedNs;
    }

    /** Whether each command has a time of its own; false in a closed loop, in which all are sent at once. */
    public boolean hasSchedule() {
        return schedule != null;
    }

    /** Returns the scheduled time of the batch's next command. Call it once for each command, if {@link #hasSchedule()}. */
    public long nextIntendedNs() {
        final long intendedNs = startNs + schedule.dueNs();
        schedule.advance();
        return intendedNs;
    }

    /**
     * Compares an answer with the only right one: its result, and the order's figures if it has them. Other commands must answer ok.
     *
     * @param call  index of the command in the batch
     * @param index index of its answer
     * @return description of the fault; null = the answer is right
     */
    public String fault(final int call, final ResultBatch results, final int index) {
        final ResultCode expected = call < calls ? kinds[call].result() : ResultCode.OK;
        if (results.resultCode(index) != expected.number()) {
            return ResultCode.ofNumber(results.resultCode(index)).text() + " instead of " + expected.text()
                + (call < calls ? " to " + kinds[call].text() : "");
        }
        if (call >= calls || !results.isOrder(index)) {
            return null;
        }
        final OrderResultDecoder order = results.order(index);
        return Books.figures(order.reserved(), order.captured(), order.fee(), order.refunded()) == figures[call] ? null
            : "wrong figures to " + kinds[call].text() + ": reserved " + order.reserved() + ", captured " + order.captured() + ", fee "
                + order.fee() + ", refunded " + order.refunded();
    }

    /** New orders of the batch that must be accepted. */
    public int orders() {
        return orders;
    }

    /** Postings that the batch must make. */
    public int postings() {
        return postings;
    }

    void clear() {
        calls = 0;
        orders = 0;
        postings = 0;
    }

    /** Notes the next call, with the serial number of its order, and the {@link Books#figures} of its answer. */
    void add(final CallKind kind, final long serial, final long expected, final int legs) {
        kinds[calls] = kind;
        serials[calls] = serial;
        figures[calls++] = expected;
        orders += kind.isNewOrder() ? 1 : 0;
        postings += kind.postings(legs);
    }

    int calls() {
        return calls;
    }

    CallKind kind(final int call) {
        return kinds[call];
    }

    long serial(final int call) {
        return serials[call];
    }

    void schedule(final long nowNs) {
        firstIntendedNs = nowNs;
    }

    void schedule(final long loadStartNs, final Schedule first) {
        startNs = loadStartNs;
        schedule.moveTo(first);
        firstIntendedNs = loadStartNs + first.dueNs();
    }
}
