package io.suanpan.spring;

import io.suanpan.client.OrderCommand;
import io.suanpan.client.OrderList;
import io.suanpan.client.OrderRecord;
import java.util.Optional;
import java.util.UUID;

/**
 * Wallets in the ledger. Thread-safe. {@code docs/integrate/spring-boot.md} is the guide.
 *
 * <pre>{@code
 * Wallet user = wallets.open("alice", Wallet.USER, "CNY");
 * Wallet shop = wallets.open("shop", Wallet.MERCHANT, "CNY");
 * wallets.credit("TOP-UP-1", user, Amount.minor(10_000));
 * wallets.pay("ORDER-1", user, Share.of(shop, Amount.minor(9_940)));
 * wallets.refund("REFUND-1", "ORDER-1", user, Share.of(shop, Amount.minor(3_000)));
 * }</pre>
 *
 * <p><strong>Numbers.</strong> {@code number} is your business number, such as the order number: 1 to 100 bytes, and the
 * same in every retry. It moves money once, in the whole ledger. Each operation has its own numbers; {@code debit} and
 * {@code pay} share theirs. Give {@code freeze}, {@code takeFrozen} and {@code unfreeze} of one withdrawal the same number: then
 * it cannot use the frozen money of another.
 *
 * <p><strong>Outcomes.</strong> A call that returns has succeeded. Otherwise it throws {@link WalletDeclinedException},
 * {@link OutcomeUnknownException}, {@link NumberReusedException}, or {@link IllegalArgumentException} for bad input.
 *
 * <p><strong>Transactions.</strong> Inside a database transaction a call only reserves the money. The money moves after
 * the commit, and never after a rollback. So nobody can spend it before the commit, not even the same transaction.
 */
public interface WalletOperations {
    /**
     * Returns a wallet, and opens it if it is new. A rollback does not close it. You can keep the result.
     *
     * @param owner    your id of the owner: 1 to 100 bytes
     * @param kind     account code, such as {@link Wallet#USER}: 1 to 65,535, but not 1001
     * @param currency code of ISO 4217, such as {@code CNY}
     */
    Wallet open(String owner, int kind, String currency);

    /** Reads the current balance. */
    WalletBalance balance(Wallet wallet);

    /** Adds money that comes from outside, such as a top-up. */
    Receipt credit(String number, Wallet wallet, Amount amount);

    /** Takes money that goes to no other wallet. */
    Receipt debit(String number, Wallet wallet, Amount amount);

    /** Pays 1 to 100 different wallets: all of them or none. */
    Receipt pay(String number, Wallet payer, Share... shares);

    /**
     * Pays one wallet, out of which the ledger takes the fees of a rule ({@code docs/integrate/fees.md}). It shares its numbers with
     * {@link #pay}.
     */
    default Receipt payByRule(final String number, final Wallet payer, final Wallet payee, final Amount amount, final String rule) {
        throw new UnsupportedOperationException("payByRule");
    }

    /** Gives back an amount of a {@link #payByRule}. Each fee comes back in proportion. */
    default Receipt refundWithFees(final String number, final String paymentNumber, final Wallet payer, final Amount amount) {
        throw new UnsupportedOperationException("refundWithFees");
    }

    /** Gives back all that is left of any payment, with all its shares and fees. It is declined if an order has nothing left. */
    default Receipt refundAll(final String number, final String paymentNumber, final Wallet payer) {
        throw new UnsupportedOperationException("refundAll");
    }

    /** Gives back money of a {@link #pay}. Each wallet gives back its share, in total at most what it has received. */
    Receipt refund(String number, String paymentNumber, Wallet payer, Share... shares);

    /** Gives back money of a {@link #debit}, in total at most its amount. */
    Receipt refund(String number, String paymentNumber, Wallet payer, Amount amount);

    /**
     * Moves money from the balance to the frozen amount, for example while a withdrawal runs. Once any of that money has come back,
     * by {@link #unfreeze} or from the bank, it is declined as {@code already_reversed}: a second try of the withdrawal needs a new number.
     */
    Receipt freeze(String number, Wallet wallet, Amount amount);

    /** Moves money from the frozen amount back to the balance. */
    Receipt unfreeze(String number, Wallet wallet, Amount amount);

    /** Takes frozen money out of the wallet, for example when the bank has paid a withdrawal. */
    Receipt takeFrozen(String number, Wallet wallet, Amount amount);

    /**
     * Ends the unknown outcome of a {@link #pay} or {@link #debit} that ran outside a transaction, without paying. Call
     * it before you close the order. A request that is still in the network can no longer pay; a new call can.
     *
     * @return id of the payment if it was made; empty if not
     */
    Optional<UUID> resolvePayment(String number);

    /**
     * Reads the state of a payment, whichever program has made it. It throws {@link OutcomeUnknownException} while the payment waits in
     * the outbox or in a global transaction.
     *
     * @return empty if it was neither made nor cancelled. A request can still arrive
     */
    default Optional<WalletOrder> findPayment(final String number) {
        throw new UnsupportedOperationException("findPayment");
    }

    /** Reads the id of a refund that was made, as {@link #findPayment} reads a payment. */
    default Optional<UUID> findRefund(final String number, final String paymentNumber) {
        throw new UnsupportedOperationException("findRefund");
    }

    /**
     * Cancels a payment for ever, also one that has not arrived. What is left of it comes back with all fees, and later payments, top-ups
     * and withdrawals with its number are declined. No rollback could undo that, so call it outside transactions. You can repeat it.
     *
     * @throws WalletDeclinedException without a wallet, if the money cannot come back now; the payment stays
     */
    default void cancelPayment(final String number) {
        throw new UnsupportedOperationException("cancelPayment");
    }

    /**
     * Makes any call on an order: a decision, such as a capture, or a fact of the channel, such as a dispute. It gets {@code suanpan.scope}
     * and {@code suanpan.rule} unless it has its own, and comes after all committed calls on its order. You can repeat it.
     * In a database transaction it is judged at once, and made after the commit.
     *
     * @return the order after the call
     * @throws WalletDeclinedException without a wallet; see {@link WalletDeclinedException#nextAttempt()}
     * @throws NumberReusedException if the call has other content than the first, is neither the attempt that stands nor the next, or has
     *     a channel's number that another call has booked
     * @throws IllegalArgumentException if a fact must name its payer, or say whether its amount includes the fees
     * @throws IllegalStateException in a transaction, if it needs an authorization that expires within {@code suanpan.reservation-timeout}
     */
    default OrderRecord execute(final OrderCommand call) {
        throw new UnsupportedOperationException("execute");
    }

    /** Reads an order with all its figures and its timeline, as {@link #findPayment} reads its state. */
    default Optional<OrderRecord> findOrder(final String number) {
        throw new UnsupportedOperationException("findOrder");
    }

    /** Reads a page of a list, such as {@code OrderList.of(wallet.accountId())}. It has the orders of all scopes. */
    default OrderList.Page orders(final OrderList list) {
        throw new UnsupportedOperationException("orders");
    }

    /**
     * Reads the changes of the balance, newest first.
     *
     * @param cursor 0 for the first page, then {@link WalletStatement#next()}
     * @param limit  most lines of the page: 1 to 1,000
     */
    WalletStatement statement(Wallet wallet, long cursor, int limit);
}
