package io.suanpan.backoffice.night;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.DirectPort;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.client.SuanpanClient;
import io.suanpan.engine.Node;
import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.engine.log.Durability;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Bills that have only the channel's numbers, for orders that have other numbers. Pairs of amounts are those of the sellers A and B. */
class NumberedRowsTest {
    private static final long A = NumberedShop.SELLERS.get(0);
    private static final long B = NumberedShop.SELLERS.get(1);

    private NumberedShop shop;

    @BeforeEach
    void open(@TempDir final Path home) throws IOException {
        shop = new NumberedShop(home, null);
    }

    @AfterEach
    void close() {
        shop.close();
    }

    @Test
    void shouldWithholdARefundFromTheSellerWhoseCaptureItNames() throws IOException {
        cart(900, 100);

        shop.end("ch_a,,charge,900", "ch_b,,charge,100", "re_1,ch_b,refund,-100");
        assertEquals(List.of(List.of(900L, 100L), List.of(900L, 0L)), List.of(shop.balances(), shop.paid()));
        shop.send(OrderCommand.refund("7", "R").payee(B).amount(100), "re_1");
        shop.end();

        assertSettled(900, 0);
    }

    @Test
    void shouldConfirmNoCaptureByTheReversalOfAnother() throws IOException {
        cart(500, 500);
        shop.end("ch_b,,charge,500");
        shop.send(OrderCommand.reverse("7", "V").payee(B).amount(500), "re_b");

        shop.end();

        assertEquals(0, shop.paid().get(0));
    }

    @Test
    void shouldConfirmNoLaterCaptureByTheRowOfAnAuthorization() throws IOException {
        shop.send(OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(A, 500).payee(B, 500).authorize(0), "ch_1");
        shop.end("ch_1,,charge,500");
        shop.send(capture("7", B, 500), "ch_2");
        shop.end();
        assertEquals(List.of(0L, 0L), shop.paid());
    }

    @Test
    void shouldConfirmNoFailureByTheRowOfAReplacedAttempt() throws IOException {
        shop.send(pay("7", A, 1_000), "ch_1");
        shop.send(OrderCommand.refund("7", "R").amount(300), "re_1");
        shop.end("ch_1,,charge,1000", "re_1,ch_1,refund,-300");
        shop.send(OrderCommand.failRefund("7", "R"), "");
        shop.end("re_1,ch_1,refund_failure,300");
        shop.send(OrderCommand.refund("7", "R").amount(300).attempt(2), "re_2");
        shop.end("re_2,ch_1,refund,-300");
        shop.send(OrderCommand.failRefund("7", "R").attempt(2), "");

        shop.end("re_1,ch_1,refund_failure,300");

        assertEquals(2, shop.books.items().size());
    }

    @Test
    void shouldMatchTheFailureOfARefundAndItsNextAttemptOnOneDay() throws IOException {
        shop.send(pay("7", A, 1_000), "ch_1");
        shop.send(OrderCommand.refund("7", "R").amount(300), "re_1");
        shop.end("ch_1,,charge,1000", "re_1,ch_1,refund,-300");
        shop.send(OrderCommand.failRefund("7", "R"), "");
        shop.send(OrderCommand.refund("7", "R").amount(300).attempt(2), "re_2");

        shop.end("re_1,ch_1,refund_failure,300", "re_2,ch_1,refund,-300");

        assertSettled(700, 0);
    }

    @Test
    void shouldMatchNoDisputeOfAllSellersWithTheRowOfOneCapture() throws IOException {
        cart(500, 500);
        shop.send(OrderCommand.dispute("7", "D").amount(500), "dp_1");

        shop.end("ch_a,,charge,500", "ch_b,,charge,500", "dp_1,ch_b,dispute,-500");

        assertEquals(List.of(2, 0L), List.of(shop.books.items().size(), shop.paid().get(1)));
    }

