package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.bank.BankAnswers;
import io.suanpan.backoffice.settle.bank.StatementLines;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.confirm.Unreconciled;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Settlement on a node with {@code history.keep-for}. */
class ForgottenPostingsTest {
    private static final long WRAP = 1L << Integer.SIZE;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(longs = {WRAP / 2 - 3, WRAP - 3})
    void shouldPayMerchantsThatReturnOrAreNew(final long records) throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(records)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, Acquirer.DAILY).merchants(3);
            shop.pay(1, 4_000);
            shop.pay(2, 5_000);
            assertEquals(Map.of(1, 4_000L, 2, 5_000L), shop.night());
            pause(ledger, shop);
            shop.merchants(1);
            IntStream.of(1, 3, 4).forEach(merchant -> shop.pay(merchant, merchant));
            final LocalDate date = shop.cut();
            shop.pay(1, 70);
            ledger.otherBusiness();
            shop.settlement().run(date);
            assertEquals(Map.of(3, 3L, 4, 4L), shop.payouts(date));
            shop.settlement().confirmPayee(shop.account(1), "001");
            assertEquals(Map.of(1, 71L), shop.night());
        }
    }

    @Test
    void shouldNotLetARecordWithoutAPayoutHideThatTheLastBankAccountIsForgotten() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY,
                Acquirer.DAILY + ", terms.default.minimum = 50").merchants(1);
            shop.pay(1, 4_000);
            shop.night();
            pause(ledger, shop);
            shop.list(List.of(shop.rows().getFirst().replace(",001,", ",009,")));
            for (final long amount : List.of(10L, 60L)) {
                shop.pay(1, amount);
                assertEquals(Map.of(), shop.night());
            }
            shop.settlement().confirmPayee(shop.account(1), "009");
            assertEquals(Map.of(1, 70L), shop.night());
        }
    }

    @Test
    void shouldPayBalanceAndReserveWhosePostingsAreAllForgotten() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final String terms = "terms.default.reserve { percent = 10, days = 1 }, terms.default.cycle = ";
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, terms + "\"T+0\"")
                .merchant("default", true).merchant("default", true);
            shop.pay(1, 4_000);
            assertEquals(Map.of(1, 3_600L), shop.night());
            shop.pay(2, 50);
            shop.plan(terms + "paused");
            pause(ledger, shop);
            shop.plan(terms + "\"T+0\"");
            shop.settlement().confirmPayee(shop.account(1), "001");
            assertEquals(Map.of(1, 400L, 2, 45L), shop.night());
            assertEquals(Map.of(2, 5L), shop.night());
            pause(ledger, shop);
            assertEquals(Map.of(), shop.night());
            assertEquals(0, Runs.read(shop.client, shop.control).last().problems());
        }
    }

    @Test
    void shouldKeepAReserveOfForgottenSalesBesideLaterOnes() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final String terms = "terms.default.reserve { percent = 10, days = 1 }, terms.default.cycle = ";
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, terms + "paused").merchant("default", true);
            shop.pay(1, 4_000);
            shop.night();
            pause(ledger, shop);
            shop.plan(terms + "\"T+0\"");
            shop.pay(1, 100);
            assertEquals(Map.of(1, 3_690L), shop.night());
            assertEquals(Map.of(1, 410L), shop.night());
        }
    }

    @Test
    void shouldNotShowAForgottenReserveAsCarriedForward() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY,
                "terms.default { reserve { percent = 10, days = 5 }, cycle = \"T+0\" }").merchant("default", true);
            shop.pay(1, 4_000);
            shop.night();
            final PayoutNumber number = new PayoutNumber(Acquirer.FIRST_DAY, shop.account(1), false);

            final String json = new PayoutBooks(new Books(ledger.client), number.holdId()).show(number);

            assertTrue(json.contains("\"lines\":{\"due\":4000,\"other\":-400}"), json);
        }
    }

    @Test
    void shouldReportAReserveThatOutlastsTheHistory() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY,
                "terms.default { reserve { percent = 10, days = 5 }, cycle = \"T+0\" }").merchant("default", true);
            shop.pay(1, 4_000);
            shop.night();
            pause(ledger, shop);
            assertEquals(0, Runs.read(shop.client, shop.control).last().problems());

            shop.pay(1, 100);
            final LocalDate date = shop.cut();
            shop.settlement().confirmPayee(shop.account(1), "001");
            shop.settlement().run(date);

            assertEquals(Map.of(1, 90L), shop.payouts(date));
            assertEquals(1, Runs.read(shop.client, shop.control).last().problems());
        }
    }

    @Test
    void shouldNotPayForgottenPostingsBeforeTheyAreDue() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, Acquirer.DAILY).merchants(1);
            final LocalDate date = shop.cut();
            shop.pay(1, 4_000);
            ledger.forgetBefore(ledger.otherBusiness());
            shop.settlement().run(date);
            assertEquals(Map.of(), shop.payouts(date));
            assertEquals(Map.of(1, 4_000L), shop.night());
        }
    }

    /** A rebuild brings these rows back, so they are not forgotten. */
    @Test
    void shouldNotPayOutTheReserveOfLostSales() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY,
                "terms.default { reserve { percent = 10, days = 5 }, cycle = \"T+0\" }").merchant("default", true);
            shop.pay(1, 4_000);
            ledger.otherBusiness();
            shop.pay(1, 100);
            final LocalDate date = shop.cut();
            ledger.damage(true);
            shop.settlement().run(date);
            assertEquals(Map.of(), shop.payouts(date));
            assertEquals(1, Runs.read(shop.client, shop.control).last().problems());

            ledger.damage(false);
            assertEquals(Map.of(1, 3_690L), shop.night());
        }
    }

    @Test
    void shouldNotGiveBackAPayoutWhileItsReturnByHandMayBeLost() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, Acquirer.DAILY).merchants(1);
            shop.pay(1, 700);
            final LocalDate date = shop.cut();
            shop.settlement().run(date);
            shop.answer(date, 1, "paid");
            shop.send(Acquirer.identified(Command.transfer()).debitAccountId(shop.bank).creditAccountId(shop.account(1)).amount(700)
                .ledger(156).code(11));
            ledger.otherBusiness();

            ledger.damage(true);
            assertThrows(SettleException.class, () -> shop.answer(date, 1, "returned"));

            ledger.damage(false);
            shop.answer(date, 1, "returned");
            assertEquals(700, shop.free(shop.account(1)));
        }
    }

    @Test
    void shouldAskForAPersonsWordOnForgottenSalesThatNeedABill() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(1_000)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY,
                "missing-bill = wait, terms.default.cycle = paused")
                .merchants(1);
            final Books books = new Books(ledger.client);
            shop.pay(1, 4_000);
            shop.night();
            pause(ledger, shop);
            shop.plan("missing-bill = wait, " + Acquirer.DAILY);
            assertEquals(List.of(Map.of(), Map.of()), List.of(shop.night(), shop.night()));

            final Unreconciled task = new Confirmations(books, 156, List.of(shop.plan()), shop.today).unreconciled().getFirst();
            assertTrue(task.text("40.00").contains("has forgotten"), task::toString);
            Confirmations.confirmSource(books, task.source(), task.until());
            assertEquals(Map.of(1, 4_000L), shop.night());
        }
    }

    @Test
    void shouldKnowTheBalancesBeforeEachKindOfRow() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final UnaryOperator<Command> of = command -> command.debitAccountId(1).creditAccountId(2).amount(50).ledger(156).code(1);
            final Books books = new Books(ledger.client);
            final List<Command> steps = List.of(of.apply(Command.transfer()), of.apply(Command.hold()), of.apply(Command.hold()),
                of.apply(Command.hold()), Command.capture(new UUID(1, 1)), Command.release(new UUID(1, 2)), Command.reverse(new UUID(1, 3)),
                Command.refund(new UUID(1, 0)).amount(7));
            for (int i = 0; i < steps.size(); i++) {
                final List<Account> before = books.accounts(1, 2);
                books.require("a step", List.of(steps.get(i).id(new UUID(1, i))));
                final long timeNs = books.records(List.of(new UUID(1, i))).get(0).timestampNs();
                before
                    .forEach(
                        account -> assertEquals(new PastBalances(account.debitsPosted(), account.creditsPosted(), account.debitsPending()),
                            PastBalances.before(books, account.id(), timeNs)));
            }
        }
    }

    /** Otherwise a rejection would free money without waiting for the bank's statement. */
    @Test
    void shouldRememberThatStatementsDecide() throws IOException {
        try (ForgetfulLedger ledger = new ForgetfulLedger(WRAP - 3)) {
            final Acquirer shop = new Acquirer(ledger.client, directory, Acquirer.FIRST_DAY, Acquirer.DAILY).merchants(1);
            for (int night = 0; night < 3; night++) {
                final long keptNs = ledger.otherBusiness();
                shop.night();
                try (StatementLines lines = new StatementLines(shop.plan(), shop.today)) {
                    new BankAnswers(shop.client, shop.plan()).note(lines, shop.today.minusDays(1));
                }
                ledger.forgetBefore(keptNs);
                assertEquals(Acquirer.FIRST_DAY.plusDays(1), Runs.read(shop.client, shop.control).firstStatement());
            }
        }
    }

    /** Lets the node forget all but one more night. */
    private static void pause(final ForgetfulLedger ledger, final Acquirer shop) throws IOException {
        final long keptNs = ledger.otherBusiness();
        assertEquals(Map.of(), shop.night());
        ledger.forgetBefore(keptNs);
        ledger.otherBusiness();
    }
}
