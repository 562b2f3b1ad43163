package io.suanpan.iso8583;

import io.suanpan.client.DerivedIds;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Identity of a message, which its repeats share and its reversal names. Ids in the ledger follow from it, so the text
 * of {@link #reference()} must never change.
 *
 * <p>ISO 8583 has no year, but the ledger remembers ids for ever. So the key adds the year.
 *
 * @param type   message type without the bit of a repeat
 * @param date   date of the message
 * @param time   MMDDhhmmss
 * @param trace  field 11
 * @param sender acquirer and terminal
 */
record MessageKey(int type, LocalDate date, String time, String trace, String sender) {
    /** Far less than half a year, so that a message and its repeat cannot get different years. */
    static final int WINDOW_DAYS = 90;
    /** An original can seem newer than its reversal if two clocks or time zones differ. */
    private static final int SKEW_DAYS = 2;
    private static final Pattern TERMINAL = Pattern.compile("[ -~]{1,16}");

    static MessageKey of(final CardMessage message, final boolean usesLocalTime, final LocalDate today) {
        final String time = usesLocalTime ? message.digits(CardMessage.LOCAL_DATE, 4) + message.digits(CardMessage.LOCAL_TIME, 6)
            : message.digits(CardMessage.TRANSMISSION_TIME, 10);
        final String terminal = message.text(CardMessage.TERMINAL).strip();
        if (!TERMINAL.matcher(terminal).matches()) {
            throw new FieldException(CardMessage.TERMINAL, "not ans..16");
        }
        final LocalDate date = lastDate(time, today.plusDays(WINDOW_DAYS),
            usesLocalTime ? CardMessage.LOCAL_DATE : CardMessage.TRANSMISSION_TIME);
        return new MessageKey(message.type(), date, time, message.digits(CardMessage.TRACE_NUMBER, 6),
            Long.parseLong(message.digits(CardMessage.ACQUIRER, 1, 11)) + "/" + terminal);
    }

    boolean isNear(final LocalDate today) {
        return !date.isBefore(today.minusDays(WINDOW_DAYS));
    }

    /** Key of the message that field 90 names by type, trace number and time. */
    MessageKey original(final CardMessage message) {
        final String data = message.firstDigits(CardMessage.ORIGINAL_DATA, 20);
        final int originalType = Integer.parseInt(data.substring(0, 4), 16) & ~CardMessage.REPEAT;
        if (originalType != CardMessage.AUTHORISATION && originalType != CardMessage.FINANCIAL
            && originalType != CardMessage.FINANCIAL_ADVICE) {
            throw new FieldException(CardMessage.ORIGINAL_DATA, "not a payment");
        }
        final String originalTime = data.substring(10);
        return new MessageKey(originalType, lastDate(originalTime, date.plusDays(SKEW_DAYS), CardMessage.ORIGINAL_DATA), originalTime,
            data.substring(4, 10), sender);
    }

    String reference() {
        return "0" + Integer.toHexString(type) + "/" + date.getYear() + time + "/" + trace + "/" + sender;
    }

    /** Id of the hold, transfer or capture. It has no operation in it, because a reversal does not name one. */
    UUID id() {
        return DerivedIds.of("iso8583", reference(), 1);
    }

    UUID reversalId() {
        return DerivedIds.of("iso8583 reversal", reference(), 1);
    }

    UUID partialReversalId() {
        return DerivedIds.of("iso8583 partial reversal", reference(), 1);
    }

    private static LocalDate lastDate(final String time, final LocalDate latest, final int field) {
        try {
            final MonthDay day = MonthDay.of(Integer.parseInt(time.substring(0, 2)), Integer.parseInt(time.substring(2, 4)));
            return day.atYear(latest.getYear() - (day.isAfter(MonthDay.from(latest)) ? 1 : 0));
        } catch (final DateTimeException e) {
            throw new FieldException(field, "not a date");
        }
    }
}
