package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.OrderCommand;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Request;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.slf4j.LoggerFactory;

/** Every kind of message after every earlier state, against a real ledger. {@code pairs.table} explains its columns. */
class IssuerTableTest {
    private static final String TIME = "1111120000";
    private static final long AMOUNT = 1_000;
    private static final Logger LOG = (Logger) LoggerFactory.getLogger(Issuer.class);
    private static final ListAppender<ILoggingEvent> LINES = new ListAppender<>();
    private static TestLedger ledger;
    private static long accounts = 20_040_000;

    private final long card = ++accounts;
    private final long merchant = ++accounts;
    private Issuer issuer;
    /** Newest authorisation, purchase or completion, which a reversal names. */
    private String original;
    private long spent;
    private long withdrawn;

    @BeforeAll
    static void open() {
        ledger = TestLedger.open();
        LINES.start();
        LOG.setLevel(Level.WARN);
        LOG.setAdditive(false);
        LOG.addAppender(LINES);
    }

    @AfterAll
    static void close() {
        LOG.detachAppender(LINES);
        LOG.setAdditive(true);
        LOG.setLevel(null);
        ledger.close();
    }

    @BeforeEach
    void openAccounts() throws IOException {
        issuer = new Issuer(IsoSettingsTest.example("merchants.accounts { SHOP = " + merchant + " }"), ledger.client(), Messages.CLOCK);
        ledger.wallet(card, 10 * AMOUNT);
        ledger.wallet(merchant, 0);
    }

