package io.suanpan.input.bill;

import io.suanpan.input.camt.BankEntry;
import io.suanpan.input.camt.BankFiles;
import io.suanpan.input.camt.BankStatement;
import io.suanpan.input.file.BadInputException;
import io.suanpan.input.file.InputFile;
import io.suanpan.input.file.MapSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A bank's statement or notification as the bill of one account: credits are payments, and debits are refunds. */
final class CamtBill implements Bill {
    private static final int MOST_NUMBER = 100;

    private final String currency;
    private final boolean byReference;
    private final boolean refunds;
    private final String account;
    private final BankFiles files;
    private final KeyParts shop;
    private Path path;
    private BillDays days;
    private long compared;
    private long ignored;

    CamtBill(final MapSettings settings, final String currency) {
        this.files = BankFiles.of(settings, "account", "number", "debits", "scope");
        this.shop = Shops.of(settings).of(null, -1, false);
        this.currency = currency;
        this.account = settings.text("account", "").replace(" ", "");
        this.byReference = settings.choice("number", "end-to-end", "reference").equals("reference");
        this.refunds = settings.choice("debits", "refund", "ignore").equals("refund");
    }

    @Override
    public InputFile open(final Path file) throws IOException {
        path = file;
        return files.open(file);
    }

    @Override
    public BillTotals read(final InputFile text, final Consumer<BillRow> rows) throws IOException {
        final List<BankStatement> all = files.read(path, text, entry -> onEntry(entry, rows));
        final List<BankStatement> own = all.stream().filter(statement -> isOwn(statement.account(), statement.currency())).toList();
        final long accounts = own.stream().map(BankStatement::account).distinct().count();
        if (accounts != 1) {
            throw new BadInputException(text.name() + ": must have one account in " + currency + ", or the map must name one as account;"
                + " has " + all.stream().map(statement -> statement.account() + " " + statement.currency()).distinct().toList());
        }
        final Set<String> seen = new HashSet<>();
        for (final BankStatement statement : own) {
            if (!seen.add(statement.id() + ' ' + statement.date() + ' ' + statement.opening() + ' ' + statement.closing())) {
                throw new BadInputException(text.name(), statement.line(), "repeats an earlier statement; delete one of them");
            }
            if (statement.date() != null) {
                cover(statement.date(), statement.line());
            }
        }
        return new BillTotals(compared, null, ignored);
    }

    @Override
    public BillDays days() {
        return days;
    }

    @Override
    public boolean covers(final Kind kind) {
        return (refunds && kind == Kind.REFUND) || kind == Kind.PAYMENT;
    }

    private boolean isOwn(final String otherAccount, final String otherCurrency) {
        return otherCurrency.equals(currency) && (account.isEmpty() || account.equalsIgnoreCase(otherAccount.replace(" ", "")));
    }

    private void cover(final LocalDate date, final long line) {
        final BillDays day = new BillDays(date, date, line);
        days = days == null ? day : days.and(day);
    }

    private void onEntry(final BankEntry entry, final Consumer<BillRow> rows) {
        final Kind kind = entry.amount() < 0 ? Kind.REFUND : Kind.PAYMENT;
        if (!isOwn(entry.account(), entry.currency()) || !entry.hasAmount() || !covers(kind)) {
            ignored++;
            return;
        }
        if (entry.booked() && entry.date() != null) {
            cover(entry.date(), entry.line());
        }
        final String number = Stream.of(byReference ? entry.reference() : "", entry.endToEndId(), entry.reference(), entry.bankReference())
            .filter(text -> !text.isEmpty()).findFirst().orElse("line " + entry.line());
        compared++;
        rows.accept(new BillRow(kind, entry.booked() ? Status.SUCCESS : Status.PENDING, Math.abs(entry.amount()), shortened(number),
            shortened(entry.bankReference()), entry.date() == null ? "" : entry.date().toString(), entry.line()).of(shop, ""));
    }

    /** Free text can be longer than any order number, and can have line breaks. */
    private static String shortened(final String text) {
        return text.codePoints().limit(MOST_NUMBER).map(c -> Character.isISOControl(c) ? ' ' : c)
            .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append).toString();
    }
}
