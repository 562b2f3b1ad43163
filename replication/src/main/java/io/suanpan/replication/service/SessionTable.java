package io.suanpan.replication.service;

import io.aeron.Aeron;
import io.aeron.cluster.service.ClientSession;
import io.suanpan.access.Keys;
import io.suanpan.engine.host.HistoryReader;
import io.suanpan.replication.wire.EgressMessage;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Answers to all sessions, and the sessions with waiting answers. Owned by the service's thread; allocates when
 * sessions come and go.
 */
final class SessionTable {
    private final EgressHeader header;
    private final int queueBytes;
    private final HistoryReader reader;
    private final Long2ObjectHashMap<SessionAnswers> byId = new Long2ObjectHashMap<>();
    private final List<SessionAnswers> waiting = new ArrayList<>();
    private final List<SessionAnswers> lost = new ArrayList<>();
    private Aeron aeron;
    private int checkedWithdrawals;

    SessionTable(final EgressHeader header, final int queueBytes, final HistoryReader reader) {
        this.header = header;
        this.queueBytes = queueBytes;
        this.reader = reader;
    }

    void open(final ClientSession session) {
        final SessionAnswers answers = new SessionAnswers(session, header, queueBytes, reader);
        byId.put(session.id(), answers);
        if (aeron != null) {
            connect(answers);
        }
    }

    void close(final long sessionId) {
        final SessionAnswers answers = byId.remove(sessionId);
        if (answers != null) {
            answers.disconnect();
            waiting.remove(answers);
            lost.remove(answers);
        }
    }

    SessionAnswers of(final long sessionId) {
        return byId.get(sessionId);
    }

    /** Sends answers from now on, because this node became the leader. */
    void lead(final Aeron client) {
        aeron = client;
        byId.values().forEach(this::connect);
    }

    /** Drops all answers from now on, because this node is not the leader. */
    void follow() {
        aeron = null;
        byId.values().forEach(SessionAnswers::disconnect);
        waiting.clear();
        lost.clear();
    }

    private void connect(final SessionAnswers answers) {
        answers.connect(aeron);
        note(answers);
    }

    /** Updates the sets of waiting and lost sessions after an answer. */
    void note(final SessionAnswers answers) {
        if (answers.isLost()) {
            if (!lost.contains(answers)) {
                lost.add(answers);
            }
        } else if (answers.isWaiting() && !waiting.contains(answers)) {
            waiting.add(answers);
        }
    }

    /** Sends a message to all sessions. */
    void tellAll(final DirectBuffer buffer, final int offset, final int length) {
        for (final SessionAnswers answers : byId.values()) {
            answers.onAnswer(buffer, offset, length);
            note(answers);
        }
    }

    /** Sends as many waiting answers as there is room for; returns 0 if it has sent none. */
    int poll() {
        int work = 0;
        for (int i = waiting.size() - 1; i >= 0; i--) {
            final SessionAnswers answers = waiting.get(i);
            work += answers.poll();
            if (!answers.isWaiting()) {
                waiting.remove(i);
                note(answers);
            }
        }
        return work;
    }

    /** Gives up the sessions whose keys are no longer valid. */
    void checkKeys(final Keys keys) {
        checkedWithdrawals = keys.withdrawals();
        for (final SessionAnswers answers : byId.values()) {
            answers.checkKey(keys);
            note(answers);
        }
    }

    /** The same, if a key has changed since the last check. Otherwise it costs one read. */
    void checkChangedKeys(final Keys keys) {
        if (keys.withdrawals() != checkedWithdrawals) {
            checkKeys(keys);
        }
    }

    /** Closes all sessions but those of members. Call it only while a message of the log is handled. */
    void closeClients() {
        for (final SessionAnswers answers : byId.values()) {
            if (answers.session().responseStreamId() != EgressMessage.MEMBER_STREAM) {
                answers.lose();
                note(answers);
            }
        }
        closeLost();
    }

    /** Closes the lost sessions. Call it only while a message or timer of the log is handled. */
    void closeLost() {
        for (int i = lost.size() - 1; i >= 0; i--) {
            final SessionAnswers answers = lost.get(i);
            answers.session().close();
            if (answers.session().isClosing()) {
                lost.remove(i);
            }
        }
    }

    boolean hasLost() {
        return !lost.isEmpty();
    }
}
