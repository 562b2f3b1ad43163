package io.suanpan.spring;

import io.suanpan.client.Batch;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Holds that keep the money of a movement until its transaction ends. Thread-safe.
 *
 * <p>The caller has the outbox row of the movement, so no other transaction with its number is open or undelivered. Every other
 * reservation of that number is therefore dead: a crash has left it, or a rollback to a savepoint.
 */
final class Reservations {
    private static final UUID NONE = new UUID(0, 0);
    private static final int NEWEST_DEBITS = 300;

    private final SuanpanClient client;
    private final Accounts accounts;
    private final WalletPostings postings;
    private final int timeoutS;
    private volatile boolean canSearch = true;

    Reservations(final SuanpanClient client, final int timeoutS) {
        this.client = client;
        this.accounts = new Accounts(client);
        this.postings = new WalletPostings(client);
        this.timeoutS = timeoutS;
    }

    /**
     * Reserves the money of a movement, unless it is made already.
     *
     * @param ids     gives a new random id for each try. No other call shares these holds, so releasing them can harm no other call
     * @param pending movements that the same transaction will make before it
     */
    Receipt reserve(final Movement movement, final Supplier<UUID> ids, final List<Movement> pending) {
        Attempt attempt = postings.prepare(movement, pending);
        while (!attempt.isMade) {
            try {
                final List<Leg> legs = hold(movement, attempt, ids.get());
                return new Receipt(attempt.id, false, movement.forecast(accounts.balance(movement.wallet), legs));
            } catch (final WalletDeclinedException e) {
                if (!releaseDead(movement, NONE)) {
                    attempt = postings.decline(movement, attempt, e);
                }
            }
        }
        return new Receipt(attempt.id, true, accounts.balance(movement.wallet));
    }

    /**
     * Returns the movement of a row of release 0a681893, which the character set of the database may have changed. The holds have the
     * true number and accounts.
     */
    Movement restore(final Movement read, final UUID reservation, final String key) {
        final List<Transfer> holds = accounts.read(Transfer.readAll(IntStream.rangeClosed(1, read.shares.size())
            .mapToObj(leg -> DerivedIds.leg(reservation, leg)).collect(Collectors.toList())));
        Movement restored = read;
        if (holds.stream().allMatch(hold -> hold.result() == Reason.OK)) {
            final Transfer first = holds.get(0);
            final List<StatementRow> rows = accounts
                .read(Statement.of(first.debitAccountId()).fromNs(first.timestampNs()).toNs(first.timestampNs())).rows();
            final String number = rows.isEmpty() ? null : rows.get(0).reference();
            if (number == null && read.kind == Movement.Kind.REFUND && read.number.matches(".*[?\\x{FFFD}].*")) {
                throw damaged(read);
            }
            final Share[] shares = new Share[holds.size()];
            for (int i = 0; i < shares.length; i++) {
                final long account = read.isIncoming() ? holds.get(i).debitAccountId() : holds.get(i).creditAccountId();
                shares[i] = new Share(accounts.withAccount(read.shares.get(i).wallet, account), holds.get(i).amount());
            }
            final String known = number == null ? read.number : number;
            restored = new Movement(read.kind, known, read.kind == Movement.Kind.REFUND ? read.paymentNumber : known,
                accounts.withAccount(read.wallet, read.isIncoming() ? first.creditAccountId() : first.debitAccountId()), shares);
        }
        if (!restored.lock().toString().equals(key)) {
            throw damaged(read);
        }
        return restored;
    }

    private static IllegalStateException damaged(final Movement read) {
        return new IllegalStateException("the character set of the database has changed the text of " + read
            + "; look its order up, delete the row, and repeat the call");
    }

    private List<Leg> hold(final Movement movement, final Attempt attempt, final UUID reservation) {
        final List<Leg> legs = postings.judge(movement, attempt);
        final List<Command> holds = WalletPostings.holds(movement, legs, reservation);
        holds.forEach(hold -> hold.code(Movement.RESERVATION_CODE).timeoutS(timeoutS).userData128(movement.lock()));
        final Outcome outcome = postings.send(holds);
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw postings.declined(movement, reservation, outcome);
        }
        final boolean hasOtherHolds = outcome.debitAccount() == null || outcome.debitAccount().debitsPending() > legs.get(0).amount;
        if (hasOtherHolds && movement.kind != Movement.Kind.CREDIT) {
            releaseDead(movement, reservation);
        }
        return legs;
    }

    /** Releases the open holds of a movement's number, except those of one reservation. Returns whether it has released any. */
    private boolean releaseDead(final Movement movement, final UUID living) {
        final Batch reversals = new Batch();
        boolean hasAny = false;
        for (final Transfer hold : candidates(movement)) {
            // The legs of a payment share the first 48 bits of their ids.
            final boolean isLiving = hold.id().getMostSignificantBits() >>> Short.SIZE == living.getMostSignificantBits() >>> Short.SIZE;
            if (hold.isOpen() && hold.code() == Movement.RESERVATION_CODE && !isLiving && isOf(movement, hold)) {
                reversals.add(Command.reverse(hold.id()).id(UUID.randomUUID()));
                hasAny = true;
            }
        }
        return hasAny && client.execute(reversals).stream().map(WalletPostings::answered).anyMatch(done -> done.reason() == Reason.OK);
    }

    /** Records with the number of a movement. If the node cannot search, the newest debits of its accounts instead. */
    private List<? extends Transfer> candidates(final Movement movement) {
        try {
            if (canSearch) {
                return accounts.read(Transfer.search(movement.number));
            }
        } catch (final IllegalArgumentException | OutcomeUnknownException e) {
            // The node has no history, or one that has lost references. If it is down, the statements throw too.
        }
        final List<StatementRow> debits = movement.legs().stream().map(leg -> leg.from).distinct()
            .flatMap(account -> accounts.read(Statement.of(account).debitsOnly().newestFirst().limit(NEWEST_DEBITS)).rows().stream())
            .collect(Collectors.toList());
        canSearch = false;
        return debits;
    }

    /** The holds of release 0a681893 do not name their row. */
    private static boolean isOf(final Movement movement, final Transfer hold) {
        return hold.userData128().equals(movement.lock()) || (hold.userData128().equals(NONE)
            && movement.number.equals(hold.reference()) && movement.legs().stream()
                .anyMatch(leg -> leg.from == hold.debitAccountId() && leg.to == hold.creditAccountId() && leg.amount == hold.amount()));
    }
}
