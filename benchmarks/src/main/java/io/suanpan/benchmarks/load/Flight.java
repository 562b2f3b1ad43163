package io.suanpan.benchmarks.load;

import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.ring.ResultHandler;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Batch of a session in flight, reused for the next batch. Its driver writes it until the batch is submitted; the
 * egress thread reads it until it returns it through the queue of returns.
 */
public final class Flight implements ResultHandler {
    private static final int OK = ResultCode.OK.number();

    private final AnswerListener answers;
    private final Queue<Flight> returns;
    private final long[] memo;
    private final byte[] expected;
    private final Schedule schedule;
    private int held;
    private int orders;
    private long firstIntendedNs;
    private long startNs;
    private long heldLo;
    private long heldHi;

    Flight(
        final AnswerListener answers, final Queue<Flight> returns, final int memoWords, final int expectations, final Schedule schedule) {
        this.schedule = schedule;
        this.answers = answers;
        this.returns = returns;
        this.memo = new long[memoWords];
        this.expected = new byte[expectations];
    }

    /** Creates a flight that remembers commands but no holds, for callers who do not need the answers. */
    public static Flight none() {
        return new Flight(null, new ArrayDeque<>(), 0, 0, null);
    }

    /** Creates a flight for a caller who reads the answers itself, before it fills the next batch of at most a number of commands. */
    public static Flight of(final Workload workload, final int count) {
        return new Flight(null, new ArrayDeque<>(), workload.memoWords(count), workload.expectations(count), null);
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
     * Expected result of a command.
     *
     * @param index index of the command in the batch
     * @return number of the result code
     */
    public int expected(final int index) {
        return expected.length == 0 ? OK : expected[index] & 0xFF;
    }

    /** New orders of the batch that must be paid; 0 in other scenarios. */
    public int orders() {
        return orders;
    }

    void orders(final int count) {
        orders = count;
    }

    void expect(final int index, final ResultCode code) {
        expected[index] = (byte) code.number();
    }

    void schedule(final long nowNs) {
        firstIntendedNs = nowNs;
    }

    void schedule(final long loadStartNs, final Schedule first) {
        startNs = loadStartNs;
        schedule.moveTo(first);
        firstIntendedNs = loadStartNs + first.dueNs();
    }

    int held() {
        return held;
    }

    void hold(final long idLo, final long idHi) {
        memo[2 * held] = idLo;
        memo[2 * held + 1] = idHi;
        held++;
    }

    void takeHeld() {
        held--;
        heldLo = memo[2 * held];
        heldHi = memo[2 * held + 1];
    }

    long heldLo() {
        return heldLo;
    }

    long heldHi() {
        return heldHi;
    }
}
