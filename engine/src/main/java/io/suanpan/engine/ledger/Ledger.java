package io.suanpan.engine.ledger;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.FoundRecords;
import io.suanpan.engine.ledger.books.PostingListener;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.ledger.books.UnbalancedException;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.recall.FrameIds;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.state.Lineage;
import io.suanpan.engine.state.StateCapture;
import io.suanpan.engine.state.StateException;
import io.suanpan.engine.state.StateScalars;
import io.suanpan.engine.state.StateTables;
import io.suanpan.engine.state.TimeSamples;
import java.util.List;
import java.util.function.IntConsumer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Ledger: applies numbered, stamped commands in order and writes a result for each.
 *
 * <p>Owned by one thread at a time. Allocates nothing after construction, unless tables are enlarged, a fee rule is set, or one chain makes
 * so many changes that the undo memory must grow. Deterministic: results and digest depend only on the commands and on the
 * {@link LedgerContext}. Commands must have passed {@link io.suanpan.engine.check.FrameCheck}. An exception from this
 * class means a defect or a damaged journal; do not use the ledger after it.
 */
public final class Ledger {
    final Books books;
    final LedgerState state;
    final Dispatcher dispatcher;
    HistoryFeed history;
    /** See {@link OrderWatch}; null = nobody watches. */
    IntConsumer watcher;
    private final Lookahead lookahead;
    private final RowMemory rows;
    private final Chains chains;
    private final Checkpoints checkpoints;
    private final boolean remembersAll;
    private final boolean stopsWhenFull;

    long sequence;
    long timestamp;

    /** Allocates all memory, for the capacity in a context. */
    public Ledger(final LedgerContext context) {
        this(context, null);
    }

    /**
     * Allocates all memory, for a replay that reports its postings. Reporting allocates.
     *
     * @param context  capacity of the ledger, and its rules for remembering ids
     * @param postings receives every posting, on the thread that applies; null = none
     */
    public Ledger(final LedgerContext context, final PostingListener postings) {
        remembersAll = context.remembersAll();
        stopsWhenFull = context.stopsWhenFull();
        books = new Books(context.sizes(), context.sizesWithoutHistory(), postings);
        rows = new RowMemory(context.pageRows());
        dispatcher = new Dispatcher(books, rows, context.toleratedDivergence());
        lookahead = dispatcher.lookahead;
        chains = new Chains(books, lookahead, dispatcher, rows);
        checkpoints = dispatcher.checkpoints();
        state = new LedgerState(books, checkpoints, dispatcher.timeline);
        if (context.beginsInFormatOne()) {
            books.rules(RulesVersion.V1);
        }
    }

    /**
     * Applies complete batches, each ended by {@link CommandFrame#END_OF_BATCH}, with continuous sequences. After a
     * checkpoint, checks that debits equal credits.
     *
     * @param commands numbered and stamped
     * @param results  receives one result for each command. It may leave out the references at the end of the entry
     * @throws UnbalancedException if debits and credits differ; do not use the ledger after that
     */
    public void apply(final FrameWindow commands, final FrameWindow results) {
        final UnsafeBuffer buffer = commands.buffer();
        final int count = commands.count();
        books.feed.startEntry(commands);
        dispatcher.startEntry(commands, results);
        dispatcher.timeline.startEntry(commands, timestamp);
        int done = 0;
        int batchEnd = books.retention.remembersAll() ? 0 : count;
        while (done < count) {
            final int end = Math.min(count, done + Lookahead.RUN);
            lookahead.run(commands, done, end);
            while (done < end) {
                if (done == batchEnd) {
                    batchEnd = examine(commands, done);
                    if (dispatcher.recalls().isNeeded()) {
                        refuse(commands, results, done, batchEnd);
                        done = batchEnd;
                        continue;
                    }
                }
                final int offset = commands.offset(done);
                if (watcher != null) {
                    watch(buffer, offset, done);
                }
                if ((CommandFrame.flags(buffer, offset) & (TransferFlags.LINKED | TransferFlags.DRY_RUN)) != 0) {
                    done = chains.apply(commands, results, done);
                } else {
                    lookahead.at(done);
                    dispatcher.applyAlone(buffer, offset, results.buffer(), results.offset(done));
                    done++;
                }
            }
            books.postings.indexIfFinal();
            feedHistory();
        }
        if (history != null) {
            history.endEntry();
        }
        dispatcher.endEntry(commands, results);
        if (stopsWhenFull && books.retention.lastPast(0) > 0) { // before any answer of this entry leaves
            throw new IllegalStateException("the ledger in memory is full, and would pay a forgotten id again after "
                + books.retention.near() + " records. Raise ledger.transfers, or use a node with a data directory");
        }
        final int last = commands.offset(count - 1);
        sequence = CommandFrame.sequence(buffer, last);
        timestamp = CommandFrame.timestamp(buffer, last);
        if (checkpoints.lastSequence() > books.balanceCheck.sequence()) {
            books.balanceCheck.run(sequence, timestamp);
        }
    }

