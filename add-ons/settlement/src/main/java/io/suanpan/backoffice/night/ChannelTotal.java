package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.BillSums;
import io.suanpan.backoffice.reconcile.CarryOver;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.OrderControls;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.Balances;
import io.suanpan.client.StatementRow;
import java.io.IOException;
import java.time.LocalDate;
import java.util.concurrent.atomic.LongAdder;

/**
 * Control total of one channel and book date. The bill's rows, less the movement of the channel's account, must be what the open items
 * have gained. It takes the ledger's closing balances and the bill's plain sums, and knows nothing of pairs. So it notices a row
 * that the cache, the matching or the carry-over has lost, changed or counted twice. A second sum weights each amount by its key, so that
 * the faults of two orders do not cancel each other. Sums are modulo 2^64. For one use.
 */
final class ChannelTotal {
    private static final String ADVICE = ". The channel's money from that date on is withheld. Run suanpan audit, and rebuild the node's "
        + "history if it is damaged. Otherwise compare the two sides with suanpan reconcile";

    final OrderControls orders = new OrderControls();

    private final Books books;
    private final Channel channel;
    private final LocalDate date;
    /** Net debits that no row of an order stands for: fees, remittances, corrections and other codes. */
    private final LongAdder beside = new LongAdder();
    private long listed;
    private long keyed;

    /** Thrown if an amount is not explained. The date is then not reconciled. */
    static final class Unexplained extends IOException {
        private static final long serialVersionUID = 1L;

        Unexplained(final String message) {
            super(message);
        }
    }

    ChannelTotal(final Books books, final Channel channel, final LocalDate date) {
        this.books = books;
        this.channel = channel;
        this.date = date;
    }

    /** Takes a row of the channel's statement that is not compared. Any thread. */
    void onBeside(final StatementRow row) {
        if (PastBalances.isPosting(row)) {
            beside.add(row.debitAccountId() == channel.account() ? row.amount() : -row.amount());
        }
    }

    /** Takes an item that was open before the date, or null, and returns it. */
    OpenItem onEarlier(final OpenItem item) {
        if (item != null && !item.kind().isSummed()) {
            listed -= item.owed();
            keyed -= item.keyed();
            orders.onEarlier(item);
        }
        return item;
    }

    /** Takes an item that is open after the date. */
    void onOpen(final OpenItem item) {
        if (!item.kind().isSummed()) {
            listed += item.owed();
            keyed += item.keyed();
            orders.onOpen(item);
        }
    }

    /** Checks the total. */
    void require(final BillSums bill, final CarryOver.Earlier earlier) throws IOException {
        final long posted = closing(date) - closing(date.minusDays(1)) - beside.sum();
        final long unexplained = bill.moved() - posted - listed;
        if (unexplained != 0) {
            throw new Unexplained("the control total of " + date + " is off by " + text(unexplained) + ": the bill has moved "
                + text(bill.moved()) + ", account " + channel.account() + " " + text(posted) + ", and the open items explain "
                + text(listed) + ADVICE);
        }
        final String fault = bill.keyed() != keyed ? "amounts are booked on the wrong orders" : orders.fault(earlier);
        if (fault != null) {
            throw new Unexplained("the control total of " + date + " is off: the sums agree, but " + fault + ADVICE);
        }
    }

    private long closing(final LocalDate day) throws IOException {
        final Balances known = books.closing(channel.account(), day);
        if (known != null) {
            return known.debitsPosted() - known.creditsPosted();
        }
        final PastBalances standing = new AccountRows(books, channel.account()).before(day.plusDays(1));
        if (standing == null) {
            throw new IOException("the node has forgotten the balance of account " + channel.account() + " on " + day
                + ". It needs a history that reaches back to this date");
        }
        return -standing.balance();
    }

    private String text(final long amount) {
        return channel.money().text(amount);
    }
}
