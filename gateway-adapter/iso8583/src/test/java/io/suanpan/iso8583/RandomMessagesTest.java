package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderRecord;
import io.suanpan.client.Reason;
import io.suanpan.engine.stream.Campaign;
import io.suanpan.engine.stream.Seeds;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random payments with their repeats and reversals, in any order and at the same time. The model is the switch's own account: an advice
 * has happened, a request has happened if it was ever approved, and the lowest reversal says what stays. A request that an advice
 * has replaced does not count. Neither do disputes that are won, nor what an operator returns of a payment that is reversed anyway.
 * Some rounds begin with the adapter of release 0.7.0.
 */
@Tag(Campaign.SCALED)
class RandomMessagesTest {
    private static final long CARD = 20_040_001;
    private static final long MERCHANT = 20_010_001;
    private static final int ROUNDS_OF_A_LEDGER = 100;
    /** Local time is an hour ahead of field 7. */
    private static final int HOUR = 10_000;

    private final Random random = new Random(Seeds.next(RandomMessagesTest.class));
    private final List<Payment> payments = new ArrayList<>();
    private final List<Copy> copies = new ArrayList<>();
    private final List<String> trace = new ArrayList<>();
    private String terminal;
    /** Whether a trace number comes again after exactly an hour. Field 90 then fits two payments, and only reversals have the amount. */
    private boolean isAmbiguous;
    /** Whether release 0.7.0 gets the first messages. It knows a message only by field 7, and releases a hold only whole. */
    private boolean isUpgrade;

    private static final class Payment {
        String type;
        boolean isRefund;
        long amount;
        long kept;
        int sent;
        Map<Integer, String> fields;
        /** Authorisation of a completion, or sale of a refund. */
        Payment original;
        boolean isApproved;
        boolean isDeclined;
        boolean isCompleted;
        boolean isReplaced;

        boolean isAdvice() {
            return type.charAt(2) == '2';
        }

        boolean isAuthorisation() {
            return type.startsWith("01");
        }
    }

    private record Copy(Payment payment, boolean isReversal, String type, Map<Integer, String> fields) {}

    @Test
    void shouldMoveWhatTheSwitchHasMoved() throws IOException {
        final IsoSettings settings = IsoSettingsTest.example("");
        for (int books = 0; books < Campaign.size(5, 40); books++) {
            try (TestLedger ledger = TestLedger.open()) {
                ledger.wallet(CARD, 0);
                ledger.wallet(MERCHANT, 0);
                for (int round = 0; round < ROUNDS_OF_A_LEDGER; round++) {
                    terminal = "T" + round;
                    playRound(ledger, new Issuer(settings, ledger.client(), Messages.CLOCK));
                }
            }
        }
    }

