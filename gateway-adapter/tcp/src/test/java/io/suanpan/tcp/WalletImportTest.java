package io.suanpan.tcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.ImportException;
import io.suanpan.client.ImportReport;
import io.suanpan.client.OpeningBalance;
import io.suanpan.client.Outcome;
import io.suanpan.client.Subject;
import io.suanpan.client.WalletImport;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The import of the client, on a ledger without a history that has room for 1,000 accounts and remembers 64 transfers. */
class WalletImportTest {
    private static final int REMEMBERED = 64;
    private static final int CODE = 2004;

    private final Bank bank = new Bank(REMEMBERED);
    private final List<String> faults = new ArrayList<>();
    private final List<WalletImport> imports = new ArrayList<>();
    private long lastId;

    @AfterEach
    void closeBank() throws IOException {
        for (final WalletImport each : imports) {
            each.close();
        }
        bank.close();
    }

    @Test
    void shouldBookNothingTwiceWhateverTheSecondSourceSays() throws IOException {
        assertCounts("3 3 0 0 0", open(wallet(11, 100), wallet(12, 0), wallet(13, 50).frozen(20)).run());
        pay(11, 12, 30);
        assertCounts("1 2 2 0 0", open(wallet(14, 5), wallet(13, 50).frozen(20), wallet(12, 0), wallet(11, 100)).run());

        final OpeningBalance[] changed = {wallet(11, 101), wallet(12, 9), wallet(13, 70), wallet(15, 1)};
        open(changed).run();
        assertFaults("11: account 11 was imported with 100, not 101", "12: account 12 was imported with 0, not 9",
            "13: account 13 was imported with 50 and 20 frozen, not 70");
        assertNull(account(15));
        assertCounts("1 1 0 3 0", add(create().keepUsed(true), changed).run());
        assertEquals(List.of(70L, 30L, 50L, 5L, 1L), LongStream.rangeClosed(11, 15).mapToObj(this::available).toList());
        assertEquals(176, account(1).debitsPosted());
    }

    /** Both have checked before one books. The second finds an empty account, and ids that the node has forgotten. */
    @Test
    void shouldBookOnceIfTwoImportsOverlap() throws IOException {
        send(Command.openAccount(12).ledger(Bank.CNY).code(CODE).debitsMustNotExceedCredits());
        final WalletImport late = open(wallet(11, 100), wallet(12, 7), wallet(13, 60).frozen(40).frozenAccountId(23));
        assertEquals(3, late.check().due());
        open(wallet(11, 100), wallet(12, 7), wallet(13, 100).frozenAccountId(23)).run();
        LongStream.range(0, 4 * REMEMBERED).forEach(i -> pay(Bank.CHANNEL, Bank.MERCHANT, 1));
        assertCounts("0 2 0 0 1", late.run());
        assertFaults("13: account 13 has postings and a balance of 100, but no opening balance that the node knows");
        assertEquals(207, account(1).debitsPosted());
    }

    @Test
    void shouldContinueAfterADeclineHasBurntItsIds() throws IOException {
        send(Command.openAccount(1).ledger(Bank.CNY).code(1));
        final OpeningBalance[] wallets = {wallet(11, 100), wallet(12, 5).frozen(1)};
        final WalletImport first = open(wallets);
        first.check();
        send(Command.freeze(1, Command.Side.DEBIT));
        assertTrue(assertThrows(ImportException.class, first::run).getMessage().contains("account 11 as debit_account_frozen"));
        assertNull(account(11));
        open(wallets).run();
        assertFaults("0: account 1, which the import books against, is closed or frozen");
        send(Command.unfreeze(1, Command.Side.DEBIT));
        assertCounts("2 2 0 0 0", open(wallets).run());
        pay(11, 12, 1);
        assertCounts("0 0 2 0 0", open(wallets).run());
    }

