package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.confirm.Confirmer;
import io.suanpan.backoffice.settle.confirm.Unreconciled;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.PayoutNumber;
import io.suanpan.backoffice.settle.stored.PayoutView;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.client.Account;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Reason;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.input.file.BadInputException;
import io.suanpan.testkit.TestLedger;
import io.suanpan.text.JsonBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Money becomes available once, on evidence, and when it is due. Each test has books of its own, because evidence is of a currency. */
class ConfirmationTest {
    private static final String BY_BILLS = "missing-bill = wait, " + Acquirer.DAILY;
    private static final String RESERVE = "reserve { percent = 10, days = 999 }";
    private static final DayPostings DAYS = new DayPostings(null, ReconcileProgress.NONE);

    private final TestLedger ledger = TestLedger.open(new MapHistory());

    @TempDir
    private Path directory;
    private Acquirer shop;
    private Books books;

    @BeforeEach
    void open() throws IOException {
        shop = new Acquirer(ledger, directory, Acquirer.FIRST_DAY, BY_BILLS);
        books = new Books(shop.client);
    }

    @AfterEach
    void close() {
        ledger.close();
    }

    @Test
    void shouldWaitForTheFirstBillOfADate() throws IOException {
        shop.merchants(1).pay(1, 700);
        final LocalDate date = shop.cut();

        assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(date).outcome());
        assertEquals(Reason.EXCEEDS_CREDITS, shop.client.execute(shop.charge(1, 1, 11)).reason());
        report(shop.channel, claim(1, 600, Claim.Cause.SALE_NOT_CONFIRMED, date));
        shop.settlement().run(date);

