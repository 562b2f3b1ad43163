package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Confirms the money of a few hundred accounts together: reads their {@link Gains}, and sends each its {@link Confirmation}. It can be
 * killed, repeated, or run by two processes at once. One worker.
 */
public final class Confirmer {
    /** Only another process that confirms the same account makes a second try necessary. */
    private static final int TRIES = 8;

    private final Books books;
    private final Rules rules;
    private final boolean isDry;
    private final SourceKinds kinds;

    /**
     * Basis of the confirmations of a run.
     *
     * @param claims   those that withhold money, by account
     * @param unbilled codes of the sources without bills; null = no source has bills
     * @param mirror   the bank account of the plan; 0 = there is no plan
     * @param closed   a book date that is closed, and is not before any cutoff
     */
    public record Rules(int ledger, Sources sources, Map<Long, List<Claim>> claims, Set<Integer> unbilled, long mirror,
        LocalDate closed) {
        public static Rules of(final int ledger, final Sources sources, final Set<Integer> unbilled, final long mirror,
            final LocalDate closed) {
            return new Rules(ledger, sources, sources.claims().stream().filter(claim -> claim.amount() > 0 && !claim.cause().isOfSource())
                .collect(Collectors.groupingBy(Claim::account)), unbilled, mirror, closed);
        }

        public static Rules of(final Plan plan, final Sources sources, final LocalDate closed) {
            return of(plan.ledger(), sources, plan.paysWithoutBills() ? null : plan.sourcesWithoutBills(), plan.bankAccount(), closed);
        }
    }

    /**
     * Result for one account.
     *
     * @param change  amount by which it has raised {@code unconfirmed}, or would have
     * @param waiting money that is due, and stays unconfirmed
     * @param problem reason why nothing was confirmed; null = there is none
     */
    public record Result(long change, List<Claim> waiting, String problem) {
        public static final Result NONE = new Result(0, List.of(), null);
    }

    /** Creates a confirmer. A dry one sends no command. */
    public Confirmer(final Books books, final Rules rules, final boolean isDry) {
        this.books = books;
        this.rules = rules;
        this.isDry = isDry;
        kinds = new SourceKinds(books, rules);
    }

    /**
     * Begins to read an account.
     *
     * @param cutoff last book date that is due
     * @param start  the {@code start} of the account's plan; null = it has none, so nothing is carried over
     */
    public Gains begin(final long account, final LocalDate cutoff, final LocalDate start) {
        return new Gains(account, cutoff, start, rules.sources, kinds);
    }

    /** Takes a row of a bulk read, newest first. */
    public void onRecent(final Gains gains, final StatementRow row, final long origin) {
        if (origin != Origins.UNKNOWN || gains.isDone() || !gains.needsOrigin(row)) {
            gains.onRow(row, origin == Origins.UNKNOWN ? row.debitAccountId() : origin);
        } else {
            gains.onRow(row, Origins.read(books, List.of(row)).getFirst());
        }
    }

    /**
     * Ends the rows of a bulk read. Returns the gains to go on with: new ones if those rows cannot be trusted.
     *
     * @param mayBeStale whether the account can have got its flag after the newest of them
     */
    public Gains endRecent(final Gains gains, final MerchantRows recent, final boolean mayBeStale) {
        if (gains.problem != null || (mayBeStale && gains.chainRow == null)) {
            return again(gains);
        }
        gains.endRecent(recent.sinceNs(gains.account), recent.since(gains.account));
        return gains;
    }

    /** Returns true if an account can have anything to confirm, to withhold, or to carry over. */
    public boolean concerns(final Account account) {
        return account.unconfirmed() > 0 || Books.free(account) > 0 || rules.claims.containsKey(account.id());
    }

    /** Reads the older rows of some accounts, and confirms their money. An account without the flag gets it. */
    public List<Result> confirm(final List<Account> accounts, final List<Gains> begun) {
        final List<Gains> all = new ArrayList<>(begun);
        final List<Integer> unflagged = IntStream.range(0, all.size()).filter(i -> !isDry && !accounts.get(i).has(Flag.NEEDS_CONFIRMATION))
            .boxed().toList();
        final Result[] results = new Result[all.size()];
        final Iterator<Outcome> flags = books.send(unflagged.stream().map(i -> Checkpoint.flag(accounts.get(i))).toList()).iterator();
        for (final int i : unflagged) {
            final Outcome outcome = flags.next();
            all.set(i, again(all.get(i))); // it can have had a sale since the bulk read
            if (outcome.status() != Outcome.Status.SUCCEEDED) {
                results[i] = new Result(0, List.of(), "cannot get the flag needs_confirmation: " + outcome.text());
            }
        }
        List<Integer> left = IntStream.range(0, all.size()).filter(i -> results[i] == null).boxed().toList();
        for (int tries = 1; !left.isEmpty(); tries++) {
            left = attempt(accounts, all, left, results, tries);
            left.forEach(i -> all.set(i, again(all.get(i))));
        }
        return List.of(results);
    }

