package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Account;
import io.suanpan.client.Outcome;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.nio.LongBuffer;
import java.time.LocalDate;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Evidence on the sources of one currency's money: the dates that are reconciled, and the open claims. The ledger has it as a list of
 * notes, which a mark on the {@linkplain NoteAccount#author author's account} makes valid at once. The id of a mark follows from the mark
 * before, so of two processes only one can replace it. Immutable.
 *
 * @param version time of the mark; 0 = there is none
 * @param claims  in the order of their accounts. Those with {@code NOT_RECONCILED} are sums of a plan, under its control account
 * @param adopted control accounts whose {@link Withholding} it has taken over
 */
public record Sources(long version, List<Range> ranges, List<Claim> claims, List<Long> adopted) {
    private static final Sources NONE = new Sources(0, List.of(), List.of(), List.of());
    private static final long MARKS = 0x5E7727;
    private static final long LISTS = 0x5E7729;
    private static final int NOTES_A_CLAIM = 3;
    private static final int DATE_BITS = 24;
    private static final int MOST_TRIES = 16;
    /** First date of a channel that an earlier release has reconciled, until an end-of-day run names it. */
    private static final LocalDate UNKNOWN_FIRST = LocalDate.EPOCH.plusDays(1);

    /**
     * Dates on which the money of a source is confirmed, less the claims.
     *
     * @param next     first date after them
     * @param reported book date on which an end-of-day run last had the channel; 1970 = an operator has confirmed the dates
     * @param reached  latest {@code next} that it has ever had; 1970 = it has had no date
     */
    public record Range(long source, LocalDate first, LocalDate next, LocalDate reported, LocalDate reached) {
        public Range(final long source, final LocalDate first, final LocalDate next, final LocalDate reported) {
            this(source, first, next, reported, first.isBefore(next) ? next : LocalDate.EPOCH);
        }

        public boolean isOfChannel() {
            return reported.isAfter(LocalDate.EPOCH);
        }

        private Range beginningAs(final Range other) {
            return source != other.source || !first.equals(UNKNOWN_FIRST) || !other.isOfChannel() ? this
                : new Range(source, Collections.min(List.of(other.first, next)), next, reported, reached);
        }

        private boolean touches(final Range other) {
            return source == other.source && !first.isAfter(other.next) && !other.first.isAfter(next);
        }

        private Range join(final Range other) {
            return new Range(source, Collections.min(List.of(first, other.first)), Collections.max(List.of(next, other.next)),
                Collections.max(List.of(reported, other.reported)), Collections.max(List.of(reached, other.reached)));
        }
    }

    public static Sources read(final Books books, final int ledger) {
        return read(books, mark(books, ledger));
    }

    /**
     * Changes the one in the ledger, and returns the result. Of two processes, the slower one applies its change again.
     *
     * @param today current book date. A copy of an earlier date is written again, so that no history forgets it
     */
    public static Sources change(final Books books, final int ledger, final LocalDate today, final UnaryOperator<Sources> change) {
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            final Transfer mark = mark(books, ledger);
            final Sources old = read(books, mark);
            final Sources next = change.apply(old);
            if (next.equals(old) && (mark == null || !mark.bookDate().isBefore(today))) {
                return old;
            }
            final Outcome outcome = next.write(books, ledger, mark == null ? 0 : mark.userData64());
            if (Books.isDone(outcome)) {
                return new Sources(outcome.timestampNs(), next.ranges, next.claims, next.adopted);
            }
            if (!outcome.text().startsWith("exists")) {
                throw Books.declined("a transfer of 0 to account " + NoteAccount.author(ledger), outcome);
            }
        }
        throw new SettleException("other runs keep changing what is reconciled in ledger " + ledger + ". Run one at a time");
    }

    /** Reads the ranges, and only the claims on one account. Null as mark = there is none. */
    static Sources ofAccount(final Records books, final Transfer mark, final long account) {
        if (mark == null) {
            return NONE;
        }
        final IntFunction<UUID> ids = NoteAccount.ids(LISTS, mark.userData64());
        final int count = mark.userData32();
        int low = 0;
        for (int high = count; low < high;) {
            final int middle = (low + high) >>> 1;
            if (books.record(ids.apply(middle * NOTES_A_CLAIM)).userData128().getMostSignificantBits() < account) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        final List<Claim> own = IntStream.range(low, count)
            .mapToObj(i -> readClaim(NoteAccount.read(books, ids, i * NOTES_A_CLAIM, (i + 1) * NOTES_A_CLAIM)))
            .takeWhile(claim -> claim.account() == account).toList();
        final int notes = NoteAccount.count(books.record(ids.apply(0)).userData32());
        return withRest(mark, own, NoteAccount.read(books, ids, count * NOTES_A_CLAIM, Math.max(notes, count * NOTES_A_CLAIM + 1)));
    }

    /** Returns true if the money that a source has paid on a date is confirmed, less the claims. */
    public boolean covers(final long source, final LocalDate date) {
        return ranges.stream().anyMatch(range -> range.source == source && !date.isBefore(range.first) && date.isBefore(range.next));
    }

    /** Returns true if a channel had reconciled a date, and its bill is now in doubt. */
    public boolean hasRetracted(final long source, final LocalDate date) {
        return !covers(source, date)
            && channels().anyMatch(range -> range.source == source && !date.isBefore(range.next) && date.isBefore(range.reached));
    }

    /** First date that a channel had reconciled, and whose bill is now in doubt; the last of all dates = there is none. */
    public LocalDate firstRetracted() {
        return channels().filter(range -> range.next.isBefore(range.reached)).map(Range::next).min(LocalDate::compareTo)
            .orElse(LocalDate.MAX);
    }

    /** Returns true if only an earlier release has reconciled the channels, so that nobody knows their first dates. */
    public boolean lacksFirstDates() {
        return channels().findAny().isPresent() && channels().allMatch(range -> range.first.equals(UNKNOWN_FIRST));
    }

    /** Ranges of the sources that an end-of-day run has had. */
    public Stream<Range> channels() {
        return ranges.stream().filter(Range::isOfChannel);
    }

    /** Returns true if an end-of-day run has had a channel since some day, and is to reconcile a date. */
    public boolean awaits(final long source, final LocalDate date, final LocalDate since) {
        return !covers(source, date)
            && channels().anyMatch(range -> range.source == source && !date.isBefore(range.first) && !range.reported.isBefore(since));
    }

    /** The same without the dates of a source from one on. */
    public Sources without(final long source, final LocalDate from) {
        return new Sources(version, ranges.stream().map(range -> range.source != source || !from.isBefore(range.next) ? range
            : new Range(source, range.first, Collections.max(List.of(range.first, from)), range.reported, range.reached)).toList(), claims,
            adopted);
    }

    /** The same with more dates. */
    public Sources with(final Range added) {
        final List<Range> known = ranges.stream().map(range -> range.beginningAs(added)).toList();
        final Range joined = known.stream().filter(added::touches).reduce(added, Range::join);
        return new Sources(version, Stream.concat(known.stream().filter(range -> !added.touches(range)), Stream.of(joined))
            .sorted(Comparator.comparingLong(Range::source).thenComparing(Range::first)).toList(), claims, adopted);
    }

    /** The same with some claims replaced by others. */
    public Sources with(final Predicate<Claim> isReplaced, final Collection<Claim> others) {
        return new Sources(version, ranges, Stream.concat(claims.stream().filter(isReplaced.negate()), others.stream())
            .sorted(Comparator.comparingLong(Claim::account).thenComparingLong(Claim::source).thenComparing(Claim::item)
                .thenComparing(Claim::since).thenComparing(Claim::cause).thenComparingLong(Claim::amount))
            .toList(), adopted);
    }

    /** The same with what an earlier release has stored for a plan, unless it has that already. */
    public Sources adopting(final Books books, final SettlementPlan plan, final Runs runs) {
        if (runs.withholding() == null || adopted.contains(plan.controlAccount())) {
            return this;
        }
        final Withholding old = new Withholding(books, runs.withholding());
        final Set<Long> own = books.accounts(Stream.concat(old.next.keySet().stream(), old.claims.stream().map(Claim::source)).distinct()
            .mapToLong(Long::longValue).toArray()).stream().filter(account -> account != null && account.ledger() == plan.ledger())
            .map(Account::id).collect(Collectors.toSet());
        final Set<List<Object>> known = claims.stream().map(Sources::key).collect(Collectors.toSet());
        Sources next = with(claim -> false, old.claims.stream().filter(claim -> !known.contains(key(claim))).toList());
        for (final long channel : old.next.keySet().stream().filter(own::contains).toList()) {
            next = next.with(new Range(channel, UNKNOWN_FIRST, old.next.get(channel), runs.withholding().bookDate()));
        }
        return new Sources(version, next.ranges, next.claims, Stream.concat(adopted.stream(), Stream.of(plan.controlAccount())).toList());
    }

    private static List<Object> key(final Claim claim) {
        return List.of(claim.item(), claim.account());
    }

    private static Transfer mark(final Books books, final int ledger) {
        final Statement.Page page = books.read(Statement.of(NoteAccount.author(ledger)).newestFirst().creditsOnly().limit(1));
        return page == null || page.rows().isEmpty() ? null : page.rows().getFirst();
    }

    /** Without its list, nothing is reconciled. */
    private static Sources read(final Books books, final Transfer mark) {
        final long[] numbers = mark == null ? null
            : NoteAccount.numbers(books, mark.creditAccountId(), NoteAccount.ids(LISTS, mark.userData64()));
        if (numbers == null) {
            return NONE;
        }
        final LongBuffer in = LongBuffer.wrap(numbers);
        return withRest(mark, IntStream.range(0, mark.userData32()).mapToObj(_ -> readClaim(in)).toList(), in);
    }

    private static Sources withRest(final Transfer mark, final List<Claim> claims, final LongBuffer in) {
        final long ranges = in.get();
        final long adopted = in.get();
        return new Sources(mark.timestampNs(),
            LongStream.range(0, ranges).mapToObj(_ -> new Range(in.get(), date(in.get()), date(in.get()), date(in.get()), date(in.get())))
                .toList(),
            claims,
            LongStream.range(0, adopted).mapToObj(_ -> in.get()).toList());
    }

    private static Claim readClaim(final LongBuffer in) {
        final long account = in.get();
        final long amount = in.get();
        final long word = in.get();
        return new Claim(account, amount, Claim.Cause.values()[(int) (word >>> (2 * DATE_BITS))], date(word >>> DATE_BITS),
            new UUID(in.get(), in.get()), in.get(), new UUID(in.get(), in.get()), in.get(), date(word));
    }

    private static LocalDate date(final long word) {
        return LocalDate.ofEpochDay(word & ((1 << DATE_BITS) - 1));
    }

    /** Writes the list, and tries to let its mark follow that of another list. */
    private Outcome write(final Books books, final int ledger, final long before) {
        final LongStream.Builder out = LongStream.builder();
        claims.forEach(claim -> out.add(claim.account()).add(claim.amount())
            .add(((long) claim.cause().ordinal() << DATE_BITS | claim.since().toEpochDay()) << DATE_BITS | claim.changed().toEpochDay())
            .add(claim.posting().getMostSignificantBits()).add(claim.posting().getLeastSignificantBits()).add(claim.source())
            .add(claim.item().getMostSignificantBits()).add(claim.item().getLeastSignificantBits()).add(claim.owed()));
        out.add(ranges.size()).add(adopted.size());
        ranges.forEach(
            range -> out.add(range.source).add(range.first.toEpochDay()).add(range.next.toEpochDay()).add(range.reported.toEpochDay())
                .add(range.reached.toEpochDay()));
        adopted.forEach(out::add);
        final long series = UUID.randomUUID().getLeastSignificantBits();
        NoteAccount.open(books, ledger);
        books.require("a note to account " + NoteAccount.account(ledger),
            NoteAccount.notes(id -> NoteAccount.note(ledger, id), NoteAccount.ids(LISTS, series), out.build().toArray()));
        return books.send(NoteAccount.note(ledger, NoteAccount.ids(MARKS, before).apply(ledger)).debitAccountId(NoteAccount.account(ledger))
            .creditAccountId(NoteAccount.author(ledger)).userData64(series).userData32(claims.size()));
    }
}
