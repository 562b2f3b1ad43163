package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.bank.Outbox;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;

/** Result of a settlement, for people and as JSON. Amounts are in the smallest unit. */
public final class SettleReport {
    /** Kind of result. */
    public enum Outcome {
        /** This call has ended the run. */
        SETTLED,
        /** The date was settled before. */
        ALREADY_SETTLED,
        /** The settlement of a later date has paid what this one owes. */
        COVERED,
        /** Nothing was changed. */
        DRY_RUN,
        /** Files were written again. */
        REWRITTEN,
        /** The end-of-day run has not reconciled the date. It settles it when it has. */
        WAITS_FOR_NIGHT
    }

    private final Outcome outcome;
    private final Plan plan;
    private final LocalDate date;
    /** Null = the figures are those of the pass. */
    private final Run run;
    /** Null = this call has read no merchant. */
    private final SettlementPass pass;
    private final List<Path> files;
    private ReconciliationGate gate = new ReconciliationGate(Withholding.NONE, List.of(), null, null);

    private SettleReport(final Outcome outcome, final Plan plan, final LocalDate date, final Run run, final SettlementPass pass,
        final List<Path> files) {
        this.outcome = outcome;
        this.plan = plan;
        this.date = date;
        this.run = run;
        this.pass = pass;
        this.files = List.copyOf(files);
    }

    static SettleReport of(final Outcome outcome, final Plan plan, final LocalDate date, final SettlementPass pass,
        final ReconciliationGate gate,
        final List<Path> files) {
        final SettleReport report = new SettleReport(outcome, plan, date, null, pass, files);
        report.gate = gate;
        return report;
    }

    static SettleReport ofWaiting(final Plan plan, final LocalDate date, final ReconciliationGate gate, final List<Path> files) {
        return of(Outcome.WAITS_FOR_NIGHT, plan, date, null, gate, files);
    }

    static SettleReport ofEarlier(final Plan plan, final LocalDate date, final Run run, final List<Path> files) {
        return new SettleReport(run.bookDate().equals(date) ? Outcome.ALREADY_SETTLED : Outcome.COVERED, plan, date, run, null, files);
    }

    static SettleReport ofRewrite(final Plan plan, final Run run, final SettlementPass pass, final List<Path> files) {
        return new SettleReport(Outcome.REWRITTEN, plan, run.bookDate(), run, pass, files);
    }

    public Outcome outcome() {
        return outcome;
    }

    /** Number of payouts in the bank file of the date. */
    public long payouts() {
        return paysNothing() ? 0 : run == null ? pass.totals.payouts() : run.payouts();
    }

    /** Sum of the payouts. */
    public long total() {
        return paysNothing() ? 0 : run == null ? pass.totals.total() : run.total();
    }

    /** Number of merchants that could not be settled. Their money stays on their accounts. */
    public long problems() {
        return paysNothing() ? 0 : run == null ? pass.problems.count() : run.problems();
    }

    /** Returns true if the money of a channel is withheld as a whole, which needs an operator. */
    public boolean holdsChannelsBack() {
        return !gate.heldBack().isEmpty();
    }

    /** Files that this call has put into the output directory. */
    public List<Path> files() {
        return files;
    }

    /** Warning about the plan; null = there is none. */
    public String warning() {
        return gate.withholding().unreconciled().equals(LocalDate.MAX) ? null : plan.billWarning();
    }

