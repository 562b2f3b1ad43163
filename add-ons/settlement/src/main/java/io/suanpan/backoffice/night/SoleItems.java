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
 * Evidence that the steps of an order are all that its rows have moved. Only then can a rule tell which step a new row concerns: a row
 * can also take back or repeat one that a person has decided, or must still decide. For one review.
 */
final class SoleItems {
    /** So many rows that no rule books mean a wrong bill. */
    private static final int MOST_OPEN = 100_000;

    private final ChannelNights nights;
    private final Bearings bearings;
    private final Predicate<OpenItem> hasRule;
    /** Items that are no steps of their orders, by the number of the order; null = not read yet. */
    private Map<String, List<Other>> others;
    private int open;

    private record Other(Id128 id, KeyParts parts) {}

    SoleItems(final ChannelNights nights, final Bearings bearings, final Predicate<OpenItem> hasRule) {
        this.nights = nights;
        this.bearings = bearings;
        this.hasRule = hasRule;
    }

    /** Returns true if the order of an item is known to have no decided item, and no other row that is left to a person. */
    boolean isSole(final OpenItem item) throws IOException {
        if (others == null) {
            read();
        }
        if (open > MOST_OPEN || others.getOrDefault(item.saleNo(), List.of()).stream()
            .anyMatch(other -> !other.id.equals(item.id()) && other.parts.fits(item.parts()))) {
            return false;
        }
        // Of the dates before the first, only the ledger's corrections tell.
        final Owner owner = nights.owner(item);
        return owner == null || !owner.date().isBefore(nights.channel().firstDate())
            || !bearings.hasCorrection(owner.date(), List.of(item.key(), nights.channel().keys().carried(item.saleNo())));
    }

    /** Notes an item that its rule has not booked. Call it after {@link #isSole}. */
    void onOpen(final OpenItem item) {
        if (++open <= MOST_OPEN) {
            add(item);
        }
    }

    private void read() throws IOException {
        others = new HashMap<>();
        try (Backlog backlog = nights.backlog()) {
            for (OpenItem item = backlog.next(); item != null; item = backlog.next()) {
                if (!item.isOnlyOurs() && !item.kind().isSummed() && !hasRule.test(item)) {
                    onOpen(item);
                }
            }
        }
        nights.corrections().entries().forEach(entry -> add(entry.item()));
    }

    private void add(final OpenItem item) {
        others.computeIfAbsent(item.saleNo(), any -> new ArrayList<>(1)).add(new Other(item.id(), item.parts()));
    }
}
