package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Books;
import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.measure.BookSums;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Audit of a run: counts the answers to the clients, and compares the ledger's books with those of the load. One thread. */
final class Audit {
    private final Report report;
    private final RunSettings settings;
    private final SortedMap<String, Long> codes = new TreeMap<>();
    private final List<String> losses = new ArrayList<>();
    private long answered;
    private long opened;
    private long unexpected;
    private String firstFault;

    Audit(final Report report, final RunSettings settings) {
        this.report = report;
        this.settings = settings;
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
        unexpected += tally.unexpected();
        if (firstFault == null) {
            firstFault = tally.firstFault();
        }
        tally.codes().forEach((code, count) -> codes.merge(code, count, Long::sum));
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

    /** Compares the accounts that were read, and the target's own view, with what a flow has sent. Everything must be answered. */
    void checkBooks(final BookSums books, final Target.State status, final OrderFlow flow) {
        final Books own = flow.books();
        report.put("answers", codes);
        checkAnswers("every batch answered");
        report.check("accounts", opened == settings.population().accounts() && books.accounts() == opened,
            opened + " opened, " + books.accounts() + " found");
        books.ledgers()
            .forEach((number, sums) -> report.check("debits = credits in ledger " + number, sums.areBalanced(), sums.toString()));
        report.check("debits posted = amounts acknowledged", books.debitsPosted() == own.amount(),
            books.debitsPosted() + " = " + own.amount());
        report.check("every command answered as expected", unexpected == 0,
            unexpected + " otherwise, of " + codes + (firstFault == null ? "" : "; the first: " + firstFault));
        report.check("each account has the debits and credits of its orders", books.fingerprint() == own.fingerprint(),
            Long.toHexString(books.fingerprint()) + " = " + Long.toHexString(own.fingerprint()));
        if (settings.isRival()) { // it has neither versions nor sequences
            final long rows = flow.sent(kind -> kind.isNewOrder() || kind.isRefund() || kind == CallKind.DECLINE);
            report.check("payments stored = payments acknowledged", status.transfers() == rows, status.transfers() + " = " + rows);
            return;
        }
        report.check("versions = 2 × postings acknowledged", books.versions() == 2 * own.postings(),
            books.versions() + " = 2 × " + own.postings());
        final long commands = answered - flow.sent(CallKind.READ_OLD::equals); // a node adds commands of its own
        report.check("last sequence ≥ commands acknowledged", status.sequence() >= commands, status.sequence() + " ≥ " + commands);
    }

    void checkAnswers(final String name) {
        report.check(name, losses.isEmpty(), losses.isEmpty() ? "nothing is missing" : String.join("; ", losses));
    }
}
