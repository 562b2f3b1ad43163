package io.suanpan.engine.ledger.orders;

import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.OrderRecord;
import io.suanpan.engine.command.ResultCode;
import java.util.Set;

/**
 * Order as a replay has seen it between two commands.
 *
 * @param scope    empty = none
 * @param sequence last command before that moment
 * @param record   its state and amounts; null = they are not known
 * @param reason   result of the last attempt of a declined order; otherwise null
 * @param id       id of its last attempt; zero = none has arrived
 * @param fees     ids of the postings that count as its fee, and of the holds for fees
 * @param feeRoles {@linkplain #feeRole roles} of those postings
 */
public record OrderView(String scope, String number, long sequence, OrderRecord record, ResultCode reason, Id128 id, Set<Id128> fees,
    Set<Integer> feeRoles) {
    /** Role of a posting, told apart from the same role in the own rules of other payees. */
    public static int feeRole(final int role, final int payee) {
        return payee << Byte.SIZE | role;
    }

    /** Creates the view of an order of which only the name is known. */
    public static OrderView unknown(final String scope, final String number) {
        return new OrderView(scope, number, 0, null, null, Id128.ZERO, Set.of(), Set.of());
    }
}
