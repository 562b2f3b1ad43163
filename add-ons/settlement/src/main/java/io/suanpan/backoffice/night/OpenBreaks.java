package io.suanpan.backoffice.night;

import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.reconcile.CorrectionFile;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.bill.Kind;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.client.Transfer;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightNote.Step;
import io.suanpan.engine.command.Id128;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Current breaks and carried items of one channel. It writes their lists for operators, and finds the claims on merchants and the sums that
 * stop a settlement.
 */
final class OpenBreaks {
    private final ChannelReconciliation reconciliation;
    private final Channel channel;
    private final NightDirectory directory;
    private final NightReport report;
    private final ChannelExceptions exceptions;
    private final RowBookings rowBookings;
    private final Exposures exposures;
    private final SoleItems sole;
    private final Path list;
    private final LocalDate accepted;
    /**
     * Amounts without a known sale that no operator has accepted, by the date on which the items began: a later row does not free that
     * date.
     */
    private final NavigableMap<LocalDate, BigInteger> differing = new TreeMap<>();
    private final NavigableMap<LocalDate, BigInteger> carried = new TreeMap<>();
    /** Dates of the newest rows of these items. An operator must accept those. */
    private final NavigableMap<LocalDate, LocalDate> changed = new TreeMap<>();
    private final Map<LocalDate, Map<Kind, Long>> booked = new TreeMap<>();
    /** Open items that have had a correction. */
    private final Set<Id128> miscorrected = new HashSet<>();
    private final Set<Long> chargedBack = new HashSet<>();
    /** Sum of the breaks of known merchants that no operator has accepted. */
    private BigInteger owned = BigInteger.ZERO;
    /** Oldest chargeback that the books lack, and whose order is not known; null = there is none. */
    private OpenItem orphan;
    private LocalDate oldest = LocalDate.MAX;
    private LocalDate unsearched;
    private long openBreaks;
    private long carriedOver;
    private List<Held> held;
    private Sheet sheet;
    private CorrectionFile proposals;

    OpenBreaks(final Books books, final ChannelReconciliation reconciliation, final NightDirectory directory, final NightReport report) {
        this.reconciliation = reconciliation;
        this.directory = directory;
        this.report = report;
        channel = reconciliation.channel();
        exceptions = new ChannelExceptions(channel, books, directory);
        rowBookings = new RowBookings(books, reconciliation, report);
        final SuspenseTransfers suspenseTransfers = new SuspenseTransfers(books, reconciliation);
        exposures = new Exposures(books, reconciliation, rowBookings, suspenseTransfers);
        sole = new SoleItems(reconciliation, suspenseTransfers, this::hasRule);
        list = directory.file("open-" + channel.name() + ".csv");
        accepted = directory.accepted();
    }

    /**
     * Books the facts, writes the lists and the corrections, and notes the counts. The adoptions and {@link #judge} follow.
     *
     * @param cutoffs last book dates that are due in the coming settlements
     */
    OpenBreaks review(final Set<LocalDate> cutoffs) throws IOException {
        reconciliation.captures().clear();
        unsearched = exceptions.firstUnsearched(report.dates().stream().filter(reconciliation.next()::isAfter).toList());
        writeLists();
        for (final LocalDate cutoff : cutoffs) {
            reconciliation.itemsOf(cutoff, item -> {
                // A bill has confirmed any other sale.
                if (item.kind() != Kind.PAYMENT || item.isFailedSale() || item.isUndoneSale() || directory.isCleared(item)) {
                    exposures.onEarlier(item, cutoff);
                }
            });
        }
        exposures.prepare();
        return this;
    }

    /** See {@link Exposures#ask}. */
    void ask(final TransferAttribution attribution) throws IOException {
        exposures.ask(attribution);
    }

    /** Returns true if this review would show the item of an earlier claim on a channel's account, or does. */
    boolean sees(final long account, final Held earlier) {
        return exposures.has(earlier.item()) || (account == channel.account() && reconciliation.hasCompared(earlier));
    }

    /** Finds the claims, and reports what needs an operator. */
    void judge() throws IOException {
        held = exposures.judge(report.today());
        save();
        for (final Map.Entry<LocalDate, Map<Kind, Long>> date : booked.entrySet()) {
            new BillSheet(channel, directory, date.getKey()).noteBooked(date.getValue());
        }
        if (openBreaks + carriedOver > 0) {
            report.add(NightReport.Outcome.DONE, String.format(Locale.ROOT, "%s: open breaks: %,d, carried over: %,d. See %s",
                channel.name(), openBreaks, carriedOver, list));
        }

        if (!chargedBack.isEmpty()) {
            report.add(NightReport.Outcome.STOPPED, channel.name() + ": the books lack chargebacks of " + chargedBack.size()
                + " merchants. That money is not paid out until you book or clear them. See " + list);
        }
        if (owned.compareTo(BigInteger.valueOf(channel.stopAbove())) > 0) {
            report.add(NightReport.Outcome.STOPPED,
                channel.name() + ": the breaks of known merchants add up to " + channel.money().text(owned)
                    + ", which is more than stop-above. They do not stop other payouts. Book or clear those in " + list
                    + ", or add --accept "
                    + reconciliation.next().minusDays(1));
            report.stop(Step.DIFFERENCES, oldest);
        }
    }

