package io.suanpan.backoffice.night;

import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * Finds the captures of a cart that a row without a posting can concern. The answer rests on what was known on the row's date, so no later
 * step moves an item to another seller.
 */
final class RowCaptures {
    private final Books books;
    private final ChannelReconciliation reconciliation;
    /** Postings of the sales that no bill had confirmed at the end of a date. */
    private final Map<LocalDate, Set<UUID>> unconfirmed = new HashMap<>();

    /**
     * Capture or payment of an order.
     *
     * @param shares amounts that it has given the payees, before fees
     * @param paid   amount that it has taken from the channel's account
     */
    record Capture(LocalDate date, List<Transfer> legs, Map<Long, Long> shares, long paid) {}

    RowCaptures(final Books books, final ChannelReconciliation reconciliation) {
        this.books = books;
        this.reconciliation = reconciliation;
    }

    /** Forgets what it has read, because a date is compared anew. */
    void clear() {
        unconfirmed.clear();
    }

    /** Reads the captures of an order. */
    List<Capture> all(final BillOrders.Found found) {
        final long channel = reconciliation.channel().account();
        return found.sales().map(step -> {
            final List<Transfer> legs = books.legs(step.id());
            return new Capture(date(step), legs,
                Weights.ofPayees(legs, found.order().payers().keySet(), found.order().payees().keySet()),
                -Weights.ofAll(legs, Set.of(), Set.of()).getOrDefault(channel, 0L));
        }).toList();
    }

    /** Those up to the date of a row. A row that comes before all concerns those of the first date. */
    static List<Capture> upTo(final List<Capture> captures, final OpenItem item) {
        final LocalDate first = captures.stream().map(Capture::date).min(Comparator.naturalOrder()).orElse(item.changed());
        return captures.stream().filter(each -> !each.date.isAfter(first) || !each.date.isAfter(item.changed())).toList();
    }

    /** Those whose money a row has most likely moved. A bill takes back only what a bill has paid, and a failure has its amount. */
    List<Capture> likely(final List<Capture> captures, final OpenItem item) {
        final long amount = -item.atRisk();
        if (item.isUndoneSale()) {
            return upTo(prefer(prefer(captures, each -> isConfirmed(each, item)), each -> each.paid == amount), item);
        }
        final List<Capture> earlier = upTo(captures, item);
        final List<Capture> confirmed = earlier.stream().filter(each -> isConfirmed(each, item)).toList();
        return amount > 0 && confirmed.stream().mapToLong(Capture::paid).sum() >= amount ? confirmed : earlier;
    }

    /** Amounts that some captures have given the payees. */
    static Map<Long, Long> shares(final List<Capture> captures) {
        final Map<Long, Long> shares = new LinkedHashMap<>();
        captures.forEach(each -> each.shares.forEach((account, share) -> shares.merge(account, share, Long::sum)));
        return shares;
    }

    private static List<Capture> prefer(final List<Capture> captures, final Predicate<Capture> isBetter) {
        final List<Capture> better = captures.stream().filter(isBetter).toList();
        return better.isEmpty() ? captures : better;
    }

    private boolean isConfirmed(final Capture capture, final OpenItem item) {
        final Set<UUID> postings = unconfirmed.computeIfAbsent(Collections.max(List.of(capture.date, item.changed())), this::read);
        return capture.legs.stream().map(Transfer::id).noneMatch(postings::contains);
    }

    /** A decision takes an item out of the date's results, but confirms nothing. */
    private Set<UUID> read(final LocalDate date) {
        final Set<UUID> postings = new HashSet<>();
        try {
            reconciliation.itemsOf(date, item -> addIfUnconfirmed(item, postings));
            reconciliation.corrections().entries().forEach(entry -> addIfUnconfirmed(entry.item(), postings));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        return postings;
    }

    private static void addIfUnconfirmed(final OpenItem item, final Set<UUID> postings) {
        if (item.kind() == Kind.PAYMENT && item.posting() != null && -item.owed() == item.ourAmount()) {
            postings.add(Corrections.uuid(item.posting()));
        }
    }

    private static LocalDate date(final OrderEvent step) {
        return Objects.requireNonNullElse(step.bookDate(), LocalDate.EPOCH);
    }
}
