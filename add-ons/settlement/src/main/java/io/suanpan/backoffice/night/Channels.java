package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.backoffice.sheet.SheetFormat;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightNote.Step;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.file.FileLookup;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All channels of a plan in one run: their reconciliation, their breaks, and what the settlements must withhold. The end-of-day run, a
 * settlement that comes before it, and the decisions of operators all use it. A step that fails is in the report. For one use, on one
 * thread.
 */
final class Channels {
    private static final List<String> COLUMNS = List.of("id", "account", "amount", "since", "cause", "state", "scope", "order_number");

    final List<ChannelReconciliation> all = new ArrayList<>();
    /** Those whose review has succeeded. */
    final List<OpenBreaks> openBreaks = new ArrayList<>();

    private final Books books;
    private final NightPlan plan;
    private final NightDirectory directory;
    private final NightReport report;
    private final LocalDate settled;
    private final Map<Plan, WithheldList> lists = new LinkedHashMap<>();
    private final Map<Long, Withholding> earlier = new HashMap<>();
    /** Those whose control total has failed at their first date that is not reconciled. */
    private final List<ChannelReconciliation> unexplained = new ArrayList<>();
    /** True if the reconciliation of each channel is known to be up to date. */
    private boolean isChecked = true;

    /**
     * Opens the results.
     *
     * @param settled newest date that all plans have settled
     */
    Channels(final Books books, final NightPlan plan, final NightDirectory directory, final NightReport report, final LocalDate settled) {
        if (FileLookup.exists(directory.file(report.today().toString()))) {
            throw new BadInputException(plan.directory() + ": has results of " + report.today() + ", which the node has not closed. "
                + "Specify the right node. After a restore, see docs/operate/end-of-day.md");
        }
        this.books = books;
        this.plan = plan;
        this.directory = directory;
        this.report = report;
        this.settled = settled;
        final Map<Integer, Merchants> merchants = new HashMap<>();
        plan.channels().forEach(channel -> all.add(new ChannelReconciliation(channel, books, directory, report,
            merchants.computeIfAbsent(channel.money().ledger(), ledger -> new Merchants(books, plan.plans(ledger))), all)));
    }

    /** Newest book date that a plan has settled; 1970 = none. */
    static LocalDate settled(final Books books, final Plan of) {
        return new Runs(books, of.controlAccount()).all().stream().filter(run -> run.state() != Run.State.BEGUN).map(Run::bookDate)
            .max(LocalDate::compareTo).orElse(LocalDate.EPOCH);
    }

    boolean isChecked() {
        return isChecked;
    }

    /** Ends items and kept claims by their ids, without a booking. */
    void clear(final Set<String> ids) throws IOException {
        final Set<String> left = new TreeSet<>(ids);
        final Map<UUID, Long> amounts = new LinkedHashMap<>();
        for (int i = 0; i < all.size() && !left.isEmpty(); i++) {
            for (final OpenItem item : all.get(i).take(left)) {
                amounts.put(Corrections.uuid(item.id()), item.owed());
                tellRelease(all.get(i), item);
            }
        }
        for (final Plan each : left.isEmpty() ? List.<Plan>of() : plan.plans()) {
            Withholding.current(books, new Runs(books, each.controlAccount())).parts().stream().flatMap(part -> part.held().stream())
                .filter(held -> held.claim().isOpen() && left.contains(Id128.of(held.item()).toString())).forEach(held -> {
                    amounts.put(held.item(), held.owed());
                    report.add(Outcome.DONE,
                        release(held.item(), each.money(Math.abs(held.claim().amount())), held.isGain(), held.claim().account()));
                });
        }
        amounts.keySet().forEach(id -> left.remove(Id128.of(id).toString()));
        left.removeIf(id -> directory.has(Breaks.Choice.US, id));
        if (!left.isEmpty()) {
            throw new BadInputException("--clear: " + BadInputException.quote(left.iterator().next())
                + " is not the id of an open item. Nothing was done; the ids are in " + directory.file("open-CHANNEL.csv"));
        }
        if (!amounts.isEmpty()) {
            directory.decide(Breaks.Choice.US, amounts);
        }
    }

