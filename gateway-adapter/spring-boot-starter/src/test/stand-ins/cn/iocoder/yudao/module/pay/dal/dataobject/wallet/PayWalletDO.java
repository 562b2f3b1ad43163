package cn.iocoder.yudao.module.pay.dal.dataobject.wallet;

/** Stand-in with the members that the Suanpan classes use. */
public class PayWalletDO {}
