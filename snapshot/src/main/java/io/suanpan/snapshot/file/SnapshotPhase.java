package io.suanpan.snapshot.file;

/**
 * Phase of a snapshot. The process may die in any of them. The directory then has either this snapshot as a whole or
 * only the ones before it.
 */
public enum SnapshotPhase {
    /** The ledger keeps images of changed blocks; nothing is on disk yet. */
    BEGUN,
    /** The file is begun under another name. */
    OPENED,
    /** Pages are being written. Reported each time that a part is synced to disk. */
    WRITING,
    /** Everything is written, but not everything is synced to disk. */
    FORCING,
    /** All is on the disk, under the other name. */
    FORCED,
    /** It has its name, of which the disk may not know yet. */
    RENAMED,
    /** It is there for good and is being read back. */
    CHECKING,
    /** It was read back; older ones are about to be deleted. */
    RETIRING,
    /** No snapshot is in progress. */
    ENDED
}