    private void playRound(final TestLedger ledger, final Issuer issuer) {
        long card = setBalance(ledger, CARD, pick(0, 700, 100_000, 100_000, 100_000));
        long merchant = setBalance(ledger, MERCHANT, pick(0, -5_000, 100_000));
        inventPayments();
        if (isUpgrade) {
            playRelease(ledger);
            card -= random.nextBoolean() ? empty(ledger, CARD) : 0;
            merchant -= random.nextBoolean() ? empty(ledger, MERCHANT) : 0;
        }
        final boolean isConcurrent = random.nextBoolean();
        boolean isHoldKnown = true;
        while (!copies.isEmpty()) {
            final List<Copy> next = copies.subList(0, isConcurrent ? Math.min(copies.size(), 1 + random.nextInt(6)) : 1);
            final List<CompletableFuture<Response>> responses = next.stream()
                .map(copy -> issuer.decide(Messages.of(copy.type, copy.fields))).toList();
            for (int i = 0; i < next.size(); i++) {
                onResponse(next.get(i), responses.get(i).join().code());
            }
            next.clear();
            if (!isAmbiguous && random.nextInt(3) == 0) {
                operate(ledger, payments.get(random.nextInt(payments.size())));
            }
            if (random.nextInt(100) == 0) {
                ledger.advance(Duration.ofDays(8));
                isHoldKnown = false;
            }
        }
        payments.stream().flatMap(this::numbers).forEach(number -> ledger.client().execute(OrderCommand.winDispute(number, "D")));
        final String story = String.join("\n", trace);
        final long paid = payments.stream().filter(one -> one.isApproved && !one.isAuthorisation() && !one.isReplaced)
            .mapToLong(one -> one.isRefund ? -one.kept : one.kept).sum();
        assertEquals(card - paid, ledger.balance(CARD), story);
        assertEquals(merchant + paid, ledger.balance(MERCHANT), story);
        for (final Payment completion : payments) {
            if (completion.original != null && !completion.isRefund) {
                completion.original.isCompleted |= completion.isApproved;
                isHoldKnown &= completion.isApproved || completion.kept > 0; // 12 also hides a request that was booked and reversed
            }
        }
        final long held = payments.stream().filter(one -> one.isApproved && one.isAuthorisation() && !one.isCompleted)
            .mapToLong(one -> one.kept).sum();
        final long pending = ledger.client().execute(Account.read(CARD)).debitsPending();
        assertTrue(isAmbiguous || (isHoldKnown ? pending == held : pending <= held),
            () -> pending + " are reserved, not " + held + "\n" + story);
        ledger.advance(Duration.ofDays(8));
        if (!isUpgrade) {
            assertOrdersHaveWhatIsPaid(ledger, card, story);
        }
    }

    /** The switch sends again what the release has not booked. An operator refunds some payments by id. */
    private void playRelease(final TestLedger ledger) {
        for (final Copy copy : List.copyOf(copies.subList(0, random.nextInt(copies.size() + 1)))) {
            final Command command = releasedCommand(copy);
            if (command != null && ledger.client().execute(command).reason() == Reason.OK) {
                trace.add("release 0.7.0:");
                onResponse(copy, "00");
                copies.remove(copy);
            }
        }
        for (final Payment payment : payments) {
            if (isGone(payment) && random.nextBoolean()) {
                final Command refund = Command.refund(released(payment).id()).id(UUID.randomUUID()).amount(1 + random.nextInt(200));
                trace.add("refund by id of " + released(payment).reference() + " -> " + ledger.client().execute(refund).text());
            }
        }
    }

    /** Returns null if the release does not support the message. */
    private Command releasedCommand(final Copy copy) {
        final Payment payment = copy.payment;
        final ReleasedCommands old = released(payment);
        final long amount = Long.parseLong(copy.fields.get(4));
        if (payment.isRefund || payment.type.equals("0120")) {
            return null;
        }
        if (copy.isReversal) {
            final long kept = copy.fields.get(95).isEmpty() ? 0 : Long.parseLong(copy.fields.get(95));
            return kept == 0 ? old.reversal() : old.partialReversal(amount - kept);
        }
        if (copy.fields.containsKey(90)) {
            final String data = copy.fields.get(90);
            return old.completion(released("0100", Integer.parseInt(data.substring(10)), data.substring(4, 10)), amount);
        }
        if (payment.isAdvice()) {
            return null;
        }
        return payment.isAuthorisation() ? old.authorisation(amount) : old.purchase(amount);
    }

    private ReleasedCommands released(final Payment payment) {
        return released(payment.type, payment.sent, payment.fields.get(11));
    }

    private ReleasedCommands released(final String type, final int sent, final String number) {
        return new ReleasedCommands(type + "/2026" + sent + "/" + number + "/4801/" + terminal, CARD, MERCHANT);
    }

    private boolean isGone(final Payment payment) {
        return payment.kept == 0 && !payment.isReplaced && !payment.isAuthorisation() && !payment.isRefund
            && payments.stream().noneMatch(other -> other.original == payment);
    }

