package io.suanpan.spring;

import io.suanpan.client.Clusters;
import io.suanpan.client.Coordinator;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Beans for {@code suanpan.clusters}. There is then no bean of one client, which would reach only some of the owners. */
@Configuration(proxyBeanMethods = false)
@Conditional(ClustersConfiguration.Several.class)
class ClustersConfiguration {
    /** It is not lazy, because the branches of an earlier process wait for it. */
    @Bean
    @Lazy(false)
    @DependsOnDatabaseInitialization
    ClusterSet suanpanClusterSet(final SuanpanProperties properties, final ObjectProvider<Coordinator> coordinators,
        final ObjectProvider<DataSource> dataSources, final Counters counters, final Environment environment)
        throws IOException, NoSuchAlgorithmException {
        final Binder binder = Binder.get(environment);
        Stream.of("suanpan.addresses", "suanpan.mode", "suanpan.import.query", "suanpan.scope")
            .filter(name -> binder.bind(name, Bindable.listOf(String.class)).isBound()).findFirst().ifPresent(name -> {
                throw new IllegalStateException(name + ": is for one cluster, and cannot be combined with suanpan.clusters");
            });
        final Coordinator coordinator = coordinators.getIfAvailable(() -> {
            throw new IllegalStateException("suanpan.clusters: needs a coordinator; add the dependency io.suanpan:suanpan-seata, and "
                + "Seata's client org.apache.seata");
        });
        final boolean hasJdbc = ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader());
        return new ClusterSet(properties, coordinator, hasJdbc ? dataSources.getIfUnique() : null, counters);
    }

    @Bean
    @Lazy(false)
    SwitchAfterStart suanpanClusterRowsCheck(final ApplicationContext context, final ClusterSet set) {
        return new SwitchAfterStart(context, set::requireImported);
    }

    @Bean
    Clusters suanpanClusters(final ClusterSet set) {
        return set.clusters;
    }

    @Bean
    Ledgers suanpanClusterLedgers(final ClusterSet set) {
        return set.ledgers;
    }

    @Bean
    @ConditionalOnMissingBean
    WalletOperations suanpanClusterWallets(final ClusterSet set, final Coordinator coordinator, final Counters counters) {
        return new ClusterWallets(set, coordinator, counters);
    }

    private static boolean hasClusters(final ConditionContext context) {
        return !Binder.get(context.getEnvironment()).bind("suanpan.clusters", Bindable.listOf(String.class))
            .orElse(Collections.emptyList()).isEmpty();
    }

    /** Matches if the application lists clusters. */
    static final class Several implements Condition {
        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata metadata) {
            return hasClusters(context);
        }
    }

    /** Matches if the application has one ledger. */
    static final class One implements Condition {
        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata metadata) {
            return !hasClusters(context);
        }
    }
}
