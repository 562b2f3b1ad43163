package io.suanpan.engine.command;

/**
 * Transfer with its current status, as a lookup returns it. Of a declined transfer, the values are those of its command, and
 * only a transfer or a hold has accounts. The amount is the one that was declined; if that is not the reason, it is the
 * command's, and {@link CommandFrame#ALL} if the command named none.
 *
 * @param id              idempotency key
 * @param kind            operation that created the record
 * @param status          status of a hold; null = the record is no hold
 * @param reversed        kind of object that a reverse undid; null = the record is no reverse
 * @param debitAccountId  debited account
 * @param creditAccountId credited account
 * @param amount          minor units; for a hold, the initial amount
 * @param remaining       for a live hold, the amount still held; for a posting, the refunded amount; otherwise 0
 * @param reference       {@code hold_id} or {@code original_id}; of an id that was reversed before it came, the id of the
 *                        reversal; 0 = none
 * @param userData128     opaque
 * @param userData64      opaque
 * @param userData32      opaque
 * @param timeoutS        of a hold, unsigned seconds; otherwise 0
 * @param overcaptureBps  basis points that captures may take on top of a hold
 * @param ledger          unsigned
 * @param code            kind of transfer
 * @param flags           {@link TransferFlags}
 * @param bookDate        epoch day, 0 before the first day-cut
 * @param timestamp       nanoseconds since 1970
 * @param sequence        sequence of the command
 * @param key             number of the key that has sent the command; 0 = none
 */
public record TransferRecord(
    Id128 id,
    Operation kind,
    HoldStatus status,
    Reversed reversed,
    long debitAccountId,
    long creditAccountId,
    long amount,
    long remaining,
    Id128 reference,
    Id128 userData128,
    long userData64,
    int userData32,
    int timeoutS,
    int overcaptureBps,
    int ledger,
    int code,
    int flags,
    int bookDate,
    long timestamp,
    long sequence,
    int key) {}
