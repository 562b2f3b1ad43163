package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.parts.Workers;
import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.NoteAccount;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.backoffice.settle.stored.Stops;
import io.suanpan.client.Account;
import io.suanpan.client.Flag;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Transfer;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.agrona.collections.LongHashSet;

/** Evidence on the money of one currency, as a run or an operator reports it, and the confirmations that need no payday. Main thread. */
public final class Confirmations {
    /** Sources that nobody reconciles, of which a plan lists the largest. */
    private static final int MOST_LISTED = 100;
    private static final String UNSTOPPED = ". Freeze it: it can withdraw money that no bill has confirmed";

    private final Books books;
    private final int ledger;
    private final List<SettlementPlan> plans;
    private final LocalDate today;
    /** Null = not read yet. */
    private Sources sources;

    /** Lists of a node's accounts, which only its HTTP port has. */
    @FunctionalInterface
    public interface Accounts {
        /** Passes on the ids of the currency's accounts that have unconfirmed money, some thousand at a time. */
        void read(Consumer<long[]> ids) throws IOException;
    }

    /**
     * Prepares a run.
     *
     * @param plans the settlement plans of the currency
     * @param today current book date
     */
    public Confirmations(final Books books, final int ledger, final List<SettlementPlan> plans, final LocalDate today) {
        this.books = books;
        this.ledger = ledger;
        this.plans = plans;
        this.today = today;
    }

    /** Takes an operator's word that all money is right which a source has paid up to a book date. */
    public static void confirmSource(final Books books, final long source, final LocalDate until) {
        final Account account = books.accounts(source).getFirst();
        if (account == null) {
            throw new BadInputException("--confirm-source: account " + source + " does not exist");
        }
        if (!books.isClosed(source, until)) {
            throw new BadInputException("--until: book date " + until + " is not closed. Confirm it after the next day_cut");
        }
        Sources.change(books, account.ledger(), until, old -> {
            if (old.channels().anyMatch(range -> range.source() == source && !until.isBefore(range.next())
                && !books.isClosed(source, range.reported().plusDays(1)))) {
                throw new BadInputException("--confirm-source: the end-of-day run reconciles account " + source + ". Give it the bills");
            }
            return old.with(new Sources.Range(source, LocalDate.EPOCH, until.plusDays(1), LocalDate.EPOCH));
        });
    }

    /** Evidence as it is now, with what an earlier release has stored. Writes nothing. */
    public Sources sources() {
        if (sources == null) {
            sources = adopted(Sources.read(books, ledger));
        }
        return sources;
    }

    /** Open claims of a channel. */
    public List<Claim> claims(final long channel) {
        return sources().claims().stream().filter(claim -> isOf(channel, claim)).toList();
    }

    /** First date after the newest one that a channel has ever reconciled; null = it has none. */
    public LocalDate next(final long channel) {
        return sources().channels().filter(range -> range.source() == channel && range.reached().isAfter(LocalDate.EPOCH))
            .map(Sources.Range::reached).max(LocalDate::compareTo).orElse(null);
    }

    /**
     * Notes that a channel has reconciled the dates from {@code first} to the one before {@code next}. Returns the claims that it keeps.
     *
     * @param open     claims that replace the earlier ones of their items
     * @param hasEnded whether any other earlier claim is released
     */
    public List<Claim> report(final long channel, final LocalDate first, final LocalDate next, final List<Claim> open,
        final Predicate<Claim> hasEnded) {
        final Set<UUID> items = open.stream().map(Claim::item).collect(Collectors.toSet());
        change(old -> old.with(new Sources.Range(channel, first, Collections.max(List.of(first, next)), today))
            .with(claim -> isOf(channel, claim) && (items.contains(claim.item()) || hasEnded.test(claim)), open));
        return claims(channel).stream().filter(claim -> !items.contains(claim.item())).toList();
    }

    /** Takes back the dates of a channel from one on. Their money that is still unconfirmed waits until a report has them again. */
    public void retract(final long channel, final LocalDate from) {
        change(old -> old.without(channel, from));
    }

