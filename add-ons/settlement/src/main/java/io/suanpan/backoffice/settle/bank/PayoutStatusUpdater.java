package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Decision;
import io.suanpan.backoffice.settle.stored.Effect;
import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutBook;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutReader;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.PayoutState;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.client.spool.Spool;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Updates payouts from one source: a status report of the bank, one day's bank statements, or an operator's decision. For one use, on one
 * thread.
 */
final class PayoutStatusUpdater implements Closeable {
    final Problems problems;

    private final Books books;
    private final PayoutBook book;
    private final SettlementPlan plan;
    private final Path source;
    private final Path list;
    private final SettleProgress progress;
    private final Map<PayoutNumber, ReportedStatus> batch = new LinkedHashMap<>();
    private final Set<LocalDate> dates = new TreeSet<>();
    /** Dates with payouts that have left their usual way in this update. */
    private final Set<LocalDate> noted = new HashSet<>();
    private final Map<Effect, Long> effects = new EnumMap<>(Effect.class);
    private final TruncatedIds cut = new TruncatedIds();
    private boolean isResolving;
    private Runs runs;
    private AnswerFile answer;
    private long firstPlace;
    private boolean endsOnlyOpen;

    PayoutStatusUpdater(final Books books, final SettlementPlan plan, final Path source, final SettleProgress progress) {
        this.books = books;
        this.book = new PayoutBook(books, plan);
        this.plan = plan;
        this.source = source;
        this.progress = progress;
        list = plan.output().resolve(Outbox.PROBLEMS + "in-" + source.getFileName() + ".csv");
        problems = new Problems(list);
        runs = new Runs(books, plan.controlAccount());
    }

    void apply(final AnswerFile file) throws IOException {
        answer = file;
        apply(file.statuses(), file.count());
    }

    void apply(final StatementLines lines, final LocalDate proved) throws IOException {
        if (lines.day() != null && !hasStatements() && runs.last() != null) {
            runs = runs.with(plan, runs.all().get(0), RunAttribute.STATEMENTS, bookedByHand(proved).toEpochDay() + 1);
        }
        if (hasStatements() && runs.attribute(runs.last(), RunAttribute.STATEMENTS) < 0) { // the history can forget the older marks
            runs = runs.with(plan, runs.last(), RunAttribute.STATEMENTS, runs.firstStatement().toEpochDay());
        }
        endsOnlyOpen = lines.day() != null && hasStatements() && lines.day().isBefore(runs.firstStatement());
        final Spool statuses = lines.statuses();
        firstPlace = lines.firstPlace();
        apply(statuses, lines.count());
    }

    boolean hasStatements() {
        return runs.firstStatement() != null;
    }

    /** Reviews the watched runs: all, or those that the reported statuses have named. */
    void confirm(final LocalDate agreed, final boolean all) throws IOException {
        runs = new Runs(books, plan.controlAccount());
        for (final Run run : runs.all()) {
            if (runs.isWatched(run, RunAttribute.CLOSED) && (all || dates.contains(run.bookDate()))) {
                dates.add(run.bookDate());
                effects.merge(Effect.GIVEN_BACK, new PayoutReview(books, plan, runs, run).confirm(agreed, problems), Long::sum);
            }
        }
        effects.remove(Effect.UNCONFIRMED);
    }

    void decide(final PayoutNumber number, final Decision decision) throws IOException {
        final Run run = runs.of(number.bookDate());
        final Transfer hold = books.records(List.of(number.holdId())).get(0);
        if (run == null || run.state() == Run.State.BEGUN || !isOfPlan(number, hold)) {
            throw new SettleException(number + " is neither a payout nor a bank file of this plan. Look for a typo, and check --plan");
        }
        final Path unsent = new Outbox(plan).bankFile(run);
        if (unsent != null && runs.isUnanswered(plan, run)) {
            throw new SettleException(unsent + " is still there, and the bank has not answered it. If it is sent later, the bank pays it "
                + "whatever you decide. Move it away first. If the bank has not got it, never send it, and decide the whole file");
        }
        dates.add(run.bookDate());
        if (number.isFile()) {
            book.walk(runs, run, payouts -> decide(payouts.stream().filter(payout -> followsFile(payout, decision)).toList(), decision));
            return;
        }
        final List<Payout> payout = new PayoutReader(books).complete(List.of(new Payout(number, hold)));
        if (decision == Decision.REJECTED && (payout.get(0).has(Evidence.DEBIT) || payout.get(0).state() == PayoutState.PAID)) {
            throw new SettleException(number + " cannot be rejected: the bank has paid it. If the money has come back, use --as returned");
        }
        decide(payout, decision);
    }

