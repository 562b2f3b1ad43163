package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.export.WholeFile;
import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.reconcile.OpenItem;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Board;
import io.suanpan.backoffice.settle.stored.Books;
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
 * All channels of a plan in one run: their reconciliation, their breaks, and what the settlements must withhold. The night, a settlement
 * that comes before it, and the decisions of persons all use it. A step that fails is in the report. For one use, on one thread.
 */
final class Channels {
    private static final List<String> COLUMNS = List.of("id", "account", "amount", "since", "cause", "state", "scope", "order_number");

    final List<ChannelNights> all = new ArrayList<>();
    /** Those whose review has succeeded. */
    final List<Differences> differences = new ArrayList<>();

    private final Books books;
    private final NightPlan plan;
    private final NightDirectory directory;
    private final NightReport report;
    private final LocalDate settled;
    private final Map<Plan, WithheldList> lists = new LinkedHashMap<>();
    private final Map<Long, Withholding> earlier = new HashMap<>();
    /** Those whose control total has failed at their first date that is not reconciled. */
    private final List<ChannelNights> unexplained = new ArrayList<>();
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
        plan.channels().forEach(channel -> all.add(new ChannelNights(channel, books, directory, report,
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
        for (final ChannelNights nights : all) {
            report.attempt(nights.channel().name(), Step.RECONCILED, () -> Collections.min(List.of(nights.next(), report.newest())),
                () -> {
                    try {
                        nights.reconcile(last, settled, days, progress, date -> hadBill(nights.channel(), date));
                    } catch (final ChannelTotal.Unexplained e) {
                        unexplained.add(nights);
                        throw e;
                    }
                });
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
    }

    /** A draft also lists items of a date whose bill is missing, but only those that the books have. */
    private boolean hadBill(final Channel channel, final LocalDate date) {
        return plan.plans(channel.money().ledger()).stream().map(each -> earlier(each.controlAccount()).of(channel.account()))
            .filter(Objects::nonNull).flatMap(part -> part.held().stream())
            .anyMatch(held -> held.changed().equals(date) && held.claim().cause() != Claim.Cause.SALE_NOT_YET_CONFIRMED);
    }

    /** Accounts of the channels whose control total has failed up to a date. Only their own money waits. */
    Set<Long> unexplained(final LocalDate date) {
        return unexplained.stream().filter(nights -> !date.isBefore(nights.next())).map(nights -> nights.channel().account())
            .collect(Collectors.toSet());
    }

    /** Returns true if a channel has reconciled a date, or has failed a control total on its way there. */
    boolean hasTried(final ChannelNights nights, final LocalDate date) {
        return date.isBefore(nights.next()) || unexplained.contains(nights);
    }

    /** A person can accept only what there was to see. */
    void accept(final LocalDate date) throws IOException {
        if (isChecked && all.stream().allMatch(nights -> date.isBefore(nights.next()))) {
            directory.accept(date);
        } else {
            report.add(Outcome.BAD_INPUT, "--accept: " + date + " is not reconciled yet, so nothing is accepted");
        }
    }

    /** Judges the open items. */
    void review() {
        for (final ChannelNights nights : all) {
            final Set<LocalDate> cutoffs = new TreeSet<>();
            Stream.concat(report.dates().stream(), Stream.of(report.today())).filter(settled::isBefore)
                .forEach(date -> plan.plans(nights.channel().money().ledger()).forEach(each -> cutoffs.addAll(each.cutoffs(date))));
            attempt(nights.channel().name(), () -> differences.add(new Differences(books, nights, directory, report).review(cutoffs)));
        }
        // The second round finds what has undone a transfer of the first.
        if (isChecked && !attempt("breaks", () -> {
            if (adopt()) {
                adopt();
            }
        })) {
            differences.clear();
        }
        differences.removeIf(each -> !attempt(each.channel().name(), each::judge));
        all.forEach(nights -> report.attempt(nights.channel().name(), Step.DIFFERENCES, report::newest,
            () -> new Doubts(nights.channel(), books, directory).review(nights.next(), report)));
        final Set<Set<Long>> read = new HashSet<>();
        final Set<UUID> listed = new HashSet<>();
        differences.removeIf(each -> !attempt(each.channel().name(), () -> {
            if (read.add(each.nights().notes().accounts())) {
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

    /** Lets items take the transfers of persons that evidently belong to them. Returns true if there were any. */
    private boolean adopt() throws IOException {
        final Adoptions adoptions = new Adoptions();
        for (final Differences each : differences) {
            each.ask(adoptions);
        }
        for (final Plan each : adoptions.isEmpty() ? List.<Plan>of() : plan.plans()) {
            earlier(each.controlAccount()).parts().forEach(part -> part.held().stream()
                .filter(held -> held.claim().isOpen() && !directory.has(Breaks.Choice.US, held.item(), held.owed()))
                .filter(held -> differences.stream().noneMatch(review -> review.sees(part.account(), held))).forEach(adoptions::onKept));
        }
        return adoptions.adopt();
    }

    /** Channels that hold back a settlement plan. */
    List<ChannelNights> of(final Plan of) {
        return all.stream().filter(each -> plan.counts(of, each.channel())).toList();
    }

    /** Returns what the settlements of a plan must know after this run. Changes nothing. */
    Withholding withholding(final Plan of, final Withholding old) {
        lists.put(of, new WithheldList(books, of, directory, new WithheldList.Dates(settled, firstGuarded(of, old), report.today()), old,
            inherited(of, old), of(of), differences));
        return lists.get(of).next;
    }

    /** First date that a new channel must not skip. A plan that begins to use bills pays the dates before its night by the books. */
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
        controls.addAll(isNew && !all.isEmpty() ? Board.writers(books, of.ledger()) : Set.of());
        controls.remove(of.controlAccount());
        return controls.stream().flatMap(control -> earlier(control).parts().stream().filter(part -> (isNew && siblings.contains(control))
            || all.stream().anyMatch(nights -> nights.channel().account() == part.account()))).toList();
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
        Drafts.note(of, plan.file(), !of(of).isEmpty());
        publish(of);
    }

    /** Returns true if the bills let a date be settled. Otherwise the report has the reason. Call it after {@link #publish}. */
    boolean maySettle(final Plan of, final LocalDate date) {
        if (!isChecked || !of(of).stream().allMatch(nights -> hasTried(nights, date))) {
            return false;
        }
        final List<String> obstacles = differences.stream().filter(each -> plan.counts(of, each.channel()))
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

    /** All that a person can decide, oldest first. */
    List<Break> breaks() {
        final Map<UUID, Break> breaks = new LinkedHashMap<>();
        lists.values().forEach(list -> list.unreconciled.forEach(each -> breaks.put(each.id(), each)));
        for (final Differences each : differences) {
            for (final Risks.Risk risk : each.undecided()) {
                final UUID id = Corrections.uuid(risk.item.id());
                breaks.put(id, new Break(id, each.channel().name(), risk.state, risk.item.since(),
                    risk.isUnexplained ? "transfer that no break explains" : risk.item.describe(),
                    each.channel().money().ledger(), risk.item.owed(), risk.dues, sum(risk.open.values()), directory.isWaiting(risk.item)));
            }
        }
        lists.forEach((of, list) -> list.kept.forEach((account, claims) -> claims.stream()
            .collect(Collectors.groupingBy(Held::item, LinkedHashMap::new, Collectors.toList()))
            .forEach((id, own) -> breaks.computeIfAbsent(id, any -> kept(of, account, own)))));
        return breaks.values().stream().sorted(Comparator.comparing(Break::since)).toList();
    }

    /** Writes the lists of what is withheld, and reports what no person has decided. */
    void writeLists() throws IOException {
        for (final Differences each : differences) {
            writeList(each);
        }
        lists.forEach((of, list) -> list.kept.forEach((account, claims) -> report.add(Outcome.DONE, name(account) + ": amounts "
            + "from earlier runs that this run could not check: " + claims.size() + ". They stay open, and " + of.money(sum(claims))
            + " stay withheld. See suanpan breaks")));
    }

    private void writeList(final Differences review) throws IOException {
        final Channel channel = review.channel();
        final Path path = directory.file("withheld-" + channel.name() + ".csv");
        final List<Risks.Risk> undecided = review.undecided();
        final List<Held> kept = lists.values().stream().flatMap(list -> list.kept.getOrDefault(channel.account(), List.of()).stream())
            .filter(held -> !held.isGain()).distinct().toList();
        try (WholeFile file = new WholeFile(path)) {
            final Sheet sheet = SheetFormat.CSV.open(file.stream(), "withheld", COLUMNS);
            for (final Risks.Risk risk : undecided) {
                for (final Held held : risk.open.values()) {
                    row(sheet, held, channel, risk.state == Break.State.IN_SUSPENSE ? "in suspense" : "open")
                        .text(risk.item.parts().scope())
                        .text(risk.item.saleNo()).endRow();
                }
            }
            for (final Held held : kept) {
                row(sheet, held, channel, "kept").text(null).text(null).endRow();
            }
            sheet.finish();
            file.complete();
        }
        final long withheld = sum(kept) + undecided.stream().mapToLong(risk -> sum(risk.open.values())).sum();
        if (withheld > 0) {
            report.add(Outcome.DONE, channel.name() + ": withheld from merchants: " + text(channel, withheld) + ". See " + path);
        }
        final List<Risks.Risk> parked = undecided.stream()
            .filter(risk -> risk.state == Break.State.IN_SUSPENSE && !directory.isWaiting(risk.item)).toList();
        parked.forEach(risk -> report.stop(Step.DIFFERENCES, risk.item.since()));
        final long unborne = parked.stream().mapToLong(risk -> sum(risk.open.values())).sum();
        if (unborne > 0) {
            report.add(Outcome.DONE, channel.name() + ": NEEDS A PERSON: " + text(channel, unborne) + " of that is in suspense, and "
                + "not charged to a merchant yet. Transfer each amount from its merchant to the suspense account, or release it with "
                + "--clear ID");
        }
        final long owed = -parked.stream().flatMap(risk -> risk.dues.values().stream()).mapToLong(due -> Math.min(0, due)).sum();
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

    /** Nobody bears a margin, or more than the item has. */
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

    private void tellRelease(final ChannelNights nights, final OpenItem item) {
        final Owner owner = nights.owner(item);
        if (owner != null) {
            owner.divide(Math.abs(item.atRisk())).forEach((account, share) -> {
                if (owner.shares().containsKey(account) || nights.merchants().has(account)) {
                    report.add(Outcome.DONE,
                        nights.channel().name() + ": "
                            + release(item.id(), text(nights.channel(), share.withheld()), item.atRisk() > 0, account));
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
