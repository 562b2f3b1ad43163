package io.suanpan.spring;

import io.suanpan.client.ImportException;
import io.suanpan.client.ImportReport;
import io.suanpan.client.SuanpanClient;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;

/** Runs the import of {@code suanpan.import.query} before the application takes requests. A fault stops the start. */
@AutoConfiguration(after = SuanpanAutoConfiguration.class)
@ConditionalOnProperty("suanpan.import.query")
@EnableConfigurationProperties(ImportProperties.class)
public class ImportAutoConfiguration {
    /** Runs before all other beans, because these would set the mode for all instances. */
    @Bean
    static BeanFactoryPostProcessor suanpanImportCheck(final Environment environment) {
        if (environment.containsProperty("suanpan.mode")) {
            throw new IllegalStateException(
                "suanpan.import.query: cannot be combined with suanpan.mode. Remove it, and let shadow mode import");
        }
        return beans -> {};
    }

    @Bean
    @Lazy(false)
    @DependsOnDatabaseInitialization
    ImportReport suanpanImport(final ObjectProvider<SuanpanClient> clients, final ObjectProvider<DataSource> dataSources,
        final ImportProperties properties) {
        final SuanpanClient client = clients.getIfUnique();
        final DataSource dataSource = dataSources.getIfUnique();
        if (client == null || dataSource == null) {
            throw new IllegalStateException("suanpan.import.query: needs one primary DataSource, and one ledger in suanpan.addresses. "
                + "Otherwise run a QueryImport yourself, for each ledger");
        }
        final String currency = LedgerWallets.currency("suanpan.import.currency", properties.getCurrency()).getCurrencyCode();
        final ImportReport report = new QueryImport(client, dataSource, currency, properties.getQuery()).kind(properties.getKind())
            .decimal(properties.isDecimal()).keepUsed(properties.isKeepUsed()).dryRun(properties.isDryRun()).run();
        if (properties.isDryRun()) { // an application with empty wallets would decline payments
            throw new ImportException("suanpan.import.dry-run: " + report + ". Remove this setting to import them", null);
        }
        return report;
    }
}
