package io.suanpan.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.suanpan.client.ClientBuilder;
import io.suanpan.client.Coordinator;
import io.suanpan.client.SuanpanClient;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import javax.net.ssl.SSLContext;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Beans of the starter: the client and the wallets; the outbox, health and metrics if the application has their libraries. */
@AutoConfiguration
@EnableConfigurationProperties(SuanpanProperties.class)
@Import({ClustersConfiguration.class, EmbeddedConfiguration.class})
public class SuanpanAutoConfiguration {
    @Bean
    @ConditionalOnMissingBean
    @Conditional(ClustersConfiguration.One.class)
    SuanpanClient suanpanClient(final SuanpanProperties properties) throws IOException, NoSuchAlgorithmException {
        return client(properties, properties.getAddresses());
    }

    static SuanpanClient client(final SuanpanProperties properties, final List<String> addresses)
        throws IOException, NoSuchAlgorithmException {
        properties.hasClient = true;
        final ClientBuilder builder = SuanpanClient.at(addresses.toArray(new String[0]));
        if (properties.getKey() != null) {
            builder.key(properties.getKey());
        }
        if (properties.getCertificate() != null) {
            builder.tls(properties.getCertificate().toPath());
        } else if (properties.isTls()) {
            builder.tls(SSLContext.getDefault());
        }
        return builder.connect().within(properties.getTimeout());
    }

    @Bean
    @Conditional(ClustersConfiguration.One.class)
    Ledgers suanpanLedgers(final SuanpanClient client, final Counters counters, final SuanpanProperties properties) {
        return new Ledgers().in(Scope.of(properties)).add(client, counters);
    }

    @Bean
    Counters suanpanCounters() {
        return new Counters();
    }

    @Bean
    @ConditionalOnMissingBean
    @Conditional(ClustersConfiguration.One.class)
    WalletOperations walletOperations(final SuanpanClient client, final ObjectProvider<Outbox> outbox, final Counters counters,
        final SuanpanProperties properties, final ObjectProvider<WalletBranches> branches, final ObjectProvider<GoLive> goLive) {
        final Outbox found = outbox.getIfAvailable(); // first, because it tells the client which books to expect
        if (goLive.getIfAvailable() != null) {
            return new SwitchedWallets(client, goLive.getObject().sides, counters, branches.getIfAvailable(), Scope.of(properties));
        }
        if (properties.getMode() != null) {
            throw new IllegalStateException("suanpan.mode: needs spring-jdbc and one primary DataSource, which has the wallet tables");
        }
        LedgerCheck.atStart(client, properties);
        return new LedgerWallets(client, found, counters, branches.getIfAvailable(), Scope.of(properties));
    }

