package io.suanpan.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.suanpan.access.AccessKey;
import io.suanpan.access.Admission;
import io.suanpan.access.Refusal;
import io.suanpan.access.Wire;
import io.suanpan.engine.command.CommandBatch;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connection of one client: reads requests, submits them, and writes the answers as they are ready. Everything happens
 * on its event loop, except {@link #answer} and {@link #endIfDue}.
 */
@SuppressWarnings("FutureReturnValueIgnored") // if a write fails, the connection ends, and that is all there is to do
final class ClientHandler extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ClientHandler.class);
    /** Time for a client to read why its connection ends. */
    private static final long LAST_WORDS_MS = 1_000;
    /** Most bytes that one read can add behind a request. */
    private static final int CHUNK = LoopBuffers.INPUT_BYTES;
    /** The only request in HTTP that gets an answer in HTTP. Released programs recognise this port by their failing GET. */
    private static final String PORTS_QUESTION = "OPTIONS ";

    private enum State {
        GREETING, OPEN, ENDING
    }

    private final Service service;
    private final Admission admission;
    private final OpenRequests open;
    private final Requests requests;
    private final ReadyReplies ready = new ReadyReplies();
    private final Runnable writeReady = this::writeReady;
    private ChannelHandlerContext context;
    private LoopStage stage;
    /** Null = the connection is encrypted. */
    private LoopBuffers buffers;
    /** Room in the channel while no bytes wait for the socket. */
    private long roomWhenWritten;
    private State state = State.GREETING;
    /** Key of the client; null = it has not greeted yet. */
    private volatile AccessKey key;
    /** Finds the key of the greeting again; null = the node needed keys already then. */
    private volatile Supplier<AccessKey> greeted;
    private ByteBuf received;
    /** Size of the request whose header was accepted; 0 = the next header is due. */
    private int expected;
    private long taken;
    private int toSkip;
    private int unwritten;
    private boolean isPaused;
    private boolean isStopping;
    /** Since when the client owes the rest of a request or a greeting, in nanoseconds; 0 = it owes nothing. */
    private volatile long owesInputSinceNs;
    /** Since when the client has not taken an answer; 0 = it has taken all. */
    private volatile long owesReadingSinceNs;

    ClientHandler(final Service service) {
        this.service = service;
        this.admission = service.admission;
        this.open = new OpenRequests(this, service);
        this.requests = new Requests(this, service, open);
    }

    @Override
    public void channelActive(final ChannelHandlerContext ctx) {
        context = ctx;
        stage = service.stage(ctx.executor());
        buffers = service.buffers();
        roomWhenWritten = ctx.channel().bytesBeforeUnwritable();
        owesInputSinceNs = now();
        service.connections.add(this);
        if (service.isStopping || service.connections.size() > service.context.connections()) {
            ctx.close();
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext ctx) {
        service.connections.remove(this);
        state = State.ENDING;
        if (received != null) {
            received.release();
            received = null;
        }
        if (expected > 0) {
            admission.giveBack(taken);
            expected = 0;
        }
    }

    @Override
    public void channelRead(final ChannelHandlerContext ctx, final Object message) {
        final ByteBuf chunk = (ByteBuf) message;
        try {
            if (received != null && received.readableBytes() < expected && received.readableBytes() + chunk.readableBytes() > expected) {
                received.writeBytes(chunk, expected - received.readableBytes()); // the next request needs no copy, if it is whole
                read();
            }
            received = received == null ? chunk.retain() : received.writeBytes(chunk);
        } finally {
            chunk.release();
        }
        read();
    }

    @Override
    public void channelReadComplete(final ChannelHandlerContext ctx) {
        flush();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext ctx) {
        resumeIfPossible();
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext ctx, final Throwable cause) {
        open.onEndOfInput();
        if (!(cause instanceof IOException)) {
            LOG.warn("A connection ends, because its input could not be processed", cause);
        }
        ctx.close();
    }

    private void read() {
        open.onInput();
        boolean goesOn = true;
        while (goesOn) {
            goesOn = switch (state) {
                case GREETING -> received.readableBytes() >= Greetings.GREETING_BYTES && greet();
                case OPEN -> readRequest();
                case ENDING -> {
                    received.skipBytes(received.readableBytes());
                    yield false;
                }
            };
        }
        open.onEndOfInput();
        keepRest();
    }

    private boolean greet() {
        if (received.toString(received.readerIndex(), PORTS_QUESTION.length(), StandardCharsets.US_ASCII).equals(PORTS_QUESTION)) {
            end(ByteBufUtil.writeAscii(context.alloc(), "HTTP/1.1 421 Misdirected Request\r\nConnection: close\r\nContent-Length: 0\r\n"
                + "Suanpan-Tcp-Port: " + ((InetSocketAddress) context.channel().localAddress()).getPort()
                + "\r\nSuanpan-Http-Port: " + service.context.httpPort() + "\r\n\r\n"));
            return true;
        }
        final int refusal = refusal();
        final ByteBuf greeting = context.alloc().directBuffer(Greetings.GREETING_BYTES);
        Greetings.writeGreeting(greeting, refusal, service.node.durability());
        owesInputSinceNs = 0;
        if (refusal == Greetings.WELCOME) {
            state = State.OPEN;
            context.write(greeting);
        } else {
            end(greeting);
        }
        return true;
    }

    private int refusal() {
        final boolean isKnown = Greetings.readProtocol(received);
        final byte[] sent = Greetings.readKey(received);
        final X509Certificate shown = Encryption.certificate(context);
        final Supplier<AccessKey> finder = () -> sent != null ? service.keys.find(sent) : service.keys.find(shown);
        greeted = service.keys.areNeeded() ? null : finder;
        key = finder.get();
        return isKnown ? Greetings.refusal(service.keys.check(key, 0)) : Greetings.OTHER_PROTOCOL;
    }

    /** A client that has greeted with its key before the node had any goes on with that key. Any thread. */
    private AccessKey currentKey() {
        if (greeted != null && key.fault() == Refusal.KEY_MISSING) {
            key = greeted.get();
        }
        return key;
    }

    /** Returns whether the next step can follow at once. */
    private boolean readRequest() {
        if (toSkip > 0) {
            final int skipped = Math.min(toSkip, received.readableBytes());
            received.skipBytes(skipped);
            toSkip -= skipped;
            return toSkip == 0;
        }
        if (open.areTooMany() || !context.channel().isWritable()) {
            isPaused = true;
            context.channel().config().setAutoRead(false);
            return false;
        }
        if (expected == 0) {
            return received.readableBytes() >= Wire.HEADER_BYTES && readHeader();
        }
        if (received.readableBytes() < expected) {
            return false;
        }
        expected = 0;
        owesInputSinceNs = 0;
        stage.onRequest();
        requests.run(currentKey(), received, taken);
        return true;
    }

    /** Reserves memory for a request before its frames arrive. If there is none, they will be skipped. */
    private boolean readHeader() {
        final int start = received.readerIndex();
        final int length = received.getIntLE(start);
        final int count = received.getUnsignedShortLE(start + Wire.STATUS_OFFSET);
        final int options = received.getUnsignedShortLE(start + Wire.OPTIONS_OFFSET);
        final long number = received.getLongLE(start + Wire.NUMBER_OFFSET);
        if (count < 1 || count > CommandBatch.MAX_COMMANDS || length != Wire.requestBytes(count, options)) {
            end(refusal(Wire.BAD_INPUT, number, "length: must be 16 + 128 for each of 1 to " + CommandBatch.MAX_COMMANDS
                + " commands, and 8 more for a local request; the connection ends"));
            return true;
        }
        if (!Wire.areKnown(options)) {
            end(refusal(Wire.BAD_INPUT, number,
                "options: must be 0, 1 or 3, and 4 more for references; or 8, 16, 32, 67 or 131; the connection ends"));
            return true;
        }
        taken = (long) length + Wire.answerBytes(count, 0);
        if (admission.take(taken)) {
            expected = length;
        } else {
            toSkip = length;
            refuse(Wire.OVERLOADED, number, "the node has no memory for more requests");
        }
        return true;
    }

    /** Answers that nothing of a request was applied. */
    void refuse(final int status, final long number, final String text) {
        write(open.begin(number, 0, 0).with(refusal(status, number, text)));
    }

    private ByteBuf refusal(final int status, final long number, final String text) {
        final ByteBuf refusal = context.alloc().directBuffer(Wire.HEADER_BYTES + text.length());
        refusal.writeIntLE(Wire.HEADER_BYTES + ByteBufUtil.utf8Bytes(text)).writeShortLE(status).writeShortLE(0).writeLongLE(number);
        refusal.writeCharSequence(text, StandardCharsets.UTF_8);
        return refusal;
    }

    /** Says why the connection ends, and ignores what still comes, so that the client can read it. */
    private void end(final ByteBuf lastWords) {
        state = State.ENDING;
        context.writeAndFlush(lastWords).addListener(written -> {
            Encryption.endOutput(context);
            context.executor().schedule(() -> context.close(), LAST_WORDS_MS, TimeUnit.MILLISECONDS);
        });
    }

    /** Keeps the incomplete rest of the input, in a buffer with room for all of the request. */
    private void keepRest() {
        final int rest = received.readableBytes();
        if (rest > 0 && owesInputSinceNs == 0 && !isPaused) {
            owesInputSinceNs = now();
        }
        if (rest > 0 && received.readerIndex() == 0 && received.capacity() >= expected && (buffers == null || !buffers.isInput(received))) {
            return;
        }
        final ByteBuf kept = rest == 0 ? null : context.alloc()
            .directBuffer(Math.max(rest, expected + Math.min(expected, CHUNK))).writeBytes(received);
        received.release();
        received = kept;
    }

    /** Opens a slab for answers. */
    AnswerSlab slab(final int bytes) {
        final AnswerSlab kept = buffers == null ? null : buffers.slab(bytes);
        return kept != null ? kept : AnswerSlab.allocate(context.alloc(), bytes);
    }

    /** Any thread. */
    ByteBufAllocator allocator() {
        return context.alloc();
    }

    /** Writes an answer soon. Any thread; the answers of one moment leave together. */
    void answer(final Reply reply) {
        if (ready.add(reply)) {
            try {
                if (context.executor().inEventLoop()) {
                    stage.write(writeReady);
                } else {
                    context.executor().execute(writeReady);
                }
            } catch (final RejectedExecutionException e) {
                LOG.warn("Answers came after the TCP server had stopped");
            }
        }
    }

    private void writeReady() {
        Reply reply = ready.takeAll();
        final long nowNs = System.nanoTime();
        int commands = 0;
        for (Reply each = reply; each != null; each = each.next) {
            service.durations.record(nowNs - each.receivedNs);
            commands += each.commands;
        }
        admission.leave(commands);
        while (reply != null) {
            final Reply following = reply.gather();
            if (following == null && unwritten == 0 && buffers != null) {
                writeAtOnce(reply);
            } else {
                write(reply);
            }
            reply = following;
        }
        flush();
    }

    private void write(final Reply reply) {
        unwritten++;
        context.write(reply.take()).addListener(reply);
    }

    /** The socket nearly always takes a lone answer at once. Only otherwise it needs a promise, which is garbage. */
    private void writeAtOnce(final Reply reply) {
        unwritten++;
        context.writeAndFlush(reply.take(), context.voidPromise());
        if (context.channel().bytesBeforeUnwritable() == roomWhenWritten) {
            onWritten(reply);
        } else {
            context.write(Unpooled.EMPTY_BUFFER).addListener(reply);
        }
    }

    private void flush() {
        context.flush();
        if (unwritten > 0 && owesReadingSinceNs == 0) {
            owesReadingSinceNs = now();
        }
    }

    void onWritten(final Reply reply) {
        long bytes = 0;
        for (Reply each = reply; each != null; each = each.next) {
            bytes += each.bytes + each.moreBytes;
            open.end(each);
        }
        admission.giveBack(bytes);
        unwritten--;
        if (owesReadingSinceNs != 0) {
            owesReadingSinceNs = unwritten == 0 ? 0 : now();
        }
        resumeIfPossible();
        if (isStopping && open.isEmpty()) {
            context.close();
        }
    }

    private void resumeIfPossible() {
        if (isPaused && open.areFew() && context.channel().isWritable()) {
            isPaused = false;
            context.executor().execute(this::resume);
        }
    }

    private void resume() {
        if (received != null) {
            read();
            flush();
        }
        if (!isPaused) {
            context.channel().config().setAutoRead(true);
        }
    }

    /** Takes no more requests, and closes the connection after the last answer. */
    void stop() {
        context.executor().execute(() -> {
            state = State.ENDING;
            isStopping = true;
            if (open.isEmpty()) {
                context.close();
            }
        });
    }

    /** Closes the connection if its client owes something for too long, or its key was revoked. Any thread. */
    void endIfDue(final long patienceNs) {
        if (key != null && currentKey().fault() != null) {
            stop();
        }
        final long input = owesInputSinceNs;
        final long reading = owesReadingSinceNs;
        final long now = System.nanoTime();
        if ((input != 0 && now - input > patienceNs) || (reading != 0 && now - reading > patienceNs)) {
            context.close();
        }
    }

    private static long now() {
        return System.nanoTime() | 1;
    }
}
