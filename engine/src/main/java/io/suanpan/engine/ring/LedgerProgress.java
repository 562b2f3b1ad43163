package io.suanpan.engine.ring;

import io.suanpan.engine.acts.Night;
import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.CodeNames;
import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.HoldWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ledger.LedgerNames;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.TimeSamples;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Progress of a ledger, for readers on other threads. One thread publishes it after each journal entry; readers never
 * block it. A sequence lock ensures that a reader gets values that belong together.
 */
public final class LedgerProgress {
    /** Number of values in a {@link #copyTo copy}. */
    public static final int VALUES = 17;
    /** Index of the last applied sequence in a copy. */
    public static final int SEQUENCE = 0;
    /** Index of the digest after that sequence in a copy. */
    public static final int DIGEST = 1;
    /** Index of the book date in a copy. */
    public static final int BOOK_DATE = 2;
    /** Index of {@link Ledger#pastNs} in a copy. */
    static final int PAST_NS = 12;
    /** Index of the last timestamp in a copy. */
    @Internal
    public static final int TIMESTAMP = 9;

    private static final int LOG_POSITION = 3;
    private static final int CHECKPOINT = 4;
    private static final int ACCOUNTS = 5;
    private static final int TRANSFERS = 6;
    private static final int HOLDS = 7;
    private static final int DECLINED = 8;
    private static final int CHECKED_SEQUENCE = 10;
    private static final int CHECKED_TIMESTAMP = 11;
    private static final int GROUPS = 13;
    private static final int CLOSINGS = 14;
    private static final int VELOCITIES = 15;
    private static final int CHECKPOINT_DIGEST = 16;
    /** In the order of {@link LedgerTable}. */
    private static final int[] USED = {ACCOUNTS, TRANSFERS, HOLDS, GROUPS, CLOSINGS, VELOCITIES};
    private static final VarHandle VERSION;

