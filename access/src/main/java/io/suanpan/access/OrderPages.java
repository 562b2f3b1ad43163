package io.suanpan.access;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RowMemory;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Request for a page of an account's orders, and its answer, as in {@code docs/reference/protocol.md}. Stateless. */
final class OrderPages {

    static final String RULE = "a list of orders must be one frame with a limit from 1 to " + OrderList.MOST_ORDERS
        + ", a known state or 0, and no negative account, time or date; " + OrderList.WITHOUT_ACCOUNT;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int TO_NS = 8;
    private static final int FROM_DATE = 16;
    private static final int TO_DATE = 20;
    private static final int LIMIT = 24;
    private static final int STATE = 28;
    private static final int START_NS = 32;
    private static final int OWN = 40;

    private OrderPages() {}

    /** Reads a request; null = it is malformed. */
    static OrderList list(final CommandBatch frames) {
        final UnsafeBuffer frame = frames.buffer();
        final int state = frame.getInt(STATE, ORDER);
        if (frames.count() != 1 || state < 0 || state > OrderState.values().length) {
            return null;
        }
        final OrderList list = new OrderList(frame.getLong(0, ORDER), state == 0 ? null : OrderState.ofNumber(state),
            frame.getInt(FROM_DATE, ORDER), frame.getInt(TO_DATE, ORDER), frame.getInt(LIMIT, ORDER), frame.getLong(TO_NS, ORDER),
            frame.getLong(START_NS, ORDER),
            frame.getInt(OWN, ORDER) != 0);
        return list.hasSubject() && list.limit() > 0 && list.limit() <= OrderList.MOST_ORDERS
            && (list.fromDate() | list.toDate() | list.toNs() | list.startNs()) >= 0 ? list : null;
    }

    static void answer(final CompletableFuture<OrderList.Page> search, final AccessKey key, final Response reply) {
        search.thenAccept(page -> {
            final byte[] body = body(page);
            if (reply.takeMore(body.length)) {
                reply.answer(page.orders().size(), body);
            } else {
                reply.refuse(Wire.OVERLOADED, "the node has no memory for so many results");
            }
        }).exceptionally(failure -> {
            refuse(failure.getCause(), key, reply);
            return null;
        });
    }

    private static void refuse(final Throwable cause, final AccessKey key, final Response reply) {
        if (!(cause instanceof OrderList.Refused refused)) {
            reply.onUnknown(cause);
            return;
        }
        switch (refused.code()) {
            case NOT_FOUND -> reply.refuse(Wire.BAD_INPUT, "account_id: there is no account with this id");
            case OUT_OF_BOUNDS -> reply.refuse(Wire.NOT_ALLOWED, key.explain(Refusal.OUT_OF_BOUNDS, 0));
            case DAY_CUT_NEEDED -> reply.refuse(Wire.BAD_INPUT, DayCuts.NO_DATE);
            case BOOK_DATE_NOT_CLOSED -> reply.refuse(Wire.BAD_INPUT, DayCuts.BEFORE_FIRST_DATE);
            case RECALL_NEEDED -> reply.refuse(Wire.NOT_LEADER, "the history of this node has lost records; ask another node");
            default -> reply.refuse(Wire.OVERLOADED, "the node has no room for another list of orders");
        }
    }

    /** The results, their rows, the texts as in an answer with references, and the times of the first and the next page. */
    private static byte[] body(final OrderList.Page page) {
        final ExpandableArrayBuffer body = new ExpandableArrayBuffer();
        final UnsafeBuffer result = new UnsafeBuffer(new byte[ResultFrame.BYTES]);
        final int firstRow = page.orders().size() * ResultFrame.BYTES;
        int rows = 0;
        for (int i = 0; i < page.orders().size(); i++) {
            final ResultBatch results = page.orders().get(i).results();
            final int index = page.orders().get(i).index();
            result.putBytes(0, results.frames().buffer(), results.frames().offset(index), ResultFrame.BYTES);
            ResultFrame.rowPosition(result, 0, rows);
            body.putBytes(i * ResultFrame.BYTES, result, 0, ResultFrame.BYTES);
            results.copyRows(index, body, firstRow + rows * RowMemory.ROW_BYTES);
            rows += results.rows(index).count();
        }
        final int numbers = putTexts(page, OrderTerms::number, body, firstRow + rows * RowMemory.ROW_BYTES);
        body.putBytes(numbers, new byte[rows]);
        final int end = putTexts(page, OrderTerms::scope, body, numbers + rows);
        body.putLong(end, page.startNs(), ORDER);
        body.putLong(end + Long.BYTES, page.nextNs(), ORDER);
        return Arrays.copyOf(body.byteArray(), end + 2 * Long.BYTES);
    }

    /** Returns the offset behind the texts. */
    private static int putTexts(final OrderList.Page page, final Function<OrderTerms, String> text, final ExpandableArrayBuffer body,
        final int first) {
        int at = first;
        for (final OrderList.Found order : page.orders()) {
            final byte[] bytes = text.apply(order.key()).getBytes(StandardCharsets.UTF_8);
            body.putByte(at, (byte) bytes.length);
            body.putBytes(at + 1, bytes);
            at += 1 + bytes.length;
        }
        return at;
    }
}
