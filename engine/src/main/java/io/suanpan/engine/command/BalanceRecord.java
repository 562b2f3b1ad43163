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
 * @param unconfirmed    gained and not yet confirmed
 * @param unconfirmedChange amount by which the transfer has changed that
 */
public record BalanceRecord(
    Id128 transferId, long debitsPending, long debitsPosted, long creditsPending, long creditsPosted, long timestamp, long sequence,
    long unconfirmed,
    long unconfirmedChange) {}
