package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Evidence;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.StatementLineId;
import io.suanpan.client.spool.Spool;
import io.suanpan.input.camt.BankEntry;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Lines of one day's bank statements that name a payout or a bank file. They wait on disk until the statements are verified. One thread.
 */
public final class StatementLines implements Closeable {
    private final LocalDate day;
    private final Spool lines = new Spool();
    /** Sums of the lines that name only a file. */
    private final Map<PayoutNumber, Long> files = new LinkedHashMap<>();
    private final long control;
    private long count;
    private int hash;

    /** Begins the lines of a day; null = those of another file, which the day's statement can repeat. */
    public StatementLines(final SettlementPlan plan, final LocalDate day) throws IOException {
        this.control = plan.controlAccount();
        this.day = day;
    }

    /** Takes a booked movement from {@link BankChargeClassifier}. */
    public void add(final BankEntry entry) {
        final PayoutNumber number = PayoutNumber.of(entry);
        if (number == null || entry.amount() == 0 || entry.isCharge()) {
            return;
        }
        if (number.isFile() && number.account() == control) {
            files.merge(number, entry.amount(), Long::sum);
        } else if (!number.isFile() || number.isStartOf(new PayoutNumber(number.bookDate(), control, true))) {
            add(number, entry.amount(), entry.line(), entry.amount() > 0 && ReportedStatus.blamesAccount(entry.reason()));
        }
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }

    LocalDate day() {
        return day;
    }

    /** Ends the adding. Read the lines with {@link ReportedStatus#read}. */
    Spool statuses() throws IOException {
        files.forEach((number, sum) -> add(number, sum, 1, false));
        files.clear();
        return lines.rewind();
    }

    long count() {
        return count;
    }

    /** Place of the first line; the others follow it. */
    long firstPlace() {
        return StatementLineId.first(day, hash);
    }

    private void add(final PayoutNumber number, final long amount, final long line, final boolean isBadAccount) {
        try {
            new ReportedStatus(number, amount < 0 ? Evidence.DEBIT : Evidence.CREDIT, Math.abs(amount), count++, line, isBadAccount)
                .write(lines);
            hash = (hash + (number + " " + amount).hashCode()) * 0x9E37_79B9;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
