package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import cn.iocoder.yudao.framework.common.exception.ServiceException;
import cn.iocoder.yudao.module.pay.dal.dataobject.wallet.PayWalletTransactionDO;
import cn.iocoder.yudao.module.pay.enums.wallet.PayWalletBizTypeEnum;
import cn.iocoder.yudao.module.pay.service.wallet.PayWalletService;
import cn.iocoder.yudao.module.pay.service.wallet.PayWalletTransactionService;
import cn.iocoder.yudao.module.pay.service.wallet.SuanpanPayWalletService;
import cn.iocoder.yudao.module.pay.service.wallet.bo.WalletTransactionCreateReqBO;
import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.core.entity.RefundOrder;
import com.jeequan.jeepay.pay.channel.suanpan.SuanpanChannel;
import com.jeequan.jeepay.pay.channel.suanpan.SuanpanChannelConfiguration;
import com.jeequan.jeepay.pay.channel.suanpan.SuanpanPayers;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg.ChannelState;
import com.zaxxer.hikari.HikariDataSource;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.ring.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;

/** Runs the classes of {@code examples/ruoyi} and {@code examples/jeepay} in a Spring context with the starter. */
class GatewaysTest extends WalletFixture {
    private final HikariDataSource pool = pool(h2());
    private final JdbcTemplate jdbc = new JdbcTemplate(pool);
    private final AnnotationConfigApplicationContext spring = new AnnotationConfigApplicationContext();
    private final Lines lines = new Lines();

    @AfterEach
    void stop() {
        spring.close();
        pool.close();
    }

    @Test
    void shouldRunWithoutADatabaseAndReportItsHealth() {
        spring.registerBean(SuanpanClient.class, () -> network.client);
        spring.register(SuanpanAutoConfiguration.class);
        spring.refresh();
        assertEquals(99, spring.getBean(WalletOperations.class).debit("A", user, Amount.minor(1)).balance());
        network.losesAnswer = () -> true;
        assertEquals("DOWN", new HealthCheck(new Ledgers().add(network.client, counters)).status);
    }

