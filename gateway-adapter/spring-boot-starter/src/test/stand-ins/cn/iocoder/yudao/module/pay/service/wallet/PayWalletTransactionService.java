package cn.iocoder.yudao.module.pay.service.wallet;

import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletTransactionDO;
import cn.iocoder.yudao.module.pay.enums.wallet.PayWalletBizTypeEnum;
import cn.iocoder.yudao.module.pay.service.wallet.bo.WalletTransactionCreateReqBO;

/** Stand-in with the members that the Suanpan classes use. */
public interface PayWalletTransactionService {
    PayWalletTransactionDO createWalletTransaction(WalletTransactionCreateReqBO line);

    PayWalletTransactionDO getWalletTransaction(String bizId, PayWalletBizTypeEnum type);
}
