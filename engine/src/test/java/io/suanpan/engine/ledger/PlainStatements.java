package io.suanpan.engine.ledger;

import io.suanpan.engine.command.BalanceRecord;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Page;
import io.suanpan.engine.command.PageFlags;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TransferRecord;
import io.suanpan.engine.stream.BalanceAudit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Expected statements, computed from plain lists of all postings that were ever answered. */
public final class PlainStatements {
    private static final BalanceRecord WITHOUT_FLAG = new BalanceRecord(Id128.ZERO, 0, 0, 0, 0, 0, 0, 0, 0);

    private static final int MAX_PAGE = 8_190;

    private final int transfers;
    /** Also those whose ids are used up: they take room. */
    private final List<Result> postings = new ArrayList<>();

    /**
     * Starts with nothing.
     *
     * @param transfers number of the newest records that statements show
     */
    public PlainStatements(final int transfers) {
        this.transfers = transfers;
    }

    /**
     * Adds results.
     *
     * @param chain of one chain or one command
     */
    public void add(final List<Result> chain) {
        if (chain.stream().allMatch(result -> result.code() == ResultCode.OK)) {
            chain.stream().filter(result -> result.debit() != null).forEach(postings::add);
        } else {
            chain.stream().filter(result -> result.code().isTransient()).forEach(postings::add);
        }
    }

    /** Number of postings. */
    public int size() {
        return postings.size();
    }

    /**
     * Timestamp of a posting.
     *
     * @param posting number, from the oldest
     * @return nanoseconds since 1970
     */
    public long timestamp(final int posting) {
        return postings.get(posting).timestamp();
    }

    /**
     * Balances that a page should have; they name the transfers too.
     *
     * @param read command for the page
     * @return as many as the command allows
     */
    public List<BalanceRecord> rows(final Command read) {
        final long account = read.id().lo();
        final boolean debits = (read.flags() & PageFlags.DEBITS) != 0;
        final boolean credits = (read.flags() & PageFlags.CREDITS) != 0;
        final long last = read.toTimestamp() == 0 ? Long.MAX_VALUE : read.toTimestamp();
        final List<Result> rows = new ArrayList<>(postings.subList(Math.max(0, postings.size() - transfers), postings.size())
            .stream().filter(row -> row.timestamp() >= read.fromTimestamp() && row.timestamp() <= last)
            .filter(row -> (debits && isOf(account, row.debit())) || (credits && isOf(account, row.credit()))).toList());
        if ((read.flags() & PageFlags.REVERSED) != 0) {
            Collections.reverse(rows);
        }
        final long limit = Math.min(MAX_PAGE, read.rowLimit() & 0xFFFF_FFFFL);
        return rows.stream().limit(limit).map(row -> BalanceAudit.row(row, account, WITHOUT_FLAG)).toList();
    }

    private static boolean isOf(final long account, final Balances balances) {
        return balances != null && balances.accountId() == account;
    }

    /** From when on a page knows everything; 0 if it does anyway. */
    private long truncatedAt(final Command read, final long opened) {
        if (postings.size() <= transfers) {
            return 0;
        }
        final long oldest = postings.get(postings.size() - transfers).timestamp();
        return opened < oldest && read.fromTimestamp() < oldest ? oldest : 0;
    }

    /**
     * Compares a page.
     *
     * @param read   command that it answers
     * @param opened time at which the account was opened
     * @param page   answer
     * @return difference to the expected page, or null
     */
    public String difference(final Command read, final long opened, final Page page) {
        final List<BalanceRecord> expected = rows(read);
        final List<Id128> transfers = read.operation() == Operation.ACCOUNT_TRANSFERS
            ? expected.stream().map(BalanceRecord::transferId).toList() : List.of();
        if (!expected.equals(page.balances()) || !transfers.equals(page.transfers().stream().map(TransferRecord::id).toList())) {
            return read + "\n  expected " + expected + "\n  was      " + page;
        }
        final long truncatedAt = truncatedAt(read, opened);
        return truncatedAt == page.truncatedAt() ? null
            : read + "\n  expected truncatedAt " + truncatedAt + "\n  was      " + page.truncatedAt();
    }
}
