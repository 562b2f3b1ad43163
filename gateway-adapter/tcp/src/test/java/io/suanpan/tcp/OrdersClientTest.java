package io.suanpan.tcp;

import static io.suanpan.tcp.Bank.CHANNEL;
import static io.suanpan.tcp.Bank.CNY;
import static io.suanpan.tcp.Bank.MERCHANT;
import static io.suanpan.tcp.Bank.WALLET;
import static io.suanpan.tcp.Bank.pay;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Fee;
import io.suanpan.client.Flag;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderEvent;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.OrderState;
import io.suanpan.client.Outcome;
import io.suanpan.client.Payment;
import io.suanpan.client.Reason;
import io.suanpan.client.Rule;
import io.suanpan.client.Statement;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Subject;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Orders, fee rules, whole payments, dry runs and names with the Java client. */
class OrdersClientTest {
    private static final long FEES = 40010001;

    private final Bank bank = new Bank();
    private final SuanpanClient client = bank.client;

    @BeforeEach
    void setRule() {
        client.execute(Command.openAccount(FEES).ledger(CNY).code(4));
        assertEquals(1, client.execute(Command.setRule("standard", Fee.to(FEES, 2).ratePpm(6_000))).amount());
    }

    @AfterEach
    void close() {
        bank.close();
    }

    private static Command order(final String number, final long amount) {
        return Command.pay("standard").reference(number).debitAccountId(CHANNEL).creditAccountId(MERCHANT).amount(amount).ledger(CNY)
            .code(1);
    }

    private static Command hold(final long to, final long amount) {
        return Command.hold().debitAccountId(CHANNEL).creditAccountId(to).amount(amount).ledger(CNY).code(1);
    }

    private static List<Long> amounts(final List<Transfer> legs) {
        return legs.stream().map(Transfer::amount).toList();
    }

    private String told(final OrderCommand command) {
        final Outcome outcome = client.execute(command.scope("shop-a"));
        return outcome.status() + " " + outcome.reason().text() + " " + (outcome.order() == null ? "-" : outcome.order().state());
    }

    @Test
    void shouldShowTheStepOfEachRecordAndNoScopeAsUserData() {
        final String scope = "商户 with all of its 32 bytes.";
        Stream.of(OrderCommand.pay("1", CHANNEL, 404, 100).authorize(9), OrderCommand.pay("1", CHANNEL, 404, 100).attempt(2),
            OrderCommand.pay("1", CHANNEL, MERCHANT, 100).attempt(3).authorize(0), OrderCommand.capture("1", "C"),
            OrderCommand.dispute("1", "D"), OrderCommand.winDispute("1", "D"), OrderCommand.refund("1", "1").amount(1),
            OrderCommand.cancel("1")).forEach(call -> client.execute(call.scope(scope)));

        final List<Transfer> records = client.execute(Transfer.readAll(
            client.execute(OrderRecord.read(scope, "1")).timeline().stream().map(OrderEvent::id).toList()));

        assertEquals("[AUTHORIZATION, PAYMENT, AUTHORIZATION, CAPTURE, DISPUTE, DISPUTE_WON, REFUND, CANCELLATION]",
            records.stream().map(Transfer::step).toList().toString());
        assertEquals(records.get(2).id(), records.get(3).otherId());
        final Transfer row = client.execute(Statement.of(MERCHANT).fromNs(records.get(2).timestampNs())).rows().get(0);
        for (final Transfer attempt : List.of(records.get(0), records.get(1), records.get(2), row)) {
            assertEquals(List.of(new UUID(0, 0), new UUID(0, 0), 0L, 0, 0), List.of(attempt.otherId(),
                attempt.userData128(), attempt.userData64(), attempt.userData32(), attempt.timeoutS()));
        }
    }

