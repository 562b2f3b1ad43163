package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.host.AnswerTime;
import io.suanpan.engine.host.StackRoom;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.ring.Submission;
import java.nio.ByteOrder;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Port of one client in the node's own process: the binary protocol without a socket. The client may do everything, as the program can
 * through the engine. Its requests keep their order as on a connection. Thread-safe; needs no closing.
 */
public final class DirectPort {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    /** A standalone node has applied each sequence that one of its clients has seen. */
    private static final long SEQUENCE_TIMEOUT_MS = 0;

    private final Node node;
    private final AccessKey key;
    private final Protocol protocol;
    private final Entrance entrance;
    private final StageGuest stage;
    private final AnswerTime answerTime = new AnswerTime(Runtime.getRuntime().availableProcessors());

    /** Creates a port of a standalone node. */
    public DirectPort(final Node node) {
        final Keys keys = new Keys();
        final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, task -> {
            final Thread thread = new Thread(task, "suanpan-sequences");
            thread.setDaemon(true);
            return thread;
        });
        timer.setKeepAliveTime(1, TimeUnit.SECONDS);
        timer.allowCoreThreadTimeOut(true);
        this.node = node;
        this.key = keys.find((byte[]) null);
        this.protocol = new Protocol(node, keys, new SequenceWait(node.status()::sequence, SEQUENCE_TIMEOUT_MS, timer));
        this.entrance = Entrance.inOrder(node);
        this.stage = node.host().source().guest();
    }

    /**
     * Runs a request of the Java client. Never waits for the disk.
     *
     * @param isAwaited true = the calling thread has nothing to do until the answer, so it may run the ledger itself
     * @param receiver  gets the answer once, on any thread; must neither wait nor throw
     */
    public void send(final byte[] request, final boolean isAwaited, final Consumer<byte[]> receiver) {
        StackRoom.requireToSubmit();
        final UnsafeBuffer bytes = new UnsafeBuffer(request);
        final int count = bytes.getChar(Wire.STATUS_OFFSET, ORDER);
        final int options = bytes.getChar(Wire.OPTIONS_OFFSET, ORDER);
        final CommandBatch batch = CommandBatch.onHeap(count);
        batch.addAll(bytes, request.length - (count << CommandFrame.SHIFT), count);
        final Answer answer = new Answer(node, receiver);
        answer.expect(bytes.getLong(Wire.NUMBER_OFFSET, ORDER), options);
        if ((options & Protocol.QUESTIONS) != 0) {
            protocol.answerQuestion(batch, options, key, answer);
            return;
        }
        final Protocol.Denial denial = protocol.check(batch, options, key);
        if (!node.status().isRunning()) {
            answer.onRefused(Submission.STOPPED, batch);
        } else if (denial != null) {
            answer.refuse(denial.status(), denial.text());
        } else if ((options & Wire.LOCAL) != 0) {
            protocol.answerLocally(batch, options, key, bytes.getLong(Wire.HEADER_BYTES, ORDER), answer);
        } else if (isAwaited) {
            execute(batch, answer);
        } else {
            entrance.send(batch, answer);
        }
    }

    private void execute(final CommandBatch batch, final Answer answer) {
        final boolean isAnnounced = stage.announceCaller(batch);
        try {
            entrance.send(batch, answer);
        } finally {
            if (isAnnounced) {
                stage.runOwn(answer);
            }
        }
        if (!answer.isSent) {
            answer.time(answerTime);
            answerTime.spin(() -> answer.isSent);
        }
    }

    /** Answer in an array of its own. */
    private static final class Answer extends Response {
        private final Consumer<byte[]> receiver;
        private byte[] bytes;
        private long startNs;
        /** Null = nobody measures the wait. */
        private volatile AnswerTime usual;
        private volatile boolean isSent;

        Answer(final Node node, final Consumer<byte[]> receiver) {
            super(node);
            this.receiver = receiver;
        }

        void time(final AnswerTime target) {
            startNs = System.nanoTime();
            usual = target;
        }

        @Override
        protected boolean takeMore(final long more) {
            return true;
        }

        @Override
        protected UnsafeBuffer memory(final int size, final boolean isPlain) {
            bytes = new byte[size];
            return new UnsafeBuffer(bytes);
        }

        @Override
        protected void send() {
            receiver.accept(bytes);
            isSent = true;
            final AnswerTime target = usual;
            if (target != null) {
                target.onAnswer(System.nanoTime() - startNs);
            }
        }
    }
}
