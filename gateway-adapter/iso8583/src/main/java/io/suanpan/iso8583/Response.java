package io.suanpan.iso8583;

import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import java.util.Locale;

/**
 * Decision about a request.
 *
 * @param code     field 39
 * @param approval field 38; null = none
 * @param detail   field 44; null = none
 * @param idle     reason why a reversal has code 00 although it returns no money; otherwise null
 */
record Response(String code, String approval, String detail, Idle idle) {
    static final Response DONE = new Response("00", null, null);
    static final Response NO_MERCHANT = declined("03");
    static final Response INVALID_TRANSACTION = declined("12");
    static final Response INVALID_AMOUNT = declined("13");
    static final Response NO_CARD = declined("14");
    static final Response NO_ACTION = declined("21");
    static final Response NO_ORIGINAL = declined("25");
    static final Response DUPLICATE = declined("94");

    /** Reason why a reversal is done without returning money. */
    enum Idle {
        /** The ledger has no such original. It may be late, or the switch has named it wrongly. */
        NO_ORIGINAL,
        /** The original was declined. */
        DECLINED,
        /** The original has expired, its money went back in another way, or the merchant keeps all of it. */
        ENDED;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private Response(final String code, final String approval, final String detail) {
        this(code, approval, detail, null);
    }

    /** Confirms a reversal that has nothing to return. */
    static Response idle(final Idle why) {
        return new Response(DONE.code, null, null, why);
    }

    /** Approves a payment. The approval code follows from its first key, so a repeat gets the same one. */
    static Response approved(final MessageKey key) {
        return new Response(DONE.code, key.oldIds().get(0).toString().substring(0, 6).toUpperCase(Locale.ROOT), null);
    }

    static Response declined(final String code) {
        return new Response(code, null, null);
    }

    static Response formatError(final FieldException fault) {
        return new Response("30", null, fault.getMessage());
    }

    /**
     * Translates an outcome. {@code NOT_APPLIED} is as uncertain as {@code UNKNOWN}: it is true of this copy of the
     * message, but another copy may have been paid.
     *
     * @throws NoResponseException unless the outcome is certain
     */
    static Response of(final Outcome outcome) {
        final String code = switch (outcome.status()) {
            case SUCCEEDED -> DONE.code;
            case DECLINED -> declineCode(outcome.reason());
            case NOT_APPLIED, UNKNOWN -> null;
        };
        if (code == null) {
            throw new NoResponseException(outcome.text());
        }
        return new Response(code, null, null);
    }

    /** Response code of a decline; null = the decline proves nothing. A full table may have room for the next copy. */
    static String declineCode(final Reason reason) {
        return switch (reason) {
            case CREDIT_ACCOUNT_NOT_FOUND, RULE_NOT_FOUND -> "03";
            case ACCOUNTS_MUST_BE_DIFFERENT, ACCOUNTS_MUST_HAVE_THE_SAME_LEDGER, STEPS_EXHAUSTED -> "12";
            case DEBIT_ACCOUNT_NOT_FOUND -> "14";
            case HOLD_NOT_FOUND, ORIGINAL_NOT_FOUND -> "25";
            case EXCEEDS_CREDITS -> "51";
            case CREDIT_ACCOUNT_CLOSED, CREDIT_ACCOUNT_FROZEN -> "58";
            case EXCEEDS_DEBITS, EXCEEDS_VELOCITY_AMOUNT -> "61";
            case DEBIT_ACCOUNT_CLOSED, DEBIT_ACCOUNT_FROZEN -> "62";
            case EXCEEDS_VELOCITY_COUNT -> "65";
            default -> null;
        };
    }

    boolean isDone() {
        return code.equals(DONE.code);
    }
}
