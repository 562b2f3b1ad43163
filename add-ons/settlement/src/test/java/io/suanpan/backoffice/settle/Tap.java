package io.suanpan.backoffice.settle;

import io.suanpan.client.SuanpanClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Connection to a ledger that lets a test act before a chosen request reaches it, or just after. */
public final class Tap implements AutoCloseable {
    private static final int GREETING_BYTES = 40;

    public final SuanpanClient client;

    private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final CompletableFuture<Void> acted = new CompletableFuture<>();

    private volatile boolean isIdle = true;

    /** Something that happens meanwhile. */
    public interface Act {
        void on(Tap tap) throws IOException;
    }

    /** Acts once, before the request with a number, from 0. The request goes on afterwards, even if the act has closed the client. */
    public Tap(final String ledger, final int request, final Act act) throws IOException {
        final Thread thread = new Thread(() -> serve(Integer.parseInt(ledger.substring(ledger.indexOf(':') + 1)), request, act));
        thread.setDaemon(true);
        thread.start();
        client = SuanpanClient.connect("127.0.0.1:" + server.getLocalPort()).within(Duration.ofMinutes(1));
    }

    /** Whether the act has happened; throws what it has thrown. */
    public boolean hasActed() {
        return acted.isDone() && acted.thenApply(nothing -> true).join();
    }

    /** Whether the ledger has answered every request that came so far. */
    public boolean isIdle() {
        return isIdle;
    }

    @Override
    public void close() throws IOException {
        client.close();
        server.close();
    }

    private void serve(final int port, final int request, final Act act) {
        int number = 0;
        while (!server.isClosed()) {
            try (Socket caller = server.accept();
                Socket node = new Socket(InetAddress.getLoopbackAddress(), port)) {
                caller.setTcpNoDelay(true);
                node.setTcpNoDelay(true);
                final DataInputStream in = new DataInputStream(caller.getInputStream());
                node.getOutputStream().write(in.readNBytes(GREETING_BYTES));
                caller.getOutputStream().write(node.getInputStream().readNBytes(GREETING_BYTES));
                while (true) {
                    final byte[] message = message(in);
                    isIdle = false;
                    if (ByteBuffer.wrap(message).getLong(Long.BYTES) != -1 && number++ == request) { // -1 asks about the books
                        act(act);
                    }
                    node.getOutputStream().write(message);
                    final byte[] answer = message(new DataInputStream(node.getInputStream()));
                    isIdle = true;
                    caller.getOutputStream().write(answer);
                }
            } catch (final IOException e) {
                // the client has gone, and may come back
            }
        }
    }

    private void act(final Act act) {
        try {
            act.on(this);
            acted.complete(null);
        } catch (final IOException | RuntimeException | AssertionError e) {
            acted.completeExceptionally(e);
        }
    }

    private static byte[] message(final DataInputStream in) throws IOException {
        final int length = Integer.reverseBytes(in.readInt());
        final byte[] message = ByteBuffer.allocate(length).putInt(Integer.reverseBytes(length)).array();
        in.readFully(message, Integer.BYTES, length - Integer.BYTES);
        return message;
    }
}
