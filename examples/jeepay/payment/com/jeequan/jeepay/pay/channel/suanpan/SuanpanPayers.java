package com.jeequan.jeepay.pay.channel.suanpan;

import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.pay.rqrs.payorder.UnifiedOrderRQ;

/** Finds the user who has agreed to pay an order. Jeepay knows only merchants, so you supply this bean. */
public interface SuanpanPayers {
    /**
     * Checks the user's proof, such as a one-time payment code in the request. Never accept a plain user id:
     * then every merchant could take money from every wallet.
     *
     * @return owner of the wallet, at most 64 characters; null if the proof is not valid for this merchant and amount
     */
    String authorize(UnifiedOrderRQ request, PayOrder order);
}
