package io.suanpan.journal.entry;

/**
 * Thrown when the journal is damaged, or of a version that this build does not read. Nothing is skipped: an operator
 * must examine the place.
 */
public final class DamagedJournalException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient JournalPlace place;
    private final String reason;

    /**
     * Creates the exception.
     *
     * @param place  first faulty place
     * @param reason short description of the fault
     */
    public DamagedJournalException(final JournalPlace place, final String reason) {
        this("journal damaged: ", place, reason, "");
    }

    private DamagedJournalException(final String reason, final JournalPlace place) {
        super(reason);
        this.place = place;
        this.reason = reason;
    }

    private DamagedJournalException(final String problem, final JournalPlace place, final String reason, final String advice) {
        super(problem + reason + " (" + place + ')' + advice);
        this.place = place;
        this.reason = reason;
    }

    /**
     * Creates the exception for a journal that ends too early, for example because its newest file was deleted.
     *
     * @param end    end of the journal
     * @param last   sequence of its last command; 0 = none
     * @param source name of the source that knows later commands
     * @param known  last sequence that this source knows
     */
    public static DamagedJournalException endsEarly(final JournalPlace end, final long last, final String source, final long known) {
        return new DamagedJournalException("journal damaged: ", end,
            "the journal ends at sequence " + last + ", but " + source + " continues to "
                + known + ": the newest file or its end is missing",
            ". Put the file back, or restore the whole data directory from a backup");
    }

    /**
     * Creates the exception for an entry of another version.
     *
     * @param place place of the entry
     * @param fault names the versions
     */
    public static DamagedJournalException otherVersion(final JournalPlace place, final String fault) {
        return new DamagedJournalException("this build cannot read the journal: ", place, fault, "");
    }

    /**
     * Creates the exception for a data directory that no node may use before its migration.
     *
     * @param place  newest file of its journal
     * @param reason names the directory and the command
     */
    public static DamagedJournalException unmigrated(final JournalPlace place, final String reason) {
        return new DamagedJournalException(reason, place);
    }

    /** Creates the exception for an entry with right checksums that does not follow from the replay of the earlier ones. */
    public static DamagedJournalException replayDiffers(final JournalPlace place, final String difference) {
        return new DamagedJournalException("the journal's checksums are right, but its replay differs: ", place, difference, "");
    }

    /** First faulty place. */
    public JournalPlace place() {
        return place;
    }

    /** Description of the damage. */
    public String reason() {
        return reason;
    }
}
