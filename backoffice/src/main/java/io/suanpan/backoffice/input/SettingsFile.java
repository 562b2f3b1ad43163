package io.suanpan.backoffice.input;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reader of a user's file in HOCON, such as a column map or a plan. Its size and nesting are limited, also with includes. */
public final class SettingsFile {
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??\\s*\"?([^.}\"]*)");
    /** Texts in quotes and comments, in which brackets do not count. */
    private static final Pattern TEXTS = Pattern.compile("(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|(?:#|//)[^\\n]*+");

    private long characters;
    private int includes;

    private SettingsFile() {}

    /**
     * Reads a file, and resolves its substitutions.
     *
     * @throws BadInputException if it cannot be read, is not valid, or is beyond the limits
     */
    public static Config read(final Path file) {
        return read(file, Config::resolve);
    }

    /**
     * Reads a file.
     *
     * @param resolver adds defaults and resolves the substitutions
     */
    public static Config read(final Path file, final UnaryOperator<Config> resolver) {
        try {
            final Config config = new SettingsFile().parse(file);
            final Map<String, Long> sizes = new HashMap<>();
            for (final String key : config.root().keySet()) {
                requireSize(file, size(config.root(), key, sizes));
            }
            requireSize(file, sizes.values().stream().mapToLong(Long::longValue).sum());
            return resolver.apply(config);
        } catch (final ConfigException e) {
            throw refusal(file, e);
        } catch (final StackOverflowError e) { // the library also recurses along dotted names and chains of substitutions
            throw tooDeep(file);
        }
    }

    /** Turns a fault that the library has found in a setting into a refusal that names the file once. */
    public static BadInputException refusal(final Object file, final ConfigException fault) {
        final String message = String.valueOf(fault.getMessage());
        return new BadInputException(message.startsWith(file + ": ")
            ? file + ": " + message.substring(file.toString().length() + 2).replaceFirst("^(\\d+)(-\\d+)?: ", "line $1: ")
            : file + ": " + message);
    }

    private Config parse(final Path file) {
        final String text = text(file);
        int depth = 0;
        for (final char c : TEXTS.matcher(text).replaceAll("").toCharArray()) {
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            if (depth > InputLimits.DEPTH) {
                throw tooDeep(file);
            }
        }
        return ConfigFactory.parseString(text, ConfigParseOptions.defaults().setOriginDescription(file.toString())
            .setSyntax(file.toString().endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
            .setIncluder(new Includer(file)));
    }

    private String text(final Path file) {
        final StringBuilder text = new StringBuilder();
        try (InputFile input = InputFile.open(file, StandardCharsets.UTF_8)) {
            for (String line = input.reader().readLine(); line != null; line = input.reader().readLine()) {
                characters += line.length() + 1;
                requireSize(file, characters);
                text.append(line).append('\n');
            }
        } catch (final IOException e) {
            throw new BadInputException(file + ": cannot be read: " + e.getMessage());
        }
        return text.toString();
    }

    /** Most characters that a setting can have with its substitutions. Two that refer to their own section can double it. */
    private static long size(final ConfigObject root, final String key, final Map<String, Long> sizes) {
        if (!root.containsKey(key) || sizes.containsKey(key)) {
            return sizes.getOrDefault(key, 0L);
        }
        sizes.put(key, 0L);
        final String text = root.get(key).render(ConfigRenderOptions.concise());
        long size = text.length();
        int own = 0;
        final Matcher substitution = SUBSTITUTION.matcher(text);
        while (substitution.find() && size <= InputLimits.SETTINGS_CHARACTERS) {
            final String other = substitution.group(1).strip();
            size += other.equals(key) ? (++own % 2 == 0 ? size : 0) : size(root, other, sizes);
        }
        sizes.put(key, size);
        return size;
    }

    private static void requireSize(final Path file, final long size) {
        if (size > InputLimits.SETTINGS_CHARACTERS) {
            throw new BadInputException(String.format(Locale.ROOT, "%s: can have more than the limit of %,d characters, with its"
                + " includes and substitutions; check that this is the right file", file, InputLimits.SETTINGS_CHARACTERS));
        }
    }

    private static BadInputException tooDeep(final Path file) {
        return new BadInputException(file + ": is nested more deeply than the limit of " + InputLimits.DEPTH
            + " levels; check its brackets and includes");
    }

    /** Reads included files within the same limits. A missing one is a fault, because its settings would be missing silently. */
    private final class Includer implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL {
        private final Path file;

        Includer(final Path file) {
            this.file = file;
        }

        @Override
        public ConfigIncluder withFallback(final ConfigIncluder fallback) {
            return this;
        }

        @Override
        public ConfigObject include(final ConfigIncludeContext context, final String name) {
            return include(file, name);
        }

        @Override
        public ConfigObject includeFile(final ConfigIncludeContext context, final File named) {
            return include(Path.of(""), named.getPath());
        }

        @Override
        public ConfigObject includeURL(final ConfigIncludeContext context, final URL address) {
            throw new BadInputException(file + ": include url(...) is not allowed; save the settings in a file, and include that");
        }

        private ConfigObject include(final Path sibling, final String name) {
            if (++includes > InputLimits.DEPTH) {
                throw tooDeep(file);
            }
            try {
                final Path named = sibling.resolveSibling(name);
                final Path completed = sibling.resolveSibling(name + ".conf");
                return parse(!Files.exists(named) && Files.exists(completed) ? completed : named).root();
            } catch (final InvalidPathException e) {
                throw new BadInputException(file + ": include " + BadInputException.quote(name) + ": is not the name of a file");
            }
        }
    }
}
