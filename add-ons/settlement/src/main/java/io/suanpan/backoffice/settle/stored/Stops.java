package io.suanpan.backoffice.settle.stored;

import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A <em>stop</em> makes the whole balance of an account unconfirmed, because it is not known how much must be. That includes held money,
 * which can come back. The account's next chain <em>lifts</em> it. Stops are numbered, and their ids have the form of a chain's.
 */
public final class Stops {
    private static final long STOP = 0x5E772E;
    private static final long LIFT = 0x5E772F;

    private Stops() {}

    /**
     * Stops an account that has the flag. Returns false if money stays available.
     *
     * @param claimed amount that it stops beyond the balance, because a payout that comes back is available at once
     */
    public static boolean stop(final Books books, final long id, final long claimed) {
        final IntFunction<UUID> ids = number -> Checkpoint.id(STOP, number, 0, id);
        final UUID next = ids.apply(books.series(ids).size()); // before the balance, so that only one of two processes stops it
        final Account account = books.accounts(id).getFirst();
        final long rest = Math.addExact(Books.balance(account), claimed) - account.unconfirmed();
        return rest <= 0 || books.send(Checkpoint.change(account, NoteAccount.account(account.ledger()), rest).id(next))
            .status() == Outcome.Status.SUCCEEDED;
    }

    /** Those of some accounts that have ever had a stop. */
    public static Stream<Account> once(final Books books, final List<Account> accounts) {
        final List<Transfer> stops = books.records(accounts.stream().map(account -> Checkpoint.id(STOP, 0, 0, account.id())).toList());
        return IntStream.range(0, stops.size()).filter(i -> stops.get(i).result() != Reason.NOT_FOUND).mapToObj(accounts::get);
    }

    /** Id of the lift, if a row is a stop or a lift; otherwise null. */
    public static UUID liftId(final Transfer row) {
        final long hi = row.id().getMostSignificantBits();
        return hi >>> 40 == STOP || hi >>> 40 == LIFT ? new UUID(LIFT << 40 | (hi & -1L >>> 24), row.id().getLeastSignificantBits()) : null;
    }

    /** Command that lifts a stop. */
    public static Command lift(final Account account, final UUID liftId, final long amount) {
        return Checkpoint.change(account, NoteAccount.account(account.ledger()), -amount).id(liftId);
    }
}