    static {
        try {
            VERSION = MethodHandles.lookup().findVarHandle(LedgerProgress.class, "version", long.class);
        } catch (final ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final long[] values = new long[VALUES];
    private final AtomicLong lastToSearch = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong paidQuickly = new AtomicLong();
    private final AtomicLong nextExpiryNs = new AtomicLong(Long.MAX_VALUE);
    private volatile LedgerMemory memory;
    /** Changes only when tables grow, so it need not belong to the other values. */
    private volatile TableRows sizes = TableRows.NONE;
    private volatile CodeNames codeNames = CodeNames.NONE;
    private volatile int accountNames;
    private volatile List<Night> nights = List.of();
    private volatile RulesVersion rules = RulesVersion.NEWEST;
    private volatile boolean hasOlderRecords = true;
    private volatile Lineage lineage = Lineage.NONE;
    private volatile TimeSamples timeSamples;
    @SuppressWarnings("unused") // through VERSION
    private long version;

    /**
     * Values that were published together.
     *
     * @param sequence         last applied command; 0 = none
     * @param digest           digest of the whole state after that command
     * @param bookDate         epoch day; 0 = before the first day-cut
     * @param logPosition      position after that command in the cluster's log; 0 = a standalone node
     * @param checkpoint       sequence of the last checkpoint, at which digests are compared; 0 = none
     * @param used             rows of the tables in use
     * @param sizes            sizes of the tables
     * @param declined         commands with any other result than ok and exists, including replayed ones
     * @param timestamp        timestamp of the last applied command, nanoseconds since 1970
     * @param checkedSequence  last command before the newest check that debits equal credits; 0 = none yet
     * @param checkedTimestamp time of that check, nanoseconds since 1970
     * @param checkpointDigest digest at the last checkpoint; 0 = none
     * @param rules            version of the rules that the ledger follows
     */
    public record Reading(
        long sequence, long digest, int bookDate, long logPosition, long checkpoint, TableRows used, TableRows sizes, long declined,
        long timestamp, long checkedSequence, long checkedTimestamp, long checkpointDigest, RulesVersion rules) {

        /**
         * Creates a reading with only these counts. All other values are 0.
         *
         * @param sequence  last applied command
         * @param accounts  number of open accounts
         * @param transfers number of remembered transfers
         * @return the reading
         */
        public static Reading of(final long sequence, final int accounts, final int transfers) {
            final TableRows used = TableRows.of(table -> table == LedgerTable.ACCOUNTS ? accounts
                : table == LedgerTable.TRANSFERS ? transfers : 0);
            return new Reading(sequence, 0, 0, 0, 0, used, TableRows.NONE, 0, 0, 0, 0, 0, RulesVersion.NEWEST);
        }

        /** Open accounts. */
        public int accounts() {
            return used.of(LedgerTable.ACCOUNTS);
        }

        /** Transfers and declined ids remembered. */
        public int transfers() {
            return used.of(LedgerTable.TRANSFERS);
        }

        /** Live holds. */
        public int holds() {
            return used.of(LedgerTable.HOLDS);
        }
    }

    /**
     * Publishes the progress of a ledger. The ledger's thread only.
     *
     * @param ledger      ledger after a journal entry
     * @param logPosition position in the cluster's log; 0 = a standalone node
     */
    @SuppressWarnings("ReferenceEquality") // every change makes a new lineage, or a new list of nights
    @Internal
    public void publish(final Ledger ledger, final long logPosition) {
        if (lineage != ledger.lineage() || timeSamples != ledger.timeSamples()) {
            timeSamples = ledger.timeSamples();
            lineage = ledger.lineage();
        }
        if (hasOlderRecords != ledger.hasOlderRecords()) {
            hasOlderRecords = ledger.hasOlderRecords();
        }
        if (rules != ledger.rules()) { // first, so that no reader sees a later sequence with earlier rules
            rules = ledger.rules();
        }
        paidQuickly.lazySet(ledger.paidQuickly());
        nextExpiryNs.lazySet(HoldWalk.nextExpiryNs(ledger));
        final long before = (long) VERSION.getOpaque(this);
        VERSION.setOpaque(this, before + 1);
        VarHandle.storeStoreFence();
        values[SEQUENCE] = ledger.sequence();
        values[DIGEST] = ledger.digest();
        values[BOOK_DATE] = ledger.bookDate();
        values[LOG_POSITION] = logPosition;
        values[CHECKPOINT] = ledger.checkpoints().lastSequence();
        values[CHECKPOINT_DIGEST] = ledger.checkpoints().lastDigest();
        values[ACCOUNTS] = ledger.accounts();
        values[TRANSFERS] = ledger.transfers();
        values[HOLDS] = ledger.holds();
        values[DECLINED] = ledger.declined();
        values[TIMESTAMP] = ledger.timestamp();
        values[CHECKED_SEQUENCE] = ledger.checkpoints().balanceCheck().sequence();
        values[CHECKED_TIMESTAMP] = ledger.checkpoints().balanceCheck().timestamp();
        values[PAST_NS] = ledger.pastNs();
        values[GROUPS] = ledger.groups();
        values[CLOSINGS] = ledger.closings();
        values[VELOCITIES] = ledger.velocities();
        VERSION.setRelease(this, before + 2);
        lastToSearch.lazySet(ledger.lastToSearch());
        commands.lazySet(ledger.sequence() - ledger.attached());
        if (codeNames != LedgerNames.ofCodes(ledger) || accountNames != LedgerNames.accountTexts(ledger)) {
            codeNames = LedgerNames.ofCodes(ledger);
            accountNames = LedgerNames.accountTexts(ledger);
        }
        if (nights != LedgerNames.nights(ledger)) {
            nights = LedgerNames.nights(ledger);
        }
        if (!sizes.equals(ledger.sizes())) {
            memory = ledger.memory();
            sizes = ledger.sizes();
        }
    }

    /** Publishes the progress at the same position. The ledger's thread only. */
    @Internal
    public void publishAgain(final Ledger ledger) {
        publish(ledger, values[LOG_POSITION]);
    }

    /** Keeps the last progress without a reference to the ledger's tables. Call it when the ledger's thread has ended. */
    @Internal
    public void detach(final Ledger ledger) {
        timeSamples = ledger.timeSamples().detached();
    }

    /**
     * Copies values that were published together. Any thread; allocates nothing.
     *
     * @param target receives {@link #VALUES} values
     */
    public void copyTo(final long[] target) {
        while (true) {
            final long before = (long) VERSION.getAcquire(this);
            System.arraycopy(values, 0, target, 0, VALUES);
            VarHandle.loadLoadFence();
            if ((before & 1) == 0 && before == (long) VERSION.getOpaque(this)) {
                return;
            }
            Thread.onSpinWait();
        }
    }

    /** Time up to which an id may need the history, as it was a moment ago; see {@link Ledger#pastNs}. Any thread. */
    public long pastNs() {
        VarHandle.acquireFence();
        return values[PAST_NS];
    }

    /** {@link Ledger#lastToSearch}, as it was a moment ago. Any thread. */
    @Internal
    public long lastToSearch() {
        return lastToSearch.get();
    }

    /** {@link HoldWalk#nextExpiryNs}; never older than the published sequence. Any thread. */
    @Internal
    public long nextExpiryNs() {
        return nextExpiryNs.get();
    }

    /** Last sequence less {@link Ledger#attached}, as it was a moment ago: it rises by one for each command. Any thread. */
    @Internal
    public long commands() {
        return commands.get();
    }

    /** {@link Ledger#paidQuickly}, as it was a moment ago. Any thread. */
    @Internal
    public long paidQuickly() {
        return paidQuickly.get();
    }

    /** Version of the rules, as it was a moment ago. Any thread; allocates nothing. */
    @Internal
    public RulesVersion rules() {
        return rules;
    }

    /** Returns false if the ledger has no records from before version 4 of the rules, and never will. Any thread. */
    @Internal
    public boolean hasOlderRecords() {
        return hasOlderRecords;
    }

    /** Lineage of the ledger; never older than the published sequence. Any thread. */
    @Internal
    public Lineage lineage() {
        return lineage;
    }

    /** Samples of the ledger; null before the first publication. Any thread. */
    @Internal
    public TimeSamples timeSamples() {
        return timeSamples;
    }

    /** Names of ledgers and codes, as they were a moment ago. Any thread. */
    @Internal
    public CodeNames codeNames() {
        return codeNames;
    }

    /** Notes about the newest nights, oldest first. Any thread. */
    @Internal
    public List<Night> nights() {
        return nights;
    }

    /** Number of names and owners of accounts. Any thread. */
    @Internal
    public int accountNames() {
        return accountNames;
    }

    /** Memory of the ledger's tables. Any thread. */
    @Internal
    public LedgerMemory memory() {
        return memory;
    }

    /** Reads values that were published together; all 0 before the first publication. Any thread; allocates. */
    public Reading read() {
        final long[] copy = new long[VALUES];
        copyTo(copy);
        return new Reading(copy[SEQUENCE], copy[DIGEST], (int) copy[BOOK_DATE], copy[LOG_POSITION], copy[CHECKPOINT],
            TableRows.of(table -> (int) copy[USED[table.ordinal()]]), sizes, copy[DECLINED], copy[TIMESTAMP], copy[CHECKED_SEQUENCE],
            copy[CHECKED_TIMESTAMP], copy[CHECKPOINT_DIGEST], rules);
    }
}