    @Test
    void shouldTellTheStateOfAnOrderInEveryAnswer() {
        assertEquals("DECLINED order_not_found -", told(OrderCommand.refund("1", "R")));
        assertEquals("DECLINED exceeds_credits DECLINED", told(OrderCommand.pay("1", WALLET, MERCHANT, 10_000)));
        final OrderCommand second = OrderCommand.pay("1", CHANNEL, MERCHANT, 10_000).rule("standard").code(7).authorize(3_600).attempt(2);
        assertEquals("SUCCEEDED ok AUTHORIZED", told(second));
        assertEquals("SUCCEEDED ok AUTHORIZED", told(OrderCommand.capture("1", "C-1").amount(4_000).notFinal()));
        assertEquals("SUCCEEDED ok PAID", told(OrderCommand.capture("1", "C-2").amount(5_000)));
        assertEquals("UNKNOWN exists_with_different_amount PAID", told(second.amount(1)));
        assertEquals("SUCCEEDED ok PARTLY_REFUNDED", told(OrderCommand.refund("1", "R-1").amount(1_500)));
        assertEquals("SUCCEEDED ok PARTLY_REFUNDED", told(OrderCommand.refund("1", "R-2").amount(500).keepFees()));
        assertEquals("NOT_APPLIED payer_must_be_named PARTLY_REFUNDED", told(OrderCommand.dispute("1", "D-1").fee(15, FEES)));
        assertEquals("SUCCEEDED ok DISPUTED", told(OrderCommand.dispute("1", "D-1").payer(CHANNEL).fee(15, FEES)));
        assertEquals("SUCCEEDED ok PARTLY_REFUNDED", told(OrderCommand.winDispute("1", "D-1")));
        assertEquals("SUCCEEDED ok DISPUTED", told(OrderCommand.dispute("1", "D-2").payer(CHANNEL).amount(200)));
        assertEquals("SUCCEEDED ok CHARGED_BACK", told(OrderCommand.loseDispute("1", "D-2")));
        assertEquals("DECLINED order_disputed CHARGED_BACK", told(OrderCommand.cancel("1")));
        assertEquals("SUCCEEDED ok CANCELLED", told(OrderCommand.cancel("2")));
        final Outcome tooMuch = client.execute(OrderCommand.refund("1", "R-3").scope("shop-a").amount(8_000));
        assertEquals(List.of(8_000L, 6_800L), List.of(tooMuch.amount(), tooMuch.available()));
        final OrderRecord order = client.execute(OrderRecord.read("shop-a", "1"));
        assertEquals(List.of(CHANNEL, MERCHANT, CNY, 7, 2, "standard", 1, 10_000L, 9_000L, 54L, 8_946L, 2_000L, 9L, 200L, 0),
            List.of(order.payer(), order.payee(), order.ledger(), order.code(), order.attempt(), order.rule(), order.ruleVersion(),
                order.amount(), order.captured(), order.fee(), order.net(), order.refunded(), order.feeRefunded(), order.chargedBack(),
                order.eventsOmitted()));
        final OrderEvent dispute = order.timeline().get(6);
        assertEquals(List.of(OrderEvent.Kind.DISPUTE, Reason.OK, "D-1", 7_000L, 15L),
            List.of(dispute.kind(), dispute.result(), dispute.number(), dispute.amount(), dispute.fee()));
        assertNull(client.execute(OrderRecord.read("1")));
    }

    @Test
    void shouldKeepThePartiesAndMetadataOfAnOrder() {
        client.execute(Command.setRule("top", Fee.to(FEES, 2).fixed(5).onTop().kept().coveredBy(CHANNEL)));
        final Fee fee = client.execute(Rule.read("top", 0)).fees().get(0);
        assertEquals(List.of(true, true, CHANNEL), List.of(fee.isOnTop(), fee.isKept(), fee.coveredBy()));
        final Map<String, String> metadata = Map.of("item", "茶".repeat(80), "empty", "");
        final List<Outcome> paid = client.execute(new Batch().add(order("0", 1_000))
            .add(OrderCommand.pay("1", 100).payee(MERCHANT, 70).payee(WALLET, 30).payer(CHANNEL, 100).rule("top").metadata(metadata)));
        assertEquals(List.of(5L, 100L), List.of(paid.get(1).order().fee(), paid.get(1).order().net()));
        final OrderRecord order = client.execute(OrderRecord.read("1"));
        assertEquals(List.of(OrderState.PAID, Map.of(CHANNEL, 100L), Map.of(MERCHANT, 70L, WALLET, 30L), metadata),
            List.of(order.state(), order.payers(), order.payees(), order.metadata()));
    }

    @Test
    void shouldPayByRuleAndGiveTheWholeFeeBack() {
        final Outcome dry = client.execute(order("ORDER-1", 10_000).dryRun());
        assertEquals(List.of(true, List.of(10_000L, 60L)), List.of(dry.isDryRun(), amounts(dry.legs())));
        assertEquals(0, client.execute(Account.read(FEES)).creditsPosted());
        final List<Outcome> paid = client.execute(new Batch().add(order("ORDER-0", 1_000)).add(order("ORDER-1", 10_000)));
        final Outcome order = paid.get(1);
        assertEquals(List.of(Reason.OK, "standard", 1, List.of(10_000L, 60L)),
            List.of(order.reason(), order.legs().rule(), order.legs().ruleVersion(), amounts(order.legs())));
        for (final long amount : new long[] {3_333, 3_333, 3_334}) {
            client.execute(Command.refund(order.id()).id(UUID.randomUUID()).amount(amount).proportionalFees());
        }
        assertEquals(List.of(10_000L, 60L), client.execute(Transfer.read(order.id())).legs().stream().map(Transfer::refunded).toList());
        assertEquals(List.of(1_000L, 6L), amounts(client.execute(Transfer.read(paid.get(0).id())).legs()));
    }

