package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.KeyParts;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Checks that an order's booked steps explain all its earlier rows. Only then can a rule tell which step a new row refers to. Otherwise the
 * row may reverse or repeat an item that an operator has decided, or must still decide. For one review.
 */
final class SoleItems {
    /** So many rows that no rule books mean a wrong bill. */
    private static final int MOST_OPEN = 100_000;

    private final ChannelReconciliation reconciliation;
    private final SuspenseTransfers suspenseTransfers;
    private final Predicate<OpenItem> hasRule;
    /** Items that are no steps of their orders, by the number of the order; null = not read yet. */
    private Map<String, List<Other>> others;
    private int open;

    private record Other(Id128 id, KeyParts parts) {}

    SoleItems(final ChannelReconciliation reconciliation, final SuspenseTransfers suspenseTransfers, final Predicate<OpenItem> hasRule) {
        this.reconciliation = reconciliation;
        this.suspenseTransfers = suspenseTransfers;
        this.hasRule = hasRule;
    }

    /** Returns true if the order of an item is known to have no decided item, and no other row that is left to an operator. */
    boolean isSole(final OpenItem item) throws IOException {
        if (others == null) {
            read();
        }
        if (open > MOST_OPEN || others.getOrDefault(item.saleNo(), List.of()).stream()
            .anyMatch(other -> !other.id.equals(item.id()) && other.parts.fits(item.parts()))) {
            return false;
        }
        // Of the dates before the first, only the ledger's corrections tell.
        final ItemSale itemSale = reconciliation.itemSale(item);
        return itemSale == null || !itemSale.date().isBefore(reconciliation.channel().firstDate())
            || !suspenseTransfers.hasCorrection(itemSale.date(),
                List.of(item.key(), reconciliation.channel().keys().carried(item.saleNo())));
    }

    /** Notes an item that its rule has not booked. Call it after {@link #isSole}. */
    void onOpen(final OpenItem item) {
        if (++open <= MOST_OPEN) {
            add(item);
        }
    }

    private void read() throws IOException {
        others = new HashMap<>();
        try (OpenItemReader backlog = reconciliation.backlog()) {
            for (OpenItem item = backlog.next(); item != null; item = backlog.next()) {
                if (!item.isOnlyOurs() && !item.kind().isSummed() && !hasRule.test(item)) {
                    onOpen(item);
                }
            }
        }
        reconciliation.corrections().entries().forEach(entry -> add(entry.item()));
    }

    private void add(final OpenItem item) {
        others.computeIfAbsent(item.saleNo(), any -> new ArrayList<>(1)).add(new Other(item.id(), item.parts()));
    }
}
