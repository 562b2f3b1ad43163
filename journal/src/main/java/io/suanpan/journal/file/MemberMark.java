package io.suanpan.journal.file;

import io.suanpan.engine.file.FileLookup;
import java.nio.file.Path;

/** Files that show that a data directory belongs to a cluster. Only the cluster's log may then lead to entries in its journal. */
public final class MemberMark {
    /** A directory that only the first releases have used has no roster. They could open it as a standalone node. */
    public static final String ROSTER = "cluster/roster";
    /** File that only members and standbys have. */
    public static final String TERMS = "cluster/recording.log";

    private MemberMark() {}

    /** Returns why a directory must not take payments outside its cluster; null = it may. */
    public static String refusal(final Path data) {
        return FileLookup.exists(data.resolve(ROSTER)) && FileLookup.isRegularFile(data.resolve(TERMS))
            ? data + ": belongs to a member of a cluster. As a standalone node it would be a second ledger with the same money. " : null;
    }
}