    /** Returns true if {@link #apply} will not wait for the history, given a few payments or lookups. */
    public boolean appliesAtOnce() {
        return history == null || history.hasRoom();
    }

    /**
     * Answers reads outside the order of commands, without changing the state or its digest. Results show the state
     * after the last applied command, with its sequence and timestamp: a hold that is due since then is still live.
     *
     * @param frames  checked reads that are not linked, and then the bounds of their key; they receive that sequence and timestamp
     * @param results receives one result for each read
     * @param target  receives the rows of page reads, instead of {@link #rows()}
     */
    public void read(final FrameWindow frames, final FrameWindow results, final RowMemory target) {
        dispatcher.reads().read(frames, results, target, sequence, timestamp, history == null ? null : history.history);
    }

    /**
     * The same for a batch whose old records were searched before, so that it reads no disk. Like commands, the reads get
     * {@code recall_needed} if that search was not enough. Moves both windows.
     *
     * @param frames  one whole batch: the {@code recall} of the search, if there was one, and then the reads
     * @param results has a place for the {@code recall} too, which stays as it is
     * @param found   what the search has found
     */
    public void read(final FrameWindow frames, final FrameWindow results, final FoundRecords found) {
        final boolean hasHistory = books.retention.remembersAll();
        if (hasHistory) {
            dispatcher.recalls().examine(frames, 0);
        }
        if (CommandFrame.operation(frames.buffer(), frames.offset(0)) == Operation.RECALL.number()) {
            frames.skip(1);
            results.skip(1);
        }
        if (hasHistory && dispatcher.recalls().isNeeded()) {
            refuse(frames, results, 0, results.count());
            return;
        }
        books.oldRows.recalled(found);
        dispatcher.reads().read(frames, results, rows, sequence, timestamp, null);
        books.oldRows.recalled(FoundRecords.NONE);
    }

    /** Lets searches of the history on this thread use the results of another. No result depends on it. Between two entries. */
    public void searchedAhead(final FoundRecords found) {
        books.oldRows.searchedAhead(found);
    }

    /**
     * Passes all records to a history from now on, beginning with those that it does not have. Records that have already
     * left memory are lost for it. Between two entries.
     *
     * @param target history of this ledger
     */
    public void history(final RecordHistory target) {
        history = new HistoryFeed(books, dispatcher.timeline, target, timestamp);
        dispatcher.recalls().history(target);
        dispatcher.references().history(target);
        feedHistory();
    }

    /** Takes the ids that a ring's references lead to from the places beside them, instead of hashing. Between two entries. */
    public void frameIdsOf(final UnsafeBuffer ring, final FrameIds places) {
        dispatcher.recalls().frameIdsOf(ring, places);
    }

    /** Writes no results for references and details from now on, because the caller reads none. Between two entries. */
    public void omitResultsOfExtensions() {
        dispatcher.references().omitResults();
    }

    /** Highest number of a key among the postings in memory; 0 = none has a key. Reads them all. */
    public int highestKey() {
        int highest = 0;
        for (long ordinal = memoryAfter() + 1; ordinal <= books.records.inserted(); ordinal++) {
            final int at = books.records.at(books.records.rowOf(ordinal));
            if (books.records.isPosting(at)) {
                highest = Math.max(highest, RecordKeys.key(books.records, at));
            }
        }
        return highest;
    }

