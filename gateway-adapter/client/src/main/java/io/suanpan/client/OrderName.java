package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Scope and number of an order, found by a number of its channel. Immutable.
 *
 * <pre>{@code
 * OrderName name = client.execute(OrderName.find(CHANNEL, "4200001234"));
 * client.execute(OrderCommand.dispute(name.number(), "D-1").scope(name.scope()).channel(CHANNEL, "CB-77"));
 * }</pre>
 */
public final class OrderName {
    private static final int MOST_NUMBERS = 4_095;

    private final String scope;
    private final String number;

    private OrderName(final ByteBuffer frame) {
        scope = Scopes.read(frame, Layout.FOUND_SCOPE);
        number = Layout.text(frame, Layout.FOUND_TEXT, Layout.REFERENCE_BYTES);
    }

    /** Finds the order whose payment or step has a number of a {@linkplain OrderCommand#channel channel}; null = none has. */
    public static Request<OrderName> find(final long channel, final String channelNumber) {
        OrderCommand.requireChannel(channel, channelNumber);
        return new Search<>(channel, Collections.singletonList(channelNumber), 0,
            frames -> frames.get(0) == null ? null : new OrderName(frames.get(0)));
    }

    /** The same for 1 to 4,095 numbers. The answer has an entry for each, in their order. */
    public static Request<List<OrderName>> findAll(final long channel, final List<String> channelNumbers) {
        return search(channel, channelNumbers, 0, OrderName::new);
    }

    /** As {@link #findAll}, but finds the id of the first posting of each step. A payment or an authorization is no step. */
    public static Request<List<UUID>> findPostings(final long channel, final List<String> channelNumbers) {
        return search(channel, channelNumbers, Layout.FINDS_POSTING, frame -> Layout.id(frame, Layout.RESULT_ID_LO));
    }

    /** Scope of the order; null = none. */
    public String scope() {
        return scope;
    }

    /** Number of the order. */
    public String number() {
        return number;
    }

    /** Reads the whole order. */
    public Request<OrderRecord> read() {
        return OrderRecord.read(scope, number);
    }

    /** Searches for some numbers. The flags tell what each answer has. */
    private static <T> Request<List<T>> search(final long channel, final List<String> channelNumbers, final int flags,
        final Function<ByteBuffer, T> toFound) {
        Layout.inRange("channel numbers", channelNumbers.size(), 1, MOST_NUMBERS);
        channelNumbers.forEach(each -> OrderCommand.requireChannel(channel, each));
        return new Search<>(channel, new ArrayList<>(channelNumbers), flags,
            frames -> frames.stream().map(frame -> frame == null ? null : toFound.apply(frame)).collect(Collectors.toList()));
    }

    private static final class Search<T> extends Request<T> {
        private final long channel;
        private final List<String> channelNumbers;
        private final int flags;
        /** Takes a frame for each number; null = it was not found. */
        private final Function<List<ByteBuffer>, T> toAnswer;

        Search(final long channel, final List<String> channelNumbers, final int flags, final Function<List<ByteBuffer>, T> toAnswer) {
            this.channel = channel;
            this.channelNumbers = channelNumbers;
            this.flags = flags;
            this.toAnswer = toAnswer;
        }

        @Override
        int commands() {
            return channelNumbers.size();
        }

        @Override
        int references() {
            return channelNumbers.size();
        }

        @Override
        int options() {
            return Message.LOCAL;
        }

        @Override
        void write(final Message message) {
            for (final String channelNumber : channelNumbers) {
                final int at = message.add(Operation.FIND_ORDER);
                message.frames().putShort(at + Layout.FLAGS, (short) flags).putLong(at + Layout.CALL_CHANNEL, channel);
                message.attach(Layout.OF_CHANNEL_NUMBER, channelNumber);
            }
        }

        @Override
        T read(final Answer answer, final int first, final boolean wasLost) {
            return toAnswer.apply(IntStream.range(first, first + channelNumbers.size())
                .mapToObj(index -> Read.isFound(answer, index) ? answer.frame(index) : null).collect(Collectors.toList()));
        }
    }
}
