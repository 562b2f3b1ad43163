package com.jeequan.jeepay.pay.rqrs.payorder;

import com.jeequan.jeepay.pay.rqrs.AbstractRS;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg;

/** Stand-in with the members that the Suanpan classes use. */
public class UnifiedOrderRS extends AbstractRS {
    public ChannelRetMsg channelRetMsg;

    public void setChannelRetMsg(final ChannelRetMsg value) {
        channelRetMsg = value;
    }
}
