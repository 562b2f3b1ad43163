package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;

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
        return new Search(channel, channelNumber);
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

    private static final class Search extends Request<OrderName> {
        private final long channel;
        private final String channelNumber;

        Search(final long channel, final String channelNumber) {
            this.channel = channel;
            this.channelNumber = channelNumber;
        }

        @Override
        int commands() {
            return 1;
        }

        @Override
        int references() {
            return 1;
        }

        @Override
        int options() {
            return Message.LOCAL;
        }

        @Override
        void write(final Message message) {
            final int at = message.add(Operation.FIND_ORDER);
            message.frames().putLong(at + Layout.CALL_CHANNEL, channel);
            message.attach(Layout.OF_CHANNEL_NUMBER, channelNumber);
        }

        @Override
        OrderName read(final Answer answer, final int first, final boolean wasLost) {
            return Read.isFound(answer, first) ? new OrderName(answer.frame(first)) : null;
        }
    }
}