    @Test
    void shouldConfirmNoCaptureByTheRepeatOfARowBeforeTheFirstDate() throws IOException {
        final String plan = Shop.SETTLES + "channels.pay { format = stripe, key = user_data_128, bill-date = any }\n";
        shop.books.plan(plan);
        shop.time = Shop.day(0) + " 10:00:00";
        shop.send(pay("ch_1", A, 200).authorize(0), "");
        shop.send(OrderCommand.capture("ch_1", "1").amount(100).notFinal(), "");
        shop.end("ch_1,,charge,100");
        shop.send(OrderCommand.capture("ch_1", "2"), "");
        shop.books.plan(plan + "directory = other, first-date = " + Shop.day(1));

        shop.end("ch_1,,charge,100");

        assertEquals(List.of(100L, 0L), shop.paid());
    }

    @Test
    void shouldAwaitTheRowOfACaptureWhoseReversalIsBilled() throws IOException {
        cart(500, 500);
        shop.end("ch_a,,charge,500");
        shop.send(OrderCommand.reverse("7", "V").payee(B).amount(500), "re_b");
        shop.send(pay("8", B, 500), "ch_8");

        shop.end("re_b,ch_b,partial_capture_reversal,-500", "ch_8,,charge,500");
        assertEquals(0, shop.paid().get(1));
        shop.end("ch_b,,charge,500");

        assertSettled(500, 500);
    }

    @Test
    void shouldStopAtAChargebackThatCanBeOfACaptureWhichTheBooksLack() throws IOException {
        shop.send(OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(A, 500).payee(B, 500).authorize(0), "ch_a");
        shop.send(capture("7", B, 500), "ch_b");
        shop.send(pay("8", A, 400), "ch_8");

        shop.end("ch_b,,charge,500", "ch_8,,charge,400", "dp_1,ch_a,dispute,-400");

        assertEquals(0, shop.paid().get(0));
    }

    @Test
    void shouldBookNoChargebackBesideADisputeWithoutANumber() throws IOException {
        shop.send(pay("7", A, 1_000), "ch_1");
        shop.send(OrderCommand.dispute("7", "D").amount(400), "");

        shop.end("ch_1,,charge,1000", "dp_1,ch_1,dispute,-410");

        assertEquals(List.of(600L, 0L), shop.balances());
    }

    @Test
    void shouldWinOnceByARowThatABillHasTwice() throws IOException {
        shop.books.plan("channels.pay { format = stripe, key = user_data_128, bill-date = any }");
        shop.time = Shop.day(0) + " 10:00:00";
        shop.send(pay("7", A, 1_000), "ch_1");
        shop.end("ch_1,,charge,1000", "dp_1,ch_1,dispute,-1000");

        shop.end("dp_1,ch_1,dispute_reversal,400", "dp_1,ch_1,dispute_reversal,400");
        shop.end();

        assertTrue(shop.balances().get(0) <= 400, shop.balances()::toString);
    }

    @Test
    void shouldChargeTheSellerWhoseCaptureARowNames() throws IOException {
        cart(900, 100);

        shop.end("ch_a,,charge,900", "ch_b,,charge,100", "x_1,ch_b,dispute,-100");

        assertEquals(List.of(900L, 0L), shop.balances());
        assertEquals(Reason.CHANNEL_NUMBER_TAKEN, shop.answer(OrderCommand.dispute("7", "D").amount(100), "x_1"));
        shop.end();
        assertSettled(900, 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "ch_a"})
    void shouldChargeNoSellerOfACartByTheNumberOfItsAuthorization(final String ofA) throws IOException {
        shop.send(OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(A, 900).payee(B, 100).authorize(0), "pi_1");
        shop.send(capture("7", A, 900), ofA);
        shop.send(capture("7", B, 100), "ch_b");

        shop.end((ofA.isEmpty() ? "pi_1" : ofA) + ",,charge,900", "ch_b,,charge,100", "dp_1,pi_1,dispute,-100");

        assertEquals(List.of(900L, 100L), shop.balances());
    }

