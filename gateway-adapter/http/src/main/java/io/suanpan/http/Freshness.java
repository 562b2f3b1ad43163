package io.suanpan.http;

import io.suanpan.access.SequenceWait;
import io.suanpan.text.Cursor;
import io.suanpan.text.TextFault;
import java.util.Set;

/**
 * Freshness that a read requires.
 *
 * @param minSequence    sequence that the node must have applied; 0 = any
 * @param isLinearizable whether the read must see everything that any node acknowledged before it
 */
record Freshness(long minSequence, boolean isLinearizable) {
    private static final String MIN_SEQUENCE = "min_sequence";
    private static final String CONSISTENCY = "consistency";
    private static final String NEXT = "next";
    private static final Set<String> PARAMETERS = Set.of(MIN_SEQUENCE, CONSISTENCY);

    /** Runs a read on a thread that may wait, when the node is fresh enough. Refuses the request if that takes too long. */
    void await(final SequenceWait sequences, final Exchange exchange, final Runnable read) {
        if (sequences.hasReached(minSequence)) {
            read.run();
            return;
        }
        sequences.await(minSequence, reached -> {
            if (reached >= minSequence) {
                exchange.onWorker(read::run);
            } else {
                exchange.problem(Problem.notReached(minSequence, reached));
            }
        });
    }

    static boolean has(final String parameter) {
        return PARAMETERS.contains(parameter);
    }

    /** Reads the freshness from a query. Defaults are 0 and {@code local}. A next page must not come from an older state. */
    static Freshness of(final Query query) throws TextFault {
        final String next = query.word(NEXT);
        final long ofPageBefore = next == null ? 0 : Cursor.sequence(next);
        return new Freshness(Math.max(ofPageBefore, query.number(MIN_SEQUENCE, 0, Long.MAX_VALUE, 0)),
            !query.choice(CONSISTENCY, "local", "linearizable").equals("local"));
    }
}
