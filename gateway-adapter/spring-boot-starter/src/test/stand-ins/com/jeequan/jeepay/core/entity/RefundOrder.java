package com.jeequan.jeepay.core.entity;

/** Stand-in with the members that the Suanpan classes use. */
public class RefundOrder {
    public String refundOrderId;
    public String payOrderId;
    public Long refundAmount;

    public String getRefundOrderId() {
        return refundOrderId;
    }

    public String getPayOrderId() {
        return payOrderId;
    }

    public Long getRefundAmount() {
        return refundAmount;
    }
}
