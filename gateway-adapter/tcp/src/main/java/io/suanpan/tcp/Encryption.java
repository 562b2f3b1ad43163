package io.suanpan.tcp;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.suanpan.access.Keys;
import io.suanpan.access.Refusal;
import io.suanpan.access.Tls;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLException;

/** TLS of one connection, between its channel and {@link ClientHandler}: counts clients with which it fails. */
@SuppressWarnings("FutureReturnValueIgnored") // a connection that cannot be closed is lost already
final class Encryption extends ChannelInboundHandlerAdapter {
    private final Keys keys;

    private Encryption(final Keys keys) {
        this.keys = keys;
    }

    static void add(final SocketChannel channel, final TcpContext context) {
        if (context.tls() != null) {
            channel.pipeline().addLast(new SslHandler(context.tls().engine()), new Encryption(context.keys()));
        }
    }

    /** Certificate of the client; null = it has shown none. */
    static X509Certificate certificate(final ChannelHandlerContext context) {
        final SslHandler tls = context.pipeline().get(SslHandler.class);
        return tls == null ? null : Tls.ofClient(tls.engine().getSession());
    }

    /** Tells the client that nothing more comes. */
    static void endOutput(final ChannelHandlerContext context) {
        final SslHandler tls = context.pipeline().get(SslHandler.class);
        if (tls == null) {
            ((SocketChannel) context.channel()).shutdownOutput();
        } else {
            tls.closeOutbound();
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.cause() instanceof SSLException) {
            keys.onRefusal(Refusal.TLS_FAILED);
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        if (cause.getCause() instanceof SSLException) {
            context.close();
        } else {
            context.fireExceptionCaught(cause);
        }
    }
}
