package com.jeequan.jeepay.pay.channel.suanpan;

import com.jeequan.jeepay.core.entity.PayOrder;
import com.jeequan.jeepay.core.entity.RefundOrder;
import com.jeequan.jeepay.pay.channel.IPayOrderCloseService;
import com.jeequan.jeepay.pay.channel.IPayOrderQueryService;
import com.jeequan.jeepay.pay.channel.IPaymentService;
import com.jeequan.jeepay.pay.channel.IRefundService;
import com.jeequan.jeepay.pay.model.MchAppConfigContext;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg;
import com.jeequan.jeepay.pay.rqrs.msg.ChannelRetMsg.ChannelState;
import com.jeequan.jeepay.pay.rqrs.payorder.UnifiedOrderRQ;
import com.jeequan.jeepay.pay.rqrs.payorder.UnifiedOrderRS;
import com.jeequan.jeepay.pay.rqrs.refund.RefundOrderRQ;
import io.suanpan.spring.Amount;
import io.suanpan.spring.OutcomeUnknownException;
import io.suanpan.spring.Share;
import io.suanpan.spring.Wallet;
import io.suanpan.spring.WalletDeclinedException;
import io.suanpan.spring.WalletOperations;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;

/** Jeepay channel that pays from a user's wallet to the merchant's wallet. An unknown outcome keeps the order open. */
public class SuanpanChannel implements IPaymentService, IPayOrderQueryService, IPayOrderCloseService, IRefundService {
    /** Refunds that Jeepay has left or closed without an answer. It never asks about them again. */
    private static final String IN_DOUBT = " FROM t_refund_order WHERE if_code = 'suanpan' AND state IN (0, 4)"
        + " AND channel_order_no IS NULL";
    private static final Logger LOG = LoggerFactory.getLogger(SuanpanChannel.class);

    private final WalletOperations wallets;
    private final SuanpanPayers payers;
    private final JdbcTemplate jdbc;

    SuanpanChannel(final WalletOperations wallets, final SuanpanPayers payers, final JdbcTemplate jdbc) {
        this.wallets = wallets;
        this.payers = payers;
        this.jdbc = jdbc;
    }

    @Override
    public String getIfCode() {
        return "suanpan";
    }

    @Override
    public boolean isSupport(final String wayCode) {
        return "SUANPAN_BALANCE".equals(wayCode);
    }

    @Override
    public String preCheck(final UnifiedOrderRQ request, final PayOrder order) {
        return null;
    }

    @Override
    public String preCheck(final RefundOrderRQ request, final RefundOrder refund, final PayOrder order) {
        return null;
    }

    @Override
    public String customPayOrderId(final UnifiedOrderRQ request, final PayOrder order, final MchAppConfigContext app) {
        return null;
    }

    @Override
    public UnifiedOrderRS pay(final UnifiedOrderRQ request, final PayOrder order, final MchAppConfigContext app) {
        final String payer = payers.authorize(request, order);
        final ChannelRetMsg result = payer == null ? failed("not_authorized", "the user has not agreed to this payment") : ask(() -> {
            // Stored first: after a crash, refundClosedOrders needs the payer.
            jdbc.update("UPDATE t_pay_order SET channel_user = ? WHERE pay_order_id = ?", payer, order.getPayOrderId());
            return succeeded(wallets.pay(order.getPayOrderId(), wallet(payer, Wallet.USER, order.getCurrency()),
                Share.of(wallet(order.getMchNo(), Wallet.MERCHANT, order.getCurrency()), Amount.minor(order.getAmount()))).id());
        });
        result.setChannelUserId(payer);
        final UnifiedOrderRS response = new UnifiedOrderRS();
        response.setChannelRetMsg(result);
        return response;
    }

    @Override
    public ChannelRetMsg query(final PayOrder order, final MchAppConfigContext app) {
        final ChannelRetMsg result = ask(() -> wallets.resolvePayment(order.getPayOrderId()).map(SuanpanChannel::succeeded)
            .orElseGet(() -> failed("not_paid", "the ledger has not made this payment")));
        result.setChannelUserId(order.getChannelUser());
        return result;
    }

    @Override
    public ChannelRetMsg query(final RefundOrder refund, final MchAppConfigContext app) {
        try {
            return succeeded(giveBack(refund.getRefundOrderId(), refund.getPayOrderId(), refund.getRefundAmount()));
        } catch (final WalletDeclinedException | OutcomeUnknownException e) {
            return waiting(e); // also after a decline: the query of another instance may succeed at the same time
        }
    }

