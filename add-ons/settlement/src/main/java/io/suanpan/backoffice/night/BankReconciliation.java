package io.suanpan.backoffice.night;

import io.suanpan.backoffice.night.NightReport.Outcome;
import io.suanpan.backoffice.settle.AccountLists;
import io.suanpan.backoffice.settle.NegativeBalances;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.client.TrialBalance;
import io.suanpan.engine.acts.NightNote.State;
import io.suanpan.engine.acts.NightStep;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Bank reconciliation of one currency: checks that the bank holds what the customers own. First, the bank's closing balances must equal
 * their mirror accounts in the books. Second, those accounts and what the channels' bills leave due must cover the customers' balances.
 * Open items are listed, and cover nothing. Balances are cumulative, so a date that passes also covers all earlier ones.
 */
final class BankReconciliation {
    /** Older dates that have not passed are not tried again. */
    static final int MOST_DAYS = 31;
    /** A weekend and a late statement raise no alarm. */
    private static final int LEAST_PATIENCE_DAYS = 4;

    private final Bank bank;
    private final Books books;
    private final AccountLists accounts;
    private final List<SettlementPlan> plans;
    private final List<Long> mirrors;
    private final BankReceivables receivables;
    private final NightDirectory directory;
    private final NightReport report;
    private Set<Integer> customerCodes;
    private NegativeBalances debts;
    /** Newest date whose figures were right in this run. */
    private LocalDate passed = LocalDate.EPOCH;
    private LocalDate firstOpen;
    /** True if equal balances are not enough, because they would free money. */
    private boolean readsAllLines;
    private LocalDate agreed = LocalDate.EPOCH;

    /**
     * Creates the bank reconciliation.
     *
     * @param plans settlements of the currency
     */
    BankReconciliation(final Bank bank, final Books books, final AccountLists accounts, final List<SettlementPlan> plans,
        final BankReceivables receivables, final NightDirectory directory, final NightReport report) {
        this.bank = bank;
        this.books = books;
        this.accounts = accounts;
        this.plans = plans;
        this.mirrors = Stream.concat(plans.stream().map(SettlementPlan::bankAccount),
            Stream.ofNullable(bank.rules()).map(BankRules::mirror))
            .distinct().toList();
        this.receivables = receivables;
        this.directory = directory;
        this.report = report;
    }

    /**
     * Tries each date behind the newest one that has passed, and notes the state of all. A failure counts only if no later date passes.
     *
     * @param open first date that lacks a bill, or whose control totals have failed
     * @param hasUnusualPayouts whether a rejection can be waiting for the bank's balance
     */
    void run(final LocalDate last, final LocalDate open, final boolean hasUnusualPayouts) throws IOException {
        firstOpen = open;
        readsAllLines = hasUnusualPayouts;
        final LocalDate before = newest();
        final List<Finding> findings = new ArrayList<>();
        for (final LocalDate date : report.dates()) {
            if (date.isAfter(before) && !date.isAfter(last) && date.isAfter(last.minusDays(MOST_DAYS))) {
                findings.add(attempt(date));
            }
        }
        final LocalDate proved = newest();
        boolean needsPerson = false;
        for (final Finding finding : findings) {
            final boolean counts = finding.date().isAfter(proved) && !finding.date().isBefore(passed);
            if (counts || !finding.isMissing()) {
                report.add(counts ? finding.outcome() : Outcome.DONE,
                    finding.date() + " bank of ledger " + bank.money().ledger() + ": " + finding.text());
            }
            if (finding.date().isAfter(proved)) {
                NightDirectory.write(failure(finding.date()), finding.text() + '\n');
            } else {
                Files.deleteIfExists(failure(finding.date()));
            }
            if (counts && finding.outcome() != Outcome.DONE) {
                report.stop(NightStep.PROVED, finding.date());
                needsPerson = true;
            }
        }
        for (final LocalDate date : report.dates()) {
            final State state = date.isAfter(proved) ? State.WAITING : FileLookup.exists(file(date)) ? State.DONE : State.COVERED;
            report.note(date, NightStep.PROVED, state, state == State.WAITING ? 1 : 0);
        }
        final LocalDate oldest = report.dates().stream().filter(proved::isBefore).findFirst().orElse(last);
        if (oldest.plusDays(patienceDays(bank)).isBefore(last)) {
            report.stop(NightStep.PROVED, oldest);
            report.add(Outcome.STOPPED,
                oldest + " bank of ledger " + bank.money().ledger() + ": no date has passed bank reconciliation since this one");
            needsPerson = true;
        }
        if (needsPerson) {
            report.task("bank of ledger " + bank.money().ledger() + ": fix the cause that is shown for the newest date",
                report.command("night"));
        }
    }

