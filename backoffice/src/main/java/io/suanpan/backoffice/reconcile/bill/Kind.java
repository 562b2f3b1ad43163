package io.suanpan.backoffice.reconcile.bill;

/** Direction of a payment's money. A payment and a refund never match each other, even if their numbers are equal. */
public enum Kind {
    /** From a payer. */
    PAYMENT,
    /** Back to a payer. */
    REFUND;

    /** Capital letter of the kind in sorted lines. */
    public char letter() {
        return name().charAt(0);
    }

    /**
     * Finds a kind by its letter.
     *
     * @param letter letter from a sorted line
     */
    public static Kind ofLetter(final char letter) {
        return letter == PAYMENT.letter() ? PAYMENT : REFUND;
    }
}
