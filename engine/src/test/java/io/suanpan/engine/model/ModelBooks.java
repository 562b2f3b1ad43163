package io.suanpan.engine.model;

import io.suanpan.engine.command.LedgerTable;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Accounts of the model, and their closing book dates. Keeps a copy of all accounts for each day-cut. Also keeps the
 * closings of accounts and groups, which decide what the ledger may still know of those days.
 */
final class ModelBooks {
    private final UndoLog undo;
    private final Map<Long, ModelAccount> accounts = new HashMap<>();
    private final Map<List<Integer>, ModelGroup> groups = new HashMap<>();
    private final ModelRing<ModelClosing> closings;
    private final ModelGains gains = new ModelGains();
    /** Changes of the unconfirmed balances by the last posting: of its debit account, and of its credit account. */
    private List<Long> lastGains = List.of();
    private int mostAccounts;
    private int mostGroups;
    /** By the book date that a cut began: all accounts as they were at the cut. */
    private final TreeMap<Integer, Map<Long, ModelAccount>> cuts = new TreeMap<>();

    ModelBooks(final LedgerContext context, final UndoLog undo) {
        this.mostAccounts = context.accounts();
        this.mostGroups = context.groups();
        this.undo = undo;
        this.closings = new ModelRing<>(context.closings(), undo);
    }

    /** There are always at least as many closings as accounts. */
    void enlarge(final TableRows wanted) {
        mostAccounts = Math.max(mostAccounts, wanted.of(LedgerTable.ACCOUNTS));
        mostGroups = Math.max(mostGroups, wanted.of(LedgerTable.GROUPS));
        closings.enlarge(Math.max(mostAccounts, wanted.of(LedgerTable.CLOSINGS)));
    }

    // Accounts

    Collection<ModelAccount> accounts() {
        return accounts.values();
    }

    ModelAccount account(final long id) {
        return accounts.get(id);
    }

    boolean isFull() {
        return accounts.size() == mostAccounts;
    }

    boolean hasRoomForGroup(final int ledger, final int code) {
        return groups.size() < mostGroups || groups.containsKey(List.of(ledger, code));
    }

    void open(final Stamped stamped) {
        final ModelAccount account = ModelAccount.opened(stamped, accounts.size() + 1, bookDate());
        if (group(account) == null) {
            undo.put(groups, List.of(account.ledger(), account.code()), new ModelGroup(bookDate(), undo));
        }
        keep(account);
    }

    private ModelGroup group(final ModelAccount account) {
        return groups.get(List.of(account.ledger(), account.code()));
    }

    /** Changes an account without touching its balances. */
    void keep(final ModelAccount account) {
        undo.put(accounts, account.id(), account);
    }

    /**
     * Applies a posting or an expiry: both sides change by the same amounts. Accounts that were not touched today are
     * closed first.
     */
    void move(final long debitId, final long creditId, final long pending, final long posted) {
        move(debitId, creditId, pending, posted, List.of(gains.count(account(debitId), -posted), gains.count(account(creditId), posted)));
    }

    /** Applies a confirm, as a negative change, or an unconfirm. */
    void changeUnconfirmed(final long sourceId, final long id, final long change) {
        gains.count(account(id), Math.min(0, change));
        move(sourceId, id, 0, 0, List.of(0L, change));
    }

    private void move(final long debitId, final long creditId, final long pending, final long posted, final List<Long> changes) {
        lastGains = changes;
        close(account(debitId));
        keep(account(debitId).debited(pending, posted, changes.getFirst(), bookDate()));
        close(account(creditId));
        keep(account(creditId).credited(pending, posted, changes.getLast(), bookDate()));
    }

    ModelGains gains() {
        return gains;
    }

    List<Long> lastGains() {
        return lastGains;
    }

    private void close(final ModelAccount account) {
        if (account.touchedOn() != bookDate()) {
            closings.insert(new ModelClosing(account, bookDate()));
        }
        group(account).touch(bookDate());
    }

    // Book dates

    /** The current one, 0 before the first cut. */
    int bookDate() {
        return cuts.isEmpty() ? 0 : cuts.lastKey();
    }

    void cut(final int bookDate) {
        undo.put(cuts, bookDate, Map.copyOf(accounts));
    }

    boolean isOver(final int bookDate) {
        return !cuts.isEmpty() && bookDate >= cuts.firstKey() && bookDate < cuts.lastKey();
    }

    Collection<ModelClosing> closings() {
        return closings.values();
    }

    /**
     * Accounts as they were at the close of a book date.
     *
     * @param bookDate a past date; a date that was never current means the last one before it
     */
    Collection<ModelAccount> accountsAt(final int bookDate) {
        return cuts.higherEntry(bookDate).getValue().values();
    }

    /** An account at the close of a book date that is over, or null if it was opened later. */
    ModelAccount accountAt(final long id, final int bookDate) {
        return cuts.higherEntry(bookDate).getValue().get(id);
    }

    /** Whether the ledger may still know how an account stood at the close of a book date that is over. */
    boolean isRemembered(final ModelAccount then, final int bookDate) {
        final int cut = cuts.higherKey(bookDate);
        final List<ModelAccount> known = new ArrayList<>();
        closings.values().stream().filter(closing -> closing.isAcross(then.id(), cut))
            .forEach(closing -> known.add(closing.account()));
        if (account(then.id()).touchedOn() < cut) {
            known.add(account(then.id()));
        }
        if (known.stream().anyMatch(account -> !account.balances().equals(then.balances()))) {
            throw new AssertionError("closings of account " + then.id() + " at " + bookDate + ": " + known + ", was " + then);
        }
        return !known.isEmpty();
    }

    /** Whether the ledger may still know how all ledgers and codes stood at the close of a book date that is over. */
    boolean areGroupsRemembered(final int bookDate) {
        final int cut = cuts.higherKey(bookDate);
        return accountsAt(bookDate).stream().allMatch(account -> group(account).isRemembered(cut));
    }
}
