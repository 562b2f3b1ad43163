package io.suanpan.iso8583;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Refusal;
import io.suanpan.access.Role;
import io.suanpan.access.Tls;
import io.suanpan.iso8583.Metrics.Drop;
import java.util.concurrent.Semaphore;

/** Connection of one switch. Netty's thread reads it; any thread responds, in the order in which the ledger answers. */
@SuppressWarnings("FutureReturnValueIgnored") // the switch repeats or reverses a message whose response is lost
final class SwitchConnection extends SimpleChannelInboundHandler<byte[]> {
    private final IsoSettings settings;
    private final Issuer issuer;
    private final Metrics metrics;
    private final Semaphore room;

    SwitchConnection(final IsoSettings settings, final Issuer issuer, final Metrics metrics, final Semaphore room) {
        this.settings = settings;
        this.issuer = issuer;
        this.metrics = metrics;
        this.room = room;
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof SslHandshakeCompletionEvent handshake) {
            if (handshake.isSuccess()) {
                admit(context.channel(), key(context.channel()));
            } else {
                metrics.onDrop(Drop.REFUSED, context.channel(), "the TLS handshake failed");
            }
        }
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final byte[] bytes) {
        final Channel channel = context.channel();
        final AccessKey key = key(channel);
        if (!admit(channel, key) || bytes.length == 0) { // an empty message keeps the connection alive
            return;
        }
        final CardMessage request = settings.codec.decode(bytes);
        if (request == null) {
            metrics.onDrop(Drop.MALFORMED, channel, bytes.length + " bytes are no request; check header-bytes, bitmap and fields");
        } else if (!key.take(1)) {
            metrics.onDrop(Drop.OVERLOADED, channel, "the key " + key.name() + " may send " + key.rate() + " messages a second");
        } else if (!room.tryAcquire()) {
            metrics.onDrop(Drop.OVERLOADED, channel, "the limit open-messages is reached, or the adapter stops");
        } else {
            issuer.decide(request).thenAccept(response -> respond(channel, request, response))
                .whenComplete((done, failure) -> finish(channel, failure));
        }
    }

    /** Stops reading from a switch that does not read its responses. */
    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        context.channel().config().setAutoRead(context.channel().isWritable());
    }

    /** Closes the connection. The text of an exception can contain received bytes, so it stays out of the log. */
    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable cause) {
        context.close();
    }

    /** Finds the key for each message again, because a certificate can expire while its connection is open. */
    private AccessKey key(final Channel channel) {
        final SslHandler tls = channel.pipeline().get(SslHandler.class);
        return settings.keys().find(tls == null ? null : Tls.ofClient(tls.engine().getSession()));
    }

    /** Closes the connection unless its certificate may move money now. */
    private boolean admit(final Channel channel, final AccessKey key) {
        final Refusal refusal = settings.keys().checkUnconfined(key, Role.TRANSACT.operations());
        if (refusal != null) {
            metrics.onDrop(Drop.REFUSED, channel, refusal.text());
            channel.close();
        }
        return refusal == null;
    }

    private void respond(final Channel channel, final CardMessage request, final Response response) {
        final byte[] bytes = settings.codec.encode(request, response);
        metrics.onResponse(request, response);
        channel.writeAndFlush(bytes);
    }

    private void finish(final Channel channel, final Throwable failure) {
        room.release();
        if (failure != null) {
            final Throwable cause = failure.getCause();
            metrics.onDrop(Drop.UNKNOWN_OUTCOME, channel, cause instanceof NoResponseException ? cause.getMessage() : failure.getMessage());
        }
    }
}
