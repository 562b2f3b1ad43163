package cn.iocoder.yudao.module.pay.enums;

import cn.iocoder.yudao.framework.common.exception.ErrorCode;

/** Stand-in with the members that the Suanpan classes use. */
public interface ErrorCodeConstants {
    ErrorCode WALLET_NOT_FOUND = new ErrorCode("WALLET_NOT_FOUND");

    ErrorCode WALLET_BALANCE_NOT_ENOUGH = new ErrorCode("WALLET_BALANCE_NOT_ENOUGH");

    ErrorCode WALLET_FREEZE_PRICE_NOT_ENOUGH = new ErrorCode("WALLET_FREEZE_PRICE_NOT_ENOUGH");
}
