package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * Sales that have an open break. Claims are net of fees and refunds, and may name no account, so the sale's posting gives the merchant and
 * the amount. The first worker that asks reads them for all.
 */
final class UnbilledSales {
    private final List<Claim> claims;
    private Map<Long, List<Claim>> byAccount;

    UnbilledSales(final List<Claim> all) {
        claims = all.stream().filter(claim -> claim.cause().isSale() && claim.owed() < 0).toList();
    }

    /** Claims on the sales of a merchant, each with the amount that the bills lack. A break can have several equal ones. */
    synchronized List<Claim> of(final Books books, final long account) {
        if (byAccount == null) {
            final Map<Long, List<Claim>> found = new HashMap<>();
            final Iterator<Transfer> sales = books.records(claims.stream().map(Claim::posting).toList()).iterator();
            for (final Claim claim : claims) {
                final Transfer sale = sales.next();
                if (sale.result() == Reason.OK) {
                    found.computeIfAbsent(sale.creditAccountId(), _ -> new ArrayList<>())
                        .add(claim.withAmount(Math.min(-claim.owed(), sale.amount())));
                }
            }
            byAccount = found;
        }
        return byAccount.getOrDefault(account, List.of());
    }
}
