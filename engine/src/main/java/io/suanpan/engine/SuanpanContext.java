package io.suanpan.engine;

import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.host.SteadyClock;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.DigestTrail;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.ring.ThreadingMode;
import io.suanpan.engine.settings.Context;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.IdleStrategy;

/**
 * Settings of an engine. Set them, then pass the context to {@link Suanpan#open}, which concludes it; later changes
 * have no effect.
 */
public final class SuanpanContext extends Context<SuanpanContext> {
    Consumer<String> warnings = text -> System.getLogger(Suanpan.class.getName()).log(System.Logger.Level.WARNING, text);
    Function<LedgerRecovery, Ledger> recovery = LedgerRecovery::run;
    private LedgerContext ledger = new LedgerContext();
    private CommandLog commandLog;
    private RecordHistory history;
    private int ringCommands = 32_768;
    private int entryCommands = 4_096;
    private long entryIntervalNs;
    private ThreadingMode threadingMode = ThreadingMode.SHARED;
    private Supplier<IdleStrategy> idleStrategy;
    private EpochNanoClock clock;
    private int maxDaysAhead;
    private long claimTimeoutNs = TimeUnit.MILLISECONDS.toNanos(1);
    private int[] cores = {};
    private IntConsumer pinning = core -> {};
    private Consumer<Throwable> faultHandler = fault -> {};
    private Consumer<Ledger> state = ledger -> {};
    private Consumer<Ledger> onDrained = ledger -> {};

    /** Sets the capacity of the ledger, and its rules for remembering ids. */
    public SuanpanContext ledger(final LedgerContext value) {
        ledger = value;
        return this;
    }

    public LedgerContext ledger() {
        return ledger;
    }

    /**
     * Sets the durable log. The engine replays it, appends to it and closes it.
     *
     * @param value null = durability {@code memory}: all data is lost when the process ends
     */
    public SuanpanContext commandLog(final CommandLog value) {
        commandLog = value;
        return this;
    }

    public CommandLog commandLog() {
        return commandLog;
    }

    /**
     * Sets the history, so that the ledger forgets nothing. The engine closes it.
     *
     * @param value history of this ledger; it needs {@link LedgerContext#remembersAll}. Null = none
     */
    public SuanpanContext history(final RecordHistory value) {
        history = value;
        return this;
    }

    public RecordHistory history() {
        return history;
    }

    /**
     * Sets the size of the ring.
     *
     * @param value number of commands, a power of two. At least 16,384, because two of the largest batches must fit; at
     *              most {@link DigestTrail#LARGEST_RING}
     */
    public SuanpanContext ringCommands(final int value) {
        if (Integer.bitCount(value) != 1 || value < 16_384 || value > DigestTrail.LARGEST_RING) {
            throw new IllegalArgumentException(
                "ring_commands: must be a power of two from 16384 to " + DigestTrail.LARGEST_RING + ", is " + value);
        }
        ringCommands = value;
        return this;
    }

    public int ringCommands() {
        return ringCommands;
    }

    /**
     * Sets how many waiting commands may be combined into one journal entry. A larger single batch is still one entry.
     *
     * @param value number of commands, 1 to 8,190
     */
    public SuanpanContext entryCommands(final int value) {
        if (value < 1 || value > 8_190) {
            throw new IllegalArgumentException("entry_commands: must be 1 to 8190, is " + value);
        }
        entryCommands = value;
        return this;
    }

    public int entryCommands() {
        return entryCommands;
    }

    /**
     * Sets the shortest time between two journal entries. It limits the forced writes; commands wait up to this time longer.
     *
     * @param value nanoseconds, at most 10 ms; 0 (the default) = an entry begins as soon as a command waits
     */
    public SuanpanContext entryIntervalNs(final long value) {
        if (value < 0 || value > TimeUnit.MILLISECONDS.toNanos(10)) {
            throw new IllegalArgumentException("entry_interval: must be 0 to 10 ms");
        }
        entryIntervalNs = value;
        return this;
    }

    public long entryIntervalNs() {
        return entryIntervalNs;
    }

    /**
     * Sets the distribution of the ring's stages over threads.
     *
     * @param value threading mode
     */
    public SuanpanContext threadingMode(final ThreadingMode value) {
        threadingMode = value;
        return this;
    }