    AnswerReport finish() throws IOException {
        final List<LocalDate> paidOut = new ArrayList<>();
        for (final LocalDate date : dates) {
            final Run run = runs.of(date);
            if (run.state() == Run.State.SETTLED && runs.answers(run).open() == 0) {
                runs = runs.paidOut(plan, run);
                paidOut.add(date);
            }
        }
        problems.finish();
        if (problems.count() == 0) {
            Files.deleteIfExists(list);
        }
        return new AnswerReport(source, effects, problems, list, paidOut);
    }

    @Override
    public void close() throws IOException {
        problems.close();
    }

    private boolean isOfPlan(final PayoutNumber number, final Transfer hold) {
        return number.isFile() ? number.account() == plan.controlAccount()
            : isPayout(hold) && PayoutRecord.of(hold).controlAccount() == plan.controlAccount();
    }

    /** Last day whose returns an operator may have booked. Release 0.3, whose holds name no payee, has left all of them to operators. */
    private LocalDate bookedByHand(final LocalDate proved) {
        final boolean[] isOld = new boolean[1];
        runs.all().stream().filter(run -> run.payouts() > 0).reduce((earlier, later) -> later)
            .ifPresent(run -> runs.payouts(run, hold -> isOld[0] |= !PayoutRecord.of(hold).hasPayee()));
        return isOld[0] && runs.last().bookDate().isAfter(proved) ? runs.last().bookDate() : proved;
    }

    /** A decision on a file leaves out the payouts that have ended, and those whose own evidence says otherwise. */
    private static boolean followsFile(final Payout payout, final Decision decision) {
        final boolean waits = payout.state() == PayoutState.UNCLEAR
            || (payout.money == Payout.Money.HELD && !payout.has(Evidence.ODD_LINE));
        return waits && (decision == Decision.PAID ? payout.reach() != Payout.Reach.EXCEPTION
            : !payout.has(Evidence.PAID) && !payout.has(Evidence.DEBIT));
    }

    private void decide(final List<Payout> payouts, final Decision decision) throws IOException {
        payouts.forEach(payout -> book.decide(payout, decision));
        write(payouts, payout -> null);
    }

    private void apply(final Spool statuses, final long count) throws IOException {
        for (long i = 0; i < count; i++) {
            final ReportedStatus reported = ReportedStatus.read(statuses);
            if (runs.of(reported.number().bookDate()) != null) {
                dates.add(reported.number().bookDate());
            }
            if (reported.number().isFile() || batch.size() == Books.BATCH || batch.containsKey(reported.number())) {
                flush();
                progress.onProgress(i, count);
            }
            if (reported.number().isFile()) {
                onFile(reported);
            } else {
                batch.put(reported.number(), reported);
            }
            if (cut.count() >= TruncatedIds.BATCH) {
                applyTruncatedLines();
            }
        }
        applyTruncatedLines();
    }

    /** A line is that of the only payout which continues its number and has its amount. If there are several, they wait for an operator. */
    private void applyTruncatedLines() throws IOException {
        flush();
        isResolving = true;
        for (final TruncatedIds.Line line : cut.resolve(runs)) {
            final ReportedStatus reported = line.reported();
            if (line.candidates().size() == 1) {
                applyAgain(reported.as(line.candidates().get(0), reported.status()));
            } else if (line.candidates().isEmpty()) {
                applyAgain(reported);
            } else {
                markUnclear(line);
            }
        }
        flush();
        isResolving = false;
    }

    private void applyAgain(final ReportedStatus reported) throws IOException {
        if (batch.size() == Books.BATCH || batch.containsKey(reported.number())) {
            flush();
        }
        batch.put(reported.number(), reported);
    }

