package io.suanpan.backoffice.past;

/**
 * End of a replay, given as a sequence or as a time.
 *
 * @param sequence last command; {@link Long#MAX_VALUE} = given by time
 * @param timeNs   last time, nanoseconds since 1970; {@link Long#MAX_VALUE} = given by sequence
 */
public record Until(long sequence, long timeNs) {
    /** Ends the replay after a command; 0 = before the first. */
    public static Until sequence(final long sequence) {
        return new Until(sequence, Long.MAX_VALUE);
    }

    /** Ends the replay at a time, in nanoseconds since 1970. */
    public static Until time(final long timeNs) {
        return new Until(Long.MAX_VALUE, timeNs);
    }

    boolean includes(final long itsSequence, final long itsTimestamp) {
        return itsSequence <= sequence && itsTimestamp <= timeNs;
    }

    boolean isBySequence() {
        return sequence != Long.MAX_VALUE;
    }
}
