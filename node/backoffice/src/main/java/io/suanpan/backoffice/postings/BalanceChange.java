package io.suanpan.backoffice.postings;

import io.suanpan.engine.command.Operation;

/** Changes of the pending and posted balances on both sides, by kind of posting. */
public final class BalanceChange {
    private BalanceChange() {}

    /**
     * Whether a posting changes balances as its kind requires.
     *
     * @param kind    operation of the posting; null = an expired hold
     * @param amount  amount of the posting, minor units
     * @param pending increase of the pending balance
     * @param posted  increase of the posted balance
     * @return false = no posting of this kind and amount does this
     */
    public static boolean isRight(final Operation kind, final long amount, final long pending, final long posted) {
        final boolean gaveBack = posted == 0 && pending == -amount;
        final boolean paid = posted == amount && pending == 0;
        if (kind == null) {
            return gaveBack;
        }
        return switch (kind) {
            case TRANSFER, REFUND -> paid;
            case HOLD, INCREMENT -> posted == 0 && pending == amount;
            case CAPTURE -> posted == amount && pending <= 0;
            case RELEASE -> gaveBack;
            case REVERSE -> paid || gaveBack;
            case CONFIRM, UNCONFIRM -> posted == 0 && pending == 0;
            default -> false;
        };
    }

    /**
     * Whether one side of a posting changes the unconfirmed balance as its kind allows.
     *
     * @param kind   as above
     * @param posted increase of the posted balance
     * @param change increase of the unconfirmed balance
     */
    public static boolean isRightForUnconfirmed(
        final Operation kind, final boolean isDebit, final long amount, final long posted, final long change) {
        if (kind == Operation.CONFIRM || kind == Operation.UNCONFIRM) {
            return change == (isDebit ? 0 : kind == Operation.CONFIRM ? -amount : amount);
        }
        return isDebit ? change <= 0 && change >= -posted : change >= 0 && change <= posted;
    }
}