    @Override
    public ChannelRetMsg close(final PayOrder order, final MchAppConfigContext app) {
        return ask(() -> wallets.resolvePayment(order.getPayOrderId()).isPresent() ? failed("paid", "the order is paid; refund it")
            : new ChannelRetMsg(ChannelState.CONFIRM_SUCCESS, null, null, null));
    }

    @Override
    public ChannelRetMsg refund(final RefundOrderRQ request, final RefundOrder refund, final PayOrder order,
        final MchAppConfigContext app) {
        if (jdbc.queryForObject("SELECT COUNT(*)" + IN_DOUBT + " AND pay_order_id = ? AND refund_order_id <> ?", Long.class,
            refund.getPayOrderId(), refund.getRefundOrderId()) > 0) {
            return failed("refund_in_doubt", "another refund of this order may have been made; query it in a quarter of an hour");
        }
        return ask(() -> succeeded(giveBack(refund.getRefundOrderId(), refund.getPayOrderId(), refund.getRefundAmount())));
    }

    /** Refunds paid orders that Jeepay has closed without asking the channel. Ten minutes let running payments end. */
    @Scheduled(fixedDelay = 60_000)
    public void refundClosedOrders() {
        for (final Map<String, Object> order : jdbc.queryForList("SELECT pay_order_id, amount FROM t_pay_order WHERE if_code = 'suanpan' "
            + "AND state = 6 AND channel_order_no IS NULL AND updated_at < CURRENT_TIMESTAMP - INTERVAL '10' MINUTE")) {
            final String id = (String) order.get("pay_order_id");
            try {
                final String end = wallets.resolvePayment(id).isPresent()
                    ? "refunded " + giveBack("CLOSED-" + id, id, ((Number) order.get("amount")).longValue()) : "not paid";
                jdbc.update("UPDATE t_pay_order SET channel_order_no = ? WHERE pay_order_id = ?", end, id);
            } catch (final WalletDeclinedException e) {
                LOG.error("Order {} is closed but paid; next try in a minute: {}", id, e.getMessage());
            }
        }
    }

    /** Opens the refunds in doubt again that the ledger has made, so that Jeepay's next query finishes them. */
    @Scheduled(fixedDelay = 60_000)
    public void resolveRefunds() {
        for (final Map<String, Object> refund : jdbc
            .queryForList("SELECT refund_order_id, pay_order_id" + IN_DOUBT + " AND updated_at < CURRENT_TIMESTAMP - INTERVAL '10' MINUTE")) {
            final String id = (String) refund.get("refund_order_id");
            final String change = wallets.findRefund(id, (String) refund.get("pay_order_id")).isPresent() ? "state = 1, expired_time = NULL"
                : "channel_order_no = 'not refunded'";
            jdbc.update("UPDATE t_refund_order SET " + change + " WHERE refund_order_id = ? AND state IN (0, 4)", id);
        }
    }

    private UUID giveBack(final String number, final String orderId, final long amount) {
        final Map<String, Object> order = jdbc.queryForMap("SELECT channel_user, mch_no, currency FROM t_pay_order WHERE pay_order_id = ?",
            orderId);
        final String currency = (String) order.get("currency");
        return wallets.refund(number, orderId, wallet((String) order.get("channel_user"), Wallet.USER, currency),
            Share.of(wallet((String) order.get("mch_no"), Wallet.MERCHANT, currency), Amount.minor(amount))).id();
    }

    private Wallet wallet(final String owner, final int kind, final String currency) {
        return wallets.open(owner, kind, currency.toUpperCase(Locale.ROOT));
    }

    private static ChannelRetMsg ask(final Supplier<ChannelRetMsg> call) {
        try {
            return call.get();
        } catch (final WalletDeclinedException e) {
            LOG.info(e.getMessage()); // it has the user's balance, which the merchant must not see
            return failed(e.reason().text(), "the ledger has declined: " + e.reason().text());
        } catch (final OutcomeUnknownException e) {
            return waiting(e);
        }
    }

    /** Jeepay has only 32 characters for the id of a refund. */
    private static ChannelRetMsg succeeded(final UUID id) {
        return new ChannelRetMsg(ChannelState.CONFIRM_SUCCESS, id.toString().replace("-", ""), null, null);
    }

    private static ChannelRetMsg failed(final String code, final String text) {
        return new ChannelRetMsg(ChannelState.CONFIRM_FAIL, null, code, text);
    }

    private static ChannelRetMsg waiting(final RuntimeException cause) {
        LOG.warn("An order or refund stays open: {}", cause.getMessage());
        final ChannelRetMsg result = new ChannelRetMsg(ChannelState.WAITING, null, null, null);
        result.setNeedQuery(true);
        return result;
    }
}
