package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import java.util.ArrayDeque;

/** Requests of one connection without an answer, and the replies that they use in turn. Its event loop only. */
final class OpenRequests {
    /** Share of the server's bytes that one connection may use before it is no longer read. */
    private static final int BYTES_SHARE = 16;

    private final ClientHandler connection;
    private final TcpLimits admission;
    private final int mostCommands;
    private final long mostBytes;
    private final ArrayDeque<Reply> spare = new ArrayDeque<>();
    private int commands;
    private long bytes;
    private int count;
    private long receivedNs;

    OpenRequests(final ClientHandler connection, final Service service) {
        this.connection = connection;
        this.admission = service.admission;
        this.mostCommands = service.context.commands() / 2;
        this.mostBytes = service.context.queuedBytes() / BYTES_SHARE;
    }

    /** Reads the clock once for all requests that arrived together. */
    void onInput() {
        receivedNs = System.nanoTime();
    }

    /** Begins the answer to a request. See {@link Reply#begin}. */
    Reply begin(final ByteBuf memory, final long number, final int frames, final long taken) {
        commands += frames;
        bytes += taken;
        count++;
        final Reply reply = spare.isEmpty() ? new Reply(connection, admission) : spare.pop();
        reply.receivedNs = receivedNs;
        return reply.begin(memory, number, frames, taken);
    }

    void end(final Reply reply) {
        commands -= reply.commands;
        bytes -= reply.bytes;
        count--;
        spare.push(reply);
    }

    /** Whether the connection must not be read now. */
    boolean areTooMany() {
        return commands >= mostCommands || bytes >= mostBytes;
    }

    /** Whether a connection that was not read can be read again. */
    boolean areFew() {
        return commands < mostCommands / 2 && bytes < mostBytes / 2;
    }

    boolean isEmpty() {
        return count == 0;
    }
}
