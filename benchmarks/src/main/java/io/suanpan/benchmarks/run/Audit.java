package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.measure.BookSums;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Audit of a run: counts the answers to the clients, and compares them with the engine and its journal. One thread. */
final class Audit {
    private final Report report;
    private final Population population;
    private final boolean hasOthers;
    private final SortedMap<String, Long> codes = new TreeMap<>();
    private final List<String> losses = new ArrayList<>();
    private long answered;
    private long opened;
    private long amount;
    private long postings;
    /** Rows of another database, if they are not its postings. */
    private Long rows;
    private long unexpected;
    private long digest;

    /**
     * Begins an audit.
     *
     * @param hasOthers whether the engine gets commands that no client sends: checkpoints of a node, or records from a history
     */
    Audit(final Report report, final Population population, final boolean hasOthers) {
        this.report = report;
        this.population = population;
        this.hasOthers = hasOthers;
    }

    void addOpenings(final Load load, final Tally tally) {
        addPhase("opening accounts", load, tally.unknownCause());
        answered += tally.answered();
        opened += tally.accepted();
    }

    void addLoad(final String phase, final Load load, final Tally tally) {
        addPhase(phase, load, tally.unknownCause());
        addAnswers(tally);
    }

    void addAnswers(final Tally tally) {
        answered += tally.answered();
        amount += tally.amount();
        postings += tally.postings();
        unexpected += tally.unexpected();
        tally.codes().forEach((code, count) -> codes.merge(code, count, Long::sum));
    }

    /** Takes the totals from a load that keeps its own books, instead of from the answers. */
    void expect(final long allAmounts, final long allPostings, final long allRows) {
        amount = allAmounts;
        postings = allPostings;
        rows = allRows;
    }

    void addPhase(final String phase, final Load load, final Throwable unknownCause) {
        if (load.missing() > 0) {
            losses.add(phase + ": " + load.missing() + " batches were never answered");
        }
        if (unknownCause != null) {
            losses.add(phase + ": the engine stopped: " + unknownCause);
        }
        if (load.refusal() != null) {
            losses.add(phase + ": refused: " + load.refusal());
        }
    }

    /** The books as read through the engine, and the engine's own view, once everything is answered. */
    void checkBooks(final Load load, final BookSums books, final Target.State status) {
        addPhase("reading accounts", load, books.unknownCause());
        answered += books.answered();
        digest = status.digest();
        report.put("answers", codes);
        checkAnswers("every batch answered");
        report.check("accounts", opened == population.accounts() && books.accounts() == opened,
            opened + " opened, " + books.accounts() + " found");
        books.ledgers()
            .forEach((number, sums) -> report.check("debits = credits in ledger " + number, sums.areBalanced(), sums.toString()));
        report.check("debits posted = amounts acknowledged", books.debitsPosted() == amount, books.debitsPosted() + " = " + amount);
        report.check("every command answered as expected", unexpected == 0, unexpected + " otherwise, of " + codes);
        if (books.versions() < 0) { // another database, which has neither versions nor sequences
            final long payments = rows == null ? postings : rows;
            report.check("payments stored = payments acknowledged", status.transfers() == payments, status.transfers() + " = " + payments);
            return;
        }
        report.check("versions = 2 × postings acknowledged", books.versions() == 2 * postings,
            books.versions() + " = 2 × " + postings);
        checkCount("last sequence", status.sequence());
    }

    void checkAnswers(final String name) {
        report.check(name, losses.isEmpty(), losses.isEmpty() ? "nothing is missing" : String.join("; ", losses));
    }

    /** Compares the journal that was read back, and the digest of a new ledger after it. */
    void checkJournal(final long commands, final long replayed) {
        checkCount("commands in journal", commands);
        if (digest != 0) { // a node in another process does not tell it; the replay compares those in its checkpoints
            report.check("digest after replay = digest live", replayed == digest,
                Long.toHexString(replayed) + " = " + Long.toHexString(digest));
        }
    }

    void failReplay(final RuntimeException cause) {
        report.check("the journal can be replayed", false, cause.toString());
    }

    private void checkCount(final String what, final long count) {
        final String relation = hasOthers ? " ≥ " : " = ";
        report.check(what + relation + "commands acknowledged", hasOthers ? count >= answered : count == answered,
            count + relation + answered);
    }
}
