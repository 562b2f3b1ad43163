package io.suanpan.spring;

import io.suanpan.client.SuanpanClient;
import io.suanpan.standalone.EmbeddedNode;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/** Beans for {@code suanpan.embedded.directory}: a node inside the application, and its client instead of a remote one. */
@Configuration(proxyBeanMethods = false)
@Conditional(EmbeddedConfiguration.Wanted.class)
@EnableConfigurationProperties(EmbeddedProperties.class)
class EmbeddedConfiguration {
    private static final String DIRECTORY = "suanpan.embedded.directory";

    @Bean
    EmbeddedNode suanpanNode(final EmbeddedProperties embedded) {
        final Path directory = Paths.get(embedded.getDirectory());
        return StringUtils.hasText(embedded.getSettings()) ? EmbeddedNode.open(directory, Paths.get(embedded.getSettings()))
            : EmbeddedNode.open(directory);
    }

    @Bean
    @ConditionalOnMissingBean
    SuanpanClient suanpanEmbeddedClient(final EmbeddedNode node, final SuanpanProperties properties) {
        return node.client().within(properties.getTimeout());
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
            if (!ClassUtils.isPresent("io.suanpan.standalone.EmbeddedNode", context.getClassLoader())) {
                throw new IllegalStateException(DIRECTORY + ": needs Java 17, and the dependency io.suanpan:suanpan-standalone");
            }
            return true;
        }
    }
}