    @Test
    void shouldListAllThatTheLedgerWouldRefuse() throws IOException {
        send(Command.openAccount(11).ledger(840).code(CODE), Command.openAccount(12).ledger(Bank.CNY).code(7),
            Command.openAccount(13).ledger(Bank.CNY).code(CODE),
            Command.openAccount(14).ledger(Bank.CNY).code(CODE).debitsMustNotExceedCredits(), Command.freeze(14, Command.Side.CREDIT));
        final WalletImport wallets = open(wallet(1, 1), wallet(11, 1), wallet(12, 1), wallet(13, 1), wallet(14, 1),
            wallet(15, Long.MAX_VALUE));
        for (int id = 100; id < 1_201; id++) {
            wallets.add(wallet(id, 1).frozen(1).name("n"));
        }
        final long transfers = bank.engine.status().transfers();
        wallets.expectTotal(wallets.total()).run();
        assertFaults("1: account 1 is the one", "15: the sum of all wallets passes", "11: account 11 exists with ledger 840",
            "12: account 12 exists with code 7", "13: account 13 exists with another overdraft constraint",
            "14: account 14 is closed or frozen",
            "0: the import needs room for 1,102 accounts, and the node has 993 free. Run suanpan grow --accounts 1109",
            "0: the import needs room for 1,101 names", "0: the import needs room for 1,101 holds");
        assertEquals(transfers, bank.engine.status().transfers());
        assertNull(account(100));
    }

    @Test
    void shouldTryTheLargestWalletOutAndNeedNoRoomForTextsThatExist() throws IOException {
        send(Command.openAccount(1).ledger(Bank.CNY).code(1), Command.dayCut(LocalDate.of(2020, 1, 1)), Command.setVelocity(1, 50, 0));
        open(wallet(11, 1), wallet(12, 51)).run();
        assertFaults("12: the ledger declines account 12 as exceeds_velocity_amount");
        assertNull(account(11));

        final WalletImport wallets = create();
        for (int id = 100; id < 700; id++) {
            send(Command.openAccount(id).ledger(Bank.CNY).code(CODE).debitsMustNotExceedCredits(), Subject.account(id).setOwner("old"));
            wallets.add(wallet(id, 0).owner("new"));
        }
        assertCounts("600 600 0 0 0", wallets.expectTotal(0).run());
        assertEquals("new", bank.client.execute(Subject.account(699).readOwner()));
    }

    @Test
    void shouldBookNothingWithoutTheRightTotal() throws IOException {
        final WalletImport wallets = create();
        wallets.add(wallet(11, 150));
        assertTrue(assertThrows(IllegalStateException.class, wallets::run).getMessage().contains("expectTotal"));
        wallets.expectTotal(150_000).run();
        assertFaults("0: the amounts add up to 150 minor units, but the stated total is 150000");
        assertThrows(IllegalStateException.class, () -> wallets.expectTotal(150));
        assertNull(account(11));
    }

    private static OpeningBalance wallet(final long id, final long balance) {
        return new OpeningBalance(id, id, CODE, balance);
    }

    private WalletImport create() {
        final WalletImport wallets = new WalletImport(bank.client, Bank.CNY, 1, (row, text) -> faults.add(row + ": " + text));
        imports.add(wallets);
        return wallets;
    }

    private WalletImport open(final OpeningBalance... wallets) throws IOException {
        return add(create(), wallets);
    }

    private WalletImport add(final WalletImport to, final OpeningBalance... wallets) throws IOException {
        for (final OpeningBalance wallet : wallets) {
            to.add(wallet);
        }
        return to.expectTotal(to.total());
    }

    private void pay(final long from, final long to, final long amount) {
        send(Bank.pay(from, to, amount).id(++lastId));
    }

    private void send(final Command... commands) {
        final Batch batch = new Batch();
        List.of(commands).forEach(batch::add);
        bank.client.execute(batch).forEach(outcome -> assertEquals(Outcome.Status.SUCCEEDED, outcome.status(), outcome::text));
    }

    private Account account(final long id) {
        return bank.client.execute(Account.read(id));
    }

    private long available(final long id) {
        return account(id).available().orElseThrow();
    }

    private void assertCounts(final String bookedEqualMovedKeptDifferent, final ImportReport report) {
        assertEquals(bookedEqualMovedKeptDifferent,
            report.booked() + " " + report.equal() + " " + report.moved() + " " + report.kept() + " " + report.differences(),
            faults::toString);
    }

    private void assertFaults(final String... beginnings) {
        assertEquals(beginnings.length, faults.size(), faults::toString);
        for (int i = 0; i < beginnings.length; i++) {
            assertTrue(faults.get(i).startsWith(beginnings[i]), faults.get(i));
        }
        faults.clear();
    }
}