    @Test
    void shouldImportAndKeepTheWalletsOfRuoyi() throws IOException {
        final PayWalletService service = ruoyi();
        assertEquals("WALLET_NOT_FOUND", assertThrows(ServiceException.class, () -> service.freezePrice(0L, 1)).getMessage());
        assertEquals("WALLET_BALANCE_NOT_ENOUGH",
            assertThrows(ServiceException.class, () -> service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.PAYMENT, 600))
                .getMessage());
        for (int round = 0; round < 2; round++) {
            service.addWalletBalance(8L, "1", PayWalletBizTypeEnum.RECHARGE, 300);
            service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.PAYMENT, 600);
            service.addWalletBalance(8L, "1", PayWalletBizTypeEnum.PAYMENT_REFUND, 100);
            service.reduceWalletBalance(8L, 1L, PayWalletBizTypeEnum.RECHARGE_REFUND, 40);
            // These three have no number, so each round counts.
            service.addWalletBalance(8L, "1", PayWalletBizTypeEnum.UPDATE_BALANCE, -1);
            service.freezePrice(8L, 30);
            service.unfreezePrice(8L, 10);
        }
        assertEquals(List.of("300 800", "-600 200", "100 300", "-40 300", "-1 299", "-1 278"), lines.written);
        lines.isBroken = true;
        assertThrows(IllegalStateException.class, () -> service.reduceWalletBalance(8L, 2L, PayWalletBizTypeEnum.PAYMENT, 5));
        assertEquals(258, wallets.balance(wallets.open("8", Wallet.USER, "CNY")).available());
        Await.until("the row is written", () -> "258 50 500 260".equals(
            jdbc.queryForObject("SELECT CONCAT_WS(' ', balance, freeze_price, total_expense, total_recharge) FROM pay_wallet",
                String.class)));
    }

    @Test
    void shouldKeepAJeepayOrderOpenUntilItsOutcomeIsKnown() throws IOException {
        final SuanpanChannel channel = jeepay();
        assertEquals(ChannelState.CONFIRM_FAIL, channel.pay(null, order("forged", 1), null).channelRetMsg.channelState);
        assertEquals(ChannelState.CONFIRM_FAIL, channel.pay(null, order("large", 101), null).channelRetMsg.channelState);
        final PayOrder paid = order("paid", 60);
        final PayOrder closed = order("closed", 10);
        network.delaysWrites = true;
        assertEquals(ChannelState.WAITING, channel.pay(null, paid, null).channelRetMsg.channelState);
        assertTrue(channel.pay(null, closed, null).channelRetMsg.needQuery);
        network.delaysWrites = false;
        assertEquals(ChannelState.CONFIRM_SUCCESS, channel.close(closed, null).channelState);
        network.deliverLate();
        assertEquals(ChannelState.CONFIRM_FAIL, channel.close(paid, null).channelState);
        assertEquals(ChannelState.CONFIRM_SUCCESS, channel.query(paid, null).channelState);
        assertEquals(ChannelState.CONFIRM_FAIL, channel.query(closed, null).channelState);

        final RefundOrder refund = refund("R");
        assertEquals(channel.refund(null, refund, paid, null).channelOrderId, channel.query(refund, null).channelOrderId);
        assertEquals(32, channel.query(refund, null).channelOrderId.length());
        assertMoney(65, 35);
    }

    @Test
    void shouldRefundAPaidOrderThatJeepayHasClosed() {
        final SuanpanChannel channel = jeepay();
        channel.pay(null, order("expired", 60), null);
        channel.pay(null, order("open", 5), null);
        order("never sent", 10);
        jdbc.update("UPDATE t_pay_order SET state = 6 WHERE pay_order_id <> 'open'");
        channel.refundClosedOrders();
        assertMoney(95, 5);
        assertEquals(2, jdbc.queryForObject("SELECT COUNT(channel_order_no) FROM t_pay_order", Integer.class));
    }

    @Test
    void shouldNotRefundAgainWhatJeepayHasClosedWithoutAnAnswer() {
        final SuanpanChannel channel = jeepay();
        channel.pay(null, order("paid", 60), null);
        channel.refund(null, refund("1"), null, null);
        jdbc.update("UPDATE t_refund_order SET state = 4");
        assertEquals(ChannelState.CONFIRM_FAIL, channel.refund(null, refund("2"), null, null).channelState);
        channel.resolveRefunds();
        assertEquals(List.of("1", "0 not refunded"),
            jdbc.queryForList("SELECT CONCAT_WS(' ', state, channel_order_no) FROM t_refund_order ORDER BY refund_order_id", String.class));
        assertMoney(65, 35);
    }

    private RefundOrder refund(final String id) {
        jdbc.update("INSERT INTO t_refund_order VALUES (?, 'paid', 'suanpan', 0, '2020-01-01', '2020-01-01', NULL)", id);
        final RefundOrder refund = new RefundOrder();
        refund.refundOrderId = id;
        refund.payOrderId = "paid";
        refund.refundAmount = 25L;
        return refund;
    }

    private PayWalletService ruoyi() throws IOException {
        jdbc.execute("CREATE TABLE pay_wallet (id BIGINT, balance INT, freeze_price INT, total_expense INT, total_recharge INT)");
        jdbc.execute("INSERT INTO pay_wallet VALUES (8, 500, 50, 0, 0)");
        jdbc.execute(Files.readString(Path.of("../../examples/ruoyi/go-live.sql")));
        spring.getEnvironment().getPropertySources().addFirst(new MapPropertySource("page",
            Map.of("suanpan.rows[0].table", "pay_wallet", "suanpan.rows[0].currency", "CNY", "suanpan.rows[0].frozen-column",
                "freeze_price", "suanpan.import.currency", "CNY", "suanpan.import.query",
                "SELECT id AS owner, balance, freeze_price AS frozen FROM pay_wallet")));
        spring.registerBean(PayWalletTransactionService.class, () -> lines);
        start(SuanpanPayWalletService.class, ImportAutoConfiguration.class);
        return spring.getBean(PayWalletService.class);
    }

    private SuanpanChannel jeepay() {
        jdbc.execute("CREATE TABLE t_pay_order (pay_order_id VARCHAR, amount BIGINT, mch_no VARCHAR, currency VARCHAR, if_code VARCHAR, "
            + "state INT, updated_at TIMESTAMP, channel_user VARCHAR, channel_order_no VARCHAR)");
        jdbc.execute("CREATE TABLE t_refund_order (refund_order_id VARCHAR, pay_order_id VARCHAR, if_code VARCHAR, state INT, "
            + "updated_at TIMESTAMP, expired_time TIMESTAMP, channel_order_no VARCHAR)");
        spring.registerBean(SuanpanPayers.class, () -> (request, order) -> "forged".equals(order.payOrderId) ? null : user.owner());
        start(SuanpanChannelConfiguration.class);
        return spring.getBean("suanpanRefundService", SuanpanChannel.class);
    }

    private PayOrder order(final String id, final long amount) {
        jdbc.update("INSERT INTO t_pay_order VALUES (?, ?, ?, 'cny', 'suanpan', 0, '2020-01-01', NULL, NULL)", id, amount, shop.owner());
        final PayOrder order = new PayOrder();
        order.payOrderId = id;
        order.amount = amount;
        order.mchNo = shop.owner();
        order.currency = "cny";
        return order;
    }

    private void start(final Class<?>... gateway) {
        spring.registerBean(SuanpanClient.class, () -> network.client);
        spring.registerBean(DataSource.class, () -> pool);
        spring.registerBean(DataSourceTransactionManager.class, () -> new DataSourceTransactionManager(pool));
        spring.register(gateway);
        spring.register(Transactions.class, SuanpanAutoConfiguration.class);
        spring.refresh();
    }

    @EnableTransactionManagement(proxyTargetClass = true)
    static class Transactions {}

    private static final class Lines implements PayWalletTransactionService {
        final List<String> written = new ArrayList<>();
        boolean isBroken;

        @Override
        public PayWalletTransactionDO createWalletTransaction(final WalletTransactionCreateReqBO line) {
            if (isBroken) {
                throw new IllegalStateException("the table is full");
            }
            written.add(line.price + " " + line.balance);
            return new PayWalletTransactionDO();
        }

        @Override
        public PayWalletTransactionDO getWalletTransaction(final String bizId, final PayWalletBizTypeEnum type) {
            return new PayWalletTransactionDO();
        }
    }
}
