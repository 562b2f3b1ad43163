package cn.iocoder.yudao.module.pay.service.wallet;

import cn.iocoder.yudao.framework.common.exception.ErrorCode;
import cn.iocoder.yudao.framework.common.exception.ServiceException;
import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletTransactionDO;
import cn.iocoder.yudao.module.pay.enums.ErrorCodeConstants;
import cn.iocoder.yudao.module.pay.enums.wallet.PayWalletBizTypeEnum;
import cn.iocoder.yudao.module.pay.service.wallet.bo.WalletTransactionCreateReqBO;
import io.suanpan.spring.Amount;
import io.suanpan.spring.Receipt;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletDeclinedException;
import io.suanpan.spring.WalletOperations;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/**
 * Wallet service of ruoyi-vue-pro with the balances in Suanpan. It replaces the four methods that change a balance; the
 * inherited {@code orderPay} and {@code orderRefund} call them with the id of the order or refund.
 *
 * <p>ruoyi treats every exception as a failed payment. That is correct here only because each method runs in a
 * transaction: a call that throws moves no money.
 */
@Service
@Primary
public class SuanpanPayWalletService extends PayWalletServiceImpl {
    static final String CURRENCY = "CNY";

    private final WalletOperations wallets;
    private final PayWalletTransactionService lines;
    private final JdbcTemplate jdbc;

    public SuanpanPayWalletService(final WalletOperations wallets, @Lazy final PayWalletTransactionService lines,
        final DataSource dataSource) {
        this.wallets = wallets;
        this.lines = lines;
        this.jdbc = new JdbcTemplate(dataSource);
    }

    @Override
    @Transactional(rollbackFor = Exception.class)
    public PayWalletTransactionDO reduceWalletBalance(final Long walletId, final Long bizId, final PayWalletBizTypeEnum type,
        final Integer price) {
        if (type != PayWalletBizTypeEnum.PAYMENT && type != PayWalletBizTypeEnum.RECHARGE_REFUND) {
            throw new IllegalArgumentException("bizType: must be PAYMENT or RECHARGE_REFUND, is " + type);
        }
        final String number = type.name() + "-" + bizId;
        final Receipt receipt = call(walletId, ErrorCodeConstants.WALLET_BALANCE_NOT_ENOUGH, wallet -> type == PayWalletBizTypeEnum.PAYMENT
            ? wallets.debit(number, wallet, Amount.minor(price)) : wallets.takeFrozen(number, wallet, Amount.minor(price)));
        return writeLine(walletId, bizId.toString(), type, -price, receipt);
    }

    /** A refund is a credit here, so that payments from before the import can be refunded. ruoyi checks its amount. */
    @Override
    @Transactional(rollbackFor = Exception.class)
    public PayWalletTransactionDO addWalletBalance(final Long walletId, final String bizId, final PayWalletBizTypeEnum type,
        final Integer price) {
        if (type == PayWalletBizTypeEnum.PAYMENT || type == PayWalletBizTypeEnum.RECHARGE_REFUND) {
            throw new IllegalArgumentException("bizType: " + type + " cannot add to a balance");
        }
        // A correction by an administrator can be negative, and has no number: its bizId is the id of the user.
        final boolean isCorrection = type == PayWalletBizTypeEnum.UPDATE_BALANCE;
        final String number = type.name() + "-" + (isCorrection ? UUID.randomUUID() : walletId + "-" + bizId);
        final Receipt receipt = call(walletId, ErrorCodeConstants.WALLET_BALANCE_NOT_ENOUGH, wallet -> isCorrection && price < 0
            ? wallets.debit(number, wallet, Amount.minor(-price)) : wallets.credit(number, wallet, Amount.minor(price)));
        return writeLine(walletId, bizId, type, price, receipt);
    }

    @Override
    @Transactional(rollbackFor = Exception.class)
    public void freezePrice(final Long walletId, final Integer price) {
        call(walletId, ErrorCodeConstants.WALLET_BALANCE_NOT_ENOUGH, wallet -> wallets.freeze(newNumber(), wallet, Amount.minor(price)));
    }

    @Override
    @Transactional(rollbackFor = Exception.class)
    public void unfreezePrice(final Long walletId, final Integer price) {
        call(walletId, ErrorCodeConstants.WALLET_FREEZE_PRICE_NOT_ENOUGH,
            wallet -> wallets.unfreeze(newNumber(), wallet, Amount.minor(price)));
    }

    /** ruoyi passes no number to a freeze or an unfreeze. So each committed call counts, as in its own service. */
    private static String newNumber() {
        return UUID.randomUUID().toString();
    }

    private Receipt call(final Long walletId, final ErrorCode notEnough, final Function<Wallet, Receipt> operation) {
        if (getWallet(walletId) == null) {
            throw new ServiceException(ErrorCodeConstants.WALLET_NOT_FOUND);
        }
        try {
            return operation.apply(wallets.open(walletId.toString(), Wallet.USER, CURRENCY));
        } catch (final WalletDeclinedException e) {
            throw e.isInsufficientFunds() ? new ServiceException(notEnough) : e;
        }
    }

    private PayWalletTransactionDO writeLine(final Long walletId, final String bizId, final PayWalletBizTypeEnum type, final int change,
        final Receipt receipt) {
        if (receipt.isRepeat()) { // MySQL hides a line that was committed after this transaction began
            return Optional.ofNullable(lines.getWalletTransaction(bizId, type))
                .orElseThrow(() -> new IllegalStateException("a concurrent request has made " + type + " " + bizId));
        }
        if (type == PayWalletBizTypeEnum.PAYMENT || type == PayWalletBizTypeEnum.PAYMENT_REFUND) {
            jdbc.update("UPDATE pay_wallet SET total_expense = total_expense - ? WHERE id = ?", change, walletId);
        } else if (type == PayWalletBizTypeEnum.RECHARGE || type == PayWalletBizTypeEnum.RECHARGE_REFUND) {
            jdbc.update("UPDATE pay_wallet SET total_recharge = total_recharge + ? WHERE id = ?", change, walletId);
        }
        final WalletTransactionCreateReqBO line = new WalletTransactionCreateReqBO();
        line.setWalletId(walletId);
        line.setPrice(change);
        line.setBalance(Math.toIntExact(receipt.balance()));
        line.setBizId(bizId);
        line.setBizType(type.getType());
        line.setTitle(type.getDescription());
        return lines.createWalletTransaction(line);
    }
}