    /** Last record that has left the memory; 0 = none. A history must have all up to it. */
    public long memoryAfter() {
        return books.records.inserted() - books.records.size();
    }

    /** Time of the oldest rows of the history that a member can need from now on; 0 = it can need all. */
    public long historySinceNs() {
        return books.retention.historySinceNs();
    }

    /** Search for old records on the ledger's thread, for members; null = there is no history. Call {@link #history} first. */
    public Recalls recalls() {
        final boolean hasHistory = remembersAll || books.retention.remembersAll(); // it can have begun after the journal
        if (hasHistory && history == null) {
            throw new IllegalStateException("history: is missing; the ledger cannot know old records without it");
        }
        return hasHistory ? dispatcher.recalls() : null;
    }

    /**
     * Writes rows of a statement from records of its history, with the state that the records have now.
     *
     * @param records rows of the history
     * @param upTo    last ordinal that the history had when it was asked for the state of these records
     * @param account ordinal of the statement's account
     * @param rows    receives the rows
     * @return false = the history may have a newer state of a record; ask it again
     */
    public boolean past(final List<long[]> records, final long upTo, final int account, final UnsafeBuffer rows) {
        for (int i = 0; i < records.size(); i++) {
            dispatcher.reads().books().past(records.get(i), account, rows, i * RowMemory.ROW_BYTES);
        }
        return books.records.inserted() - books.records.size() <= upTo;
    }

    /** The live tables that hold all state. There are new ones when tables grow. */
    public StateTables tables() {
        return state.tables();
    }

    /** Throws an {@link UnbalancedException} where debits and credits differ. On the ledger's thread, between two entries. */
    public void requireBalanced() {
        books.balanceCheck.run(sequence, timestamp);
    }

    /**
     * Begins a capture of the {@link #requireBalanced balanced} state. On the ledger's thread, between two entries; one at a time.
     *
     * @param capture new capture of this ledger's {@link #tables()}
     */
    public void begin(final StateCapture capture) {
        requireBalanced();
        state.note(capture.scalars());
        capture.begin(sequence, timestamp, digest(), bookDate());
        if (capture.tables().equals(state.tables().list())) {
            books.capture(capture);
        } else {
            capture.lose(); // they have grown since it was created
        }
    }

    /** Ends the capture. On the ledger's thread, between two entries. */
    public void endCapture() {
        books.capture(null);
    }

    /**
     * Gives the tables of a new ledger the sizes that they have in a captured state, before the state is written into them.
     *
     * @param scalars numbers that the capture has noted
     * @throws StateException if the heap is too small
     */
    public void size(final StateScalars scalars) {
        state.size(scalars);
    }

    /**
     * Lets a new ledger continue from the state in its {@link #tables()}. Calculates the digest again from all tables.
     *
     * @param atSequence  last command that the state holds
     * @param atTimestamp timestamp of that command, nanoseconds since 1970
     * @param stateDigest digest of the state
     * @param scalars     numbers that the capture has noted
     * @throws StateException if no ledger can have had this state, or its digest differs; do not use the ledger then
     */
    public void restore(final long atSequence, final long atTimestamp, final long stateDigest, final StateScalars scalars) {
        state.restore(scalars);
        sequence = atSequence;
        timestamp = atTimestamp;
        if (digest() != stateDigest) {
            throw new StateException("digest: the restored state has " + Long.toHexString(digest())
                + ", the captured state had " + Long.toHexString(stateDigest));
        }
    }

    /** Memory with the rows of page reads, until the answering thread frees them. */
    public RowMemory rows() {
        return rows;
    }

    /** Hash of all state after the last applied command, however the state was reached: see docs/reference/state-digest.md. */
    public long digest() {
        return books.digest(sequence, timestamp);
    }

    /** Sequence of the last applied command; 0 before the first. */
    public long sequence() {
        return sequence;
    }

    /** Timestamp of the last applied command: nanoseconds since 1970; 0 before the first. */
    public long timestamp() {
        return timestamp;
    }

