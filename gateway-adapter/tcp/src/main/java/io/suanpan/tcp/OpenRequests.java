package io.suanpan.tcp;

import io.suanpan.access.Admission;
import io.suanpan.access.Wire;
import io.suanpan.engine.Node;
import java.util.ArrayDeque;

/** Requests of one connection without an answer, and the replies that they use in turn. Its event loop only. */
final class OpenRequests {
    /** Share of the server's bytes that one connection may use before it is no longer read. */
    private static final int BYTES_SHARE = 16;

    private final ClientHandler connection;
    private final Node node;
    private final Admission admission;
    private final int mostCommands;
    private final long mostBytes;
    private final ArrayDeque<Reply> spare = new ArrayDeque<>();
    private final Polling polling = Polling.ofLoop();
    private AnswerSlab slab;
    /** Reply with the last place in the slab. */
    private Reply last;
    private int commands;
    private long bytes;
    private int count;
    private long receivedNs;

    OpenRequests(final ClientHandler connection, final Service service) {
        this.connection = connection;
        this.node = service.node;
        this.admission = service.admission;
        this.mostCommands = service.context.commands() / 2;
        this.mostBytes = service.context.queuedBytes() / BYTES_SHARE;
    }

    /** Reads the clock once for all requests that arrived together. */
    void onInput() {
        receivedNs = System.nanoTime();
    }

    /** Begins the answer to a request. See {@link Reply#begin}. */
    Reply begin(final long number, final int frames, final long taken) {
        commands += frames;
        bytes += taken;
        count++;
        polling.onRequest();
        final Reply reply = spare.isEmpty() ? new Reply(connection, node, admission) : spare.remove();
        reply.receivedNs = receivedNs;
        return reply.begin(number, frames, taken);
    }

    /**
     * Reserves the place for the results of a request.
     *
     * @param unread bytes of further requests that have arrived
     */
    Reply reserve(final Reply reply, final int results, final int unread) {
        final int answerBytes = Wire.answerBytes(results, 0);
        if (slab == null || !slab.hasRoom(answerBytes)) {
            onEndOfInput();
            slab = connection.slab(AnswerSlab.bytes(answerBytes, unread + unread / 2)); // results are larger than commands
        }
        last = reply;
        return reply.reserve(slab, answerBytes);
    }

    /** Closes the slab, so that an idle connection has no memory for answers. Its unused bytes count for its last request. */
    void onEndOfInput() {
        if (slab != null) {
            final int unused = slab.close();
            last.bytes += unused;
            bytes += unused;
            admission.add(unused);
            slab = null;
        }
    }

    void end(final Reply reply) {
        commands -= reply.commands;
        bytes -= reply.bytes;
        count--;
        polling.onAnswer();
        spare.add(reply);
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
