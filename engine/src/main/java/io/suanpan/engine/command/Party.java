package io.suanpan.engine.command;

/**
 * Payer or payee of an order.
 *
 * @param account id of its account
 * @param amount  its share of the order, minor units
 * @param rule    name of a payee's own fee rule; empty = none
 */
public record Party(long account, long amount, String rule) {
    /** Creates a party without its own rule. */
    public Party(final long account, final long amount) {
        this(account, amount, "");
    }
}
