package io.suanpan.access;

import io.suanpan.engine.Node;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.OrderState;
import io.suanpan.engine.command.OrderTerms;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Page of the orders of an account, newest first. The statement of the account names them, and the key then reads each. Threads of its
 * own wait for those reads, so that no port does.
 *
 * @param accountId 0 = all accounts, see {@link #WITHOUT_ACCOUNT}
 * @param state    null = any
 * @param fromDate first book date, as epoch day; 0 = no limit
 * @param toDate   last book date; 0 = no limit
 * @param toNs     newest row of the statement that is read
 * @param startNs  time of the first page; 0 = now. Later attempts and disputes give no order another place
 * @param isOwn    whether only a hold or a dispute in this account counts for the state
 */
public record OrderList(long accountId, OrderState state, int fromDate, int toDate, int limit, long toNs, long startNs, boolean isOwn) {

    public static final int MOST_ORDERS = 100;
    public static final String WITHOUT_ACCOUNT = "a list of all accounts needs the state disputed or charged_back, and can have no dates";

    /** Returns true if it has an account, or can do without one. */
    public boolean hasSubject() {
        return accountId > 0 || (accountId == 0 && isOfDisputes() && fromDate == 0 && toDate == 0);
    }

    boolean isOfDisputes() {
        return state == OrderState.DISPUTED || state == OrderState.CHARGED_BACK;
    }

    /** Returns why a node cannot make such lists; null = it can. */
    public static String obstacle(final Node node) {
        return node.history() == null ? "a list of orders needs the history of a node, and this one has none"
            : node.host().rules().knows(Operation.LOOKUP_ORDER) ? null : Node.REPLAYING;
    }

    /** Makes the page. It fails with a {@link Refused}, or because the node has stopped. */
    public CompletableFuture<Page> read(final Node node, final AccessKey key) {
        return new OrderSearch(this, node, key).start();
    }

    /** An order, and the answer to its lookup at an index of a batch. */
    public record Found(OrderTerms key, ResultBatch results, int index) {}

    /**
     * Result of a search.
     *
     * @param nextNs   {@code toNs} of the next page; 0 = this is the last
     * @param sequence newest command that the node had applied
     */
    public record Page(List<Found> orders, long nextNs, long startNs, long sequence) {}

    /** A read that the list needs has another result than {@code ok}. */
    public static final class Refused extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final ResultCode code;

        Refused(final ResultCode code) {
            super(code.text(), null, false, false);
            this.code = code;
        }

        /** Result of the read. A node that is too busy has {@code pages_exhausted}. */
        public ResultCode code() {
            return code;
        }
    }
}