    /** Null without a coordinator. It is not lazy, because the branches of an earlier process wait for it. */
    @Bean
    @Lazy(false)
    @Conditional(ClustersConfiguration.One.class)
    WalletBranches suanpanBranches(final SuanpanClient client, final ObjectProvider<Coordinator> coordinators,
        final ObjectProvider<Outbox> outbox, final SuanpanProperties properties, final Counters counters) {
        final Coordinator coordinator = coordinators.getIfAvailable();
        if (coordinator == null) {
            return null;
        }
        final Optional<Outbox> found = Optional.ofNullable(outbox.getIfAvailable());
        return WalletBranches.serve(client, coordinator, WalletBranches.RESOURCE, properties.getTimeout(), counters,
            movement -> found.ifPresent(known -> known.rows.mark(movement)));
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.jdbc.core.JdbcTemplate")
    @Conditional(ClustersConfiguration.One.class)
    static class Database {
        @Bean
        static EarlyBooksCheck suanpanEarlyBooksCheck(final ConfigurableListableBeanFactory beans) {
            return new EarlyBooksCheck(beans);
        }

        @Bean
        @DependsOnDatabaseInitialization
        EarlyBooksCheck.Initialized suanpanDatabaseInitialized() {
            return new EarlyBooksCheck.Initialized();
        }

        /** A condition would miss a DataSource that a later auto-configuration defines. So this bean is null without one. */
        @Bean
        @Lazy(false)
        @DependsOnDatabaseInitialization
        Outbox suanpanOutbox(final SuanpanClient client, final ObjectProvider<DataSource> dataSources, final SuanpanProperties properties,
            final Counters counters, final Environment environment) {
            final DataSource dataSource = dataSources.getIfUnique();
            if (dataSource == null) {
                return null;
            }
            if (GoLive.isWanted(dataSource, properties)) {
                GoLive.checkBooks(dataSource, properties);
            }
            final Outbox outbox = new Outbox(client, dataSource, properties, counters, System::currentTimeMillis);
            if (properties.isRememberBooks()) {
                outbox.books.requireScope(environment.getProperty("spring.application.name", ""), Scope.of(properties).name);
            }
            outbox.rows.isOff = GoLive.isWanted(dataSource, properties);
            outbox.start();
            return outbox;
        }

        /** This bean is null unless the application is going live. */
        @Bean
        @Lazy(false)
        GoLive suanpanGoLive(final SuanpanClient client, final ObjectProvider<DataSource> dataSources, final SuanpanProperties properties,
            final ObjectProvider<Outbox> outboxes, final Counters counters) {
            final Outbox outbox = outboxes.getIfAvailable();
            if (outbox == null || !outbox.rows.isOff) {
                return null;
            }
            final GoLive goLive = new GoLive(client, dataSources.getIfUnique(), properties, outbox, counters);
            goLive.start(properties);
            return goLive;
        }

        @Bean
        @Lazy(false)
        SwitchAfterStart suanpanSwitch(final ApplicationContext context, final ObjectProvider<GoLive> goLive,
            final ObjectProvider<Outbox> outbox, final SuanpanProperties properties) {
            return new SwitchAfterStart(context, () -> { // after the runners, which may import
                outbox.ifAvailable(found -> found.rows.requireImported(wallet -> found.rows.accounts));
                goLive.ifAvailable(found -> found.switchTo(properties));
            });
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    static class HealthBeforeBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "suanpanHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator suanpanHealthIndicator(final Ledgers ledgers) {
            return () -> {
                final HealthCheck check = new HealthCheck(ledgers);
                return org.springframework.boot.actuate.health.Health.status(check.status).withDetails(check.details).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    static class HealthSinceBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "suanpanHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator suanpanHealthIndicator(final Ledgers ledgers) {
            return () -> {
                final HealthCheck check = new HealthCheck(ledgers);
                return org.springframework.boot.health.contributor.Health.status(check.status).withDetails(check.details).build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static class Metrics {
        @Bean
        MeterBinder suanpanMetrics(final Ledgers ledgers, final Counters counters, final SuanpanProperties properties) {
            return registry -> {
                timer(registry, "succeeded", counters.succeeded);
                timer(registry, "declined", counters.declined);
                timer(registry, "unknown", counters.unknown);
                timer(registry, "failed", counters.failed);
                FunctionCounter.builder("suanpan.confirms.stuck", counters.stuckConfirms, LongAdder::sum)
                    .description("Confirms of global transactions that the ledger has declined").register(registry);
                FunctionCounter.builder("suanpan.confirms.lost", counters.lostConfirms, LongAdder::sum)
                    .description("Committed calls of global transactions whose hold was gone").register(registry);
                Gauge.builder("suanpan.stopped", () -> ledgers.hasStopped() ? 1 : 0)
                    .description("1 if the ledger's books are foreign, or have gone back").register(registry);
                Gauge.builder("suanpan.outbox.rows", () -> ledgers.sum(each -> each.outboxRows))
                    .description("Rows in suanpan_outbox").register(registry);
                Gauge.builder("suanpan.outbox.stuck", () -> ledgers.sum(each -> each.stuckRows))
                    .description("Committed calls that the ledger declines")
                    .register(registry);
                if (properties.getMode() != null) {
                    Gauge.builder("suanpan.golive.mode", () -> counters.mode).description("0 = shadow, 1 = ledger, 2 = done")
                        .register(registry);
                    Gauge.builder("suanpan.golive.waiting", () -> counters.waitingRows).description("Rows that the copy lacks")
                        .register(registry);
                    Gauge.builder("suanpan.golive.stuck", () -> counters.stuckBookings).description("Bookings that the ledger declines")
                        .register(registry);
                }
            };
        }

        private static void timer(final MeterRegistry registry, final String outcome, final Counters.Calls calls) {
            FunctionTimer.builder("suanpan.wallet.calls", calls, c -> c.count.sum(), c -> c.totalNs.doubleValue(), TimeUnit.NANOSECONDS)
                .description("Calls that move money").tag("outcome", outcome).register(registry);
        }
    }
}
