package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.OwnCredits;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Proceeds of one merchant: the sums of its postings since its last settlement. It reads the postings newest first, and keeps only a few of
 * them.
 *
 * <p>They make the lines of its statement, and the base of its reserve. They pay nothing: only the confirmation makes money available. The
 * last {@link PayoutRecord} says where this statement begins.
 */
final class Proceeds {
    /** Rows of the first page, and of a first page that has no earliest time. */
    static final int FIRST_ROWS = 15;
    private static final int FEW_ROWS = 4;
    private static final long NOT_EMPTY = -1;
    private static final String FORGOTTEN = "the node has forgotten postings of the account that may not be due yet. A later run pays "
        + "them if history.keep-for is longer than the cycle. If the history is damaged, rebuild it";
    private static final String LOST = "the node has lost postings of the account, or cannot read them, so its reserve is not known. "
        + "Rebuild the history. If that is impossible, settle the merchant once by terms without a reserve";

    /** Book dates of the payouts whose money has come back. */
    final List<LocalDate> cameBack = new ArrayList<>();

    /** Time of the first posting that is not due yet, or else of the run. */
    long cursorNs;
    long notDue;

    /** True if the merchant has anything to read in a statement. */
    boolean hasPostings;

    /** Ends of the postings that are due; null = there are none. */
    StatementRow firstDue;
    StatementRow lastDue;

    /** Record of the last settlement; null = the rows have none. */
    StatementRow previous;
    PayoutRecord previousRecord = PayoutRecord.NONE;

    /** As {@link PayoutRecord#payee}. {@link EarlierPayouts} finds it if the rows do not. */
    int lastPayee;

    /** True if the plan's start has ended the reading before any record. */
    boolean endsAtStart;

    /** The node lacks rows before this time; 0 = none that are needed. */
    long forgottenNs;

    /** Account of the newest movement of the reserve in the rows that were read; 0 = none. */
    long formerReserve;

    /** Part of the fees that the bank has kept of returns, negative. */
    long returnFees;
    boolean isDone;

    /** Reason why the sums are not known; null = they are. */
    String problem;

    /** True if that reason is rows that do not add up. */
    boolean isUnexplained;

    private final long[] lines = new long[Line.ALL.size()];
    private final Schedule schedule;
    private final long account;

    /** Last book date that is due; null = {@link #cursorNs} is given. */
    private final LocalDate cutoff;

    /** Amounts by which decisions on breaks that are due, and failures and decisions that are not, have lowered the sales. */
    private long decided;
    private long laterFailures;

    /** As {@link Calculation#deferred}, of the last settlement. */
    private long deferred;

    /** Amount by which postings that a restore has brought back, and that came after the run, have lowered the available balance. */
    private long laterDebits;
    private StatementRow newest;

    /** Posted balances before the oldest row so far. They show a row that is missing or wrong. */
    private long debitsBefore;
    private long creditsBefore;
    private long previousBegunNs;
    private long floorNs;

    /** All rows from this time on were read. */
    private long reachedNs;
    private long fromNs;

    /** An account without money is done if it has no row from this time on. */
    private long emptyFromNs = NOT_EMPTY;
    private int openRows = FEW_ROWS;

    /** Balances when the run began, if the node has forgotten all rows before that. */
    private PastBalances pastBalances = new PastBalances(0, 0, 0);

    private Proceeds(final Schedule schedule, final long account, final LocalDate cutoff, final long cursorNs) {
        this.schedule = schedule;
        this.account = account;
        this.cutoff = cutoff;
        this.cursorNs = cursorNs;
        reachedNs = schedule.untilNs;
    }

    /** Begins the sums of the book dates up to a cutoff. */
    static Proceeds upTo(final Schedule schedule, final long account, final LocalDate cutoff) {
        return new Proceeds(schedule, account, cutoff, schedule.untilNs);
    }

    /** Begins the sums of a payout that is booked already. */
    static Proceeds of(final Schedule schedule, final long account, final PayoutRecord booked) {
        return new Proceeds(schedule, account, null, booked.nextStatementNs());
    }

