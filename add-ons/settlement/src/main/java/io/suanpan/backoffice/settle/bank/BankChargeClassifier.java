package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.input.camt.BankEntry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Decides which lines of a bank statement are bank charges. A line with a payout's id and a matching amount is none, whatever its
 * transaction code or text says. The lines keep their order. One thread.
 */
public final class BankChargeClassifier implements Consumer<BankEntry> {
    /** A debit can have a payout and its fee, which is at most this part of it. */
    private static final int FEE_PART = 10;

    private final Books books;
    private final Consumer<BankEntry> receiver;
    private final List<BankEntry> lines = new ArrayList<>();
    private final Map<PayoutNumber, Long> files = new HashMap<>();

    public BankChargeClassifier(final Books books, final Consumer<BankEntry> receiver) {
        this.books = books;
        this.receiver = receiver;
    }

    @Override
    public void accept(final BankEntry line) {
        if (lines.add(line) && lines.size() == Books.BATCH) {
            flush();
        }
    }

    /** Passes on the lines that wait. */
    public void flush() {
        final List<PayoutNumber> numbers = lines.stream().map(line -> line.isCharge() ? PayoutNumber.of(line) : null).toList();
        final Iterator<Transfer> holds = books.records(numbers.stream().filter(Objects::nonNull).map(PayoutNumber::holdId).toList())
            .iterator();
        for (int i = 0; i < lines.size(); i++) {
            final BankEntry line = lines.get(i);
            final long paid = numbers.get(i) == null ? 0 : amount(numbers.get(i), holds.next());
            receiver.accept(line.isCharge() && !isCharge(line, numbers.get(i), paid) ? line.withoutMark() : line);
        }
        lines.clear();
    }

    /** A word makes no credit a charge: money that has come "less fees" belongs to somebody. */
    private static boolean isCharge(final BankEntry line, final PayoutNumber number, final long paid) {
        final long amount = Math.abs(line.amount());
        if (line.amount() < 0) {
            return amount < paid || amount - paid > paid / FEE_PART;
        }
        return line.mark() == BankEntry.Mark.CHARGE && (number == null || number.isFile() || amount < paid - amount);
    }

    /** 0 = the ledger has no such payout or file. */
    private long amount(final PayoutNumber number, final Transfer hold) {
        if (number.isFile()) {
            return files.computeIfAbsent(number, this::total);
        }
        return hold.result() == Reason.OK ? hold.amount() : 0;
    }

    private long total(final PayoutNumber file) {
        final boolean isOurs = books.record(SettlementStep.TURN.id(file.bookDate(), file.account())).result() != Reason.NOT_FOUND;
        final Run run = isOurs ? new Runs(books, file.account()).of(file.bookDate()) : null;
        return run == null ? 0 : run.total();
    }
}