    /** Compares the bills up to a date. */
    void reconcile(final LocalDate last, final DayPostings days, final ReconcileProgress progress) {
        for (final ChannelReconciliation reconciliation : all) {
            report.attempt(reconciliation.channel().name(), Step.RECONCILED,
                () -> Collections.min(List.of(reconciliation.next(), report.newest())),
                () -> {
                    try {
                        reconciliation.reconcile(last, settled, days, progress, date -> hadBill(reconciliation.channel(), date));
                    } catch (final ChannelTotal.Unexplained e) {
                        unexplained.add(reconciliation);
                        throw e;
                    }
                });
            isChecked &= reconciliation.isChecked();
            for (final LocalDate date : report.dates()) {
                if (!date.isBefore(reconciliation.channel().firstDate())) {
                    final boolean isDone = date.isBefore(reconciliation.next());
                    report.note(date, Step.RECONCILED, isDone ? State.DONE : State.WAITING, isDone ? 0 : 1);
                    report.note(date, Step.DIFFERENCES, State.DONE, 0);
                    report.note(date, Step.CARRIED, State.DONE, 0);
                }
            }
        }
    }

    /** A draft also lists items of a date whose bill is missing, but only those that the books have. */
    private boolean hadBill(final Channel channel, final LocalDate date) {
        return plan.plans(channel.money().ledger()).stream().map(each -> earlier(each.controlAccount()).of(channel.account()))
            .filter(Objects::nonNull).flatMap(part -> part.held().stream())
            .anyMatch(held -> held.changed().equals(date) && held.claim().cause() != Claim.Cause.SALE_NOT_YET_CONFIRMED);
    }

    /** Accounts of the channels whose control total has failed up to a date. Only their own money waits. */
    Set<Long> unexplained(final LocalDate date) {
        return unexplained.stream().filter(reconciliation -> !date.isBefore(reconciliation.next()))
            .map(reconciliation -> reconciliation.channel().account())
            .collect(Collectors.toSet());
    }

    /** Returns true if a channel has reconciled a date, or has failed a control total on its way there. */
    boolean hasTried(final ChannelReconciliation reconciliation, final LocalDate date) {
        return date.isBefore(reconciliation.next()) || unexplained.contains(reconciliation);
    }

    /** An operator can accept only what there was to see. */
    void accept(final LocalDate date) throws IOException {
        if (isChecked && all.stream().allMatch(reconciliation -> date.isBefore(reconciliation.next()))) {
            directory.accept(date);
        } else {
            report.add(Outcome.BAD_INPUT, "--accept: " + date + " is not reconciled yet, so nothing is accepted");
        }
    }

    /** Judges the open items. */
    void review() {
        for (final ChannelReconciliation reconciliation : all) {
            final Set<LocalDate> cutoffs = new TreeSet<>();
            Stream.concat(report.dates().stream(), Stream.of(report.today())).filter(settled::isBefore)
                .forEach(date -> plan.plans(reconciliation.channel().money().ledger()).forEach(each -> cutoffs.addAll(each.cutoffs(date))));
            attempt(reconciliation.channel().name(),
                () -> openBreaks.add(new OpenBreaks(books, reconciliation, directory, report).review(cutoffs)));
        }
        // The second round finds what has undone a transfer of the first.
        if (isChecked && !attempt("breaks", () -> {
            if (attribute()) {
                attribute();
            }
        })) {
            openBreaks.clear();
        }
        openBreaks.removeIf(each -> !attempt(each.channel().name(), each::judge));
        all.forEach(reconciliation -> report.attempt(reconciliation.channel().name(), Step.DIFFERENCES, report::newest,
            () -> new ChannelExceptions(reconciliation.channel(), books, directory).review(reconciliation.next(), report)));
        final Set<Set<Long>> read = new HashSet<>();
        final Set<UUID> listed = new HashSet<>();
        openBreaks.removeIf(each -> !attempt(each.channel().name(), () -> {
            if (read.add(each.reconciliation().notes().accounts())) {
                each.reviewTransfers(listed);
            }
        }));
    }

