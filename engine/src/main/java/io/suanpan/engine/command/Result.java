package io.suanpan.engine.command;

import io.suanpan.engine.api.Internal;

/**
 * Result of a command, as an immutable value; the hot path reads {@link ResultFrame} instead.
 *
 * @param operation operation of the command
 * @param code      result code
 * @param sequence  sequence of the command; for a replayed result, that of the first command
 * @param timestamp timestamp of the command, nanoseconds since 1970; for a replayed result, that of the first command
 * @param replayed  whether this is the result of an earlier command with the same id
 * @param id        the command's id
 * @param amount    posted, held or released, minor units; if there are {@code figures}, the amount that was declined, which is
 *                  {@link CommandFrame#ALL} if a repeated command named none; otherwise 0
 * @param debit     balances of the debited account after the posting, null if there was none
 * @param credit    balances of the credited account after the posting, null if there was none
 * @param account   answer of {@code lookup_account}, null otherwise
 * @param transfer  answer of {@code lookup_transfer}, null otherwise
 * @param reversed  kind of object that a reverse undid, null otherwise
 * @param closing   answer of {@code balances_at}, null otherwise
 * @param page      answer of {@code account_transfers}, {@code account_balances} and {@code trial_balance}, null otherwise
 * @param reason    for {@code id_already_failed} and {@code declined}, the result of the first command; null otherwise
 * @param debitAvailable see {@link AccountRecord#available()}, of the debited account after the posting
 * @param creditAvailable the same of the credited account
 * @param figures   why the amount was declined, now or by the first command; null if it was not
 * @param names     answer of {@code set_name} and {@code lookup_name}, null otherwise
 * @param details   legs, fee rule and dry run; never null
 */
public record Result(
    Operation operation,
    ResultCode code,
    long sequence,
    long timestamp,
    boolean replayed,
    Id128 id,
    long amount,
    Balances debit,
    Balances credit,
    AccountRecord account,
    TransferRecord transfer,
    Reversed reversed,
    ClosingBalances closing,
    Page page,
    ResultCode reason,
    Long debitAvailable,
    Long creditAvailable,
    Figures figures,
    Names names,
    ResultDetails details) {
    /** Creates a result without details. */
    public Result(
        final Operation operation, final ResultCode code, final long sequence, final long timestamp, final boolean replayed,
        final Id128 id, final long amount, final Balances debit, final Balances credit, final AccountRecord account,
        final TransferRecord transfer, final Reversed reversed, final ClosingBalances closing, final Page page, final ResultCode reason,
        final Long debitAvailable, final Long creditAvailable, final Figures figures) {
        this(operation, code, sequence, timestamp, replayed, id, amount, debit, credit, account, transfer, reversed, closing, page,
            reason, debitAvailable, creditAvailable, figures, null, ResultDetails.NONE);
    }

    /** The same result with other details. */
    @Internal
    public Result with(final ResultDetails value) {
        return value.equals(details) ? this : new Result(operation, code, sequence, timestamp, replayed, id, amount, debit, credit,
            account, transfer, reversed, closing, page, reason, debitAvailable, creditAvailable, figures, names, value);
    }

    /** Order as it is after a call on it, whatever the result is; null = there is none. The result's amount is that of the call. */
    public OrderRecord order() {
        return details.order();
    }

    /** Order that {@code find_order} has found; null = there is none. */
    public OrderName found() {
        return details.found();
    }
}
