package io.suanpan.input.bill;

/**
 * Movement in a bill.
 *
 * @param kind       its kind
 * @param status     status that the channel reports
 * @param amount     minor units, in the direction of the kind
 * @param merchantNo number of the order or refund that the merchant chose
 * @param channelNo  number that the channel chose; empty = none
 * @param time       time as the channel writes it; empty = none
 * @param line       line of the bill, from 1
 * @param orderNo    of a dispute: number of the order; otherwise the same as {@code merchantNo}
 * @param key        parts of its order's key that its number lacks
 */
public record BillRow(Kind kind, Status status, long amount, String merchantNo, String channelNo, String time, long line,
    String orderNo, KeyParts key) {

    public BillRow(final Kind kind, final Status status, final long amount, final String merchantNo, final String channelNo,
        final String time, final long line, final String orderNo) {
        this(kind, status, amount, merchantNo, channelNo, time, line, orderNo, KeyParts.NONE);
    }
    public BillRow(final Kind kind, final Status status, final long amount, final String merchantNo, final String channelNo,
        final String time, final long line) {
        this(kind, status, amount, merchantNo, channelNo, time, line, merchantNo);
    }

    /** The row with its scope, and with the number of its order if it has another number itself. */
    BillRow of(final KeyParts shop, final String order) {
        return shop.scope().isEmpty() && (order.isEmpty() || order.equals(merchantNo)) ? this
            : new BillRow(kind, status, amount, merchantNo, channelNo, time, line, orderNo,
                shop.inOrder(order.equals(merchantNo) ? "" : order));
    }

    /** A row of the kind {@link Kind#OTHER} with the number of the order that it names; empty = none. It matches nothing. */
    BillRow naming(final String order) {
        return kind == Kind.OTHER ? of(KeyParts.NONE, order) : this;
    }

    BillRow withStatus(final Status other) {
        return new BillRow(kind, other, amount, merchantNo, channelNo, time, line, orderNo, key);
    }

    /** Row that belongs to no order, with the channel's word for it and the money that we receive. */
    static BillRow beside(final Kind kind, final long received, final String word, final String channelNo, final String time,
        final long line) {
        return new BillRow(kind, Status.SUCCESS, kind.sign() * received, word, channelNo, time, line);
    }
}
