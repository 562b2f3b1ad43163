package io.suanpan.backoffice.night;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/**
 * All channels of a plan in one run: it compares their bills, reviews their breaks, and reports both to the {@link Confirmations}. A step
 * that fails is in the report, and delays only the money of its channel. For one use, on one thread.
 */
final class Channels {
    private static final int MOST_TASKS = 10;

    final List<ChannelReconciliation> all = new ArrayList<>();
    /** Those of the accounts whose channels are all reviewed. */
    final List<ChannelReview> reviews = new ArrayList<>();

    private final Books books;
    private final NightPlan plan;
    private final NightDirectory directory;
    private final NightReport report;
    private final Map<Integer, Confirmations> confirmations = new LinkedHashMap<>();
    /** Channels can share an account. */
    private final Map<Long, List<ChannelReconciliation>> byAccount = new LinkedHashMap<>();
    private final Set<ChannelReconciliation> failed = new HashSet<>();
    /** Items whose earlier claims end, by account. */
    private final Map<Long, Set<UUID>> ended = new HashMap<>();

    /** Opens the results. */
    Channels(final Books books, final NightPlan plan, final NightDirectory directory, final NightReport report) {
        if (FileLookup.exists(directory.file(report.today().toString()))) {
            throw new BadInputException(plan.directory() + ": has results of " + report.today() + ", which the node has not closed. "
                + "Specify the right node. After a restore, see docs/operate/end-of-day.md");
        }
        this.books = books;
        this.plan = plan;
        this.directory = directory;
        this.report = report;
        final Map<Integer, Merchants> merchants = new HashMap<>();
        for (final Channel channel : plan.channels()) {
            all.add(new ChannelReconciliation(channel, books, directory, report,
                merchants.computeIfAbsent(channel.money().ledger(), ledger -> new Merchants(books, plan.plans(ledger)))));
            byAccount.computeIfAbsent(channel.account(), _ -> new ArrayList<>()).add(all.getLast());
        }
    }

    Confirmations confirmations(final int ledger) {
        return confirmations.computeIfAbsent(ledger, _ -> new Confirmations(books, ledger, plan.plans(ledger), report.today()));
    }

    /** Compares the bills up to a date. */
    void reconcile(final LocalDate last, final DayPostings days, final ReconcileProgress progress) throws IOException {
        new FormerDecisions(books, directory, report).carryOver(all);
        for (final ChannelReconciliation each : all) {
            final Channel channel = each.channel();
            if (!report.attempt(channel.name(), NightStep.RECONCILED, () -> Collections.min(List.of(each.next(), report.newest())),
                () -> each.reconcile(last, unconfirmed(channel), skipsBills(channel),
                    byAccount.get(channel.account()).stream().map(ChannelReconciliation::channel).toList(), days, progress))) {
                failed.add(each);
            }
            for (final LocalDate date : report.dates().stream().filter(date -> !date.isBefore(channel.firstDate())).toList()) {
                final boolean isDone = date.isBefore(each.next());
                report.note(date, NightStep.RECONCILED, isDone ? State.DONE : State.WAITING, isDone ? 0 : 1);
                report.note(date, NightStep.DIFFERENCES, State.DONE, 0);
                report.note(date, NightStep.CARRIED, State.DONE, 0);
            }
        }
    }

    /**
     * Finds the breaks. Results that are behind the ledger's would undo what a later run has found, so their channels are left out.
     *
     * @param mayBook false = it takes the results as they are, and changes nothing
     */
    void review(final boolean mayBook) {
        reviews.clear();
        ended.clear();
        byAccount.forEach((account, siblings) -> {
            final Channel first = siblings.getFirst().channel();
            report.attempt(first.name(), NightStep.DIFFERENCES, report::newest, () -> {
                if (siblings.stream()
                    .anyMatch(each -> (mayBook && !each.isChecked()) || each.next().isBefore(unconfirmed(each.channel())))) {
                    return;
                }
                final List<ChannelReview> own = new ArrayList<>();
                for (final ChannelReconciliation each : siblings) {
                    own.add(new ChannelReview(books, each, report).run(mayBook));
                }
                ended.put(account,
                    new AbsentItems(books, own).review(confirmations(first.money().ledger()).claims(account), report.today()));
                reviews.addAll(own);
            });
        });
        if (reviews.size() < all.size()) {
            report.unknown(NightStep.DIFFERENCES, NightStep.CARRIED);
        }
    }

