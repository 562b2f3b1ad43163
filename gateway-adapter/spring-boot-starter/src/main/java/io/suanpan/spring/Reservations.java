package io.suanpan.spring;

import io.suanpan.client.Account;
import io.suanpan.client.Batch;
import io.suanpan.client.Chain;
import io.suanpan.client.Command;
import io.suanpan.client.DerivedIds;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Holds that keep the money of a movement until its transaction ends. Thread-safe.
 *
 * <p>The caller has the outbox row of the movement, so no other transaction with its number is open or undelivered. Every other
 * reservation of that number is therefore dead: a crash has left it, or a rollback to a savepoint.
 */
final class Reservations {
    private static final UUID NONE = new UUID(0, 0);
    private static final int NEWEST_DEBITS = 300;
    private static final long WITHOUT_SEARCH_NS = TimeUnit.MINUTES.toNanos(1);

    final int timeoutS;
    private final SuanpanClient client;
    private final Accounts accounts;
    private final WalletPostings postings;

    private volatile long searchAgainNs = System.nanoTime();

    Reservations(final SuanpanClient client, final WalletPostings postings, final int timeoutS) {
        this.client = client;
        this.accounts = postings.accounts;
        this.postings = postings;
        this.timeoutS = timeoutS;
    }

    /**
     * Reserves the money of a movement, unless it is made already.
     *
     * @param ids     gives a new random id for each try. No other call shares these holds, so releasing them can harm no other call
     * @param pending movements that the same transaction will make before it
     */
    Reserved reserve(final Movement movement, final Supplier<UUID> ids, final List<Movement> pending) {
        Attempt attempt = postings.prepare(movement, pending);
        while (!attempt.isMade) {
            try {
                final boolean isJudgedFirst = movement.rule == null || attempt.isJudged();
                return hold(movement, attempt, ids, isJudgedFirst ? postings.holds.needs(movement, attempt) : movement.legs());
            } catch (final WalletDeclinedException e) {
                if (!releaseDead(movement, NONE)) {
                    attempt = postings.decline(movement, attempt, e);
                }
            }
        }
        return new Reserved(new Receipt(attempt.id, true, accounts.balance(movement.wallet)), null);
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

    /** One request judges the fees, makes the holds, and reads the balance. Only fees on top need a second try, with their hold. */
    private Reserved hold(final Movement movement, final Attempt attempt, final Supplier<UUID> ids, final List<Leg> legs) {
        final boolean isForCapture = movement.kind != Movement.Kind.REFUND && !attempt.isJudged();
        final UUID reservation = ids.get();
        final List<Command> holds = WalletHolds.commands(movement, legs, reservation);
        holds.forEach(hold -> hold.code(isForCapture ? movement.kind.code : Movement.RESERVATION_CODE).timeoutS(timeoutS)
            .userData128(movement.mark()));
        final Batch batch = new Batch();
        final UUID dry = movement.rule == null || attempt.isJudged() ? null : UUID.randomUUID();
        if (dry != null) {
            batch.add(postings.transfers.commands(movement, attempt).get(0).id(dry).dryRun());
        }
        final List<Account> shown = new ArrayList<>();
        final List<Outcome> outcomes = client.executeAndRead(batch.add(Chain.of(holds)), shown, movement.wallet.accountId(),
            movement.wallet.frozenAccountId());
        outcomes.forEach(WalletPostings::answered);
        final Outcome outcome = outcomes.get(dry == null ? 0 : 1);
        // In a request that was sent twice, the dry run has lacked the money of its own hold.
        final boolean isStale = dry != null && outcome.reason() == Reason.EXISTS;
        final List<Leg> needed;
        try {
            needed = dry == null || isStale ? legs : postings.holds.priced(movement, outcomes.get(0));
        } catch (final WalletDeclinedException e) {
            postings.holds.release(movement, reservation);
            throw e;
        }
        if (outcome.status() != Outcome.Status.SUCCEEDED) {
            throw postings.declines.explain(movement, outcome);
        }
        if (isStale || needed.size() > legs.size()) {
            postings.holds.release(movement, reservation);
            return hold(movement, attempt, ids, needed);
        }
        final boolean hasOtherHolds = outcome.debitAccount() == null || outcome.debitAccount().debitsPending() > legs.get(0).amount;
        final boolean hasFreed = hasOtherHolds && movement.kind != Movement.Kind.CREDIT && releaseDead(movement, reservation);
        final WalletBalance now = hasFreed ? accounts.balance(movement.wallet) : accounts.balance(movement.wallet, shown);
        return new Reserved(new Receipt(attempt.id, false, movement.forecast(now, legs)),
            isForCapture && attempt.call != null && !movement.isThaw() ? attempt : null);
    }

    /** Releases the open holds of a movement's number, except those of one reservation. Returns whether it has released any. */
    private boolean releaseDead(final Movement movement, final UUID living) {
        // The legs of a payment share the first 48 bits of their ids.
        return releaseDead(movement.number, movement.legs().stream().map(leg -> leg.from), hold -> isOf(movement, hold)
            && hold.id().getMostSignificantBits() >>> Short.SIZE != living.getMostSignificantBits() >>> Short.SIZE);
    }

    /** The same for the holds with a number on some debit accounts. */
    boolean releaseDead(final String number, final Stream<Long> debited, final Predicate<Transfer> isDead) {
        final Batch reversals = new Batch();
        boolean hasAny = false;
        for (final Transfer hold : candidates(number, debited)) {
            if (hold.isOpen() && isDead.test(hold)) {
                reversals.add(Command.reverse(hold.id()).id(UUID.randomUUID()));
                hasAny = true;
            }
        }
        return hasAny && client.execute(reversals).stream().map(WalletPostings::answered).anyMatch(done -> done.reason() == Reason.OK);
    }

    /** Records with a number. If the node cannot search, the newest debits of some accounts instead. */
    private List<? extends Transfer> candidates(final String number, final Stream<Long> debited) {
        try {
            if (System.nanoTime() - searchAgainNs >= 0) {
                return accounts.read(Transfer.search(number));
            }
        } catch (final IllegalArgumentException | OutcomeUnknownException e) {
            // The node has no history, or one that has lost references. If it is down, the statements throw too.
            searchAgainNs = System.nanoTime() + WITHOUT_SEARCH_NS;
        }
        return debited.distinct()
            .flatMap(account -> accounts.read(Statement.of(account).debitsOnly().newestFirst().limit(NEWEST_DEBITS)).rows().stream())
            .collect(Collectors.toList());
    }

    /** The holds of release 0a681893 do not name their row. */
    private static boolean isOf(final Movement movement, final Transfer hold) {
        return hold.userData128().equals(movement.mark()) || (hold.userData128().equals(NONE) && hold.code() == Movement.RESERVATION_CODE
            && movement.number.equals(hold.reference()) && movement.legs().stream()
                .anyMatch(leg -> leg.from == hold.debitAccountId() && leg.to == hold.creditAccountId() && leg.amount == hold.amount()));
    }

    /** Result of a call in a transaction. */
    static final class Reserved {
        final Receipt receipt;
        /** Attempt whose call fails if the number has changed since; null = the delivery must read first. */
        final Attempt ready;

        private Reserved(final Receipt receipt, final Attempt ready) {
            this.receipt = receipt;
            this.ready = ready;
        }
    }
}
