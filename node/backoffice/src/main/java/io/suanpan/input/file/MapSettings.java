package io.suanpan.input.file;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValueType;
import io.suanpan.settings.SettingsFile;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Typed access to the settings of a map. Every fault names the file and the setting. */
public final class MapSettings {
    private final String file;
    private final Config config;

    private MapSettings(final String file, final Config config) {
        this.file = file;
        this.config = config;
    }

    /**
     * Reads a map.
     *
     * @param file   the user's file; null = none
     * @param ready  settings that count where the file has none
     * @param reader makes the result from the settings
     */
    public static <T> T read(final Path file, final Config ready, final Function<MapSettings, T> reader) {
        final String name = file == null ? "the ready map" : file.toString();
        try {
            return reader.apply(new MapSettings(name, file == null ? ready : InputFile.settings(file).withFallback(ready)));
        } catch (final ConfigException e) {
            throw new BadInputException(SettingsFile.describe(name, e));
        }
    }

    /** Refuses other settings than these, in a section; empty = at the top. */
    public void allow(final String section, final Collection<String> known) {
        (section.isEmpty() ? config.root() : config.getObject(section)).forEach((key, value) -> require(known.contains(key),
            "line " + value.origin().lineNumber() + ": " + key + ": unknown setting; the known ones are "
                + String.join(", ", known.stream().sorted().toList())));
    }

    public void require(final boolean condition, final String what) {
        if (!condition) {
            throw new BadInputException(file + ": " + what);
        }
    }

    public boolean has(final String setting) {
        return config.hasPath(setting);
    }

    public String text(final String setting, final String otherwise) {
        return has(setting) ? config.getString(setting) : otherwise;
    }

    /** One text, or a list of them; empty = not set. */
    public List<String> texts(final String setting) {
        if (!has(setting)) {
            return List.of();
        }
        return config.getValue(setting).valueType() == ConfigValueType.LIST ? config.getStringList(setting)
            : List.of(config.getString(setting));
    }

    /** The texts in a section, by their names; empty = not set. */
    public Map<String, String> section(final String name) {
        final Map<String, String> texts = new HashMap<>();
        if (has(name)) {
            config.getObject(name).keySet().forEach(key -> texts.put(key, config.getConfig(name).getString(ConfigUtil.joinPath(key))));
        }
        return texts;
    }

    /** A list of whole numbers; empty = not set. */
    public List<Integer> numbers(final String setting) {
        return has(setting) ? config.getIntList(setting) : List.of();
    }

    /** All settings as one text, without comments. */
    public String essence() {
        return config.root().render(ConfigRenderOptions.concise());
    }

    public boolean flag(final String setting) {
        return has(setting) && config.getBoolean(setting);
    }

    public int number(final String setting, final int otherwise) {
        require(!has(setting) || config.getDouble(setting) == config.getInt(setting), setting + " must be a whole number");
        return has(setting) ? config.getInt(setting) : otherwise;
    }

    public char character(final String setting, final String otherwise) {
        final String text = text(setting, otherwise);
        require(text.length() == 1 && "\r\n".indexOf(text.charAt(0)) < 0, setting + " must be one character");
        return text.charAt(0);
    }

    /** One of some words, in any letter case. The first is the default. */
    public String choice(final String setting, final String... words) {
        final String text = text(setting, words[0]).toLowerCase(Locale.ROOT);
        require(List.of(words).contains(text), setting + " must be " + String.join(" or ", words));
        return text;
    }

    public Charset charset(final String setting) {
        final String name = text(setting, "UTF-8");
        try {
            return Charset.forName(name);
        } catch (final IllegalArgumentException e) {
            throw new BadInputException(file + ": " + setting + ": " + BadInputException.quote(name)
                + " is not known; for example UTF-8, GBK or windows-1252");
        }
    }

    /** A section that gives words a meaning. A word that ends with {@code *} stands for all that begin with it. */
    public <T extends Enum<T>> Words<T> words(final String section, final Class<T> type) {
        final Map<String, T> known = new LinkedHashMap<>();
        Stream.of(type.getEnumConstants()).forEach(meaning -> known.put(meaning.name().toLowerCase(Locale.ROOT), meaning));
        final Map<String, T> meanings = new HashMap<>();
        if (has(section)) {
            config.getObject(section).forEach((word, value) -> {
                final T meaning = Cells.find(String.valueOf(value.unwrapped()), known);
                require(meaning != null, "line " + value.origin().lineNumber() + ": " + section + "." + word + ": must be "
                    + String.join(" or ", known.keySet()));
                meanings.put(word, meaning);
            });
        }
        return new Words<>(section, meanings);
    }
}
