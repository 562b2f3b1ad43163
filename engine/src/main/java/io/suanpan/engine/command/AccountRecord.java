package io.suanpan.engine.command;

/**
 * Account as a lookup returns it.
 *
 * @param balances    id, version and the four balances
 * @param creditLimit minor units
 * @param userData128 opaque
 * @param userData64  opaque
 * @param userData32  opaque
 * @param ledger      unsigned
 * @param code        number in the chart of accounts
 * @param flags       {@link AccountFlags}
 * @param timestamp   time of opening, nanoseconds since 1970
 * @param sequence    sequence of the command that opened the account
 * @param available   amount that the guard still lets the account debit, or credit, minor units; negative if the limit is lower
 *                    than what is used; null = the account has no guard
 * @param key         number of the key that has opened the account; 0 = none
 */
public record AccountRecord(
    Balances balances,
    long creditLimit,
    Id128 userData128,
    long userData64,
    int userData32,
    int ledger,
    int code,
    int flags,
    long timestamp,
    long sequence,
    Long available,
    int key) {}
