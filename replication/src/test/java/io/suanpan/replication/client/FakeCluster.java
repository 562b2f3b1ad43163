package io.suanpan.replication.client;

import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.replication.client.ClusterSession.Offer;
import io.suanpan.replication.service.CommandApplier;
import io.suanpan.replication.service.MessageSender;
import io.suanpan.replication.service.Principal;
import io.suanpan.replication.wire.BooksQuestion;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import io.suanpan.replication.wire.MessageRefusal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Logic of one member, with sessions that do only what a test says. One thread at a time. */
final class FakeCluster implements ClusterSession.Opener, MessageSender {
    final List<byte[]> sent = new ArrayList<>();
    final List<FakeSession> sessions = new ArrayList<>();
    final List<byte[]> answers = new ArrayList<>();
    ClusterSession.Offer offer = ClusterSession.Offer.SENT;
    boolean connects = true;
    boolean answersAtOnce;
    RuntimeException failure;
    long principal = Principal.ANYONE;
    int keepAlives;
    private CommandApplier applier = newApplier();
    private long position;

    private static CommandApplier newApplier() {
        return new CommandApplier(
            new Ledger(new LedgerContext().accounts(100).transfers(10_000).holds(100)), (frames, sequence, digest, date, position) -> {},
            new LedgerProgress());
    }

    /** Continues with an empty ledger. */
    void loseAll() {
        applier = newApplier();
    }

    @Override
    public ClusterSession open(final ClusterSession.Events events) {
        if (failure != null) {
            throw failure;
        }
        final FakeSession session = new FakeSession(events);
        sessions.add(session);
        return session;
    }

    FakeSession session() {
        return sessions.get(sessions.size() - 1);
    }

    Ledger ledger() {
        return applier.ledger();
    }

    static IngressMessage message(final byte[] bytes) {
        return new IngressMessage().wrap(new UnsafeBuffer(bytes), 0, bytes.length);
    }

    /** Correlation ids of all that was sent, in order. */
    List<Long> sentIds() {
        return sent.stream().map(bytes -> message(bytes).correlationId()).toList();
    }

    /** Applies a sent message, and returns the answers. */
    List<byte[]> apply(final int index) {
        answers.clear();
        final byte[] bytes = sent.get(index);
        position += bytes.length;
        applier.onMessage(new UnsafeBuffer(bytes), 0, bytes.length, position, position, this);
        return List.copyOf(answers);
    }

    /** Applies a message that was sent, and answers it. */
    void applyAndAnswer(final int index) {
        apply(index).forEach(session()::answer);
    }

    static byte[] refusal(final long correlationId, final MessageRefusal refusal) {
        final byte[] bytes = new byte[EgressMessage.HEADER_BYTES];
        EgressMessage.putRefused(new UnsafeBuffer(bytes), 0, correlationId, refusal);
        return bytes;
    }

    @Override
    public long principal() {
        return principal;
    }

    @Override
    public void onAnswer(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        answers.add(bytes);
    }

    /** Session that delivers the events that the test has prepared, one per poll. */
    final class FakeSession implements ClusterSession {
        final Queue<Runnable> due = new ArrayDeque<>();
        final Events events;
        boolean isClosed;

        FakeSession(final Events events) {
            this.events = events;
            if (connects) {
                due.add(() -> events.onConnected(0));
            }
        }

        void answer(final byte[] bytes) {
            due.add(() -> events.onMessage(new UnsafeBuffer(bytes), 0, bytes.length));
        }

        void elect(final int leader) {
            due.add(() -> events.onNewLeader(leader));
        }

        void end(final String why) {
            due.add(() -> events.onClosed(new IllegalStateException(why)));
        }

        @Override
        public int poll() {
            final Runnable next = due.poll();
            if (next != null) {
                next.run();
                return 1;
            }
            return 0;
        }

        @Override
        public Offer offer(final DirectBuffer buffer, final int offset, final int length) {
            if (offer == Offer.SENT) {
                final byte[] bytes = new byte[length];
                buffer.getBytes(offset, bytes);
                sent.add(bytes);
                final boolean isQuestion = BooksQuestion.mark(buffer, offset, length) != null;
                if (answersAtOnce || isQuestion) {
                    applyAndAnswer(sent.size() - 1);
                }
                if (isQuestion) {
                    sent.remove(sent.size() - 1);
                }
            }
            return offer;
        }

        @Override
        public boolean keepAlive() {
            keepAlives++;
            return offer == Offer.SENT;
        }

        @Override
        public void close() {
            isClosed = true;
        }
    }
}
