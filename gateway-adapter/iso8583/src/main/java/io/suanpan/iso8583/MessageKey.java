package io.suanpan.iso8583;

import io.suanpan.client.DerivedIds;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Name of a message, which its repeats share and its reversal specifies. A message has one key for each of its two times. Order numbers
 * and ids follow from keys, so {@link #reference()} and {@link #packed()} must never change.
 *
 * <p>ISO 8583 has no year, but the ledger remembers ids for ever. So the key adds the year.
 *
 * @param type    message type without the bit of a repeat
 * @param isLocal whether the time is the local one. That of one message can be the time of transmission of another
 * @param date    date of the message
 * @param time    MMDDhhmmss
 * @param trace   field 11
 * @param sender  acquirer and terminal
 */
record MessageKey(int type, boolean isLocal, LocalDate date, String time, String trace, String sender) {
    /** Far less than half a year, so that a message and its repeat cannot get different years. */
    private static final int WINDOW_DAYS = 90;
    /** An original can seem newer than its reversal if two clocks or time zones differ. */
    private static final int SKEW_DAYS = 2;
    private static final int CENTURY = 2000;
    private static final Pattern TERMINAL = Pattern.compile("[ -~]{1,16}");
    private static final List<Integer> PAYMENTS = List.of(CardMessage.AUTHORISATION, CardMessage.FINANCIAL, CardMessage.FINANCIAL_ADVICE,
        CardMessage.AUTHORISATION_ADVICE);

    /** Keys of a message, that of field 7 first. One of its two times can be missing or no date. */
    static List<MessageKey> of(final CardMessage message, final LocalDate today) {
        final String terminal = message.text(CardMessage.TERMINAL).strip();
        if (!TERMINAL.matcher(terminal).matches()) {
            throw new FieldException(CardMessage.TERMINAL, "not ans..16");
        }
        final String sender = Long.parseLong(message.digits(CardMessage.ACQUIRER, 1, 11)) + "/" + terminal;
        final String trace = message.digits(CardMessage.TRACE_NUMBER, 6);
        final List<MessageKey> keys = new ArrayList<>();
        final List<FieldException> faults = new ArrayList<>();
        for (final boolean isLocal : List.of(false, true)) {
            try {
                final String time = isLocal ? message.digits(CardMessage.LOCAL_DATE, 4) + message.digits(CardMessage.LOCAL_TIME, 6)
                    : message.digits(CardMessage.TRANSMISSION_TIME, 10);
                keys.add(new MessageKey(message.type(), isLocal,
                    lastDate(time, today.plusDays(WINDOW_DAYS), CardMessage.TRANSMISSION_TIME), time, trace, sender));
            } catch (final FieldException e) {
                faults.add(e);
            }
        }
        if (keys.isEmpty()) {
            throw faults.get(0);
        }
        if (keys.stream().allMatch(key -> key.date.isBefore(today.minusDays(WINDOW_DAYS)))) {
            throw new NoResponseException("the time " + keys.get(0).time + " is more than " + WINDOW_DAYS + " days from today");
        }
        return keys;
    }

    /**
     * Keys that the original of a message can have, the most exact first. Field 90 has one of its times, and does not say which. That
     * can be the time of a copy that never arrived. But many switches also repeat the original's local time in fields 13 and 12.
     */
    static List<MessageKey> originals(final CardMessage message, final List<MessageKey> own) {
        final String data = message.firstDigits(CardMessage.ORIGINAL_DATA, 20);
        final int type = Integer.parseInt(data.substring(0, 4), 16) & ~CardMessage.REPEAT;
        if (!PAYMENTS.contains(type)) {
            throw new FieldException(CardMessage.ORIGINAL_DATA, "not a payment");
        }
        final String trace = data.substring(4, 10);
        final String time = data.substring(10);
        final String sender = own.get(0).sender;
        final LocalDate date = lastDate(time, own.get(0).date.plusDays(SKEW_DAYS), CardMessage.ORIGINAL_DATA);
        return Stream
            .concat(own.stream().filter(MessageKey::isLocal).map(key -> new MessageKey(type, true, key.date, key.time, trace, sender)),
                Stream.of(false, true).map(isLocal -> new MessageKey(type, isLocal, date, time, trace, sender)))
            .distinct().toList();
    }

    boolean isAuthorisation() {
        return asRequest().type == CardMessage.AUTHORISATION;
    }

    MessageKey asRequest() {
        return new MessageKey(type & ~CardMessage.ADVICE, isLocal, date, time, trace, sender);
    }

    MessageKey asAdvice() {
        return new MessageKey(type | CardMessage.ADVICE, isLocal, date, time, trace, sender);
    }

    /** The same values, read as a time of transmission. */
    MessageKey asTransmitted() {
        return new MessageKey(type, false, date, time, trace, sender);
    }

    String reference() {
        return "0" + Integer.toHexString(type) + "/" + date.getYear() + time + (isLocal ? "L/" : "/") + trace + "/" + sender;
    }

    /** Key of a payment without its sender, in 19 decimal digits: type and kind of time, year, time, trace number. */
    long packed() {
        return Long.parseLong(
            String.format(Locale.ROOT, "%d%02d%s%s", 1 + 2 * PAYMENTS.indexOf(type) + (isLocal ? 1 : 0), date.getYear() - CENTURY, time,
                trace));
    }

    /** Reads the value of {@link #packed()} of a key that has the same sender. */
    MessageKey unpack(final long packed) {
        final String digits = Long.toString(packed);
        final int form = digits.charAt(0) - '1';
        final String otherTime = digits.substring(3, 13);
        final LocalDate yearEnd = LocalDate.of(CENTURY + Integer.parseInt(digits.substring(1, 3)), 12, 31);
        return new MessageKey(PAYMENTS.get(form / 2), form % 2 == 1, lastDate(otherTime, yearEnd, CardMessage.TRANSMISSION_TIME), otherTime,
            digits.substring(13), sender);
    }

    /** Id of a note, from 1. */
    UUID noteId(final int number) {
        return DerivedIds.of("iso8583 note", reference(), number);
    }

    /** Ids that adapters up to 0.7.0 gave to the payment, its reversal and its partial reversal. They do not tell the two times apart. */
    List<UUID> oldIds() {
        return Stream.of("iso8583", "iso8583 reversal", "iso8583 partial reversal")
            .map(operation -> DerivedIds.of(operation, asTransmitted().reference(), 1)).toList();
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