    /** Returns the indexes of the accounts that another process has changed meanwhile. */
    private List<Integer> attempt(final List<Account> accounts, final List<Gains> all, final List<Integer> indexes, final Result[] results,
        final int tries) {
        final List<Gains> own = indexes.stream().map(all::get).toList();
        read(own);
        // An older list could release what a newer one withholds.
        final Rules newest = own.stream()
            .anyMatch(gains -> gains.chainRow != null && Checkpoint.of(gains.chainRow).version() > rules.sources.version())
                ? Rules.of(rules.ledger, Sources.read(books, rules.ledger), rules.unbilled, rules.mirror, rules.closed) : rules;
        final Map<Integer, List<Command>> chains = new LinkedHashMap<>();
        for (final int i : indexes) {
            final Gains gains = all.get(i);
            final Confirmation next = new Confirmation(accounts.get(i), gains, newest.sources,
                newest.claims.getOrDefault(gains.account, List.of()), kinds, rules.closed,
                tries == 1 ? gains.nextNumber() : unusedNumber(gains));
            final String problem = next.commands.size() <= Checkpoint.MOST_ROWS ? gains.problem
                : "has money from too many sources. List the codes of its payers in sources-without-bills";
            results[i] = problem == null ? new Result(next.change, next.waiting, null) : new Result(0, List.of(), problem);
            if (problem == null && !isDry && !next.commands.isEmpty()) {
                chains.put(i, next.commands);
            }
        }
        final List<Integer> failed = new ArrayList<>();
        final Iterator<Outcome> outcomes = books.sendChains(List.copyOf(chains.values())).iterator();
        for (final int i : chains.keySet()) {
            final Outcome outcome = outcomes.next();
            if (outcome.status() != Outcome.Status.SUCCEEDED) {
                results[i] = new Result(0, List.of(), "its confirmation was declined as " + outcome.text());
                failed.add(i);
            }
        }
        return tries == TRIES ? List.of() : failed;
    }

    /** The numbers begin again if the node has forgotten the rows of all chains, and it can remember their ids for longer. */
    private int unusedNumber(final Gains gains) {
        final long knownNs = gains.chainRow == null ? gains.truncatedAtNs : gains.chainRow.timestampNs();
        for (int number = gains.nextNumber();; number++) {
            final Transfer used = books.record(Checkpoint.firstId(gains.account, number));
            if (used.result() == Reason.NOT_FOUND || (used.result() == Reason.OK && used.timestampNs() >= knownNs)) {
                return number;
            }
        }
    }

    private Gains again(final Gains gains) {
        return begin(gains.account, gains.cutoff, gains.start);
    }

    private void read(final List<Gains> all) {
        for (List<Gains> left = undone(all); !left.isEmpty(); left = undone(left)) {
            final int rows = Books.ROWS / left.size();
            final List<Statement.Page> pages = books.pages(left.stream().map(gains -> gains.next(rows)).toList());
            final List<StatementRow> credits = new ArrayList<>();
            for (int i = 0; i < left.size(); i++) {
                pages.get(i).rows().stream().filter(left.get(i)::needsOrigin).forEach(credits::add);
            }
            final IdentityHashMap<StatementRow, Long> origins = new IdentityHashMap<>();
            final Iterator<Long> found = Origins.read(books, credits).iterator();
            credits.forEach(credit -> origins.put(credit, found.next()));
            for (int i = 0; i < left.size(); i++) {
                onPage(left.get(i), pages.get(i), origins);
            }
        }
        kinds.load(all.stream().flatMap(Gains::payers));
        all.forEach(Gains::fold);
    }

    private static void onPage(final Gains gains, final Statement.Page page, final IdentityHashMap<StatementRow, Long> origins) {
        page.rows().forEach(row -> gains.onRow(row, origins.getOrDefault(row, row.debitAccountId())));
        if (!gains.isDone() && page.next() == null && page.hasLostRows()) {
            gains.fail("the node has lost postings of the account, or cannot read them. Rebuild the history");
        } else if (page.next() == null) {
            gains.end(page.truncatedAtNs());
        }
    }

    private static List<Gains> undone(final List<Gains> all) {
        return all.stream().filter(gains -> !gains.isDone()).toList();
    }
}
