package io.suanpan.client;

import java.util.UUID;

/** Record of a command, found by its id. Accounts and amounts have a meaning only if {@link #result()} is {@code OK}. */
public final class Transfer {
    private static final int LOOKUP_TRANSFER = 21;
    private static final int HOLD = 3;
    private static final int HELD = 1;

    private final Reason result;
    private final long amount;
    private final long debitAccountId;
    private final long creditAccountId;
    private final long refunded;
    private final int ledger;
    private final boolean isOpen;

    private Transfer(final Reason result, final Answer answer, final int frame) {
        this.result = result;
        amount = answer.longAt(frame + 48);
        debitAccountId = answer.longAt(frame + 56);
        creditAccountId = answer.longAt(frame + 64);
        refunded = answer.longAt(frame + 144);
        ledger = (int) answer.longAt(frame + 120);
        isOpen = result == Reason.OK && answer.unsignedShort(frame + 128) == (HELD << Byte.SIZE | HOLD);
    }

    /** Reads the record of an id. */
    public static Request<Transfer> read(final UUID id) {
        return new Read(id);
    }

    /** {@code OK}, {@code DECLINED}, {@code ALREADY_REVERSED}, or {@code NOT_FOUND}: the command may still arrive. */
    public Reason result() {
        return result;
    }

    /** Amount in the smallest unit. */
    public long amount() {
        return amount;
    }

    /** Account that paid. */
    public long debitAccountId() {
        return debitAccountId;
    }

    /** Account that received. */
    public long creditAccountId() {
        return creditAccountId;
    }

    /** Sum of the refunds. It has this meaning only for a transfer or capture. */
    public long refunded() {
        return refunded;
    }

    /** Ledger of the record, which is its currency; unsigned. */
    public int ledger() {
        return ledger;
    }

    /** Whether the record is a hold that has not ended. */
    public boolean isOpen() {
        return isOpen;
    }

    /** Amount that an open hold still reserves; otherwise 0. */
    public long remaining() {
        return isOpen ? refunded : 0;
    }

    private static final class Read extends Request<Transfer> {
        private final UUID id;

        Read(final UUID id) {
            this.id = id;
        }

        @Override
        int commands() {
            return 1;
        }

        @Override
        void write(final Message message) {
            message.id(message.add(Layout.command(Account.LOOKUP_TEMPLATE, LOOKUP_TRANSFER)), id.getMostSignificantBits(),
                id.getLeastSignificantBits());
        }

        @Override
        Transfer read(final Answer answer, final int first, final boolean wasLost) {
            final Reason code = answer.reason(first);
            if (code != Reason.OK && code != Reason.DECLINED && code != Reason.ALREADY_REVERSED && code != Reason.NOT_FOUND) {
                throw new UnansweredException(code.text());
            }
            return new Transfer(code, answer, answer.result(first));
        }

        @Override
        Transfer missing(final boolean isUnknown, final String why) {
            throw new UnansweredException(why);
        }
    }
}
