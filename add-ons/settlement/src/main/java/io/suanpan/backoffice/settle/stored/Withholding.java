package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Claim;
import io.suanpan.backoffice.settle.plan.Plan;
import io.suanpan.client.Balances;
import io.suanpan.client.Command;
import io.suanpan.client.Statement;
import io.suanpan.client.Transfer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

/**
 * Result of the reconciliations for one plan, by channel. The end-of-day run puts it into the ledger, and every settlement reads it there.
 * It is lists of notes on the {@link NoteAccount}: the claims, as release 0.6 reads them; the amounts in the merchants' favour; and the
 * channels and items to which both belong. A {@link RunAttribute#WITHHELD} then makes all valid at once.
 */
public record Withholding(List<Part> parts) {
    public static final Withholding NONE = new Withholding(List.of());
    /** Account of the part that release 0.6 has written, which does not name its channels. */
    public static final long UNNAMED = 0;

    private static final long CLAIMS = 0x5E7720;
    private static final long PARTS = 0x5E7722;
    private static final long GAINS = 0x5E7723;
    /** Kinds of a claim in the notes. */
    private static final long GAIN = 1;
    private static final long MARGIN = 2;
    private static final int MOST_TRIES = 16;

    /**
     * State of one channel's account.
     *
     * @param next    first book date whose bills are not all compared; {@link LocalDate#MAX} = an operator has ended the channel
     * @param stopped first book date that must not be settled; {@link LocalDate#MAX} = none
     */
    public record Part(long account, LocalDate next, LocalDate stopped, List<Held> held) {
        /** Returns true if the account may have paid somebody since the last date that is reconciled. */
        public boolean hasUnreconciledMoney(final Books books) {
            if (next.equals(LocalDate.MAX)) {
                return false;
            }
            final Statement.Page page = account == UNNAMED ? null : books.read(Statement.of(account).debitsOnly().newestFirst().limit(1));
            if (page != null && page.rows().isEmpty() && page.truncatedAtNs() != 0) {
                final Balances closing = books.closing(account, next.minusDays(1));
                return closing == null || closing.debitsPosted() != books.accounts(account).get(0).debitsPosted();
            }
            return page == null || page.rows().stream().anyMatch(row -> row.bookDate() != null && !row.bookDate().isBefore(next));
        }
    }

    /**
     * Claim, with the item that causes it. A negative one is in the merchant's favour: it is only listed, and changes no payout.
     *
     * @param owed     amount of the item; 0 = it is not known
     * @param since    book date of the item's first row
     * @param changed  book date of its newest row
     * @param isMargin true if the account loses it only by another booking than that of a decision
     */
    public record Held(Claim claim, UUID item, long owed, LocalDate since, LocalDate changed, boolean isMargin) {
        public boolean isGain() {
            return claim.amount() < 0;
        }

        /** The same with another amount, and the date on which that was charged, or null. */
        public Held with(final long amount, final LocalDate charged) {
            return new Held(new Claim(claim.account(), amount, claim.cause(), claim.since(), charged, claim.posting()), item, owed, since,
                changed, isMargin);
        }
    }

    /** Reads the newest one. */
    public static Withholding current(final Books books, final Runs runs) {
        final Withholding found = read(books, runs, Long.MAX_VALUE);
        if (found == null) {
            throw new SettleException("the node has forgotten what the end-of-day run withholds from merchants. Run suanpan night first");
        }
        return found;
    }

    /** Reads what was valid at a time; null = the node has forgotten it. */
    public static Withholding read(final Books books, final Runs runs, final long timeNs) {
        final Transfer mark = runs.withholding(timeNs);
        if (mark == null) {
            return NONE;
        }
        final long series = mark.userData64();
        final long[] claims = series == 0 ? new long[0] : NoteAccount.numbers(books, mark.creditAccountId(), ids(CLAIMS, series));
        if (claims == null) {
            return null;
        }
        // The other notes are younger, so a history that has the claims has them too.
        final long[] parts = series == 0 ? null : NoteAccount.numbers(books, mark.creditAccountId(), ids(PARTS, series));
        return parts == null ? unnamed(mark, NoteAccount.decode(claims, 0))
            : decode(LongBuffer.wrap(parts), NoteAccount.decode(claims, 0).iterator(),
                NoteAccount.decode(NoteAccount.numbers(books, mark.creditAccountId(), ids(GAINS, series)), 0).iterator());
    }

    /** Returns true if no end-of-day run has written one, or none since the ledger was restored. */
    private static boolean mayBeLost(final Books books, final Runs runs) {
        final Transfer mark = runs.withholding(Long.MAX_VALUE);
        return mark == null || mark.timestampNs() < books.epochNs();
    }

