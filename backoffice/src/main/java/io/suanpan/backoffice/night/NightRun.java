package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.Unlisted;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.AwaitedBill;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightNote.Step;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One run of the night. It does every step that a closed book date still lacks, oldest first, so it can be killed and repeated. It reads
 * no clock. A step that fails holds back only the steps that need it. For one use, on one thread.
 */
public final class NightRun {
    private final SuanpanClient client;
    private final Books books;
    private final AccountLists accounts;
    private final NightPlan plan;
    private final ReconcileProgress progress;
    private final SettleProgress settling;
    private final NightReport report;
    private final DayPostings days;
    private final List<ChannelNights> channels = new ArrayList<>();
    private final List<Payouts> payouts = new ArrayList<>();
    private final List<Differences> differences = new ArrayList<>();
    private LocalDate last;
    private LocalDate accepted;
    private Set<String> cleared = Set.of();
    /** Whether the reconciliation of each channel is known to be up to date. */
    private boolean isChecked = true;

    /**
     * Creates a run. The client stays open.
     *
     * @param today current book date of the ledger
     */
    public NightRun(final SuanpanClient client, final AccountLists accounts, final NightPlan plan, final LocalDate today,
        final ReconcileProgress progress,
        final SettleProgress settling) {
        this.client = client;
        this.books = new Books(client);
        this.accounts = accounts;
        this.plan = plan;
        this.progress = progress;
        this.settling = settling;
        days = new DayPostings(plan.directory().resolve("postings"), progress);
        report = new NightReport(plan.firstDate(), today);
        last = report.newest();
    }

    /** Leaves out the dates after one. */
    public NightRun until(final LocalDate date) {
        last = closed("--book-date", date);
        return this;
    }

    /** Lets the items that are open up to a date no longer stop a settlement. They stay open. */
    public NightRun accepting(final LocalDate date) {
        accepted = closed("--accept", date);
        return this;
    }

    /** Ends open items, by their ids, without a correction, and releases what is withheld for them. */
    public NightRun clearing(final List<String> ids) {
        cleared = Set.copyOf(ids.stream().map(id -> id.strip().toLowerCase(Locale.ROOT)).toList());
        return this;
    }

    /**
     * Runs the night.
     *
     * @throws BadInputException if the directory is that of other books, or an item to clear is not open
     * @throws IOException       if the directory cannot be used
     */
    public NightReport run() throws IOException {
        try (NightDirectory directory = new NightDirectory(plan.directory())) {
            if (Files.exists(directory.file(report.today().toString()))) {
                throw new BadInputException(plan.directory() + ": has results of " + report.today() + ", which the node has not closed. "
                    + "Name the right node. After a restore, see docs/operate/end-of-day.md");
            }
            final Map<Integer, Merchants> merchants = new HashMap<>();
            plan.channels().forEach(channel -> channels.add(new ChannelNights(channel, books, directory, report,
                merchants.computeIfAbsent(channel.money().ledger(), ledger -> new Merchants(books, plans(ledger))), channels)));
            plan.plans().forEach(each -> payouts.add(new Payouts(client, each, directory, report, days, settling)));
            clear(directory);
            final LocalDate settled = settled();
            payouts.forEach(each -> attempt("settlement", Step.PAID_OUT, report::newest, each::setAsideReturnedFiles));
            channels.forEach(channel -> reconcile(channel, settled));
            accept(directory);
            channels.forEach(channel -> review(channel, directory, settled));
            final List<Payouts> informed = payouts.stream()
                .filter(each -> attempt("settlement", Step.SETTLED, report::newest, () -> withhold(each.plan()))).toList();
            hearBanks(directory);
            informed.forEach(this::settle);
            payouts.stream().filter(each -> plan.searchesUnlisted()).map(each -> each.plan().ledger()).distinct().forEach(
                ledger -> attempt("merchants", Step.SETTLED, report::newest, () -> new Unlisted(books, plans(ledger)).search(accounts)));
            payouts.forEach(this::note);
            attempt("postings", Step.SETTLED, report::newest, () -> days.forgetBefore(books, this::firstNeeded));
        }
        return report;
    }

    /** First book date whose postings a later run reads. */
    private LocalDate firstNeeded() {
        return Stream
            .concat(channels.stream().map(ChannelNights::next), payouts.stream().map(each -> each.plan().firstUnsettled(each.settled())))
            .min(LocalDate::compareTo).orElse(report.today());
    }

    private LocalDate closed(final String option, final LocalDate date) {
        if (date.isBefore(plan.firstDate()) || !date.isBefore(report.today())) {
            throw new BadInputException(
                option + ": must be a closed book date from " + plan.firstDate() + " on; the current one is " + report.today());
        }
        return date;
    }

    private void clear(final NightDirectory directory) throws IOException {
        final Set<String> left = new TreeSet<>(cleared);
        final List<OpenItem> items = new ArrayList<>();
        for (int i = 0; i < channels.size() && !left.isEmpty(); i++) {
            for (final OpenItem item : channels.get(i).take(left)) {
                items.add(item);
                tellRelease(channels.get(i), item);
            }
        }
        left.removeIf(directory::hasCleared);
        if (!left.isEmpty()) {
            throw new BadInputException("--clear: " + BadInputException.quote(left.iterator().next())
                + " is not the id of an open item. Nothing was done; the ids are in " + directory.file("open-CHANNEL.csv"));
        }
        if (!items.isEmpty()) {
            directory.clear(items);
        }
    }

