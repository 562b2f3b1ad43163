package io.suanpan.engine.command;

import java.util.Locale;
import java.util.Objects;

/**
 * Name of an account, a ledger or a code, and the owner of an account. Both are texts for people, and decide nothing.
 * {@link Operation#SET_NAME} sets one text. It answers both as they are then, and so does {@link Operation#LOOKUP_NAME}.
 *
 * <pre>{@code
 * engine.execute(Names.ofTransferCode(2).withName("Fees").command());
 * String owner = engine.execute(Names.ofAccount(7).command()).names().owner();
 * }</pre>
 *
 * @param subject kind of the thing that is named
 * @param number  id of the account, unsigned number of the ledger, or the code
 * @param name    in a command, null = it stays, and empty = remove it; in a result, null = there is none
 * @param owner   as the name; only of accounts
 */
public record Names(Subject subject, long number, String name, String owner) {
    /** Kind of thing that can have a name. */
    public enum Subject {
        /** One account. */
        ACCOUNT(Field.ACCOUNT_ID),
        /** One currency or asset. */
        LEDGER(Field.LEDGER),
        /** One kind of account, in all ledgers. */
        ACCOUNT_CODE(Field.ACCOUNT_CODE),
        /** One kind of transfer, in all ledgers. */
        TRANSFER_CODE(Field.TRANSFER_CODE);

        private final Field field;

        Subject(final Field field) {
            this.field = field;
        }

        Field field() {
            return field;
        }
    }

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if no command or result can have them
     */
    public Names {
        Objects.requireNonNull(subject, "subject");
        final long most = subject.field.type().most(); // the ledger answers an account id out of range
        if (number == 0 || Long.compareUnsigned(number, most) > 0) {
            throw new IllegalArgumentException(
                String.format(Locale.ROOT, "%s: must be 1 to %d, is %d", subject.field.text(), most & Long.MAX_VALUE, number));
        }
        if (owner != null && subject != Subject.ACCOUNT) {
            throw new IllegalArgumentException("owner: only an account has one");
        }
    }

    /** Selects an account. */
    public static Names ofAccount(final long accountId) {
        return new Names(Subject.ACCOUNT, accountId, null, null);
    }

    /** Selects a ledger by its unsigned number. */
    public static Names ofLedger(final int ledger) {
        return new Names(Subject.LEDGER, Integer.toUnsignedLong(ledger), null, null);
    }

    /** Selects a code of accounts. */
    public static Names ofAccountCode(final int code) {
        return new Names(Subject.ACCOUNT_CODE, code, null, null);
    }

    /** Selects a code of transfers. */
    public static Names ofTransferCode(final int code) {
        return new Names(Subject.TRANSFER_CODE, code, null, null);
    }

    /** Sets the name: at most 64 bytes of UTF-8 without control characters; empty = remove it. */
    public Names withName(final String value) {
        return new Names(subject, number, Objects.requireNonNull(value, "name"), owner);
    }

    /** Sets the owner of an account, as {@link #withName} sets a name. */
    public Names withOwner(final String value) {
        return new Names(subject, number, name, Objects.requireNonNull(value, "owner"));
    }

    /** Creates the command that sets the text. Without a text, it only reads. */
    public Command command() {
        return Command.of(name == null && owner == null ? Operation.LOOKUP_NAME : Operation.SET_NAME).names(this).build();
    }
}
