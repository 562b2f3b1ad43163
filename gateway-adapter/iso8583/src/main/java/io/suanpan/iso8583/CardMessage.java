package io.suanpan.iso8583;

import com.solab.iso8583.IsoMessage;
import java.util.Set;

/** Request of a switch. Its methods throw {@link FieldException} if a field is missing or has the wrong form. */
final class CardMessage {
    static final int AUTHORISATION = 0x0100;
    static final int AUTHORISATION_ADVICE = 0x0120;
    static final int FINANCIAL = 0x0200;
    static final int FINANCIAL_ADVICE = 0x0220;
    static final int REVERSAL = 0x0400;
    static final int REVERSAL_ADVICE = 0x0420;
    static final int NETWORK = 0x0800;
    static final int NETWORK_ADVICE = 0x0820;
    /** Bit of the message type that marks a repeat. */
    static final int REPEAT = 1;
    /** Bit of the message type that marks an advice. */
    static final int ADVICE = 0x20;

    static final int PROCESSING_CODE = 3;
    static final int AMOUNT = 4;
    static final int TRANSMISSION_TIME = 7;
    static final int TRACE_NUMBER = 11;
    static final int LOCAL_TIME = 12;
    static final int LOCAL_DATE = 13;
    static final int ACQUIRER = 32;
    static final int APPROVAL_CODE = 38;
    static final int RESPONSE_CODE = 39;
    static final int TERMINAL = 41;
    static final int ADDITIONAL_RESPONSE = 44;
    static final int CURRENCY = 49;
    static final int NETWORK_CODE = 70;
    static final int ORIGINAL_DATA = 90;
    static final int REPLACEMENT_AMOUNTS = 95;

    /** Approved; with identification; in part; for a VIP; with a new track 3; and twice by the chip. */
    private static final Set<String> APPROVALS = Set.of("00", "08", "10", "11", "16", "Y1", "Y3");

    final IsoMessage parsed;

    CardMessage(final IsoMessage parsed) {
        this.parsed = parsed;
    }

    /** Message type. A repeat has the type of its first message. */
    int type() {
        return parsed.getType() & ~REPEAT;
    }

    boolean isReversal() {
        return type() == REVERSAL || type() == REVERSAL_ADVICE;
    }

    /** Whether the message reports a payment that has already happened. */
    boolean isAdvice() {
        return type() == AUTHORISATION_ADVICE || type() == FINANCIAL_ADVICE;
    }

    /** Whether an advice has the response code with which the switch or the terminal has declined. */
    boolean reportsDecline() {
        return has(RESPONSE_CODE) && !APPROVALS.contains(text(RESPONSE_CODE));
    }

    boolean has(final int field) {
        return parsed.hasField(field);
    }

    String text(final int field) {
        if (!has(field)) {
            throw new FieldException(field, "is missing");
        }
        return parsed.getField(field).toString();
    }

    String digits(final int field, final int least, final int most) {
        final String text = text(field);
        if (text.length() < least || text.length() > most || !isDigits(text)) {
            throw new FieldException(field, "not n" + (least == most ? "" : "..") + most);
        }
        return text;
    }

    String digits(final int field, final int count) {
        return digits(field, count, count);
    }

    /** Reads the beginning of a field that has several parts. */
    String firstDigits(final int field, final int count) {
        final String text = text(field);
        if (text.length() < count || !isDigits(text.substring(0, count))) {
            throw new FieldException(field, "start not n" + count);
        }
        return text.substring(0, count);
    }

    long amount() {
        return Long.parseLong(digits(AMOUNT, 1, 12));
    }

    int currency() {
        return Integer.parseInt(digits(CURRENCY, 3));
    }

    /** Whether the processing code is that of goods and services. */
    boolean isForGoods() {
        return digits(PROCESSING_CODE, 6).startsWith("00");
    }

    boolean isRefund() {
        return digits(PROCESSING_CODE, 6).startsWith("20");
    }

    static boolean isDigits(final String text) {
        return text.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
