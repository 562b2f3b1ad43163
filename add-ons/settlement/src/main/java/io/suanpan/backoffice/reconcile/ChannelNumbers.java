package io.suanpan.backoffice.reconcile;

import io.suanpan.backoffice.reconcile.bill.Bill;
import io.suanpan.backoffice.reconcile.bill.BillRow;
import io.suanpan.backoffice.reconcile.bill.KeyParts;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.engine.command.OrderName;
import io.suanpan.engine.wire.OrderFrames;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Numbers of one channel that our payments and steps have. They translate the rows of a bill that has none of our numbers. Any thread. */
public interface ChannelNumbers {
    /** Orders of those among some numbers that the books know. */
    Map<String, OrderName> orders(Set<String> numbers);

    /** Our number of the refund, dispute or reversal that has a number of the channel; null = another event of the order has it. */
    String step(OrderName order, String number);

    /** Returns true if a row can have a number of the channel where ours would be. */
    static boolean concern(final BillRow row) {
        return row.kind().isOfOrder() ? row.merchantNo().equals(row.channelNo()) : !row.key().order().isEmpty();
    }

    /** Gives such rows among some of a bill our numbers, as far as the books know theirs. */
    default List<BillRow> translate(final List<BillRow> rows, final Bill bill) {
        final Map<String, OrderName> orders = orders(rows.stream().filter(ChannelNumbers::concern)
            .flatMap(row -> Stream.of(ownNumber(row), numberOfOrder(row)))
            .filter(OrderFrames::isChannelNumber).collect(Collectors.toSet()));
        return rows.stream().map(row -> concern(row) ? translate(row, orders, bill) : row).toList();
    }

    private BillRow translate(final BillRow row, final Map<String, OrderName> orders, final Bill bill) {
        final OrderName own = orders.get(ownNumber(row));
        final OrderName order = own != null ? own : orders.get(numberOfOrder(row));
        if (order == null) {
            return row;
        }
        final String step = own == null || row.kind() == Kind.PAYMENT ? null : step(own, row.channelNo());
        final boolean keepsNumber = row.kind().isDispute() ? bill.numbersDisputes() : own == null;
        final boolean isOfStep = step != null && (!row.kind().isDispute() || bill.numbersDisputes());
        final String number = isOfStep ? step : keepsNumber ? row.merchantNo() : order.number();
        final boolean namesOrder = !row.kind().isDispute() && !number.equals(order.number());
        return new BillRow(row.kind(), row.status(), row.amount(), number, row.channelNo(), row.time(), row.line(),
            row.kind().isDispute() ? order.number() : number, new KeyParts(namesOrder ? order.number() : "", order.scope(), false));
    }

    private static String ownNumber(final BillRow row) {
        return row.kind().isOfOrder() ? row.channelNo() : "";
    }

    private static String numberOfOrder(final BillRow row) {
        return row.kind().isDispute() ? row.orderNo() : row.key().order();
    }
}
