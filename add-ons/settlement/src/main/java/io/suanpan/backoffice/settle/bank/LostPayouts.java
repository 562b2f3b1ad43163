package io.suanpan.backoffice.settle.bank;

import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payout;
import io.suanpan.backoffice.settle.stored.PayoutBook;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.Statement;
import io.suanpan.input.file.AmountForm;
import io.suanpan.input.file.Cells;
import io.suanpan.input.file.CsvTable;
import io.suanpan.input.file.InputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.collections.LongHashSet;

/**
 * Comparison of the dates that a restore has lost with the files that the bank has got. Their repeated settlements know other bills and
 * postings than the first, so only those files tell what has left.
 */
public record LostPayouts(Books books, SettlementPlan plan, Runs runs) {
    /** The task that an operator has until then, and the options of {@code suanpan settle} that end it. */
    public static final String TASK = "the dates that the restore has lost are settled again. Book each withdrawal that the ledger has "
        + "declined, and compare the payouts with the files that the bank has got. Until then, no bank file is written";
    public static final String OPTIONS = " --confirm-restore FILE...";

    /**
     * Lets the plan write bank files again, if the ledger has taken from each merchant what the files have paid it.
     *
     * @throws SettleException if they differ. The output directory then has a list
     */
    public void confirm(final List<Path> files) throws IOException {
        // Payouts of the files that the ledger does not have under their own numbers.
        final Map<PayoutNumber, Long> sent = new HashMap<>();
        for (final Path file : files) {
            read(file, sent);
        }
        if (sent.keySet().stream().noneMatch(number -> number.bookDate().equals(runs.sentBeforeRestore()))) {
            throw new SettleException("the files have no payout of " + runs.sentBeforeRestore() + ", whose file the bank has got. "
                + "Specify the files of all dates after " + runs.knownAtRestore());
        }
        final Path list = plan.output().resolve(Outbox.PROBLEMS + "after-restore.csv");
        try (Problems problems = new Problems(list)) {
            comparePayouts(sent, problems);
            compareRest(sent, problems);
            problems.finish();
            if (problems.count() > 0) {
                throw new SettleException("the ledger differs from the bank's files. Fix all " + problems.count() + " problems in " + list
                    + ", and run this command again:\n  " + String.join("\n  ", problems.first()));
            }
        }
        Files.deleteIfExists(list);
        runs.with(plan, runs.lastEnded(), RunAttribute.COMPARED, 0);
    }

    private void read(final Path path, final Map<PayoutNumber, Long> sent) throws IOException {
        try (InputFile file = InputFile.open(path)) {
            final CsvTable table = CsvTable.open(file, List.of("payout_id", "amount"));
            while (table.next()) {
                onRow(table.cells(), table.column("payout_id"), table.column("amount"), sent);
            }
        }
    }

    private void onRow(final Cells cells, final int id, final int amount, final Map<PayoutNumber, Long> sent) {
        final PayoutNumber number = PayoutNumber.parse(cells.text(id));
        if (number == null || number.isFile() || number.bookDate().isAfter(runs.sentBeforeRestore())) {
            throw cells.bad(id, "must be the id of a payout up to " + runs.sentBeforeRestore() + ", the date of --after-restore");
        }
        try {
            if (number.bookDate().isAfter(runs.knownAtRestore())) {
                sent.put(number, AmountForm.PLAIN.parse(cells.text(amount), plan.decimals()));
            }
        } catch (final NumberFormatException e) {
            throw cells.bad(amount, e.getMessage());
        }
    }

    private void comparePayouts(final Map<PayoutNumber, Long> sent, final Problems problems) throws IOException {
        for (final Run run : runs.all().stream().filter(each -> each.bookDate().isAfter(runs.knownAtRestore())).toList()) {
            new PayoutBook(books, plan).walk(runs, run, payouts -> {
                for (final Payout payout : payouts) {
                    final Long paid = sent.get(payout.number);
                    if (!sent.remove(payout.number, payout.hold.amount()) && payout.money != Payout.Money.WITH_MERCHANT) {
                        problems.add(payout.number.toString(), "is " + plan.money(payout.hold.amount()) + " in the ledger, and "
                            + (paid == null ? "in no file" : plan.money(paid) + " in its file") + ". Run settle --decide " + payout.number
                            + " --as " + (payout.hold.isOpen() ? "rejected" : "returned"));
                    }
                }
            });
        }
    }

    /** An operator books the other payouts, under any number. So only their sum for each merchant can be compared. */
    private void compareRest(final Map<PayoutNumber, Long> sent, final Problems problems) throws IOException {
        final Map<Long, Long> lacking = new TreeMap<>();
        sent.forEach((number, amount) -> lacking.merge(number.account(), amount, Math::addExact));
        final LongHashSet listed = new LongHashSet();
        MerchantList.accounts(plan, listed::add);
        books.forEach(Statement.of(plan.bankAccount()).creditsOnly().fromNs(runs.uncomparedNs()), row -> {
            final long merchant = row.debitAccountId();
            if (row.code() == plan.codes().payout() && row.step() == OrderEvent.Kind.PAYMENT
                && (listed.contains(merchant) || lacking.containsKey(merchant))) {
                lacking.merge(merchant, row.refunded() - row.amount(), Math::addExact);
            }
        });
        for (final Map.Entry<Long, Long> each : lacking.entrySet()) {
            if (each.getValue() != 0) {
                problems.add("account " + each.getKey(), "the files have paid it " + plan.money(Math.abs(each.getValue()))
                    + (each.getValue() < 0 ? " less than you have booked. Refund that. A withdrawal needs another code"
                        : " more than the ledger has booked. Book that by a pay_order by_channel to account " + plan.bankAccount()
                            + ", with the code " + plan.codes().payout()));
            }
        }
    }
}
