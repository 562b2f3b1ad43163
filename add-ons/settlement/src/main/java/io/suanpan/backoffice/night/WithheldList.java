package io.suanpan.backoffice.night;

import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.Withholding;
import io.suanpan.backoffice.settle.stored.Withholding.Held;
import io.suanpan.backoffice.settle.stored.Withholding.Part;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Next state of one plan's {@link Withholding}. A run changes only its own channels, and those only for the bills that it has compared.
 * Any other claim is <em>kept</em> until an operator decides it. So a lost directory or another plan can only delay money. For one use.
 */
final class WithheldList {
    /** Open claims that this run has kept, by the account of their channel. */
    final Map<Long, List<Held>> kept = new LinkedHashMap<>();
    /** Channels that hold the plan back, and that no bill of this run will free. */
    final List<Break> unreconciled = new ArrayList<>();
    final Withholding next;

    private final Books books;
    private final Plan plan;
    private final NightDirectory directory;
    private final LocalDate firstUnsettled;
    private final Dates dates;

    /**
     * Dates of a run.
     *
     * @param settled      newest one that all plans have settled
     * @param firstGuarded first one whose money a new channel must confirm
     * @param today        first one that is not closed
     */
    record Dates(LocalDate settled, LocalDate firstGuarded, LocalDate today) {}

    /**
     * Calculates the state.
     *
     * @param inherited   parts of other plans, whose open claims count unless this plan has their items
     * @param own         channels of the run that count for the plan
     * @param openBreaks those whose review has succeeded
     */
    WithheldList(final Books books, final Plan plan, final NightDirectory directory, final Dates dates, final Withholding old,
        final List<Part> inherited, final List<ChannelReconciliation> own, final List<OpenBreaks> openBreaks) {
        this.books = books;
        this.plan = plan;
        this.directory = directory;
        this.dates = dates;
        firstUnsettled = plan.firstUnsettled(dates.settled());
        final Map<Long, List<Held>> claims = claims(old, inherited);
        final SortedMap<Long, Part> parts = new TreeMap<>();
        own.stream().collect(Collectors.groupingBy(reconciliation -> reconciliation.channel().account()))
            .forEach((account, channels) -> parts.put(account,
                own(channels, openBreaks.stream().filter(each -> channels.contains(each.reconciliation())).toList(), old.of(account),
                    claims.getOrDefault(account, List.of()))));
        final List<Part> fresh = List.copyOf(parts.values());
        claims.forEach((account, held) -> {
            final Part known = old.of(account);
            final Part part = known == null ? new Part(account, LocalDate.MAX, LocalDate.MAX, held)
                : new Part(account, known.next(), known.stopped(), held);
            parts.computeIfAbsent(account,
                any -> foreign(account == Withholding.UNNAMED && !own.isEmpty() ? unnamed(part, fresh, openBreaks) : part));
        });
        parts.values()
            .removeIf(part -> part.account() == Withholding.UNNAMED && part.next().equals(LocalDate.MAX) && part.held().isEmpty());
        next = new Withholding(List.copyOf(parts.values()));
    }

    /** Earlier claims by the account of their channel. */
    private static Map<Long, List<Held>> claims(final Withholding old, final List<Part> inherited) {
        final Map<Long, List<Held>> claims = new TreeMap<>();
        old.parts().forEach(part -> claims.put(part.account(), new ArrayList<>(part.held())));
        for (final Part part : inherited) {
            final Set<List<Object>> known = claims.getOrDefault(part.account(), List.of()).stream().map(WithheldList::key)
                .collect(Collectors.toSet());
            part.held().stream().filter(held -> held.claim().isOpen() && !known.contains(key(held)))
                .forEach(held -> claims.computeIfAbsent(part.account(), any -> new ArrayList<>()).add(held));
        }
        return claims;
    }

    /** Channels can share an account. The old part can be null. */
    private Part own(final List<ChannelReconciliation> channels, final List<OpenBreaks> reviews, final Part old, final List<Held> claims) {
        final Channel channel = channels.get(0).channel();
        final LocalDate first = min(channels.stream().map(reconciliation -> reconciliation.channel().firstDate()));
        final Part before = old != null ? new Part(old.account(), old.next(), old.stopped(), claims)
            : new Part(channel.account(), min(Stream.of(first, dates.firstGuarded())), LocalDate.MAX, claims);
        if (reviews.size() < channels.size() || !channels.stream().allMatch(ChannelReconciliation::isChecked)) {
            return new Part(before.account(), before.next(), min(Stream.of(before.stopped(), first)), before.held());
        }
        final List<Held> held = new ArrayList<>();
        reviews.stream().filter(each -> channel.money().ledger() == plan.ledger()).forEach(each -> held.addAll(each.held()));
        held.addAll(keep(before.account(), held,
            before.held().stream().filter(each -> !reviews.stream().allMatch(review -> review.accountsFor(each))).toList()));

        LocalDate skipped = hasPaid(before, min(Stream.of(first, dates.today()))) ? before.next() : LocalDate.MAX;
        LocalDate stopped = before.stopped().isBefore(before.next()) && before.stopped().isAfter(directory.accepted())
            && channels.stream().noneMatch(reconciliation -> reconciliation.hasCompared(before.stopped())) ? before.stopped()
                : LocalDate.MAX;
        final LocalDate doubted = min(Stream.of(skipped, stopped));
        if (doubted.isBefore(first) && !waitsFor(channel.name(), before.account(), doubted,
            "its first-date leaves out dates that are not reconciled, or were stopped. Set it to " + doubted + " or earlier")) {
            skipped = LocalDate.MAX;
            stopped = LocalDate.MAX;
        }
        final LocalDate unsearched = min(reviews.stream().map(OpenBreaks::unsearched));
        // A channel that begins in the future can still pay somebody before that.
        final LocalDate unknown = first.isAfter(dates.today()) ? min(Stream.of(skipped, dates.today())) : skipped;
        return new Part(before.account(),
            min(Stream.concat(Stream.of(unknown), channels.stream().map(ChannelReconciliation::firstLacking))),
            min(Stream.concat(Stream.of(stopped, unsearched), reviews.stream().map(OpenBreaks::stopped))), held);
    }

