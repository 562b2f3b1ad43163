package io.suanpan.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMessageDecoderResult;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;

/**
 * Parser of the requests of one connection. A client may send its next requests before it has an answer. They stay unparsed
 * meanwhile, and the socket is not read, so they need little memory. The connection's event loop only.
 */
final class RequestDecoder extends HttpRequestDecoder {
    private final int headerBytes;
    private ChannelHandlerContext context;
    private boolean isPaused;
    private boolean isDiscarding;

    RequestDecoder(final int headerBytes) {
        super(new HttpDecoderConfig().setMaxInitialLineLength(headerBytes).setMaxHeaderSize(headerBytes).setStrictLineParsing(true)
            .setUseRfc9112TransferEncoding(true));
        this.headerBytes = headerBytes;
    }

    /** Returns why the head of a request is not valid; null = it is. */
    Problem refusal(final HttpRequest request) {
        final DecoderResult result = request.decoderResult();
        if (result.cause() instanceof TooLongFrameException
            || (result instanceof HttpMessageDecoderResult sizes && sizes.totalSize() > headerBytes)) {
            return Problem.headTooLarge();
        }
        return result.isSuccess() && isUnambiguous(request) && isTarget(request.uri()) ? null : Problem.invalidHttp();
    }

    /** False if a proxy could disagree with this node about the host, or about the end of the body. */
    private static boolean isUnambiguous(final HttpRequest request) {
        final int hosts = request.headers().getAll(HttpHeaderNames.HOST).size();
        final List<String> encodings = request.headers().getAll(HttpHeaderNames.TRANSFER_ENCODING);
        if (request.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            return hosts <= 1 && encodings.isEmpty();
        }
        return request.protocolVersion().equals(HttpVersion.HTTP_1_1) && hosts == 1
            && (encodings.isEmpty() || String.join(",", encodings).equalsIgnoreCase("chunked"));
    }

    /** The target can appear in the log and in a header, so it must have no control characters. */
    private static boolean isTarget(final String target) {
        for (int i = 0; i < target.length(); i++) {
            if (target.charAt(i) <= ' ' || target.charAt(i) == '#') {
                return false;
            }
        }
        return true;
    }

    /** Parses nothing more until {@link #resume}. */
    void pause() {
        isPaused = true;
    }

    /** Continues with the next request. */
    void resume() {
        isPaused = false;
        if (!context.channel().config().isAutoRead()) {
            context.executor().execute(this::parseWaiting);
        }
    }

    /** Drops all further input. */
    void discard() {
        isDiscarding = true;
        resume();
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    protected void decode(final ChannelHandlerContext ctx, final ByteBuf input, final List<Object> parts) throws Exception {
        if (isDiscarding) {
            input.skipBytes(input.readableBytes());
        } else if (isPaused) {
            ctx.channel().config().setAutoRead(false);
        } else {
            super.decode(ctx, input, parts);
        }
    }

    /** The superclass would ask for more input here, also during a pause. */
    @Override
    public void channelReadComplete(final ChannelHandlerContext ctx) {
        discardSomeReadBytes();
    }

    private void parseWaiting() {
        context.channel().config().setAutoRead(true);
        try {
            channelRead(context, Unpooled.EMPTY_BUFFER);
        } catch (final Exception e) {
            context.fireExceptionCaught(e);
        }
    }
}
