package io.suanpan.journal;

import io.suanpan.engine.JvmFlags;
import io.suanpan.engine.OwnCaller;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.file.OwnerOnly;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.Durability;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.journal.entry.EntryOrder;
import io.suanpan.journal.entry.JournalPoint;
import io.suanpan.journal.file.DirectoryLock;
import io.suanpan.journal.file.MemberMark;
import io.suanpan.journal.recovery.RecoveryReport;

/**
 * Durable command log on Chronicle Queue.
 *
 * <p>{@link #open} locks the data directory for this process; {@link #replay} restores the journal and returns its
 * entries; after that, one thread appends. With {@link Durability#PROCESS} an entry is in Chronicle's mapped file when
 * {@link #append} returns. With {@link Durability#DISK} {@link #commit} fsyncs it into the commit ring, and
 * {@link #doDeferredWork} copies the same bytes to Chronicle.
 *
 * <p>Allocates nothing and takes no lock in steady state. {@code append} and {@code commit} wait only if the disk is
 * too slow. The first failure is final: every later call throws an exception.
 */
public final class ChronicleCommandLog implements CommandLog {
    private final JournalContext context;
    private final DirectoryLock lock;
    private final EntryOrder order = new EntryOrder();
    private EntryStore store;
    private RecoveryReport recovery;
    private Throwable failure;
    private boolean closed;

    private ChronicleCommandLog(final JournalContext context, final DirectoryLock lock) {
        this.context = context;
        this.lock = lock;
    }

    /**
     * Locks the data directory and opens its journal. Call {@link #replay} next.
     *
     * @throws io.suanpan.journal.file.DirectoryInUseException  if another process uses the directory
     * @throws io.suanpan.journal.queue.JournalFullException    if the disk has no room for the files of a start
     * @throws ParametersMismatchException                      if the journal was written with other ledger parameters
     * @throws io.suanpan.journal.entry.DamagedJournalException if the journal's parameters are unreadable, or it must be migrated
     * @throws IllegalStateException                            if the JVM was started without flags that Chronicle
     *         needs, or if the directory belongs to a cluster
     */
    public static ChronicleCommandLog open(final JournalContext settings) {
        OwnCaller.require(OwnCaller.STACK.getCallerClass());
        JvmFlags.require();
        final JournalContext context = settings.conclude();
        if (!context.isMigrating()) {
            FormatOneJournal.refuse(context.directory());
        }
        final DirectoryLock lock = DirectoryLock.take(context.directory());
        try {
            OwnerOnly.closeToOthers(context.directory());
            final String refusal = context.followsLog() || context.isMigrating() ? null : MemberMark.refusal(context.directory());
            if (refusal != null) {
                throw new IllegalStateException(refusal + "Send the commands to the cluster");
            }
            ParametersCheck.check(context);
            WritingCheck.check(context);
            return new ChronicleCommandLog(context, lock);
        } catch (final RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /**
     * Recovers the journal, and replays its entries after a given state.
     *
     * @param after   last sequence of the existing state; 0 = no state. Files that end before it are not read and may
     *                be missing
     * @param handler receives each entry; its exception ends the replay and is passed on
     * @throws io.suanpan.journal.entry.DamagedJournalException if the journal is damaged, has a gap after the state, or
     *                                                          ends before it; names the place
     */
    @Override
    public void replay(final long after, final EntryHandler handler) {
        if (recovery != null || closed) {
            throw new IllegalStateException("the journal was already replayed, or is closed");
        }
        final Recovery run = new Recovery(context, lock, order, after);
        store = run.run(handler);
        recovery = run.report();
    }

    /** Last sequence in the log; 0 = none. */
    public long lastSequence() {
        return order.nextSequence() - 1;
    }

    /** Point after the last entry. Allocates; only for the thread that appends. */
    public JournalPoint point() {
        return order.point();
    }

    /** Status of the commit ring, after {@link #replay}; null = this durability has none. */
    public CommitStatus commits() {
        return store instanceof CommitStatus status ? status : null;
    }

    /** Result of the recovery; null until {@link #replay} has ended. */
    public RecoveryReport recovery() {
        return recovery;
    }

    @Override
    public void append(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        append(frames, digestSequence, digest, bookDate, 0);
    }

    /**
     * Appends one entry of commands from a cluster's log, like {@link #append(FrameWindow, long, long, int)}.
     *
     * @param frames         frames of the entry; valid only during this call
     * @param digestSequence as in that method
     * @param digest         as in that method
     * @param bookDate       as in that method
     * @param logPosition    position after these commands in the cluster's log; 0 = no cluster
     */
    public void append(
        final FrameWindow frames, final long digestSequence, final long digest, final int bookDate, final long logPosition) {
        requireWritable();
        final long first = CommandFrame.sequence(frames.buffer(), frames.offset(0));
        if (first != order.nextSequence() || digestSequence >= first || frames.count() > context.entryCommands()) {
            throw failed(new IllegalArgumentException("entry of " + frames.count() + " commands begins at sequence " + first
                + " instead of " + order.nextSequence() + ", digest after " + digestSequence));
        }
        try {
            store.append(frames, digestSequence, digest, bookDate, logPosition, order);
        } catch (final RuntimeException | Error e) {
            throw failed(e);
        }
    }

    @Override
    public void commit() {
        requireWritable();
        try {
            store.commit();
        } catch (final RuntimeException | Error e) {
            throw failed(e);
        }
    }

    /**
     * Returns when everything appended so far survives a loss of power, for every durability. Too slow for the hot
     * path.
     */
    public void fsync() {
        requireWritable();
        try {
            store.fsync();
            if (durability() == Durability.PROCESS) {
                lock.opened(context.boot(), false, lastSequence());
            }
        } catch (final RuntimeException | Error e) {
            throw failed(e);
        }
    }

    @Override
    public void fsyncCommitted() {
        store.files().fsync();
    }

    @Override
    public int doDeferredWork() {
        requireWritable();
        try {
            final int work = store.doDeferredWork();
            store.files().requireHealthy();
            if (store.caughtUp() != null) {
                store.caughtUp().closeIfOld(order);
            }
            return work;
        } catch (final RuntimeException | Error e) {
            throw failed(e);
        }
    }

    @Override
    public boolean beginsInFormatOne() {
        return FormatOneParameters.are(JournaledParameters.read(context.files()));
    }

    @Override
    public boolean allowsGuests() {
        return true;
    }

    @Override
    public boolean appendsAtOnce() {
        return failure == null && store instanceof ProcessStore process && process.caughtUp().appendsAtOnce();
    }

    @Override
    public Durability durability() {
        return context.durability();
    }

    private void requireWritable() {
        if (store == null || failure != null || closed) {
            throw new IllegalStateException(store == null ? "the journal was not replayed yet"
                : "the journal is closed or has failed", failure);
        }
    }

    private RuntimeException failed(final Throwable cause) {
        failure = cause;
        if (cause instanceof Error error) {
            throw error;
        }
        return (RuntimeException) cause;
    }

    /** Does all deferred work, makes everything durable and closes the files. After a failure it only closes the files. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        try {
            if (store != null) {
                closeStore();
            }
        } finally {
            lock.close();
        }
    }

    private void closeStore() {
        try {
            if (failure == null) {
                store.finish();
            }
        } catch (final RuntimeException | Error e) {
            throw failed(e);
        } finally {
            store.close();
            if (failure == null) {
                lock.cleanlyClosed(context.boot());
            }
        }
    }
}
