package io.suanpan.tcp;

import io.suanpan.access.PortContext;
import java.util.function.IntSupplier;

/**
 * Settings of the TCP server. All its threads are event loops. It closes connections above the limit at once, but one without a
 * request may stay open for ever. Only requests of at most 4,096 bytes may use the last quarter of the queued bytes, so that single
 * payments find room.
 */
public final class TcpContext extends PortContext<TcpContext> {
    private int commands = 24_576;
    private IntSupplier httpPort = () -> 0;
    private boolean spins;

    /** Creates the defaults. */
    public TcpContext() {
        super(8721, 1, 8L * 1024 * 1024);
    }

    /**
     * Sets the most commands that wait for the engine. A request above the limit is refused as overloaded. A connection
     * that has half of them open is not read until answers have left.
     *
     * @param value commands, at least a full batch and its half
     */
    public TcpContext commands(final int value) {
        commands = (int) checked("commands", value, 16_384, 1 << 22);
        return this;
    }

    public int commands() {
        return commands;
    }

    /** Sets the node's HTTP port, which this port tells to those who ask; 0 = none is open. */
    public TcpContext httpPort(final IntSupplier value) {
        httpPort = value;
        return this;
    }

    int httpPort() {
        return httpPort.getAsInt();
    }

    /** Sets whether a thread spins while it has requests, and for some milliseconds after the last. Each needs a core then. */
    public TcpContext spins(final boolean value) {
        spins = value;
        return this;
    }

    boolean spins() {
        return spins;
    }
}
