package io.suanpan.input.file;

import java.util.Map;

/**
 * Meanings of the words in a column, in any letter case. A word that ends with {@code *} stands for all that begin with it; the
 * longest one counts.
 *
 * @param section name of the words in a map
 */
public record Words<T>(String section, Map<String, T> meanings) {
    /** Meaning of a word; null = none. */
    public T find(final String word) {
        T found = Cells.find(word, meanings);
        if (found != null) {
            return found;
        }
        int longest = -1;
        for (final Map.Entry<String, T> entry : meanings.entrySet()) {
            final int length = entry.getKey().length() - 1;
            if (length > longest && entry.getKey().endsWith("*") && word.regionMatches(true, 0, entry.getKey(), 0, length)) {
                longest = length;
                found = entry.getValue();
            }
        }
        return found;
    }

    /** Meaning of a cell, which must have one. */
    public T of(final Cells cells, final int column) {
        final T meaning = find(cells.text(column));
        if (meaning == null) {
            throw cells.bad(column, "must be one of " + String.join(", ", meanings.keySet().stream().sorted().toList())
                + ", or be added to " + section + " in the map");
        }
        return meaning;
    }
}
