package io.suanpan.engine.ledger.books;

import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;

/**
 * Equal debit and credit, with the balances of both accounts after it.
 *
 * @param kind        operation that caused it; {@link Operation#HOLD} if a hold expired
 * @param expired     whether a hold expired
 * @param id          id of the transfer; zero if a hold expired
 * @param reference   {@code hold_id} or {@code original_id}; for an expiry, the hold; zero = none
 * @param amount      minor units
 * @param ledger      unsigned
 * @param code        kind of transfer
 * @param userData128 opaque
 * @param userData64  opaque
 * @param userData32  opaque
 * @param bookDate    epoch day, 0 before the first day-cut
 * @param timestamp   nanoseconds since 1970; for an expiry, the time when it was due
 * @param sequence    sequence of the command; for an expiry, that of the first command at or after the due time
 * @param debit       debited account
 * @param credit      credited account
 * @param merchantReference text that the caller gave the command as its reference; empty = none
 * @param endsHold    whether the hold that it refers to, if any, has ended
 * @param paymentId   id of the command or entry of which it is a leg; its own id if there are no other legs; zero for an expiry
 * @param rule        name of the fee rule that its command has used, on the first leg; empty = none
 * @param ruleVersion version of that rule; 0 = none
 * @param key         number of the key that has sent the command; 0 = none, or a hold has expired
 * @param order             null = no call on an order has made it, or a hold has expired
 * @param debitUnconfirmedChange  amount by which it has changed the unconfirmed balance of the debited account
 * @param creditUnconfirmedChange the same of the credited account
 * @param debitAvailable  amount that the debited account can still spend; {@link io.suanpan.engine.command.ResultFrame#NONE} = no limit
 * @param creditAvailable the same of the credited account
 */
public record Posting(
    Operation kind,
    boolean expired,
    Id128 id,
    Id128 reference,
    long amount,
    int ledger,
    int code,
    Id128 userData128,
    long userData64,
    int userData32,
    int bookDate,
    long timestamp,
    long sequence,
    Balances debit,
    Balances credit,
    String merchantReference,
    boolean endsHold,
    Id128 paymentId,
    String rule,
    int ruleVersion,
    int key,
    OrderPosting order,
    long debitUnconfirmedChange,
    long creditUnconfirmedChange,
    long debitAvailable,
    long creditAvailable) {}