    /** Returns whether a step of the review has succeeded. */
    private boolean attempt(final String subject, final NightReport.Work work) {
        final boolean isDone = report.attempt(subject, Step.RECONCILED, report::newest, work);
        if (!isDone) {
            isChecked = false;
            report.unknown(Step.DIFFERENCES, Step.CARRIED);
        }
        return isDone;
    }

    /** Lets items take the transfers of operators that evidently belong to them. Returns true if there were any. */
    private boolean attribute() throws IOException {
        final TransferAttribution attribution = new TransferAttribution();
        for (final OpenBreaks each : openBreaks) {
            each.ask(attribution);
        }
        for (final Plan each : attribution.isEmpty() ? List.<Plan>of() : plan.plans()) {
            earlier(each.controlAccount()).parts().forEach(part -> part.held().stream()
                .filter(held -> held.claim().isOpen() && !directory.has(Breaks.Choice.US, held.item(), held.owed()))
                .filter(held -> openBreaks.stream().noneMatch(review -> review.sees(part.account(), held))).forEach(attribution::onKept));
        }
        return attribution.attribute();
    }

    /** Channels that hold back a settlement plan. */
    List<ChannelReconciliation> of(final Plan of) {
        return all.stream().filter(each -> plan.counts(of, each.channel())).toList();
    }

    /** Returns what the settlements of a plan must know after this run. Changes nothing. */
    Withholding withholding(final Plan of, final Withholding old) {
        lists.put(of, new WithheldList(books, of, directory, new WithheldList.Dates(settled, firstGuarded(of, old), report.today()), old,
            inherited(of, old), of(of), openBreaks));
        return lists.get(of).next;
    }

    /**
     * First date that a new channel must not skip. A plan that begins to use bills pays the dates before its end-of-day run by the books.
     */
    private LocalDate firstGuarded(final Plan of, final Withholding old) {
        final LocalDate own = settled(books, of);
        final boolean usesBills = own.isAfter(LocalDate.EPOCH)
            && old.parts().stream().anyMatch(part -> part.account() != Withholding.UNNAMED);
        return usesBills ? of.firstUnsettled(own) : Collections.max(List.of(of.firstUnsettled(own), plan.firstDate()));
    }

    /** A merchant can change its plan, so a plan also takes the claims of the others. A new one asks all that have written lately. */
    private List<Withholding.Part> inherited(final Plan of, final Withholding old) {
        final boolean isNew = old.parts().isEmpty();
        final Set<Long> siblings = plan.plans(of.ledger()).stream().map(Plan::controlAccount).collect(Collectors.toSet());
        final Set<Long> controls = new TreeSet<>(siblings);
        controls.addAll(isNew && !all.isEmpty() ? NoteAccount.writers(books, of.ledger()) : Set.of());
        controls.remove(of.controlAccount());
        return controls.stream().flatMap(control -> earlier(control).parts().stream().filter(part -> (isNew && siblings.contains(control))
            || all.stream().anyMatch(reconciliation -> reconciliation.channel().account() == part.account()))).toList();
    }

    /** State of a control account when this run has first asked for it. One that the node has forgotten has no claims. */
    private Withholding earlier(final long control) {
        return earlier.computeIfAbsent(control, any -> books.accounts(control).get(0) == null ? Withholding.NONE
            : Objects.requireNonNullElse(Withholding.read(books, new Runs(books, control), Long.MAX_VALUE), Withholding.NONE));
    }

    /** The same, and puts it into the ledger. */
    Withholding publish(final Plan of) {
        return Withholding.publish(books, of, report.today(), old -> withholding(of, old));
    }

    /** Tells every settlement of a plan what the bills say, and where they are. */
    void inform(final Plan of) throws IOException {
        DraftReconciliation.note(of, plan.file(), !of(of).isEmpty());
        publish(of);
    }

