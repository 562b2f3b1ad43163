package io.suanpan.tcp;

import io.netty.channel.DefaultSelectStrategyFactory;
import io.netty.channel.SelectStrategy;
import io.netty.util.IntSupplier;
import io.netty.util.concurrent.FastThreadLocal;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Decides whether an event loop polls or sleeps. A lone request would wake a sleeping loop twice, which takes a quarter as
 * long as a fast disk. So the loop polls for the answer, and then for the next request, if the same wait was short the last time.
 * It serves all its connections meanwhile. With a slow disk, with many requests or with none, it sleeps. Its event loop only.
 */
final class Polling {
    static final long SHORT_WAIT_NS = TimeUnit.MICROSECONDS.toNanos(300);
    static final long SPIN_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final FastThreadLocal<Polling> OF_LOOP = new FastThreadLocal<>() {
        @Override
        protected Polling initialValue() {
            return new Polling(System::nanoTime);
        }
    };

    private final NanoClock clock;
    private int requests;
    private long sinceNs;
    private boolean wasAnswerQuick;
    private boolean wasRequestQuick;
    private boolean isOn;

    Polling(final NanoClock clock) {
        this.clock = clock;
    }

    /**
     * Strategy that lets each event loop ask its own instance. An application that embeds a node may have Netty 4.1. Its loops do not
     * poll, because they take that for a broken selector.
     *
     * @param spins whether the loops have cores of their own
     */
    static SelectStrategy strategy(final boolean spins) {
        if (SelectStrategy.class.getResource("IoHandler.class") == null) {
            return DefaultSelectStrategyFactory.INSTANCE.newSelectStrategy();
        }
        return spins ? (selectNow, hasTasks) -> ofLoop().spin(selectNow, hasTasks)
            : (selectNow, hasTasks) -> ofLoop().select(selectNow, hasTasks);
    }

    /** Instance of the calling event loop. */
    static Polling ofLoop() {
        return OF_LOOP.get();
    }

    /** Returns the number of ready connections, or tells the loop what to do instead. */
    int select(final IntSupplier selectNow, final boolean hasTasks) throws Exception {
        if (!isOn()) {
            return hasTasks ? selectNow.get() : SelectStrategy.SELECT;
        }
        if (hasTasks) {
            return SelectStrategy.CONTINUE; // the answer goes first; after a 0, Netty would use the keys of its last selection again
        }
        Thread.yield();
        return selectNow.get();
    }

    /** As {@link #select}, but polls whenever it has or has just had a request. */
    int spin(final IntSupplier selectNow, final boolean hasTasks) throws Exception {
        return hasTasks || requests > 0 || clock.nanoTime() - sinceNs < SPIN_NS ? selectNow.get() : SelectStrategy.SELECT;
    }

    void onRequest() {
        if (++requests == 1) {
            wasRequestQuick = endWait();
        } else {
            wasRequestQuick = false;
        }
        isOn = requests == 1 && wasAnswerQuick;
    }

    void onAnswer() {
        if (--requests == 0) {
            wasAnswerQuick = endWait();
            isOn = wasRequestQuick;
        }
    }

    private boolean isOn() {
        isOn = isOn && clock.nanoTime() - sinceNs < SHORT_WAIT_NS;
        return isOn;
    }

    /** Begins the next wait. Returns whether the last one was short. */
    private boolean endWait() {
        final long beganNs = sinceNs;
        sinceNs = clock.nanoTime();
        return sinceNs - beganNs < SHORT_WAIT_NS;
    }
}
