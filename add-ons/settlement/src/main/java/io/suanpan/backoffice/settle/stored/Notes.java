package io.suanpan.backoffice.settle.stored;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.ledger.books.Posting;
import java.util.UUID;

/** Recognises the notes of settlement and of the end-of-day run among all postings. A note is a transfer of 0 that stores state. */
public final class Notes {
    private Notes() {}

    /** Returns true for a note. It needs no plan, and no other posting. */
    public static boolean isNote(final Posting posting) {
        if (posting.amount() != 0 || posting.kind() != Operation.TRANSFER) {
            return false;
        }
        final UUID id = new UUID(posting.id().hi(), posting.id().lo());
        return SettlementStep.of(id) != null || posting.credit().accountId() == NoteAccount.account(posting.ledger())
            || HandTransfers.isNote(id, posting);
    }
}