    /**
     * Changes the one in the ledger, and returns the result. Of two processes, the slower one applies its change again.
     *
     * @param today current book date. A copy of an earlier date is written again, so that no history forgets it
     */
    public static Withholding publish(final Books books, final Plan plan, final LocalDate today, final UnaryOperator<Withholding> change) {
        for (int tries = 0; tries < MOST_TRIES; tries++) {
            final Runs runs = new Runs(books, plan.controlAccount());
            final Withholding old = read(books, runs, Long.MAX_VALUE);
            final Withholding next = change.apply(Objects.requireNonNullElse(old, NONE));
            final boolean isFresh = !mayBeLost(books, runs) && today.equals(runs.withholding(Long.MAX_VALUE).bookDate());
            if ((next.equals(old) && (isFresh || next.parts.isEmpty())) || runs.markWithholding(plan, next.write(books, plan),
                new UUID(next.unreconciled().toEpochDay(), next.stopped().toEpochDay()))) {
                return next;
            }
        }
        throw new SettleException("other runs keep changing what is withheld from the merchants of control-account " + plan.controlAccount()
            + ". Run one at a time");
    }

    public List<Claim> claims() {
        return claims(false);
    }

    /** Null = no end-of-day run has named that account. */
    public Part of(final long account) {
        return parts.stream().filter(part -> part.account == account).findAny().orElse(null);
    }

    /** First book date that a channel has not reconciled; {@link LocalDate#MAX} = the plan has no channels. */
    public LocalDate unreconciled() {
        return parts.stream().map(Part::next).min(LocalDate::compareTo).orElse(LocalDate.MAX);
    }

    /** First book date that must not be settled; {@link LocalDate#MAX} = none. */
    public LocalDate stopped() {
        return parts.stream().map(Part::stopped).min(LocalDate::compareTo).orElse(LocalDate.MAX);
    }

    private List<Claim> claims(final boolean areGains) {
        return parts.stream().flatMap(part -> part.held.stream()).filter(held -> held.isGain() == areGains).map(Held::claim).toList();
    }

    /** Returns the series of the notes. */
    private long write(final Books books, final Plan plan) {
        if (parts.isEmpty()) {
            return 0;
        }
        final long series = UUID.randomUUID().getLeastSignificantBits();
        final LongStream.Builder numbers = LongStream.builder();
        for (final Part part : parts) {
            numbers.add(part.account).add(part.next.toEpochDay()).add(part.stopped.toEpochDay()).add(part.held.size());
            part.held
                .forEach(held -> numbers.add(held.isGain() ? GAIN : held.isMargin ? MARGIN : 0).add(held.item.getMostSignificantBits())
                    .add(held.item.getLeastSignificantBits()).add(held.owed)
                    .add(held.since.toEpochDay()).add(held.changed.toEpochDay()));
        }
        NoteAccount.open(books, plan);
        final List<Command> notes = new ArrayList<>(NoteAccount.notes(plan, ids(CLAIMS, series), NoteAccount.encode(claims()).toArray()));
        notes.addAll(NoteAccount.notes(plan, ids(GAINS, series), NoteAccount.encode(claims(true)).toArray()));
        notes.addAll(NoteAccount.notes(plan, ids(PARTS, series), numbers.build().toArray()));
        for (int first = 0; first < notes.size(); first += Books.BATCH) {
            books.require("a note of withheld money, to account " + NoteAccount.account(plan.ledger()) + ",",
                notes.subList(first, Math.min(notes.size(), first + Books.BATCH)));
        }
        return series;
    }

    private static Withholding decode(final LongBuffer numbers, final Iterator<Claim> claims, final Iterator<Claim> gains) {
        final List<Part> parts = new ArrayList<>();
        while (numbers.hasRemaining()) {
            final List<Held> held = new ArrayList<>();
            parts.add(new Part(numbers.get(), LocalDate.ofEpochDay(numbers.get()), LocalDate.ofEpochDay(numbers.get()), held));
            for (long count = numbers.get(); count > 0; count--) {
                final long kind = numbers.get();
                held.add(new Held((kind == GAIN ? gains : claims).next(), new UUID(numbers.get(), numbers.get()), numbers.get(),
                    LocalDate.ofEpochDay(numbers.get()), LocalDate.ofEpochDay(numbers.get()), kind == MARGIN));
            }
        }
        return new Withholding(parts);
    }

    private static Withholding unnamed(final Transfer mark, final List<Claim> claims) {
        final LocalDate next = LocalDate.ofEpochDay(mark.userData128().getMostSignificantBits());
        final LocalDate stopped = LocalDate.ofEpochDay(mark.userData128().getLeastSignificantBits());
        if (next.equals(LocalDate.MAX) && claims.isEmpty()) {
            return NONE;
        }
        return new Withholding(List.of(new Part(UNNAMED, next, stopped, claims.stream().map(claim -> new Held(claim,
            UUID.nameUUIDFromBytes(claim.posting().toString().getBytes(StandardCharsets.UTF_8)), 0, claim.since(), next.minusDays(1),
            false))
            .toList())));
    }

    private static IntFunction<UUID> ids(final long prefix, final long series) {
        return part -> new UUID(prefix << 40 | (long) part << 16 | 8L << 12, series);
    }
}
