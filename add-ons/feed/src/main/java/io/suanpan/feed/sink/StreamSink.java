package io.suanpan.feed.sink;

import io.suanpan.feed.format.Cursor;
import io.suanpan.feed.format.Parcel;
import java.io.IOException;
import java.io.OutputStream;

/** Standard output: one event in each line. An event counts as delivered when it is written. */
public final class StreamSink implements Sink {
    private final OutputStream out;
    private final CursorFile cursor;

    /** Creates a sink that writes to a stream without a buffer, and does not close it. */
    public StreamSink(final OutputStream out, final CursorFile cursor) {
        this.out = out;
        this.cursor = cursor;
    }

    @Override
    public Cursor open(final boolean forgets) throws IOException {
        return forgets ? null : cursor.read();
    }

    @Override
    public void send(final Parcel parcel) throws IOException {
        try {
            parcel.writeTo(out);
        } catch (final IOException e) {
            throw new IOException("cannot write to standard output: " + e.getMessage(), e);
        }
    }

    @Override
    public void commit(final Cursor place) throws IOException {
        cursor.note(place);
    }

    @Override
    public void fsync() throws IOException {
        cursor.fsync();
    }

    @Override
    public void close() {
        // The stream belongs to the caller.
    }
}
