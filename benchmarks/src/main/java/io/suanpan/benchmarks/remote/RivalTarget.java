package io.suanpan.benchmarks.remote;

import io.suanpan.benchmarks.load.LoadOrder;
import io.suanpan.benchmarks.run.OrderTarget;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.agrona.CloseHelper;

/** Another database in the place of a node, started for one run, with the same clients, payments and checks. */
abstract class RivalTarget implements OrderTarget {
    final int port;
    private final Callers callers = new Callers(this::connect);
    private DatabaseProcess process;
    private RivalCaller own;

    RivalTarget() throws IOException {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
    }

    /** Reads a file of this package that a database runs. */
    static String text(final String name) {
        try (InputStream file = RivalTarget.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Opens a connection for one client. */
    abstract RivalCaller connect() throws IOException;

    /** Waits until a process is ready, and returns a connection for the run's own questions. The target closes both. */
    final RivalCaller await(final DatabaseProcess started) throws IOException {
        process = started;
        own = (RivalCaller) process.connect(this::connect);
        return own;
    }

    @Override
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        return callers.submit(batch, handler);
    }

    @Override
    public final List<ProcessHandle> servers() {
        return List.of(process.handle());
    }

    @Override
    public State state() throws IOException {
        return new State(0, own.transfers(), 0);
    }

    @Override
    public boolean finds(final LoadOrder order) throws IOException {
        return own.finds(order);
    }

    @Override
    public boolean isRunning() {
        return process.isRunning();
    }

    @Override
    public final void close() {
        CloseHelper.closeAll(callers, own, process);
    }
}