    @Test
    void shouldWinOnlyTheDisputeThatARowNames() throws IOException {
        cart(900, 100);
        shop.send(OrderCommand.dispute("7", "DA").payee(A).amount(30), "dp_a");
        shop.send(OrderCommand.dispute("7", "DB").payee(B).amount(50), "dp_b");
        shop.end("ch_a,,charge,900", "ch_b,,charge,100", "dp_a,ch_a,dispute,-30", "dp_b,ch_b,dispute,-50");

        shop.end("dp_b,,dispute_reversal,30");
        shop.books.night();

        assertEquals(List.of(870L, 80L), shop.balances());
        shop.end();
        assertSettled(870, 80);
    }

    @Test
    void shouldWinNoDisputeByItsAmount() throws IOException {
        cart(900, 100);
        shop.send(OrderCommand.dispute("7", "DA").payee(A).amount(30), "");

        shop.end("ch_a,,charge,900", "ch_b,,charge,100", "dp_b,ch_b,dispute_reversal,30");

        assertEquals(List.of(870L, 100L), shop.balances());
    }

    @Test
    void shouldLetNoStepOfAnotherSellerStandForARow() throws IOException {
        cart(900, 100);
        shop.books.cut();
        shop.send(OrderCommand.dispute("7", "DA").payee(A).amount(30), "dp_a");

        shop.night("ch_a,,charge,900", "ch_b,,charge,100", "dp_b,ch_b,dispute,-30");

        assertEquals(List.of(List.of("difference 1 only_theirs /0.30"), 70L), List.of(shop.books.items(), shop.paid().get(1)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"7", "ch_b"})
    void shouldConfirmOnlyTheCaptureThatARowNames(final String order) throws IOException {
        cart(order, 500, 500);

        shop.end("ch_b,,charge,500");
        assertEquals(List.of(0L, 500L), shop.paid());
        shop.end("ch_b,,charge,500");
        assertEquals(List.of(0L, 500L), shop.paid());
    }

    @Test
    void shouldConfirmNoCaptureOfTheDayByTheRowOfAnother() throws IOException {
        authorize("7", 500, 500);
        shop.send(capture("7", A, 500), "ch_a");
        shop.books.cut();
        shop.send(capture("7", B, 500), "ch_b");

        shop.night("ch_b,,charge,500");
        assertEquals(List.of(0L, 0L), shop.paid());
        shop.end();
        assertEquals(List.of(0L, 500L), shop.paid());
        shop.end("ch_a,,charge,500");
        assertSettled(500, 500);
    }

    @Test
    void shouldConfirmNoCaptureByTheFailureOfAnother() throws IOException {
        cart(500, 500);
        shop.end("ch_a,,charge,500");
        shop.send(OrderCommand.failCapture("7", "C" + A), "");

        shop.end();

        assertEquals(0, shop.paid().get(1));
    }

    @Test
    void shouldConfirmCapturesByTheChannelThatHaveTheirOwnNumbers() throws IOException {
        shop.send(OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(A, 500).payee(B, 500).authorize(0), "ch_a");
        shop.send(capture("7", A, 500).byChannel(), "ch_a");
        shop.send(capture("7", B, 500).byChannel(), "ch_b");

        shop.end("ch_a,,charge,500");
        assertEquals(List.of(500L, 0L), shop.paid());
        shop.end("ch_b,,charge,500");
        assertSettled(500, 500);
    }

    @Test
    void shouldGiveWhatItBooksTheNumberOfItsRow() throws IOException {
        shop.send(pay("ch_4", A, 1_000), "");

        shop.end("ch_4,,charge,1000", "re_4,ch_4,refund,-100", "dp_4,ch_4,dispute,-200");

        assertEquals(Reason.OK, shop.answer(OrderCommand.refund("ch_4", "R").amount(100).byChannel(), "re_4"));
        assertEquals(Reason.CHANNEL_NUMBER_TAKEN, shop.answer(OrderCommand.dispute("ch_4", "D").amount(200), "dp_4"));
        shop.end();
        assertSettled(700, 0);
    }

    /** The gateway's notice of such a row could be booked again. */
    @ParameterizedTest
    @ValueSource(strings = {"refund", "dispute"})
    void shouldBookNoRowThatHasOnlyTheNumberOfItsSale(final String kind) throws IOException {
        shop.send(pay("7", A, 1_000), "ch_4");

        shop.end("ch_4,,charge,1000", "ch_4,," + kind + ",-100");
        shop.end();

        assertEquals(List.of(List.of(1_000L, 0L), List.of(900L, 0L)), List.of(shop.balances(), shop.paid()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund", "dispute"})
    void shouldLeaveToTheGatewayWhichSellerOfACartIsMeant(final String kind) throws IOException {
        shop.send(OrderCommand.pay("7", 200).payer(Shop.CHANNEL, 200).payee(A, 100).payee(B, 100), "ch_1");

        shop.end("ch_1,,charge,200", "x_1,ch_1," + kind + ",-100");
        assertEquals(List.of(100L, 100L), shop.balances());
        shop.send((kind.equals("refund") ? OrderCommand.refund("7", "R") : OrderCommand.dispute("7", "D")).payee(A).amount(100), "x_1");
        shop.end();

        assertEquals(List.of(List.of(), List.of(0L, 100L)), List.of(shop.books.items(), shop.balances()));
    }

    /** The last column is the seller's balance. */
    @ParameterizedTest
    @CsvSource({"'dispute,-60', 10, 100", "'dispute,-60', 12, 40", "'dispute_reversal,30', 11, 70", "'dispute_reversal,30', 12, 100"})
    void shouldBookNoRowOfADisputeThatAnEarlierBillHasHad(final String row, final int hour, final long balance) throws IOException {
        shop.books.plan("channels.pay { format = stripe, key = user_data_128, bill-date = any }");
        shop.send(pay("7", A, 100), "ch_1");
        shop.time = Shop.day(0) + " 10:00:00";
        shop.end("ch_1,,charge,100", "dp_1,ch_1,dispute,-60");
        shop.time = Shop.day(0) + " 11:00:00";
        shop.end("dp_1,ch_1,dispute_reversal," + (row.endsWith("30") ? 30 : 60));
        shop.end();
        shop.time = Shop.day(0) + " " + hour + ":00:00";

        shop.end("dp_1,ch_1," + row);

        assertEquals(List.of(balance, 0L), shop.balances());
    }

    @Test
    void shouldBookNoRefundThatRefundsWithoutANumberCanBe() throws IOException {
        shop.send(pay("7", A, 1_000), "ch_1");
        shop.send(OrderCommand.refund("7", "R1").amount(30), "");
        shop.send(OrderCommand.refund("7", "R2").amount(20), "");

        shop.end("ch_1,,charge,1000", "re_1,ch_1,refund,-50");

        assertEquals(List.of(950L, 0L), shop.balances());
    }

    @Test
    void shouldMatchAFailedCaptureWithTheRefundThatHasItsNumber() throws IOException {
        cart(500, 500);
        shop.books.cut();
        shop.send(OrderCommand.failCapture("7", "C" + A), "");

        shop.night("ch_a,,charge,500", "ch_b,,charge,500");
        shop.end("ch_a,ch_a,charge_failure,-500");

        assertEquals(List.of(List.of(), List.of(0L, 500L)), List.of(shop.books.items(), shop.balances()));
    }

    @Test
    void shouldLetNoDisputeWithoutANumberStandForARowOfACart() throws IOException {
        cart(500, 500);
        shop.books.cut();
        shop.send(OrderCommand.dispute("7", "DA").payee(A).amount(500), "");

        shop.night("ch_a,,charge,500", "ch_b,,charge,500", "dp_b,ch_b,dispute,-500");

        assertEquals(0, shop.paid().get(1));
    }

    @Test
    void shouldConfirmNoCaptureWithAnotherNumberByTheRowOfItsAuthorization() throws IOException {
        shop.send(OrderCommand.pay("7", 1_000).payer(Shop.CHANNEL, 1_000).payee(A, 500).payee(B, 500).authorize(0), "ch_1");
        shop.send(capture("7", A, 500), "ch_a");
        shop.send(capture("7", B, 500), "");

        shop.end("ch_1,,charge,500");

        assertEquals(List.of(0L, 0L), shop.paid());
    }

    @Test
    void shouldConfirmNoAttemptByTheRowOfAnother() throws IOException {
        shop.send(pay("7", A, 100).authorize(0), "ch_1");
        shop.send(OrderCommand.fail("7"), "");
        shop.send(pay("7", B, 100).attempt(2), "ch_2");

        shop.end("ch_1,,charge,100");
        shop.end();
        shop.end();

        assertEquals(List.of(0L, 0L), shop.paid());
    }

    @Test
    void shouldBookAChargebackThatHasOurOwnNumberOfItsSale() throws IOException {
        shop.send(pay("ch_4", A, 1_000), "");

        shop.end("ch_4,,charge,1000", "ch_4,,dispute,-200");

        assertEquals(Reason.EXISTS, shop.answer(pay("ch_4", A, 1_000), "ch_4"));
        shop.end();
        assertSettled(800, 0);
    }

    @Test
    void shouldNeedNoTimelineOfACart() throws IOException {
        cart(900, 100);
        final List<String> rows = new ArrayList<>(List.of("ch_a,,charge,900", "ch_b,,charge,100", "dp_1,ch_b,dispute,-40"));
        rows.addAll(refunds(110, "ch_a"));

        shop.end(rows.toArray(String[]::new));
        shop.end();

        assertSettled(790, 60);
    }

    /** The run cannot know whether the new row is an omitted refund under another number. */
    @Test
    void shouldNeedNoTimelineToFindTheOnlySeller() throws IOException {
        shop.send(pay("7", A, 900), "ch_a");
        final List<String> rows = new ArrayList<>(List.of("ch_a,,charge,900", "re_new,ch_a,refund,-40"));
        rows.addAll(refunds(110, "ch_a"));

        shop.end(rows.toArray(String[]::new));

        assertEquals(List.of(750L, 0L), shop.paid());
    }

    @Test
    void shouldMatchACancellation() throws IOException {
        shop.send(pay("6", A, 100), "ch_6");
        shop.send(pay("7", A, 50), "ch_7");
        shop.send(OrderCommand.cancel("6"), "re_6");

        shop.end("ch_6,,charge,100", "ch_7,,charge,50", "re_6,ch_6,refund,-100");

        assertSettled(50, 0);
    }

    @Test
    void shouldMatchARowWhoseOrderOrNumberComesLater() throws IOException {
        shop.send(pay("1", A, 100), "");
        shop.end("ch_1,,charge,100", "ch_2,,charge,200");
        assertEquals(List.of(0L, 0L), shop.paid());
        shop.send(pay("1", A, 100), "ch_1");
        shop.send(pay("2", B, 200), "ch_2");

        shop.end();

        assertSettled(100, 200);
    }

    @Test
    void shouldTellEqualNumbersOfOrdersAndStepsApart() throws IOException {
        shop.send(pay("1", A, 100), "ch_1");
        shop.send(pay("2", B, 100), "ch_2");
        shop.send(OrderCommand.dispute("1", "D1").amount(30), "dp_1");
        shop.send(OrderCommand.dispute("2", "D1").amount(30), "dp_2");
        shop.end("ch_1,,charge,100", "ch_2,,charge,100", "dp_1,ch_1,dispute,-30", "dp_2,ch_2,dispute,-30");
        shop.send(OrderCommand.winDispute("1", "D1"), "");

        shop.end("dp_2,ch_2,dispute_reversal,30");
        shop.end();

        assertEquals(List.of(List.of(70L, 100L), 1), List.of(shop.paid(), shop.books.items().size()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTellAnOrderWithoutAScopeFromOneWithAScope(final boolean isScopedBilled) throws IOException {
        shop.books.cut();
        shop.send(pay("7", B, 100).scope(isScopedBilled ? "b" : null), "ch_b");
        shop.books.cut();
        shop.send(pay("7", A, 100).scope(isScopedBilled ? null : "a"), "ch_a");
        shop.night();
        shop.night();

        shop.end("ch_b,,charge,100", "dp_b,ch_b,dispute,-30");

        assertEquals(List.of(List.of(100L, 70L), List.of(0L, 70L)), List.of(shop.balances(), shop.paid()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldMatchAReversal(final boolean isLate) throws IOException {
        shop.send(pay("7", A, 100), "ch_1");
        shop.send(OrderCommand.reverse("7", "V").amount(5), isLate ? "" : "re_v");

        shop.end("ch_1,,charge,100", "re_v,,partial_capture_reversal,-5");
        shop.send(OrderCommand.reverse("7", "V").amount(5), "re_v");
        shop.end();

        assertSettled(95, 0);
        assertEquals("95", Files.readString(shop.books.home.resolve("nights/" + Shop.day(0) + "/due-pay.txt")).strip());
    }

    @Test
    void shouldFailTheRefundThatARowNames() throws IOException {
        cart(900, 100);
        shop.send(OrderCommand.refund("7", "RA").payee(A).amount(30), "re_a");
        shop.send(OrderCommand.refund("7", "RB").payee(B).amount(30), "re_b");
        shop.end("ch_a,,charge,900", "ch_b,,charge,100", "re_a,ch_a,refund,-30", "re_b,ch_b,refund,-30");

        shop.end("re_b,ch_b,refund_failure,30");
        shop.end();

        assertSettled(870, 100);
    }

    @Test
    void shouldBookNothingIfTheNumbersOfARowContradictEachOther() throws IOException {
        shop.send(pay("ch_1", A, 100), "ch_1");
        shop.send(pay("2", B, 100), "ch_2");
        shop.send(OrderCommand.refund("2", "R").amount(10), "re_2");

        shop.end("ch_1,,charge,100", "ch_2,,charge,100", "re_2,ch_1,refund,-10");

        assertEquals(List.of(List.of(100L, 90L), 2), List.of(shop.balances(), shop.books.items().size()));
    }

    @Test
    void shouldLeaveTheCaptureOfAFailedAuthorizationToTheGateway() throws IOException {
        shop.send(pay("7", A, 100).authorize(0), "ch_1");
        shop.send(OrderCommand.fail("7"), "");

        shop.end("ch_1,,charge,100");
        shop.end();
        shop.end();

        assertEquals(List.of(0L, 0L), shop.balances());
        shop.send(OrderCommand.capture("7", "C").amount(100).byChannel(), "ch_1");
        shop.end();
        assertSettled(100, 0);
    }

    @Test
    void shouldFindTheFewNumberedOrdersOfALongBill() throws IOException {
        final List<String> rows = new ArrayList<>();
        for (int i = 0; i < 4_200; i++) {
            shop.send(pay("ch_" + i, A, 1), "");
            rows.add("ch_" + i + ",,charge,1");
        }
        shop.send(pay("7", B, 100), "py_7");
        rows.add("py_7,,charge,100");

        shop.end(rows.toArray(String[]::new));

        assertSettled(4_200, 100);
    }

    @Test
    void shouldTakeAFailedCaptureFromItsOwnSeller() throws IOException {
        shop.books.write("map.conf", "unit = minor, columns.status = charge_id, statuses { ok = success, no = failed }");
        cart(500, 500);
        shop.end("ch_a,ok,charge,500", "ch_b,ok,charge,500", "ch_b,no,charge,500");
        assertEquals(List.of(500L, 0L), shop.paid());
        shop.send(OrderCommand.failCapture("7", "C" + B), "");

        shop.end();

        assertSettled(500, 0);
    }

    /** Only a numbered sale shows that a row's number is not that of its sale. */
    @ParameterizedTest
    @CsvSource({"'', t_1, OK", "t_1, t_1, CHANNEL_NUMBER_TAKEN", "t_1, t_2, CHANNEL_NUMBER_TAKEN"})
    void shouldLeaveTheNumberOfASaleFreeIfTheBillHasOurNumbers(final String ofSale, final String ofRefund, final Reason answer)
        throws IOException {
        shop.books.write("map.conf", "unit = minor, columns { merchant-no = charge_id, channel-no = source_id }");
        shop.send(pay("7", A, 1_000), ofSale);

        shop.end("t_1,7,charge,1000", ofRefund + ",7,refund,-100");

        assertEquals(List.of(900L, 0L), shop.balances());
        assertEquals(answer, shop.answer(OrderCommand.dispute("7", "D").amount(1), ofRefund));
    }

    @Test
    void shouldBookWithoutNumbersUnderTheRulesOfRelease07(@TempDir final Path home) throws IOException {
        final LedgerContext ledger = new LedgerContext().accounts(100).holds(1_000);
        MapHistory.configure(ledger, 20_000);
        try (Suanpan engine = Suanpan.open(new SuanpanContext().history(new MapHistory()).ledger(ledger)
            .state(empty -> empty.rules(RulesVersion.V7)));
            SuanpanClient client = SuanpanClient.inProcess(new DirectPort(new Node(engine, Durability.MEMORY))::send);
            NumberedShop old = new NumberedShop(home, client)) {
            old.books.plan("channels.pay { format = stripe, key = user_data_128 }");
            old.send(pay("ch_4", A, 1_000), "");

            old.end("ch_4,,charge,1000", "re_4,ch_4,refund,-100", "dp_4,ch_4,dispute,-200");

            assertEquals(List.of(800L, 0L), old.balances());
        }
    }

    private void assertSettled(final long ofA, final long ofB) throws IOException {
        assertEquals(List.of(List.of(), List.of(ofA, ofB), List.of(ofA, ofB)), List.of(shop.books.items(), shop.balances(), shop.paid()));
    }

    private List<String> refunds(final int count, final String sale) {
        IntStream.range(0, count).forEach(i -> shop.send(OrderCommand.refund("7", "R" + i).payee(A).amount(1), "re_" + i));
        assertFalse(shop.books.client.execute(OrderRecord.read(null, "7")).timeline().stream().map(OrderEvent::channelNumber)
            .anyMatch(sale::equals));
        return IntStream.range(0, count).mapToObj(i -> "re_" + i + ',' + sale + ",refund,-1").toList();
    }

    private void cart(final long ofA, final long ofB) {
        cart("7", ofA, ofB);
    }

    private void cart(final String order, final long ofA, final long ofB) {
        authorize(order, ofA, ofB);
        shop.send(capture(order, A, ofA), "ch_a");
        shop.send(capture(order, B, ofB), "ch_b");
    }

    private void authorize(final String order, final long ofA, final long ofB) {
        shop.send(OrderCommand.pay(order, ofA + ofB).payer(Shop.CHANNEL, ofA + ofB).payee(A, ofA).payee(B, ofB).authorize(0), "");
    }

    private static OrderCommand capture(final String order, final long seller, final long amount) {
        return OrderCommand.capture(order, "C" + seller).payee(seller).amount(amount);
    }

    private static OrderCommand pay(final String order, final long seller, final long amount) {
        return OrderCommand.pay(order, Shop.CHANNEL, seller, amount);
    }
}