    /** Takes the next older row. Those of the {@link MerchantRows} come before any page. */
    void onRow(final StatementRow row) {
        if (isDone) {
            return;
        }
        if (!chain(row)) {
            onUnexplained("the balances after posting " + row.id() + " do not match the account's other postings");
            return;
        }
        newest = Objects.requireNonNullElse(newest, row);
        final SettlementStep step = SettlementStep.of(row.id(), account);
        if (row.timestampNs() < floorNs) {
            isDone = true;
        } else if (step == SettlementStep.PAYOUT) {
            onRecord(row);
        } else if (step == SettlementStep.KEEP || step == SettlementStep.RELEASE) {
            onReserve(row, step);
        } else if (step != null || isPayout(SettlementStep.of(row.otherId(), account))) {
            onAnswer(row);
        } else if (PastBalances.isPosting(row)) {
            onPosting(row);
        }
    }

    /** Notes that it has had all rows from a time on. If there were none, the pages begin with the newest. */
    void endRecent(final long sinceNs) {
        if (newest != null) {
            reachedNs = sinceNs;
            isDone |= reachedNs <= floorNs;
        }
    }

    /** Request for the next page. Without an earliest time, pages begin small, because older rows come from the disk. */
    Statement next(final int mostRows) {
        fromNs = previous != null ? floorNs : reachedNs > schedule.previousNs ? schedule.previousNs : seemsEmpty() ? emptyFromNs : 0;
        int rows = mostRows;
        if ((fromNs == 0 || seemsEmpty()) && schedule.previousNs != 0) {
            rows = Math.min(rows, openRows);
            openRows = Math.min(Books.ROWS, openRows * FEW_ROWS);
        }
        return Statement.of(account).newestFirst().fromNs(fromNs).toNs(reachedNs - 1).limit(rows);
    }

    /** Takes a page. A reserve is a share of the payments, so it needs their rows: the balance is not enough. */
    void onPage(final Statement.Page page, final boolean keepsReserve) {
        if (page == null) { // the account does not exist
            isDone = true;
            return;
        }
        page.rows().forEach(this::onRow);
        isDone |= seemsEmpty();
        final boolean isFull = page.next() != null;
        reachedNs = isFull ? page.rows().get(page.rows().size() - 1).timestampNs() : fromNs;
        if (!isDone && !isFull && page.truncatedAtNs() > floorNs) {
            onForgotten(page.truncatedAtNs());
            if (keepsReserve && page.hasLostRows()) {
                fail(LOST);
            }
        }
        isDone |= reachedNs <= floorNs;
    }

    /**
     * Limits the reading of an account that has no money, and no posting since the run before. That run can have left out postings that
     * cancel each other.
     *
     * @param settledNs earlier postings were due before
     */
    void limitIfEmpty(final Account now, final long settledNs) {
        if (newest == null && now.creditsPosted() - now.debitsPosted() == now.debitsPending()) {
            emptyFromNs = settledNs;
            isDone |= reachedNs <= settledNs;
        }
    }

    boolean hasRows() {
        return newest != null;
    }

    /** Returns true if the node has forgotten all rows before the run, or if the account's balances cannot check the newest row. */
    boolean needsBalances(final Account now) {
        return newest == null ? forgottenNs != 0 : !endsAt(now);
    }

    /** A dry run has no beginning, so its rows end with the newest. */
    Statement balancesRequest() {
        return PastBalances.request(account, newest == null ? Math.min(forgottenNs, schedule.untilNs)
            : schedule.untilNs == Long.MAX_VALUE ? newest.timestampNs() + 1 : schedule.untilNs);
    }

    /** Takes the balances at the beginning of the run, which are the control total of the rows. Null = they are not known. */
    void onBalances(final PastBalances found) {
        if (found == null || (newest == null && found.balance() != found.debitsPending() && !areForgottenDue())) {
            fail(FORGOTTEN);
        } else if (newest == null) {
            pastBalances = found;
        } else if (found.balance() != balance()) {
            onUnexplained("its control total is off by " + schedule.plan.money(found.balance() - balance()));
        }
    }

