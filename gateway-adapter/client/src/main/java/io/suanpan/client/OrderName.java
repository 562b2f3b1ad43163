package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/**
 * Scope and number of an order, found by a number of its channel. Immutable.
 *
 * <pre>{@code
 * OrderName name = client.execute(OrderName.find(CHANNEL, "4200001234"));
 * client.execute(OrderCommand.dispute(name.number(), "D-1").scope(name.scope()).channel(CHANNEL, "CB-77"));
 * }</pre>
 */
public final class OrderName {
    private final String scope;
    private final String number;

    private OrderName(final ByteBuffer frame) {
        scope = Scopes.read(frame, Layout.FOUND_SCOPE);
        number = Layout.text(frame, Layout.FOUND_TEXT, Layout.REFERENCE_BYTES);
    }

    /** Finds the order whose payment or step has a number of a {@linkplain OrderCommand#channel channel}; null = none has. */
    public static Request<OrderName> find(final long channel, final String channelNumber) {
        OrderCommand.requireChannel(channel, channelNumber);
        return new Search<>(channel, Collections.singletonList(channelNumber), names -> names.get(0));
    }

    /** The same for 1 to 4,095 numbers. The answer has an entry for each, in their order. */
    public static Request<List<OrderName>> findAll(final long channel, final List<String> channelNumbers) {
        channelNumbers.forEach(number -> OrderCommand.requireChannel(channel, number));
        return new Search<>(channel, new ArrayList<>(channelNumbers), names -> names);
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

    private static final class Search<T> extends Request<T> {
        private final long channel;
        private final List<String> numbers;
        private final Function<List<OrderName>, T> toAnswer;

        Search(final long channel, final List<String> numbers, final Function<List<OrderName>, T> toAnswer) {
            this.channel = channel;
            this.numbers = numbers;
            this.toAnswer = toAnswer;
        }

        @Override
        int commands() {
            return numbers.size();
        }

        @Override
        int references() {
            return numbers.size();
        }

        @Override
        int options() {
            return Message.LOCAL;
        }

        @Override
        void write(final Message message) {
            for (final String number : numbers) {
                final int at = message.add(Operation.FIND_ORDER);
                message.frames().putLong(at + Layout.CALL_CHANNEL, channel);
                message.attach(Layout.OF_CHANNEL_NUMBER, number);
            }
        }

        @Override
        T read(final Answer answer, final int first, final boolean wasLost) {
            final List<OrderName> names = new ArrayList<>();
            for (int i = first; i < first + numbers.size(); i++) {
                names.add(Read.isFound(answer, i) ? new OrderName(answer.frame(i)) : null);
            }
            return toAnswer.apply(names);
        }
    }
}
