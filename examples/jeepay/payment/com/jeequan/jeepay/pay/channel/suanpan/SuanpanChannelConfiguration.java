package com.jeequan.jeepay.pay.channel.suanpan;

import io.suanpan.spring.WalletOperations;
import javax.sql.DataSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;

/** Registers the channel under the four names by which Jeepay finds its services. */
@Configuration
public class SuanpanChannelConfiguration {
    @Bean({"suanpanPaymentService", "suanpanPayOrderQueryService", "suanpanPayOrderCloseService", "suanpanRefundService"})
    SuanpanChannel suanpanChannel(final WalletOperations wallets, final SuanpanPayers payers, final DataSource dataSource) {
        return new SuanpanChannel(wallets, payers, new JdbcTemplate(dataSource));
    }
}
