package cn.iocoder.yudao.module.pay.service.wallet;

import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletDO;
import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletTransactionDO;
import cn.iocoder.yudao.module.pay.enums.wallet.PayWalletBizTypeEnum;

/** Stand-in with the members that the Suanpan classes use. */
public interface PayWalletService {
    PayWalletDO getWallet(Long walletId);

    PayWalletTransactionDO reduceWalletBalance(Long walletId, Long bizId, PayWalletBizTypeEnum type, Integer price);

    PayWalletTransactionDO addWalletBalance(Long walletId, String bizId, PayWalletBizTypeEnum type, Integer price);

    void freezePrice(Long walletId, Integer price);

    void unfreezePrice(Long walletId, Integer price);
}
