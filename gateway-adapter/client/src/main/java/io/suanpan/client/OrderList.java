package io.suanpan.client;

import io.suanpan.client.api.Internal;
import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Page of the orders that an account pays or receives, newest first. The node needs a history. An unknown account is an
 * {@link IllegalArgumentException}.
 *
 * <pre>{@code
 * for (OrderList list = OrderList.of(MERCHANT).state(OrderState.DISPUTED); list != null;) {
 *     OrderList.Page page = client.execute(list);
 *     page.orders().forEach(order -> System.out.println(order.number() + " " + order.disputed()));
 *     list = page.next();
 * }
 * }</pre>
 */
public final class OrderList extends Request<OrderList.Page> {

    private static final int TO_NS = 8;
    private static final int FROM_DATE = 16;
    private static final int TO_DATE = 20;
    private static final int LIMIT = 24;
    private static final int STATE = 28;
    private static final int START_NS = 32;
    private static final int OWN = 40;
    private static final int MOST_ORDERS = 100;

    private final byte[] bytes;
    private final ByteBuffer frame;

    private OrderList(final byte[] bytes) {
        this.bytes = bytes;
        this.frame = Layout.wrap(bytes);
    }

    /** Lists the orders of an account. */
    public static OrderList of(final long accountId) {
        final OrderList list = new OrderList(new byte[Layout.COMMAND_BYTES]);
        list.frame.putLong(0, Layout.inRange("account_id", accountId, 1, Long.MAX_VALUE));
        return list.limit(MOST_ORDERS);
    }

    /** Lists the orders of all accounts that have an open dispute. Its {@link #state} can also be {@code CHARGED_BACK}; it has no dates. */
    public static OrderList disputed() {
        return new OrderList(new byte[Layout.COMMAND_BYTES]).state(OrderState.DISPUTED).limit(MOST_ORDERS);
    }

    /** Lists only the orders that have a state now. */
    public OrderList state(final OrderState value) {
        return put(STATE, value.ordinal() + 1);
    }

    /** Leaves out split orders in which only other parties have the hold or the dispute. The node then reads no other order. */
    public OrderList own() {
        return put(OWN, 1);
    }

    /** Begins at a book date, inclusive. */
    public OrderList fromDate(final LocalDate value) {
        return put(FROM_DATE, Layout.epochDay(value));
    }

    /** Ends at a book date, inclusive. */
    public OrderList toDate(final LocalDate value) {
        return put(TO_DATE, Layout.epochDay(value));
    }

    /** Sets the most orders of a page: 1 to 100, the default. */
    public OrderList limit(final int value) {
        return put(LIMIT, (int) Layout.inRange("limit", value, 1, MOST_ORDERS));
    }

    /** Account of this list; 0 = all. */
    @Internal
    public long accountId() {
        return frame.getLong(0);
    }

    private OrderList put(final int offset, final int value) {
        frame.putInt(offset, value);
        return this;
    }

    @Override
    int commands() {
        return 1;
    }

    @Override
    int options() {
        return Message.LOCAL | Message.SEARCH | Message.ORDERS;
    }

    @Override
    OrderList asSent() {
        return new OrderList(bytes.clone());
    }

    @Override
    void write(final Message message) {
        message.add(frame);
    }

    @Override
    Page read(final Answer answer, final int first, final boolean wasLost) {
        final List<String> texts = answer.references();
        final List<OrderRecord> orders = new ArrayList<>();
        for (int i = 0; i < answer.results(); i++) {
            orders
                .add(new OrderRecord(answer.frame(i), answer.rowsOfOrder(i), texts.get(texts.size() - answer.results() + i), texts.get(i)));
        }
        final OrderList next = asSent();
        next.frame.putLong(TO_NS, answer.lastLong()).putLong(START_NS, answer.longBeforeLast());
        return new Page(Collections.unmodifiableList(orders), answer.lastLong() == 0 ? null : next);
    }

    /** Orders of a list, and the request for those behind them. */
    public static final class Page {

        private final List<OrderRecord> orders;
        private final OrderList next;

        Page(final List<OrderRecord> orders, final OrderList next) {
            this.orders = orders;
            this.next = next;
        }

        /** Orders with their timelines. There can be none, although a page follows. */
        public List<OrderRecord> orders() {
            return orders;
        }

        /** Request for the next page; null = this is the last one. */
        public OrderList next() {
            return next;
        }
    }
}
