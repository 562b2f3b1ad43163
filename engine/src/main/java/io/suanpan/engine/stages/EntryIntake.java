package io.suanpan.engine.stages;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.ring.LedgerProgress;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.EpochNanoClock;

/**
 * First step on the ring: combines the waiting batches into one journal entry, gives each command its sequence and its timestamp, and
 * appends the entry. A batch of reads is left out, so it divides the entry in two; one commit serves both. Runs on the first stage's
 * thread.
 */
final class EntryIntake {
    /** No command makes a hold that expires sooner after it. */
    private static final long SHORTEST_HOLD_NS = TimeUnit.MILLISECONDS.toNanos(999);

    private final RingMemory memory;
    private final CommandLog log;
    private final LedgerHost host;
    private final EpochNanoClock clock;
    private final int entryCommands;
    private final long intervalNs;
    private final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
    private final CommandBatch tick = CommandBatch.onHeap(1);
    private final long[] applied = new long[LedgerProgress.VALUES];
    private long sequence;
    private long timestamp;
    private RulesVersion rules;
    private long takenNs;
    /** Time of the first command after the ledger had last applied all. */
    private long aheadSinceNs;

    EntryIntake(final RingMemory memory, final CommandLog log, final LedgerHost host, final RingSettings settings) {
        this.memory = memory;
        this.log = log;
        this.host = host;
        this.clock = settings.clock();
        this.entryCommands = settings.entryCommands();
        this.intervalNs = settings.intervalNs();
        this.sequence = host.atStart().sequence();
        this.timestamp = host.atStart().timestamp();
        this.rules = host.atStart().rules();
        tick.lookup(Operation.LOOKUP_ACCOUNT);
    }

    /**
     * Numbers and appends the batches between two ring sequences. Only a command lets a hold expire, so a read gets a tick before it if
     * one may be due.
     *
     * @param last result of {@link #end}
     * @return true if there is an entry to commit
     */
    boolean append(final long first, final long last) {
        host.progress().copyTo(applied);
        final long nowNs = clock.nanoTime();
        if (applied[LedgerProgress.SEQUENCE] == sequence) {
            aheadSinceNs = nowNs;
        }
        boolean hasEntry = false;
        for (long next = first; next <= last;) {
            final CommandSlot slot = memory.slot(next);
            if (!slot.isRead) {
                slot.numbered = commandsUpToRead(next, last);
            } else if (!hasEntry && mayBeDue(nowNs) && !host.isReadOnly()) {
                slot.numbered = 1;
                memory.commands.putBytes(memory.commandOffset(next), tick.buffer(), 0, CommandFrame.BYTES);
            } else {
                slot.numbered = 0;
            }
            if (slot.numbered > 0) {
                append(memory.commands(commands, next, next + slot.numbered - 1), nowNs);
                hasEntry = true;
            }
            next += slot.isRead ? slot.count : slot.numbered;
        }
        return hasEntry;
    }

    /** Waits until the next entry may begin. Call it when all work for an entry is done, so that its answers do not wait. */
    void awaitInterval() {
        while (intervalNs > 0 && System.nanoTime() - takenNs < intervalNs) {
            LockSupport.parkNanos(takenNs + intervalNs - System.nanoTime());
        }
    }

    /** Ring sequence of the last command that one commit takes; {@code first - 1} = there is no complete batch. */
    long end(final long first, final long available) {
        long end = first - 1;
        while (end < available) {
            final int count = memory.slot(end + 1).count;
            final long batchEnd = end + count;
            if (batchEnd > available || (batchEnd - first >= entryCommands && end >= first)) {
                break;
            }
            end = batchEnd;
        }
        return end;
    }

    private int commandsUpToRead(final long first, final long last) {
        long next = first;
        while (next <= last && !memory.slot(next).isRead) {
            next += memory.slot(next).count;
        }
        return (int) (next - first);
    }

    /** Commands that the ledger has not applied yet can make further holds. */
    private boolean mayBeDue(final long nowNs) {
        return Math.max(nowNs, timestamp + 1) >= host.progress().nextExpiryNs() || (applied[LedgerProgress.SEQUENCE] != sequence
            && nowNs - Math.max(aheadSinceNs, applied[LedgerProgress.TIMESTAMP]) >= SHORTEST_HOLD_NS);
    }

    private void append(final FrameWindow entry, final long nowNs) {
        takenNs = intervalNs > 0 ? System.nanoTime() : 0;
        rules = Numbering.number(entry, nowNs, sequence, timestamp, rules);
        sequence += entry.count();
        timestamp = CommandFrame.timestamp(memory.commands, entry.offset(entry.count() - 1));
        log.append(entry, applied[LedgerProgress.SEQUENCE], applied[LedgerProgress.DIGEST], (int) applied[LedgerProgress.BOOK_DATE]);
    }
}
