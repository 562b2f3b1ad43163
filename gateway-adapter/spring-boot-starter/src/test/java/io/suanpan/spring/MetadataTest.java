package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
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
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.json.BasicJsonParser;
import org.springframework.util.ClassUtils;

/** Compares the settings in the code with the metadata for IDEs, and with the tables of the manual. */
class MetadataTest {
    private static final Path METADATA = Path.of("src/main/resources/META-INF/spring-configuration-metadata.json");
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `(suanpan\\.[a-z.-]+)` \\|([^|]*)\\|[^|]+\\|$");

    private final Map<String, String> types = new TreeMap<>();
    private final Map<String, String> defaults = new TreeMap<>();

    @Test
    void shouldDescribeEverySetting() throws Exception {
        // The scanner of Spring Boot 2.7 cannot read the class files of the tests.
        for (final JavaClass found : new ClassFileImporter().importPackages("io.suanpan.spring")) {
            if (found.isAnnotatedWith(ConfigurationProperties.class)) {
                final ConfigurationProperties prefix = found.getAnnotationOfType(ConfigurationProperties.class);
                add(prefix.value() + prefix.prefix(), BeanUtils.instantiateClass(found.reflect()));
            }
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
