package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.input.BadInputException;
import io.suanpan.backoffice.settle.Verdict.Status;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Books the bank's answers to payouts. A file can be applied any number of times, and files in any order. One thread. */
public final class BankAnswers {
    private static final int PORTION = 2_048;

    private final Books books;
    private final Plan plan;
    private final SettleProgress progress;
    private final Map<PayoutNumber, Verdict> portion = new LinkedHashMap<>();

    // Of the file that is being applied.
    private Runs runs;
    private Problems problems;
    private long[] effects;
    private boolean isOfFile;

    /** Creates the bookkeeper. The client stays open. */
    public BankAnswers(final SuanpanClient client, final Plan plan) {
        this(client, plan, SettleProgress.NONE);
    }

    /** As {@link #BankAnswers(SuanpanClient, Plan)}, with a receiver of the progress. */
    public BankAnswers(final SuanpanClient client, final Plan plan, final SettleProgress progress) {
        this.books = new Books(client);
        this.plan = plan;
        this.progress = progress;
    }

    /**
     * Applies a file. If it has problems, the output directory gets a list of them.
     *
     * @throws BadInputException if the file is not valid; nothing of it is booked
     * @throws SettleException   if the node does not answer
     * @throws IOException       if the file cannot be read
     */
    public AnswerReport apply(final Path file) throws IOException {
        final Path list = plan.output().resolve(Outbox.PROBLEMS + "in-" + file.getFileName() + ".csv");
        portion.clear();
        effects = new long[Effect.values().length];
        try (Problems found = new Problems(list);
            AnswerFile answer = AnswerFile.read(file, plan, found)) {
            problems = found;
            runs = new Runs(books, plan.controlAccount());
            final List<LocalDate> paidOut = new ArrayList<>();
            for (final LocalDate date : book(answer)) {
                final Run run = runs.of(date);
                if (run.state() == Run.State.SETTLED && runs.answers(run).open() == 0) {
                    runs = runs.paidOut(plan, run);
                    paidOut.add(date);
                }
            }
            found.finish();
            if (found.count() == 0) {
                Files.deleteIfExists(list);
            }
            return new AnswerReport(file, effects, found, list, paidOut);
        }
    }

    /** Returns the book dates of this plan that the answer names. */
    private Set<LocalDate> book(final AnswerFile answer) throws IOException {
        final Set<LocalDate> dates = new TreeSet<>();
        final Spool verdicts = answer.verdicts();
        for (long i = 0; i < answer.count(); i++) {
            final Verdict verdict = Verdict.read(verdicts);
            if (runs.of(verdict.number().bookDate()) != null) {
                dates.add(verdict.number().bookDate());
            }
            if (verdict.number().isFile()) {
                flush();
                bookFile(verdict);
            } else if (add(verdict)) {
                progress.onProgress(i, answer.count());
            }
        }
        flush();
        return dates;
    }

    private void bookFile(final Verdict verdict) throws IOException {
        final Run run = runs.of(verdict.number().bookDate());
        if (verdict.number().account() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run == null || run.state() == Run.State.BEGUN) {
            problem(verdict, "no such bank file was written");
        } else if ((verdict.count() >= 0 && verdict.count() != run.payouts())
            || (verdict.amount() != -1 && verdict.amount() != run.total())) {
            problem(verdict, "the bank has another count or sum than the file, which has " + run.payouts() + " payouts of "
                + plan.money(run.total()));
        } else if (isFinal(verdict)) {
            final Runs.Answers holds = runs.answers(run);
            if (problems.count() > 0) {
                problem(verdict, "the status of the whole file is not booked, because of the problems before");
            } else if (holds.all() != run.payouts()) {
                problem(verdict, "the status of the whole file is not booked: the ledger has " + holds.all()
                    + " holds of that run, and the file only " + run.payouts() + ". Answer its payouts one by one, in CSV");
            } else if (verdict.status() == Status.REJECTED && holds.paid() > 0) {
                problem(verdict, "is rejected, but the bank has paid payouts of it. Nothing is given back: ask the bank about the others");
            } else {
                bookAll(run, verdict);
            }
        }
    }

