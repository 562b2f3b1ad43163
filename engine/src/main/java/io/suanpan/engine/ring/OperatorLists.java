package io.suanpan.engine.ring;

import static io.suanpan.engine.ledger.TableSearch.AGE;
import static io.suanpan.engine.ledger.TableSearch.RANK;

import io.suanpan.engine.api.Internal;
import io.suanpan.engine.command.Balances;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.HoldStatus;
import io.suanpan.engine.command.Names;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.keys.Bounds;
import io.suanpan.engine.ledger.AccountSearch;
import io.suanpan.engine.ledger.AccountWalk;
import io.suanpan.engine.ledger.AttemptSearch;
import io.suanpan.engine.ledger.DisputeSearch;
import io.suanpan.engine.ledger.HoldSearch;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerNames;
import io.suanpan.engine.ledger.TableSearch;
import io.suanpan.engine.ledger.books.AccountTable;
import io.suanpan.engine.ledger.books.NameBooks;
import io.suanpan.engine.ledger.books.Postings;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.past.PastChain;
import io.suanpan.engine.past.PostingScan;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Lists for operators, oldest first: live holds, and accounts with a balance. The ledger's thread searches its tables in short
 * parts between two entries, so that payments continue. What changes during the search may be in the list or not. Every row was
 * true at the moment when it was read.
 *
 * <p>The caller's thread waits for the ledger's thread, and reads the history.
 */
public final class OperatorLists {
    /** Most rows of a page. */
    public static final int MOST_ROWS = CommandBatch.MAX_COMMANDS;

    private static final int LOOKUPS_A_PART = 64;
    private static final int NAMES_A_PART = 512;
    private static final Comparator<long[]> OLDEST_FIRST = Comparator.<long[]>comparingLong(row -> row[AGE])
        .thenComparingLong(row -> row[RANK]);

    private final Consumer<Consumer<Ledger>> onLedger;
    private final Supplier<RecordHistory> history;
    private Bounds bounds = Bounds.NONE;
    private AccountSearch.Side side = AccountSearch.Side.ANY;
    private long sequence;

    /**
     * Creates the lists of a ledger.
     *
     * @param onLedger runs a task on the ledger's thread between two entries, and returns when it is done
     * @param history  gives the history of the ledger; null = it has none
     */
    @Internal
    public OperatorLists(final Consumer<Consumer<Ledger>> onLedger, final Supplier<RecordHistory> history) {
        this.onLedger = onLedger;
        this.history = history;
    }

    /**
     * Place behind a row of a list.
     *
     * @param age  age of the row; the smaller, the older
     * @param rank order of rows with the same age
     */
    public record Place(long age, long rank) {
        /** Place before the first row. */
        public static final Place START = new Place(0, 0);
    }

    /**
     * Page of live holds.
     *
     * @param holds    results of {@code lookup_transfer}
     * @param next     place at which the next page begins; null = this is the last page
     * @param sequence last command before the end of the search
     */
    public record Holds(ResultBatch holds, Place next, long sequence) {}

    /**
     * Page of accounts.
     *
     * @param accounts oldest last posting first
     * @param next     place at which the next page begins; null = this is the last page
     * @param sequence last command before the end of the search
     */
    public record Accounts(List<MovedAccount> accounts, Place next, long sequence) {}

    /**
     * Account and the time of its last posting.
     *
     * @param ledger    unsigned
     * @param code      number in the chart of accounts
     * @param balances  id, version and balances
     * @param available amount that the account can still debit or credit; {@link ResultFrame#NONE} = it has no guard
     * @param movedAt   nanoseconds since 1970; 0 = unknown, because the posting has left the memory and there is no history
     */
    public record MovedAccount(int ledger, int code, Balances balances, long available, long movedAt) {}

    /** Leaves the holds and accounts outside the bounds of a key out of the next lists. */
    @Internal
    public OperatorLists within(final Bounds value) {
        bounds = value;
        return this;
    }

    /** Says which accounts the next lists have. */
    @Internal
    public OperatorLists side(final AccountSearch.Side value) {
        side = value;
        return this;
    }

    /** Whether an account is inside these bounds. One that does not exist is inside if its id is. */
    @Internal
    public boolean isInside(final long accountId) {
        return bounds.isNone() || read(ledger -> new AccountWalk(ledger).isInside(accountId, bounds));
    }