    public ThreadingMode threadingMode() {
        return threadingMode;
    }

    /**
     * Sets the idle strategy of the stages.
     *
     * @param value creates one strategy for each stage thread; null, the default, = spin shortly, then sleep until
     *              there is work
     */
    public SuanpanContext idleStrategy(final Supplier<IdleStrategy> value) {
        idleStrategy = value;
        return this;
    }

    public Supplier<IdleStrategy> idleStrategy() {
        return idleStrategy;
    }

    /**
     * Sets the clock that stamps commands.
     *
     * @param value nanoseconds since 1970. The first stage's thread and readers of the status call it. null, the
     *              default, = a {@link SteadyClock} that continues from the last command
     */
    public SuanpanContext clock(final EpochNanoClock value) {
        clock = value;
        return this;
    }

    public EpochNanoClock clock() {
        return clock;
    }

    /**
     * Sets how far the date of a day-cut may be ahead of the clock, unless it has {@code PageFlags.FAR_AHEAD}.
     *
     * @param value 1 to 21 days. The default is 3; with a {@link #clock} of your own there is no bound by default
     */
    public SuanpanContext maxDaysAhead(final int value) {
        if (value < 1 || value > DayCuts.MOST_DAYS_AHEAD) {
            throw new IllegalArgumentException("max_days_ahead: must be 1 to " + DayCuts.MOST_DAYS_AHEAD + ", is " + value
                + ". Give a day-cut that is further ahead the flag far_ahead");
        }
        maxDaysAhead = value;
        return this;
    }

    /** Bound of day-cuts in days; 0 = none. */
    public int maxDaysAhead() {
        return maxDaysAhead == 0 && clock == null ? DayCuts.DAYS_AHEAD : maxDaysAhead;
    }

    /**
     * Sets how long a submitting thread waits for room in the ring before the batch is refused.
     *
     * @param value nanoseconds; 0 = refuse at once
     */
    public SuanpanContext claimTimeoutNs(final long value) {
        claimTimeoutNs = value;
        return this;
    }

    public long claimTimeoutNs() {
        return claimTimeoutNs;
    }

    /**
     * Pins the stage threads to cores, in stage order. Java has no function for this, so the caller must provide one.
     *
     * @param pin   pins the calling thread to the core with the given number
     * @param value core numbers; none = no pinning
     */
    public SuanpanContext cores(final IntConsumer pin, final int... value) {
        pinning = pin;
        cores = value.clone();
        return this;
    }

    /** Function that pins the calling thread to the core with a given number. */
    public IntConsumer pinning() {
        return pinning;
    }

    public int[] cores() {
        return cores.clone();
    }

    /**
     * Sets the receiver of the fault that stopped the engine.
     *
     * @param value called once, on the failed stage's thread, which may wait there
     */
    public SuanpanContext faultHandler(final Consumer<Throwable> value) {
        faultHandler = value;
        return this;
    }

    public Consumer<Throwable> faultHandler() {
        return faultHandler;
    }

    /**
     * Sets the function that loads a state, for example a snapshot, into the new ledger before the log is replayed.
     *
     * @param value called once, on the opening thread; {@link Suanpan#open} passes its exceptions on
     */
    public SuanpanContext state(final Consumer<Ledger> value) {
        state = value;
        return this;
    }

    public Consumer<Ledger> state() {
        return state;
    }

    /**
     * Sets the receiver of the ledger's final state. It is called at a close, when all commands are answered and before
     * the log closes. It is not called after a fault.
     *
     * @param value called once, on the closing thread
     */
    public SuanpanContext onDrained(final Consumer<Ledger> value) {
        onDrained = value;
        return this;
    }

    public Consumer<Ledger> onDrained() {
        return onDrained;
    }

    /** Sets the function that makes the ledger from the state and the log. */
    public SuanpanContext recovery(final Function<LedgerRecovery, Ledger> value) {
        recovery = value;
        return this;
    }

    /** Sets the receiver of warnings at the start. By default they go to the {@link System.Logger}. */
    public SuanpanContext warnings(final Consumer<String> value) {
        warnings = value;
        return this;
    }

    @Override
    protected SuanpanContext complete() {
        ledger = ledger.conclude();
        return this;
    }
}