    /** Returns true if a credit that it has read is a sale of this statement, or of an earlier one. */
    boolean isDueSale(final StatementRow credit) {
        return credit.timestampNs() < cursorNs && schedule.plan.codes().line(credit, credit.amount()) == Line.PAYMENTS;
    }

    /** Returns true if a row is one of the postings that are due. */
    boolean counts(final StatementRow row) {
        return firstDue != null && row.timestampNs() >= firstDue.timestampNs() && row.timestampNs() <= lastDue.timestampNs()
            && SettlementStep.of(row.id(), account) == null && !isPayout(SettlementStep.of(row.otherId(), account))
            && PastBalances.isPosting(row);
    }

    /** Input of the calculation. The account is as for {@link #held}. */
    Calculation.Sums sums(final Account now, final long available, final long unconfirmedSales, final long reserve, final long reserveDue) {
        final long free = balance() - held(now);
        // Money that no row explains can be that of forgotten sales, so it keeps a reserve.
        final long forgotten = forgottenNs == 0 ? 0 : Math.max(0, free - notDue - Arrays.stream(lines).sum());
        return new Calculation.Sums(free, Math.min(free, available + laterDebits), notDue,
            lines[Line.PAYMENTS.ordinal()] - decided + forgotten, unconfirmedSales + laterFailures, deferred, reserve, reserveDue);
    }

    /**
     * Money that holds reserved when the run began.
     *
     * @param now the account. A hold that expires has no row, so only the account shows that
     */
    long held(final Account now) {
        if (newest == null) {
            return pastBalances.debitsPending();
        }
        return Math.min(newest.debitsPending(), endsAt(now) ? now.debitsPending() : Long.MAX_VALUE);
    }

    /** All lines of the statement, so that they add up to the payout. */
    long[] statementLines(final Calculation figures, final long held) {
        final long[] all = lines.clone();
        all[Line.HOLDS.ordinal()] -= previous == null ? held : 0;
        final long rest = figures.due() - Arrays.stream(all).sum();
        all[(previous == null ? Line.BROUGHT_FORWARD : Line.HOLDS).ordinal()] += rest;
        all[Line.RESERVE_RELEASED.ordinal()] = figures.released();
        all[Line.RESERVE_KEPT.ordinal()] = -figures.kept();
        all[Line.CARRIED_FORWARD.ordinal()] = figures.payout() - (figures.due() + figures.released() - figures.kept());
        return all;
    }

    /** Returns true if the balances after a row are those before the row that follows it. */
    private boolean chain(final StatementRow row) {
        final boolean leadsOn = newest == null || (row.debitsPosted() == debitsBefore && row.creditsPosted() == creditsBefore);
        final long change = PastBalances.isPosting(row) ? change(row) : 0;
        debitsBefore = row.debitsPosted() + Math.min(0, change);
        creditsBefore = row.creditsPosted() - Math.max(0, change);
        return leadsOn && debitsBefore >= 0 && creditsBefore >= 0;
    }

    private boolean seemsEmpty() {
        return newest == null && emptyFromNs != NOT_EMPTY;
    }

    /** Posted balance when the run began. */
    private long balance() {
        return newest == null ? pastBalances.balance() : newest.creditsPosted() - newest.debitsPosted();
    }

    /** Returns true if an account has had no posting after the rows. */
    private boolean endsAt(final Account now) {
        return now.creditsPosted() == newest.creditsPosted() && now.debitsPosted() == newest.debitsPosted();
    }

    private void onReserve(final StatementRow row, final SettlementStep step) {
        if (formerReserve == 0) {
            formerReserve = step == SettlementStep.KEEP ? row.creditAccountId() : row.debitAccountId();
        }
        if (previous != null && SettlementStep.date(row.id()).equals(SettlementStep.date(previous.id()))) {
            add(Line.BROUGHT_FORWARD, change(row));
            deferred += PayoutRecord.deferredOf(row);
        }
    }