    /** Days after which money that is still on its way needs an operator. */
    static int patienceDays(final Bank bank) {
        return Math.max(LEAST_PATIENCE_DAYS, bank.transitDays());
    }

    /** Deletes the bank reconciliations that rest on a statement which was replaced. One that was moved away has not changed. */
    void forgetOutdated() throws IOException {
        final BankDays days = new BankDays(bank, books);
        for (final LocalDate date : report.dates()) {
            final Path file = directory.file(date, "statements-" + bank.money().ledger() + ".txt");
            final String known = NightDirectory.read(file).strip();
            if (days.missing(date) != null || known.startsWith(days.stamp(date) + ' ')) {
                continue;
            }
            final StringBuilder hashes = new StringBuilder(" ");
            for (final Path statement : days.files(date)) {
                hashes.append(ChannelReconciliation.hash(statement));
            }
            if (!known.isEmpty() && !known.endsWith(hashes.toString())) {
                directory.forgetProofs(bank.money().ledger(), date, report.today());
            }
            NightDirectory.write(file, days.stamp(date) + hashes + '\n');
        }
    }

    /** Newest date on which the bank's balance agrees with the books; 1970 = none. */
    LocalDate agreed() {
        return Collections.max(List.of(agreed, newest()));
    }

    /** Newest date that has passed bank reconciliation; 1970 = none. */
    LocalDate newest() {
        return report.dates().stream().filter(date -> FileLookup.exists(file(date))).max(LocalDate::compareTo).orElse(LocalDate.EPOCH);
    }

    private Finding attempt(final LocalDate date) {
        final Path missing = new BankDays(bank, books).missing(date);
        try {
            return missing != null ? new Finding(date, Outcome.DONE, "waits for " + missing, true) : prove(date);
        } catch (final IOException | RuntimeException e) {
            return new Finding(date, Outcome.of(e), e.getMessage(), false);
        }
    }

    private Finding prove(final LocalDate date) throws IOException {
        final Map<String, BankDays.Balance> balances = new BankDays(bank, books).read(date, entry -> {});
        if (balances.containsValue(null)) {
            return new Finding(date, Outcome.DONE, "waits for a statement with rows, which shows a balance", true);
        }
        final BigInteger closing = balances.values().stream().map(balance -> BigInteger.valueOf(balance.closing())).reduce(BigInteger.ZERO,
            BigInteger::add);
        final List<TrialBalance> trial = books.read(TrialBalance.at(date));
        final BigInteger mirror = debits(trial, Set.of(bank.code()));
        final BigInteger receivable = debits(trial, bank.receivableCodes());
        if (debts == null) {
            customerCodes = customerCodes();
            debts = new NegativeBalances(books, accounts, bank.money().ledger(), customerCodes, plans);
        }
        final BigInteger overdrawn = debts.at(date);
        final BigInteger customers = overdrawn.subtract(debits(trial, customerCodes));
        if (rows(trial, customerCodes).findAny().isEmpty()) {
            throw new BadInputException(
                "no account had one of the customer-codes " + bank.customerCodes() + ". List the codes of your customers' accounts");
        }
        final ItemsInTransit transit = closing.equals(mirror) && !readsAllLines ? null
            : new ItemsInTransit(bank, books, mirrors, date, directory);
        final BigInteger payouts = closing.equals(mirror) ? BigInteger.ZERO : transit.payouts();
        final BigInteger rest = closing.add(payouts).subtract(mirror);
        final BigInteger later = rest.signum() != 0 && transit.isBookedLater(rest) ? rest : BigInteger.ZERO;
        final String suspect = transit == null ? null : transit.suspect();
        agreed = rest.equals(later) && suspect == null ? date : agreed;
        final Figures figures = new Figures(closing, payouts, later, mirror, receivable, customers, overdrawn,
            date.isBefore(firstOpen) ? receivables.open(date, receivable, later) : List.of());
        return compareBalances(date, figures, transit, suspect, String.join(", ", balances.keySet()));
    }

    /** Whoever a plan pays is a customer, whatever the setting says. */
    private Set<Integer> customerCodes() throws IOException {
        final Set<Integer> others = books.read(TrialBalance.at(report.newest())).stream()
            .filter(row -> row.ledger() == bank.money().ledger()).map(TrialBalance::code)
            .filter(code -> code != bank.code() && !bank.receivableCodes().contains(code) && !bank.customerCodes().contains(code))
            .collect(Collectors.toSet());
        return Stream.concat(bank.customerCodes().stream(), new Merchants(books, plans).codes(others).stream()).collect(Collectors.toSet());
    }

