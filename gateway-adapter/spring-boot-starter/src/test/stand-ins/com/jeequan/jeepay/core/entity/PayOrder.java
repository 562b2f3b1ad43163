package com.jeequan.jeepay.core.entity;

/** Stand-in with the members that the Suanpan classes use. */
public class PayOrder {
    public String payOrderId;
    public String mchNo;
    public String currency;
    public Long amount;
    public String channelUser;

    public String getPayOrderId() {
        return payOrderId;
    }

    public String getMchNo() {
        return mchNo;
    }

    public String getCurrency() {
        return currency;
    }

    public Long getAmount() {
        return amount;
    }

    public String getChannelUser() {
        return channelUser;
    }
}