    private void tellRelease(final ChannelNights nights, final OpenItem item) {
        final Owner owner = item.owed() < 0 ? nights.owner(item) : null;
        if (owner != null) {
            owner.divide(-item.owed()).forEach((account, amount) -> report.add(Outcome.DONE, nights.channel().name() + ": RELEASED: "
                + "the difference " + item.id() + " of " + nights.channel().money().text(BigInteger.valueOf(amount))
                + " is no longer withheld from account " + account));
        }
    }

    /** Newest date that all plans have settled. Without a plan, or if they cannot be read, the one before the newest. */
    private LocalDate settled() {
        final List<LocalDate> dates = new ArrayList<>();
        for (final Payouts each : List.copyOf(payouts)) {
            if (!attempt("settlement", Step.SETTLED, report::newest, () -> dates.add(each.settled()))) {
                payouts.remove(each);
                report.unknown(Step.SETTLED, Step.PAID_OUT);
            }
        }
        return dates.isEmpty() ? report.newest().minusDays(1) : Collections.min(dates);
    }

    private void reconcile(final ChannelNights nights, final LocalDate settled) {
        final String name = nights.channel().name();
        attempt(name, Step.RECONCILED, () -> Collections.min(List.of(nights.next(), report.newest())),
            () -> nights.reconcile(last, settled, days, progress));
        isChecked &= nights.isChecked();
        for (final LocalDate date : report.dates()) {
            if (!date.isBefore(nights.channel().firstDate())) {
                final boolean isDone = date.isBefore(nights.next());
                report.note(date, Step.RECONCILED, isDone ? State.DONE : State.WAITING, isDone ? 0 : 1);
                report.note(date, Step.DIFFERENCES, State.DONE, 0);
                report.note(date, Step.CARRIED, State.DONE, 0);
            }
        }
    }

    /** A person can accept only what there was to see. */
    private void accept(final NightDirectory directory) throws IOException {
        if (accepted != null && isReconciled(accepted)) {
            directory.accept(accepted);
        } else if (accepted != null) {
            report.add(Outcome.BAD_INPUT, "--accept: " + accepted + " is not reconciled yet, so nothing is accepted");
        }
    }

    private void review(final ChannelNights nights, final NightDirectory directory, final LocalDate settled) {
        final Set<LocalDate> cutoffs = new TreeSet<>();
        Stream.concat(report.dates().stream(), Stream.of(report.today())).filter(settled::isBefore)
            .forEach(date -> plans(nights.channel().money().ledger()).forEach(each -> cutoffs.addAll(each.cutoffs(date))));
        if (!attempt(nights.channel().name(), Step.RECONCILED, report::newest,
            () -> differences.add(new Differences(books, nights, directory, report).review(cutoffs)))) {
            isChecked = false;
            report.unknown(Step.DIFFERENCES, Step.CARRIED);
        }
        attempt(nights.channel().name(), Step.DIFFERENCES, report::newest,
            () -> new Doubts(nights.channel(), books, directory).review(nights.next(), report));
    }

    private boolean isReconciled(final LocalDate date) {
        return isChecked && channels.stream().allMatch(nights -> date.isBefore(nights.next()));
    }

    /** Before the settlement, so that it pays again what the bank has given back. */
    private void hearBanks(final NightDirectory directory) {
        final Set<Payouts> unread = new HashSet<>();
        final List<Path> answers = new ArrayList<>();
        if (plan.answers() != null) {
            attempt("answers", Step.PAID_OUT, report::newest, () -> answers.addAll(Payouts.answers(plan.answers())));
        }
        for (final Payouts each : payouts) {
            for (final Path file : answers) {
                if (!attempt("answers", Step.PAID_OUT, report::newest, () -> each.answer(file))) {
                    unread.add(each);
                }
            }
        }
        final Map<Integer, LocalDate> agreed = new HashMap<>();
        plan.banks().forEach(bank -> agreed.put(bank.money().ledger(), prove(bank, directory)));
        for (final Payouts each : payouts) { // without statements, an answer that cannot be read may be the one that contradicts
            attempt("answers", Step.PAID_OUT, report::newest,
                () -> each.confirm(agreed.getOrDefault(each.plan().ledger(), unread.contains(each) ? LocalDate.EPOCH : null)));
        }
    }

