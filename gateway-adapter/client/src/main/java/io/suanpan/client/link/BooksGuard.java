package io.suanpan.client.link;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Message;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Memory of a client: what it has seen, and whether the connected node has confirmed that and the version of its rules. No call is sent
 * before it has. The {@link Dispatcher} guards it with its lock.
 */
final class BooksGuard {
    /** Oldest version of the rules whose answers the client and its users rely on. */
    private static final int LEAST_RULES = 7;
    /** Place of that version among the numbers of {@link Message#ROOM}. */
    private static final int RULES = 5;

    /** States from the caller that no node has confirmed yet. */
    private final List<Seen> expected = new ArrayList<>();

    private long identity;
    private long sequence;
    private long timestamp;
    /** State in the question that is on its way; null = there is none. */
    private Seen asked;
    private boolean isConfirmed;
    private boolean isAskingRules;
    private boolean hasRules;
    /** Whether to ask again after the next results: an empty ledger gets its identity with its first command. */
    private boolean wantsIdentity;

    /** All that was seen and confirmed. */
    Seen seen() {
        return new Seen(identity, sequence, timestamp);
    }

    /** State for the caller to store. An expected one comes first, because what was seen before may be of books that lack it. */
    Seen toStore() {
        return expected.stream().filter(state -> state.sequence > 0).max(Comparator.comparingLong(state -> state.sequence))
            .orElseGet(this::seen);
    }

    void expect(final Seen state) {
        expected.add(state);
    }

    /** Whether calls may be sent on the connection. */
    boolean allowsCalls() {
        return isConfirmed && expected.isEmpty() && hasRules;
    }

    boolean isAsking() {
        return asked != null || isAskingRules;
    }

    /** Adds the next question to a connection that {@linkplain #allowsCalls allows no calls}. False = one is on its way already. */
    boolean ask(final Connection to) {
        if (isAsking()) {
            return false;
        }
        isAskingRules = isConfirmed && expected.isEmpty();
        if (isAskingRules) {
            to.add(new Message(1, 0, Message.ROOM, 0).bytes(Seen.QUESTION));
        } else {
            asked = isConfirmed ? expected.get(0) : seen();
            to.add(asked.question());
        }
        return true;
    }

    /** Reads the answer to {@link Message#ROOM}. Returns whether the node's rules are new enough. */
    boolean onRoom(final String text) {
        final String[] numbers = text.split(" ", -1);
        isAskingRules = false;
        hasRules = numbers.length > RULES && Long.parseLong(numbers[RULES]) >= LEAST_RULES;
        return hasRules;
    }

    /** Notes that the node has the state in the question, and a ledger with an identity; 0 = without one. */
    void onSame(final long ledger) {
        wantsIdentity = !isConfirmed && ledger == 0;
        isConfirmed = true;
        expected.remove(asked);
        final Seen all = seen().with(asked).with(new Seen(ledger, 0, 0));
        identity = all.identity;
        sequence = all.sequence;
        timestamp = all.timestamp;
        asked = null;
    }

    /** Notes an answer. Returns whether it has added a question to the connection. */
    boolean onResults(final Answer answer, final Connection to) {
        final int newest = answer.newest();
        if (newest >= 0 && answer.sequence(newest) > sequence) {
            sequence = answer.sequence(newest);
            timestamp = answer.timestamp(newest);
        }
        if (!wantsIdentity || asked != null) {
            return false;
        }
        wantsIdentity = false;
        asked = seen();
        to.add(asked.question());
        return true;
    }

    void onConnectionEnded() {
        asked = null;
        isConfirmed = false;
        isAskingRules = false;
        hasRules = false;
        wantsIdentity = false;
    }
}