    private void markUnclear(final TruncatedIds.Line line) throws IOException {
        flush();
        final Iterator<Transfer> holds = books.records(line.candidates().stream().map(PayoutNumber::holdId).toList()).iterator();
        final List<Payout> payouts = new PayoutReader(books)
            .complete(line.candidates().stream().map(number -> new Payout(number, holds.next())).toList());
        final List<Payout> held = payouts.stream().filter(payout -> payout.hold.isOpen()).toList();
        held.forEach(payout -> payout.apply(Evidence.DOUBTFUL));
        write(held, payout -> null);
    }

    private void onFile(final ReportedStatus reported) throws IOException {
        final Run run = runs.of(reported.number().bookDate());
        if (reported.number().account() != plan.controlAccount() && reported.status().isOfStatement() && run != null
            && run.state() != Run.State.BEGUN) {
            onBatch(run, reported); // the bank has cut its number
        } else if (reported.number().account() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run == null || run.state() == Run.State.BEGUN) {
            problem(reported, "no such bank file was written");
        } else if (reported.status().isOfStatement()) {
            onBatch(run, reported);
        } else if (reported.status() == Evidence.UNMATCHED_PAYEE) {
            onUnmatchedPayee(reported, run.state() == Run.State.SETTLED);
        } else {
            final String fault = fault(run, reported);
            if (fault != null) {
                problem(reported, fault);
            } else if (reported.status().isFinal()) {
                applyToAll(run, reported, payout -> true, payout -> applyTo(payout, reported));
            }
            if (reported.status() == Evidence.ACCEPTED || (reported.status() == Evidence.PAID && fault != null)) {
                accept(run, reported);
            }
        }
    }

    /** Reason why the status of a file does not count for its payouts; null = it does. */
    private String fault(final Run run, final ReportedStatus reported) {
        if ((reported.count() >= 0 && reported.count() != run.payouts()) || (reported.amount() != -1 && reported.amount() != run.total())) {
            return "the bank has another count or sum than the file, which has " + run.payouts() + " payouts of " + plan.money(run.total());
        }
        if (reported.status() != Evidence.PAID && reported.status() != Evidence.REJECTED) {
            return null;
        }
        if (problems.count() > 0) {
            return "the status of the whole file is not booked, because of the problems above";
        }
        final long holds = runs.answers(run).all();
        return holds == run.payouts() ? null : "the status of the whole file is not booked: the ledger has " + holds
            + " holds of that run, and the file only " + run.payouts() + ". Answer its payouts one by one, in CSV";
    }

    /**
     * One mark stands for all payouts. Only those that were rejected get a note. The mark also says that this news has counted, so a
     * repeat of the answer cannot overrule a later decision.
     */
    private void accept(final Run run, final ReportedStatus reported) throws IOException {
        if (runs.attribute(run, RunAttribute.ACCEPTED) < 0) {
            contradictRejections(run, reported);
            runs = runs.with(plan, run, RunAttribute.ACCEPTED, 0);
            contradictRejections(run, reported); // another process can have noted one without seeing the mark
        }
    }

    private void contradictRejections(final Run run, final ReportedStatus reported) throws IOException {
        if (!isPlain(run)) {
            applyToAll(run, reported,
                payout -> payout.has(Evidence.REJECTED) && payout.reach() != Payout.Reach.EXCEPTION && !payout.has(Evidence.ACCEPTED),
                payout -> payout.apply(Evidence.ACCEPTED));
        }
    }