    /** Time up to which an id may need the history; -1 = none. See {@link io.suanpan.engine.ledger.books.Retention#mayBePast}. */
    public long pastNs() {
        return books.retention.pastNs();
    }

    /** See {@link io.suanpan.engine.ledger.books.Retention#lastToSearch}. */
    public long lastToSearch() {
        return books.retention.lastToSearch();
    }

    /** Current book date: epoch day; 0 before the first day-cut. */
    public int bookDate() {
        return books.bookDate();
    }

    /** Version of the rules that the ledger follows now. */
    public RulesVersion rules() {
        return books.rules();
    }

    /**
     * Sets the rules without a command: those with which an empty ledger begins, or others for a replay that tries them. A new
     * ledger has the newest; a replay and a restore set them. Between two entries.
     */
    public void rules(final RulesVersion value) {
        books.rules(value);
    }

    /** See {@link Books#hasOlderRecords()}. */
    public boolean hasOlderRecords() {
        return books.hasOlderRecords();
    }

    /** Identity of the ledger, and its last restore. */
    public Lineage lineage() {
        return dispatcher.timeline.lineage();
    }

    /** Samples of which sequence had which timestamp. Any thread can ask them. */
    public TimeSamples timeSamples() {
        return dispatcher.timeline.samples;
    }

    /** Sizes of the tables. They can grow, see {@link io.suanpan.engine.command.Operation#GROW}. */
    public TableRows sizes() {
        return books.sizes();
    }

    /** Open accounts. */
    public int accounts() {
        return books.accounts.size();
    }

    /** Transfers and declined ids remembered in order of age. */
    public int transfers() {
        return books.records.size();
    }

    /** Live holds. */
    public int holds() {
        return books.holds.slots.size();
    }

    /** Pairs of ledger and code that have accounts. */
    public int groups() {
        return books.groups.size();
    }

    /** Closing balances that are remembered. */
    public int closings() {
        return books.closings.size();
    }

    /** Accounts with velocity limits. */
    public int velocities() {
        return books.velocities.slots.size();
    }

    /** Commands applied by this object that answered neither ok nor exists; reads count as ok. */
    public long declined() {
        return dispatcher.declined();
    }

    /** Orders that this object has paid by the quick path. */
    public long paidQuickly() {
        return dispatcher.orders.paidQuickly();
    }

    /** References and details applied by this object. Each has a sequence, but is only a part of its command. */
    public long attached() {
        return dispatcher.references().frames();
    }

    /** Memory of the tables, in bytes. */
    public LedgerMemory memory() {
        return LedgerMemory.of(books, rows);
    }

    /** The last checkpoint among the commands. Ledger's thread only. */
    public Checkpoints checkpoints() {
        return checkpoints;
    }

    /**
     * Checks whether a batch needs the history. Before that, inserts records again that the batch would otherwise push out.
     * Returns the index after its last command.
     */
    private int examine(final FrameWindow commands, final int first) {
        while (dispatcher.isExpiryDue(commands.buffer(), commands.offset(first))) {
            refresh(1);
            dispatcher.expireOne();
            feedHistory();
        }
        final int end = dispatcher.recalls().examine(commands, first);
        return refresh(dispatcher.recalls().weight()) ? dispatcher.recalls().examine(commands, first) : end;
    }

    private void watch(final UnsafeBuffer buffer, final int next, final int done) {
        watcher.accept(done);
        if (dispatcher.isExpiryDue(buffer, next)) {
            dispatcher.expire(CommandFrame.timestamp(buffer, next));
            watcher.accept(done);
        }
    }

    private boolean refresh(final int commands) {
        boolean isChanged = false;
        while (books.recordBooks.refresh(commands)) {
            feedHistory();
            isChanged = true;
        }
        return isChanged;
    }

    /** Answers a batch that needs the history. Nothing of it is applied. */
    private void refuse(final FrameWindow commands, final FrameWindow results, final int first, final int end) {
        for (int i = first; i < Math.min(end, results.count()); i++) {
            dispatcher.decline(commands.buffer(), commands.offset(i), results.buffer(), results.offset(i), ResultCode.RECALL_NEEDED);
        }
    }

    private void feedHistory() {
        if (history != null) {
            history.run();
        }
    }
}
