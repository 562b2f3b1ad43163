package io.suanpan.node.roster;

import java.nio.ByteBuffer;

/**
 * Short answer of a member to a probe. A probe is {@link #QUESTION} and a number, which the answer repeats. Members of format 5 and before
 * do not answer.
 *
 * @param applied  position in the log up to which the member has applied it
 * @param illTerm  term whose leader the member finds ill; -1 = none
 */
record Pulse(long applied, long illTerm) {
    /** "SPP1". */
    static final int QUESTION = 0x53505031;
    static final int QUESTION_BYTES = Integer.BYTES + Long.BYTES;
    static final int ANSWER_BYTES = 3 * Long.BYTES;

    byte[] answer(final long probe) {
        return ByteBuffer.allocate(ANSWER_BYTES).putLong(probe).putLong(applied).putLong(illTerm).array();
    }
}
