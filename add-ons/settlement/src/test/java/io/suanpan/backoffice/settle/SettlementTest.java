package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.engine.file.FileTree;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettlementTest extends OnLedger {
    @Test
    void shouldPayNetOfRefundsFeesAndChargebacks() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", statement-files = csv").merchants(2);
        final UUID payment = books.pay(1, 10_000);
        books.send(books.charge(1, 60, 2));
        books.send(books.refund(payment, 1_000));
        books.send(books.charge(1, 500, 60));
        books.send(books.charge(1, 7, 30));
        final LocalDate date = books.cut();
        books.pay(1, 99);

        final SettleReport dry = books.settlement().dryRun(date);
        assertEquals(List.of(1L, 8_433L, 0L), List.of(dry.payouts(), dry.total(), books.held()));
        assertFalse(Files.exists(books.home.resolve("out")));
        assertEquals(List.of(), Runs.read(books.client, books.control).all());

        assertEquals(SettleReport.Outcome.SETTLED, books.settlement().run(date).outcome());
        assertEquals(Map.of(1, 8_433L), books.payouts(date));
        assertEquals(Map.of(1, Map.of("payments", 10_000L, "fees", -60L, "refunds", -1_000L, "chargebacks", -500L, "other", -7L)),
            books.statements(date));
        assertEquals(List.of(8_433L, 99L), List.of(books.held(), books.free(books.account(1))));
        assertTrue(
            Files.readString(books.home.resolve("out/statements-" + date + "/" + books.account(1) + ".csv")).contains("payout,84.33"));
    }

    /** The account has no money, and no posting since the run before. */
    @Test
    void shouldListPostingsThatCancelEachOtherOnTheirPayday() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        assertEquals(Map.of(), books.night());
        final LocalDate before = books.cut();
        books.send(books.refund(books.pay(1, 500), 500));
        books.settlement().run(before);
        assertEquals(Map.of(), books.statements(before));
        assertEquals(Map.of(), books.night());
        assertEquals(Map.of(1, Map.of("payments", 500L, "refunds", -500L)), books.statements(before.plusDays(1)));
        assertEquals(Map.of(), books.night());
        assertEquals(Map.of(), books.statements(before.plusDays(2)));
    }

    @Test
    void shouldKeepAReserveAndReleaseItWhenDue() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", terms.default.reserve { percent = 12.5, days = 2 }").merchant("default", true);
        books.pay(1, 1_007);
        assertEquals(Map.of(1, 882L), books.night());
        books.pay(1, 2_000);
        assertEquals(Map.of(1, 1_750L), books.night());
        books.send(Acquirer.identified(Command.transfer()).debitAccountId(books.reserve(1)).creditAccountId(books.channel).amount(25)
            .ledger(156).code(61));
        assertEquals(Map.of(1, 100L), books.night());
        assertEquals(Map.of(1, 250L), books.night());
        assertEquals(Map.of(), books.night());
        assertEquals(0, books.free(books.reserve(1)));
    }

    @Test
    void shouldLetARefundAfterSettlementComeFromWhereThePlanSays() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + """
            , terms.advance { cycle = "T+0", refunds.advance = 500 }
            terms.reserve { cycle = "T+0", reserve { percent = 30, days = 9 }, refunds.from-reserve = true }
            """).merchant("default", false).merchant("advance", false).merchant("reserve", true);
        final List<UUID> payments = List.of(books.pay(1, 1_000), books.pay(2, 1_000), books.pay(3, 1_000));
        assertEquals(Map.of(1, 1_000L, 2, 1_000L, 3, 700L), books.night());

        assertEquals(Reason.EXCEEDS_CREDITS, books.client.execute(books.refund(payments.get(0), 1)).reason());
        assertEquals(Reason.EXCEEDS_CREDITS, books.client.execute(books.refund(payments.get(1), 501)).reason());
        assertEquals(Reason.EXCEEDS_CREDITS, books.client.execute(books.refund(payments.get(2), 301)).reason());
        books.send(books.refund(payments.get(1), 500));
        books.send(books.refund(payments.get(2), 200));
        assertEquals(Map.of(), books.night());
        assertEquals(Map.of(2, Map.of("refunds", -500L, "carried_forward", 500L), 3, Map.of("refunds", -200L, "reserve_released", 200L)),
            books.statements(books.today.minusDays(1)));
        assertEquals(100, books.client.execute(Account.read(books.account(3))).creditLimit());

        books.pay(2, 800);
        assertEquals(Map.of(2, 300L), books.night());
        assertEquals(Map.of("brought_forward", -500L, "payments", 800L), books.statements(books.today.minusDays(1)).get(2));
    }

    @Test
    void shouldPaySkippedDaysOnceAndRefuseOpenOnes() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        final LocalDate first = books.cut();
        books.pay(1, 20);
        assertRefused("is not closed", () -> books.settlement().run(books.today));
        assertEquals(Map.of(1, 120L), books.night());
        assertEquals(SettleReport.Outcome.COVERED, books.settlement().run(first).outcome());
        assertEquals(SettleReport.Outcome.ALREADY_SETTLED, books.settlement().run(first.plusDays(1)).outcome());
        assertEquals(120, books.held());
    }

    @Test
    void shouldKeepAReserveOnceWhenTheCycleChanges() throws IOException {
        final String reserve = ", terms.default.reserve { percent = 10, days = 99 }";
        final Acquirer books = acquirer(Acquirer.DAILY + reserve).merchant("default", true);
        books.pay(1, 1_000);
        books.night();
        books.plan("terms.default.cycle = \"T+3\"" + reserve);
        books.pay(1, 2_000);
        assertEquals(Map.of(), books.night());
        books.plan(Acquirer.DAILY + reserve);
        books.pay(1, 4_000);
        assertEquals(Map.of(1, 5_400L), books.night());
        assertEquals(700, books.free(books.reserve(1)));
    }

    @Test
    void shouldWriteTheBankFileOnceAndAgainOnlyOnRequest() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(2);
        books.pay(1, 100);
        books.pay(2, 200);
        books.night();
        final LocalDate date = books.today.minusDays(1);
        final String first = Files.readString(books.file("payouts", date));
        final String statements = Files.readString(books.file("statements", date));
        books.pay(1, 5);
        books.night();
        FileTree.delete(books.home.resolve("out"));

        assertEquals(List.of(), books.settlement().run(date).files());
        books.settlement().rewrite(date, false);
        assertEquals(List.of("statements-" + date + ".csv"), books.outputs());
        assertEquals(statements, Files.readString(books.file("statements", date)));

        books.list(books.rows().stream().map(row -> row.replace(",001,", ",009,")).toList());
        assertRefused("would differ", () -> books.settlement().rewrite(date, true));
        books.list(books.rows());
        books.settlement().rewrite(date, true);
        assertEquals(first, Files.readString(books.file("payouts", date)));

        books.answer(date, 1, "paid");
        assertRefused("has answered", () -> books.settlement().rewrite(date, true));
        assertEquals(205, books.held());
    }

    @Test
    void shouldNotWriteTheBankFileAgainFromACopyOfTheDirectory() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        final LocalDate date = books.cut();
        final Path hidden = settleWithoutFiles(books, date);
        final byte[] copy = Files.readAllBytes(hidden);
        assertEquals(SettleReport.Outcome.ALREADY_SETTLED, books.settlement().rewrite(date, true).outcome(), "it was not lost");
        Files.delete(books.file("payouts", date));

        Files.createDirectory(hidden.getParent());
        Files.write(hidden, copy);
        Files.createFile(hidden.resolveSibling("statements-" + date + ".csv.part"));
        assertEquals(List.of(), books.settlement().run(date).files());
        assertEquals(List.of("statements-" + date + ".csv"), books.outputs());
    }

    @Test
    void shouldNotWriteTheBankFileAgainWhenALostDirectoryComesBack() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        final LocalDate date = books.cut();
        settleWithoutFiles(books, date);
        books.plan(Acquirer.DAILY + ", output = elsewhere");
        assertEquals(2, books.settlement().rewrite(date, true).files().size());
        books.plan(Acquirer.DAILY);
        assertEquals(List.of(books.file("statements", date)), books.settlement().run(date).files());
    }

    /** Ends a run as if it was killed behind its last mark. Returns its hidden bank file. */
    private static Path settleWithoutFiles(final Acquirer books, final LocalDate date) throws IOException {
        final Path obstacle = Files.createDirectory(books.home.resolve("obstacle"));
        assertThrows(IOException.class, () -> new Settlement(books.client, books.plan(),
            (done, all) -> assertDoesNotThrow(() -> Files.move(obstacle, books.file("payouts", date)))).run(date));
        Files.delete(books.file("payouts", date));
        return books.home.resolve("out").resolve(books.outputs().get(0)).resolve(books.file("payouts", date).getFileName());
    }

    @Test
    void shouldStopIfTheFilesAreAheadOfTheLedger() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        Files.createDirectory(books.home.resolve("out"));
        Files.createFile(books.file("statements", books.cut()));
        assertRefused("restored", books::night);
        assertEquals(0, books.held());
    }

    @Test
    void shouldGoOnPastMerchantsThatCannotBePaid() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", terms.kept { cycle = \"T+0\", reserve { percent = 10, days = 5 } }")
            .merchants(2).merchant("kept", true);
        IntStream.of(1, 2, 3).forEach(merchant -> books.pay(merchant, 100));
        books.send(Command.freeze(books.account(1), Command.Side.DEBIT));
        books.send(Command.freeze(books.reserve(3), Command.Side.CREDIT));
        books.list(Stream.concat(books.rows().stream(), Stream.of(books.account(77) + ",Nobody,1,default,")).toList());
        final LocalDate date = books.cut();

        assertEquals(3, books.settlement().run(date).problems());
        assertEquals(Map.of(2, 100L), books.payouts(date));
        final String problems = Files.readString(books.file("problems", date));
        assertTrue(Stream.of("debit_account_frozen", "credit_account_frozen", "does not exist").allMatch(problems::contains), problems);

        books.send(Command.unfreeze(books.account(1), Command.Side.DEBIT));
        books.send(Command.unfreeze(books.reserve(3), Command.Side.CREDIT));
        assertEquals(3, books.settlement().run(date).problems());
        assertEquals(Map.of(1, 100L, 3, 90L), books.night());
    }

    @Test
    void shouldPayWhatAnExpiredHoldFrees() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        final Supplier<Command> hold = () -> Acquirer.identified(Command.hold()).debitAccountId(books.account(1))
            .creditAccountId(books.channel)
            .amount(30).ledger(156).code(9);
        books.send(Acquirer.identified(Command.reverse(books.send(hold.get()).id())));
        books.send(hold.get().timeoutS(3_600));
        assertEquals(Map.of(1, 70L), books.night());
        ledger.advance(Duration.ofDays(400));
        assertEquals(Map.of(1, 30L), books.night());
        assertEquals(Map.of(1, Map.of("holds", 30L)), books.statements(books.today.minusDays(1)));
        assertEquals(Map.of(), books.night());
        assertEquals(100, books.held());
    }

    @Test
    void shouldBringForwardWhatIsOlderThanTheStart() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchant("default", true);
        books.pay(1, 1_000);
        books.cut();
        books.plan(Acquirer.DAILY + ", terms.default.reserve { percent = 10, days = 5 }, start = " + books.today);
        IntStream.range(0, 100).forEach(i -> books.pay(1, 1));
        assertEquals(Map.of(1, 1_090L), books.night());
        assertEquals(Map.of("brought_forward", 1_000L, "payments", 100L, "reserve_kept", -10L),
            books.statements(books.today.minusDays(1)).get(1));
    }

    @Test
    void shouldNotPayAMerchantThatTwoPlansHave() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        books.night();
        books.send(Command.openAccount(books.control + 1).ledger(156).code(1));
        books.plan(Acquirer.DAILY + ", output = other, control-account = " + (books.control + 1));
        assertEquals(0, books.settlement().run(books.today.minusDays(1)).payouts());
        assertEquals(100, books.held());
    }

    @Test
    void shouldPayNoAccountOfAnotherKind() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(2);
        Map.of(3, 4001, 4, 2004, 5, 4001)
            .forEach((number, code) -> books.send(Command.openAccount(books.account(number)).ledger(156).code(code)));
        IntStream.rangeClosed(1, 5).forEach(number -> books.pay(number, 100));
        books.list(List.of(books.rows().get(0), books.rows().get(1) + books.account(5), books.account(3) + ",Fees,3,,",
            books.account(4) + ",Wallet,4,,", "x,Bad,5,,"));
        assertEquals(4, books.settlement().dryRun(books.cut()).problems());
        assertEquals(Map.of(1, 100L), books.night());
        books.plan(Acquirer.DAILY + ", account-codes.merchants = [2004]");
        books.pay(1, 100);
        assertEquals(Map.of(4, 100L), books.night());
    }

    @ParameterizedTest
    @CsvSource({"'', 0", "'account-codes.merchants = [2001]', 0", "'account-codes.merchants = [3000]', 100"})
    void shouldPayAChartOfItsOwnOnlyByItsCodes(final String newer, final long paid) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY);
        books.send(Command.openAccount(books.control + 1).ledger(156).code(900));
        books.send(Command.openAccount(books.account(1)).ledger(156).code(3000));
        books.plan(Acquirer.DAILY + ", control-account = " + (books.control + 1) + "\n" + newer);
        books.list(List.of(books.account(1) + ",Tea House,1,,"));
        books.pay(1, 100);

        assertEquals(paid, books.night().getOrDefault(1, 0L));
    }

    @Test
    void shouldSetAsideABankFileThatComesBack() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        books.night();
        final LocalDate date = books.today.minusDays(1);
        final Path file = books.file("payouts", date);
        books.settlement().run(date);
        final Path sent = Files.move(file, books.home.resolve("sent"));
        books.settlement().run(date);
        Files.copy(sent, file);

        assertTrue(assertThrows(SettleException.class, () -> books.settlement().run(date)).getMessage().contains("has reappeared"));
        assertFalse(Files.exists(file));
        assertEquals(1, books.settlement().setAsideReturnedFiles().size());
        books.settlement().rewrite(date, true);
        books.settlement().run(date);
        assertEquals(Map.of(1, 100L), books.payouts(date));
    }

    @Test
    void shouldKnowItsNewestDateAfterAllFilesWereMovedAway() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        books.night();
        final LocalDate date = books.today.minusDays(1);
        Files.delete(books.file("payouts", date));
        Files.delete(books.file("statements", date));
        books.send(Command.openAccount(books.control + 1).ledger(156).code(2909)); // has no marks, like books that have gone back
        books.plan(Acquirer.DAILY + ", control-account = " + (books.control + 1));

        assertTrue(assertThrows(SettleException.class, () -> books.settlement().run(date)).getMessage().contains("has contained files of"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldPayAReturnOnceThatAPersonBooksToo(final boolean isPersonFirst) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        books.pay(1, 100);
        books.night();
        final LocalDate date = books.today.minusDays(1);
        books.answer(date, 1, "paid");
        final Command byHand = Acquirer.identified(Command.transfer()).debitAccountId(books.bank).creditAccountId(books.account(1))
            .amount(100).ledger(156).code(11);
        if (!isPersonFirst) {
            books.answer(date, 1, "returned");
        }
        final UUID transfer = books.send(byHand).id();
        books.answer(date, 1, "returned");
        final long first = books.night().getOrDefault(1, 0L);
        assertEquals(isPersonFirst ? 0 : 100, first);
        books.send(Acquirer.identified(Command.reverse(transfer)));
        books.answer(date, 1, "returned");

        assertEquals(100, first + books.night().getOrDefault(1, 0L));
        assertEquals(0, books.free(books.account(1)));
    }

    /** The end-of-day run lets a new plan settle all earlier dates at once. */
    @Test
    void shouldKeepAReserveForItsDaysInAnotherPlan() throws IOException {
        final String terms = "terms.default { cycle = \"T+0\", reserve { percent = 10, days = 3 } }";
        final Acquirer books = acquirer(terms).merchant("default", true);
        final LocalDate first = books.today;
        for (final long amount : List.of(100L, 200L, 400L)) {
            books.pay(1, amount);
            books.night();
        }
        books.move(terms);
        for (int i = 0; i < 3; i++) {
            books.settlement().run(first.plusDays(i));
        }
        for (final long left : List.of(60L, 40L, 0L)) {
            books.settlement().run(books.cut());
            assertEquals(left, books.free(books.reserve(1)));
        }
    }

    /** Money that a person has put into the reserve has no date, so it waits for the new plan's own runs. */
    @Test
    void shouldReleaseAReserveOnTimeInAPlanWithoutEarlierRuns() throws IOException {
        final String terms = "terms.default { cycle = \"T+0\", reserve { percent = 10, days = 3 } }";
        final Acquirer books = acquirer(terms).merchant("default", true);
        for (final long amount : List.of(100L, 200L, 400L)) {
            books.pay(1, amount);
            books.night();
        }
        books.send(Acquirer.identified(Command.transfer()).debitAccountId(books.bank).creditAccountId(books.reserve(1)).amount(5)
            .ledger(156).code(70));
        books.move(terms);
        for (final long left : List.of(65L, 45L, 5L, 0L)) {
            books.settlement().run(books.cut());
            assertEquals(left, books.free(books.reserve(1)));
        }
    }

    @Test
    void shouldNotAgeAPersonsCreditOfAReserveByALateRun() throws IOException {
        final Acquirer books = acquirer("terms.default { cycle = \"T+0\", reserve { percent = 10, days = 3 } }").merchant("default", true);
        final List<LocalDate> late = List.of(books.cut(), books.cut(), books.cut());
        books.send(Acquirer.identified(Command.transfer()).debitAccountId(books.bank).creditAccountId(books.reserve(1)).amount(5)
            .ledger(156).code(70));
        for (final LocalDate date : late) {
            books.settlement().run(date);
        }
        for (final long left : List.of(5L, 5L, 0L)) {
            books.settlement().run(books.cut());
            assertEquals(left, books.free(books.reserve(1)));
        }
    }

    @Test
    void shouldTryAFailedPaydayAgainEachNight() throws IOException {
        final Acquirer books = acquirer("terms.default.cycle = \"weekly tuesday\"").merchants(1);
        books.pay(1, 100);
        books.send(Command.freeze(books.account(1), Command.Side.DEBIT));
        assertEquals(Map.of(), books.night());
        books.pay(1, 7);
        assertEquals(1, books.settlement().run(books.cut()).problems());
        books.send(Command.unfreeze(books.account(1), Command.Side.DEBIT));
        assertEquals(Map.of(1, 100L), books.night());
        assertEquals(Map.of(), books.night());
    }

    @Test
    void shouldLeaveNothingOfEarlierTerms() throws IOException {
        final Acquirer books = acquirer(
            Acquirer.DAILY + ", terms.default { reserve { percent = 10, days = 9 }, refunds.from-reserve = true }"
                + ", terms.idle { cycle = \"T+0\", refunds.advance = 5 }")
            .merchant("default", true).merchant("default", true).merchant("idle", false);
        books.pay(1, 1_000);
        books.pay(2, 1_000);
        IntStream.range(0, 3).forEach(night -> assertDoesNotThrow(books::night));
        books.plan(Acquirer.DAILY + ", terms.idle.cycle = \"T+0\"");
        books.list(books.rows().stream().map(row -> row.replace("," + books.reserve(2), ",")).toList());
        assertEquals(Map.of(1, 100L), books.night());
        assertTrue(Files.readString(books.file("problems", books.today.minusDays(1))).contains("has a reserve of 1.00 CNY"));
        books.list(books.rows());
        assertEquals(Map.of(2, 100L), books.night());
        IntStream.rangeClosed(1, 3)
            .forEach(merchant -> assertEquals(0, books.client.execute(Account.read(books.account(merchant))).creditLimit()));
        books.send(Command.setLimit(books.account(3), 9));
        books.night();
        assertEquals(9, books.client.execute(Account.read(books.account(3))).creditLimit());
    }

    @Test
    void shouldPayNothingToANewBankAccountUntilAPersonConfirmsIt() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY + ", terms.default.minimum = 50").merchants(2);
        books.pay(1, 100);
        books.night();
        books.list(List.of(books.rows().get(0).replace(",001,", ",009,"), books.rows().get(1)));
        books.pay(1, 10);
        books.night();
        books.pay(1, 60);
        books.pay(2, 80);

        assertEquals(Map.of(2, 80L), books.night());
        assertEquals(List.of(" --confirm-payee " + books.account(1) + " --bank-account NUMBER"), tasks(books));
        assertThrows(BadInputException.class, () -> books.settlement().confirmPayee(books.account(1), "001"));
        assertThrows(BadInputException.class, () -> books.settlement().confirmPayee(books.account(7), "009"));
        books.settlement().confirmPayee(books.account(1), "009");
        assertEquals(List.of(), tasks(books));
        books.list(List.of(books.rows().get(0).replace(",001,", ",008,")));
        assertEquals(Map.of(), books.night());
        books.list(List.of(books.rows().get(0).replace(",001,", ",009,")));
        assertEquals(Map.of(1, 70L), books.night());
    }

    /** A settlement that pays nothing must not make the new bank account the last one either. */
    @ParameterizedTest
    @CsvSource({"false, 10", "true, 10", "false, 70", "true, 70"})
    void shouldFindTheLastBankAccountBeforeTheStart(final boolean isMoved, final long amount) throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(2);
        Stream.of(1, 2).forEach(merchant -> books.pay(merchant, 100));
        books.night();
        Stream.of(1, 2).forEach(merchant -> books.pay(merchant, amount));
        books.cut();
        final String terms = Acquirer.DAILY + ", terms.default.minimum = 50, start = " + books.today;
        if (isMoved) {
            books.move(terms);
        } else {
            books.plan(terms);
        }
        books.list(books.rows().stream().map(row -> row.replace(",001,", ",009,")).toList());
        for (final long more : List.of(1L, 60L)) {
            Stream.of(1, 2).forEach(merchant -> books.pay(merchant, more));
            assertFalse(books.night().containsKey(1));
        }
        books.settlement().confirmPayee(books.account(1), "009");
        assertEquals(Map.of(1, amount + 61), books.night());
        assertEquals(0, books.free(books.account(2)));
    }

    @Test
    void shouldPayNothingToAClosedBankAccountUntilAPersonConfirmsItAgain() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(1);
        final Books node = new Books(books.client);
        books.settlement().confirmPayee(books.account(1), "001");
        books.pay(1, 100);
        books.night();
        final Transfer hold = node.record(SettlementStep.PAYOUT.id(books.today.minusDays(1), books.account(1)));
        Payees.close(node, hold);
        books.pay(1, 5);

        assertEquals(List.of(Map.of(), 1), List.of(books.night(), tasks(books).size()));
        books.settlement().confirmPayee(books.account(1), "001");
        Payees.close(node, hold); // the same answer is read again
        assertEquals(Map.of(1, 5L), books.night());
    }

    @Test
    void shouldStopEachMerchantThatHasAClosedBankAccount() throws IOException {
        final Acquirer books = acquirer(Acquirer.DAILY).merchants(3);
        final Books node = new Books(books.client);
        books.list(books.rows().stream().map(row -> row.replace(",002,", ",001,")).toList());
        books.settlement().confirmPayee(books.account(2), "001");
        books.pay(1, 100);
        books.night();
        Payees.close(node, node.record(SettlementStep.PAYOUT.id(books.today.minusDays(1), books.account(1))));
        Stream.of(1, 2, 3).forEach(merchant -> books.pay(merchant, 5));

        assertEquals(List.of(Map.of(3, 5L), 2), List.of(books.night(), tasks(books).size()));
        books.settlement().confirmPayee(books.account(2), "001");
        assertEquals(Map.of(2, 5L), books.night());
    }

    private static List<String> tasks(final Acquirer books) throws IOException {
        final List<String> options = new ArrayList<>();
        new UnpaidItems(new Books(books.client), books.plan(), books.today, item -> {
            if (item.needsPerson()) {
                options.add(item.options());
            }
        }).list(_ -> false);
        return options;
    }

    @Test
    void shouldRefuseAReserveAccountThatHasTheReserveOfAnotherPlansMerchant() throws IOException {
        final String terms = "terms.default { cycle = \"T+0\", reserve { percent = 10, days = %d } }";
        final Acquirer books = acquirer(terms.formatted(90)).merchant("default", true).merchant("default", true);
        books.list(books.rows().subList(0, 1));
        books.pay(1, 1_000);
        books.pay(2, 100);
        books.night();
        books.move(terms.formatted(1));
        books.list(List.of(books.account(2) + ",Other,002,default," + books.reserve(1)));
        for (int i = 0; i < 3; i++) {
            final SettleReport report = books.settlement().run(books.cut());
            assertTrue(report.total() == 0 && report.json(Map.of()).contains("reserve of account " + books.account(1)));
        }

        books.list(books.rows().subList(1, 2));
        assertEquals(List.of(Map.of(2, 90L), 100L), List.of(books.night(), books.free(books.reserve(1))));
    }
}
