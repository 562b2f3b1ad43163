package io.suanpan.input.bill;

/**
 * Parts of a row's key beside its own number. An empty part is not known, and fits any other.
 *
 * @param order   number of the order, if the row's own number is that of a refund
 * @param isGuess whether the scope is only a bill's word for a shop. It then counts only where the books have that scope
 */
public record KeyParts(String order, String scope, boolean isGuess) {

    public static final KeyParts NONE = new KeyParts("", "", false);

    /** Returns true if both can be of the same order. */
    public boolean fits(final KeyParts other) {
        return fitsOrder(other) && (isGuess || other.isGuess || scope.isEmpty() || other.scope.isEmpty() || scope.equals(other.scope));
    }

    /** As {@link #fits}, for the order alone. */
    public boolean fitsOrder(final KeyParts other) {
        return order.isEmpty() || other.order.isEmpty() || order.equals(other.order);
    }

    KeyParts inOrder(final String number) {
        return new KeyParts(number, scope, isGuess);
    }
}
