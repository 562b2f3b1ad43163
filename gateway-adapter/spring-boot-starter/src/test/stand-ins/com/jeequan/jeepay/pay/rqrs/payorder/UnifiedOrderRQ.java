package com.jeequan.jeepay.pay.rqrs.payorder;

/** Stand-in with the members that the Suanpan classes and their page use. */
public class UnifiedOrderRQ {
    public String getChannelExtra() {
        return null;
    }
}
