package io.suanpan.http;

import io.suanpan.access.AccessKey;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.text.JsonBytes;

/** Payouts of the settlements in a node's ledger. The methods wait for the ledger. Thread-safe. */
public interface PayoutSource {
    /**
     * Page of the payouts of an account, or else of all. Dates are epoch days. 0 = not given.
     *
     * @param paydayOf book date for whose takings the payday is wanted
     * @param place    result of the page before
     */
    record Selection(long accountId, int fromDate, int toDate, int paydayOf, int limit, long place) {}

    /** A read has another result than {@code ok}. */
    final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final ResultCode code;

        public Refused(final ResultCode code) {
            super(code.text(), null, false, false);
            this.code = code;
        }

        ResultCode code() {
            return code;
        }
    }

    /** Writes the fields of a page. Returns the place of the next; 0 = this is the last. */
    long writePage(AccessKey key, Selection selection, JsonBytes json);

    /** Writes the fields of the payout with a long or short id. */
    void writeOne(AccessKey key, String id, JsonBytes json);

    /** Writes the fields with the totals of each plan's recent settlements. */
    void writeSettlements(AccessKey key, JsonBytes json);
}
