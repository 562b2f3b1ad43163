package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.OrderTerms;

/**
 * Key of an order.
 *
 * @param scope empty = none
 */
public record OrderName(String scope, String number) {
    /** Key of the order that a call names. */
    public static OrderName of(final OrderTerms call) {
        return new OrderName(call.scope(), call.number());
    }
}
