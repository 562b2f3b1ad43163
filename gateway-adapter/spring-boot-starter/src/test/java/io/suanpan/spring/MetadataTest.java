package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.beans.PropertyDescriptor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;
import org.springframework.core.type.filter.AnnotationTypeFilter;
import org.springframework.util.ClassUtils;

/** Compares the settings in the code with the metadata for IDEs, and with the tables of the manual. */
class MetadataTest {
    private static final Path METADATA = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(suanpan\\.[a-z.-]+)` \\|([^|]*)\\|[^|]+\\|$");

    private final Map<String, String> types = new TreeMap<>();
    private final Map<String, String> defaults = new TreeMap<>();

    @Test
    void shouldDescribeEverySetting() throws Exception {
        final ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(false);
        scanner.addIncludeFilter(new AnnotationTypeFilter(ConfigurationProperties.class));
        for (final BeanDefinition found : scanner.findCandidateComponents("io.suanpan.spring")) {
            final Class<?> type = Class.forName(found.getBeanClassName());
            final ConfigurationProperties prefix = type.getAnnotation(ConfigurationProperties.class);
            add(prefix.value() + prefix.prefix(), BeanUtils.instantiateClass(type));
        }
        final Map<String, String> knownTypes = new TreeMap<>();
        final Map<String, String> knownDefaults = new TreeMap<>();
        final String json = Files.readString(METADATA).replaceAll("\\n *", "");
        for (final Object entry : (List<?>) new BasicJsonParser().parseMap(json).get("properties")) {
            final Map<?, ?> property = (Map<?, ?>) entry;
            knownTypes.put((String) property.get("name"), (String) property.get("type"));
            knownDefaults.put((String) property.get("name"), text(property.get("defaultValue")));
            assertFalse(text(property.get("description")).isEmpty(), property::toString);
        }
        assertEquals(types, knownTypes);
        assertEquals(defaults, knownDefaults);

        final Map<String, String> documented = new TreeMap<>();
        try (Stream<Path> files = Files.walk(Path.of("../../docs"))) {
            for (final Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
                ROW.matcher(Files.readString(page)).results()
                    .forEach(row -> documented.put(row.group(1), text(row.group(2).replace("`", "").strip())));
            }
        }
        assertEquals(defaults, documented);
    }

    private void add(final String prefix, final Object settings) {
        final BeanWrapper values = new BeanWrapperImpl(settings);
        for (final PropertyDescriptor property : values.getPropertyDescriptors()) {
            if (property.getWriteMethod() != null) {
                final String name = prefix + "." + property.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
                final Class<?> type = property.getPropertyType();
                types.put(name, type.isPrimitive() ? ClassUtils.resolvePrimitiveIfNecessary(type).getName()
                    : property.getReadMethod().getGenericReturnType().getTypeName());
                defaults.put(name, text(values.getPropertyValue(property.getName())));
            }
        }
    }

    private static String text(final Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(MetadataTest::text).collect(Collectors.joining(","));
        }
        final String text = value == null ? "" : value.toString();
        return (text.matches("\\d+(ms|s|m|h|d)") ? DurationStyle.detectAndParse(text).toString() : text).toLowerCase(Locale.ROOT);
    }
}
