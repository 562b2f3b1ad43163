package io.suanpan.iso8583;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageCodec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Reads and writes the length before each message of one connection. Netty's thread. */
@SuppressWarnings("FutureReturnValueIgnored") // a connection that cannot be closed is lost already
final class FrameCodec extends ByteToMessageCodec<byte[]> {
    /** The first bytes of HTTP and TLS are larger lengths. So a web page cannot hide a message in a request to this port. */
    private static final int MAX_BYTES = 4_096;
    private static final int DIGITS = 4;

    private final boolean isAscii;
    private final Metrics metrics;
    private boolean isBroken;

    FrameCodec(final boolean isAscii, final Metrics metrics) {
        this.isAscii = isAscii;
        this.metrics = metrics;
    }

    @Override
    protected void encode(final ChannelHandlerContext context, final byte[] message, final ByteBuf out) {
        if (isAscii) {
            out.writeCharSequence(String.format(Locale.ROOT, "%04d", message.length), StandardCharsets.US_ASCII);
        } else {
            out.writeShort(message.length);
        }
        out.writeBytes(message);
    }

    @Override
    protected void decode(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        final int prefixBytes = isAscii ? DIGITS : Short.BYTES;
        if (isBroken || in.readableBytes() < prefixBytes) {
            return;
        }
        final int length = length(in);
        if (length > MAX_BYTES) {
            end(context, "the length of a message must be 0 to " + MAX_BYTES + "; check length-prefix and tls");
        } else if (in.readableBytes() >= prefixBytes + length) {
            final byte[] message = new byte[length];
            in.skipBytes(prefixBytes).readBytes(message);
            out.add(message);
        }
    }

    @Override
    protected void decodeLast(final ChannelHandlerContext context, final ByteBuf in, final List<Object> out) {
        if (in.isReadable() && !isBroken) {
            end(context, "the connection ended inside a message");
        }
    }

    private int length(final ByteBuf in) {
        if (!isAscii) {
            return in.getUnsignedShort(in.readerIndex());
        }
        final String digits = in.toString(in.readerIndex(), DIGITS, StandardCharsets.ISO_8859_1);
        return CardMessage.isDigits(digits) ? Integer.parseInt(digits) : Integer.MAX_VALUE;
    }

    private void end(final ChannelHandlerContext context, final String why) {
        isBroken = true;
        metrics.onDrop(Metrics.Drop.MALFORMED, context.channel(), why);
        context.close();
    }
}
