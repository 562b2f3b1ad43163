package io.suanpan.standalone.notes;

import java.util.Locale;

/** Task that must run regularly, often in another process than the node. */
public enum Task {
    /** Copies closed journal files to the archive. */
    ARCHIVE,
    /** Copies everything that a restore needs. */
    BACKUP,
    /** Recomputes all balances from the journal. */
    AUDIT,
    /** Adds the closed book dates to a folder of Parquet files. */
    EXPORT;

    /** Name in metrics and in names of files. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
