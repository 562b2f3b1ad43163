package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.acts.NightStep;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Steps of an end-of-day run that concern the banks: it books their answers and statements, and reconciles them. They come before the
 * settlement, so that it pays again what a bank has given back.
 */
record BankSteps(Books books, AccountLists accounts, NightPlan plan, NightDirectory directory, NightReport report,
    List<ChannelReconciliation> channels, List<PayoutSteps> payouts) {
    /** Performs the steps up to a date. Returns for each channel whose remittance is overdue, by its account, the date of that bill. */
    Map<Long, LocalDate> run(final LocalDate last) {
        final Set<PayoutSteps> unread = bookAnswers();
        final Map<Long, LocalDate> overdue = new HashMap<>();
        final Map<Integer, LocalDate> agreed = new HashMap<>();
        plan.banks().forEach(bank -> agreed.put(bank.money().ledger(), reconcile(bank, last, overdue)));
        for (final PayoutSteps each : payouts) { // without statements, an answer that cannot be read may be the one that contradicts
            report.attempt("answers", NightStep.PAID_OUT, report::newest,
                () -> each.confirm(agreed.getOrDefault(each.plan().ledger(), unread.contains(each) ? LocalDate.EPOCH : null)));
        }
        return overdue;
    }

    /** Returns the plans for which an answer could not be read. */
    private Set<PayoutSteps> bookAnswers() {
        final Set<PayoutSteps> unread = new HashSet<>();
        final List<Path> answers = new ArrayList<>();
        if (plan.answers() != null) {
            report.attempt("answers", NightStep.PAID_OUT, report::newest, () -> answers.addAll(PayoutSteps.answers(plan.answers())));
        }
        for (final PayoutSteps each : payouts) {
            for (final Path file : answers) {
                if (!report.attempt("answers", NightStep.PAID_OUT, report::newest, () -> each.answer(file))) {
                    unread.add(each);
                }
            }
        }
        return unread;
    }

    /** Adds the overdue channels. Returns the newest date up to which the statements show all that the bank has paid; 1970 = none. */
    private LocalDate reconcile(final Bank bank, final LocalDate last, final Map<Long, LocalDate> overdue) {
        final int ledger = bank.money().ledger();
        final List<ChannelReconciliation> billing = channels.stream().filter(each -> each.channel().money().ledger() == ledger).toList();
        final List<PayoutSteps> paying = payouts.stream().filter(each -> each.plan().ledger() == ledger).toList();
        final BankReceivables receivables = new BankReceivables(bank, books, accounts, directory, billing);
        final BankReconciliation reconciliation = new BankReconciliation(bank, books, accounts, plan.plans(ledger), receivables, directory,
            report);
        final LocalDate unbilled = billing.stream().map(ChannelReconciliation::next).min(LocalDate::compareTo).orElse(LocalDate.MAX);
        final LocalDate proved = reconciliation.newest();
        report.attempt("bank reconciliation", NightStep.PROVED, report::newest, () -> {
            directory.forgetProofs(ledger, unbilled, report.today());
            reconciliation.forgetOutdated();
        });
        boolean isBooked = true;
        for (final PayoutSteps each : paying) {
            for (final LocalDate date : dates(proved.minusDays(BankReconciliation.MOST_DAYS - 1), last)) {
                isBooked &= report.attempt("statements", NightStep.PAID_OUT, () -> date,
                    () -> each.statements(new BankDays(bank, books), date, proved));
            }
        }
        if (bank.rules() != null) {
            final BankBookings bookings = new BankBookings(books, bank, directory, billing);
            dates(Collections.max(List.of(reconciliation.newest(), last.minusDays(BankReconciliation.MOST_DAYS - 1))), last)
                .forEach(date -> report.attempt("statements", NightStep.PROVED, () -> date, () -> bookings.book(date)));
            if (!report.attempt("remittances", NightStep.PROVED, report::newest, () -> overdue.putAll(receivables.overdue(last, report)))) {
                bank.rules().channels().forEach(channel -> overdue.put(channel.account(), channel.firstDate()));
            }
        }
        report.attempt("bank reconciliation", NightStep.PROVED, report::newest, () -> {
            final LocalDate open = Stream.concat(Stream.of(unbilled), paying.stream().map(PayoutSteps::unexplained))
                .min(LocalDate::compareTo).orElseThrow();
            reconciliation.run(last, billing.stream().allMatch(ChannelReconciliation::isChecked) ? open : plan.firstDate(),
                paying.stream().anyMatch(PayoutSteps::hasUnusualPayouts));
        });
        return isBooked ? Collections.min(List.of(reconciliation.agreed(), last)) : LocalDate.EPOCH;
    }

    private List<LocalDate> dates(final LocalDate first, final LocalDate last) {
        return report.dates().stream().filter(date -> !date.isBefore(first) && !date.isAfter(last)).toList();
    }
}
