package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.confirm.Origins;
import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.LegIds;
import io.suanpan.engine.ledger.books.PostingRole;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Search for references that a channel has paid more than once up to a book date. It counts as the SQL view {@code repeated_references}
 * does, but leaves out payments that were given back in full. For one date, on one thread.
 */
final class DuplicatePayments {
    /** A search reads the disk, and each run repeats those that have found something. */
    private static final int MOST_SEARCHES = 100_000;
    private static final int MOST_FOUND = 100;
    /** Stands for the id of an order, whose attempts and captures are one payment. */
    private static final UUID ORDER = new UUID(0, 0);

    private final Channel channel;
    private final Books books;
    private final LocalDate date;
    private final Set<String> searched = new HashSet<>();
    private final List<String> found = new ArrayList<>();
    private Transfer previous;
    private boolean hasGivenUp;

    DuplicatePayments(final Channel channel, final Books books, final LocalDate date) {
        this.channel = channel;
        this.books = books;
        this.date = date;
    }

    /** Takes a row of the channel's statement, with its reference or that of its hold. Only an id of the caller's own costs a search. */
    void onRow(final Transfer row, final String reference) {
        if (hasGivenUp || channel.ignored().contains(ChannelExceptions.REPEATS) || reference.isEmpty() || row.step() != null
            || !isPayment(row)) {
            return;
        }
        final boolean isLaterLeg = previous != null && reference.equals(previous.reference())
            && LegIds.mayBeLaterLeg(previous.id().getMostSignificantBits(), row.id().getMostSignificantBits());
        previous = row;
        if (isLaterLeg || row.kind().equals("hold") || isDerived(row.id(), reference) || isDerived(origin(row), reference)
            || !searched.add(reference)) {
            return;
        }
        hasGivenUp = searched.size() > MOST_SEARCHES || found.size() == MOST_FOUND;
        try {
            if (!hasGivenUp && !surplus(reference).isEmpty()) {
                found.add(reference);
            }
        } catch (final SettleException e) {
            hasGivenUp = true; // a history that has lost its references must not hold back the settlement
        }
    }

    List<String> found() {
        return found;
    }

    /** Returns true if some references were not searched. */
    boolean hasGivenUp() {
        return hasGivenUp;
    }

    /** Amounts that accounts hold of a reference beyond its largest payment to each payee; empty = it was paid once. */
    Map<Long, Long> surplus(final String reference) {
        final Map<UUID, Transfer> records = new HashMap<>();
        final List<Transfer> all = books.search(reference);
        all.stream().filter(record -> record.result() == Reason.OK).forEach(record -> records.put(record.id(), record));
        all.forEach(record -> record.legs().stream().skip(1).forEach(leg -> records.remove(leg.id())));
        final Map<Receiver, Map<UUID, List<Transfer>>> payments = new HashMap<>();
        for (final Transfer record : records.values()) {
            if (isPayment(record) && (record.bookDate() == null || !record.bookDate().isAfter(date)) && isPaid(record, all)) {
                payments.computeIfAbsent(new Receiver(record.creditAccountId(), record.code(),
                    records.getOrDefault(origin(record), record).scope()), _ -> new HashMap<>())
                    .computeIfAbsent(record.step() == null ? origin(record) : ORDER, _ -> new ArrayList<>()).add(record);
            }
        }
        final Map<Long, Long> surplus = new TreeMap<>();
        payments.forEach((receiver, each) -> each.values().stream().sorted(Comparator.comparingLong(payment -> -left(payment))).skip(1)
            .forEach(payment -> Weights.mostHeld(Origins.follow(books, payment),
                Map.of(receiver.account(), left(payment))).forEach((account, held) -> surplus.merge(account, held, Long::sum))));
        return surplus;
    }

    private static long left(final List<Transfer> payment) {
        return payment.stream().mapToLong(record -> record.amount() - record.refunded()).sum();
    }

    private boolean isPayment(final Transfer record) {
        final int code = record.code();
        return record.debitAccountId() == channel.account() && List.of("transfer", "capture", "hold").contains(record.kind())
            && record.amount() > 0 && Codes.role(record) != PostingRole.CHARGEBACK && code != channel.correctionCode()
            && (channel.codes().isEmpty() ? !channel.rules().kinds().containsKey(code) : channel.codes().contains(code));
    }

    /** A hold stands for its captures if the search lacks them, because they have no reference. */
    private static boolean isPaid(final Transfer record, final List<Transfer> all) {
        return !record.kind().equals("hold") ? record.refunded() < record.amount()
            : record.status().equals("captured") && all.stream()
                .noneMatch(other -> other.result() == Reason.OK && other.kind().equals("capture") && other.otherId().equals(record.id()));
    }

    /** All captures of a hold are one payment. */
    private static UUID origin(final Transfer record) {
        return record.kind().equals("capture") ? record.otherId() : record.id();
    }

    private static boolean isDerived(final UUID id, final String reference) {
        return id.version() == 8 && Stream.of("transfer", "entry", "hold").anyMatch(kind -> DerivedIds.of(kind, reference, 1).equals(id));
    }

    private record Receiver(long account, int code, String scope) {}
}
