package io.suanpan.access;

import io.suanpan.engine.command.Operation;
import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;

/**
 * Rule for the keys of shops: a key that names accounts or scopes gets only the accounts and the order numbers that it names. The ledger
 * takes a missing bound as "all", so the ports refuse what would need it. Without scopes a key only reads, because each order
 * number and each id can be another's. Without accounts it has nothing.
 */
public final class Reach {
    private Reach() {}

    /** Explains why a key cannot use its role, as the rest of a sentence that names the key; null = it can. */
    public static String gap(final Role role, final Bounds bounds) {
        if ((role.operations() & denied(bounds)) == 0) {
            return null;
        }
        return bounds.has(Bound.SCOPES)
            ? "has --scopes but no --accounts, so all its requests are out_of_bounds. Create a key with both options"
            : "has --accounts but no --scopes, so it can only read. Payments are out_of_bounds: they could use up the order numbers of"
                + " others. Create a key with both options. For commands with ids, use --ledgers and --account-codes instead";
    }

    /** Operations that a key with these bounds may not send, as bits. */
    static int denied(final Bounds bounds) {
        if (bounds.has(Bound.ACCOUNTS) == bounds.has(Bound.SCOPES)) {
            return 0;
        }
        return bounds.has(Bound.ACCOUNTS) ? Operation.BOOKINGS : ~0;
    }
}
