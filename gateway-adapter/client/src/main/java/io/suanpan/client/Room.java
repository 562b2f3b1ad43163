package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.util.function.Function;
import java.util.stream.Stream;

/** Size and use of a node's tables, and the version of its rules. Immutable. */
final class Room {
    private static final int RULES_WITH_NAMES = 3;

    final long accounts;
    final long accountsUsed;
    final long holds;
    final long holdsUsed;
    final long namesUsed;
    final long rules;
    /** Whether the rules have names and dry runs. */
    final boolean hasNewRules;
    final boolean servesPostings;

    private Room(final long... numbers) {
        rules = numbers[5];
        accounts = numbers[0];
        accountsUsed = numbers[1];
        holds = numbers[2];
        holdsUsed = numbers[3];
        namesUsed = numbers[4];
        hasNewRules = numbers[5] >= RULES_WITH_NAMES;
        servesPostings = numbers.length > 6 && numbers[6] == 1;
    }

    /** Asks the connected node; null = its build is too old to say. */
    static Room of(final SuanpanClient client) {
        try {
            return client.execute(read(room -> room));
        } catch (final IllegalArgumentException e) {
            return null;
        }
    }

    static <T> Request<T> read(final Function<Room, T> part) {
        return new Question<>(part);
    }

    private static final class Question<T> extends Request<T> {
        private final Function<Room, T> part;

        Question(final Function<Room, T> part) {
            this.part = part;
        }

        @Override
        int commands() {
            return 1;
        }

        @Override
        int options() {
            return Message.ROOM;
        }

        @Override
        void write(final Message message) {
            message.add(Operation.LOOKUP_ACCOUNT.frame());
        }

        @Override
        T read(final Answer answer, final int first, final boolean wasLost) {
            return part.apply(new Room(Stream.of(answer.text().split(" ", -1)).mapToLong(Long::parseLong).toArray()));
        }
    }
}
