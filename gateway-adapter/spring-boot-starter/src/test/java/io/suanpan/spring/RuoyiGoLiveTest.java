package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cn.iocoder.yudao.framework.common.exception.ServiceException;
import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletTransactionDO;
import cn.iocoder.yudao.module.pay.enums.wallet.PayWalletBizTypeEnum;
import cn.iocoder.yudao.module.pay.service.wallet.PayWalletService;
import cn.iocoder.yudao.module.pay.service.wallet.PayWalletTransactionService;
import cn.iocoder.yudao.module.pay.service.wallet.SuanpanGoLiveJob;
import cn.iocoder.yudao.module.pay.service.wallet.SuanpanPayWalletService;
import cn.iocoder.yudao.module.pay.service.wallet.bo.WalletTransactionCreateReqBO;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** Follows the steps of {@code examples/ruoyi/README.md}. */
class RuoyiGoLiveTest extends GoLiveFixture {
    @Override
    String url() {
        return WalletFixture.h2();
    }

    @Test
    void shouldGoLiveAndBackAsThePageSays() throws IOException {
        jdbc.execute(
            "CREATE TABLE pay_wallet (id BIGINT PRIMARY KEY, balance INT, freeze_price INT, total_expense INT, total_recharge INT)");
        jdbc.execute("INSERT INTO pay_wallet VALUES (8, 500, 50, 0, 0)");
        jdbc.execute(Files.readString(Path.of("../../examples/ruoyi/go-live.sql")));
        final Instance first = start("shadow");
        final PayWalletService service = first.spring().getBean(PayWalletService.class);
        final SuanpanGoLiveJob job = first.spring().getBean("suanpanGoLiveJob", SuanpanGoLiveJob.class);
        service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.PAYMENT, 300);
        service.freezePrice(8L, 30);
        assertThrows(ServiceException.class, () -> service.reduceWalletBalance(8L, 2L, PayWalletBizTypeEnum.PAYMENT, 171));
        assertEquals("mode: SHADOW, wallets: 1, differences: 0, stuck calls: 0", job.execute("import"));
        jdbc.update("UPDATE pay_wallet SET balance = balance + 1");
        assertTrue(assertThrows(IllegalStateException.class, () -> job.execute("report")).getMessage().contains("8 (2004, CNY)"));
        assertThrows(IllegalArgumentException.class, () -> job.execute("cure"));
        job.execute("cure 8");

        start("ledger");
        service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.PAYMENT, 300);
        service.addWalletBalance(8L, "1", PayWalletBizTypeEnum.PAYMENT_REFUND, 100);
        service.unfreezePrice(8L, 30);
        start("shadow");
        service.addWalletBalance(8L, "1", PayWalletBizTypeEnum.PAYMENT_REFUND, 100);
        service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.RECHARGE_REFUND, 40);
        job.execute("report");
        assertEquals("301 10 200", jdbc.queryForObject("SELECT CONCAT_WS(' ', balance, freeze_price, total_expense) FROM pay_wallet",
            String.class));
        ledger.assertBalance(wallet(8).accountId(), 301);
    }

    @Override
    void configure(final AnnotationConfigApplicationContext spring) {
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("page",
            Map.of("suanpan.rows[0].table", "pay_wallet", "suanpan.rows[0].currency", "CNY", "suanpan.rows[0].frozen-column",
                "freeze_price")));
        spring.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));
        spring.registerBean(PayWalletTransactionService.class, Lines::new);
        spring.register(SuanpanPayWalletService.class, SuanpanGoLiveJob.class, GatewaysTest.Transactions.class);
    }

    private static final class Lines implements PayWalletTransactionService {
        @Override
        public PayWalletTransactionDO createWalletTransaction(final WalletTransactionCreateReqBO line) {
            return new PayWalletTransactionDO();
        }

        @Override
        public PayWalletTransactionDO getWalletTransaction(final String bizId, final PayWalletBizTypeEnum type) {
            return new PayWalletTransactionDO();
        }
    }
}