    private void operate(final TestLedger ledger, final Payment payment) {
        final boolean isGone = isGone(payment);
        for (final String number : numbers(payment).toList()) {
            if (isGone && payment.original != null) {
                numbers(payment.original).forEach(order -> call(ledger, OrderCommand.failCapture(order, number)));
            } else if (isGone && random.nextBoolean()) {
                call(ledger, OrderCommand.refund(number, "H").amount(1 + random.nextInt(200)));
            } else if (!payment.isRefund) {
                call(ledger, OrderCommand.dispute(number, "D").amount(1 + random.nextInt(400)));
            }
        }
    }

    private void call(final TestLedger ledger, final OrderCommand call) {
        if (ledger.client().execute(call).reason() == Reason.OK) {
            trace.add(call.toString());
        }
    }

    /** Returning what is left of each sale brings the card to 0, unless a refund has had no sale, or more than stays of it. */
    private void assertOrdersHaveWhatIsPaid(final TestLedger ledger, final long card, final String story) {
        final boolean isExact = payments.stream().filter(one -> one.isRefund).allMatch(refund -> numbers(refund)
            .allMatch(number -> ledger.client().execute(OrderRecord.read(number)) == null)
            && (!refund.isApproved || refund.kept <= refund.original.kept));
        payments.stream().filter(one -> !one.isRefund).flatMap(this::numbers)
            .forEach(number -> ledger.client().execute(OrderCommand.refund(number, "ALL").byChannel()));
        final long paid = card - ledger.balance(CARD);
        assertTrue((isExact && !isAmbiguous) ? paid == 0 : paid <= 0, () -> paid + " stay paid\n" + story);
    }

    /** Numbers that the order or step of a payment can have, by the copy that has come first. */
    private Stream<String> numbers(final Payment payment) {
        return Stream.of(payment.sent, payment.sent + 1).map(sent -> released(payment.type, sent, payment.fields.get(11)).reference());
    }

    private void onResponse(final Copy copy, final String code) {
        final Payment payment = copy.payment;
        trace.add(copy.type + " " + copy.fields + " -> " + code);
        final String story = String.join("\n", trace);
        if (copy.isReversal) {
            assertTrue(code.equals("00") || (code.equals("21") && payment.isAuthorisation()) || (code.equals("25") && isAmbiguous), story);
            return;
        }
        if (payment.isReplaced) {
            return;
        }
        assertTrue(code.equals("00") || (!payment.isAdvice() && List.of("12", "13", "25", "51").contains(code)), story);
        payment.isApproved |= code.equals("00");
        payment.isDeclined |= !code.equals("00") && !code.equals("12"); // 12 is also for a payment that has ended
        assertFalse(payment.isApproved && payment.isDeclined, story);
    }

    private void inventPayments() {
        isAmbiguous = random.nextInt(4) == 0;
        isUpgrade = !isAmbiguous && random.nextBoolean();
        payments.clear();
        trace.clear();
        for (int hour = 1; hour <= 2; hour++) {
            final Payment first = invent(pick("0100", "0100", "0120", "0200", "0200", "0220"), 1, hour, null, false);
            Payment sale = first.isAuthorisation() ? null : first;
            for (int number = 2; number <= 3 && first.isAuthorisation() && random.nextInt(number) < 2; number++) {
                sale = invent(pick("0200", "0220", "0220"), number, hour, first, false);
            }
            if (sale != null && random.nextBoolean()) {
                invent(isUpgrade ? "0220" : pick("0200", "0220"), 4, hour, sale, true);
            }
        }
        if (random.nextBoolean()) {
            Collections.shuffle(copies, random);
        }
        for (int i = 1; i < copies.size(); i++) {
            Collections.swap(copies, i, i - random.nextInt(2));
        }
    }

