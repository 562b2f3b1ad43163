package cn.iocoder.yudao.module.pay.enums.wallet;

/** Stand-in with the members that the Suanpan classes use. */
public enum PayWalletBizTypeEnum {
    RECHARGE, RECHARGE_REFUND, PAYMENT, PAYMENT_REFUND, UPDATE_BALANCE, TRANSFER;

    public Integer getType() {
        return ordinal() + 1;
    }

    public String getDescription() {
        return name();
    }
}
