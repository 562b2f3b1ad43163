package io.suanpan.input.bill;

/** Kind of a row in a bill. Rows of different kinds never match each other, even if their numbers are equal. */
public enum Kind implements Worded {
    /** From a payer. */
    PAYMENT('P'),
    /** Back to a payer. */
    REFUND('R'),
    /** Taken back by the payer's bank. */
    CHARGEBACK('C'),
    /** A chargeback that has come back. */
    CHARGEBACK_REVERSAL('D'),
    /** Kept by the channel. */
    FEE('F'),
    /** From the channel to our bank. */
    REMITTANCE('T'),
    /** Any other change of what the channel owes. */
    OTHER('O');

    private static final Kind[] ALL = values();

    private final char letter;

    Kind(final char letter) {
        this.letter = letter;
    }

    /** Capital letter of the kind in sorted lines. */
    public char letter() {
        return letter;
    }

    /** Finds a kind by its letter in a sorted line. */
    public static Kind ofLetter(final char letter) {
        for (final Kind kind : ALL) {
            if (kind.letter == letter) {
                return kind;
            }
        }
        throw new IllegalArgumentException("no kind has the letter " + letter);
    }

    /** Returns true if its rows belong to orders, and match by their numbers. Only the others can have negative amounts. */
    public boolean isOfOrder() {
        return this == PAYMENT || this == REFUND || isDispute();
    }

    public boolean isDispute() {
        return this == CHARGEBACK || this == CHARGEBACK_REVERSAL;
    }

    /** Returns true if only the sum of a day is compared. */
    public boolean isSummed() {
        return this == FEE || this == REMITTANCE;
    }

    /** 1 = a positive amount raises what the channel owes; -1 = it lowers that. */
    public int sign() {
        return this == PAYMENT || this == CHARGEBACK_REVERSAL || this == OTHER ? 1 : -1;
    }
}