    /** Lists the transfers of operators that no item of any channel explains. */
    void reviewTransfers(final Set<UUID> listed) throws IOException {
        final LocalDate first = Collections
            .min(List.of(reconciliation.firstCompared(), report.today().minusDays(Corrections.WATCHED_DAYS)));
        exposures.judgeTransfers(Collections.max(List.of(first, channel.firstDate())), directory::isCleared, listed);
        save();
    }

    Channel channel() {
        return channel;
    }

    ChannelReconciliation reconciliation() {
        return reconciliation;
    }

    List<Held> held() {
        return held;
    }

    /** Items that an operator can still decide. */
    List<Exposures.Exposure> undecided() {
        return exposures.undecided();
    }

    /** Returns true if this review knows why an earlier claim has ended, or has judged it anew. */
    boolean accountsFor(final Held earlier) {
        return reconciliation.hasCompared(earlier) && (!earlier.claim().isOpen() || exposures.hasJudged(earlier));
    }

    /** Transfer of an operator that may have moved the money of an item; null = there is none. */
    Transfer stray(final Break item) throws IOException {
        return exposures.stray(item.since(), item.dues());
    }

    /** Returns true if a correction is booked against an account whose transfers the review reads, or against a merchant. */
    boolean isInSuspense(final Transfer correction) {
        return Stream.of(correction.debitAccountId(), correction.creditAccountId())
            .anyMatch(account -> reconciliation.notes().isSuspense(account) || reconciliation.merchants().has(account));
    }

    /** Books an item on its order. Returns false if that is not possible. */
    boolean book(final OpenItem item) {
        return rowBookings.book(item) != null;
    }

    /** Date of the oldest item that is open, also if it is carried over; the last of all dates if there is none. */
    LocalDate oldest() {
        return oldest;
    }

    /** First date that must not be settled; the last of all dates if there is none. */
    LocalDate stopped() {
        return Stream.concat(changed.keySet().stream(), Stream.of(exposures.unjudged())).sorted().filter(date -> obstacle(date) != null)
            .findFirst().orElse(LocalDate.MAX);
    }

    /** First date with a failed row whose sale can have been paid; the last of all dates if there is none. */
    LocalDate unsearched() {
        return unsearched;
    }

    /** Reason why a book date must not be settled; null = there is none. */
    String obstacle(final LocalDate date) {
        if (!exposures.unjudged().isAfter(date) && exposures.unjudged().isBefore(LocalDate.MAX)) {
            return channel.name() + " has too many open items to find the merchants of all. Replace the bill that is wrong, or clear items "
                + "in " + list;
        }
        if (orphan != null && !orphan.since().isAfter(date)) {
            return "the books lack a chargeback of " + channel.money().text(BigInteger.valueOf(-orphan.owed())) + " from " + channel.name()
                + ", and no single merchant has the order " + orphan.orderNo() + ". Book it, and add --accept " + orphan.changed()
                + ". See " + list;
        }
        final String reason = excess(differing, date, "breaks", channel.stopAbove(), "stop-above");
        return reason != null ? reason : excess(carried, date, "carried rows", channel.carryUpTo(), "carry-up-to");
    }

    private void save() throws IOException {
        if (!directory.isDraft()) {
            reconciliation.notes().send();
        }
        reconciliation.corrections().save();
    }

    private void writeLists() throws IOException {
        final Path path = directory.file("corrections-" + channel.name() + ".ndjson");
        try (OpenItemReader backlog = reconciliation.backlog(); WholeFile rows = new WholeFile(list);
            WholeFile commands = new WholeFile(path)) {
            sheet = SheetFormat.CSV.open(rows.stream(), channel.name(), OpenItem.COLUMNS);
            proposals = new CorrectionFile(channel.settings(null, null), channel.suspense(), commands.stream());
            for (OpenItem item = backlog.next(); item != null; item = backlog.next()) {
                onOpen(item, backlog.booked());
            }
            final List<Corrections.Entry> entries = reconciliation.corrected().stream()
                .filter(entry -> !miscorrected.contains(entry.item().id()))
                .toList();
            final Iterator<Corrections.Booked> sums = reconciliation.corrections()
                .booked(entries.stream().map(Corrections.Entry::item).toList())
                .iterator();
            for (final Corrections.Entry entry : entries) {
                onCorrected(entry, sums.next());
            }
            sheet.finish();
            proposals.flush();
            rows.complete();
            if (channel.suspense() == 0) {
                Files.deleteIfExists(path);
            } else {
                commands.complete();
            }
        }
    }

