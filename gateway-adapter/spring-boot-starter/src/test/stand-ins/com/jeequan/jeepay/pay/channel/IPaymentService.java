package com.jeequan.jeepay.pay.channel;

import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.pay.model.MchAppConfigContext;
import com.jeequan.jeepay.pay.rqrs.AbstractRS;
import com.jeequan.jeepay.pay.rqrs.payorder.UnifiedOrderRQ;

/** Stand-in with the members that the Suanpan classes use. */
public interface IPaymentService {
    String getIfCode();

    boolean isSupport(String wayCode);

    String preCheck(UnifiedOrderRQ request, PayOrder order);

    String customPayOrderId(UnifiedOrderRQ request, PayOrder order, MchAppConfigContext app);

    AbstractRS pay(UnifiedOrderRQ request, PayOrder order, MchAppConfigContext app) throws Exception;
}
