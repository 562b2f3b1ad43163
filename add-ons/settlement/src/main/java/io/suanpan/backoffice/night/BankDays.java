package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.bank.BankChargeClassifier;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.engine.file.FileLookup;
import io.suanpan.input.camt.BankEntry;
import io.suanpan.input.camt.BankStatement;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.FileStamp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Statements of a bank, by book date. */
record BankDays(Bank bank, Books books) {
    /** Opening and closing balance of an account in the files of one date. */
    record Balance(long opening, long closing) {}

    /** File of a date that has not come; null = all have. */
    Path missing(final LocalDate date) {
        return bank.statements().stream().map(path -> path.of(date)).filter(file -> !FileLookup.exists(file)).findFirst().orElse(null);
    }

    /** Files of a date that have come. */
    List<Path> files(final LocalDate date) {
        return bank.statements().stream().map(path -> path.of(date)).filter(FileLookup::exists).toList();
    }

    /** Sizes and times of those files. */
    String stamp(final LocalDate date) throws IOException {
        final StringBuilder stamp = new StringBuilder();
        for (final Path file : files(date)) {
            stamp.append(FileStamp.of(file));
        }
        return stamp.toString();
    }

    /** The settings that decide which lines are read. */
    String essence() {
        return bank.accounts() + " " + bank.format().essence().hashCode();
    }

    /**
     * Reads the files of a date that have come.
     *
     * @param receiver receives the booked movements
     * @return balances by the bank's number of each account, or by the name of its table; null = a table does not show it
     */
    Map<String, Balance> read(final LocalDate date, final Consumer<BankEntry> receiver) throws IOException {
        final BankChargeClassifier entries = new BankChargeClassifier(books, receiver);
        final Map<String, Balance> balances = new TreeMap<>();
        for (final DatedPath path : bank.statements().stream().filter(each -> FileLookup.exists(each.of(date))).toList()) {
            final Path file = path.of(date);
            if (bank.format().isTable(file)) {
                balances.put(path.pattern(), readTable(path, date, entries));
                continue;
            }
            final List<BankStatement> statements = new ArrayList<>(bank.format().files().read(file, entry -> {
                if (entry.booked() && counts(entry.account(), entry.currency())) {
                    entries.accept(entry);
                }
            }));
            statements.removeIf(statement -> !statement.hasBalances() || !counts(statement.account(), statement.currency()));
            if (statements.isEmpty()) {
                throw new BadInputException(file + ": has no statement in " + bank.money().currency()
                    + (bank.accounts().isEmpty() ? "" : " of " + String.join(" or ", bank.accounts()))
                    + ". Replace it with the right file");
            }
            statements.sort(Comparator.comparing(BankStatement::date));
            final Map<String, BankStatement> newest = new TreeMap<>();
            for (final BankStatement statement : statements) {
                final Balance before = balances.get(statement.account());
                if (before != null && (newest.get(statement.account()) == null || before.closing() != statement.opening())) {
                    throw new BadInputException(file.toString(), statement.line(), "account " + statement.account()
                        + " has another statement for " + date + ", which this one does not continue. Remove one of them");
                }
                newest.put(statement.account(), statement);
                balances.put(statement.account(),
                    new Balance(before == null ? statement.opening() : before.opening(), statement.closing()));
            }
            for (final BankStatement statement : newest.values()) {
                if (!statement.date().equals(date)) {
                    throw new BadInputException(file.toString(), statement.line(),
                        "the statement closes on " + statement.date() + ", not on " + date + ". Replace it with the right file");
                }
            }
        }
        entries.flush();
        return balances;
    }

    /** A table without rows has the balance of the day before; null = that is not known. */
    private Balance readTable(final DatedPath path, final LocalDate date, final Consumer<BankEntry> entries) throws IOException {
        for (LocalDate day = date; FileLookup.exists(path.of(day)); day = day.minusDays(1)) {
            final BankStatement statement = bank.format().readTable(path.of(day), path.pattern(), bank.money().currency(), day,
                day.equals(date) ? entries : entry -> {});
            if (statement != null) {
                return new Balance(day.equals(date) ? statement.opening() : statement.closing(), statement.closing());
            }
        }
        return null;
    }

    private boolean counts(final String account, final String currency) {
        return currency.equals(bank.money().currency())
            && (bank.accounts().isEmpty() || bank.accounts().contains(account.replace(" ", "")));
    }
}