    /**
     * Lists live holds in the order of their creation.
     *
     * @param accountId account that the holds debit or credit; 0 = any
     * @param after     place at which the page begins
     * @param limit     most rows, from 1 to {@link #MOST_ROWS}
     * @return null = there is no such account
     */
    public Holds holds(final long accountId, final Place after, final int limit) {
        final int account = accountId == 0 ? 0 : ordinal(accountId);
        if (accountId != 0 && account == 0) {
            return null;
        }
        final List<long[]> found = search(new HoldSearch(account, bounds), row -> {}, after, limit);
        return new Holds(lookUp(found.subList(0, Math.min(limit, found.size()))), next(found, limit), sequence);
    }

    /** Finds the newest live holds of an account up to a time, as rows of a {@link HoldSearch#newestFirst() search}. */
    @Internal
    public List<long[]> newestHolds(final long accountId, final long toNs, final int most) {
        return search(new HoldSearch(ordinal(accountId), bounds).newestFirst(), row -> {}, new Place(Long.MAX_VALUE - toNs, -1), most - 1);
    }

    /** Passes on the high half of the id of each live hold. */
    @Internal
    public void holdIds(final LongConsumer receiver) {
        final HoldSearch search = new HoldSearch(0, bounds);
        boolean goesOn = true;
        while (goesOn) {
            goesOn = read(search::run);
            for (int i = 0; i < search.count(); i++) {
                receiver.accept(search.row(i)[HoldSearch.ID_HI]);
            }
        }
    }

    /** Rank of the opening of an account, from 1; 0 = there is none. */
    @Internal
    public int ordinal(final long accountId) {
        return read(ledger -> ordinal(ledger, accountId));
    }

    /** Turns a scan of postings to the present state. */
    @Internal
    public PostingScan postings(final PostingScan scan) {
        return scan.of(onLedger, history.get());
    }

    /** Runs a search through the memory, and on into the history. */
    @Internal
    public void attempts(final AttemptSearch search) {
        final RecordHistory past = history.get();
        boolean goesOn = true;
        while (goesOn) {
            goesOn = read(search::run);
        }
        while (past != null && search.load(past)) {
            run(search::runLoaded);
        }
    }

    /** The same for the postings of disputes. It needs a history. */
    @Internal
    public void disputes(final DisputeSearch search) {
        boolean goesOn = true;
        while (goesOn) {
            goesOn = read(search::run);
        }
        search.finish(history.get());
    }

    /**
     * Lists accounts whose balance is not zero, in the order of their last postings.
     *
     * @param ledger unsigned; 0 = all ledgers
     * @param code   number in the chart of accounts; 0 = any
     * @param after  place at which the page begins
     * @param limit  most rows, from 1 to {@link #MOST_ROWS}
     * @return the page
     */
    public Accounts accounts(final int ledger, final int code, final Place after, final int limit) {
        final List<long[]> found = search(new AccountSearch(ledger, code, bounds, side), row -> {
            if (row[AGE] >>> Integer.SIZE != 0) { // otherwise the ledger knows the age exactly
                date(row);
            }
        }, after, limit);
        final Place next = next(found, limit);
        final List<MovedAccount> accounts = new ArrayList<>();
        for (final long[] row : found.subList(0, Math.min(limit, found.size()))) {
            date(row);
            accounts.add(new MovedAccount((int) row[AccountSearch.TERMS], (int) (row[AccountSearch.TERMS] >>> Integer.SIZE), balances(row),
                row[AccountSearch.AVAILABLE], row[AccountSearch.TIMESTAMP]));
        }
        return new Accounts(accounts, next, sequence);
    }

    /** Finds accounts whose name or owner contains a text, in any letter case. The ledger's thread only copies the texts. */
    @Internal
    public List<Names> named(final String part, final int limit) {
        final String wanted = part.toLowerCase(Locale.ROOT);
        final Set<Names> found = new LinkedHashSet<>();
        for (int next = 0; found.size() < limit; next += NAMES_A_PART) {
            final int first = next;
            final long[] rows = read(ledger -> LedgerNames.rows(ledger, first, NAMES_A_PART));
            final int[] ordinals = NameBooks.accountsWith(rows, text -> text.toLowerCase(Locale.ROOT).contains(wanted));
            if (ordinals.length > 0) {
                found.addAll(read(ledger -> LedgerNames.ofOrdinals(ledger, ordinals, bounds, limit)));
            } else if (rows.length == 0) {
                break;
            }
        }
        return found.stream().limit(limit).toList();
    }

    /**
     * Reads something else on the ledger's thread. The read takes no sequence.
     *
     * @param <T>    type of the result
     * @param reader must change nothing, and must be short, because payments wait for it
     * @return its result
     */
    @Internal
    public <T> T read(final Function<Ledger, T> reader) {
        final AtomicReference<T> result = new AtomicReference<>();
        run(ledger -> result.set(reader.apply(ledger)));
        return result.get();
    }