    /**
     * Tells the ledger which dates are reconciled, which are no longer, and what the breaks withhold.
     *
     * @param halted accounts of the channels that must confirm no further date
     */
    void publish(final LongPredicate halted) {
        byAccount.forEach((account, siblings) -> {
            final Channel channel = siblings.getFirst().channel();
            final List<ChannelReview> own = reviews.stream().filter(each -> siblings.contains(each.reconciliation)).toList();
            final LocalDate first = siblings.stream().map(each -> each.channel().firstDate()).min(LocalDate::compareTo).orElseThrow();
            final LocalDate next = halted.test(account) ? first
                : own.stream().map(ChannelReview::next).min(LocalDate::compareTo).orElse(first);
            final List<Claim> claims = own.stream().flatMap(each -> each.findings.stream()).flatMap(each -> each.claims().stream())
                .toList();
            // A bill that is read and not reviewed can deny any date. One that is only gone denies none.
            final boolean isUnreviewed = own.isEmpty()
                && siblings.stream().anyMatch(each -> failed.contains(each) || each.next().isAfter(each.channel().firstDate()));
            final LocalDate doubted = isUnreviewed ? first
                : own.stream().flatMap(each -> each.findings.stream()).filter(Break::stops).map(Break::since)
                    .min(LocalDate::compareTo).orElse(LocalDate.MAX);
            report.attempt(channel.name(), NightStep.RECONCILED, report::newest, () -> {
                final Confirmations evidence = confirmations(channel.money().ledger());
                evidence.retract(account, doubted);
                evidence.report(account, first, next, claims, claim -> ended.getOrDefault(account, Set.of()).contains(claim.item()));
            });
        });
    }

    /**
     * Withholds what a decision is about to give to merchants. The end of one break can raise what another withholds, so only a later
     * review may release it.
     */
    void withholdGains(final ChannelReview review, final Break found, final DayPostings days) throws IOException {
        final long account = review.reconciliation.channel().account();
        final List<Claim> claims = new ArrayList<>(found.claims());
        found.dues().entrySet().stream().filter(due -> due.getValue() < 0).forEach(due -> claims.add(new Claim(due.getKey(),
            -due.getValue(), Claim.Cause.REFUND, found.since(), Claim.NONE, account, found.item(), 0, found.since())));
        if (claims.size() > found.claims().size()) {
            final LocalDate first = review.reconciliation.channel().firstDate();
            publish(_ -> true);
            confirmations(found.ledger()).report(account, first, first, claims, _ -> false);
            Files.deleteIfExists(directory.confirmed(found.ledger())); // this visits only the accounts with claims
            final Map<Long, String> problems = confirmations(found.ledger()).confirm(_ -> {}, days);
            problems.keySet().retainAll(found.dues().keySet());
            if (!problems.isEmpty()) {
                throw new SettleException("nothing is booked, because of " + Confirmations.task(problems));
            }
        }
    }

    /** All that an operator can decide, oldest first. */
    List<Break> findings() {
        return reviews.stream().flatMap(each -> each.findings.stream()).sorted(Comparator.comparing(Break::since)).toList();
    }

