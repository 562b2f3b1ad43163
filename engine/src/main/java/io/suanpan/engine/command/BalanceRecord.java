package io.suanpan.engine.command;

/**
 * Balances of an account after one of its transfers, never netted, in minor units.
 *
 * @param transferId     id of the transfer
 * @param debitsPending  held on the debit side
 * @param debitsPosted   posted on the debit side
 * @param creditsPending held on the credit side
 * @param creditsPosted  posted on the credit side
 * @param timestamp      timestamp of the transfer, nanoseconds since 1970
 * @param sequence       sequence of the transfer
 */
public record BalanceRecord(
    Id128 transferId, long debitsPending, long debitsPosted, long creditsPending, long creditsPosted, long timestamp, long sequence) {

    /**
     * Creates a record with the four amounts of {@code balances}.
     *
     * @deprecated pass the amounts
     */
    @Deprecated
    public BalanceRecord(final Id128 transferId, final Balances balances, final long timestamp, final long sequence) {
        this(transferId, balances.debitsPending(), balances.debitsPosted(), balances.creditsPending(), balances.creditsPosted(),
            timestamp, sequence);
    }

    /**
     * The four amounts. A row has neither the id nor the version of its account, so both are 0.
     *
     * @deprecated read the amounts from this record
     */
    @Deprecated
    public Balances balances() {
        return new Balances(0, 0, debitsPending, debitsPosted, creditsPending, creditsPosted);
    }
}
