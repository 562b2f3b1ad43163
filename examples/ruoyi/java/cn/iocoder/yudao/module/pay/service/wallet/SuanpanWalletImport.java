package cn.iocoder.yudao.module.pay.service.wallet;

import io.suanpan.spring.Amount;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletOperations;
import javax.sql.DataSource;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Lazy;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;

/**
 * Moves the opening balances from the table {@code pay_wallet_import} into Suanpan, before the application takes requests.
 * It can be interrupted and repeated. A missing table stops the start, because empty wallets would overwrite the balances.
 *
 * <p>It runs only without {@code suanpan.mode}. With that setting, {@link SuanpanGoLiveJob} imports while ruoyi keeps running.
 */
@Component
@ConditionalOnExpression("'${suanpan.mode:}'.isEmpty()")
@Lazy(false)
@DependsOnDatabaseInitialization
public class SuanpanWalletImport implements InitializingBean {
    private final WalletOperations wallets;
    private final JdbcTemplate jdbc;

    public SuanpanWalletImport(final WalletOperations wallets, final DataSource dataSource) {
        this.wallets = wallets;
        this.jdbc = new JdbcTemplate(dataSource);
    }

    @Override
    public void afterPropertiesSet() {
        jdbc.query("SELECT id, balance, freeze_price FROM pay_wallet_import WHERE imported = 0", row -> {
            importWallet(row.getLong(1), row.getLong(2), row.getLong(3));
        });
        jdbc.update("UPDATE pay_wallet_import SET imported = 1 WHERE imported = 0");
    }

    private void importWallet(final long id, final long balance, final long frozen) {
        if (balance < 0 || frozen < 0) {
            throw new IllegalStateException("pay_wallet_import: wallet " + id + " has a negative amount; correct it and start again");
        }
        final Wallet wallet = wallets.open(Long.toString(id), Wallet.USER, SuanpanPayWalletService.CURRENCY);
        wallets.credit("IMPORT-" + id, wallet, Amount.minor(balance + frozen));
        if (frozen > 0) {
            wallets.freeze("IMPORT-" + id, wallet, Amount.minor(frozen));
        }
    }
}