    /** The dispute makes the reversal take two steps. The reads let the advice begin at different moments of them. */
    @RepeatedTest(60)
    void shouldBookAdviceWhileItsRequestIsReversed(final RepetitionInfo repetition) {
        happen("0200");
        execute(OrderCommand.dispute(reference("0200", TIME), "D").amount(AMOUNT / 4));
        final CompletableFuture<Response> reversal = issuer.decide(message("0400"));
        for (int reads = repetition.getCurrentRepetition() % 4; reads > 0; reads--) {
            ledger.balance(card);
        }
        assertEquals("00", send("0220 90=").code());
        assertEquals("00", reversal.join().code());
        ledger.client().execute(OrderCommand.winDispute(reference("0200", TIME), "D"));
        ledger.assertBalance(merchant, AMOUNT);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/pairs.table", delimiter = '|')
    void shouldAnswerAsTheGuideSays(
        final String earlier, final String message, final String code, final long paid, final long held, final String log) {
        for (final String step : earlier.split(", ", -1)) {
            happen(step);
        }
        LINES.list.clear();
        final Response response = send(message);
        assertEquals(code, response == null ? "none" : response.code());
        final Account account = ledger.client().execute(Account.read(card));
        assertEquals(paid, account.debitsPosted() - account.creditsPosted() + 10 * AMOUNT - withdrawn, "paid");
        assertEquals(held, account.debitsPending(), "held");
        ledger.assertBalance(merchant, paid - spent);
        assertEquals(log == null ? 0 : 1, LINES.list.size(), LINES.list::toString);
        if (log != null) {
            assertReported(message(message), response, log);
        }
    }

    private static void assertReported(final CardMessage request, final Response response, final String log) {
        final String line = LINES.list.get(0).getFormattedMessage();
        assertFalse(line.contains("6200000"), line);
        if (log.equals("NOT BOOKED")) {
            assertTrue(line.startsWith(log) && line.contains("/20261111"), line);
            return;
        }
        assertTrue(line.matches("NO MONEY RETURNED: .*, the reversal of 0[12].0/2026.*" + log + ".*"), line);
        final Metrics metrics = new Metrics();
        metrics.onResponse(request, response);
        assertTrue(metrics.text(Map.of()).contains("suanpan_iso8583_reversals_without_money_total{reason=\"" + log + "\"} 1\n"));
    }

    private void happen(final String step) {
        final String[] words = step.split(" ", -1);
        switch (words[0]) {
            case "awaited" -> original = words[1];
            case "expire" -> ledger.advance(Duration.ofDays(8));
            case "cancel" -> execute(OrderCommand.cancel(reference("0100".equals(original) ? original : "0200", TIME)));
            case "capture" -> execute(OrderCommand.capture(reference("0100", TIME), "C").amount(Long.parseLong(words[1])).notFinal());
            case "refund" -> execute(OrderCommand.refund(reference("0220".equals(original) ? "0100" : original, TIME), "R")
                .amount(Long.parseLong(words[1])));
            case "fail" ->
                execute(OrderCommand.failRefund(reference("0200", TIME), reference("0200", TIME).replace("/000001/", "/000002/")));
            case "uncapture" -> execute(OrderCommand.failCapture(reference("0100", TIME), reference("0220", TIME)));
            case "dispute" -> execute(OrderCommand.dispute(reference("0200", TIME), "D"));
            case "win" -> execute(OrderCommand.winDispute(reference("0200", TIME), "D"));
            case "freeze" -> execute(Command.freeze(card, Command.Side.DEBIT));
            case "spend" -> spend(AMOUNT);
            case "earn" -> spend(-AMOUNT);
            case "empty" -> empty();
            case "return" -> {
                final Command refund = Command.refund(released("0200", TIME).id()).id(UUID.randomUUID());
                execute(words.length > 1 ? refund.amount(Long.parseLong(words[1])) : refund);
            }
            case "thaw" -> execute(Command.unfreeze(card, Command.Side.DEBIT));
            case "old" -> bookWithIds(words[1], words.length > 2 ? "1111" + words[2] + "0000" : TIME);
            default -> {
                send(step);
                original = step.startsWith("04") ? original : words[0];
            }
        }
    }

    /** Sends the command that release 0.7.0 sends, whatever its result is. The time is that of its setting {@code message-time}. */
    private void bookWithIds(final String message, final String time) {
        original = message.startsWith("0") ? message : original;
        final ReleasedCommands old = released(original, time);
        ledger.client().execute(switch (message) {
            case "0100" -> old.authorisation(AMOUNT);
            case "0200" -> old.purchase(AMOUNT);
            case "0220" -> old.completion(released("0100", time), AMOUNT);
            case "reversal" -> old.reversal();
            case "again" -> old.secondReversal();
            case "partial" -> old.partialReversal(400);
            default -> throw new IllegalArgumentException(message);
        });
    }

    private ReleasedCommands released(final String type, final String time) {
        return new ReleasedCommands(reference(type, time), card, merchant);
    }

    private String reference(final String type, final String time) {
        return type + "/2026" + time + "/000001/4801/" + card;
    }

    private void spend(final long amount) {
        spent += amount;
        final String number = UUID.randomUUID().toString();
        execute(amount > 0 ? OrderCommand.pay(number, merchant, TestLedger.BANK, amount)
            : OrderCommand.pay(number, TestLedger.BANK, merchant, -amount));
    }

    private void empty() {
        withdrawn = ledger.balance(card);
        execute(OrderCommand.pay(UUID.randomUUID().toString(), card, TestLedger.BANK, withdrawn));
    }

    private static void execute(final Request<Outcome> command) {
        assertEquals(Reason.OK, ledger.client().execute(command).reason());
    }

    private Response send(final String text) {
        try {
            return issuer.decide(message(text)).join();
        } catch (final CompletionException e) {
            assertEquals(NoResponseException.class, e.getCause().getClass(), e::toString);
            return null;
        }
    }

    /** Each row has its own terminal, so the messages of one type in a row are repeats of each other. */
    private CardMessage message(final String text) {
        final String[] words = text.split(" ", -1);
        final Map<Integer, String> fields = new HashMap<>(Map.of(2, "6200000" + card + "3", 3, "000000", 4, "" + AMOUNT, 7, TIME,
            11, "000001", 32, "4801", 41, "" + card, 42, "SHOP", 49, "156"));
        if (words[0].startsWith("04") || words[0].startsWith("022")) {
            fields.put(90, (words[0].startsWith("04") ? original : "0100") + "000001" + TIME);
        }
        for (int i = 1; i < words.length; i++) {
            final String[] change = words[i].split("=", -1);
            switch (change[0]) {
                case "keep" -> fields.put(95, String.format(Locale.ROOT, "%012d", Long.parseLong(change[1])));
                case "of" -> fields.put(90, change[1] + "000001" + TIME);
                case "was" -> fields.put(90, fields.get(90).substring(0, 4) + "00000" + change[1] + TIME);
                case "at" -> fields.put(90, fields.get(90).substring(0, 14) + change[1] + "0000");
                case "sent" -> fields.put(7, "1111" + change[1] + "0000");
                case "local" -> fields.putAll(Map.of(13, "1111", 12, change[1] + "0000"));
                case "refund" -> fields.putAll(Map.of(3, "200000", 4, change[1], 11, "000002"));
                default -> fields.put(Integer.parseInt(change[0]), change[1]);
            }
        }
        return Messages.of(words[0], fields);
    }
}