    /** A debit of a whole file must have the sum of all its payouts, or of those that the bank has not rejected. */
    private void onBatch(final Run run, final ReportedStatus reported) throws IOException {
        final List<Predicate<Payout>> readings = List.of(payout -> true, payout -> payout.reach() != Payout.Reach.EXCEPTION,
            payout -> !payout.has(Evidence.REJECTED) || payout.state().takesMoney() || payout.has(Evidence.DEBIT));
        final long[] sums = new long[readings.size()];
        book.walk(runs, run, payouts -> Arrays.setAll(sums,
            i -> sums[i] + payouts.stream().filter(readings.get(i)).mapToLong(payout -> payout.hold.amount()).sum()));
        for (int i = 0; i < sums.length; i++) {
            if (reported.status() == Evidence.DEBIT && sums[i] == reported.amount()) {
                applyToAll(run, reported, readings.get(i).and(payout -> !endsOnlyOpen || payout.hold.isOpen()),
                    payout -> payout.applyDebit(payout.hold.amount(), firstPlace + reported.count()));
                return;
            }
        }
        if (reported.number().account() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (runs.answers(run).open() > 0) {
            problem(reported,
                "the statement has " + plan.money(reported.amount()) + " for the whole file, which does not match the sum of its payouts");
            applyToAll(run, reported, payout -> payout.hold.isOpen(), payout -> payout.apply(Evidence.DOUBTFUL));
        }
    }

    private void applyToAll(final Run run, final ReportedStatus reported, final Predicate<Payout> which, final Consumer<Payout> news)
        throws IOException {
        book.walk(runs, run, all -> {
            final List<Payout> payouts = capturePlain(all.stream().filter(which).toList(), payout -> reported);
            payouts.forEach(news);
            write(payouts, payout -> reported);
        });
    }

    private void flush() throws IOException {
        final Iterator<Transfer> holds = books.records(batch.keySet().stream().map(PayoutNumber::holdId).toList()).iterator();
        final List<Payout> named = new ArrayList<>();
        for (final ReportedStatus reported : batch.values()) {
            final Transfer hold = holds.next();
            if (counts(reported, hold)) {
                named.add(new Payout(reported.number(), hold));
            }
        }
        final Function<Payout, ReportedStatus> statuses = payout -> batch.get(payout.number);
        final List<Payout> payouts = new PayoutReader(books).complete(capturePlain(named, statuses));
        payouts.removeIf(payout -> endsOnlyOpen && !payout.hold.isOpen() && !payout.has(Evidence.DEBIT));
        payouts.forEach(payout -> applyTo(payout, statuses.apply(payout)));
        write(payouts, statuses);
        batch.clear();
    }

    private boolean counts(final ReportedStatus reported, final Transfer hold) throws IOException {
        final Run run = runs.of(reported.number().bookDate());

        final boolean mayBeCut = !isPayout(hold)
            || (reported.number().toString().length() == PayoutNumber.KEPT && !TruncatedIds.fits(reported, hold));
        if (mayBeCut && reported.status().isOfStatement() && !isResolving && run != null && run.state() != Run.State.BEGUN) {
            cut.add(reported);
        } else if (!isPayout(hold) && reported.status().isOfStatement()) { // an order number can look alike, or a restore has lost the run
            count(runs.last() == null || !reported.number().bookDate().isBefore(runs.last().bookDate()) ? Effect.PENDING
                : Effect.OF_OTHER_PLANS);
        } else if (!isPayout(hold)) {
            problem(reported, "the ledger has no such payout");
        } else if (!isOfPlan(reported.number(), hold)) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run == null || run.state() == Run.State.BEGUN) {
            problem(reported, "its settlement is not finished, so no bank file has it");
        } else if (reported.status() == Evidence.UNMATCHED_PAYEE) {
            onUnmatchedPayee(reported, hold.isOpen());
        } else if (reported.status() == Evidence.PENDING && fits(reported, hold)) {
            count(Effect.PENDING);
        } else {
            return true;
        }
        return false;
    }

    private void onUnmatchedPayee(final ReportedStatus reported, final boolean isOpen) throws IOException {
        if (isOpen) {
            problem(reported, "the bank's payee check has not matched a name with its bank account. Check both before you authorise the "
                + "file at the bank, and then remove this answer");
        } else {
            count(Effect.REPEATED);
        }
    }

    private static boolean isPayout(final Transfer hold) {
        return hold.result() == Reason.OK && hold.kind().equals("hold") && hold.amount() > 0;
    }

    private static boolean fits(final ReportedStatus reported, final Transfer hold) {
        return reported.number().isFile() || reported.amount() == -1 || reported.amount() == hold.amount();
    }

    /** Returns true if no payout of a run has left its usual way. */
    private boolean isPlain(final Run run) {
        return runs.attribute(run, RunAttribute.WATCHED) < 0 && !noted.contains(run.bookDate());
    }