    /** Breaks for which money waits, and whose channel no end-of-day run has had since the last closed date. Nothing would end them. */
    List<Break> abandoned() {
        final List<Break> found = new ArrayList<>();
        for (final int ledger : plan.ledgers()) {
            final Sources sources = confirmations(ledger).sources();
            final Set<Long> served = new HashSet<>(byAccount.keySet());
            sources.channels().filter(range -> !range.reported().isBefore(report.newest())).forEach(range -> served.add(range.source()));
            sources.claims().stream()
                .filter(claim -> claim.amount() != 0 && !claim.cause().isOfSource() && !served.contains(claim.source()))
                .collect(Collectors.groupingBy(Claim::item, LinkedHashMap::new, Collectors.toList()))
                .forEach((item, claims) -> found.add(new Break(item, "account " + claims.getFirst().source(), Break.State.KEPT,
                    claims.getFirst().changed(),
                    "break of a channel that the plan lacks. Put the channel back until its breaks are decided",
                    ledger, -claims.stream().mapToLong(Claim::amount).sum(), Map.of(), false, item, null, 0, claims, false)));
        }
        return found;
    }

    /** Writes the lists, and gives an operator the tasks. A question that each bill raises again is one task. */
    void list() throws IOException {
        for (final ChannelReview review : reviews) {
            review.writeLists(directory);
            summarise(review);
        }
        final Set<List<?>> asked = new HashSet<>();
        final List<Break> tasks = findings().stream().filter(Break::needsPerson).filter(each -> asked.add(question(each)))
            .sorted(Comparator.comparing(each -> !each.stops())).toList();
        final String command = report.command("breaks");
        for (final Break each : tasks.subList(0, Math.min(tasks.size(), MOST_TASKS))) {
            final String rule = !isSummed(each) ? ""
                : ". To book them from each bill, set channels." + each.channel() + ".book." + each.rows().kind().text() + 's';
            report.task(each.text() + rule,
                command + " --decide " + each.id() + " --as " + (each.state() == Break.State.EXCEPTION ? "us" : "CHOICE"));
        }
        if (tasks.size() > MOST_TASKS) {
            report.task("and " + (tasks.size() - MOST_TASKS) + " more", command);
        }
        abandoned().stream().limit(MOST_TASKS).forEach(each -> {
            report.stop(NightStep.DIFFERENCES, report.newest());
            report.task(each.text(), command);
        });
    }

    private void summarise(final ChannelReview review) {
        final Channel channel = review.reconciliation.channel();
        long carried = 0;
        long withheld = 0;
        for (final Break each : review.findings) {
            final boolean isCarried = each.state() == Break.State.CARRIED;
            final LocalDate date = Collections.max(List.of(each.since(), plan.firstDate()));
            report.note(date, isCarried ? NightStep.CARRIED : NightStep.DIFFERENCES, State.WAITING, 1);
            if (each.needsPerson()) {
                report.stop(NightStep.DIFFERENCES, date);
            }
            carried += isCarried ? 1 : 0;
            withheld += each.withheld();
        }
        if (!review.findings.isEmpty()) {
            report.add(NightReport.Outcome.DONE, String.format(Locale.ROOT, "%s: open breaks: %,d, carried over: %,d%s, withheld: %s",
                channel.name(), review.findings.size() - carried, carried, review.isWhole() ? "" : " and more in our favour",
                channel.money().text(withheld)));
        }
        if (review.next().isBefore(review.reconciliation.next())) {
            report.add(NightReport.Outcome.STOPPED,
                channel.name() + ": confirms no money of " + review.next() + " and later, until you decide the breaks that stop it");
        }
    }

    /** First date of a channel that the ledger does not know as reconciled. */
    private LocalDate unconfirmed(final Channel channel) {
        return Objects.requireNonNullElse(confirmations(channel.money().ledger()).next(channel.account()), channel.firstDate());
    }

    private boolean skipsBills(final Channel channel) {
        return confirmations(channel.money().ledger()).sources().channels()
            .anyMatch(range -> range.source() == channel.account() && range.first().isBefore(channel.firstDate()));
    }

    private static List<?> question(final Break finding) {
        if (isSummed(finding)) {
            return List.of(finding.channel(), finding.rows().kind());
        }
        return finding.state() == Break.State.EXCEPTION ? List.of(finding.channel(), finding.subject()) : List.of(finding.id());
    }

    private static boolean isSummed(final Break finding) {
        return finding.rows() != null && finding.rows().kind().isSummed();
    }
}