    private void onOpen(final OpenItem item, final Corrections.Booked corrections) throws IOException {
        LocalDate bookDate = rowBookings.find(item);
        if (bookDate == null && reconciliation.isChecked() && !directory.isDraft() && hasRule(item)) {
            bookDate = sole.isSole(item) && !exposures.mayBeBorne(item, corrections) ? rowBookings.book(item) : null;
            if (bookDate == null) {
                sole.onOpen(item);
            }
        }
        if (bookDate != null) {
            booked.computeIfAbsent(item.changed(), date -> new EnumMap<>(Kind.class)).merge(item.kind(), item.owed(), Long::sum);
            write(item, "booked");
            exposures.onBooked(item, bookDate);
            return;
        }
        if (corrections.amount() != 0) {
            miscorrected.add(item.id());
        }
        final boolean isCarried = item.mayArrive() && isYoung(item);
        listOpen(item, isCarried);
        if (!isCarried) {
            proposals.add(item, corrections.next(), item.owed() - corrections.amount());
        }
        final Set<Long> payees = exposures.onOpen(item, isCarried, corrections);
        if ((item.kind().isOfOrder() || (item.kind() == Kind.OTHER && item.atRisk() < 0)) && !directory.isWaiting(item)) {
            count(item, isCarried, payees);
        }
    }

    private boolean isYoung(final OpenItem item) {
        return !item.since().plusDays(channel.carryDays()).isBefore(reconciliation.next());
    }

    private boolean hasRule(final OpenItem item) {
        return rowBookings.hasRule(item, isYoung(item)) && !directory.isWaiting(item);
    }

    private void onCorrected(final Corrections.Entry entry, final Corrections.Booked corrections) throws IOException {
        if (entry.item().owed() == 0 && corrections.amount() != 0 && reconciliation.hadNoBill(entry.item().since())) {
            return; // only the ledger knows this decision, and a bill that is gone does not deny it
        }
        final OpenItem rest = entry.rest(corrections);
        final boolean isRight = rest.owed() == 0 || directory.isCleared(rest);
        if (!isRight) {
            listOpen(rest, false);
            proposals.add(rest, corrections.next(), rest.owed());
        }
        if (!directory.isCleared(entry.item())) {
            exposures.onCorrected(entry.item(), entry.state() == Corrections.State.STANDING ? entry.item().owed() : 0, corrections,
                isRight ? 0 : rest.owed());
        } else if (!isRight) {
            exposures.onCorrected(rest, 0, corrections, rest.owed());
        } else {
            reconciliation.corrections().retire(List.of(entry.item()), report.today());
        }
    }

    private void listOpen(final OpenItem item, final boolean isCarried) throws IOException {
        write(item, isCarried ? "carried" : "difference");
        report.note(item.since(), isCarried ? Step.CARRIED : Step.DIFFERENCES, State.WAITING, 1);
        carriedOver += isCarried ? 1 : 0;
        openBreaks += isCarried ? 0 : 1;
        oldest = Collections.min(List.of(oldest, item.since()));
    }

    private void write(final OpenItem item, final String state) throws IOException {
        item.write(sheet, state, ChronoUnit.DAYS.between(item.since(), report.today()), channel.money().decimals());
    }

    /** Nothing can be withheld from an account that no plan pays, so its items count as having no known sale. */
    private void count(final OpenItem item, final boolean isCarried, final Set<Long> accounts) {
        final boolean isChargeback = item.kind() == Kind.CHARGEBACK && item.owed() < 0;
        final BigInteger amount = BigInteger.valueOf(item.atRisk()).abs();
        if (isChargeback) {
            chargedBack.addAll(accounts);
        }
        if (!item.changed().isAfter(accepted)) {
            return;
        }
        if (accounts.stream().anyMatch(reconciliation.merchants()::has)) {
            owned = owned.add(isCarried ? BigInteger.ZERO : amount);
            return;
        }
        if (isChargeback && accounts.isEmpty() && (orphan == null || item.since().isBefore(orphan.since()))) {
            orphan = item;
        }
        (isCarried ? carried : differing).merge(item.since(), amount, BigInteger::add);
        changed.merge(item.since(), item.changed(), (one, other) -> one.isAfter(other) ? one : other);
    }

    private String excess(final NavigableMap<LocalDate, BigInteger> amounts, final LocalDate date, final String what, final long most,
        final String setting) {
        final BigInteger sum = amounts.headMap(date, true).values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        return sum.compareTo(BigInteger.valueOf(most)) <= 0 ? null
            : "the " + what + " of " + channel.name() + " without a known merchant add up to " + channel.money().text(sum) + ", and "
                + setting + " is " + channel.money().text(BigInteger.valueOf(most)) + ". Clear those in " + list + ", or add --accept "
                + changed.headMap(date, true).values().stream().filter(date::isBefore).max(LocalDate::compareTo).orElse(date);
    }
}