    /** Returns true if the bills let a date be settled. Otherwise the report has the reason. Call it after {@link #publish}. */
    boolean maySettle(final Plan of, final LocalDate date) {
        if (!isChecked || !of(of).stream().allMatch(reconciliation -> hasTried(reconciliation, date))) {
            return false;
        }
        final List<String> obstacles = openBreaks.stream().filter(each -> plan.counts(of, each.channel()))
            .map(each -> !each.unsearched().isAfter(date) ? each.channel().name() + " has failed rows whose sales "
                + "may have been paid. Check the exception failed-rows, and accept its date" : each.obstacle(date))
            .filter(Objects::nonNull).toList();
        for (final String obstacle : obstacles) {
            report.add(Outcome.STOPPED, date + " is not settled: " + obstacle);
            report.stop(Step.SETTLED, date);
        }
        final List<Break> awaited = lists.get(of).unreconciled.stream().filter(each -> !each.since().isAfter(date)).toList();
        awaited.forEach(
            each -> report.add(Outcome.WAITING, date + " is not settled: " + each.since() + ' ' + each.channel() + ": " + each.subject()));
        return obstacles.isEmpty() && awaited.isEmpty();
    }

    /** All that an operator can decide, oldest first. */
    List<Break> breaks() {
        final Map<UUID, Break> breaks = new LinkedHashMap<>();
        lists.values().forEach(list -> list.unreconciled.forEach(each -> breaks.put(each.id(), each)));
        for (final OpenBreaks each : openBreaks) {
            for (final Exposures.Exposure exposure : each.undecided()) {
                final UUID id = Corrections.uuid(exposure.item.id());
                breaks.put(id, new Break(id, each.channel().name(), exposure.state, exposure.item.since(),
                    exposure.isUnexplained ? "transfer that no break explains" : exposure.item.describe(),
                    each.channel().money().ledger(), exposure.item.owed(), exposure.dues, sum(exposure.open.values()),
                    directory.isWaiting(exposure.item)));
            }
        }
        lists.forEach((of, list) -> list.kept.forEach((account, claims) -> claims.stream()
            .collect(Collectors.groupingBy(Held::item, LinkedHashMap::new, Collectors.toList()))
            .forEach((id, own) -> breaks.computeIfAbsent(id, any -> kept(of, account, own)))));
        return breaks.values().stream().sorted(Comparator.comparing(Break::since)).toList();
    }

    /** Writes the lists of what is withheld, and reports what no operator has decided. */
    void writeLists() throws IOException {
        for (final OpenBreaks each : openBreaks) {
            writeList(each);
        }
        lists.forEach((of, list) -> list.kept.forEach((account, claims) -> report.add(Outcome.DONE, name(account) + ": amounts "
            + "from earlier runs that this run could not check: " + claims.size() + ". They stay open, and " + of.money(sum(claims))
            + " stay withheld. See suanpan breaks")));
    }

