package com.jeequan.jeepay.pay.channel;

import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.core.entity.RefundOrder;
import com.jeequan.jeepay.pay.model.MchAppConfigContext;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg;
import com.jeequan.jeepay.pay.rqrs.refund.RefundOrderRQ;

/** Stand-in with the members that the Suanpan classes use. */
public interface IRefundService {
    String getIfCode();

    String preCheck(RefundOrderRQ request, RefundOrder refund, PayOrder order);

    ChannelRetMsg refund(RefundOrderRQ request, RefundOrder refund, PayOrder order, MchAppConfigContext app) throws Exception;

    ChannelRetMsg query(RefundOrder refund, MchAppConfigContext app) throws Exception;
}
