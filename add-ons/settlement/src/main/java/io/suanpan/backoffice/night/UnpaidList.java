package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.UnpaidItems;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.sheet.Sheet;
import io.suanpan.engine.acts.NightStep;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;

/** List of all that one plan owes and has not paid: a file for people, and the end-of-day run's messages and states. For one use. */
final class UnpaidList {
    static final List<String> COLUMNS = List.of("account", "payout_id", "amount", "since", "age_days", "state", "reason");
    private static final int SHOWN = 10;

    private final SettlementPlan plan;
    private final NightReport report;
    private final Map<String, LongSummaryStatistics> states = new TreeMap<>();
    private long urgentCount;
    private boolean holdsBack;

    UnpaidList(final SettlementPlan plan, final NightReport report) {
        this.plan = plan;
        this.report = report;
    }

    /** Returns true if a merchant that the newest settlement has left out still needs an operator. */
    boolean write(final Books books, final Path path, final LongPredicate isListed) throws IOException {
        NightDirectory.write(path, COLUMNS, sheet -> new UnpaidItems(books, plan, report.today(), item -> add(sheet, item)).list(isListed));
        if (!states.isEmpty()) {
            report.add(NightReport.Outcome.DONE, states.entrySet().stream()
                .map(state -> state.getValue().getCount() + " " + state.getKey() + " (" + plan.money(state.getValue().getSum()) + ")")
                .collect(Collectors.joining(", ", "unpaid: ", ". See " + path)));
        }
        if (urgentCount > SHOWN) {
            report.task("and " + (urgentCount - SHOWN) + " more in " + path + ". The next run lists their commands",
                report.command("night"));
        }
        return holdsBack;
    }

    private void add(final Sheet sheet, final UnpaidItems.Item item) throws IOException {
        sheet.text(Long.toString(item.account())).text(Objects.toString(item.payout(), null)).amount(item.amount(), plan.decimals())
            .text(Objects.toString(item.since(), null))
            .text(item.since() == null ? null : Long.toString(ChronoUnit.DAYS.between(item.since(), report.today())))
            .text(item.state()).text(item.reason()).endRow();
        states.computeIfAbsent(item.state(), state -> new LongSummaryStatistics()).accept(item.amount());
        if (item.needsPerson()) {
            holdsBack |= item.payout() == null;
            report.stop(item.payout() == null ? NightStep.SETTLED : NightStep.PAID_OUT, item.since());
            if (urgentCount++ < SHOWN) {
                addTask(item);
            }
        }
    }

    private void addTask(final UnpaidItems.Item item) {
        if (item.payout() != null) {
            report.task(item.task(), item.options() == null ? report.command("night") : report.settleCommand(plan.file()) + item.options());
        } else if (item.options() != null) {
            report.task("account " + item.account() + ", " + plan.money(item.amount()) + ": " + item.reason(),
                report.settleCommand(plan.file()) + item.options());
        } else {
            report.task("account " + item.account() + " is not paid: " + item.reason() + ". Fix that; the newest list of problems in "
                + plan.output() + " has more", report.command("night"));
        }
    }
}