        assertEquals(List.of(Map.of(1, 100L), 600L), List.of(shop.payouts(date), unconfirmed(1)));
        assertEquals(Reason.EXCEEDS_CREDITS, shop.client.execute(shop.charge(1, 1, 11)).reason());
    }

    @Test
    void shouldDelayOnlyTheMoneyOfALateChannelAndPayItWithoutAPayday() throws IOException {
        shop.plan("missing-bill = wait, terms.default.cycle = \"weekly tuesday\"");
        final long late = source(1, 1001);
        shop.merchants(1).pay(1, 700);
        transfer(late, 1, 30);
        confirmations().report(late, shop.today, shop.today, List.of(), _ -> false);

        assertEquals(Map.of(1, 700L), night());
        assertTrue(show(1).contains("\"cause\":\"bill_awaited\",\"amount\":30"), () -> show(1));
        assertEquals(List.of(), confirmations().unreconciled());
        assertThrows(BadInputException.class, () -> Confirmations.confirmSource(books, late, Acquirer.FIRST_DAY));
        report(late);
        assertEquals(Map.of(1, 30L), night());
    }

    @Test
    void shouldListASourceThatNobodyReconcilesUntilAPersonConfirmsIt() throws IOException {
        shop.merchants(1);
        night();
        shop.pay(1, 100);
        transfer(source(1, 2004), 1, 20);
        transfer(shop.bank, 1, 3);
        final UUID mistake = transfer(source(2, 2901), 1, 4_000);

        assertEquals(Map.of(1, 120L), night());
        assertEquals(Set.of(3L, 4_000L), Set.copyOf(confirmations().unreconciled().stream().map(Unreconciled::amount).toList()));
        shop.send(Acquirer.identified(Command.reverse(mistake)));
        Confirmations.confirmSource(books, shop.bank, shop.today.minusDays(1));
        transfer(shop.bank, 1, 50);

        assertEquals(Map.of(1, 3L), night());
        assertEquals(List.of(50L), confirmations().unreconciled().stream().map(Unreconciled::amount).toList());
        assertEquals(50, unconfirmed(1));
    }

    /** The key of the second run may not read whole dates. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetACommissionWaitForTheChannelOfItsSale(final boolean isInBulk) throws IOException {
        shop.merchants(2);
        night();
        final long late = source(1, 1001);
        shop.send(Command.setRule("agent", Fee.to(shop.account(2), 9).ratePpm(100_000)));
        shop.send(OrderCommand.pay("A", shop.channel, shop.account(1), 1_000).rule("agent"));
        shop.send(OrderCommand.pay("B", late, shop.account(1), 200).rule("agent"));
        shop.send(Chain.of(List.of(move(late, shop.account(1), 50), move(shop.account(1), shop.account(2), 7))));
        final LocalDate date = shop.cut();
        report(shop.channel);
        if (isInBulk) {
            shop.settlement().run(date);
        } else {
            final Confirmer confirmer = new Confirmer(books, Confirmer.Rules.of(shop.plan(), confirmations().sources(), date));
            confirmer.confirm(books.accounts(shop.account(1), shop.account(2)),
                Stream.of(1, 2).map(merchant -> confirmer.begin(shop.account(merchant), date, null, _ -> false)).toList());
        }

        assertEquals(List.of(223L, 27L), List.of(unconfirmed(1), unconfirmed(2)));
    }

    @Test
    void shouldKeepAClaimUntilItsEndIsReportedAndReleaseItOnce() throws IOException {
        shop.merchants(1).pay(1, 700);
        final Claim failed = claim(1, 600, Claim.Cause.SALE_NOT_CONFIRMED, shop.today);
        assertEquals(Map.of(1, 100L), night(failed));
        shop.pay(1, 5);
        final LocalDate date = shop.cut();
        confirmations().report(shop.channel, date, shop.today, List.of(), _ -> false);

        assertEquals(List.of(failed), confirmations().report(shop.channel, date, date, List.of(), _ -> false));
        shop.settlement().run(date);
        assertEquals(Map.of(1, 5L), shop.payouts(date));
        assertEquals(Map.of(1, 600L), night());
        assertEquals(Map.of(), night());
    }

    @Test
    void shouldWithholdWhatAReplacedBillDeniesBeforeAnyPayday() throws IOException {
        shop.plan(BY_BILLS + ", terms.default.minimum = 1000");
        shop.merchants(1).pay(1, 700);
        night();
        report(shop.channel, claim(1, 300, Claim.Cause.CHARGEBACK, Acquirer.FIRST_DAY));
        confirmOthers();
        confirmOthers();

        ledger.assertAvailable(shop.account(1), 400);
        assertTrue(money(1).contains("\"available\":400,\"unconfirmed\":300,\"not_due\":0,\"waiting\":300"), () -> money(1));
    }

    @Test
    void shouldNotWithholdASaleTwiceBeforeItIsDue() throws IOException {
        shop.plan("missing-bill = wait, terms.default.cycle = \"T+2\"");
        shop.merchants(1).pay(1, 100);
        night();
        shop.pay(1, 650);
        final Claim failed = claim(1, 600, Claim.Cause.SALE_NOT_CONFIRMED, shop.today);

        assertEquals(Map.of(1, 100L), night(failed));
        assertEquals(Map.of(1, 50L), night(failed));
        assertEquals(600, unconfirmed(1));
    }

    @Test
    void shouldKeepTheReserveOfASaleWhenItIsConfirmed() throws IOException {
        shop.plan(BY_BILLS + ", terms.default.reserve { percent = 10, days = 1 }");
        shop.merchant("default", true).pay(1, 1_000);
        assertEquals(Map.of(), night(claim(1, 1_000, Claim.Cause.SALE_NOT_YET_CONFIRMED, shop.today)));
        assertTrue(show(1).contains("\"carried_because\":\"withheld\""), () -> show(1));
        assertEquals(0, shop.free(shop.reserve(1)));
        assertEquals(Map.of(1, 900L), night());
        assertEquals(Map.of(1, 100L), night());
        assertEquals(0, unconfirmed(1));
    }

    /** The sale has a fee, so its claim and its sum are less than the base of its reserve. */
    @ParameterizedTest
    @ValueSource(strings = {"late", "claimed", "failed", "decided", "cancelled", "refunded in part"})
    void shouldKeepNoReserveOfASaleThatNoBillHasConfirmed(final String fate) throws IOException {
        shop.plan(BY_BILLS + ", terms.default.reserve { percent = 10, days = 90 }");
        shop.merchant("default", true);
        night();
        final long payer = fate.equals("late") ? source(1, 1001) : shop.channel;
        final long suspense = source(2, 2901);
        shop.send(
            Command.setRule("fee", Fee.to(shop.control, 2).ratePpm(List.of("late", "claimed", "failed").contains(fate) ? 10_000 : 0)));
        shop.pay(1, 1_000);
        final UUID sale = shop.send(OrderCommand.pay("B", payer, shop.account(1), 10_000).rule("fee")).id();
        final LocalDate date = shop.cut();
        final Claim claim = new Claim(shop.account(1), 9_900, Claim.Cause.SALE_NOT_CONFIRMED, date, sale, payer, sale, -10_000, date);
        // Refunds that no bill has lower the claim. Only a claim on no account then has the amount of the break.
        final Claim whole = new Claim(0, 0, claim.cause(), date, sale, payer, sale, -10_000, date);
        final Claim[] claims = switch (fate) {
            case "claimed" -> new Claim[] {claim};
            case "cancelled" -> new Claim[] {whole};
            case "refunded in part" ->
                new Claim[] {whole, new Claim(shop.account(1), 1_000, claim.cause(), date, sale, payer, sale, 0, date)};
            default -> new Claim[0];
        };
        if (fate.equals("failed")) {
            shop.send(OrderCommand.reverse("B", "V"));
        } else if (fate.equals("cancelled") || fate.equals("refunded in part")) {
            shop.send(OrderCommand.refund("B", "V").amount(10_000 - Claim.sum(List.of(claims))));
        } else if (fate.equals("decided")) {
            final Command transfer = move(shop.account(1), suspense, 10_000).code(90).userData64(0x5E7724L << 40 | 1);
            shop.send(Chain.of(OwnCredits.charge(books, sale, transfer, shop.account(1), suspense, 10_000, 90)));
        }
        report(shop.channel, claims);
        shop.settlement().run(date);
        shop.pay(1, 2_000);
        assertEquals(List.of(Map.of(1, 900L), Map.of(1, 1_800L), 300L),
            List.of(shop.payouts(date), night(claims), shop.free(shop.reserve(1))));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refunded", "failed", "plain"})
    void shouldPayWhatALaterSaleHasGivenBackAsSoonAsItsBillIsThere(final String fate) throws IOException {
        shop.plan("missing-bill = wait, terms.default.cycle = \"weekly wednesday\"");
        shop.merchants(1);
        night();
        shop.pay(1, 1_000);
        final LocalDate date = shop.cut();
        report(shop.channel);
        shop.pay(1, 70);
        if (fate.equals("plain")) {
            shop.send(shop.refund(shop.pay(1, 800), 800));
        } else {
            shop.send(OrderCommand.pay("B", shop.channel, shop.account(1), 800));
            shop.send(fate.equals("failed") ? OrderCommand.reverse("B", "V") : OrderCommand.refund("B", "V").amount(800));
        }
        shop.settlement().run(date);
        final LocalDate unbilled = shop.cut();
        confirmations().report(source(1, 1001), unbilled, shop.today, List.of(), _ -> false);
        shop.settlement().run(unbilled);

        assertEquals(List.of(Map.of(1, 200L), Map.of()), List.of(shop.payouts(date), shop.payouts(unbilled)));
        assertEquals(List.of(Map.of(1, 800L), Map.of(), 70L), List.of(night(), night(), unconfirmed(1)));
        assertEquals(List.of(Map.of(), Map.of(), Map.of(), Map.of(1, 70L), 0L),
            List.of(night(), night(), night(), night(), unconfirmed(1)));
    }

    @Test
    void shouldConfirmNothingForAMerchantThatIsHeldBack() throws IOException {
        shop.plan(BY_BILLS + ", terms.default.reserve { percent = 10, days = 90 }");
        shop.merchant("default", true).merchant("default", true).merchant("default", true);
        Stream.of(1, 2, 3).forEach(merchant -> shop.pay(merchant, 1_000));
        final Claim first = claim(3, 600, Claim.Cause.SALE_NOT_CONFIRMED, shop.today);
        final Claim second = claim(3, 400, Claim.Cause.SALE_NOT_CONFIRMED, shop.today);
        night(first, second);
        shop.list(shop.rows().stream().map(row -> row.replace(",001,", ",009,")).toList());
        shop.send(Command.freeze(shop.reserve(2), Command.Side.CREDIT));
        Stream.of(1, 2).forEach(merchant -> shop.pay(merchant, 500));
        assertEquals(Map.of(), night(first, second));
        report(shop.channel, second);
        confirmOthers();
        Stream.of(1, 2, 3).forEach(merchant -> ledger.assertAvailable(shop.account(merchant), 0));
        shop.settlement().confirmPayee(shop.account(1), "009");
        shop.send(Command.unfreeze(shop.reserve(2), Command.Side.CREDIT));
        assertEquals(Map.of(1, 450L, 2, 450L, 3, 540L), night(second));
    }

    @Test
    void shouldNotConfirmALateChannelForARefundOfAnotherSource() throws IOException {
        shop.merchants(1);
        night();
        final long other = source(2, 2901);
        transfer(source(1, 1001), 1, 500);
        final UUID credit = transfer(other, 1, 100);
        final LocalDate date = shop.cut();
        report(shop.channel);
        Confirmations.confirmSource(books, other, date);
        shop.settlement().run(date);
        shop.send(shop.refund(credit, 100));
        night();
        assertEquals(500, unconfirmed(1));
    }

    @Test
    void shouldConfirmAnAccountOfNoPlanAtOnceAndPayItOnlyWhenItsNewTermsSaySo() throws IOException {
        shop.plan("missing-bill = wait, terms.default.cycle = \"T+2\"");
        shop.merchants(2).list(shop.rows().subList(0, 1));
        shop.send(Acquirer.identified(Command.unconfirm()).debitAccountId(shop.control).creditAccountId(shop.account(2)).amount(0)
            .ledger(156).code(10));
        shop.pay(2, 70);
        transfer(shop.bank, 2, 5);
        final LocalDate date = shop.cut();
        report(shop.channel);
        confirmOthers();

        ledger.assertAvailable(shop.account(2), 70);
        assertEquals(List.of(new Unreconciled(shop.bank, 5, date, date, 0)), confirmations().unreconciled());
        shop.list(shop.rows());
        shop.settlement().run(date);
        assertEquals(Map.of(), shop.payouts(date));
        assertEquals(Map.of(2, 70L), night());
    }

    @Test
    void shouldStillAskForTheMirrorAfterAPlanHasGotBills() throws IOException {
        shop.plan("missing-bill = pay, terms.default.cycle = \"T+0\"");
        shop.merchants(1);
        shop.settlement().run(shop.cut());
        transfer(shop.bank, 1, 50);
        shop.send(Command.openAccount(Long.MAX_VALUE - shop.bank).ledger(156).code(1001));
        transfer(Long.MAX_VALUE - shop.bank, 1, 100);
        final LocalDate date = shop.cut();
        shop.settlement().run(date);
        assertEquals(Map.of(1, 100L), shop.payouts(date));

        shop.plan("missing-bill = wait, terms.default.cycle = \"T+0\"");
        night();
        assertEquals(List.of(shop.bank), confirmations().unreconciled().stream().map(Unreconciled::source).toList());
    }

    @Test
    void shouldNotConfirmAgainWhatSomebodyElseHasConfirmed() throws IOException {
        shop.merchants(1);
        night();
        shop.pay(1, 100);
        transfer(shop.bank, 1, 40);
        shop.send(Acquirer.identified(Command.confirm()).debitAccountId(shop.channel).creditAccountId(shop.account(1)).amount(60)
            .ledger(156).code(10));
        assertEquals(Map.of(1, 100L), night());

        shop.send(Acquirer.identified(Command.unconfirm()).debitAccountId(shop.control).creditAccountId(shop.account(1)).amount(9)
            .ledger(156).code(10));
        shop.pay(1, 10);
        assertEquals(List.of(Map.of(1, 1L), 49L), List.of(night(), unconfirmed(1)));
    }

    @Test
    void shouldNotLetASlowProcessReleaseWhatANewerReportWithholds() throws IOException {
        shop.plan(BY_BILLS + ", terms.default.minimum = 1000");
        shop.merchants(1).pay(1, 700);
        night();
        final Confirmer slow = new Confirmer(books, Confirmer.Rules.of(shop.plan(), confirmations().sources(), Acquirer.FIRST_DAY));
        report(shop.channel, claim(1, 300, Claim.Cause.REFUND, Acquirer.FIRST_DAY));
        confirmOthers();
        slow.confirm(List.of(account(1)), List.of(slow.begin(shop.account(1), Acquirer.FIRST_DAY, null, _ -> false)));

        assertEquals(300, unconfirmed(1));
    }

    @Test
    void shouldFlagNoAccountThatIsInTheListByMistake() throws IOException {
        final long wallet = source(1, 2004);
        shop.merchants(1).list(List.of(shop.rows().getFirst(), wallet + ",Wallet,77,,"));
        night();

        assertEquals(List.of(true, false),
            books.accounts(shop.account(1), wallet).stream().map(each -> each.has(Flag.NEEDS_CONFIRMATION)).toList());
    }

    /** After an upgrade, the first run can find all dates settled. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCarryOverAlsoIfNoDateIsLeftToSettle(final boolean wasKilledAfterTheFlag) throws IOException {
        shop.merchants(2).list(shop.rows().subList(0, 1));
        night();
        shop.pay(2, 700);
        shop.list(shop.rows());
        if (wasKilledAfterTheFlag) {
            assertEquals(Reason.OK, books.send(Checkpoint.flag(account(2))).reason());
        }
        shop.settlement().run(shop.today.minusDays(1));

        assertEquals(700, unconfirmed(2));
    }

    /** A sale comes, or the run is killed, before each request of the run that gives the flag. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag(Campaign.LONG)
    void shouldCarryOverEachSaleOnceWhateverHappensMeanwhile(final boolean isKilled) throws IOException {
        for (int request = 0;; request++) {
            shop = new Acquirer(ledger, directory, shop.today.plusDays(1), BY_BILLS).merchants(1);
            shop.pay(1, 700);
            final LocalDate date = shop.cut();
            confirmations().report(shop.channel, date, shop.today, List.of(claim(1, 600, Claim.Cause.SALE_NOT_CONFIRMED, date)),
                _ -> false);
            try (Tap tap = new Tap(ledger.address(), request, own -> {
                shop.pay(1, 20);
                if (isKilled) {
                    own.client.close();
                }
            })) {
                try {
                    shop.settlement(tap.client).run(date);
                } catch (final SettleException | IllegalStateException e) {
                    assertTrue(e.getMessage().contains("closed"), e::getMessage);
                    Await.until("the last request has arrived", tap::isIdle);
                }
                if (!tap.hasActed()) {
                    assertTrue(request > 15, "a run has more requests");
                    return;
                }
            }
            shop.settlement().run(date);
            assertEquals(List.of(Map.of(1, 100L), 620L), List.of(shop.payouts(date), unconfirmed(1)), "before request " + request);
        }
    }

    /** The model keeps each gain in a list, and reads no balance. */
    @Test
    @Tag(Campaign.SCALED)
    void shouldLeaveUnconfirmedWhatTheModelDoes() throws IOException {
        final SplittableRandom random = new SplittableRandom(Seeds.next(getClass()));
        final List<Long> payers = List.of(shop.channel, source(1, 1001), source(2, 2004), source(3, 2901));
        final Map<Long, LocalDate> next = new HashMap<>(Map.of(payers.get(2), LocalDate.MAX));
        final List<Claim> open = new ArrayList<>();
        final List<Claim> claims = new ArrayList<>();
        shop.merchant("plain", false).merchant("default", true).merchant("weekly", true);
        long gained = 0;
        long reserved = 0;
        for (int day = 0; day < Campaign.size(25, 120); day++) {
            for (int sale = random.nextInt(8); sale > 0; sale--) {
                final int merchant = random.nextInt(1, 4);
                final long payer = payers.get(random.nextInt(4));
                final long amount = 10L * random.nextInt(1, 100);
                final UUID id = transfer(payer, merchant, amount);
                final Claim.Cause cause = random.nextBoolean() ? Claim.Cause.SALE_NOT_CONFIRMED : Claim.Cause.SALE_NOT_YET_CONFIRMED;
                open.add(new Claim(shop.account(merchant), amount, cause, shop.today, id, payer, id, 0, shop.today));
                gained += amount;
                reserved += merchant == 1 ? 0 : amount / 10;
                if (payers.indexOf(payer) < 2 && random.nextInt(4) == 0) {
                    claims.add(open.getLast());
                }
            }
            final LocalDate date = shop.cut();
            claims.removeIf(_ -> random.nextInt(5) == 0);
            for (final long channel : payers.subList(0, 2)) {
                next.merge(channel, shop.today, (old, today) -> channel != shop.channel && random.nextBoolean() ? old : today);
                confirmations().report(channel, Acquirer.FIRST_DAY, next.get(channel),
                    claims.stream().filter(each -> each.source() == channel).toList(), _ -> true);
            }
            if (random.nextInt(6) == 0) {
                Confirmations.confirmSource(books, payers.get(3), date);
                next.put(payers.get(3), shop.today);
            }
            final int lag = random.nextInt(1, 4);
            shop.plan("missing-bill = wait, calendar.weekend = [], terms.default { cycle = \"T+" + lag + "\", " + RESERVE
                + " }, terms.weekly { cycle = \"weekly tuesday\", " + RESERVE + " }, terms.plain.cycle = \"T+" + lag + '"');
            confirmOthers();
            shop.settlement().run(date);
            final LocalDate monday = date.with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY));
            open.removeIf(sale -> !sale.since().isAfter(sale.account() == shop.account(3) ? monday : date.minusDays(lag - 1))
                && sale.since().isBefore(next.getOrDefault(sale.source(), LocalDate.MIN)));
            final List<Claim> waiting = Stream.concat(open.stream(), claims.stream()).distinct().toList();
            assertEquals(Claim.sum(waiting), unconfirmed(1) + unconfirmed(2) + unconfirmed(3), date::toString);
            assertEquals(reserved - Claim.sum(waiting.stream().filter(sale -> sale.account() != shop.account(1)).toList()) / 10,
                shop.free(shop.reserve(2)) + shop.free(shop.reserve(3)), date::toString);
            assertTrue(shop.held() <= gained - Claim.sum(open), date::toString);
        }
        assertTrue(shop.held() > gained / 3, "the world has payouts");
    }

    @Test
    void shouldPayAgainAfterARestoreWhatTheBankHasPaidBeforeLaterRefunds() throws IOException {
        shop.merchants(1);
        night();
        final UUID sale = shop.pay(1, 100);
        final LocalDate lost = shop.cut();
        shop.pay(1, 50);
        shop.send(shop.refund(sale, 30));
        shop.cut();
        shop.settlement().afterRestore(lost.plusDays(1));

        assertEquals(SettleReport.Outcome.WAITS_FOR_NIGHT, shop.settlement().run(lost).outcome());
        report(shop.channel);
        assertEquals(List.of(100L, 20L), List.of(shop.settlement().run(lost).total(), shop.settlement().run(lost.plusDays(1)).total()));
        shop.settlement().confirmRestore(List.of(Files.writeString(shop.home.resolve("sent.csv"),
            "payout_id,amount\n" + shop.number(lost, 1) + ",1.00\n" + shop.number(lost.plusDays(1), 1) + ",0.20\n")));
        assertEquals(List.of(Map.of(), 0L, Map.of()), List.of(shop.payouts(lost), unconfirmed(1), night()));
    }

    @Test
    void shouldSayWhyNothingIsPaid() throws IOException {
        shop.plan(BY_BILLS + ", terms.default.minimum = 50");
        shop.merchants(3);
        shop.pay(1, 10);
        shop.send(shop.fact(2, 10, 60));
        final UUID sale = shop.pay(3, 100);
        final LocalDate date = shop.cut();
        shop.send(shop.refund(sale, 80));
        report(shop.channel);
        shop.settlement().run(date);

        assertTrue(show(1).contains("\"carried_because\":\"below_minimum\""), () -> show(1));
        assertTrue(show(2).contains("\"carried_because\":\"debt\""), () -> show(2));
        assertTrue(show(3).contains("\"carried_because\":\"withheld\",\"withheld_for\":[{\"cause\":\"later_debit\",\"amount\":80"),
            () -> show(3));
    }

    /** Closes the date, reconciles it with some claims, and returns its payouts. */
    private Map<Integer, Long> night(final Claim... claims) throws IOException {
        final LocalDate date = shop.cut();
        report(shop.channel, claims);
        shop.settlement().run(date);
        shop.statements(date);
        return shop.payouts(date);
    }

    private void report(final long channel, final Claim... claims) {
        confirmations().report(channel, Acquirer.FIRST_DAY, shop.today, List.of(claims), _ -> true);
    }

    private void confirmOthers() throws IOException {
        confirmations().confirm(ids -> ids.accept(new long[] {shop.account(1), shop.account(2)}), DAYS);
    }

    private Confirmations confirmations() {
        return new Confirmations(books, 156, List.of(shop.plan()), shop.today);
    }

    private Claim claim(final int merchant, final long amount, final Claim.Cause cause, final LocalDate since) {
        return new Claim(shop.account(merchant), amount, cause, since, Claim.NONE, shop.channel, UUID.randomUUID(), -amount, since);
    }

    private long source(final int number, final int code) {
        shop.send(Command.openAccount(shop.control + 10 + number).ledger(156).code(code));
        return shop.control + 10 + number;
    }

    private UUID transfer(final long payer, final int merchant, final long amount) {
        return shop.send(move(payer, shop.account(merchant), amount)).id();
    }

    private static Command move(final long from, final long to, final long amount) {
        return Acquirer.identified(Command.transfer()).debitAccountId(from).creditAccountId(to).amount(amount).ledger(156).code(1);
    }

    private Account account(final int merchant) {
        return books.accounts(shop.account(merchant)).getFirst();
    }

    private long unconfirmed(final int merchant) {
        return account(merchant).unconfirmed();
    }

    /** The merchant's payout of the last closed date, as JSON. */
    private String show(final int merchant) {
        return new PayoutBooks(books, null).show(new PayoutNumber(shop.today.minusDays(1), shop.account(merchant), false));
    }

    private String money(final int merchant) {
        final JsonBytes json = new JsonBytes(1_024).startObject();
        new PayoutView(new PayoutBooks(books, null), json).writeMoney(shop.account(merchant), shop.today);
        return json.toString();
    }
}
