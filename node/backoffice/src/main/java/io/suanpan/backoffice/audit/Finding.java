package io.suanpan.backoffice.audit;

/**
 * First difference that an audit found.
 *
 * @param message   description in one line
 * @param accountId id of the account; 0 = none
 * @param field     field of the account; null = none
 * @param postings  value from the sum of the postings; null = not available
 * @param replay    value from the replay
 * @param live      value in the live state
 * @param posting   posting that caused the difference; null = none
 * @param place     place in the journal; null = the journal is not the cause
 */
public record Finding(
    String message, long accountId, String field, String postings, String replay, String live, NamedPosting posting, String place) {

    static Finding of(final String message) {
        return new Finding(message, 0, null, null, null, null, null, null);
    }

    static Finding inJournal(final String message, final NamedPosting last, final String place) {
        return new Finding(message, 0, null, null, null, null, last, place);
    }

    static Finding inAccount(final long accountId, final String field, final String postings, final String replay, final String live) {
        return new Finding("account " + accountId + ": " + field + " differs", accountId, field, postings, replay, live, null, null);
    }

    Finding causedBy(final NamedPosting cause) {
        return new Finding(message, accountId, field, postings, replay, live, cause, place);
    }
}