    /** The usual answer needs no note: the capture says it all. Returns the other payouts. */
    private List<Payout> capturePlain(final List<Payout> payouts, final Function<Payout, ReportedStatus> statuses) {
        final List<Payout> plain = new ArrayList<>();
        final List<Payout> others = new ArrayList<>();
        for (final Payout payout : payouts) {
            final ReportedStatus reported = statuses.apply(payout);
            (reported.status() == Evidence.PAID && payout.money == Payout.Money.HELD && fits(reported, payout.hold)
                && isPlain(runs.of(payout.number.bookDate())) ? plain : others).add(payout);
        }
        final Iterator<Outcome> outcomes = books
            .send(plain.stream().map(payout -> Command.capture(payout.number.holdId()).id(payout.id(SettlementStep.CAPTURE, 0))).toList())
            .iterator();
        for (final Payout payout : plain) {
            if (outcomes.next().reason() == Reason.OK) {
                count(Effect.PAID);
            } else {
                others.add(payout);
            }
        }
        return others;
    }

    private void applyTo(final Payout payout, final ReportedStatus reported) {
        final Run run = runs.of(payout.number.bookDate());
        if (reported.status() == Evidence.DEBIT) {
            payout.applyDebit(reported.amount(), firstPlace + reported.count());
        } else if (reported.status() == Evidence.CREDIT) {
            payout.applyCredit(reported.amount(), firstPlace + reported.count());
        } else if (!fits(reported, payout.hold)) {
            payout.apply(Evidence.DOUBTFUL);
            if (reported.status() == Evidence.RETURNED) {
                payout.apply(Evidence.ODD_RETURN);
            }
        } else if (reported.status() == Evidence.REJECTED && payout.hold.isOpen() && payout.hold.timestampNs() > run.settledNs()) {
            payout.decide(Decision.REJECTED); // no bank file has this hold
        } else if (reported.status() == Evidence.REJECTED) {
            payout.applyRejection(answer.reach(run), runs.attribute(run, RunAttribute.ACCEPTED) >= 0);
        } else if (reported.status() == Evidence.PAID && reported.number().isFile()) {
            payout.applyFileStatus(Evidence.PAID);
        } else {
            payout.apply(reported.status());
        }
        if (reported.isBadAccount() && !reported.number().isFile()) {
            payout.applyBadAccount();
        }
    }

    /** Null as status = an operator has decided. */
    private void write(final List<Payout> payouts, final Function<Payout, ReportedStatus> statuses) throws IOException {
        final Iterator<Effect> done = book.write(runs, payouts).iterator();
        for (final Payout payout : payouts) {
            final ReportedStatus reported = statuses.apply(payout);
            final Effect effect = done.next();
            final String problem = reported == null ? payout.problem() : problem(payout, reported);
            if (!payout.state().isPlain()) {
                noted.add(payout.number.bookDate());
            }
            if (problem == null || effect == Effect.PAID || effect == Effect.GIVEN_BACK) {
                count(effect);
            }
            if (problem != null) {
                problems.add((reported == null ? "" : "line " + reported.line() + ", ") + payout.number, problem);
            }
        }
    }

    private String problem(final Payout payout, final ReportedStatus reported) {
        if (reported.status() != Evidence.CREDIT && !fits(reported, payout.hold) && (payout.isChanged() || payout.problem() != null)) {
            return "the bank has " + (reported.amount() == ReportedStatus.FOREIGN ? "another currency" : plan.money(reported.amount()))
                + ", but the payout is " + plan.money(payout.hold.amount()) + (payout.problem() == null ? "" : "; " + payout.problem());
        }
        if (payout.problem() == null && payout.isChanged() && payout.isContradicted() && payout.state().isPlain()
            && reported.status() != Evidence.ACCEPTED) {
            return "is paid, although the bank has also rejected it. The merchant's account does not keep the money";
        }
        return payout.problem();
    }

    private void count(final Effect effect) {
        effects.merge(effect, 1L, Long::sum);
    }

    private void problem(final ReportedStatus reported, final String text) throws IOException {
        problems.add("line " + reported.line() + ", " + reported.number(), text);
    }
}
