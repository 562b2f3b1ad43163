package io.suanpan.engine.ledger.rules;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.ledger.books.RecentStrays;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Finding of a {@link Finder} about one reference, as an {@code int} that is not negative. It spares each member of a cluster the same
 * work, and changes no result. Bits 0 and 1 are its kind. A clear one has the {@linkplain RecentStrays slot} of the other form in the next
 * 14 bits, and that of the next attempt in the 14 after them.
 */
public final class Findings {
    /** Nothing is known. */
    static final int NONE = 0;
    /** The command's id is that of a first attempt of its own operation, which is not {@code transfer}. */
    static final int OWN = 1;
    /** The command's id is that of a first attempt as an {@code entry}. */
    static final int ENTRY = 2;

    /** As {@link #ENTRY}, and the searched history has neither the other form nor the next attempt. */
    private static final int CLEAR = 3;
    private static final int KIND_BITS = 2;
    private static final int KIND = (1 << KIND_BITS) - 1;
    private static final int SLOT = (1 << RecentStrays.SLOT_BITS) - 1;

    private final RecentStrays strays;
    /** Last record of the history in which the current findings were made. */
    private long searched;

    Findings(final RecentStrays strays) {
        this.strays = strays;
    }

    /** Finding that the history has neither of two ids, by their high halves. */
    static int clear(final long otherFormHi, final long nextHi) {
        return CLEAR | (RecentStrays.slot(otherFormHi) | RecentStrays.slot(nextHi) << RecentStrays.SLOT_BITS) << KIND_BITS;
    }

    /** Whether a finding says that an id is that of a first attempt as an {@code entry}. */
    static boolean isEntry(final int finding) {
        return (finding & KIND) >= ENTRY;
    }

    /** Begins the findings of a message, which were made in a history with the records up to an ordinal. Between two entries. */
    public void begin(final long ordinal) {
        searched = ordinal;
        strays.watch();
    }

    /** Whether no record so far has the other form or the next attempt of a reference, in memory or in the history. */
    boolean clears(final int finding) {
        return (finding & KIND) == CLEAR
            && strays.lackAfter(searched, finding >>> KIND_BITS & SLOT, finding >>> (KIND_BITS + RecentStrays.SLOT_BITS) & SLOT);
    }

    /** Notes the id of the command that a finding belongs to, before it makes records. */
    void onCommand(final int finding, final UnsafeBuffer buffer, final int command) {
        if ((finding & KIND) != NONE) {
            strays.prove(CommandFrame.idLo(buffer, command), CommandFrame.idHi(buffer, command), CommandFrame.sequence(buffer, command));
        }
    }
}
