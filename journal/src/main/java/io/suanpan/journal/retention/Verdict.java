package io.suanpan.journal.retention;

/** Retention decision about a journal file. Constants are in order of precedence. */
public enum Verdict {
    /** It is written, or was left last and may not be synced yet. */
    IN_USE("is in use"),
    /** The beginning of the file, or of the next one, is unreadable. */
    UNREADABLE("its range of sequences cannot be read"),
    /** A file before it is kept: a journal has no holes. */
    BEHIND_KEPT("an older file is kept"),
    /** The oldest snapshot that is kept cannot be brought forward without it. Nothing overrules this. */
    NEEDED("a snapshot needs it"),
    /** It is within the age and the size that are wanted. */
    WANTED("must be kept, as the settings say"),
    /** A feed needs it. */
    UNREAD("a feed needs it"),
    /** The file must be archived first. */
    NOT_ARCHIVED("is not archived yet"),
    /** It is younger than a file must be to go without an archive. */
    TOO_YOUNG("is not archived, and too new to delete without an archive"),
    /** It goes. */
    DELETE("is deleted");

    private final String text;

    Verdict(final String text) {
        this.text = text;
    }

    /** Text of the decision, which follows the name of a file. */
    public String text() {
        return text;
    }
}
