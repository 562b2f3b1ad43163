package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.util.function.Function;
import java.util.stream.Stream;

/** Size and use of a node's tables. Immutable. */
final class Room {
    final long accounts;
    final long accountsUsed;
    final long holds;
    final long holdsUsed;
    final long namesUsed;
    final boolean servesPostings;

    private Room(final long... numbers) {
        accounts = numbers[0];
        accountsUsed = numbers[1];
        holds = numbers[2];
        holdsUsed = numbers[3];
        namesUsed = numbers[4];
        servesPostings = numbers[6] == 1;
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
