package io.suanpan.analytics.tables;

import io.suanpan.backoffice.events.BookEvent;
import io.suanpan.backoffice.events.DayCutEvent;
import io.suanpan.backoffice.events.ExpiryEvent;
import io.suanpan.backoffice.events.PaymentEvent;
import io.suanpan.backoffice.postings.Movement;
import io.suanpan.engine.command.AccountFlags;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.TrialBalanceRecord;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerNames;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Turns the state of a ledger into rows: accounts, names, and the balances at a day-cut. */
final class StateRows {
    private final Stage stage;
    private final Ledger ledger;

    StateRows(final Stage stage, final Ledger ledger) {
        this.stage = stage;
        this.ledger = ledger;
    }

    /**
     * Adds the balances at a day-cut of the entry that the ledger has applied last.
     *
     * @param later events of that entry after the cut; the ledger has them already
     */
    void addClosing(final DayCutEvent cut, final List<BookEvent> later) throws SQLException, IOException {
        final Map<Long, Balances> atCut = balancesBefore(later);
        final AccountWalk account = new AccountWalk(ledger);
        while (account.next() && account.sequence() < cut.sequence()) {
            final Balances closing = atCut.getOrDefault(account.id(), account.balances());
            balances(Table.CLOSING_BALANCES, account, closing).number(closing.unconfirmed()).end();
            stage.writeIfFull();
        }
        for (final TrialBalanceRecord sums : cut.totals()) {
            stage.rows(Table.TRIAL_BALANCES).begin(sums.ledger()).number(sums.code()).number(sums.debitsPending())
                .number(sums.debitsPosted()).number(sums.creditsPending()).number(sums.creditsPosted()).end();
        }
    }

    /** Balances of each account before its first posting among some events. */
    private static Map<Long, Balances> balancesBefore(final List<BookEvent> events) {
        final Map<Long, Balances> before = new HashMap<>();
        for (final BookEvent event : events) {
            final List<Movement> movements = event instanceof PaymentEvent payment ? payment.movements()
                : event instanceof ExpiryEvent expiry ? List.of(expiry.movement()) : List.of();
            for (final Movement movement : movements) {
                final Balances debit = movement.posting().debit();
                final Balances credit = movement.posting().credit();
                before.putIfAbsent(debit.accountId(), new Balances(debit.accountId(), debit.version() - 1,
                    debit.debitsPending() - movement.pending(), debit.debitsPosted() - movement.posted(), debit.creditsPending(),
                    debit.creditsPosted(), debit.unconfirmed() - movement.posting().debitUnconfirmedChange()));
                before.putIfAbsent(credit.accountId(), new Balances(credit.accountId(), credit.version() - 1, credit.debitsPending(),
                    credit.debitsPosted(), credit.creditsPending() - movement.pending(), credit.creditsPosted() - movement.posted(),
                    credit.unconfirmed() - movement.posting().creditUnconfirmedChange()));
            }
        }
        return before;
    }

    /** Adds the accounts and names as they are now. */
    void addCurrent() {
        final AccountWalk account = new AccountWalk(ledger);
        while (account.next()) {
            final Names names = LedgerNames.ofAccount(ledger, account.id());
            final int flags = account.flags();
            balances(Table.ACCOUNTS, account, account.balances()).text(names.name()).text(names.owner()).text(guard(flags))
                .number(account.creditLimit()).flag((flags & AccountFlags.CLOSED) != 0).flag((flags & AccountFlags.DEBIT_FROZEN) != 0)
                .flag((flags & AccountFlags.CREDIT_FROZEN) != 0).time(account.timestamp())
                .userData(new Id128(account.userData128Hi(), account.userData128Lo()), account.userData64(), account.userData32())
                .flag((flags & AccountFlags.NEEDS_CONFIRMATION) != 0).number(account.unconfirmed())
                .numberIf(account.available() != ResultFrame.NONE, account.available()).end();
        }
        for (final Names.Subject subject : Names.Subject.values()) {
            for (final Map.Entry<Long, String> name : LedgerNames.ofCodes(ledger).all(subject).entrySet()) {
                stage.rows(Table.NAMES).begin().text(subject.name().toLowerCase(Locale.ROOT)).number(name.getKey()).text(name.getValue())
                    .end();
            }
        }
    }

    private static String guard(final int flags) {
        return (flags & AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) != 0 ? "debits_must_not_exceed_credits"
            : (flags & AccountFlags.CREDITS_MUST_NOT_EXCEED_DEBITS) != 0 ? "credits_must_not_exceed_debits" : null;
    }

    private Rows balances(final Table table, final AccountWalk account, final Balances balances) {
        return stage.rows(table).begin(account.ledger()).number(account.id()).number(account.code()).number(balances.version())
            .number(balances.debitsPending()).number(balances.debitsPosted()).number(balances.creditsPending())
            .number(balances.creditsPosted()).number(balances.creditsPosted() - balances.debitsPosted());
    }
}
