package io.suanpan.backoffice.settle.confirm;

import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Checkpoint;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.backoffice.settle.stored.Stops;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Unconfirmed money of one account, by book date and source. It reads the account's rows newest first, back to the first open date of the
 * newest {@link Checkpoint}.
 *
 * <p>A merchant without a checkpoint can have gains from before its flag. These are <em>carried over</em> if no settlement has covered
 * them, if their channel has not reconciled their date, or if they are unpaid and have no evidence. One thread.
 */
public final class Gains {
    private static final int FIRST_ROWS = 16;
    private static final int MOST_PAYERS = 4_096;

    final long account;
    /** Last book date that is due. */
    final LocalDate cutoff;
    /** First book date that is carried over if the account has no settlement; null = it is no merchant of a plan. */
    final LocalDate start;
    /** Sources that others have named in confirmations of their own. */
    final Set<Long> confirmedByOthers = new HashSet<>();
    /** Amounts of the {@link Stops}, by the ids of their lifts; 0 = it is lifted. */
    final Map<UUID, Long> stops = new HashMap<>();
    /** Gains less their confirmations. */
    Map<Key, Long> open = new HashMap<>();
    Map<Key, Long> carried = new HashMap<>();

    /** Sales that a reserve is kept of, before their fees. */
    Map<Key, Long> sales = new HashMap<>();
    /** Gains that are not due, and the part of them that has gone back, out of money that was available. */
    Map<Key, Long> notDue = new HashMap<>();
    Map<Key, Long> givenBack = new HashMap<>();
    /** A sum that a chain has confirmed, and whose bill is now in doubt; null = none was read. */
    Key retracted;
    /** Newest row of a chain; null = there is none. */
    StatementRow chainRow;
    /** Null = the node has no row. */
    StatementRow newest;
    /** The node lacks rows before this time; 0 = none that are needed. */
    long truncatedAtNs;
    /** Reason why the sums are not known; null = they are. */
    String problem;

    private final Sources sources;
    private final SourceKinds kinds;
    private final Predicate<StatementRow> isSale;
    private final List<Credit> command = new ArrayList<>();
    /** Amounts that refunds and reversals have taken back, by the id of their transfer. */
    private final Map<UUID, Long> undone = new HashMap<>();
    /** Available money that has gone back after the cutoff, by the id of the credit that it undoes. */
    private final Map<UUID, Long> advanced = new HashMap<>();
    private LocalDate firstOpen = LocalDate.EPOCH;

    /** Sequence and book date of the command that it is reading. */
    private long sequence;
    private LocalDate date;
    private long debited;
    private boolean isCommandFlagged;
    /** Amount that later commands have taken from the credit of their chain, which is still to be read. */
    private long passedOn;
    private long unconfirmedBefore;
    private long reachedNs;
    /** Time before which the last settlement has covered all postings; 0 = its record has not been read. */
    private long settledNs;
    /** Money that this settlement has carried forward without a payout, and whose credits are still to be read. */
    private long forwarded;
    /** Time before which the last payout has covered all postings; 0 = its record has not been read. */
    private long paidNs;
    private boolean isBeforeFlag;
    private boolean isDone;
    private int folded;
    private int pageRows = FIRST_ROWS;

    /** Book date and source of a sum. */
    record Key(LocalDate date, long source) {}

    private record Credit(StatementRow row, long source) {}

    Gains(final long account, final LocalDate cutoff, final LocalDate start, final Sources sources, final SourceKinds kinds,
        final Predicate<StatementRow> isSale) {
        this.account = account;
        this.cutoff = cutoff;
        this.start = start;
        this.sources = sources;
        this.kinds = kinds;
        this.isSale = isSale;
    }

    /** Begins to read the same account anew, from its statement. */
    public Gains again() {
        return new Gains(account, cutoff, start, sources, kinds, isSale);
    }

    /** Returns true if a chain has confirmed a date whose bill is now in doubt, and that money may still be there. */
    public boolean hasRetractedDate() {
        return retracted != null;
    }

    boolean isDone() {
        return isDone;
    }

    /** Returns true if a row can be a gain whose debit account is not its source. */
    boolean needsOrigin(final StatementRow row) {
        return kinds.hasBills() && row.creditAccountId() == account && PastBalances.isPosting(row) && row.amount() > 0
            && !date(row).isBefore(firstOpen) && !kinds.isChannel(row.debitAccountId()) && !Origins.isSale(row)
            && SettlementStep.of(row.id(), account) == null;
    }

    /** Request for the next page. Pages begin small, because older rows come from the disk. */
    Statement next(final int mostRows) {
        final int rows = Math.min(mostRows, pageRows);
        pageRows = Math.min(Books.ROWS, pageRows * FIRST_ROWS);
        return Statement.of(account).newestFirst().toNs(Math.max(0, reachedNs - 1)).limit(rows);
    }

