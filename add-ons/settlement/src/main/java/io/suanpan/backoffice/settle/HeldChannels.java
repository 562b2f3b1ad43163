package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.backoffice.settle.stored.Withholding.Part;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.engine.ledger.books.PostingRole;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Claims on money that a merchant may have received from channels whose reconciliation has failed. It reads the merchant's own statement,
 * because the cache or the matching cannot be trusted. A credit is withheld unless its row shows another source. Immutable.
 */
final class HeldChannels {
    private static final int FIRST_ROWS = 64;

    /** First date that is held back, by the account of each channel of the plan. */
    private final Map<Long, LocalDate> channels = new HashMap<>();
    private final LocalDate first;
    private final LocalDate last;
    private final long untilNs;

    /** Takes the channels for the run of a date. Postings from {@code untilNs} on do not count. */
    HeldChannels(final ReconciliationGate gate, final LocalDate date, final long untilNs) {
        gate.withholding().parts().forEach(part -> channels.put(part.account(), LocalDate.MAX));
        gate.heldBack().forEach(part -> channels.put(part.account(), part.next()));
        first = gate.heldBack().stream().map(Part::next).min(LocalDate::compareTo).orElse(LocalDate.MAX);
        last = date;
        this.untilNs = untilNs;
    }

    boolean isEmpty() {
        return first.equals(LocalDate.MAX);
    }

    /** Reads the claims on a merchant, one for each book date. Null = the node lacks rows that are needed. */
    List<Claim> claims(final Books books, final long account) {
        final SortedMap<LocalDate, Claim> claims = new TreeMap<>();
        final List<StatementRow> call = new ArrayList<>();
        int rows = FIRST_ROWS;
        for (long toNs = untilNs - 1;; rows = Books.ROWS) {
            final Statement.Page page = books.read(Statement.of(account).newestFirst().toNs(toNs).limit(rows));
            if (page == null || page.hasLostRows()) {
                return null;
            }
            final List<StatementRow> own = page.rows().stream().takeWhile(row -> row.bookDate() != null && !row.bookDate().isBefore(first))
                .toList();
            for (final StatementRow row : own) {
                if (!call.isEmpty() && call.get(0).sequence() != row.sequence()) {
                    endCall(account, call, claims);
                }
                call.add(row);
            }
            final boolean isReached = own.size() < page.rows().size();
            if (isReached || page.next() == null) {
                endCall(account, call, claims);
                return isReached || page.truncatedAtNs() == 0 || books.hasRested(account, first, page.truncatedAtNs())
                    ? List.copyOf(claims.values()) : null;
            }
            toNs = own.get(own.size() - 1).timestampNs() - 1;
        }
    }

    /** Takes the rows of one command, and empties the list. A sale counts after the fees that the merchant has paid with it. */
    private void endCall(final long account, final List<StatementRow> call, final Map<LocalDate, Claim> claims) {
        long held = 0;
        for (final StatementRow row : call) {
            if (row.creditAccountId() == account && isHeld(account, row)) {
                held += row.amount();
            } else if (row.debitAccountId() == account && PastBalances.isPosting(row) && Codes.role(row) == PostingRole.FEE
                && call.stream().noneMatch(other -> other.creditAccountId() == account && !isHeld(account, other))) {
                held -= row.amount();
            }
        }
        if (held > 0) {
            final StatementRow oldest = call.get(call.size() - 1);
            final Claim later = claims.get(oldest.bookDate());
            claims.put(oldest.bookDate(), new Claim(account, Math.addExact(held, later == null ? 0 : later.amount()),
                Claim.Cause.SALE_NOT_YET_CONFIRMED, oldest.bookDate(), null, oldest.id()));
        }
        call.clear();
    }

    /** A commission, or the posting of a command with an id, does not show which channel has paid it. */
    private boolean isHeld(final long account, final StatementRow credit) {
        if (!PastBalances.isPosting(credit) || credit.bookDate().isAfter(last) || Step.of(credit.id(), account) != null
            || Step.of(credit.otherId(), account) != null) {
            return false;
        }
        final LocalDate since = channels.get(credit.debitAccountId());
        if (since != null) {
            return !credit.bookDate().isBefore(since);
        }
        final PostingRole role = Codes.role(credit);
        return credit.step() == null || (role != PostingRole.SALE && role != PostingRole.FEE_RETURN);
    }
}