    /** Text that changes when {@link #confirm} has new work. */
    public String version() {
        final String evidence = List.of(sources().ranges(),
            sources().claims().stream().filter(claim -> !claim.cause().isOfSource()).toList(),
            plans.stream().map(SettlementPlan::sourcesWithoutBills).toList()).toString();
        return today + " " + UUID.nameUUIDFromBytes(evidence.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Withholds the claims on all flagged accounts. Confirms the money of those that no list has ever had, which is due at
     * once. While a list hides accounts, none is confirmed, and those with claims are stopped.
     *
     * @return the problem of each account for which that has failed. The others are done
     */
    public Map<Long, String> confirm(final Accounts withUnconfirmed, final DayPostings days) throws IOException {
        final Set<Integer> unbilled = plans.isEmpty() ? SettlementPlan.USUAL_SOURCES_WITHOUT_BILLS
            : plans.stream().flatMap(plan -> plan.sourcesWithoutBills().stream()).collect(Collectors.toSet());
        final Confirmer.Rules rules = Confirmer.Rules.of(ledger, change(old -> old), unbilled, 0, today.minusDays(1));
        final LongHashSet others = new LongHashSet();
        final Map<Long, String> problems = new TreeMap<>();
        withUnconfirmed.read(ids -> LongStream.of(ids).forEach(others::add));
        others.addAll(rules.claims().keySet());
        final List<String> hiding = new ArrayList<>();
        for (final SettlementPlan plan : plans) {
            final LongHashSet claimed = new LongHashSet();
            try {
                MerchantList.forEach(plan, rows -> rows.forEach(row -> {
                    if (row.account() == 0) {
                        hiding.add(row.fault());
                    } else if (others.remove(row.account()) && rules.claims().containsKey(row.account())) {
                        claimed.add(row.account());
                    }
                }));
            } catch (final BadInputException e) {
                hiding.add(e.getMessage());
            }
            visit(Confirmer.Rules.of(plan, sources, rules.closed()), claimed, plan.start(), LocalDate.MIN, days, rules.closed(), problems);
        }
        if (hiding.isEmpty()) {
            final Set<Long> merchants = marked(List.copyOf(others));
            others.removeAll(merchants);
            visit(rules, merchants, null, LocalDate.MIN, days, rules.closed(), problems);
            noteUnreconciled(0, visit(rules, others, null, rules.closed(), days, rules.closed(), problems));
            return problems;
        }
        final String problem = "it can belong to a list that is not valid: " + hiding.getFirst();
        books.send(books.accounts(List.copyOf(others)).stream() // an earlier release has withheld their money without the flag
            .filter(account -> account != null && account.ledger() == ledger && !isFlagged(account)
                && rules.claims().containsKey(account.id()) && plans.stream().anyMatch(plan -> plan.kinds().isMerchant(account.code())))
            .map(Checkpoint::flag).toList());
        books.accounts(List.copyOf(others)).stream().filter(this::isFlagged).map(Account::id)
            .forEach(id -> problems.put(id, rules.claims().containsKey(id) ? stop(rules, id, problem) : problem));
        return problems;
    }

    /** Task of an operator for the problems of some accounts; null = there are none. */
    public static String task(final Map<Long, String> problems) {
        return problems.entrySet().stream().findFirst().map(first -> "accounts whose money cannot be confirmed: " + problems.size()
            + ". The first is " + first.getKey() + ": " + first.getValue()).orElse(null);
    }

    /**
     * Gives the merchants of a plan the flag if they lack it, and makes unconfirmed what they have gained before, unless it is settled.
     *
     * @param since first book date that this is likely to need
     * @return the problem of each merchant for which that has failed. The next call tries it again
     */
    public Map<Long, String> carryOver(final SettlementPlan plan, final MerchantList merchants, final DayPostings days,
        final LocalDate since) throws IOException {
        final Map<Long, String> problems = new TreeMap<>();
        final Confirmer.Rules rules = Confirmer.Rules.of(plan, change(old -> old), today.minusDays(1));
        final LongHashSet flagged = new LongHashSet();
        NoteAccount.open(books, plan);
        merchants.forEach(rows -> {
            // The flag stays for ever, so only a merchant's account gets it. Another fault of its row must not let it withdraw.
            final List<Account> listed = books
                .accounts(rows.stream().filter(row -> row.account() != 0).mapToLong(Merchant::account).toArray())
                .stream().filter(account -> account != null && account.ledger() == ledger && plan.kinds().isMerchant(account.code()))
                .toList();
            final Set<Long> marked = marked(listed.stream().filter(account -> account.unconfirmed() > 0).map(Account::id).toList());
            final List<Account> lacking = listed.stream()
                .filter(account -> !isFlagged(account) || (account.unconfirmed() > 0 && !marked.contains(account.id()))).toList();
            final Iterator<Account> next = lacking.iterator();
            for (final Outcome outcome : books.send(lacking.stream().map(Checkpoint::flag).toList())) {
                final Account account = next.next();
                if (outcome.reason() == Reason.OUT_OF_BOUNDS) { // any other reason concerns one merchant
                    throw Books.declined("the flag needs_confirmation", outcome);
                }
                if (outcome.status() != Outcome.Status.SUCCEEDED && !isFlagged(account) && Books.balance(account) > 0) {
                    problems.put(account.id(), "its flag needs_confirmation was declined as " + outcome.text() + UNSTOPPED);
                }
            }
            final Stream<Account> stopped = Stops.once(books, listed.stream().filter(account -> account.unconfirmed() > 0).toList());
            Stream.of(lacking.stream(), interrupted(listed), stopped).flatMap(some -> some).forEach(account -> flagged.add(account.id()));
        });
        visit(rules, flagged, plan.start(), LocalDate.MIN, days, since, problems);
        return problems;
    }

    /** Replaces the list of the money that a plan has found unreconciled. */
    public void noteUnreconciled(final long reporter, final Collection<Claim> sums) {
        change(old -> old.with(claim -> claim.cause().isOfSource() && claim.account() == reporter,
            sums.stream().sorted(Comparator.comparingLong(sum -> -sum.amount())).limit(MOST_LISTED)
                .map(sum -> Claim.ofDates(reporter, sum.amount(), sum.cause(), sum.source(), sum.since(), sum.changed())).toList()));
    }

    /** Money of these plans, and of accounts in no plan, that needs an operator. */
    public List<Unreconciled> unreconciled() {
        sources = null;
        return sources().claims().stream().filter(claim -> claim.cause().isOfSource())
            .filter(claim -> claim.account() == 0 || plans.stream().anyMatch(plan -> plan.controlAccount() == claim.account()))
            .filter(
                claim -> plans.stream().noneMatch(plan -> plan.controlAccount() == claim.account() && needsNoBills(plan, claim.source())))
            .filter(claim -> Stream.of(claim.since(), claim.changed())
                .anyMatch(date -> !sources.covers(claim.source(), date) && !sources.awaits(claim.source(), date, today.minusDays(1))))
            .map(claim -> new Unreconciled(claim.source(), claim.amount(), claim.since(), claim.changed(), claim.account())).toList();
    }

    /** Adds the money that nobody reconciles to sums by source. */
    public static void addUnreconciled(final List<Claim> waiting, final Map<Long, Claim> sums) {
        waiting.stream().filter(claim -> claim.cause() == Claim.Cause.NOT_RECONCILED)
            .forEach(claim -> sums.merge(claim.source(), claim, Claim::plus));
    }

    /** Accounts that a killed run may have flagged: they have confirmed money, but no chain of confirmations yet. */
    private Stream<Account> interrupted(final List<Account> accounts) {
        final List<Account> some = accounts.stream()
            .filter(account -> account.has(Flag.NEEDS_CONFIRMATION) && Books.balance(account) > account.unconfirmed()).toList();
        final List<Transfer> chains = books.records(some.stream().map(account -> Checkpoint.firstId(account.id(), 0)).toList());
        return IntStream.range(0, some.size()).filter(i -> chains.get(i).result() == Reason.NOT_FOUND).mapToObj(some::get);
    }

    /** Those of some accounts that a list has had, and that have therefore got the command of the flag. */
    private Set<Long> marked(final List<Long> ids) {
        final Iterator<Transfer> marks = books.records(ids.stream().map(Checkpoint::flagId).toList()).iterator();
        return ids.stream().filter(_ -> marks.next().result() != Reason.NOT_FOUND).collect(Collectors.toSet());
    }

    private boolean needsNoBills(final SettlementPlan plan, final long source) {
        final SourceKinds kinds = new SourceKinds(books, Confirmer.Rules.of(plan, sources, today.minusDays(1)));
        kinds.load(Stream.of(source));
        return kinds.of(source) == kinds.unbilled;
    }

    private boolean isFlagged(final Account account) {
        return account != null && account.ledger() == ledger && account.has(Flag.NEEDS_CONFIRMATION);
    }

    /** Returns the problem, with the state of the account's money. */
    private String stop(final Confirmer.Rules rules, final long account, final String problem) {
        final boolean isStopped = Stops.stop(books, account, Claim.sum(rules.claims().getOrDefault(account, List.of())));
        return problem + (isStopped ? ". All its money waits for that" : UNSTOPPED);
    }

    private static boolean isOf(final long channel, final Claim claim) {
        return claim.source() == channel && !claim.cause().isOfSource();
    }

    private Sources change(final UnaryOperator<Sources> change) {
        sources = Sources.change(books, ledger, today, old -> change.apply(adopted(old)));
        return sources;
    }

    private Sources adopted(final Sources old) {
        Sources next = old;
        for (final SettlementPlan plan : plans) {
            if (!next.adopted().contains(plan.controlAccount()) && books.accounts(plan.controlAccount()).getFirst() != null) {
                next = next.adopting(books, plan, new Runs(books, plan.controlAccount()));
            }
        }
        return next;
    }

    /**
     * Confirms those of some accounts that have the flag. Returns the sums that nobody reconciles. If that fails for an account, it
     * {@linkplain Stops stops} the account.
     *
     * @param start  the {@code start} of their plan; null = they have no plan
     * @param cutoff last date that is due. None is for a merchant, whose paydays alone make money available
     */
    private Collection<Claim> visit(final Confirmer.Rules rules, final Set<Long> some, final LocalDate start, final LocalDate cutoff,
        final DayPostings days, final LocalDate since, final Map<Long, String> problems) throws IOException {
        final Map<Long, Claim> unreconciled = new TreeMap<>();
        if (some.isEmpty()) {
            return List.of();
        }
        final long[] ids = some.stream().mapToLong(Long::longValue).sorted().toArray();
        NoteAccount.open(books, ledger);
        try (MerchantRows recent = new MerchantRows(ledger, ids.length, Long.MAX_VALUE, days.directory())) {
            IntStream.range(0, ids.length).forEach(i -> recent.place(ids[i], i / MerchantRows.CHUNK, since));
            recent.load(books, days, LocalDate.MAX, false);
            Workers.run(Math.ceilDiv(ids.length, MerchantRows.CHUNK), chunk -> {
                final Confirmer confirmer = new Confirmer(books, rules);
                final List<Account> accounts = books
                    .accounts(Arrays.stream(ids, chunk * MerchantRows.CHUNK, ids.length).limit(MerchantRows.CHUNK).toArray())
                    .stream().filter(this::isFlagged).toList();
                final List<Gains> all = accounts.stream().map(account -> confirmer.begin(account.id(), cutoff, start, _ -> false)).toList();
                final Map<Long, MerchantRows.Reader> readers = new HashMap<>();
                all.forEach(gains -> readers.put(gains.account, (row, _, origin) -> confirmer.onRecent(gains, row, origin)));
                recent.read(chunk, true, readers);
                return confirmer.confirm(accounts, all.stream().map(gains -> gains.endRecent(recent, false)).toList());
            }, results -> results.forEach((account, result) -> {
                if (result.problem != null) {
                    problems.put(account, stop(rules, account, result.problem));
                }
                addUnreconciled(result.waiting, unreconciled);
            }));
        }
        return unreconciled.values();
    }
}
