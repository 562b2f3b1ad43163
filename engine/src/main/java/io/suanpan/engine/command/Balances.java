package io.suanpan.engine.command;

/**
 * Balances of an account, never netted, in minor units.
 *
 * @param accountId      id of the account
 * @param version        number of postings that have touched the account
 * @param debitsPending  held on the debit side
 * @param debitsPosted   posted on the debit side
 * @param creditsPending held on the credit side
 * @param creditsPosted  posted on the credit side
 * @param unconfirmed    gained and not yet confirmed; 0 without {@link AccountFlags#NEEDS_CONFIRMATION}. The answer to a posting does
 *                       not show it if {@code available} is 1 - 2^63, and has {@link ResultFrame#NONE}
 */
public record Balances(
    long accountId, long version, long debitsPending, long debitsPosted, long creditsPending, long creditsPosted, long unconfirmed) {
    /** Creates the balances of an account that has no unconfirmed money. */
    public Balances(
        final long accountId, final long version, final long debitsPending, final long debitsPosted, final long creditsPending,
        final long creditsPosted) {
        this(accountId, version, debitsPending, debitsPosted, creditsPending, creditsPosted, 0);
    }
}
