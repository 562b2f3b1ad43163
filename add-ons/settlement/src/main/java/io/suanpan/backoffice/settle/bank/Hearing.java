package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.Plan;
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
import io.suanpan.backoffice.settle.stored.Remark;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.Step;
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

/** Brings the verdicts of one answer, one day's statements or one decision to their payouts. For one use, on one thread. */
final class Hearing implements Closeable {
    final Problems problems;

    private final Books books;
    private final PayoutBook book;
    private final Plan plan;
    private final Path source;
    private final Path list;
    private final SettleProgress progress;
    private final Map<PayoutNumber, Verdict> portion = new LinkedHashMap<>();
    private final Set<LocalDate> dates = new TreeSet<>();
    /** Dates with payouts that have left their usual way in this hearing. */
    private final Set<LocalDate> noted = new HashSet<>();
    private final long[] effects = new long[Effect.values().length];
    private final CutNumbers cut = new CutNumbers();
    private boolean isResolving;
    private Runs runs;
    private AnswerFile answer;
    private long firstPlace;
    private boolean endsOnlyOpen;

    Hearing(final Books books, final Plan plan, final Path source, final SettleProgress progress) {
        this.books = books;
        this.book = new PayoutBook(books, plan);
        this.plan = plan;
        this.source = source;
        this.progress = progress;
        list = plan.output().resolve(Outbox.PROBLEMS + "in-" + source.getFileName() + ".csv");
        problems = new Problems(list);
    }

    void hear(final AnswerFile file) throws IOException {
        readRuns();
        answer = file;
        hear(file.verdicts(), file.count());
    }

    void hear(final StatementLines lines, final LocalDate proved) throws IOException {
        readRuns();
        if (lines.day() != null && !hasStatements() && runs.last() != null) {
            runs = runs.with(plan, runs.all().get(0), Remark.STATEMENTS, bookedByHand(proved).toEpochDay() + 1);
        }
        if (hasStatements() && runs.remarked(runs.last(), Remark.STATEMENTS) < 0) { // the history can forget the older marks
            runs = runs.with(plan, runs.last(), Remark.STATEMENTS, runs.firstStatement().toEpochDay());
        }
        endsOnlyOpen = lines.day() != null && hasStatements() && lines.day().isBefore(runs.firstStatement());
        final Spool verdicts = lines.verdicts();
        firstPlace = lines.firstPlace();
        hear(verdicts, lines.count());
    }

    boolean hasStatements() {
        return runs.firstStatement() != null;
    }

    /** Reviews the watched runs: all, or those that the verdicts have named. */
    void confirm(final LocalDate agreed, final boolean all) throws IOException {
        readRuns();
        for (final Run run : runs.all()) {
            if (runs.isWatched(run, Remark.CLOSED) && (all || dates.contains(run.bookDate()))) {
                dates.add(run.bookDate());
                effects[Effect.GIVEN_BACK.ordinal()] += new PayoutReview(books, plan, runs, run).confirm(agreed, problems);
            }
        }
        effects[Effect.UNCONFIRMED.ordinal()] = 0;
    }

