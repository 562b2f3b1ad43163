package io.suanpan.client;

import io.suanpan.client.wire.Answer;
import io.suanpan.client.wire.Layout;
import io.suanpan.client.wire.Message;
import io.suanpan.client.wire.Operation;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * Page of an account's transfers, oldest first.
 *
 * <pre>{@code
 * for (Statement.Page page = client.execute(Statement.of(20040001)); page != null;
 *     page = page.next() == null ? null : client.execute(page.next())) {
 *     page.rows().forEach(row -> System.out.println(row.id() + " " + row.amount()));
 * }
 * }</pre>
 */
public final class Statement extends Request<Statement.Page> {
    private static final int REVERSED = 1 << 1;
    private static final int DEBITS = 1 << 2;
    private static final int CREDITS = 1 << 3;

    private final ByteBuffer frame = Operation.ACCOUNT_TRANSFERS.frame();

    private Statement(final long accountId, final int flags) {
        frame.putLong(Layout.ID_LO, accountId).putChar(Layout.FLAGS, (char) flags).putInt(Layout.ROW_LIMIT, Layout.MAX_COMMANDS);
    }

    /** Reads the transfers of an account. */
    public static Statement of(final long accountId) {
        return new Statement(accountId, DEBITS | CREDITS);
    }

    /**
     * Reads several pages in one request. Their rows have no references. Give each a small {@link #limit}: the node needs room for
     * all rows at once, and otherwise the {@link UnansweredException} says {@code pages_exhausted}.
     *
     * @return a request whose answer has null in the place of an account that does not exist
     */
    public static Request<List<Page>> readAll(final List<Statement> statements) {
        return new Read<>(0, Statement::all, statements.stream().map(statement -> statement.frame).toArray(ByteBuffer[]::new));
    }

    private static List<Page> all(final Answer answer) {
        final List<Page> pages = new ArrayList<>(answer.results());
        for (int i = 0; i < answer.results(); i++) {
            pages.add(page(answer.frame(i), Read.isFound(answer, i) ? answer.page(i, StatementRow::new) : null));
        }
        return pages;
    }

    /** Puts the newest transfer first. */
    public Statement newestFirst() {
        return flags(REVERSED, 0);
    }

    /** Leaves out the credits of the account. */
    public Statement debitsOnly() {
        return flags(DEBITS, CREDITS);
    }

    /** Leaves out the debits of the account. */
    public Statement creditsOnly() {
        return flags(CREDITS, DEBITS);
    }

    private Statement flags(final int added, final int removed) {
        frame.putChar(Layout.FLAGS, (char) ((frame.getChar(Layout.FLAGS) | added) & ~removed));
        return this;
    }

    /** Begins at a time, inclusive: nanoseconds since 1970. */
    public Statement fromNs(final long value) {
        frame.putLong(Layout.FROM_TIMESTAMP, value);
        return this;
    }

    /** Ends at a time, inclusive: nanoseconds since 1970. */
    public Statement toNs(final long value) {
        frame.putLong(Layout.TO_TIMESTAMP, value);
        return this;
    }

    /** Sets the most rows of a page: 1 to 8,190, the default. */
    public Statement limit(final int value) {
        frame.putInt(Layout.ROW_LIMIT, (int) Layout.inRange("limit", value, 1, Layout.MAX_COMMANDS));
        return this;
    }

    @Override
    int commands() {
        return 1;
    }

    @Override
    int options() {
        return Message.LOCAL | Message.REFERENCES;
    }

    @Override
    void write(final Message message) {
        message.add(frame);
    }

    @Override
    Page read(final Answer answer, final int first, final boolean wasLost) {
        final Iterator<String> scopes = answer.scopesOfRows().iterator();
        return page(answer.frame(0), Read.page(answer, (row, reference) -> new StatementRow(row, reference, scopes.next())));
    }

    private static Page page(final ByteBuffer page, final List<StatementRow> rows) {
        return rows == null ? null
            : new Page(Collections.unmodifiableList(rows), next(page, rows), page.getLong(Layout.TRUNCATED_AT),
                page.get(Layout.HAS_LOST_ROWS) != 0);
    }

    /** Continues behind the last row; no two rows of an account have the same time. The page repeats what was asked for. */
    private static Statement next(final ByteBuffer page, final List<StatementRow> rows) {
        if (rows.isEmpty() || rows.size() < page.getInt(96)) {
            return null;
        }
        final long lastNs = rows.get(rows.size() - 1).timestampNs();
        final boolean isReversed = (page.getChar(100) & REVERSED) != 0;
        return new Statement(page.getLong(Layout.RESULT_ID_LO), page.getChar(100)).limit(page.getInt(96))
            .fromNs(isReversed ? page.getLong(80) : lastNs + 1).toNs(isReversed ? lastNs - 1 : page.getLong(88));
    }

    /** Rows of a statement, and the request for those behind them. */
    public static final class Page {
        private final List<StatementRow> rows;
        private final Statement next;
        private final long truncatedAtNs;
        private final boolean hasLostRows;

        Page(final List<StatementRow> rows, final Statement next, final long truncatedAtNs, final boolean hasLostRows) {
            this.rows = rows;
            this.next = next;
            this.truncatedAtNs = truncatedAtNs;
            this.hasLostRows = hasLostRows;
        }

        /** Rows in the order of the statement. */
        public List<StatementRow> rows() {
            return rows;
        }

        /** Request for the next page; null = this is the last one. */
        public Statement next() {
            return next;
        }

        /** Time before which rows may be missing, in nanoseconds since 1970; 0 = none are missing. */
        public long truncatedAtNs() {
            return truncatedAtNs;
        }

        /** Returns true if the missing rows may be lost or unreadable. Otherwise the node has forgotten them for their age. */
        public boolean hasLostRows() {
            return hasLostRows;
        }
    }
}
