package io.suanpan.input.bill;

import java.util.Locale;

/** Constant of an enum that users see by its name. */
public interface Worded {
    String name();

    /** The name in files, options and JSON: in small letters, with underscores. */
    default String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
