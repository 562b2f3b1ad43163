package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.bank.Outbox;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.text.JsonBytes;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Result of a settlement, for people and as JSON. Amounts are in the smallest unit.
 *
 * @param run   null = the figures are those of the pass
 * @param pass  null = this call has read no merchant
 * @param files files that this call has put into the output directory
 * @param task  task of an operator, such as a carry-over that has failed; null = there is none
 */
public record SettleReport(
    Outcome outcome, SettlementPlan plan, LocalDate date, Run run, SettlementPass pass, List<Path> files, String task) {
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
        /** No channel has reconciled the date. The end-of-day run settles it when one has. */
        WAITS_FOR_NIGHT,
        /** Nobody has compared the dates that a restore has lost with the bank's files. */
        WAITS_FOR_COMPARISON
    }

    SettleReport(final Outcome outcome, final SettlementPlan plan, final LocalDate date, final Run run, final SettlementPass pass,
        final List<Path> files) {
        this(outcome, plan, date, run, pass, files, null);
    }

    static SettleReport ofEarlier(final SettlementPlan plan, final LocalDate date, final Run run, final List<Path> files) {
        return new SettleReport(run.bookDate().equals(date) ? Outcome.ALREADY_SETTLED : Outcome.COVERED, plan, date, run, null, files);
    }

    SettleReport withTask(final String text) {
        return new SettleReport(outcome, plan, date, run, pass, files, text);
    }

    /** Returns true if the date cannot be settled yet. */
    public boolean waits() {
        return outcome == Outcome.WAITS_FOR_NIGHT || outcome == Outcome.WAITS_FOR_COMPARISON;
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

    /** Prints the report for people. */
    public void print(final PrintWriter out) {
        out.printf(Locale.ROOT, "book date %s: %s%n", date, switch (outcome) {
            case SETTLED -> "settled";
            case ALREADY_SETTLED -> "was settled before; nothing is paid again";
            case COVERED -> "the settlement of " + run.bookDate() + " has paid it; nothing is paid again";
            case DRY_RUN -> "dry run; nothing was changed";
            case REWRITTEN -> "files written again";
            case WAITS_FOR_NIGHT -> "NOT SETTLED: no bill of this date is reconciled. Run suanpan night, which then settles it. "
                + "A plan that has no bills needs missing-bill = pay";
            case WAITS_FOR_COMPARISON -> "NOT SETTLED: the ledger may not know all that the bank has paid before the restore";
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
            out.println("Of what is carried forward, " + plan.money(pass.totals.withheld()) + " is withheld, because it is not confirmed.");
        }
        if (pass != null && pass.withdrawn > 0) {
            out.println("Payouts that the interrupted run had reserved, and that are not in the bank file: " + pass.withdrawn
                + ". Their bank accounts or bills have changed since. The next date pays what is right.");
        }
        files.forEach(file -> out.println("wrote " + file));
        if (outcome == Outcome.ALREADY_SETTLED && run.state() == Run.State.SETTLED && files.isEmpty()) {
            out.println("The bank file is written only once. If it was lost before the bank got it, use --rewrite bank-file.");
        }
        if (outcome == Outcome.SETTLED && payouts() > 0 && files.stream().noneMatch(Outbox::isBankFile)) {
            out.println("No bank file was written: this date already had one.");
        }
        if (problems() > 0) {
            out.printf(Locale.ROOT, "problems: %,d. The money of these merchants stays on their accounts; the next date tries again.%n",
                problems());
            firstProblems().forEach(problem -> out.println("  " + problem));
        }
        out.flush();
    }

    /** The report as a JSON object without a line break, with the commands of some tasks by their texts. */
    public String json(final Map<String, String> tasks) {
        final JsonBytes json = new JsonBytes(1_024).startObject().name("book_date").text(date.toString())
            .name("outcome").text(outcome.name().toLowerCase(Locale.ROOT)).name("ledger").plain(plan.ledger())
            .name("payouts").plain(payouts()).name("total").plain(total()).name("problems").plain(problems());
        if (pass != null) {
            json.name("statements").plain(pass.totals.statements()).name("lines").startObject();
            Line.ALL.forEach(line -> json.name(line.column()).plain(pass.totals.line(line)));
            json.endObject().name("withheld").plain(pass.totals.withheld());
        }
        json.name("first_problems").startArray();
        firstProblems().forEach(json::escaped);
        json.endArray().name("tasks").startArray();
        tasks.forEach((text, command) -> json.startObject().name("text").escaped(text).name("command").escaped(command).endObject());
        json.endArray().name("files").startArray();
        files.forEach(file -> json.escaped(file.toString()));
        return json.endArray().endObject().toString();
    }

    private boolean paysNothing() {
        return outcome == Outcome.COVERED || waits();
    }

    private List<String> firstProblems() {
        return run == null && pass != null ? pass.problems.first() : List.of();
    }
}
