package cn.iocoder.yudao.module.pay.service.wallet.bo;

/** Stand-in with the members that the Suanpan classes use. */
public class WalletTransactionCreateReqBO {
    public Long walletId;
    public Integer price;
    public Integer balance;
    public Integer bizType;
    public String bizId;
    public String title;

    public void setWalletId(final Long value) {
        walletId = value;
    }

    public void setPrice(final Integer value) {
        price = value;
    }

    public void setBalance(final Integer value) {
        balance = value;
    }

    public void setBizType(final Integer value) {
        bizType = value;
    }

    public void setBizId(final String value) {
        bizId = value;
    }

    public void setTitle(final String value) {
        title = value;
    }
}
