package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.parts.Receiver;
import io.suanpan.backoffice.settle.bank.PayoutReview;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.backoffice.settle.stored.UnpaidReason;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Merchants that the newest settlement of a plan has left out. The next one tries them again, so each needs an operator only until its
 * cause is seen to have ended. It changes nothing. For one use.
 */
public final class HeldBackMerchants {
    private final Books books;
    private final SettlementPlan plan;
    private final Runs runs;
    private final Run run;
    private final LongPredicate isListed;
    /** Steps of the run, which send nothing; null = not needed yet. */
    private MerchantChunk trial;
    /** Money of the merchants so far for which the bank account had too little. */
    private long unfunded;

    /**
     * Prepares the list.
     *
     * @param isListed true for an account that any plan has in its list
     */
    public HeldBackMerchants(final Books books, final SettlementPlan plan, final Runs runs, final LongPredicate isListed) {
        this.books = books;
        this.plan = plan;
        this.runs = runs;
        this.isListed = isListed;
        run = runs.lastEnded();
    }

    /** Passes on those with some causes. */
    public void list(final Predicate<UnpaidReason> isWanted, final Receiver<UnpaidItems.Item> listener) throws IOException {
        final Map<Long, Transfer> notes = new LinkedHashMap<>();
        if (run != null && runs.hasUnpaidMerchants(run)) {
            books.forEach(Statement.of(plan.controlAccount()).debitsOnly().fromNs(run.begunNs()), row -> {
                if (row.id().equals(SettlementStep.ARREARS.id(run.bookDate(), SettlementStep.account(row.id())))
                    && isWanted.test(UnpaidReason.of(row))) {
                    notes.put(SettlementStep.account(row.id()), row);
                }
            });
        }
        if (notes.isEmpty()) {
            return;
        }
        final Map<Long, Merchant> rows = new HashMap<>();
        MerchantList.forEach(plan, some -> some.stream().filter(row -> notes.containsKey(row.account()))
            .forEach(row -> rows.put(row.account(), row)));
        final Iterator<Account> accounts = books.accounts(List.copyOf(notes.keySet())).iterator();
        for (final Map.Entry<Long, Transfer> note : notes.entrySet()) {
            final long id = note.getKey();
            final Account account = accounts.next();
            final long amount = account == null ? 0 : Math.max(0, Books.free(account));
            final UnpaidReason cause = rows.containsKey(id) ? presentCause(UnpaidReason.of(note.getValue()), rows.get(id), account)
                : amount > 0 && !isListed.test(id) ? UnpaidReason.UNLISTED : null;
            listener.take(new UnpaidItems.Item(id, null, amount, UnpaidReason.since(note.getValue()), "held back",
                cause == null ? "its cause has ended, and the next settlement pays it" : cause.meaning, cause != null, List.of(),
                cause != null && cause.isOfPayee() ? " --confirm-payee " + id + " --bank-account NUMBER" : null));
        }
    }

    /** Null = nothing is in the way any longer. */
    private UnpaidReason presentCause(final UnpaidReason noted, final Merchant row, final Account account) throws IOException {
        if (row.fault() != null) {
            return UnpaidReason.BAD_ROW;
        }
        return switch (noted) {
            case NEW_BANK_ACCOUNT, CLOSED_BANK_ACCOUNT -> switch (Payees.read(books, List.of(row)).getFirst()) {
                case UNKNOWN -> UnpaidReason.NEW_BANK_ACCOUNT;
                case CLOSED -> UnpaidReason.CLOSED_BANK_ACCOUNT;
                case CONFIRMED -> null;
            };
            case BANK_SHORT -> isFunded(account) ? null : noted;
            case DECLINED -> isUnfrozen(account) ? null : noted;
            // Only a real run shows that an account can get the flag.
            case BAD_ACCOUNT -> account != null && account.has(Flag.NEEDS_CONFIRMATION) ? tryAgain(row) : noted;
            case BAD_ROW, UNCLEAR_PAYOUT, LOST_RESERVE, UNLISTED, WAITING -> tryAgain(row);
        };
    }

    private boolean isFunded(final Account account) {
        unfunded += Math.max(0, Books.free(account));
        return books.accounts(plan.bankAccount()).getFirst().available().orElse(Long.MAX_VALUE) >= unfunded;
    }

    /** Other declines, such as a velocity limit, leave no sign of their end. */
    private boolean isUnfrozen(final Account account) {
        return Stream.of(Flag.DEBIT_FROZEN, Flag.CLOSED).noneMatch(account::has)
            && books.records(Stream.of(SettlementStep.KEEP, SettlementStep.PAYOUT)
                .map(step -> step.id(run.bookDate(), account.id())).toList()).stream()
                .anyMatch(record -> record.result() == Reason.DECLINED && record.reason() == Reason.DEBIT_ACCOUNT_FROZEN);
    }

    private UnpaidReason tryAgain(final Merchant row) throws IOException {
        if (trial == null) {
            trial = new MerchantChunk(books, books, new Schedule(plan, runs, run.bookDate(), Sources.read(books, plan.ledger()),
                PayoutReview.unclear(books, plan, runs, false)), MerchantChunk.Mode.DRY);
        }
        try (MerchantRows none = new MerchantRows(plan.ledger(), 0, run.begunNs(), null)) {
            return trial.settle(List.of(row), none, 0).getFirst().cause;
        }
    }
}