    @Test
    void shouldReadEveryTermOfARuleBack() {
        client.execute(Command.setRule("standard",
            Fee.to(FEES, 2).fixed(1).ratePpm(2).min(3).max(4).rounding(Fee.Rounding.UP).band(Fee.from(5).fixed(6)),
            Fee.to(WALLET, 7).shareOf(1)));
        final Rule rule = client.execute(Rule.read("standard", 0));
        final Fee fee = rule.fees().get(0);
        assertEquals(List.of(2, FEES, 2, 1L, 2, 3L, 4L, Fee.Rounding.UP, 5L, 6L, 1), List.of(rule.version(), fee.creditAccountId(),
            fee.code(), fee.fixed(), fee.ratePpm(), fee.min(), fee.max(), fee.rounding(), fee.bands().get(0).from(),
            fee.bands().get(0).fixed(), rule.fees().get(1).shareOf()));
        assertEquals(2, client.execute(Command.setRule("standard", rule.fees().toArray(Fee[]::new))).amount(), "the same fees");
        assertEquals(6_000, client.execute(Rule.read("standard", 1)).fees().get(0).ratePpm());
        assertNull(client.execute(Rule.read("other", 0)));
    }

    @Test
    void shouldCaptureAndReverseWholePayments() {
        final UUID holds = client.execute(Payment.of(hold(MERCHANT, 70), hold(WALLET, 30)).id(1)).id();
        assertEquals(List.of(70L, 30L), amounts(client.execute(Command.capture(holds).id(2).whole()).legs()));
        final UUID single = client.execute(hold(MERCHANT, 1_000).id(3)).id();
        assertEquals(List.of(1_000L, 6L), amounts(client.execute(Command.capture(single).id(4).rule("standard")).legs()));
        assertEquals(2, client.execute(Command.reverse(DerivedIds.of(4)).id(5)).legs().size());
        assertEquals(6, client.execute(Account.read(FEES)).debitsPosted());
        final Payment tooMuch = Payment.of(pay(CHANNEL, MERCHANT, 1), pay(WALLET, MERCHANT, 31)).id(6);
        client.execute(tooMuch);
        final Transfer declined = client.execute(Transfer.read(DerivedIds.of(6)));
        assertEquals(List.of(Reason.DECLINED, 2, Reason.EXCEEDS_CREDITS), List.of(declined.result(), declined.leg(), declined.reason()));
        assertEquals(2, client.execute(tooMuch).leg());
        assertTrue(client.execute(Payment.of(pay(CHANNEL, MERCHANT, 1), pay(CHANNEL, WALLET, 1)).id(7).dryRun()).isDryRun());
        assertEquals(Reason.NOT_FOUND, client.execute(Transfer.read(DerivedIds.of(7))).result());
    }

    @Test
    void shouldRefuseAnotherAttemptOfARefundThatWasMade() {
        final UUID paid = client.execute(order("ORDER-1", 10_000)).id();
        final Outcome first = client.execute(Command.refund(paid).reference("BACK-1").amount(1));
        for (final Command again : List.of(Command.refund(paid).reference("BACK-1").attempt(2),
            Command.refund(paid).reference("BACK-1").attempt(17), Command.refund(paid).id(9).previousId(first.id()))) {
            assertEquals(Reason.PREVIOUS_ATTEMPT_NOT_DECLINED, client.execute(again.amount(1)).reason());
        }
    }

    @Test
    void shouldNameThingsAndBoundTheDayCut() {
        final Outcome named = client.execute(Subject.account(MERCHANT).setOwner("茶馆".repeat(10)));
        assertEquals(List.of(Reason.OK, 0L, ""), List.of(named.reason(), named.amount(), named.reversed()));
        client.execute(Subject.transferCode(2).setName("Fees"));
        assertEquals("茶馆".repeat(10), client.execute(Subject.account(MERCHANT).readOwner()));
        assertEquals("Fees", client.execute(Subject.transferCode(2).readName()));
        assertNull(client.execute(Subject.accountCode(2).readName()));
        assertEquals(Reason.BOOK_DATE_TOO_FAR, client.execute(Command.dayCut(LocalDate.of(2962, 1, 1))).reason());
        assertEquals(Reason.OK, client.execute(Command.dayCut(LocalDate.of(2962, 1, 1)).flags(Flag.FAR_AHEAD)).reason());
    }
}
