package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.restore.PayoutTimes;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Keeps the starts of statements true in books that are restored from files. The record of a payout has the time at which the merchant's
 * next statement starts, see {@link PayoutRecord}: soon after a day-cut, or at the beginning of its run. A restore can delay commands by
 * microseconds. A posting that moved past that time would count in two statements, so the time moves with the day-cut or the run.
 */
public final class StatementStarts implements PayoutTimes {
    /** New times of day-cuts and of the beginnings of runs, by their first times. */
    private final NavigableMap<Long, Long> borders = new TreeMap<>(Map.of(Long.MIN_VALUE, Long.MIN_VALUE));

    @Override
    public void onRestored(final Operation operation, final Id128 id, final long firstNs, final long newNs) {
        if (newNs > firstNs && (operation == Operation.DAY_CUT || step(id) == SettlementStep.BEGIN)) {
            borders.put(firstNs, newNs);
        }
    }

    @Override
    public Id128 userData(final Id128 id, final Id128 saved) {
        return step(id) == SettlementStep.PAYOUT ? new Id128(Math.max(saved.hi(), borders.floorEntry(saved.hi()).getValue()), saved.lo())
            : saved;
    }

    private static SettlementStep step(final Id128 id) {
        return SettlementStep.of(new UUID(id.hi(), id.lo()));
    }
}
