package com.jeequan.jeepay.pay.channel;

import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.pay.model.MchAppConfigContext;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg;

/** Stand-in with the members that the Suanpan classes use. */
public interface IPayOrderQueryService {
    String getIfCode();

    ChannelRetMsg query(PayOrder order, MchAppConfigContext app) throws Exception;
}
