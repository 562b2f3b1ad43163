package io.suanpan.http;

import io.netty.buffer.ByteBuf;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Collects the body of one request within the limits, without blocking a thread. Allocates memory for the received
 * bytes, not for the announced length.
 */
final class BodyReader {
    private final Exchange exchange;
    private final int limit;
    private final Consumer<BodyReader> whenWhole;
    private int mostBytes;
    private byte[] bytes = {};
    private int length;

    /**
     * Creates a reader.
     *
     * @param limit     most bytes that the body may have
     * @param whenWhole is called when the body is complete; never if the exchange ended before
     */
    BodyReader(final Exchange exchange, final int limit, final Consumer<BodyReader> whenWhole) {
        this.exchange = exchange;
        this.limit = limit;
        this.whenWhole = whenWhole;
    }

    byte[] bytes() {
        return bytes;
    }

    int length() {
        return length;
    }

    void start() {
        final long announced = exchange.bodyBytes();
        if (announced > limit) {
            exchange.problem(Problem.bodyTooLarge(limit));
        } else {
            mostBytes = announced < 0 ? limit : (int) announced;
            exchange.readBody(this);
        }
    }

    /** Adds received bytes. False = the request was refused. */
    boolean append(final ByteBuf more) {
        final int count = more.readableBytes();
        if (count > mostBytes - length) {
            exchange.problem(Problem.bodyTooLarge(limit));
            return false;
        }
        if (count > bytes.length - length && !reserve(Math.min(mostBytes, Math.max(2 * bytes.length, length + count)))) {
            return false;
        }
        more.readBytes(bytes, length, count);
        length += count;
        return true;
    }

    void onEnd() {
        whenWhole.accept(this);
    }

    private boolean reserve(final int capacity) {
        if (!exchange.take(capacity - bytes.length)) {
            return false;
        }
        bytes = Arrays.copyOf(bytes, capacity);
        return true;
    }
}
