package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.plan.Codes;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.ledger.books.PostingRole;
import io.suanpan.engine.past.PostingRow;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * Decides whose money a posting passes on. A debit <em>draws on</em> all that its own command has brought to the account, and on the
 * earlier commands of its chain, back to those that cover what it has taken from the chain. So a commission belongs to the channel of its
 * sale. Confirmations follow this rule backwards, to a credit's source, and the end-of-day run forwards, to a sale's receivers.
 *
 * <p>Rows from before an account's flag do not say what a debit has taken from its chain. All of it counts then, as far as the rows before
 * it are linked and of its batch.
 *
 * <p>An instance takes the postings of a bulk read in their order, and remembers the newest. One thread.
 */
public final class Origins {
    /** The postings so far do not show one source. */
    static final long UNKNOWN = 0;

    /** More than the legs of a command. */
    private static final int KEPT = 256;
    private static final int FIRST_ROWS = 8;
    /** A chain is in one batch, for which the ledger reads the clock once. */
    private static final long CHAIN_NS = (long) CommandBatch.MAX_COMMANDS * Payment.MAX_LEGS;

    private final Kept[] kept = new Kept[KEPT];
    private final Reach reach = new Reach();
    private long count;

    /** Posting or confirmation of a bulk read. Reused. */
    private static final class Kept {
        long sequence;
        long debit;
        long credit;
        long debitChange;
        long creditChange;
        long source;
        boolean isPosting;
        boolean isLinked;
    }

    /** The rule, for the rows of an account from a debit backwards. Rows do not show where a chain begins, but their amounts do. */
    private static final class Reach {
        private long sequence;
        private long uncovered;

        Reach from(final long debitSequence, final long change) {
            sequence = debitSequence;
            uncovered = -change;
            return this;
        }

        boolean has(final long earlier) {
            return earlier == sequence || uncovered > 0;
        }

        /** An {@code unconfirm} raises the unconfirmed balance too, and brings nothing. */
        void pass(final long earlier, final long change, final boolean isPosting) {
            sequence = earlier;
            uncovered -= isPosting ? change : Math.min(0, change);
        }
    }

    Origins() {
        for (int i = 0; i < KEPT; i++) {
            kept[i] = new Kept();
        }
    }

    /** Takes the next row of a bulk read, and returns the source of its credit. */
    long next(final PostingRow row) {
        final boolean isPosting = row.posted() > 0;
        if (!isPosting && !row.isConfirmation()) {
            return row.debitAccountId();
        }
        final long source = isPosting ? sourceOf(row) : row.debitAccountId();
        final Kept last = kept[Math.floorMod(count - 1, KEPT)];
        final Kept newest = kept[(int) (count++ % KEPT)];
        newest.sequence = row.sequence();
        newest.debit = row.debitAccountId();
        newest.credit = row.creditAccountId();
        newest.debitChange = row.unconfirmedChange(newest.debit);
        newest.creditChange = row.unconfirmedChange(newest.credit);
        newest.source = source;
        newest.isPosting = isPosting;
        newest.isLinked = row.isLinked() || (last.isLinked && last.sequence == newest.sequence);
        return source;
    }

    /**
     * Reads the sources of some credits from the statements of their debit accounts. A credit that draws on several payers belongs to the
     * one that needs evidence. If several do, or the rows are gone, it waits for an operator.
     */
    static List<Long> read(final Books books, final SourceKinds kinds, final List<StatementRow> credits) {
        final Map<UUID, Set<Long>> payers = payers(books, kinds, credits);
        kinds.load(payers.values().stream().filter(some -> some.size() > 1).flatMap(Set::stream));
        return credits.stream().map(credit -> payers.get(credit.id())).map(some -> {
            final List<Long> billed = some.stream().filter(payer -> some.size() == 1 || kinds.of(payer) != kinds.unbilled).toList();
            return billed.size() > 1 ? kinds.forgotten : billed.stream().findAny().orElse(kinds.unbilled);
        }).toList();
    }

