package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.settle.calculation.Calculation;
import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.confirm.MerchantRows;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.PastBalances;
import io.suanpan.backoffice.settle.stored.PayoutRecord;
import io.suanpan.backoffice.settle.stored.Step;
import io.suanpan.client.Account;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.Transfer;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Proceeds of one merchant: the sums of its postings since its last settlement. It reads the postings newest first, and keeps only a few of
 * them.
 *
 * <p>They make the lines of its statement, and the base of its reserve. The amount that is due follows from the account's balance, less the
 * proceeds that are not due yet. So money that was paid is never due again, and money that was not paid always is. The last
 * {@link PayoutRecord} only says where this statement begins.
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

    /** True if the run before has failed to pay the merchant. */
    final boolean isOverdue;

    /** Book dates of the payouts whose money has come back. */
    final List<LocalDate> cameBack = new ArrayList<>();
    /** True if the plan's start has ended the reading before any record. */
    boolean endsAtStart;
    private final long[] lines = new long[Line.ALL.size()];
    private final Schedule schedule;
    private final long account;
    /** Last book date that is due; null = {@link #cursorNs} is given. */
    private final LocalDate cutoff;

    private long cursorNs;
    /** Payments that are due, before their failures and reversals. Like refunds, those do not lower the reserve. */
    private long sales;
    private long notDue;
    /** Amount by which postings that a restore has brought back, and that came after the run, have lowered the available balance. */
    private long laterDebits;
    private boolean hasPostings;
    private StatementRow newest;
    /** Posted balances before the oldest row so far. They show a row that is missing or wrong. */
    private long debitsBefore;
    private long creditsBefore;
    /** Ends of the postings that are due; null = there are none. */
    private StatementRow firstDue;
    private StatementRow lastDue;
    private StatementRow previous;
    private PayoutRecord previousRecord = PayoutRecord.NONE;
    private long formerReserve;
    private long returnFees;
    private long previousBegunNs;
    private long floorNs;
    /** All rows from this time on were read. */
    private long reachedNs;
    private long fromNs;
    /** An account without money is done if it has no row from this time on. */
    private long emptyFromNs = NOT_EMPTY;
    private int openRows = FEW_ROWS;
    /** The node lacks rows before this time; 0 = none that are needed. */
    private long forgottenNs;
    /** Balances when the run began, if the node has forgotten all rows before that; otherwise null. */
    private PastBalances pastBalances;
    /** True if the rows that were last compared can have come from the cache of postings. */
    private boolean isOfCache;
    private boolean isDone;
    private String problem;
    private boolean isUnexplained;

    private Proceeds(final Schedule schedule, final long account, final LocalDate cutoff, final long cursorNs, final boolean isOverdue) {
        this.schedule = schedule;
        this.account = account;
        this.cutoff = cutoff;
        this.cursorNs = cursorNs;
        this.isOverdue = isOverdue;
        reachedNs = schedule.untilNs;
    }

    /** Begins the sums of the book dates up to a cutoff. */
    static Proceeds upTo(final Schedule schedule, final long account, final LocalDate cutoff, final boolean isOverdue) {
        return new Proceeds(schedule, account, cutoff, schedule.untilNs, isOverdue);
    }

    /** Begins the sums of a payout that is booked already. */
    static Proceeds of(final Schedule schedule, final long account, final PayoutRecord booked) {
        return new Proceeds(schedule, account, null, booked.nextStatementNs(), false);
    }

    boolean isDone() {
        return isDone;
    }

    /** Takes one of the {@link MerchantRows}, newest first and before any page. */
    void onRecent(final StatementRow row) {
        if (!isDone) {
            isOfCache = true;
            onRow(row);
        }
    }

    /** Notes that those were all rows from a time on. If there were none, the pages begin with the newest. */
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
        if (page == null) {
            fail("the account does not exist");
            return;
        }
        for (int i = 0; i < page.rows().size() && !isDone; i++) {
            isOfCache &= !page.hasLostRows();
            onRow(page.rows().get(i));
            isOfCache &= problem != null; // a statement has confirmed the cached rows
        }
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

    /** Whether the node has forgotten all rows before the run, so that none shows the balance. */
    boolean needsPastBalances() {
        return newest == null && forgottenNs != 0;
    }

    Statement pastBalancesRequest() {
        return PastBalances.request(account, Math.min(forgottenNs, schedule.untilNs));
    }

    void onPastBalances(final PastBalances found) {
        pastBalances = found;
        if (found == null || (found.balance() != found.debitsPending() && !areForgottenDue())) {
            fail(FORGOTTEN);
        }
    }

    private boolean seemsEmpty() {
        return newest == null && emptyFromNs != NOT_EMPTY;
    }

    /** Returns true if a row, or the balances before forgotten ones, has given the balance. Other accounts have no free money. */
    boolean hasBalance() {
        return newest != null || pastBalances != null;
    }

    /** Whether the merchant has anything to read in a statement. */
    boolean hasPostings() {
        return hasPostings;
    }

    /** Data of the last settlement; {@link PayoutRecord#NONE} if none was found. */
    PayoutRecord previousRecord() {
        return previousRecord;
    }

    StatementRow firstDue() {
        return firstDue;
    }

    StatementRow lastDue() {
        return lastDue;
    }

    /** Returns true if a row is one of the postings that are due. */
    boolean counts(final StatementRow row) {
        return firstDue != null && row.timestampNs() >= firstDue.timestampNs() && row.timestampNs() <= lastDue.timestampNs()
            && Step.of(row.id(), account) == null && !isPayout(Step.of(row.otherId(), account)) && PastBalances.isPosting(row);
    }

    /** Part of the fees that the bank has kept of returns, negative. */
    long returnFees() {
        return returnFees;
    }

    boolean hasPrevious() {
        return previous != null;
    }

    /** The last record, if another plan has made it; otherwise null. */
    Transfer ofFormerPlan() {
        return previous == null || previousRecord.controlAccount() == schedule.plan.controlAccount() ? null : previous;
    }

    /** Account of the newest movement of the reserve in the rows that were read; 0 = none. */
    long formerReserve() {
        return formerReserve;
    }

    /** Reason why the sums are not known; null = they are. */
    String problem() {
        return problem;
    }

    /** Returns true if that reason is rows that do not add up. */
    boolean isUnexplained() {
        return isUnexplained;
    }

    /** End of a message about rows that do not add up. The cache is a copy of the history, so it can have the history's fault. */
    String advice() {
        return isOfCache ? ". Delete the cache of postings. If that does not help, run suanpan audit, and rebuild the node's history"
            : ". Run suanpan audit, and rebuild the node's history";
    }

    /** Time of the first posting that is not due yet, or else of the run. */
    long cursorNs() {
        return cursorNs;
    }

    long notDue() {
        return notDue;
    }

    /** Posted balance when the run began, as far as the rows show it. */
    long balance() {
        if (newest == null) {
            return pastBalances == null ? 0 : pastBalances.balance();
        }
        return newest.creditsPosted() - newest.debitsPosted();
    }

    /** Returns true if an account has had no posting after the rows. */
    boolean endsAt(final Account now) {
        return newest != null && now.creditsPosted() == newest.creditsPosted() && now.debitsPosted() == newest.debitsPosted();
    }

    /** Time from which the postings do not count. A dry run has no beginning. */
    long untilNs() {
        return schedule.untilNs == Long.MAX_VALUE && newest != null ? newest.timestampNs() + 1 : schedule.untilNs;
    }

    /** Input of the calculation. The account is as for {@link #held}. */
    Calculation.Sums sums(final Account now, final long available, final long reserve, final long reserveDue) {
        final long free = balance() - held(now);
        // Money that no row explains can be that of forgotten sales, so it keeps a reserve.
        final long forgotten = forgottenNs == 0 ? 0 : Math.max(0, free - notDue - Arrays.stream(lines).sum());
        return new Calculation.Sums(free, Math.min(free, available + laterDebits), sales + forgotten, notDue, reserve, reserveDue);
    }

    /**
     * Money that holds reserved when the run began.
     *
     * @param now the account, or null. A hold that expires has no row, so only the account shows that
     */
    long held(final Account now) {
        if (newest == null) {
            return pastBalances == null ? 0 : pastBalances.debitsPending();
        }
        return Math.min(newest.debitsPending(), now != null && endsAt(now) ? now.debitsPending() : Long.MAX_VALUE);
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

    private void onRow(final StatementRow row) {
        if (!chain(row)) {
            isUnexplained = true;
            fail("the balances after posting " + row.id() + " do not match the account's other postings" + advice());
            return;
        }
        if (newest == null) {
            newest = row;
            if (row.ledger() != schedule.plan.ledger()) {
                fail("the account is in ledger " + Integer.toUnsignedString(row.ledger()));
                return;
            }
        }
        final Step step = Step.of(row.id(), account);
        if (row.timestampNs() < floorNs) {
            isDone = true;
        } else if (step == Step.PAYOUT) {
            onRecord(row);
        } else if (step == Step.KEEP || step == Step.RELEASE) {
            formerReserve = formerReserve != 0 ? formerReserve : step == Step.KEEP ? row.creditAccountId() : row.debitAccountId();
            add(Line.BROUGHT_FORWARD, previous != null && Step.date(row.id()).equals(Step.date(previous.id())) ? change(row) : 0);
        } else if (step != null || isPayout(Step.of(row.otherId(), account))) {
            onAnswer(row);
        } else if (PastBalances.isPosting(row)) {
            onPosting(row);
        }
    }

    private void onRecord(final StatementRow row) {
        if (previous == null) {
            previous = row;
            previousRecord = PayoutRecord.of(row);
            previousBegunNs = schedule.begunNs(row);
            floorNs = previousRecord.nextStatementNs();
            add(Line.BROUGHT_FORWARD, previousRecord.due() - row.amount());
        }
    }

    /** A capture changes nothing for the merchant: the hold has taken the money. */
    private void onAnswer(final StatementRow row) {
        if (row.timestampNs() >= previousBegunNs) {
            final long back = row.kind().equals("capture") ? 0 : PastBalances.isPosting(row) ? change(row) : row.amount();
            final boolean isFee = Step.of(row.id(), account) == Step.RETURN_FEE;
            returnFees += isFee ? back : 0;
            add(isFee ? Line.FEES : Line.PAYOUTS_RETURNED, back);
            hasPostings |= back != 0;
            if (back > 0) {
                cameBack.add(Step.date(Step.of(row.id(), account) != null ? row.id() : row.otherId()));
            }
        }
    }

    private void onPosting(final StatementRow row) {
        final LocalDate date = row.bookDate() == null ? LocalDate.EPOCH : row.bookDate();
        if (date.isAfter(schedule.date) && schedule.isLost() && row.timestampNs() < schedule.runs.restoredNs() && !isPaidByHand(row)) {
            laterDebits += Math.max(0, row.unconfirmedChange() - change(row));
        }
        if (cutoff == null ? row.timestampNs() >= cursorNs : date.isAfter(cutoff)) {
            notDue += isPaidByHand(row) ? 0 : change(row);
            cursorNs = Math.min(cursorNs, row.timestampNs());
        } else if (previous == null && date.isBefore(schedule.plan.start())) {
            isDone = true;
            endsAtStart = true;
        } else {
            final Line line = schedule.plan.codes().line(row, change(row));
            add(line, change(row));
            sales += line == Line.PAYMENTS ? Math.max(0, change(row)) : 0;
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

    private static boolean isPayout(final Step step) {
        return step == Step.PAYOUT || step == Step.CAPTURE || step == Step.LATE;
    }
}
