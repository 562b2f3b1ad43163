package io.suanpan.iso8583;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Reason;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.slf4j.LoggerFactory;

/** Every kind of message after every earlier state, against a real ledger. {@code pairs.table} explains its columns. */
class IssuerTableTest {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-11-11T12:00:00Z"), ZoneOffset.UTC);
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

    @ParameterizedTest(name = "{0}: {1}")
    @CsvFileSource(resources = "/pairs.table", delimiter = '|')
    void shouldAnswerAsTheGuideSays(
        final String earlier, final String message, final String code, final long paid, final long held, final String log)
        throws IOException {
        final IsoSettings settings = IsoSettingsTest.example("merchants.accounts { SHOP = " + merchant + " }");
        issuer = new Issuer(settings, ledger.client(), CLOCK);
        ledger.wallet(card, 10 * AMOUNT);
        ledger.wallet(merchant, 0);
        for (final String step : earlier.split(", ", -1)) {
            happen(step);
        }
        LINES.list.clear();
        final Response response = send(message);
        assertEquals(code, response == null ? "none" : response.code());
        final Account account = ledger.client().execute(Account.read(card));
        assertEquals(paid, account.debitsPosted() - account.creditsPosted() + 10 * AMOUNT, "paid");
        assertEquals(held, account.debitsPending(), "held");
        assertEquals(log == null ? 0 : 1, LINES.list.size(), LINES.list::toString);
        if (log != null) {
            assertReported(message(message), response, log);
        }
    }

    private static void assertReported(final CardMessage request, final Response response, final String log) {
        final String line = LINES.list.get(0).getFormattedMessage();
        assertFalse(line.contains("6200000"), line);
        if (log.equals("NOT BOOKED")) {
            assertTrue(line.startsWith(log) && line.contains("/2026" + TIME + "/"), line);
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
            case "release" -> execute(Command.release(originalId()));
            case "capture" -> execute(Command.capture(originalId()).amount(Long.parseLong(words[1])).notFinal());
            case "refund" -> execute(Command.refund(originalId()).amount(Long.parseLong(words[1])));
            case "reverse" -> execute(Command.reverse(originalId()));
            case "spend" -> move(merchant, TestLedger.BANK);
            case "earn" -> move(TestLedger.BANK, merchant);
            default -> {
                send(step);
                original = step.startsWith("04") ? original : words[0];
            }
        }
    }

    private UUID originalId() {
        return MessageKey.of(message(original), false, LocalDate.now(CLOCK)).id();
    }

    private static void move(final long from, final long to) {
        execute(Command.transfer().debitAccountId(from).creditAccountId(to).amount(AMOUNT).ledger(TestLedger.CURRENCY).code(1));
    }

    private static void execute(final Command command) {
        assertEquals(Reason.OK, ledger.client().execute(command.id(UUID.randomUUID())).reason());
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
                default -> fields.put(Integer.parseInt(change[0]), change[1]);
            }
        }
        fields.values().removeIf(String::isEmpty);
        final IsoMessage message = new IsoMessage();
        message.setType(Integer.parseInt(words[0], 16));
        fields.forEach((field, value) -> message.setValue(field, value, IsoType.LLVAR, 0));
        return new CardMessage(message);
    }
}
