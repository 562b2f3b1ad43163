package io.suanpan.backoffice.reconcile;

import io.suanpan.engine.command.Id128;
import io.suanpan.text.JsonBytes;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes corrections for the channel's account: postings against a suspense account that would make it agree with the
 * bill. They are commands in the text format that a person must approve; nothing here applies them.
 *
 * <p>A correction always has the same id: the {@linkplain OrderNumber#hash hash} of book date, account, kind and key.
 * If it is applied twice, the second time answers {@code exists}. If the bill has changed meanwhile, it answers
 * {@code exists_with_different_amount}.
 *
 * @param suspense account for unexplained amounts
 * @param out      receives the corrections; not closed
 */
record CorrectionFile(ReconcileSettings context, long suspense, OutputStream out) implements Match.Listener {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final int LINE_BYTES = 512;

    CorrectionFile {
        out = new BufferedOutputStream(out, BUFFER_BYTES);
    }

    /** Id of the correction of a match. */
    static Id128 id(final ReconcileSettings context, final Match match) {
        return OrderNumber.hash("suanpan correction " + context.bookDate() + ' ' + context.account() + ' ' + match.either().key() + ' '
            + match.place());
    }

    @Override
    public void onMatch(final Match match) throws IOException {
        final long owed = match.owed();
        if (match.isPending() || match.kind().isSummed() || owed == 0) {
            return;
        }
        final Id128 id = id(context, match);
        final boolean toChannel = owed > 0;
        final Id128 carried = match.either().carried();
        final JsonBytes json = new JsonBytes(LINE_BYTES).startObject();
        json.name("op").text("transfer");
        json.name("id").id(id.hi(), id.lo());
        json.name("debit_account_id").unsigned(toChannel ? context.account() : suspense);
        json.name("credit_account_id").unsigned(toChannel ? suspense : context.account());
        json.name("amount").unsigned(Math.abs(owed));
        json.name("user_data_128").id(carried.hi(), carried.lo());
        json.name("ledger").unsigned(context.ledger());
        json.name("code").unsigned(context.correctionCode());
        json.endObject();
        out.write(json.bytes(), 0, json.length());
        out.write('\n');
    }

    @Override
    public void flush() throws IOException {
        out.flush();
    }
}