    /** Takes the next older row, and the source of its credit. */
    void onRow(final StatementRow row, final long source) {
        if (!isDone && row.sequence() != sequence) {
            endCommand();
            sequence = row.sequence();
            date = date(row);
            isDone = isReached(row);
        }
        if (isDone) {
            return;
        }
        if (newest != null && row.unconfirmed() != unconfirmedBefore) {
            fail("its unconfirmed balance after posting " + row.id() + " does not match its other postings. Rebuild the node's history");
            return;
        }
        if (newest == null) {
            newest = row;
        }
        unconfirmedBefore = row.unconfirmed() - row.unconfirmedChange();
        reachedNs = row.timestampNs();
        if (row.isConfirmation()) {
            onConfirmation(row);
        } else {
            onMovement(row, source);
        }
    }

    /**
     * Ends the rows of a bulk read. Returns the gains to go on with: new ones if those rows cannot be trusted.
     *
     * @param mayBeStale whether the account can have got its flag after the newest of them
     */
    public Gains endRecent(final MerchantRows recent, final boolean mayBeStale) {
        if (problem != null || (mayBeStale && chainRow == null)) {
            return again();
        }
        if (newest != null && (recent.sinceNs(account) == 0 || (chainRow != null && !firstNeeded().isBefore(recent.since(account))))) {
            end(0);
        }
        return this;
    }

    /** Notes that the node has no older rows. */
    void end(final long forgottenNs) {
        if (!isDone) {
            endCommand();
            truncatedAtNs = forgottenNs;
            isDone = true;
        }
    }

    void fail(final String why) {
        problem = why;
        isDone = true;
    }

    /** Number that follows that of the newest chain. */
    int nextNumber() {
        return chainRow == null ? 0 : Checkpoint.of(chainRow).number() + 1;
    }

    Stream<Long> payers() {
        return Stream.of(open, carried, sales, notDue).flatMap(sums -> sums.keySet().stream()).map(Key::source);
    }

    /** Adds up the sums of the sources without bills. Their codes must be loaded. */
    void fold() {
        open = fold(open);
        carried = fold(carried);
        sales = fold(sales);
        notDue = fold(notDue);
        givenBack = fold(givenBack);
        folded = open.size() + carried.size();
    }

    private Map<Key, Long> fold(final Map<Key, Long> sums) {
        final Map<Key, Long> result = new HashMap<>();
        sums.forEach((key, amount) -> result.merge(new Key(key.date, kinds.of(key.source)), amount, Math::addExact));
        return result;
    }

    private boolean isReached(final StatementRow row) {
        if (chainRow != null) {
            return date.isBefore(firstNeeded());
        }
        return isBeforeFlag && !isUnsettled(row) && !isForwarded(row) && (start == null || !kinds.hasBills()
            || sources.channels().allMatch(range -> date.isBefore(range.next())));
    }

    /** Money that was confirmed and not paid can be that of a bill which is now in doubt. */
    private LocalDate firstNeeded() {
        final boolean isAtRisk = retracted == null && start != null && sources.firstRetracted().isBefore(firstOpen)
            && newest.creditsPosted() - newest.debitsPosted() - newest.debitsPending()
                > newest.unconfirmed() - Checkpoint.of(chainRow).withheld();
        return isAtRisk ? sources.firstRetracted() : firstOpen;
    }

    private boolean isUnsettled(final StatementRow row) {
        return start != null && (settledNs == 0 ? !date.isBefore(start) : row.timestampNs() >= settledNs);
    }

    private void onConfirmation(final StatementRow row) {
        final Checkpoint checkpoint = Checkpoint.of(row);
        if (row.creditAccountId() != account || OwnCredits.isOfLoan(row)) {
            return;
        }
        if (checkpoint == null) {
            if (Checkpoint.isFlag(row) && chainRow == null && start == null) {
                fail("it has left its list of merchants before its earlier money was made unconfirmed. Put its row back for one run");
            } else if (Stops.liftId(row) != null) {
                stops.putIfAbsent(Stops.liftId(row), Math.max(0, row.unconfirmedChange()));
            } else if (OwnCredits.isOfCredit(row)) {
                passedOn += row.amount();
            } else if (row.unconfirmedChange() < 0) {
                confirmedByOthers.add(row.debitAccountId());
            }
            return;
        }
        if (chainRow == null) {
            chainRow = row;
            firstOpen = checkpoint.firstOpen();
        }
        if (Checkpoint.dateOf(row) != null) {
            add(open, new Key(Checkpoint.dateOf(row), row.debitAccountId()), row.unconfirmedChange());
            if (row.unconfirmedChange() < 0 && sources.hasRetracted(row.debitAccountId(), Checkpoint.dateOf(row))) {
                retracted = new Key(Checkpoint.dateOf(row), row.debitAccountId());
            }
        }
    }

