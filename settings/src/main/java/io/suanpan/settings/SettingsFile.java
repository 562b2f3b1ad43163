package io.suanpan.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigSyntax;
import io.suanpan.engine.file.FileLookup;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reader of a user's file in HOCON, such as a node's settings or a plan. Its size and nesting are limited, also with includes. */
public final class SettingsFile {
    private static final int MOST_CHARACTERS = 4 << 20;
    private static final int DEPTH = 64;
    private static final Pattern SUBSTITUTION = Pattern.compile("\\$\\{\\??\\s*\"?([^.}\"]*)");
    /** Texts in quotes and comments, in which brackets do not count. */
    private static final Pattern TEXTS = Pattern.compile("(?s)\"\"\".*?\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"?|(?:#|//)[^\\n]*+");

    private final Opener opener;
    /** Whether the file may come from anyone. Then it must include no URL, and its substitutions are limited. */
    private final boolean isForeign;
    private long characters;
    private int includes;

    /** Source of a file's characters. */
    public interface Opener {
        BufferedReader open(Path file) throws IOException;
    }

    private SettingsFile(final Opener opener, final boolean isForeign) {
        this.opener = opener;
        this.isForeign = isForeign;
    }

    /**
     * Reads the settings of a server, and resolves their substitutions.
     *
     * @throws SettingsException if a file cannot be read, is not valid, or is beyond the limits
     */
    public static Config read(final Path file) {
        final SettingsFile reader = new SettingsFile(SettingsFile::open, false);
        return reader.resolve(file, reader.text(file));
    }

    /** As {@link #read(Path)}, with the text of a file in the working directory. */
    public static Config read(final String text) {
        return new SettingsFile(SettingsFile::open, false).resolve(Path.of("the settings"), text);
    }

    /** Reads a file that may come from anyone, such as a column map. */
    public static Config readForeign(final Path file, final Opener opener) {
        final SettingsFile reader = new SettingsFile(opener, true);
        return reader.resolve(file, reader.text(file));
    }

    private Config resolve(final Path file, final String text) {
        try {
            final Config config = parse(file, text);
            if (isForeign) {
                final Map<String, Long> sizes = new HashMap<>();
                config.root().keySet().forEach(key -> requireSize(file, size(config.root(), key, sizes)));
                requireSize(file, sizes.values().stream().mapToLong(Long::longValue).sum());
            }
            return config.resolve();
        } catch (final ConfigException e) {
            throw new SettingsException(describe(file, e), e);
        } catch (final StackOverflowError e) { // the library also recurses along dotted names and chains of substitutions
            throw tooDeep(file);
        }
    }

    /** Message for a fault that the library has found in a setting. It names the file once. */
    public static String describe(final Object file, final ConfigException fault) {
        final String message = String.valueOf(fault.getMessage());
        return message.startsWith(file + ": ")
            ? file + ": " + message.substring(file.toString().length() + 2).replaceFirst("^(\\d+)(-\\d+)?: ", "line $1: ")
            : file + ": " + message;
    }

    private static BufferedReader open(final Path file) throws IOException {
        if (!FileLookup.isRegularFile(file)) {
            throw new SettingsException(file + (FileLookup.exists(file) ? ": is not a file" : ": no such file"), null);
        }
        requireSize(file, Files.size(file));
        return new BufferedReader(new TextReader(new ByteArrayInputStream(Files.readAllBytes(file)), StandardCharsets.UTF_8,
            TextReader.SAVE_AS_UTF_8, MOST_CHARACTERS,
            (line, what) -> new SettingsException(file + ": line " + line + ": " + what, null)));
    }

    private Config parse(final Path file, final String text) {
        int depth = 0;
        for (final char c : TEXTS.matcher(text).replaceAll("").toCharArray()) {
            depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
            if (depth > DEPTH) {
                throw tooDeep(file);
            }
        }
        return ConfigFactory.parseString(text, ConfigParseOptions.defaults().setOriginDescription(file.toString())
            .setSyntax(file.toString().endsWith(".properties") ? ConfigSyntax.PROPERTIES : ConfigSyntax.CONF)
            .setIncluder(new Includer(file)));
    }

    private String text(final Path file) {
        final StringBuilder text = new StringBuilder();
        try (BufferedReader input = opener.open(file)) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                characters += line.length() + 1;
                requireSize(file, characters);
                text.append(line).append('\n');
            }
        } catch (final IOException e) {
            throw new SettingsException(
                file + ": cannot be read: " + (e instanceof AccessDeniedException ? "access is denied" : e.getMessage()), e);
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
        while (substitution.find() && size <= MOST_CHARACTERS) {
            final String other = substitution.group(1).strip();
            size += other.equals(key) ? (++own % 2 == 0 ? size : 0) : size(root, other, sizes);
        }
        sizes.put(key, size);
        return size;
    }

    private static void requireSize(final Path file, final long size) {
        if (size > MOST_CHARACTERS) {
            throw new SettingsException(String.format(Locale.ROOT, "%s: can have more than the limit of %,d characters, with its"
                + " includes and substitutions; check that this is the right file", file, MOST_CHARACTERS), null);
        }
    }

    private static SettingsException tooDeep(final Path file) {
        return new SettingsException(file + ": is nested more deeply than the limit of " + DEPTH
            + " levels; check its brackets and includes", null);
    }

    /** Reads included files within the same limits. Each must exist, because defaults would silently replace its settings. */
    private final class Includer implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath {
        private final Path file;
        private ConfigIncluder library;

        Includer(final Path file) {
            this.file = file;
        }

        @Override
        public ConfigIncluder withFallback(final ConfigIncluder fallback) {
            library = fallback;
            return this;
        }

        @Override
        public ConfigObject include(final ConfigIncludeContext context, final String name) {
            final ConfigObject found = includeFiles(file, name);
            if (found == null && isForeign) {
                throw missing(name);
            }
            return found != null ? found : includeOther(context, name);
        }

        @Override
        public ConfigObject includeFile(final ConfigIncludeContext context, final File named) {
            return Optional.ofNullable(includeFiles(Path.of(""), named.getPath())).orElseThrow(() -> missing(named));
        }

        @Override
        public ConfigObject includeResources(final ConfigIncludeContext context, final String name) {
            return orMissing(name,
                () -> ConfigFactory.parseResourcesAnySyntax(name, context.parseOptions().setAllowMissing(false)).root());
        }

        @Override
        public ConfigObject includeURL(final ConfigIncludeContext context, final URL address) {
            if (isForeign) {
                throw new SettingsException(file + ": include url(...) is not allowed; save the settings in a file, and include that",
                    null);
            }
            return orMissing(address, () -> ConfigFactory.parseURL(address, context.parseOptions().setAllowMissing(false)).root());
        }

        /** The library also takes a name as a URL, or as a resource on the class path. */
        private ConfigObject includeOther(final ConfigIncludeContext context, final String name) {
            return orMissing(name,
                () -> library.include(context.setParseOptions(context.parseOptions().setAllowMissing(false)), name));
        }

        private ConfigObject orMissing(final Object name, final Supplier<ConfigObject> reader) {
            try {
                return reader.get();
            } catch (final ConfigException.IO e) {
                throw missing(name);
            }
        }

        /** A name without an ending stands for the files with each known ending. Null = there is no file. */
        private ConfigObject includeFiles(final Path sibling, final String name) {
            if (++includes > DEPTH) {
                throw tooDeep(file);
            }
            try {
                final List<Path> completed = Stream.of(".conf", ".json", ".properties").map(ending -> sibling.resolveSibling(name + ending))
                    .filter(FileLookup::exists).toList();
                return (completed.isEmpty() ? Stream.of(sibling.resolveSibling(name)).filter(FileLookup::exists) : completed.stream())
                    .map(each -> parse(each, text(each)).root()).reduce(ConfigObject::withFallback).orElse(null);
            } catch (final InvalidPathException e) {
                return null;
            }
        }

        private SettingsException missing(final Object name) {
            return new SettingsException(file + ": include " + name + ": cannot be read: no such file. Put it back, or remove the include",
                null);
        }
    }
}