    private void writeList(final OpenBreaks review) throws IOException {
        final Channel channel = review.channel();
        final Path path = directory.file("withheld-" + channel.name() + ".csv");
        final List<Exposures.Exposure> undecided = review.undecided();
        final List<Held> kept = lists.values().stream().flatMap(list -> list.kept.getOrDefault(channel.account(), List.of()).stream())
            .filter(held -> !held.isGain()).distinct().toList();
        try (WholeFile file = new WholeFile(path)) {
            final Sheet sheet = SheetFormat.CSV.open(file.stream(), "withheld", COLUMNS);
            for (final Exposures.Exposure exposure : undecided) {
                for (final Held held : exposure.open.values()) {
                    row(sheet, held, channel, exposure.state == Break.State.IN_SUSPENSE ? "in suspense" : "open")
                        .text(exposure.item.parts().scope())
                        .text(exposure.item.saleNo()).endRow();
                }
            }
            for (final Held held : kept) {
                row(sheet, held, channel, "kept").text(null).text(null).endRow();
            }
            sheet.finish();
            file.complete();
        }
        final long withheld = sum(kept) + undecided.stream().mapToLong(exposure -> sum(exposure.open.values())).sum();
        if (withheld > 0) {
            report.add(Outcome.DONE, channel.name() + ": withheld from merchants: " + text(channel, withheld) + ". See " + path);
        }
        final List<Exposures.Exposure> parked = undecided.stream()
            .filter(exposure -> exposure.state == Break.State.IN_SUSPENSE && !directory.isWaiting(exposure.item)).toList();
        parked.forEach(exposure -> report.stop(Step.DIFFERENCES, exposure.item.since()));
        final long uncharged = parked.stream().mapToLong(exposure -> sum(exposure.open.values())).sum();
        if (uncharged > 0) {
            report.add(Outcome.DONE, channel.name() + ": NEEDS A PERSON: " + text(channel, uncharged) + " of that is in suspense, and "
                + "not charged to a merchant yet. Transfer each amount from its merchant to the suspense account, or release it with "
                + "--clear ID");
        }
        final long owed = -parked.stream().flatMap(exposure -> exposure.dues.values().stream()).mapToLong(due -> Math.min(0, due)).sum();
        if (owed > 0) {
            report.add(Outcome.DONE, channel.name() + ": NEEDS A PERSON: the suspense account has " + text(channel, owed)
                + " that belong to merchants. Decide who gets them with suanpan breaks");
        }
    }

    private static Sheet row(final Sheet sheet, final Held held, final Channel channel, final String state) throws IOException {
        return sheet.text(Id128.of(held.item()).toString()).text(Long.toString(held.claim().account()))
            .amount(held.claim().amount(), channel.money().decimals()).text(held.since().toString()).text(held.claim().cause().text())
            .text(state);
    }

    /** Nobody is charged a margin, or more than the item has. */
    private Break kept(final Plan of, final long account, final List<Held> claims) {
        final Held first = claims.get(0);
        final Map<Long, Long> dues = new LinkedHashMap<>();
        long rest = Math.max(0, -first.owed());
        for (final Held held : claims.stream().filter(each -> !each.isMargin()).toList()) {
            final long part = Math.min(rest, held.claim().amount());
            dues.merge(held.claim().account(), part, Long::sum);
            rest -= Math.max(0, part);
        }
        dues.values().removeIf(due -> due == 0);
        return new Break(first.item(), name(account), Break.State.KEPT, first.since(),
            first.isGain() ? "money in a merchant's favour" : first.claim().cause().text().replace('_', ' '),
            of.ledger(), first.owed(), dues, sum(claims), directory.has(Breaks.Choice.WAIT, first.item(), first.owed()));
    }

    private String name(final long account) {
        return plan.channels().stream().filter(channel -> channel.account() == account).map(Channel::name).findFirst()
            .orElse(WithheldList.name(account));
    }

    private void tellRelease(final ChannelReconciliation reconciliation, final OpenItem item) {
        final ItemSale itemSale = reconciliation.itemSale(item);
        if (itemSale != null) {
            itemSale.divide(Math.abs(item.atRisk())).forEach((account, share) -> {
                if (itemSale.shares().containsKey(account) || reconciliation.merchants().has(account)) {
                    report.add(Outcome.DONE,
                        reconciliation.channel().name() + ": "
                            + release(item.id(), text(reconciliation.channel(), share.withheld()), item.atRisk() > 0, account));
                }
            });
        }
    }

    private static String release(final Object id, final String amount, final boolean isGain, final long account) {
        return (isGain ? "NOT PAID" : "RELEASED") + ": the break " + id + " of " + amount + " is no longer "
            + (isGain ? "owed to" : "withheld from") + " account " + account;
    }

    /** Sum that is withheld. */
    private static long sum(final Collection<Held> claims) {
        return claims.stream().mapToLong(held -> Math.max(0, held.claim().amount())).sum();
    }

    private static String text(final Channel channel, final long amount) {
        return channel.money().text(BigInteger.valueOf(amount));
    }
}
