package io.suanpan.backoffice.night;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.reconcile.CorrectionFile;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.Books;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightNote.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Open items of one channel as they are now: the files for a person, and the sums that can stop a settlement. */
final class Differences {
    private final Channel channel;
    private final Path list;
    /** Amounts that no person has accepted, by the date on which the items began: a later row does not free that date. */
    private final NavigableMap<LocalDate, BigInteger> differing = new TreeMap<>();
    private final NavigableMap<LocalDate, BigInteger> carried = new TreeMap<>();
    /** Dates of the newest rows of these items. A person must accept those. */
    private final NavigableMap<LocalDate, LocalDate> changed = new TreeMap<>();

    /** Chargebacks that the books lack, by the merchant who has got the payment. */
    private final Map<Long, Long> withheld = new HashMap<>();
    /** Oldest such chargeback whose merchant is not known; null = there is none. */
    private OpenItem orphan;
    private LocalDate oldest = LocalDate.MAX;

    private Differences(final Channel channel, final Path list) {
        this.channel = channel;
        this.list = list;
    }

    /** Writes the list and the corrections of a channel, and notes the counts. An item that is carried over gets no correction. */
    static Differences review(final Books books, final ChannelNights nights, final NightDirectory directory, final NightReport report)
        throws IOException {
        final Channel channel = nights.channel();
        final Differences found = new Differences(channel, directory.file("open-" + channel.name() + ".csv"));
        final Path proposals = directory.file("corrections-" + channel.name() + ".ndjson");
        final LocalDate accepted = directory.accepted();
        final int decimals = channel.money().decimals();
        final Facts facts = new Facts(books, nights, report);
        final Map<LocalDate, Map<Kind, Long>> booked = new TreeMap<>();
        final long[] counts = new long[2];
        try (Backlog backlog = nights.backlog(); WholeFile list = new WholeFile(found.list);
            WholeFile commands = new WholeFile(proposals)) {
            final Sheet sheet = SheetFormat.CSV.open(list.stream(), channel.name(), OpenItem.COLUMNS);
            final CorrectionFile corrections = new CorrectionFile(channel.settings(null, null), channel.suspense(), commands.stream());
            for (OpenItem item = backlog.next(); item != null; item = backlog.next()) {
                if (nights.isChecked() && facts.book(item)) {
                    booked.computeIfAbsent(item.changed(), date -> new EnumMap<>(Kind.class)).merge(item.kind(), item.owed(), Long::sum);
                    item.write(sheet, "booked", ChronoUnit.DAYS.between(item.since(), report.today()), decimals);
                    continue;
                }
                final boolean isCarried = item.mayArrive() && !item.since().plusDays(channel.carryDays()).isBefore(nights.next());
                item.write(sheet, isCarried ? "carried" : "difference", ChronoUnit.DAYS.between(item.since(), report.today()), decimals);
                report.note(item.since(), isCarried ? Step.CARRIED : Step.DIFFERENCES, State.WAITING, 1);
                counts[isCarried ? 1 : 0]++;
                found.oldest = Collections.min(List.of(found.oldest, item.since()));
                if (!isCarried) {
                    corrections.add(item);
                }
                if (item.kind() == Kind.CHARGEBACK && item.owed() < 0) {
                    found.withhold(facts.merchants(item), item, item.changed().isAfter(accepted));
                }
                if (item.changed().isAfter(accepted) && item.kind().isOfOrder()) {
                    (isCarried ? found.carried : found.differing).merge(item.since(), BigInteger.valueOf(item.owed()).abs(),
                        BigInteger::add);
                    found.changed.merge(item.since(), item.changed(), (one, other) -> one.isAfter(other) ? one : other);
                }
            }
            sheet.finish();
            corrections.flush();
            list.complete();
            if (channel.suspense() == 0) {
                Files.deleteIfExists(proposals);
            } else {
                commands.complete();
            }
        }
        for (final Map.Entry<LocalDate, Map<Kind, Long>> date : booked.entrySet()) {
            new BillSheet(channel, directory, date.getKey()).noteBooked(date.getValue());
        }
        if (counts[0] + counts[1] > 0) {
            report.add(NightReport.Outcome.DONE,
                String.format(Locale.ROOT, "%s: open differences: %,d, carried over: %,d. See %s", channel.name(),
                    counts[0], counts[1], found.list));
        }
        if (!found.withheld.isEmpty()) {
            report.add(NightReport.Outcome.STOPPED, channel.name() + ": the books lack chargebacks of " + found.withheld.size()
                + " merchants. That money is not paid out until you book or clear them. See " + found.list);
        }
        return found;
    }

    Channel channel() {
        return channel;
    }

    Map<Long, Long> withheld() {
        return withheld;
    }

    /** Date of the oldest item that is open, also if it is carried over; the last of all dates if there is none. */
    LocalDate oldest() {
        return oldest;
    }

    /** Reason why a book date must not be settled; null = there is none. */
    String obstacle(final LocalDate date) {
        if (orphan != null && !orphan.since().isAfter(date)) {
            return "the books lack a chargeback of " + channel.money().text(BigInteger.valueOf(-orphan.owed())) + " from " + channel.name()
                + ", and no single merchant has the order " + orphan.orderNo() + ". Book it, and add --accept " + orphan.changed()
                + ". See " + list;
        }
        final String reason = excess(differing, date, "differences", channel.stopAbove(), "stop-above");
        return reason != null ? reason : excess(carried, date, "payments that are carried over", channel.carryUpTo(), "carry-up-to");
    }

    private void withhold(final List<Long> merchants, final OpenItem item, final boolean mayStop) {
        if (merchants.size() == 1) {
            withheld.merge(merchants.get(0), -item.owed(), Math::addExact);
        } else if (mayStop && (orphan == null || item.since().isBefore(orphan.since()))) {
            orphan = item;
        }
    }

    private String excess(final NavigableMap<LocalDate, BigInteger> amounts, final LocalDate date, final String what, final long most,
        final String setting) {
        final BigInteger sum = amounts.headMap(date, true).values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        return sum.compareTo(BigInteger.valueOf(most)) <= 0 ? null
            : "the " + what + " of " + channel.name() + " add up to " + channel.money().text(sum) + ", and " + setting + " is "
                + channel.money().text(BigInteger.valueOf(most)) + ". Clear those in " + list + ", or add --accept "
                + changed.headMap(date, true).values().stream().filter(date::isBefore).max(LocalDate::compareTo).orElse(date);
    }
}