    private void onMovement(final StatementRow row, final long source) {
        isCommandFlagged |= chainRow != null || row.unconfirmed() != 0 || row.unconfirmedChange() != 0;
        passedOn += Math.max(0, -row.unconfirmedChange());
        if (chainRow == null && paidNs == 0 && SettlementStep.of(row.id(), account) == SettlementStep.PAYOUT) {
            onRecord(PayoutRecord.of(row), row.amount() > 0);
        }
        if (!PastBalances.isPosting(row)) {
            return;
        }
        if (row.creditAccountId() == account) {
            command.add(new Credit(row, source));
            if (isSale.test(row)) {
                add(sales, new Key(date, source), row.amount());
            }
            return;
        }
        debited += row.amount();
        if (date.isAfter(cutoff) && (row.kind().equals("reverse") || row.kind().equals("refund"))) {
            advanced.merge(row.otherId(), row.amount() + Math.min(0, row.unconfirmedChange()), Math::addExact);
        }
        if (row.step() == null && (row.kind().equals("reverse") || row.kind().equals("refund"))
            && !kinds.isChannel(row.creditAccountId())) {
            undone.merge(row.otherId(), row.amount(), Math::addExact);
        }
    }

    private void onRecord(final PayoutRecord record, final boolean isPaid) {
        if (settledNs == 0) {
            settledNs = record.nextStatementNs();
            forwarded = isPaid ? 0 : record.due();
        }
        paidNs = isPaid ? record.nextStatementNs() : 0;
    }

    /** The debits of a command or chain come out of its largest credits. */
    private void endCommand() {
        command.sort(Comparator.comparingLong(credit -> -credit.row.amount()));
        for (final Credit credit : command) {
            if (isCommandFlagged) {
                final long taken = Math.min(passedOn, Math.max(0, credit.row.unconfirmedChange()));
                passedOn -= taken;
                onGain(open, credit, Math.max(0, credit.row.unconfirmedChange()) - taken);
            } else {
                final long taken = Math.min(debited, credit.row.amount());
                debited -= taken;
                isBeforeFlag |= credit.row.amount() > taken;
                onGain(carried, credit, carriedPart(credit, credit.row.amount() - taken));
            }
        }
        command.clear();
        debited = 0;
        isCommandFlagged = false;
        if (open.size() + carried.size() > 2 * folded + MOST_PAYERS) {
            kinds.load(payers());
            fold();
        }
    }

    private long carriedPart(final Credit credit, final long gain) {
        if (start == null || SettlementStep.of(credit.row.id(), account) != null || OwnCredits.isOfDecision(credit.row)) {
            return 0;
        }
        if (isUnsettled(credit.row)) {
            return gain;
        }
        final long unpaid = isForwarded(credit.row) ? Math.min(gain, forwarded) : 0;
        forwarded -= unpaid;
        if (kinds.isChannel(credit.source) && sources.awaits(credit.source, date, LocalDate.EPOCH)) {
            return gain;
        }
        return sources.covers(credit.source, date) ? 0 : unpaid;
    }

    private boolean isForwarded(final StatementRow row) {
        return forwarded > 0 && start != null && kinds.hasBills() && row.timestampNs() >= paidNs && !date.isBefore(start);
    }

    /** A transfer that was taken back needs no evidence. */
    private void onGain(final Map<Key, Long> sums, final Credit credit, final long amount) {
        final long back = undone.isEmpty() ? 0 : Math.min(amount, Objects.requireNonNullElse(undone.remove(credit.row.id()), 0L));
        add(sums, new Key(date, credit.source), amount - back);
        if (back > 0) {
            add(sums, new Key(date, kinds.unbilled), back);
        }
        if (date.isAfter(cutoff)) {
            final long gone = advanced.isEmpty() ? 0 : Math.min(amount, Objects.requireNonNullElse(advanced.remove(credit.row.id()), 0L));
            add(notDue, new Key(date, credit.source), amount - back);
            add(notDue, new Key(date, kinds.unbilled), back);
            add(givenBack, new Key(date, credit.source), Math.max(0, gone - back));
            add(givenBack, new Key(date, kinds.unbilled), Math.min(gone, back));
        }
    }

    private void add(final Map<Key, Long> sums, final Key key, final long amount) {
        if (amount != 0 && !key.date.isBefore(firstOpen)) {
            sums.merge(kinds.hasBills() ? key : new Key(key.date, kinds.of(key.source)), amount, Math::addExact);
        }
    }

    private static LocalDate date(final StatementRow row) {
        return Objects.requireNonNullElse(row.bookDate(), LocalDate.EPOCH);
    }
}
