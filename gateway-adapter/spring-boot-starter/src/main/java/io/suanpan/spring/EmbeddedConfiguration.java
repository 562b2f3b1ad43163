package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.stream.Stream;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.core.type.AnnotationMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Beans for {@code suanpan.embedded.directory}: a node inside the application, and its client instead of a remote one. It knows the node's
 * class only by name, so that the starter builds without the engine.
 */
@Configuration(proxyBeanMethods = false)
@Conditional(EmbeddedConfiguration.Wanted.class)
@EnableConfigurationProperties(EmbeddedProperties.class)
@Import(EmbeddedConfiguration.NodeRegistrar.class)
class EmbeddedConfiguration {
    private static final String DIRECTORY = "suanpan.embedded.directory";
    private static final String NODE_CLASS = "io.suanpan.standalone.EmbeddedNode";
    private static final String NODE_BEAN = "suanpanNode";

    @Bean
    @ConditionalOnMissingBean
    SuanpanClient suanpanEmbeddedClient(@Qualifier(NODE_BEAN) final AutoCloseable node, final SuanpanProperties properties)
        throws ReflectiveOperationException {
        return ((SuanpanClient) node.getClass().getMethod("client").invoke(node)).within(properties.getTimeout());
    }

    /** Defines the node's bean with its own class, so that the application can inject it. */
    static final class NodeRegistrar implements ImportBeanDefinitionRegistrar {
        private final Environment environment;

        NodeRegistrar(final Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(final AnnotationMetadata metadata, final BeanDefinitionRegistry registry) {
            final EmbeddedProperties embedded = Binder.get(environment).bind("suanpan.embedded", EmbeddedProperties.class).get();
            final BeanDefinitionBuilder node = BeanDefinitionBuilder.rootBeanDefinition(NODE_CLASS, "open").setDestroyMethodName("close")
                .addConstructorArgValue(Paths.get(embedded.getDirectory()));
            if (StringUtils.hasText(embedded.getSettings())) {
                node.addConstructorArgValue(Paths.get(embedded.getSettings()));
            }
            registry.registerBeanDefinition(NODE_BEAN, node.getBeanDefinition());
        }
    }

    /** Matches if the application names a directory. Refuses settings that name other books too. */
    static final class Wanted implements Condition {
        @Override
        public boolean matches(final ConditionContext context, final AnnotatedTypeMetadata metadata) {
            final Binder binder = Binder.get(context.getEnvironment());
            if (!StringUtils.hasText(binder.bind(DIRECTORY, String.class).orElse(""))) {
                return false;
            }
            Stream.of("suanpan.addresses", "suanpan.clusters")
                .filter(name -> !binder.bind(name, Bindable.listOf(String.class)).orElse(Collections.emptyList()).isEmpty())
                .findFirst().ifPresent(name -> {
                    throw new IllegalStateException(name + ": cannot be combined with " + DIRECTORY + "; leave one of them empty");
                });
            if (!ClassUtils.isPresent(NODE_CLASS, context.getClassLoader())) {
                throw new IllegalStateException(DIRECTORY + ": needs Java 25, and the dependency io.suanpan:suanpan-standalone");
            }
            return true;
        }
    }
}