    /** Reads what has become of some credits: they, all postings that draw on them, and the other credits on which those draw. */
    public static List<Transfer> follow(final Books books, final List<? extends Transfer> credits) {
        final Map<UUID, Transfer> all = new LinkedHashMap<>();
        final Set<UUID> followed = new HashSet<>();
        final Deque<Transfer> open = new ArrayDeque<>(credits);
        credits.forEach(credit -> all.put(credit.id(), credit));
        while (!open.isEmpty()) {
            final Transfer credit = open.remove();
            final List<StatementRow> rows = followed.add(credit.id()) ? around(books, credit) : List.of();
            for (int i = 0; i < rows.size(); i++) {
                final StatementRow row = rows.get(i);
                final List<StatementRow> drawn = row.debitAccountId() == credit.creditAccountId() && movesMoney(row)
                    ? drawn(rows.subList(0, i + 1).reversed(), true, _ -> true) : List.of();
                if (drawn.stream().anyMatch(each -> each.id().equals(credit.id()))) {
                    drawn.forEach(each -> all.putIfAbsent(each.id(), each));
                    all.putIfAbsent(row.id(), row);
                    open.add(row);
                }
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns true if a credit is known to come from the payer itself. */
    static boolean isSale(final StatementRow credit) {
        return credit.step() != null && Codes.role(credit) == PostingRole.SALE;
    }

    /** The fast path knows only the money of one payer. */
    private long sourceOf(final PostingRow row) {
        final long account = row.debitAccountId();
        reach.from(row.sequence(), row.unconfirmedChange(account));
        long source = UNKNOWN;
        for (long i = count - 1; i >= Math.max(0, count - KEPT); i--) {
            final Kept earlier = kept[(int) (i % KEPT)];
            final boolean isReached = reach.has(earlier.sequence);
            if (!isReached && (!earlier.isLinked || row.unconfirmedChange(account) != 0)) {
                return source == UNKNOWN ? account : source;
            }
            if (earlier.credit == account && earlier.isPosting) {
                if (!isReached || earlier.source == UNKNOWN || (source != UNKNOWN && source != earlier.source)) {
                    return UNKNOWN;
                }
                source = earlier.source;
            }
            if (isReached && (earlier.credit == account || earlier.debit == account)) {
                reach.pass(earlier.sequence, earlier.credit == account ? earlier.creditChange : earlier.debitChange, earlier.isPosting);
            }
        }
        return UNKNOWN;
    }

    /** Accounts whose money each of some credits can be, by its id. */
    private static Map<UUID, Set<Long>> payers(final Books books, final SourceKinds kinds, final List<StatementRow> credits) {
        final Map<UUID, Set<Long>> payers = new HashMap<>();
        final Map<UUID, List<StatementRow>> passing = new HashMap<>();
        final Map<UUID, StatementRow> earlier = new HashMap<>();
        credits.forEach(credit -> payers.put(credit.id(), Set.of(credit.debitAccountId())));
        for (final List<StatementRow> some : credits.stream().filter(credit -> !isSale(credit) && !kinds.isChannel(credit.debitAccountId()))
            .gather(Gatherers.windowFixed(MerchantRows.CHUNK)).toList()) {
            final List<Statement.Page> pages = books.pages(some.stream().map(credit -> upTo(credit, FIRST_ROWS)).toList());
            final List<Account> accounts = books.accounts(some.stream().map(StatementRow::debitAccountId).toList());
            for (int i = 0; i < some.size(); i++) {
                // Any other account may give its money away, and can have thousands of linked debits in a batch.
                final List<StatementRow> drawn = drawn(books, some.get(i), pages.get(i), accounts.get(i).has(Flag.NEEDS_CONFIRMATION));
                if (drawn == null) {
                    payers.put(some.get(i).id(), Set.of(kinds.forgotten));
                } else if (!drawn.isEmpty()) {
                    passing.put(some.get(i).id(), drawn);
                    drawn.forEach(row -> earlier.put(row.id(), row));
                }
            }
        }
        final Map<UUID, Set<Long>> before = earlier.isEmpty() ? Map.of() : payers(books, kinds, List.copyOf(earlier.values()));
        passing.forEach((id, drawn) -> payers.put(id, drawn.stream().flatMap(row -> before.get(row.id()).stream())
            .collect(Collectors.toSet())));
        return payers;
    }

    /** Credits on which a posting draws, given the first page of its debit account's rows; null = the node does not show them all. */
    private static List<StatementRow> drawn(final Books books, final StatementRow posting, final Statement.Page page,
        final boolean followsLinks) {
        if (page.rows().isEmpty() || page.hasLostRows()) {
            return null;
        }
        final List<StatementRow> drawn = drawn(page.rows(), followsLinks,
            rest -> page.next() == null && (rest.uncovered <= 0 || page.rows().getFirst().unconfirmedChange() == 0));
        return drawn != null || page.rows().size() != FIRST_ROWS || page.next() == null ? drawn
            : drawn(books, posting, books.read(upTo(posting, Books.ROWS)), followsLinks);
    }

    /** The same for rows that begin with the debit, and go backwards. Null = they end too early, unless a condition accepts that. */
    private static List<StatementRow> drawn(final List<StatementRow> rows, final boolean followsLinks, final Predicate<Reach> mayEnd) {
        final StatementRow debit = rows.getFirst();
        final boolean isByLinks = followsLinks && hasNoUnconfirmed(debit);
        final Reach reach = new Reach().from(debit.sequence(), isByLinks ? -debit.amount() : debit.unconfirmedChange());
        final List<StatementRow> drawn = new ArrayList<>();
        for (final StatementRow row : rows.subList(1, rows.size())) {
            if (!reach.has(row.sequence()) || (isByLinks && row.sequence() != debit.sequence() && !isLinkedBefore(row, rows))) {
                return drawn;
            }
            final boolean isCredit = row.creditAccountId() == debit.debitAccountId();
            if (isCredit && movesMoney(row)) {
                drawn.add(row);
            }
            if (movesMoney(row) || row.isConfirmation()) {
                reach.pass(row.sequence(), !isByLinks ? row.unconfirmedChange() : isCredit ? row.amount() : -row.amount(),
                    !row.isConfirmation());
            }
        }
        return mayEnd.test(reach) ? drawn : null;
    }

    /** Returns true if a row can be from before the flag, and in the chain of the first of some rows. */
    private static boolean isLinkedBefore(final StatementRow row, final List<StatementRow> rows) {
        return hasNoUnconfirmed(row) && rows.getFirst().timestampNs() - row.timestampNs() <= CHAIN_NS
            && (row.isLinked() || rows.stream().anyMatch(leg -> leg.sequence() == row.sequence() && leg.isLinked()));
    }

    private static boolean hasNoUnconfirmed(final StatementRow row) {
        return row.unconfirmed() == 0 && row.unconfirmedChange() == 0;
    }

    /** Rows of a credit's account that can be of its chain, oldest first. */
    private static List<StatementRow> around(final Books books, final Transfer credit) {
        final List<StatementRow> rows = new ArrayList<>();
        books.forEach(Statement.of(credit.creditAccountId()).fromNs(Math.max(0, credit.timestampNs() - CHAIN_NS))
            .toNs(credit.timestampNs() + CHAIN_NS), rows::add);
        return rows;
    }

    private static boolean movesMoney(final StatementRow row) {
        return PastBalances.isPosting(row) && row.amount() > 0;
    }

    private static Statement upTo(final StatementRow credit, final int rows) {
        return Statement.of(credit.debitAccountId()).newestFirst().toNs(credit.timestampNs()).limit(rows);
    }
}
