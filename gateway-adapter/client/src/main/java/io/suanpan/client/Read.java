package io.suanpan.client;

import java.nio.ByteBuffer;
import java.util.function.Function;

/** Request that only reads: its frames, and the conversion of their results. */
final class Read<T> extends Request<T> {
    private final int options;
    private final Function<Answer, T> toAnswer;
    private final ByteBuffer[] frames;

    Read(final int options, final Function<Answer, T> toAnswer, final ByteBuffer... frames) {
        this.options = options;
        this.toAnswer = toAnswer;
        this.frames = frames;
    }

    @Override
    int commands() {
        return frames.length;
    }

    @Override
    int options() {
        return Message.LOCAL | options;
    }

    @Override
    void write(final Message message) {
        for (final ByteBuffer frame : frames) {
            message.add(frame);
        }
    }

    @Override
    T read(final Answer answer, final int first, final boolean wasLost) {
        return toAnswer.apply(answer);
    }
}
