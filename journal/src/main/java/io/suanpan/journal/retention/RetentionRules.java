package io.suanpan.journal.retention;

/**
 * Retention rules of a journal.
 *
 * @param keepForS     wanted age in seconds, measured at a file's last command; older files are not wanted; 0 = no rule
 *                     by age
 * @param keepBytes    total size of the newest files that are wanted; 0 = no rule by size. If both are 0, all files are
 *                     wanted
 * @param mustKeepForS age in seconds up to which a file must be kept unless it was archived
 */
public record RetentionRules(long keepForS, long keepBytes, long mustKeepForS) {
    /** Checks that nothing is negative. */
    public RetentionRules {
        if (keepForS < 0 || keepBytes < 0 || mustKeepForS < 0) {
            throw new IllegalArgumentException("retention: values must not be negative, are " + keepForS + " s, " + keepBytes + " bytes, "
                + mustKeepForS + " s");
        }
    }
}
