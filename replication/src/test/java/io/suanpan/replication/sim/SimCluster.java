package io.suanpan.replication.sim;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.replication.client.ClusterSession;
import io.suanpan.replication.wire.BooksQuestion;
import io.suanpan.replication.wire.IngressMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Three simulated members with one log and its elections, with Raft's guarantees. An entry that a majority has is never
 * lost. An entry that only the leader has may be lost or survive. Only the leader of a term answers what was appended
 * in it.
 */
final class SimCluster implements ClusterSession.Opener {
    static final int MEMBERS = 3;
    private static final int NOBODY = -1;

    private final Random random;
    private final Faults faults;
    private final boolean remembersAll;
    private final SimMember[] members = new SimMember[MEMBERS];
    private final List<LogEntry> log = new ArrayList<>();
    private final List<SimSession> sessions = new ArrayList<>();
    private final StaleReads stale = new StaleReads();
    private int committed;
    private int leader;
    private int down = NOBODY;
    private long term;
    private int elections;

    SimCluster(final Random random, final Faults faults, final boolean remembersAll) {
        this.random = random;
        this.faults = faults;
        this.remembersAll = remembersAll;
        for (int i = 0; i < MEMBERS; i++) {
            members[i] = new SimMember(remembersAll);
        }
    }

    @Override
    public ClusterSession open(final ClusterSession.Events events) {
        final SimSession session = new SimSession(this, random, events);
        sessions.add(session);
        return session;
    }

    boolean hasLeader() {
        return leader != NOBODY;
    }

    boolean remembersAll() {
        return remembersAll;
    }

    int elections() {
        return elections;
    }

    List<LogEntry> log() {
        return log;
    }

    SimMember[] members() {
        return members;
    }

    /** Connects a session that waits for it. */
    void connect() {
        if (hasLeader()) {
            sessions.stream().filter(SimSession::isConnecting).forEach(session -> session.connect(leader, term));
        }
    }

    /** A message arrives at the leader, which appends it. */
    void append(final long nowNs) {
        final List<SimSession> due = sessions.stream().filter(session -> !session.ingress.isEmpty()).toList();
        if (due.isEmpty() || !hasLeader()) {
            return;
        }
        final SimSession session = due.get(random.nextInt(due.size()));
        final boolean isOdd = faults.losesSingleMessages() && random.nextInt(10) == 0;
        final SimSession.Ingress next = session.ingress.remove(isOdd ? random.nextInt(session.ingress.size()) : 0);
        if (isOdd && random.nextInt(3) == 0) {
            session.ingress.add(next); // and once more
        }
        if (next.term == term && (!isOdd || random.nextInt(2) == 0)) {
            log.add(new LogEntry(next.bytes, session, term, nowNs));
        }
        if (faults.answersEarly()) {
            apply(leader, log.size());
        }
    }

    /** Appends so many declined payments of somebody else that all earlier records leave the memory. */
    void age(final long nowNs) {
        final CommandBatch batch = new CommandBatch(CommandBatch.MAX_COMMANDS);
        for (long id = 1; id <= 9L * CommandBatch.MAX_COMMANDS; id++) {
            batch.transfer(Operation.TRANSFER).idLo(id).idHi(term + 1).debitAccountId(98).creditAccountId(99).amount(1).ledger(1).code(1);
            if (batch.count() == batch.capacity()) {
                log.add(new LogEntry(message(batch), null, term, nowNs));
                batch.clear();
            }
        }
    }

    static byte[] message(final CommandBatch batch) {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[IngressMessage.bytes(batch.count())]);
        CommandFrame.control(batch.buffer(), (batch.count() - 1) * CommandFrame.BYTES, CommandFrame.END_OF_BATCH);
        IngressMessage.putCommandsHeader(message, 0, 1, batch.count());
        message.putBytes(IngressMessage.HEADER_BYTES, batch.buffer(), 0, batch.count() * CommandFrame.BYTES);
        return message.byteArray();
    }

    /** Commits some or all entries of the leader, because a majority has them. */
    void commit() {
        committed += random.nextInt(log.size() - committed + 1);
    }

    /** Lets a member apply some committed entries. */
    void apply() {
        apply(random.nextInt(MEMBERS), committed);
    }

    private void apply(final int member, final int to) {
        if (member == down) {
            return;
        }
        final int end = members[member].applied() + random.nextInt(Math.max(1, to - members[member].applied() + 1));
        while (members[member].applied() < end) {
            final LogEntry entry = log.get(members[member].applied());
            final boolean answers = member == leader && entry.term() == term && entry.session() != null;
            members[member].apply(entry, answers ? answer(entry) : bytes -> {});
        }
    }

    private Consumer<byte[]> answer(final LogEntry entry) {
        return bytes -> entry.session()
            .answer(faults.staleReads() && entry.message().length != BooksQuestion.BYTES ? stale.answer(entry, bytes) : bytes);
    }

    /** Lets something arrive at a client. */
    void deliver() {
        if (!sessions.isEmpty()) {
            sessions.get(random.nextInt(sessions.size())).deliver(faults);
        }
    }

    void kill() {
        if (!hasLeader() || down != NOBODY) {
            return;
        }
        down = leader;
        leader = NOBODY;
        sessions.forEach(SimSession::loseAnswers);
    }

    /** A member that has all that is committed leads, with some of what else there is; from then on that is committed, too. */
    void elect() {
        if (hasLeader()) {
            return;
        }
        final int survivors = committed + random.nextInt(log.size() - committed + 1);
        log.subList(survivors, log.size()).clear();
        committed = survivors;
        do {
            leader = random.nextInt(MEMBERS);
        } while (leader == down);
        term++;
        elections++;
        for (final SimSession session : sessions) {
            if (session.isConnected()) {
                session.elect(leader, term);
            }
        }
    }

    /** The member that was killed comes back, with nothing, and begins at the start of the log. */
    void restart() {
        if (down != NOBODY && hasLeader()) {
            members[down] = new SimMember(remembersAll);
            down = NOBODY;
        }
    }

    void endSession() {
        final List<SimSession> open = sessions.stream().filter(SimSession::isConnected).toList();
        if (!open.isEmpty()) {
            open.get(random.nextInt(open.size())).end("session lost");
        }
    }

    /** Starts all members, and lets them apply everything. */
    void settle() {
        elect();
        restart();
        committed = log.size();
        for (int i = 0; i < MEMBERS; i++) {
            while (members[i].applied() < log.size()) {
                apply(i, committed);
            }
        }
    }

    static IngressMessage message(final LogEntry entry) {
        return new IngressMessage().wrap(new UnsafeBuffer(entry.message()), 0, entry.message().length);
    }
}
