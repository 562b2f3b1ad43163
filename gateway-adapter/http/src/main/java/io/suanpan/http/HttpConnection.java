package io.suanpan.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import io.suanpan.access.Refusal;
import io.suanpan.access.Tls;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connection of one client: passes its requests on, one at a time, and writes their answers. Everything happens on its event
 * loop, except {@link #execute} and {@link #endIfSlow}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a connection that cannot be written or closed is lost already
final class HttpConnection extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** Time for a client to read its last answer. Closing earlier could reset the connection, and lose that answer. */
    private static final long LAST_WORDS_NS = TimeUnit.SECONDS.toNanos(1);

    /** Most bytes of an answer that are copied for the socket at once. */
    private static final int PIECE_BYTES = 65_536;

    /** Event for which a connection waits. */
    private enum Awaited {
        REQUEST, BODY, NODE, DELIVERY, END
    }

    private final Listener listener;
    private final SocketChannel channel;
    private final RequestDecoder decoder;
    private final SslHandler tls; // null = the connection is not encrypted

    private volatile Awaited awaited = Awaited.REQUEST;
    private volatile long sinceNs = System.nanoTime();
    private Exchange exchange;
    private BodyReader body;
    private boolean isRequestWhole;
    private boolean isLastRequest;

    HttpConnection(final Listener listener, final SocketChannel channel) {
        this.listener = listener;
        this.channel = channel;
        this.decoder = new RequestDecoder(listener.context.headerBytes());
        this.tls = listener.context.tls() == null ? null : new SslHandler(listener.context.tls().engine());
    }

    void open() {
        if (tls != null) {
            channel.pipeline().addLast(tls);
        }
        channel.pipeline().addLast(decoder, this);
    }

    /** Certificate of the client; null = it has shown none. */
    X509Certificate certificate() {
        return tls == null ? null : Tls.ofClient(tls.engine().getSession());
    }

    /** Runs a short task on the event loop. Any thread. */
    void execute(final Runnable task) {
        if (channel.eventLoop().inEventLoop()) {
            task.run();
            return;
        }
        try {
            channel.eventLoop().execute(task);
        } catch (final RejectedExecutionException e) {
            LOG.debug("An answer came after the HTTP server had stopped", e);
        }
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object part) {
        try {
            if (part instanceof HttpRequest head) {
                onHead(head);
            } else if (!isRequestWhole) {
                onContent((HttpContent) part);
            }
        } catch (final RuntimeException e) {
            exchange.fail(e);
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof SSLException) {
            listener.context.keys().onRefusal(Refusal.TLS_FAILED);
        } else if (event instanceof ChannelInputShutdownEvent) { // the client may still wait for its answer
            isLastRequest = true;
            if (awaited != Awaited.NODE && awaited != Awaited.DELIVERY) {
                channel.close();
            }
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        if (awaited == Awaited.BODY) {
            await(Awaited.END);
            exchange.leave();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (!(cause instanceof IOException || cause.getCause() instanceof SSLException)) {
            LOG.warn("An HTTP connection ends, because its input could not be processed", cause);
        }
        channel.close();
    }

    private void onHead(final HttpRequest head) {
        if (awaited != Awaited.REQUEST || !channel.isActive()) {
            return;
        }
        exchange = new Exchange(head, this, listener);
        await(Awaited.NODE);
        isRequestWhole = false;
        isLastRequest = !HttpUtil.isKeepAlive(head);
        final Problem refusal = listener.isStopping() ? Problem.stopped(null) : decoder.refusal(head);
        if (refusal != null) {
            exchange.problem(refusal);
            return;
        }
        if (exchange.bodyBytes() == 0) {
            onWholeRequest();
        }
        listener.handler().handle(exchange);
    }

    /** Passes the body of the current request to a reader. Without one, the body is dropped. */
    void readBody(final BodyReader reader, final boolean isConsentExpected) {
        if (isRequestWhole) {
            reader.onEnd();
            return;
        }
        await(Awaited.BODY);
        body = reader;
        if (isConsentExpected) {
            channel.writeAndFlush(ByteBufUtil.writeAscii(channel.alloc(), "HTTP/1.1 100 Continue\r\n\r\n"));
        }
    }

    private void onContent(final HttpContent content) {
        final BodyReader reader = body;
        if (content.decoderResult().isFailure()) {
            if (reader != null) {
                exchange.problem(Problem.invalidHttp());
            }
            return;
        }
        final boolean isLast = content instanceof LastHttpContent;
        if (isLast) {
            onWholeRequest();
        }
        if (reader != null && reader.append(content.content()) && isLast) {
            await(Awaited.NODE);
            reader.onEnd();
        }
    }

    private void onWholeRequest() {
        isRequestWhole = true;
        decoder.pause();
    }

    /** Ends the connection after the answer to the current request. */
    void endAfterAnswer() {
        isLastRequest = true;
    }

    /**
     * Writes the answer to the current request.
     *
     * @param head status line and headers, without those of the connection
     */
    void answer(final String head, final ByteBuffer content) {
        await(Awaited.DELIVERY);
        isLastRequest |= !isRequestWhole || listener.isStopping();
        if (isLastRequest) {
            decoder.discard();
        }
        final String persistence = isLastRequest ? "Connection: close\r\n" : exchange.isHttp10() ? "Connection: keep-alive\r\n" : "";
        write((head + persistence + "\r\n").getBytes(StandardCharsets.ISO_8859_1), content);
    }

    /** Writes the next piece. The request stops counting against the limits before the last one, which is small. */
    private void write(final byte[] head, final ByteBuffer rest) {
        final int counted = rest.remaining() - Exchange.OWN_BYTES;
        if (counted <= 0) {
            exchange.leave();
        }
        final int length = counted <= 0 ? rest.remaining() : Math.min(counted, PIECE_BYTES);
        final ByteBuf piece = channel.alloc().ioBuffer(head.length + length).writeBytes(head)
            .writeBytes(rest.slice(rest.position(), length));
        rest.position(rest.position() + length);
        channel.writeAndFlush(piece).addListener(written -> {
            if (!written.isSuccess()) {
                exchange.leave();
                channel.close();
            } else if (rest.hasRemaining()) {
                write(new byte[0], rest);
            } else {
                onDelivered();
            }
        });
    }

    private void onDelivered() {
        await(isLastRequest ? Awaited.END : Awaited.REQUEST);
        if (!isLastRequest) {
            decoder.resume();
        } else if (channel.isInputShutdown()) {
            channel.close();
        } else if (tls == null) {
            channel.shutdownOutput();
        } else {
            tls.closeOutbound().addListener(closed -> channel.shutdownOutput());
        }
    }

    private void await(final Awaited next) {
        body = null;
        if (next != Awaited.NODE) {
            sinceNs = System.nanoTime();
        }
        awaited = next;
    }

    /**
     * Ends the connection if its client takes too long for a step, even if single bytes keep moving. Any thread.
     *
     * @param headNs     time for the head of the next request
     * @param transferNs time to send a body, or to take an answer
     */
    void endIfSlow(final long nowNs, final long headNs, final long transferNs) {
        final long allowedNs = switch (awaited) {
            case REQUEST -> headNs;
            case BODY, DELIVERY -> transferNs;
            case NODE -> Long.MAX_VALUE;
            case END -> Math.min(headNs, LAST_WORDS_NS);
        };
        if (nowNs - sinceNs < allowedNs) {
            return;
        }
        if (!channel.eventLoop().inEventLoop()) {
            execute(() -> endIfSlow(nowNs, headNs, transferNs)); // the client may have caught up by then
        } else if (awaited == Awaited.BODY) {
            exchange.problem(Problem.bodyTooSlow());
        } else {
            channel.close();
        }
    }
}
