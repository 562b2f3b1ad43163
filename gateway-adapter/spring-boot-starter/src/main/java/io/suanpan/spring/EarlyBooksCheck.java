package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import io.suanpan.spring.tables.BooksTable;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Tells the wallets' client which books to expect before any bean gets it. Beans that are older than the outbox can pay too. */
final class EarlyBooksCheck implements BeanPostProcessor {
    private final ConfigurableListableBeanFactory beans;

    /** Bean that waits for the initialization of the database, which may delete the stored state. */
    static final class Initialized {}

    EarlyBooksCheck(final ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    @Override
    public Object postProcessAfterInitialization(final Object bean, final String name) {
        if (bean instanceof SuanpanClient && isOfWallets(name) && beans.getBean(SuanpanProperties.class).isRememberBooks()) {
            try {
                beans.getBean(Initialized.class);
            } catch (final BeanCreationException e) {
                if (!e.contains(BeanCurrentlyInCreationException.class)) { // the initialization may need the client
                    throw e;
                }
            }
            beans.getBeanProvider(DataSource.class).ifUnique(dataSource -> BooksTable.tell((SuanpanClient) bean, dataSource));
        }
        return bean;
    }

    /** Other clients of the application may belong to other ledgers. */
    private boolean isOfWallets(final String name) {
        return beans.containsBeanDefinition(name)
            && (beans.getBeanNamesForType(SuanpanClient.class, true, false).length == 1 || beans.getBeanDefinition(name).isPrimary());
    }
}