    private Finding compareBalances(final LocalDate date, final Figures figures, final ItemsInTransit transit, final String suspect,
        final String bankAccounts) throws IOException {
        final String lines = lines(figures);
        final BigInteger unexplained = figures.unexplained();
        if (figures.leftByBooks().signum() < 0) {
            return new Finding(date, Outcome.STOPPED, "the customers own " + bank.money().text(figures.leftByBooks().negate())
                + " more than the bank and the channels have" + lines, false);
        }
        if (unexplained.signum() != 0) {
            final String text = "NOT reconciled: the bank has " + bank.money().text(unexplained.abs())
                + (unexplained.signum() < 0 ? " less" : " more") + " than the books say, " + (transit.gap() != null ? "and " + transit.gap()
                    : "so compare the lines in " + transit.openLines() + " with the mirror's statement");
            return new Finding(date, unexplained.signum() < 0 && transit.gap() == null ? Outcome.STOPPED : Outcome.DONE, text + lines,
                false);
        }
        if (suspect != null) {
            return new Finding(date, Outcome.STOPPED, "NOT reconciled: " + suspect + lines, false);
        }
        passed = date;
        if (!date.isBefore(firstOpen)) {
            return waiting(date, "the bank agrees, but a bill of " + firstOpen + " is missing, or a control total has failed" + lines);
        }
        final long awaited = transit == null ? 0 : transit.awaited();
        if (awaited != 0) {
            return waiting(date, "waits for remittances of " + bank.money().text(awaited) + lines);
        }
        if (figures.left().signum() < 0) {
            return waiting(date, "your own money lacks " + bank.money().text(figures.left().negate())
                + " to cover the open items. End them, or pay that into the bank account" + lines);
        }
        NightDirectory.write(file(date), "book date " + date + ", accounts " + bankAccounts + lines + '\n');
        return new Finding(date, Outcome.DONE, "reconciled" + lines, false);
    }

    private static Finding waiting(final LocalDate date, final String text) {
        return new Finding(date, Outcome.DONE, "NOT reconciled: " + text, true);
    }

    private String lines(final Figures figures) {
        return line("closing balance at the bank", figures.closing) + line("payouts in transit", figures.payouts)
            + line("booked on a later date", figures.later.negate()) + line("unexplained", figures.unexplained().negate())
            + line("= bank in the books", figures.mirror) + line("channels owe", figures.receivable)
            + figures.open.stream().map(item -> line("open, not counted", item.undue().negate()) + "  " + item.text())
                .collect(Collectors.joining())
            + line("customers own", figures.customers.negate()) + line("= left over", figures.left())
            + (figures.overdrawn.signum() == 0 ? "" : line("customers owe, not counted", figures.overdrawn));
    }

    private Stream<TrialBalance> rows(final List<TrialBalance> trial, final Set<Integer> codes) {
        return trial.stream().filter(row -> row.ledger() == bank.money().ledger() && codes.contains(row.code()));
    }

    private BigInteger debits(final List<TrialBalance> trial, final Set<Integer> codes) {
        return rows(trial, codes).map(row -> row.debitsPosted().subtract(row.creditsPosted())).reduce(BigInteger.ZERO, BigInteger::add);
    }

    private String line(final String name, final BigInteger amount) {
        return String.format(Locale.ROOT, "%n  %-28s %22s", name, bank.money().text(amount));
    }

    private Path failure(final LocalDate date) {
        return directory.file(date, "no-proof-" + bank.money().ledger() + ".txt");
    }

    private Path file(final LocalDate date) {
        return directory.proof(bank.money().ledger(), date);
    }

    /** Amounts at the end of one date, as {@link #lines} names them. */
    private record Figures(BigInteger closing, BigInteger payouts, BigInteger later, BigInteger mirror, BigInteger receivable,
        BigInteger customers, BigInteger overdrawn, List<BankReceivables.Item> open) {
        BigInteger unexplained() {
            return closing.add(payouts).subtract(mirror).subtract(later);
        }

        BigInteger leftByBooks() {
            return mirror.add(receivable).subtract(customers);
        }

        BigInteger left() {
            return open.stream().map(BankReceivables.Item::undue).reduce(leftByBooks(), BigInteger::subtract);
        }
    }

    /**
     * Result of one date.
     *
     * @param isMissing whether it only waits for a file or a break
     */
    private record Finding(LocalDate date, Outcome outcome, String text, boolean isMissing) {}
}
