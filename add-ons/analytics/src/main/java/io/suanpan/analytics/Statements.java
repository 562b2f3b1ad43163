package io.suanpan.analytics;

import io.suanpan.node.cli.VerbException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits lines of SQL into statements, at each semicolon that is outside of quotes and comments. */
final class Statements {
    /** Most characters of one statement. */
    static final int MOST_CHARACTERS = 1 << 20;

    private static final Pattern OPENING = Pattern.compile("(?<!\\w)[eE]'|['\"]|--|/\\*|(?<![\\w$])\\$(?:[a-zA-Z_]\\w*+)?\\$");

    private final StringBuilder text = new StringBuilder();
    /** Text that ends the open quote or comment; null = none is open. */
    private String closing;
    private boolean hasEscapes;
    private boolean hasCode;

    /** Whether a statement or a comment has begun. */
    boolean isOpen() {
        return hasCode || closing != null;
    }

    /** Takes the next line. Returns the statements that end in it. */
    List<String> add(final String line) {
        if (text.length() + line.length() > MOST_CHARACTERS) {
            throw VerbException.badInput(String.format(Locale.ROOT,
                "a statement has more than %,d characters. Close its quotes, or keep its data in a file for read_csv", MOST_CHARACTERS));
        }
        final String whole = line + '\n';
        final Matcher opening = OPENING.matcher(whole).useTransparentBounds(true);
        final List<String> ended = new ArrayList<>();
        int at = 0;
        while (at < whole.length()) {
            final boolean isEnd = closing == null && whole.charAt(at) == ';';
            final int length = isEnd ? 1 : closing == null ? outside(whole, at, opening) : inside(whole, at);
            if (isEnd) {
                ended.addAll(end());
            } else {
                text.append(whole, at, at + length);
            }
            at += length;
        }
        return ended;
    }

    /** Ends the open statement, and returns it if it has more than comments. */
    List<String> end() {
        final List<String> statement = isOpen() ? List.of(text.toString().strip()) : List.of();
        text.setLength(0);
        closing = null;
        hasCode = false;
        return statement;
    }

    private int outside(final String line, final int at, final Matcher opening) {
        if (!opening.region(at, line.length()).lookingAt()) {
            hasCode |= !Character.isWhitespace(line.charAt(at));
            return 1;
        }
        final String mark = opening.group();
        hasEscapes = mark.equalsIgnoreCase("e'");
        hasCode |= !mark.equals("--") && !mark.equals("/*");
        closing = switch (mark) {
            case "--" -> "\n";
            case "/*" -> "*/";
            default -> hasEscapes ? "'" : mark;
        };
        return mark.length();
    }

    private int inside(final String line, final int at) {
        if (hasEscapes && (line.charAt(at) == '\\' || line.startsWith("''", at))) {
            return 2;
        }
        if (!line.startsWith(closing, at)) {
            return 1;
        }
        final int length = closing.length();
        closing = null;
        return length;
    }
}
