package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.util.List;

/** Balances of an account at a past time. They are derived from the next row of its statement, so they need no older rows. */
public record PastBalances(long debitsPosted, long creditsPosted, long debitsPending) {
    /** Reads the balances before a time; null = the account does not exist, or the node lacks later rows too. */
    public static PastBalances before(final Books books, final long account, final long timeNs) {
        final Account earlier = books.accounts(account).get(0);
        return earlier == null ? null : of(earlier, books.pages(List.of(request(account, timeNs))).get(0));
    }

    public static Statement request(final long account, final long timeNs) {
        return Statement.of(account).fromNs(timeNs).limit(1);
    }

    /**
     * Takes them from the answer to a {@link #request}.
     *
     * @param earlier the account, read before that answer
     */
    public static PastBalances of(final Account earlier, final Statement.Page page) {
        if (page.truncatedAtNs() != 0) {
            return null;
        }
        if (page.rows().isEmpty()) {
            return new PastBalances(earlier.debitsPosted(), earlier.creditsPosted(), earlier.debitsPending());
        }
        final StatementRow next = page.rows().get(0);
        final long posted = isPosting(next) ? next.amount() : 0;
        if (next.creditAccountId() == earlier.id()) {
            return new PastBalances(next.debitsPosted(), next.creditsPosted() - posted, next.debitsPending());
        }
        final long held = switch (next.kind()) {
            case "hold", "increment" -> next.amount();
            case "capture", "confirm", "unconfirm" -> -posted;
            default -> posted - next.amount();
        };
        return new PastBalances(next.debitsPosted() - posted, next.creditsPosted(), next.debitsPending() - held);
    }

    public long balance() {
        return creditsPosted - debitsPosted;
    }

    public static boolean isPosting(final StatementRow row) {
        return switch (row.kind()) {
            case "hold", "increment", "release", "confirm", "unconfirm" -> false;
            case "reverse" -> row.reversed().equals("posting");
            default -> true;
        };
    }
}