    void decide(final PayoutNumber number, final Decision decision) throws IOException {
        readRuns();
        final Run run = runs.of(number.bookDate());
        final Transfer hold = books.records(List.of(number.holdId())).get(0);
        if (run == null || run.state() == Run.State.BEGUN || !isOfPlan(number, hold)) {
            throw new SettleException(number + " is neither a payout nor a bank file of this plan. Look for a typo, and check --plan");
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

    private void readRuns() {
        runs = new Runs(books, plan.controlAccount());
    }

    private boolean isOfPlan(final PayoutNumber number, final Transfer hold) {
        return number.isFile() ? number.account() == plan.controlAccount()
            : isPayout(hold) && PayoutRecord.of(hold).controlAccount() == plan.controlAccount();
    }

    /** Last day whose returns a person may have booked. Release 0.3, whose holds name no payee, has left all of them to persons. */
    private LocalDate bookedByHand(final LocalDate proved) {
        final boolean[] isOld = new boolean[1];
        runs.all().stream().filter(run -> run.payouts() > 0).reduce((earlier, later) -> later)
            .ifPresent(run -> runs.payouts(run, hold -> isOld[0] |= !PayoutRecord.of(hold).hasPayee()));
        return isOld[0] && runs.last().bookDate().isAfter(proved) ? runs.last().bookDate() : proved;
    }

    /** A decision on a file leaves out the payouts that have ended, and those whose own evidence says otherwise. */
    private static boolean followsFile(final Payout payout, final Decision decision) {
        if (decision.isOfTransfers()) {
            return payout.choices().contains(decision);
        }
        final boolean waits = payout.state() == PayoutState.UNCLEAR
            || (payout.money == Payout.Money.HELD && !payout.has(Evidence.ODD_LINE));
        return waits && (decision == Decision.PAID ? payout.reach() != Payout.Reach.EXCEPTION
            : !payout.has(Evidence.PAID) && !payout.has(Evidence.DEBIT));
    }

    private void decide(final List<Payout> payouts, final Decision decision) throws IOException {
        payouts.forEach(decision.isOfTransfers() ? payout -> book.decideTransfers(payout, decision) : payout -> payout.decide(decision));
        write(payouts, payout -> null);
    }

    private void hear(final Spool verdicts, final long count) throws IOException {
        for (long i = 0; i < count; i++) {
            final Verdict verdict = Verdict.read(verdicts);
            if (runs.of(verdict.number().bookDate()) != null) {
                dates.add(verdict.number().bookDate());
            }
            if (verdict.number().isFile() || portion.size() == Books.PORTION || portion.containsKey(verdict.number())) {
                flush();
                progress.onProgress(i, count);
            }
            if (verdict.number().isFile()) {
                onFile(verdict);
            } else {
                portion.put(verdict.number(), verdict);
            }
            if (cut.count() >= CutNumbers.PORTION) {
                hearCutLines();
            }
        }
        hearCutLines();
    }

    /** A line is that of the only payout which continues its number and has its amount. If there are several, they wait for a person. */
    private void hearCutLines() throws IOException {
        flush();
        isResolving = true;
        for (final CutNumbers.Line line : cut.resolve(runs)) {
            final Verdict verdict = line.verdict();
            if (line.candidates().size() == 1) {
                hearAgain(verdict.as(line.candidates().get(0), verdict.status()));
            } else if (line.candidates().isEmpty()) {
                hearAgain(verdict);
            } else {
                doubt(line);
            }
        }
        flush();
        isResolving = false;
    }

    private void hearAgain(final Verdict verdict) throws IOException {
        if (portion.size() == Books.PORTION || portion.containsKey(verdict.number())) {
            flush();
        }
        portion.put(verdict.number(), verdict);
    }

    private void doubt(final CutNumbers.Line line) throws IOException {
        flush();
        final Iterator<Transfer> holds = books.records(line.candidates().stream().map(PayoutNumber::holdId).toList()).iterator();
        final List<Payout> payouts = new PayoutReader(books)
            .complete(line.candidates().stream().map(number -> new Payout(number, holds.next())).toList());
        final List<Payout> held = payouts.stream().filter(payout -> payout.hold.isOpen()).toList();
        held.forEach(payout -> payout.hear(Evidence.DOUBTFUL));
        write(held, payout -> null);
    }

    private void onFile(final Verdict verdict) throws IOException {
        final Run run = runs.of(verdict.number().bookDate());
        if (verdict.number().account() != plan.controlAccount() && verdict.status().isOfStatement() && run != null
            && run.state() != Run.State.BEGUN) {
            onBatch(run, verdict); // the bank has cut its number
        } else if (verdict.number().account() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run == null || run.state() == Run.State.BEGUN) {
            problem(verdict, "no such bank file was written");
        } else if (verdict.status().isOfStatement()) {
            onBatch(run, verdict);
        } else {
            final String fault = fault(run, verdict);
            if (fault != null) {
                problem(verdict, fault);
            } else if (verdict.status().isFinal()) {
                tellAll(run, verdict, payout -> true, payout -> tell(payout, verdict));
            }
            if (verdict.status() == Evidence.ACCEPTED || (verdict.status() == Evidence.PAID && fault != null)) {
                accept(run, verdict);
            }
        }
    }

    /** Reason why the status of a file does not count for its payouts; null = it does. */
    private String fault(final Run run, final Verdict verdict) {
        if ((verdict.count() >= 0 && verdict.count() != run.payouts()) || (verdict.amount() != -1 && verdict.amount() != run.total())) {
            return "the bank has another count or sum than the file, which has " + run.payouts() + " payouts of " + plan.money(run.total());
        }
        if (verdict.status() != Evidence.PAID && verdict.status() != Evidence.REJECTED) {
            return null;
        }
        if (problems.count() > 0) {
            return "the status of the whole file is not booked, because of the problems above";
        }
        final long holds = runs.answers(run).all();
        return holds == run.payouts() ? null : "the status of the whole file is not booked: the ledger has " + holds
            + " holds of that run, and the file only " + run.payouts() + ". Answer its payouts one by one, in CSV";
    }

    /** One mark stands for all payouts. Only those that were rejected get a note. */
    private void accept(final Run run, final Verdict verdict) throws IOException {
        if (runs.remarked(run, Remark.ACCEPTED) < 0) {
            runs = runs.with(plan, run, Remark.ACCEPTED, 0);
        }
        if (!isPlain(run)) {
            tellAll(run, verdict, payout -> payout.has(Evidence.REJECTED) && payout.reach() != Payout.Reach.EXCEPTION
                && !payout.has(Evidence.ACCEPTED), payout -> payout.hear(Evidence.ACCEPTED));
        }
    }

    /** A debit of a whole file must have the sum of all its payouts, or of those that the bank has not rejected. */
    private void onBatch(final Run run, final Verdict verdict) throws IOException {
        final List<Predicate<Payout>> readings = List.of(payout -> true, payout -> payout.reach() != Payout.Reach.EXCEPTION,
            payout -> !payout.has(Evidence.REJECTED) || payout.state().takesMoney() || payout.has(Evidence.DEBIT));
        final long[] sums = new long[readings.size()];
        book.walk(runs, run, payouts -> Arrays.setAll(sums,
            i -> sums[i] + payouts.stream().filter(readings.get(i)).mapToLong(payout -> payout.hold.amount()).sum()));
        for (int i = 0; i < sums.length; i++) {
            if (verdict.status() == Evidence.DEBIT && sums[i] == verdict.amount()) {
                tellAll(run, verdict, readings.get(i).and(payout -> !endsOnlyOpen || payout.hold.isOpen()),
                    payout -> payout.hearDebit(payout.hold.amount(), firstPlace + verdict.count()));
                return;
            }
        }
        if (verdict.number().account() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (runs.answers(run).open() > 0) {
            problem(verdict,
                "the statement has " + plan.money(verdict.amount()) + " for the whole file, which does not match the sum of its payouts");
            tellAll(run, verdict, payout -> payout.hold.isOpen(), payout -> payout.hear(Evidence.DOUBTFUL));
        }
    }

    private void tellAll(final Run run, final Verdict verdict, final Predicate<Payout> which, final Consumer<Payout> news)
        throws IOException {
        book.walk(runs, run, all -> {
            final List<Payout> payouts = capturePlain(all.stream().filter(which).toList(), payout -> verdict);
            payouts.forEach(news);
            write(payouts, payout -> verdict);
        });
    }

    private void flush() throws IOException {
        final Iterator<Transfer> holds = books.records(portion.keySet().stream().map(PayoutNumber::holdId).toList()).iterator();
        final List<Payout> named = new ArrayList<>();
        for (final Verdict verdict : portion.values()) {
            final Transfer hold = holds.next();
            if (counts(verdict, hold)) {
                named.add(new Payout(verdict.number(), hold));
            }
        }
        final Function<Payout, Verdict> verdicts = payout -> portion.get(payout.number);
        final List<Payout> payouts = new PayoutReader(books).complete(capturePlain(named, verdicts));
        payouts.removeIf(payout -> endsOnlyOpen && !payout.hold.isOpen() && !payout.has(Evidence.DEBIT));
        payouts.forEach(payout -> tell(payout, verdicts.apply(payout)));
        write(payouts, verdicts);
        portion.clear();
    }

    private boolean counts(final Verdict verdict, final Transfer hold) throws IOException {
        final Run run = runs.of(verdict.number().bookDate());

        final boolean mayBeCut = !isPayout(hold)
            || (verdict.number().toString().length() == PayoutNumber.KEPT && !CutNumbers.fits(verdict, hold));
        if (mayBeCut && verdict.status().isOfStatement() && !isResolving && run != null && run.state() != Run.State.BEGUN) {
            cut.add(verdict);
        } else if (!isPayout(hold) && verdict.status().isOfStatement()) { // an order number can look alike, or a restore has lost the run
            count(runs.last() == null || !verdict.number().bookDate().isBefore(runs.last().bookDate()) ? Effect.PENDING
                : Effect.OF_OTHER_PLANS);
        } else if (!isPayout(hold)) {
            problem(verdict, "the ledger has no such payout");
        } else if (!isOfPlan(verdict.number(), hold)) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run == null || run.state() == Run.State.BEGUN) {
            problem(verdict, "its settlement is not finished, so no bank file has it");
        } else if (verdict.status() == Evidence.PENDING && fits(verdict, hold)) {
            count(Effect.PENDING);
        } else {
            return true;
        }
        return false;
    }

    private static boolean isPayout(final Transfer hold) {
        return hold.result() == Reason.OK && hold.kind().equals("hold") && hold.amount() > 0;
    }

    private static boolean fits(final Verdict verdict, final Transfer hold) {
        return verdict.number().isFile() || verdict.amount() == -1 || verdict.amount() == hold.amount();
    }

    /** Whether no payout of a run has left its usual way. */
    private boolean isPlain(final Run run) {
        return runs.remarked(run, Remark.WATCHED) < 0 && !noted.contains(run.bookDate());
    }

    /** The usual answer needs no note: the capture says it all. Returns the other payouts. */
    private List<Payout> capturePlain(final List<Payout> payouts, final Function<Payout, Verdict> verdicts) {
        final List<Payout> plain = new ArrayList<>();
        final List<Payout> others = new ArrayList<>();
        for (final Payout payout : payouts) {
            final Verdict verdict = verdicts.apply(payout);
            (verdict.status() == Evidence.PAID && payout.money == Payout.Money.HELD && fits(verdict, payout.hold)
                && isPlain(runs.of(payout.number.bookDate())) ? plain : others).add(payout);
        }
        final Iterator<Outcome> outcomes = books
            .send(plain.stream().map(payout -> Command.capture(payout.number.holdId()).id(payout.id(Step.CAPTURE, 0))).toList()).iterator();
        for (final Payout payout : plain) {
            if (outcomes.next().reason() == Reason.OK) {
                count(Effect.PAID);
            } else {
                others.add(payout);
            }
        }
        return others;
    }

    private void tell(final Payout payout, final Verdict verdict) {
        final Run run = runs.of(payout.number.bookDate());
        if (verdict.status() == Evidence.DEBIT) {
            payout.hearDebit(verdict.amount(), firstPlace + verdict.count());
        } else if (verdict.status() == Evidence.CREDIT) {
            payout.hearCredit(verdict.amount(), firstPlace + verdict.count());
        } else if (!fits(verdict, payout.hold)) {
            payout.hear(Evidence.DOUBTFUL);
            if (verdict.status() == Evidence.RETURNED) {
                payout.hear(Evidence.ODD_RETURN);
            }
        } else if (verdict.status() == Evidence.REJECTED && payout.hold.isOpen() && payout.hold.timestampNs() > run.settledNs()) {
            payout.decide(Decision.REJECTED); // no bank file has this hold
        } else if (verdict.status() == Evidence.REJECTED) {
            payout.hearRejection(answer.reach(run), runs.remarked(run, Remark.ACCEPTED) >= 0);
        } else if (verdict.status() == Evidence.PAID && verdict.number().isFile()) {
            payout.hearOfFile(Evidence.PAID);
        } else {
            payout.hear(verdict.status());
        }
    }

    /** Null as verdict = a person has decided. */
    private void write(final List<Payout> payouts, final Function<Payout, Verdict> verdicts) throws IOException {
        final Iterator<Effect> done = book.write(runs, payouts).iterator();
        for (final Payout payout : payouts) {
            final Verdict verdict = verdicts.apply(payout);
            final Effect effect = done.next();
            final String problem = verdict == null ? payout.problem() : problem(payout, verdict);
            if (!payout.state().isPlain()) {
                noted.add(payout.number.bookDate());
            }
            if (problem == null || effect == Effect.PAID || effect == Effect.GIVEN_BACK) {
                count(effect);
            }
            if (problem != null) {
                problems.add((verdict == null ? "" : "line " + verdict.line() + ", ") + payout.number, problem);
            } else {
                problems.ask(payout);
            }
        }
    }

    private String problem(final Payout payout, final Verdict verdict) {
        if (verdict.status() != Evidence.CREDIT && !fits(verdict, payout.hold) && (payout.isChanged() || payout.problem() != null)) {
            return "the bank has " + (verdict.amount() == Verdict.FOREIGN ? "another currency" : plan.money(verdict.amount()))
                + ", but the payout is " + plan.money(payout.hold.amount()) + (payout.problem() == null ? "" : "; " + payout.problem());
        }
        if (payout.problem() == null && payout.isChanged() && payout.isContradicted() && payout.state().isPlain()
            && verdict.status() != Evidence.ACCEPTED) {
            return "is paid, although the bank has also rejected it. The merchant's account does not keep the money";
        }
        return payout.problem();
    }

    private void count(final Effect effect) {
        effects[effect.ordinal()]++;
    }

    private void problem(final Verdict verdict, final String text) throws IOException {
        problems.add("line " + verdict.line() + ", " + verdict.number(), text);
    }
}
