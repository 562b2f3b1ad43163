package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.UUID;

/**
 * State of an account after a chain of its confirmations. Each row of the chain has it, and the book date of its sum. The chains of an
 * account are numbered, so of two processes that have read the same rows, only one makes the next.
 *
 * <pre>{@code
 * id hi         = 0x5E7725 (24 bits) | number (24) | 8 (4) | index in the chain (11) | bit 62 of the account
 * id lo         = binary 10 | bits 0 to 61 of the account
 * user_data_128 = withheld (64) | first open epoch day (64)
 * user_data_64  = version
 * user_data_32  = epoch day of the sum + 1; 0 = the row is of no sum
 * }</pre>
 *
 * @param withheld  part of {@code unconfirmed} that claims keep
 * @param firstOpen all gains of earlier dates are confirmed or withheld
 * @param version   that of the {@link Sources} from which it follows
 */
public record Checkpoint(int number, long withheld, LocalDate firstOpen, long version) {
    /** Most rows of a chain. */
    public static final int MOST_ROWS = 1_000;
    /** Transfer code of confirmations, from the chart of accounts. */
    static final int CODE = 10;

    private static final long PREFIX = 0x5E7725;
    private static final long FLAG = 0x5E772A;
    private static final int NUMBERS = 1 << 24;

    /** Decodes a row; null = it is of no chain. */
    public static Checkpoint of(final Transfer row) {
        final long hi = row.id().getMostSignificantBits();
        if (hi >>> 40 != PREFIX) {
            return null;
        }
        return new Checkpoint((int) (hi >>> 16) & (NUMBERS - 1), row.userData128().getMostSignificantBits(),
            LocalDate.ofEpochDay(row.userData128().getLeastSignificantBits()), row.userData64());
    }

    /** Book date of the sum of a chain's row; null = the row is of no sum. */
    public static LocalDate dateOf(final Transfer row) {
        return row.userData32() == 0 ? null : LocalDate.ofEpochDay(row.userData32() - 1L);
    }

    /** Id of the first row of a chain. */
    public static UUID firstId(final long account, final int number) {
        return id(PREFIX, number % NUMBERS, 0, account);
    }

    /** Command that gives an account the flag {@code needs_confirmation}. */
    public static Command flag(final Account account) {
        return change(account, NoteAccount.account(account.ledger()), 0).id(flagId(account.id()));
    }

    /** Id of that command. */
    public static UUID flagId(final long account) {
        return id(FLAG, 0, 0, account);
    }

    /** Returns true if a row is that command's. */
    public static boolean isFlag(final Transfer row) {
        return row.id().getMostSignificantBits() >>> 40 == FLAG;
    }

    /** Row of this chain. It raises {@code unconfirmed} by a signed amount. The date is as in {@link #dateOf}. */
    public Command row(final Account account, final int index, final long source, final LocalDate date, final long change) {
        return change(account, source, change).id(id(PREFIX, number % NUMBERS, index, account.id()))
            .userData128(new UUID(withheld, firstOpen.toEpochDay())).userData64(version)
            .userData32(date == null ? 0 : (int) date.toEpochDay() + 1);
    }

    /** Id in the form of the class comment. */
    static UUID id(final long prefix, final int number, final int index, final long account) {
        return new UUID(prefix << 40 | (long) number << 16 | 8L << 12 | (long) index << 1 | account >>> 62,
            Long.MIN_VALUE | (account & -1L >>> 2));
    }

    /** Command without an id that raises {@code unconfirmed} by a signed amount. */
    static Command change(final Account account, final long source, final long change) {
        return (change < 0 ? Command.confirm() : Command.unconfirm()).debitAccountId(source).creditAccountId(account.id())
            .amount(Math.abs(change)).ledger(account.ledger()).code(CODE);
    }
}
