package io.suanpan.backoffice.settle.plan;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Block of a plan's file. Reads its settings strictly, and names file, line and setting in each complaint. */
public record Section(Path file, String path, ConfigObject settings) {
    private static final int MOST_CODE = 0xFFFF;
    private static final String PATH = "must be the name of a file or directory";

    private Section allowing(final String... known) {
        for (final String name : names()) {
            require(known.length == 0 || List.of(known).contains(name), name,
                "unknown setting; the known ones are " + String.join(", ", known));
        }
        return this;
    }

    /** Reads the top block of a file, given the names of its settings. */
    public static Section read(final Path file, final String... known) {
        return new Section(file, "", InputFile.settings(file).root()).allowing(known);
    }

    public SortedSet<String> names() {
        return new TreeSet<>(settings.keySet());
    }

    public boolean has(final String name) {
        return settings.containsKey(name);
    }

    /** A block that is left out is empty. Without known names, it can have any. */
    public Section section(final String name, final String... known) {
        final ConfigValue value = settings.getOrDefault(name, ConfigFactory.empty().root());
        require(value instanceof ConfigObject, name, "must be a block in { }");
        return new Section(file, path + name + ".", (ConfigObject) value).allowing(known);
    }

    /**
     * Reads a setting.
     *
     * @param otherwise text of the default; null = the setting is required
     * @param parser    returns null for a text that breaks the rule
     */
    public <T> T value(final String name, final String otherwise, final Function<String, T> parser, final String rule) {
        require(has(name) || otherwise != null, name, "is missing");
        return has(name) ? parse(name, settings.get(name), parser, rule) : parser.apply(otherwise);
    }

    String text(final String name, final String otherwise) {
        return value(name, otherwise, text -> text, "must be a text");
    }

    public long number(final String name, final String otherwise, final long least, final long most) {
        return value(name, otherwise, text -> number(text, least, most), "must be a whole number from " + least + " to " + most);
    }

    /** Reads the id of an account; 0 = the setting is left out. */
    public long accountOrNone(final String name) {
        return has(name) ? account(name) : 0;
    }

    public long account(final String name) {
        return number(name, null, 1, Long.MAX_VALUE);
    }

    /** Returns true if a setting has the second of its two words. The first is the default. */
    public boolean is(final String name, final String usual, final String other) {
        return value(name, usual, Map.of(usual, false, other, true)::get, "must be " + usual + " or " + other);
    }

    public boolean flag(final String name) {
        return value(name, "false", Map.of("true", true, "false", false)::get, "must be true or false");
    }

    /** Reads a path, which is relative to the file. */
    public Path path(final String name, final String otherwise) {
        return value(name, otherwise, this::beside, PATH);
    }

    /** Null = the setting is left out. */
    public Path pathOrNone(final String name) {
        return has(name) ? path(name, null) : null;
    }

    public SortedSet<Path> paths(final String name) {
        return list(name, List.of(), this::beside, PATH);
    }

    /** Reads an account code or a transfer code. */
    public int code(final String name, final String otherwise) {
        return (int) number(name, otherwise, 1, MOST_CODE);
    }

    public SortedSet<Integer> codes(final String name, final List<Integer> otherwise) {
        return list(name, otherwise, text -> number(text, 1, MOST_CODE) == null ? null : Integer.valueOf(text),
            "must be codes from 1 to " + MOST_CODE);
    }

    public <T> SortedSet<T> list(final String name, final List<T> otherwise, final Function<String, T> parser, final String rule) {
        if (!has(name)) {
            return new TreeSet<>(otherwise);
        }
        require(settings.get(name) instanceof ConfigList, name, "must be a list in [ ]");
        return ((ConfigList) settings.get(name)).stream().map(value -> parse(name, value, parser, rule))
            .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Reads a required setting that has one value, or a list of them. */
    public <T> SortedSet<T> oneOrMore(final String name, final Function<String, T> parser, final String rule) {
        return settings.get(name) instanceof ConfigList values && !values.isEmpty() ? list(name, List.of(), parser, rule)
            : new TreeSet<>(List.of(value(name, null, parser, rule)));
    }

    public void require(final boolean condition, final String name, final String rule) {
        if (!condition) {
            throw bad(settings.get(name), name, rule);
        }
    }

    /** Null = the text is no such number. */
    static Long number(final String text, final long least, final long most) {
        try {
            final long number = Long.parseLong(text);
            return number < least || number > most ? null : number;
        } catch (final NumberFormatException e) {
            return null;
        }
    }

    private Path beside(final String name) {
        try {
            return name.isEmpty() ? null : file.resolveSibling(name);
        } catch (final InvalidPathException e) {
            return null;
        }
    }

    /** The library would round a fraction, so numbers are read from their text. */
    private <T> T parse(final String name, final ConfigValue value, final Function<String, T> parser, final String rule) {
        if (value instanceof ConfigObject || value instanceof ConfigList || value.unwrapped() == null) {
            throw bad(value, name, rule);
        }
        final String text = value.atKey("it").getString("it");
        final T parsed = parser.apply(text);
        if (parsed == null) {
            throw bad(value, name, rule + ", is " + BadInputException.quote(text));
        }
        return parsed;
    }

    private BadInputException bad(final ConfigValue value, final String name, final String rule) {
        return value == null || value.origin().lineNumber() < 1 ? new BadInputException(file + ": " + path + name + ": " + rule)
            : new BadInputException(file.toString(), value.origin().lineNumber(), path + name + ": " + rule);
    }
}
