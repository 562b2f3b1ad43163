package io.suanpan.engine.log;

import io.suanpan.engine.command.FrameWindow;

/** Log for {@link Durability#MEMORY}: keeps nothing. Logs that only replay extend it. */
public class NoLog implements CommandLog {
    @Override
    public void replay(final long after, final EntryHandler handler) {
        // This log keeps nothing.
    }

    @Override
    public void append(
        final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        // This log keeps nothing.
    }

    @Override
    public void commit() {
        // This log writes nothing, so there is nothing to wait for.
    }

    @Override
    public int doDeferredWork() {
        return 0;
    }

    @Override
    public boolean allowsGuests() {
        return true;
    }

    @Override
    public boolean appendsAtOnce() {
        return getClass() == NoLog.class; // a subclass may wait
    }

    @Override
    public Durability durability() {
        return Durability.MEMORY;
    }

    @Override
    public void close() {
        // There is nothing to close.
    }
}
