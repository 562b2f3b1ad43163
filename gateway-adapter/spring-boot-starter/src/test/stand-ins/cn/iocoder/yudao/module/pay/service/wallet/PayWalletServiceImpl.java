package cn.iocoder.yudao.module.pay.service.wallet;

import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletDO;

/** Stand-in with the members that the Suanpan classes use. */
public abstract class PayWalletServiceImpl implements PayWalletService {
    @Override
    public PayWalletDO getWallet(final Long walletId) {
        return walletId > 0 ? new PayWalletDO() : null;
    }
}
