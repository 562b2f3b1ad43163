package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Account;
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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Confirms the money of a few hundred accounts together: reads their {@link Gains}, and makes each its {@link Confirmation}. It can be
 * killed, repeated, or run by two processes at once. One worker.
 */
public final class Confirmer {
    /** Only another process that confirms the same account makes a second try necessary. */
    public static final int TRIES = 8;

    private final Books books;
    private final Rules rules;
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

        public static Rules of(final SettlementPlan plan, final Sources sources, final LocalDate closed) {
            return of(plan.ledger(), sources, plan.paysWithoutBills() ? null : plan.sourcesWithoutBills(), plan.bankAccount(), closed);
        }
    }

    public Confirmer(final Books books, final Rules rules) {
        this.books = books;
        this.rules = rules;
        kinds = new SourceKinds(books, rules);
    }

    /**
     * Begins to read an account.
     *
     * @param cutoff last book date that is due
     * @param start  the {@code start} of the account's plan; null = it has none, so nothing is carried over
     * @param isSale whether a reserve is kept of a credit
     */
    public Gains begin(final long account, final LocalDate cutoff, final LocalDate start, final Predicate<StatementRow> isSale) {
        return new Gains(account, cutoff, start, rules.sources, kinds, isSale);
    }

    /** Takes a row of a bulk read, newest first. */
    public void onRecent(final Gains gains, final StatementRow row, final long origin) {
        if (origin != Origins.UNKNOWN || gains.isDone() || !gains.needsOrigin(row)) {
            gains.onRow(row, origin == Origins.UNKNOWN ? row.debitAccountId() : origin);
        } else {
            gains.onRow(row, Origins.read(books, kinds, List.of(row)).getFirst());
        }
    }

    /** Returns true if an account can have anything to confirm, to withhold, or to carry over. */
    public boolean concerns(final Account account) {
        return account.unconfirmed() > 0 || Books.free(account) > 0 || rules.claims.containsKey(account.id());
    }

    /**
     * Reads the older rows of some accounts, and returns their next chains. It sends nothing.
     *
     * @param tries number of this try, from 1. Each needs new gains
     */
    public List<Confirmation> prepare(final List<Account> accounts, final List<Gains> all, final int tries) {
        read(all);
        // An older list could release what a newer one withholds.
        final Rules newest = all.stream()
            .anyMatch(gains -> gains.chainRow != null && Checkpoint.of(gains.chainRow).version() > rules.sources.version())
                ? Rules.of(rules.ledger, Sources.read(books, rules.ledger), rules.unbilled, rules.mirror, rules.closed) : rules;
        return IntStream.range(0, all.size())
            .mapToObj(i -> new Confirmation(accounts.get(i), all.get(i), newest.sources,
                newest.claims.getOrDefault(accounts.get(i).id(), List.of()), kinds, rules.closed,
                tries == 1 ? all.get(i).nextNumber() : unusedNumber(all.get(i))))
            .toList();
    }

    /** Prepares and sends the chains of some accounts that have no payout. Returns them by account. */
    public Map<Long, Confirmation> confirm(final List<Account> accounts, final List<Gains> all) {
        return confirm(accounts, all, 1);
    }

    private Map<Long, Confirmation> confirm(final List<Account> accounts, final List<Gains> all, final int tries) {
        final List<Confirmation> chains = prepare(accounts, all, tries);
        final List<Integer> sent = IntStream.range(0, all.size())
            .filter(i -> chains.get(i).problem == null && !chains.get(i).commands.isEmpty()).boxed().toList();
        final Iterator<Outcome> outcomes = books.sendChains(sent.stream().map(i -> chains.get(i).commands).toList()).iterator();
        final List<Integer> failed = new ArrayList<>();
        for (final int i : sent) {
            final Outcome outcome = outcomes.next();
            if (outcome.status() != Outcome.Status.SUCCEEDED) {
                chains.get(i).problem = "its confirmation was declined as " + outcome.text();
                failed.add(i);
            }
        }
        final Map<Long, Confirmation> results = new LinkedHashMap<>();
        IntStream.range(0, all.size()).forEach(i -> results.put(accounts.get(i).id(), chains.get(i)));
        if (!failed.isEmpty() && tries < TRIES) {
            results.putAll(
                confirm(failed.stream().map(accounts::get).toList(), failed.stream().map(i -> all.get(i).again()).toList(), tries + 1));
        }
        return results;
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

    private void read(final List<Gains> all) {
        for (List<Gains> left = undone(all); !left.isEmpty(); left = undone(left)) {
            final int rows = Books.ROWS / left.size();
            final List<Statement.Page> pages = books.pages(left.stream().map(gains -> gains.next(rows)).toList());
            final List<StatementRow> credits = new ArrayList<>();
            for (int i = 0; i < left.size(); i++) {
                pages.get(i).rows().stream().filter(left.get(i)::needsOrigin).forEach(credits::add);
            }
            final IdentityHashMap<StatementRow, Long> origins = new IdentityHashMap<>();
            final Iterator<Long> found = Origins.read(books, kinds, credits).iterator();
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
