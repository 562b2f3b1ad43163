package io.suanpan.engine.model;

import io.suanpan.engine.command.Figures;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** Velocity limits by account. A declined command changes nothing: its limits are read as of the current book date. */
final class ModelVelocities {
    private final UndoLog undo;
    private final Map<Long, ModelVelocity> limits = new TreeMap<>();
    private final LongSupplier rules;
    private int most;

    ModelVelocities(final LedgerContext context, final UndoLog undo, final LongSupplier rules) {
        this.rules = rules;
        this.most = context.velocities();
        this.undo = undo;
    }

    void enlarge(final TableRows wanted) {
        most = Math.max(most, wanted.of(LedgerTable.VELOCITIES));
    }

    Collection<Map.Entry<Long, ModelVelocity>> all() {
        return limits.entrySet();
    }

    boolean hasRoomFor(final long accountId) {
        return limits.size() < most || limits.containsKey(accountId);
    }

    void limit(final long accountId, final long maxAmount, final long maxCount, final int today) {
        if (maxAmount == 0 && maxCount == 0) {
            undo.remove(limits, accountId);
            return;
        }
        final ModelVelocity before = limits.getOrDefault(accountId, new ModelVelocity(0, 0, 0, 0, today, 0));
        undo.put(limits, accountId, before.on(today).limited(maxAmount, maxCount));
    }

    /** Limit that a debit would break, or null. */
    ResultCode exceeded(final long accountId, final long amount, final int count, final int today) {
        final ModelVelocity velocity = limits.get(accountId);
        return velocity == null ? null : velocity.on(today).exceeded(amount, count, rules.getAsLong() >= 3);
    }

    /** Figures of a debit that one of the limits has declined. */
    Figures figures(final long accountId, final ResultCode code, final int today) {
        final ModelVelocity velocity = limits.get(accountId).on(today);
        final long left = velocity.maxAmount() - velocity.usedAmount();
        return code == ResultCode.EXCEEDS_VELOCITY_COUNT
            ? new Figures(0, velocity.maxCount()) : new Figures(rules.getAsLong() >= 3 ? Math.max(0, left) : left, velocity.maxAmount());
    }

    void use(final long accountId, final long amount, final int count, final int today) {
        final ModelVelocity velocity = limits.get(accountId);
        if (velocity != null) {
            undo.put(limits, accountId, velocity.on(today).used(amount, count));
        }
    }

    /** Notes a new hold. */
    void onHold(final long accountId, final long sequence) {
        if (limits.containsKey(accountId) && rules.getAsLong() >= 7) {
            undo.put(limits, accountId, limits.get(accountId).held(sequence));
        }
    }

    /** Gives back the used limits of a hold, unless its book date is over. */
    void giveBack(final ModelHold hold, final long amount, final int count, final int today) {
        final long accountId = hold.record().content().debitAccountId();
        final ModelVelocity velocity = limits.get(accountId);
        if (velocity != null && hold.record().bookDate() == today
            && (rules.getAsLong() < 7 || (velocity.firstHold() != 0 && hold.record().sequence() >= velocity.firstHold()))) {
            undo.put(limits, accountId, velocity.on(today).givenBack(amount, count));
        }
    }
}
