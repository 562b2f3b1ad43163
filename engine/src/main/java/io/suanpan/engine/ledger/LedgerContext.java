package io.suanpan.engine.ledger;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.ledger.books.IdTime;
import io.suanpan.engine.log.FormatOneParameters;
import io.suanpan.engine.settings.Context;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Capacity of the ledger, and its rules for remembering ids. These settings are part of the state machine's definition:
 * the same commands may have other results under other settings. Therefore they are journaled with the commands
 * ({@link #parameters()}). Tables grow only by a journaled command.
 *
 * <p>Conclude the context once, before you create the ledger; the ledger copies what it needs.
 */
public final class LedgerContext extends Context<LedgerContext> {
    /** Largest capacity of any table. */
    public static final int MAX_RECORDS = LedgerTable.MOST_ROWS;

    /** Most pairs of ledger and code, because a trial balance is one page. */
    public static final int MAX_GROUPS = RowMemory.MAX_PAGE;

    /** Name of {@link #keepForS} among the parameters. It is missing there if there is no limit. */
    public static final String KEEP_FOR = "keep_for_s";

    private int accounts = 1_000_000;
    private int transfers = 4_000_000;
    private int holds = 1_000_000;
    private int groups = 1_024;
    private int closings;
    private int velocities = 100_000;
    private int pageRows = 1 << 15;
    private long retentionS;
    private long keepForS;
    private IdTime idTime = IdTime.NONE;
    private long toleratedDivergence;
    private boolean remembersAll;
    private boolean stopsWhenFull;
    private boolean beginsInFormatOne;
    private int leastWithHistory = BookSizes.LEAST_WITH_HISTORY;

    /**
     * Sets the capacity for accounts.
     *
     * @param value most accounts that can be opened
     */
    public LedgerContext accounts(final int value) {
        accounts = checked("accounts", value);
        return this;
    }

    public int accounts() {
        return accounts;
    }

    /**
     * Sets how many records the ledger remembers.
     *
     * @param value number of the newest transfers, captures, releases, holds and declined ids
     */
    public LedgerContext transfers(final int value) {
        transfers = checked("transfers", value);
        return this;
    }

    public int transfers() {
        return transfers;
    }

    /**
     * Sets the capacity for live holds. The ledger never forgets a live hold.
     *
     * @param value most holds that can be live at the same time
     */
    public LedgerContext holds(final int value) {
        holds = checked("holds", value);
        return this;
    }

    public int holds() {
        return holds;
    }

    /**
     * Sets the capacity for pairs of ledger and code.
     *
     * @param value most pairs that accounts can have, up to {@link #MAX_GROUPS}
     */
    public LedgerContext groups(final int value) {
        if (value < 1 || value > MAX_GROUPS) {
            throw new IllegalArgumentException("groups: must be 1 to " + MAX_GROUPS + ", is " + value);
        }
        groups = value;
        return this;
    }

    public int groups() {
        return groups;
    }

    /**
     * Sets how many closing balances the ledger remembers. It creates one for each account and each book date in which
     * the account was touched.
     *
     * @param value number of the newest closing balances. A smaller value than the number of accounts, such as 0, means
     *              the number of accounts, so that the last closed book date is always complete
     */
    public LedgerContext closings(final int value) {
        closings = value == 0 ? 0 : checked("closings", value);
        return this;
    }

    public int closings() {
        return Math.max(accounts, closings);
    }

    /**
     * Sets the capacity for velocity limits.
     *
     * @param value most accounts that can have them
     */
    public LedgerContext velocities(final int value) {
        velocities = checked("velocities", value);
        return this;
    }

    public int velocities() {
        return velocities;
    }

    /**
     * Sets the memory for rows of pages that readers have not taken yet. Affects only the results of reads.
     *
     * @param value number of rows, a power of two of at least 8,192
     */
    public LedgerContext pageRows(final int value) {
        if (Integer.bitCount(value) != 1 || value < RowMemory.MAX_PAGE) {
            throw new IllegalArgumentException("page_rows: must be a power of two of at least 8192, is " + value);
        }
        pageRows = value;
        return this;
    }

    public int pageRows() {
        return pageRows;
    }

    /**
     * Sets the maximum age of remembered records.
     *
     * @param value seconds; 0 = only {@link #transfers()} limits them
     */
    public LedgerContext retentionS(final long value) {
        retentionS = seconds("retention_s", value);
        return this;
    }

    public long retentionS() {
        return retentionS;
    }

    /**
     * Sets which information the ledger reads from a transfer id.
     *
     * @param value the rule
     */
    public LedgerContext idTime(final IdTime value) {
        idTime = value;
        return this;
    }

    public IdTime idTime() {
        return idTime;
    }

    /**
     * Lets this ledger continue after a known difference. An operator must have examined the difference and found that
     * this ledger is right. The setting affects no results, so it is not one of the ledger's parameters.
     *
     * @param value sequence from {@link DivergenceException#sequence()}; 0 = none
     */
    public LedgerContext toleratedDivergence(final long value) {
        toleratedDivergence = notNegative("tolerated_divergence", value);
        return this;
    }

    public long toleratedDivergence() {
        return toleratedDivergence;
    }

    /**
     * Settings that affect results, by configuration name. The journal stores them with the commands.
     *
     * @return sorted by name
     */
    public SortedMap<String, String> parameters() {
        final SortedMap<String, String> parameters = new TreeMap<>();
        parameters.put("accounts", Integer.toString(accounts));
        parameters.put("transfers", Integer.toString(transfers));
        parameters.put("holds", Integer.toString(holds));
        parameters.put("groups", Integer.toString(groups));
        parameters.put("closings", Integer.toString(closings()));
        parameters.put("velocities", Integer.toString(velocities));
        parameters.put("retention_s", Long.toString(retentionS));
        parameters.put("id_time", idTime.name().toLowerCase(Locale.ROOT));
        parameters.put("remembers_all", Boolean.toString(remembersAll));
        if (keepForS > 0) {
            parameters.put(KEEP_FOR, Long.toString(keepForS));
        }
        return parameters;
    }

    /**
     * Creates the context that {@link #parameters()} described. Parameters that are not named keep their defaults.
     *
     * @param parameters values by name, as a journal stores them
     * @return a fresh context
     */
    public static LedgerContext of(final Map<String, String> parameters) {
        final Map<String, String> all = new LedgerContext().parameters();
        all.putAll(FormatOneParameters.migrated(parameters));
        final LedgerContext context = new LedgerContext();
        context.beginsInFormatOne = FormatOneParameters.are(parameters);
        context.remembersAll = Boolean.parseBoolean(all.get("remembers_all"));
        return context
            .accounts(Integer.parseInt(all.get("accounts")))
            .transfers(Integer.parseInt(all.get("transfers")))
            .holds(Integer.parseInt(all.get("holds")))
            .groups(Integer.parseInt(all.get("groups")))
            .closings(Integer.parseInt(all.get("closings")))
            .velocities(Integer.parseInt(all.get("velocities")))
            .retentionS(Long.parseLong(all.get("retention_s")))
            .keepForS(Long.parseLong(all.getOrDefault(KEEP_FOR, "0")))
            .idTime(IdTime.valueOf(all.get("id_time").toUpperCase(Locale.ROOT)));
    }

    /**
     * Sets whether a history has every record that leaves the memory. The ledger then forgets nothing: it answers
     * {@link io.suanpan.engine.command.ResultCode#RECALL_NEEDED} if it needs an older record.
     *
     * @param value true = no id is ever new again; {@link #retentionS} and {@link #idTime} have no effect. false = the ledger
     *              pays a forgotten id again
     */
    public LedgerContext remembersAll(final boolean value) {
        remembersAll = value;
        return this;
    }

    /** Lets a ledger without a history stop when it has no room for all records. For books that no log keeps. */
    public LedgerContext stoppingWhenFull() {
        stopsWhenFull = true;
        return this;
    }

    boolean stopsWhenFull() {
        return stopsWhenFull;
    }

    public boolean remembersAll() {
        return remembersAll;
    }

    /**
     * Sets the age at which the members of a cluster forget a record of their histories. Each of them reads its own history,
     * so all must forget at the same command. A standalone node does not need this.
     *
     * @param value seconds; 0 = no limit
     */
    public LedgerContext keepForS(final long value) {
        keepForS = seconds(KEEP_FOR, value);
        return this;
    }

    public long keepForS() {
        return keepForS;
    }

    /**
     * Number of the newest records that the ledger has in memory. With a history these are at least 262,144.
     *
     * @return records
     */
    public int recordsInMemory() {
        return remembersAll ? Math.max(transfers, leastWithHistory) : transfers;
    }

    /** Lets tests have a history with less memory. All ledgers of a journal must have the same. */
    LedgerContext leastWithHistory(final int value) {
        leastWithHistory = value;
        return this;
    }

    /** These settings as they are now; later changes of this context have no effect on the ledger. */
    public BookSizes sizes() {
        return new BookSizes(accounts, recordsInMemory(), holds, groups, closings(), velocities, remembersAll ? keepForS : retentionS,
            idTime, remembersAll);
    }

    /** Sizes under rules that have no history. */
    BookSizes sizesWithoutHistory() {
        return new BookSizes(accounts, transfers, holds, groups, closings(), velocities, retentionS, idTime, false);
    }

    /** Returns true if these settings are those of a journal that began in format 1. */
    boolean beginsInFormatOne() {
        return beginsInFormatOne;
    }

    private static int checked(final String name, final int value) {
        if (value < 1 || value > MAX_RECORDS) {
            throw new IllegalArgumentException(name + ": must be 1 to " + MAX_RECORDS + ", is " + value);
        }
        return value;
    }

    private static long seconds(final String name, final long value) {
        if (value < 0 || value > Integer.MAX_VALUE) {
            throw new IllegalArgumentException(name + ": must be 0 to " + Integer.MAX_VALUE + ", is " + value);
        }
        return value;
    }
}