    private void bookAll(final Run run, final Verdict verdict) throws IOException {
        isOfFile = true;
        try {
            runs.payouts(run, hold -> {
                try {
                    add(new Verdict(new PayoutNumber(run.bookDate(), hold.debitAccountId(), false), verdict.status(), -1, -1,
                        verdict.line()));
                } catch (final IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            flush();
        } finally {
            isOfFile = false;
        }
    }

    /** Returns whether the verdicts before were booked. Two verdicts on one payout are never in one portion. */
    private boolean add(final Verdict verdict) throws IOException {
        final boolean isFull = portion.size() == PORTION || portion.containsKey(verdict.number());
        if (isFull) {
            flush();
        }
        portion.put(verdict.number(), verdict);
        return isFull;
    }

    private void flush() throws IOException {
        final Iterator<Transfer> holds = books.records(portion.keySet().stream().map(PayoutNumber::holdId).toList()).iterator();
        final List<Verdict> first = new ArrayList<>();
        for (final Verdict verdict : portion.values()) {
            final Transfer hold = holds.next();
            if (!isOurs(verdict, hold) || !isFinal(verdict)) {
                continue;
            }
            if (hold.isOpen() && verdict.status() != Status.RETURNED) {
                first.add(verdict);
            } else if (hold.status().equals(verdict.status() == Status.PAID ? "captured" : "released")
                && verdict.status() != Status.RETURNED) {
                count(Effect.REPEATED);
            } else {
                bookAlone(verdict);
            }
        }
        portion.clear();
        final List<Outcome> outcomes = books
            .send(first.stream().map(verdict -> Aftermath.answer(verdict.number(), verdict.status(), isOfFile)
                .id(Aftermath.step(verdict.status()).id(verdict.number().bookDate(), verdict.number().account()))).toList());
        for (int i = 0; i < first.size(); i++) {
            if (outcomes.get(i).reason() == Reason.OK) {
                count(first.get(i).status() == Status.PAID ? Effect.PAID : Effect.GIVEN_BACK);
            } else {
                bookAlone(first.get(i));
            }
        }
    }

    private boolean isOurs(final Verdict verdict, final Transfer hold) throws IOException {
        final Run run = runs.of(verdict.number().bookDate());
        if (hold.result() != Reason.OK || !hold.kind().equals("hold") || hold.amount() == 0) {
            problem(verdict, "the ledger has no such payout");
        } else if (hold.userData64() != plan.controlAccount()) {
            count(Effect.OF_OTHER_PLANS);
        } else if (run != null && run.state() == Run.State.BEGUN) {
            problem(verdict, "its settlement is not finished, so no bank file has it");
        } else if (verdict.amount() != -1 && verdict.amount() != hold.amount()) {
            problem(verdict, "the bank has " + (verdict.amount() == Verdict.FOREIGN ? "another currency" : plan.money(verdict.amount()))
                + ", but the payout is " + plan.money(hold.amount()));
        } else {
            return true;
        }
        return false;
    }

    private boolean isFinal(final Verdict verdict) throws IOException {
        if (verdict.status() == Status.DUPLICATE) {
            problem(verdict, "is rejected as a duplicate, or under another message id. Nothing is given back, because the bank may have "
                + "paid the first copy");
        } else if (verdict.status() == Status.PENDING && !verdict.number().isFile()) {
            count(Effect.PENDING);
        }
        return verdict.status() != Status.DUPLICATE && verdict.status() != Status.PENDING;
    }

    private void bookAlone(final Verdict verdict) throws IOException {
        final Aftermath aftermath = new Aftermath(books, verdict.number(), verdict.status(), isOfFile);
        final Effect effect = aftermath.book();
        if (effect != null) {
            count(effect);
        }
        if (aftermath.problem() != null) {
            problem(verdict, aftermath.problem());
        }
    }

    private void count(final Effect effect) {
        effects[effect.ordinal()]++;
    }

    private void problem(final Verdict verdict, final String text) throws IOException {
        problems.add("line " + verdict.line() + ", " + verdict.number(), text);
    }
}
