package io.suanpan.spring;

import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Page with the changes of a wallet's balance, newest first. Taking frozen money does not change the balance. */
public final class WalletStatement {
    private static final int MAX_LINES = 1_000;
    /** A call in a transaction leaves a hold, a release and a transfer. */
    private static final int ROWS_PER_LINE = 3;

    private final List<Line> lines = new ArrayList<>();
    private long next;
    private boolean isTruncated;

    private WalletStatement() {}

    static WalletStatement read(final Accounts accounts, final Wallet wallet, final long cursor, final int limit) {
        if (limit < 1 || limit > MAX_LINES) {
            throw new IllegalArgumentException("limit: must be 1 to " + MAX_LINES + ", is " + limit);
        }
        final WalletStatement statement = new WalletStatement();
        Statement request = Statement.of(wallet.accountId()).newestFirst().toNs(cursor).limit(ROWS_PER_LINE * (limit + 1));
        while (request != null && statement.next == 0) {
            final Statement.Page page = accounts.read(request);
            page.rows().stream().filter(WalletStatement::isPosting).forEachOrdered(row -> statement.add(wallet, row, limit));
            statement.isTruncated = page.truncatedAtNs() != 0;
            request = page.next();
        }
        return statement;
    }

    /** Lines of this page. A payment has one for each share. */
    public List<Line> lines() {
        return Collections.unmodifiableList(lines);
    }

    /** Cursor of the next page; 0 = this is the last one. */
    public long next() {
        return next;
    }

    /** Whether older lines may be missing; see {@link Statement.Page#truncatedAtNs()}. */
    public boolean isTruncated() {
        return isTruncated;
    }

    private static boolean isPosting(final StatementRow row) {
        return row.code() != Movement.RESERVATION_CODE && !Arrays.asList("hold", "increment", "release").contains(row.kind());
    }

    private void add(final Wallet wallet, final StatementRow row, final int limit) {
        if (lines.size() < limit) {
            lines.add(new Line(wallet, row));
        } else if (next == 0) {
            next = row.timestampNs();
        }
    }

    /** One change of the balance, in minor units. */
    public static final class Line {
        private final Wallet wallet;
        private final StatementRow row;

        private Line(final Wallet wallet, final StatementRow row) {
            this.wallet = wallet;
            this.row = row;
        }

        /** Id in the ledger. */
        public UUID id() {
            return row.id();
        }

        /** Business number of the call; null = the node has no history, or is too old to tell it. */
        public String number() {
            return row.reference();
        }

        /** {@code credit}, {@code pay} (also for a debit), {@code refund}, {@code freeze}, {@code unfreeze}, or the ledger's name. */
        public String operation() {
            return Stream.of(Movement.Kind.values()).filter(kind -> kind.code == row.code() && "transfer".equals(row.kind()))
                .map(kind -> kind.text).findFirst().orElse(row.kind());
        }

        /** Change of the balance: negative if money has left it. */
        public long amount() {
            return row.debitAccountId() == wallet.accountId() ? -row.amount() : row.amount();
        }

        /** Balance after this line. */
        public long balance() {
            return row.creditsPosted() - row.debitsPosted();
        }

        /** Time in the ledger. */
        public Instant time() {
            return Instant.ofEpochSecond(0, row.timestampNs());
        }
    }
}