    private Payment invent(final String type, final int number, final int hour, final Payment original, final boolean isRefund) {
        final Payment payment = new Payment();
        payment.type = type;
        payment.isRefund = isRefund;
        payment.original = original;
        payment.amount = !isAmbiguous && random.nextInt(8) == 0 ? 0 : 10L * (1 + random.nextInt(isRefund ? 30 : 60)) + hour;
        payment.kept = payment.amount;
        payment.sent = 1_111_000_000 + hour * (isAmbiguous ? HOUR : 2 * HOUR) + 100 * number;
        payment.fields = new HashMap<>(Map.of(2, "6200000" + CARD + "3", 3, isRefund ? "200000" : "000000", 4, "" + payment.amount,
            11, "00000" + number, 32, "4801", 41, terminal, 42, "TEAHOUSE", 49, "156"));
        payment.fields.putAll(times(payment.sent));
        if (original != null) {
            final String named = original.isAuthorisation() ? pick("0100", original.type) : original.type;
            payment.fields.put(90, named + originalData(original, original.sent).substring(4));
        }
        payments.add(payment);
        copies.add(new Copy(payment, false, type, payment.fields));
        final int resent = payment.sent + (isUpgrade ? 0 : random.nextInt(2));
        final Map<Integer, String> repeat = new HashMap<>(payment.fields);
        repeat.put(7, "" + resent);
        copies.addAll(Collections.nCopies(1 + random.nextInt(2), new Copy(payment, false, type.substring(0, 3) + "1", repeat)));
        for (int i = 0; i < 3 && random.nextInt(5) < 2; i++) {
            final boolean isWhole = payment.amount == 0 || (isUpgrade && payment.isAuthorisation()) || random.nextBoolean();
            reverse(payment, isWhole ? 0 : random.nextInt((int) payment.amount), resent);
        }
        if (payment.isAdvice() && !isAmbiguous && random.nextBoolean()) {
            inventRequestOf(payment);
        }
        return payment;
    }

    /** The request whose answer the switch has missed, and perhaps its reversal after the timeout. */
    private void inventRequestOf(final Payment advice) {
        final Payment request = new Payment();
        request.type = advice.isAuthorisation() ? "0100" : "0200";
        request.isReplaced = true;
        request.isRefund = advice.isRefund;
        request.sent = advice.sent;
        request.fields = advice.fields;
        payments.add(request);
        copies.add(random.nextInt(copies.size()), new Copy(request, false, request.type, request.fields));
        if (random.nextBoolean()) {
            reverse(request, 0, request.sent);
        }
    }

    private void reverse(final Payment payment, final long kept, final int resent) {
        payment.kept = Math.min(payment.kept, kept);
        final Map<Integer, String> fields = new HashMap<>(payment.fields);
        fields.putAll(times(payment.sent + 50));
        if (random.nextBoolean()) {
            fields.put(12, payment.fields.get(12));
        }
        fields.put(11, "000009");
        fields.put(90, originalData(payment, isUpgrade ? payment.sent : pick(payment.sent, resent, payment.sent + HOUR)));
        fields.put(95, kept == 0 ? "" : String.format(Locale.ROOT, "%012d", kept));
        for (int i = random.nextInt(2); i < 2; i++) {
            copies.add(new Copy(payment, true, pick("0400", "0420", "0421"), fields));
        }
    }

    private static String originalData(final Payment original, final int time) {
        return original.type + original.fields.get(11) + time;
    }

    private static Map<Integer, String> times(final int sent) {
        return Map.of(7, "" + sent, 13, "1111", 12, ("" + (sent + HOUR)).substring(4));
    }

    /** Returns what the account had. */
    private static long empty(final TestLedger ledger, final long account) {
        final long balance = ledger.balance(account);
        setBalance(ledger, account, 0);
        return balance;
    }

    private static long setBalance(final TestLedger ledger, final long account, final long balance) {
        final String number = UUID.randomUUID().toString();
        final long more = balance - ledger.balance(account);
        final OrderCommand move = more > 0 ? OrderCommand.pay(number, TestLedger.BANK, account, more)
            : OrderCommand.pay(number, account, TestLedger.BANK, -more);
        assertEquals(Reason.OK, ledger.client().execute(move.byChannel()).reason());
        return balance;
    }

    @SafeVarargs
    private <T> T pick(final T... values) {
        return values[random.nextInt(values.length)];
    }
}