    /** Returns true if an account may have paid somebody on a date that is not reconciled, and is before another. */
    private boolean hasPaid(final Part part, final LocalDate end) {
        if (!part.next().isBefore(end) || !part.hasUnreconciledMoney(books)) {
            return false;
        }
        final AccountRows rows = new AccountRows(books, part.account());
        final PastBalances opening = rows.before(part.next());
        final PastBalances closing = rows.before(end);
        return opening == null || closing == null || opening.debitsPosted() != closing.debitsPosted();
    }

    private Part foreign(final Part part) {
        final List<Held> held = keep(part.account(), List.of(), part.held());
        final boolean holdsBack = part.stopped().isBefore(LocalDate.MAX) || part.hasUnreconciledMoney(books);
        if (holdsBack && !waitsFor(name(part.account()), part.account(), min(Stream.of(part.next(), part.stopped())),
            "this plan does not reconcile it, and its money is not confirmed from this date on. Run the plan that has this channel")) {
            return new Part(part.account(), LocalDate.MAX, LocalDate.MAX, held);
        }
        return new Part(part.account(), part.next(), part.stopped(), held);
    }

    /** Lets the channels of this run take over what release 0.6 has written. */
    private Part unnamed(final Part part, final List<Part> fresh, final List<OpenBreaks> reviews) {
        final Set<List<Object>> judged = fresh.stream().flatMap(each -> each.held().stream())
            .map(held -> List.<Object>of(held.claim().account(), held.claim().posting())).collect(Collectors.toSet());
        final List<Held> rest = new ArrayList<>();
        for (final Held held : part.held()) {
            if (!judged.contains(List.<Object>of(held.claim().account(), held.claim().posting()))) {
                final long payer = books.record(held.claim().posting()).debitAccountId();
                if (reviews.stream().noneMatch(each -> each.channel().account() == payer && each.accountsFor(held))) {
                    rest.add(held);
                }
            }
        }
        return new Part(part.account(), LocalDate.MAX, LocalDate.MAX, rest);
    }

    /** Returns what remains of earlier claims: no operator has decided them, and the fresh ones do not cover them. */
    private List<Held> keep(final long channel, final List<Held> fresh, final List<Held> earlier) {
        final Map<List<Object>, Long> covered = new HashMap<>();
        (earlier.isEmpty() ? List.<Held>of() : fresh)
            .forEach(held -> covered.merge(key(held), held.claim().isOpen() ? Math.abs(held.claim().amount()) : 0, Long::sum));
        final Map<UUID, LocalDate> charged = new HashMap<>();
        earlier.stream().filter(held -> directory.has(Breaks.Choice.MERCHANT, held.item(), held.owed())).forEach(
            held -> charged.computeIfAbsent(held.item(), item -> SuspenseTransfers.decidedOn(books, item, held.claim().account())));
        final List<Held> rest = new ArrayList<>();
        for (final Held held : earlier) {
            final LocalDate date = held.claim().isOpen() ? charged.get(held.item()) : held.claim().charged();
            final long amount = Math.abs(held.claim().amount());
            final long part = Math.min(amount, covered.getOrDefault(key(held), 0L));
            if (date != null && !held.isGain() && !date.isBefore(firstUnsettled) && !covered.containsKey(key(held))) {
                rest.add(held.with(amount, date));
            } else if (date == null && !directory.has(Breaks.Choice.US, held.item(), held.owed())) {
                covered.computeIfPresent(key(held), (same, left) -> left - part);
                if (part < amount) {
                    rest.add(held.with(held.isGain() ? part - amount : amount - part, null));
                    kept.computeIfAbsent(channel, any -> new ArrayList<>()).add(rest.get(rest.size() - 1));
                }
            }
        }
        return rest;
    }

    /** Lists a channel whose money is not confirmed from a date on. Returns false if an operator has decided to write that off. */
    private boolean waitsFor(final String name, final long account, final LocalDate date, final String cause) {
        final UUID id = BillRules.id("suanpan channel " + account + ' ' + date);
        if (directory.has(Breaks.Choice.US, id, 0)) {
            return false;
        }
        unreconciled.add(new Break(id, name, Break.State.UNRECONCILED, date, cause, plan.ledger(), 0, Map.of(), 0, false));
        return true;
    }

    /** Name of a channel that the plan of this run lacks. */
    static String name(final long account) {
        return account == Withholding.UNNAMED ? "a channel of an earlier run" : "account " + account;
    }

    private static List<Object> key(final Held held) {
        return List.of(held.item(), held.claim().account(), held.isGain());
    }

    private static LocalDate min(final Stream<LocalDate> dates) {
        return dates.min(LocalDate::compareTo).orElse(LocalDate.MAX);
    }
}
