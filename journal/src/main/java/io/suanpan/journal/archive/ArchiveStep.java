package io.suanpan.journal.archive;

/** Step of archiving one roll file. If a run ends after any step, the next run completes the work. */
public enum ArchiveStep {
    /** The documents are compressed into a temporary file. */
    COMPRESSED,
    /** The temporary file is synced to disk. */
    SYNCED,
    /** The archive was read back from the disk, and its content equals the journal's. */
    READ_BACK,
    /** The archive has its final name. */
    NAMED,
    /** The signature of the manifest has its final name. Only if there is a key. */
    SIGNED,
    /** The manifest has its final name: the file is archived. */
    DESCRIBED,
    /** The original was deleted, if that was allowed. */
    REMOVED
}
