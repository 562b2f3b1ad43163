package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.IOException;

/**
 * Receiver of events, with the place up to which it has them. A call waits and tries again for as long as a failure can pass. It
 * throws an {@link IOException} for a failure that cannot; the message says what to do.
 */
public interface Sink extends AutoCloseable {
    /**
     * Prepares the receiver, and reads its cursor.
     *
     * @param forgets whether a stored cursor is ignored
     * @return the stored cursor; null = there is none
     */
    Cursor open(boolean forgets) throws IOException, InterruptedException;

    /** Sends events. The caller uses the parcel again. */
    void send(Parcel parcel) throws IOException, InterruptedException;

    /** Returns when the receiver has all events that were sent, which end at a place. */
    void commit(Cursor place) throws IOException, InterruptedException;

    /** Returns when the place of the last commit survives a crash. */
    default void fsync() throws IOException {
        // Only a cursor in a file is stored later than its commit.
    }

    @Override
    void close();
}