    /** Books and proves the statements. Returns the newest date up to which they show all that the bank has paid; 1970 = none. */
    private LocalDate prove(final Bank bank, final NightDirectory directory) {
        final int ledger = bank.money().ledger();
        final BankProof proof = new BankProof(bank, books, accounts, plans(ledger), directory, report);
        final LocalDate open = Stream
            .concat(channels.stream().filter(each -> each.channel().money().ledger() == ledger).map(ChannelNights::next),
                differences.stream().filter(each -> each.channel().money().ledger() == ledger).map(Differences::oldest))
            .min(LocalDate::compareTo).orElse(LocalDate.MAX);
        final LocalDate proved = proof.newest();
        attempt("proof", Step.PROVED, report::newest, () -> {
            directory.forgetProofs(ledger, open, report.today());
            proof.forgetOutdated();
        });
        boolean isBooked = true;
        for (final Payouts each : payouts) {
            for (final LocalDate date : report.dates()) {
                if (each.plan().ledger() == ledger && date.isAfter(proved.minusDays(BankProof.MOST_DAYS)) && !date.isAfter(last)) {
                    isBooked &= attempt("statements", Step.PAID_OUT, () -> date,
                        () -> each.statements(new BankDays(bank, books), date, proved));
                }
            }
        }
        final BankBookings bookings = bank.rules() == null ? null : new BankBookings(books, bank, directory, channels);
        final LocalDate first = Collections.max(List.of(proof.newest(), last.minusDays(BankProof.MOST_DAYS - 1)));
        for (final LocalDate date : report.dates()) {
            if (bookings != null && !date.isBefore(first) && !date.isAfter(last)) {
                attempt("statements", Step.PROVED, () -> date, () -> bookings.book(date));
            }
        }
        attempt("proof", Step.PROVED, report::newest, () -> {
            final LocalDate overdue = bookings == null ? LocalDate.MAX : bookings.overdue(last, proof.newest(), report);
            directory.forgetProofs(ledger, overdue, report.today());
            proof.run(last, isChecked ? Collections.min(List.of(open, overdue)) : plan.firstDate(),
                payouts.stream().anyMatch(each -> each.plan().ledger() == ledger && each.hasUnusualPayouts()));
        });
        return isBooked ? Collections.min(List.of(proof.agreed(), last)) : LocalDate.EPOCH;
    }

    private List<Plan> plans(final int ledger) {
        return plan.plans().stream().filter(each -> each.ledger() == ledger).toList();
    }

    /** Tells every settlement of a plan what the bills say. If they could not all be checked, none may pay. */
    private void withhold(final Plan of) throws IOException {
        final List<Differences> own = differences.stream().filter(each -> counts(of, each.channel())).toList();
        final List<ChannelNights> counted = channels.stream().filter(each -> counts(of, each.channel())).toList();
        new Withholding(
            own.stream().filter(each -> each.channel().money().ledger() == of.ledger()).flatMap(each -> each.claims().stream()).toList(),
            counted.stream().map(ChannelNights::next).min(LocalDate::compareTo).orElse(LocalDate.MAX),
            isChecked ? own.stream().map(Differences::stopped).min(LocalDate::compareTo).orElse(LocalDate.MAX) : plan.firstDate())
            .publish(books, of);
        AwaitedBill.note(of, last, counted.stream().flatMap(each -> each.awaited().stream()).toList());
    }

    private void settle(final Payouts each) {
        final LocalDate[] date = {report.newest()};
        attempt("settlement", Step.SETTLED, () -> date[0], () -> {
            final LocalDate settled = each.settled();
            if (settled.isAfter(LocalDate.EPOCH)) {
                each.settle(settled);
            }
            date[0] = Collections.max(List.of(plan.firstDate(), settled.plusDays(1)));
            for (; !date[0].isAfter(last) && maySettle(each.plan(), date[0]); date[0] = date[0].plusDays(1)) {
                each.settle(date[0]);
            }
            each.publish(plan.plans());
        });
    }

    private void note(final Payouts each) {
        attempt("settlement", Step.PAID_OUT, report::newest, each::listUnpaid);
        if (!attempt("settlement", Step.SETTLED, report::newest, each::note)) {
            report.unknown(Step.SETTLED, Step.PAID_OUT);
        }
    }

    /** A channel in another currency that has plans of its own holds back only those. */
    private boolean counts(final Plan of, final Channel channel) {
        return channel.money().ledger() == of.ledger() || plans(channel.money().ledger()).isEmpty();
    }

    private boolean maySettle(final Plan of, final LocalDate date) {
        if (!isChecked || channels.stream().anyMatch(nights -> counts(of, nights.channel()) && !date.isBefore(nights.next()))) {
            return false;
        }
        final List<String> obstacles = differences.stream().filter(each -> counts(of, each.channel())).map(each -> each.obstacle(date))
            .filter(Objects::nonNull).toList();
        for (final String obstacle : obstacles) {
            report.add(Outcome.STOPPED, date + " is not settled: " + obstacle);
            report.stop(Step.SETTLED, date);
        }
        return obstacles.isEmpty();
    }

    /** Returns whether the work has succeeded. Otherwise the step has stopped at a date. */
    private boolean attempt(final String subject, final Step step, final Supplier<LocalDate> date, final Work work) {
        try {
            work.run();
            return true;
        } catch (final IOException | RuntimeException e) {
            report.add(Outcome.of(e), subject + ": " + (e instanceof FileSystemException ? e : e.getMessage()));
            report.stop(step, date.get());
            return false;
        }
    }

    @FunctionalInterface
    private interface Work {
        void run() throws IOException;
    }
}
