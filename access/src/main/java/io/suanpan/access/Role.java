package io.suanpan.access;

import static io.suanpan.engine.command.Operation.ACCOUNT_BALANCES;
import static io.suanpan.engine.command.Operation.ACCOUNT_TRANSFERS;
import static io.suanpan.engine.command.Operation.ACT;
import static io.suanpan.engine.command.Operation.BALANCES_AT;
import static io.suanpan.engine.command.Operation.CAPTURE;
import static io.suanpan.engine.command.Operation.DAY_CUT;
import static io.suanpan.engine.command.Operation.FREEZE;
import static io.suanpan.engine.command.Operation.GROW;
import static io.suanpan.engine.command.Operation.HOLD;
import static io.suanpan.engine.command.Operation.INCREMENT;
import static io.suanpan.engine.command.Operation.LOOKUP_ACCOUNT;
import static io.suanpan.engine.command.Operation.LOOKUP_TRANSFER;
import static io.suanpan.engine.command.Operation.OPEN_ACCOUNT;
import static io.suanpan.engine.command.Operation.REFERENCE;
import static io.suanpan.engine.command.Operation.REFUND;
import static io.suanpan.engine.command.Operation.RELEASE;
import static io.suanpan.engine.command.Operation.REVERSE;
import static io.suanpan.engine.command.Operation.SET_LIMIT;
import static io.suanpan.engine.command.Operation.SET_VELOCITY;
import static io.suanpan.engine.command.Operation.TRANSFER;
import static io.suanpan.engine.command.Operation.TRIAL_BALANCE;
import static io.suanpan.engine.command.Operation.UNFREEZE;

import io.suanpan.engine.command.Operation;
import java.util.Locale;

/** Role of a key: the operations that it may use. {@code docs/operate/security.md} has the same table. */
public enum Role {
    /** Reads accounts and transfers whose ids it knows. */
    READ(bits(LOOKUP_ACCOUNT, LOOKUP_TRANSFER, ACCOUNT_TRANSFERS, ACCOUNT_BALANCES, BALANCES_AT)),
    /** Reads everything. */
    AUDIT(READ.operations | bits(TRIAL_BALANCE)),
    /** Opens accounts and moves money. */
    TRANSACT(READ.operations | bits(OPEN_ACCOUNT, TRANSFER, HOLD, CAPTURE, RELEASE, INCREMENT, REFUND, REVERSE, REFERENCE)),
    /** Does everything. */
    OPERATE(AUDIT.operations | TRANSACT.operations | bits(SET_LIMIT, FREEZE, UNFREEZE, SET_VELOCITY, DAY_CUT, GROW, ACT));

    /** Operations of operators, as bits. The journal has them with the number of the key. */
    public static final int ACTS = OPERATE.operations & ~(AUDIT.operations | TRANSACT.operations);

    private final int operations;

    Role(final int operations) {
        this.operations = operations;
    }

    private static int bits(final Operation... operations) {
        int bits = 0;
        for (final Operation operation : operations) {
            bits |= 1 << operation.number();
        }
        return bits;
    }

    /** Name in the file of keys, in options and in messages. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Operations that the role allows: one bit for each, 1 shifted by its number. */
    public int operations() {
        return operations;
    }

    /** Finds the lowest role that allows operations, given as bits. */
    public static Role of(final int operations) {
        Role role = READ;
        while (role != OPERATE && (operations & ~role.operations) != 0) {
            role = values()[role.ordinal() + 1];
        }
        return role;
    }
}
