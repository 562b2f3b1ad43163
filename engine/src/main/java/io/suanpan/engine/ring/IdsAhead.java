package io.suanpan.engine.ring;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.ledger.books.Retention;
import io.suanpan.engine.ledger.rules.FrameGuesses;
import io.suanpan.engine.log.RecordHistory;

/** Ids that a thread will search in a history. It {@linkplain RecordHistory#touch reads their memory} in groups. Allocates nothing. */
final class IdsAhead {
    static final ThreadLocal<IdsAhead> OF_THREAD = ThreadLocal.withInitial(IdsAhead::new);

    private static final int GROUP = 128;

    private final long[] ids = new long[2 * GROUP];

    private int words;

    /** Reads for the ids of a batch's commands that may be from before a time. */
    void addOwn(final RecordHistory history, final CommandBatch batch, final long pastNs) {
        for (int i = 0; i < batch.count() - batch.references(); i++) {
            final long idLo = CommandFrame.idLo(batch.buffer(), i << CommandFrame.SHIFT);
            final long idHi = CommandFrame.idHi(batch.buffer(), i << CommandFrame.SHIFT);
            if (Retention.mayBePast(idLo, idHi, pastNs)) {
                add(history, idLo, idHi);
            }
        }
        flush(history);
    }

    /** Reads for the guessed ids of some places. */
    void addGuesses(final RecordHistory history, final FrameGuesses guesses, final int places) {
        for (int place = 0; place < places; place++) {
            for (int which = 0; which < FrameGuesses.IDS && guesses.has(place); which++) {
                add(history, guesses.lo(place, which), guesses.hi(place, which));
            }
        }
        flush(history);
    }

    private void add(final RecordHistory history, final long idLo, final long idHi) {
        ids[words++] = idLo;
        ids[words++] = idHi;
        if (words == ids.length) {
            flush(history);
        }
    }

    /** Reads for the last group. */
    private void flush(final RecordHistory history) {
        final int count = words;
        words = 0;
        ids[0] = history.touch(ids, count); // stored, so that the compiler does not remove the reads
    }
}
