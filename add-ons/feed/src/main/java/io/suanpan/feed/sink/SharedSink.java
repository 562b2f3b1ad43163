package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import java.io.IOException;

/** Receiver that keeps the cursor itself, so that feeds on several nodes can compete for it. Opening it disturbs no other feed. */
public interface SharedSink extends Sink {
    /** Whether another feed has fenced out this one's last run. */
    boolean wasFenced();

    /** Reads the last mark of any feed; null = there is none. */
    Mark look() throws IOException, InterruptedException;

    /**
     * Fences out all other feeds. Nothing can be sent before that.
     *
     * @param forgets whether a stored cursor is ignored
     * @return the stored cursor, which can have moved since it was read; null = there is none
     */
    Cursor takeOver(boolean forgets) throws IOException, InterruptedException;
}