    /** Finds the oldest rows behind a place: one more than the limit, if there are so many. */
    private List<long[]> search(final TableSearch search, final Consumer<long[]> completion, final Place after, final int limit) {
        final long[] last = {after.age, after.rank};
        final PriorityQueue<long[]> oldest = new PriorityQueue<>(OLDEST_FIRST.reversed());
        final boolean[] goesOn = {true};
        search.limit(after.age, Long.MAX_VALUE);
        while (goesOn[0]) {
            run(ledger -> goesOn[0] = search.run(ledger));
            for (int i = 0; i < search.count(); i++) {
                final long[] row = search.row(i);
                completion.accept(row);
                if (OLDEST_FIRST.compare(row, last) > 0) {
                    oldest.add(row);
                }
                if (oldest.size() > limit + 1) {
                    oldest.remove();
                }
            }
            if (oldest.size() > limit) {
                search.limit(after.age, oldest.element()[AGE]);
            }
        }
        final List<long[]> rows = new ArrayList<>(oldest);
        rows.sort(OLDEST_FIRST);
        return rows;
    }

    private static Place next(final List<long[]> found, final int limit) {
        return found.size() <= limit ? null : new Place(found.get(limit - 1)[AGE], found.get(limit - 1)[RANK]);
    }

    /** Reads the holds that are still open. */
    private ResultBatch lookUp(final List<long[]> holds) {
        final CommandBatch lookups = new CommandBatch(LOOKUPS_A_PART);
        final FrameWindow commands = new FrameWindow(CommandFrame.BYTES);
        final ResultBatch results = new ResultBatch();
        final UnsafeBuffer part = new UnsafeBuffer(new byte[LOOKUPS_A_PART * ResultFrame.BYTES]);
        final UnsafeBuffer open = new UnsafeBuffer(new byte[holds.size() * ResultFrame.BYTES]);
        int count = 0;
        for (int done = 0; done < holds.size(); done += LOOKUPS_A_PART) {
            lookups.clear();
            for (final long[] hold : holds.subList(done, Math.min(holds.size(), done + LOOKUPS_A_PART))) {
                lookups.lookup(Operation.LOOKUP_TRANSFER).idLo(hold[HoldSearch.ID_LO]).idHi(hold[HoldSearch.ID_HI]);
            }
            commands.wrap(lookups.buffer(), lookups.count());
            results.frames().wrap(part, lookups.count());
            run(ledger -> ledger.read(commands, results.frames(), ledger.rows()));
            for (int i = 0; i < results.count(); i++) {
                if (results.resultCode(i) == ResultCode.OK.number() && results.transfer(i).status() == HoldStatus.HELD.number()) {
                    open.putBytes(count++ * ResultFrame.BYTES, part, i * ResultFrame.BYTES, ResultFrame.BYTES);
                }
            }
        }
        results.frames().wrap(open, count);
        return results;
    }

    /** Finds the last posting of an account in the history, if it has left the memory. */
    private void date(final long[] row) {
        final RecordHistory past = row[AccountSearch.TIMESTAMP] == 0 ? history.get() : null;
        if (past == null) {
            return;
        }
        row[AGE] = 0;
        for (int side = Postings.DEBIT; side <= Postings.CREDIT; side++) {
            final PastChain chain = new PastChain(past, (int) row[RANK], side, row[AccountSearch.LAST + side], 0);
            final PastChain.Posting posting = chain.newest(0, Long.MAX_VALUE).get();
            row[AGE] = Math.max(row[AGE], posting == null ? chain.missing() : posting.ordinal());
            if (posting != null) {
                row[AccountSearch.TIMESTAMP] = Math.max(row[AccountSearch.TIMESTAMP], posting.timestamp());
            }
        }
    }

    private static int ordinal(final Ledger ledger, final long accountId) {
        final AccountWalk walk = new AccountWalk(ledger);
        return walk.find(accountId) ? walk.ordinal() : 0;
    }

    private static Balances balances(final long[] row) {
        final int at = AccountSearch.ID;
        return new Balances(row[at], row[at + AccountTable.VERSION], row[at + AccountTable.DEBITS_PENDING],
            row[at + AccountTable.DEBITS_POSTED], row[at + AccountTable.CREDITS_PENDING], row[at + AccountTable.CREDITS_POSTED],
            row[AccountSearch.UNCONFIRMED]);
    }

    private void run(final Consumer<Ledger> read) {
        onLedger.accept(ledger -> {
            read.accept(ledger);
            sequence = ledger.sequence();
        });
    }
}