    /** Prints the report for people. */
    public void print(final PrintWriter out) {
        out.printf(Locale.ROOT, "book date %s: %s%n", date, switch (outcome) {
            case SETTLED -> "settled";
            case ALREADY_SETTLED -> "was settled before; nothing is paid again";
            case COVERED -> "the settlement of " + run.bookDate() + " has paid it; nothing is paid again";
            case DRY_RUN -> "dry run; nothing was changed";
            case REWRITTEN -> "files written again";
            case WAITS_FOR_NIGHT -> "NOT SETTLED: " + gate.waitsFor() + ". Run suanpan night, which then settles it. "
                + "To pay it by the books alone, add --unreconciled";
        });
        if (pass != null) {
            for (final Line line : Line.ALL) {
                out.printf(Locale.ROOT, "  %-18s %22s%n", line.text(), plan.money(pass.totals.line(line)));
            }
        }
        if (!paysNothing()) {
            out.printf(Locale.ROOT, "  %-18s %22s to %,d merchant%s%n", "payouts", plan.money(total()), payouts(),
                payouts() == 1 ? "" : "s");
        }
        if (pass != null && pass.totals.withheld() > 0) {
            out.println("Of what is carried forward, " + plan.money(pass.totals.withheld()) + " is withheld for breaks.");
        }
        if (outcome == Outcome.DRY_RUN && gate.waitsFor() != null) {
            out.println("WOULD WAIT: " + gate.waitsFor() + ". Only --unreconciled pays these amounts now.");
        } else if (isUnreconciled()) {
            out.println("NOT RECONCILED: bills are missing from " + gate.unreconciled()
                + " on, so their money is paid by the books. Their breaks can only reduce later payouts.");
        }
        gate.heldBack().forEach(part -> out.println("HELD BACK: the money of account " + part.account() + " from " + part.next()
            + " on, because a control total has failed, or that date is not reconciled. Run suanpan night: it shows the cause."));
        files.forEach(file -> out.println("wrote " + file));
        if (outcome == Outcome.ALREADY_SETTLED && run.state() == Run.State.SETTLED && files.isEmpty()) {
            out.println("The bank file is written only once. If it was lost before the bank got it, use --rewrite bank-file.");
        }
        if (outcome == Outcome.SETTLED && payouts() > 0 && files.stream().noneMatch(Outbox::isBankFile)) {
            out.println("No bank file was written: this date already had one.");
        }
        if (pass != null && pass.changes.count() > 0) {
            out.printf(Locale.ROOT, "CHANGED BANK ACCOUNTS: %,d. Confirm them before the bank gets the file.%n", pass.changes.count());
            pass.changes.first().forEach(change -> out.println("  " + change));
        }
        if (problems() > 0) {
            out.printf(Locale.ROOT, "problems: %,d. The money of these merchants stays on their accounts; the next date tries again.%n",
                problems());
            firstProblems().forEach(problem -> out.println("  " + problem));
        }
        questions().forEach(question -> out.println("NEEDS A PERSON: " + question));
        out.flush();
    }

    /** The report as a JSON object without a line break. */
    public String json() {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("book_date").text(date.toString())
            .name("outcome").text(outcome.name().toLowerCase(Locale.ROOT)).name("ledger").plain(plan.ledger())
            .name("payouts").plain(payouts()).name("total").plain(total()).name("problems").plain(problems());
        if (pass != null) {
            json.name("statements").plain(pass.totals.statements()).name("lines").startObject();
            Line.ALL.forEach(line -> json.name(line.column()).plain(pass.totals.line(line)));
            json.endObject().name("withheld").plain(pass.totals.withheld());
            json.name("changed_bank_accounts").plain(pass.changes.count()).name("first_changes").startArray();
            pass.changes.first().forEach(json::escaped);
            json.endArray();
        }
        if (isUnreconciled()) {
            json.name("unreconciled_from").text(gate.unreconciled().toString()).name("would_wait").bool(gate.waitsFor() != null);
        }
        if (gate.waitsFor() != null) {
            json.name("waits_for").escaped(gate.waitsFor());
        }
        if (holdsChannelsBack()) {
            json.name("held_back_channels").startArray();
            gate.heldBack().forEach(part -> json.text(Long.toString(part.account())));
            json.endArray();
        }
        json.name("first_problems").startArray();
        firstProblems().forEach(json::escaped);
        json.endArray().name("questions").startArray();
        questions().forEach(json::escaped);
        json.endArray().name("files").startArray();
        files.forEach(file -> json.escaped(file.toString()));
        return json.endArray().endObject().toString();
    }

    private boolean isUnreconciled() {
        return pass != null && gate.unreconciled() != null;
    }

    private boolean paysNothing() {
        return outcome == Outcome.COVERED || outcome == Outcome.WAITS_FOR_NIGHT;
    }

    private List<String> questions() {
        return pass == null ? List.of() : pass.problems.questions();
    }

    private List<String> firstProblems() {
        return run == null && pass != null ? pass.problems.first() : List.of();
    }
}
