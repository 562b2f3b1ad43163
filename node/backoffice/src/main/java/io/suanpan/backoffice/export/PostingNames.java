package io.suanpan.backoffice.export;

import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Names.Subject;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerNames;
import io.suanpan.engine.ledger.books.Posting;

/**
 * Names of one posting, as they are when it is made. Later changes do not reach it, so the export of a closed day never changes.
 * A name is null if there is none.
 */
record PostingNames(String ledger, String code, Names debit, Names credit) {
    /** Reads the names while the ledger reports the posting. */
    static PostingNames of(final Posting posting, final Ledger from) {
        final CodeNames codes = LedgerNames.ofCodes(from);
        return new PostingNames(codes.of(Subject.LEDGER, Integer.toUnsignedLong(posting.ledger())),
            codes.of(Subject.TRANSFER_CODE, posting.code()), LedgerNames.ofAccount(from, posting.debit().accountId()),
            LedgerNames.ofAccount(from, posting.credit().accountId()));
    }
}