    private void onRecord(final StatementRow row) {
        if (previous == null) {
            previous = row;
            previousRecord = PayoutRecord.of(row);
            lastPayee = previousRecord.payee();
            previousBegunNs = schedule.begunNs(row);
            floorNs = previousRecord.nextStatementNs();
            add(Line.BROUGHT_FORWARD, previousRecord.due() - row.amount());
        }
    }

    /** A capture changes nothing for the merchant: the hold has taken the money. */
    private void onAnswer(final StatementRow row) {
        if (row.timestampNs() >= previousBegunNs) {
            final long back = row.kind().equals("capture") ? 0 : PastBalances.isPosting(row) ? change(row) : row.amount();
            final boolean isFee = SettlementStep.of(row.id(), account) == SettlementStep.RETURN_FEE;
            returnFees += isFee ? back : 0;
            add(isFee ? Line.FEES : Line.PAYOUTS_RETURNED, back);
            hasPostings |= back != 0;
            if (back > 0) {
                cameBack.add(SettlementStep.date(SettlementStep.of(row.id(), account) != null ? row.id() : row.otherId()));
            }
        }
    }

    private void onPosting(final StatementRow row) {
        final LocalDate date = Objects.requireNonNullElse(row.bookDate(), LocalDate.EPOCH);
        final long change = change(row);
        final Line line = schedule.plan.codes().line(row, change);
        final long loss = line == Line.PAYMENTS || OwnCredits.isOfDecision(row) ? Math.max(0, -change) : 0;
        final boolean isAfterLostRun = date.isAfter(schedule.date) && schedule.isLost() && row.timestampNs() < schedule.runs.restoredNs();
        if (isAfterLostRun && !isPaidByHand(row)) {
            laterDebits += Math.max(0, row.unconfirmedChange() - change);
        }
        if (cutoff == null ? row.timestampNs() >= cursorNs : date.isAfter(cutoff)) {
            notDue += isPaidByHand(row) ? 0 : change;
            laterFailures += isAfterLostRun ? 0 : loss;
            cursorNs = Math.min(cursorNs, row.timestampNs());
        } else if (previous == null && date.isBefore(schedule.plan.start())) {
            isDone = true;
            endsAtStart = true;
        } else {
            add(line, change);
            decided += line == Line.PAYMENTS ? 0 : loss;
            hasPostings = true;
            firstDue = row;
            lastDue = lastDue == null ? row : lastDue;
        }
    }

    /** After a restore, an operator books a lost payout again. It was paid from earlier money, so it reduces what is due at once. */
    private boolean isPaidByHand(final StatementRow row) {
        return row.creditAccountId() == schedule.plan.bankAccount() && row.code() == schedule.plan.codes().payout()
            && schedule.runs.sentBeforeRestore().isAfter(LocalDate.EPOCH);
    }

    /** Forgotten rows are in the balance. They are brought forward if all of them are known to be due. */
    private void onForgotten(final long untilNs) {
        isDone = true;
        forgottenNs = untilNs;
        if (newest != null && !areForgottenDue()) {
            fail(FORGOTTEN);
        }
    }

    /** An earlier run shows it. For the first run of a plan, a later posting that is due does. */
    private boolean areForgottenDue() {
        if (cutoff == null) {
            return forgottenNs <= cursorNs;
        }
        return schedule.isDue(forgottenNs, cutoff) || (schedule.previousNs == 0 && lastDue != null && lastDue.timestampNs() >= forgottenNs);
    }

    /** The cache is a copy of the history, so it can have the history's fault. */
    private void onUnexplained(final String what) {
        isUnexplained = true;
        fail(what + ". Delete the cache of postings. If that does not help, run suanpan audit, and rebuild the node's history");
    }

    private void fail(final String why) {
        problem = why;
        isDone = true;
    }

    private void add(final Line line, final long amount) {
        lines[line.ordinal()] += amount;
    }

    long change(final StatementRow row) {
        return row.creditAccountId() == account ? row.amount() : -row.amount();
    }

    private static boolean isPayout(final SettlementStep step) {
        return step == SettlementStep.PAYOUT || step == SettlementStep.CAPTURE || step == SettlementStep.LATE;
    }
}
