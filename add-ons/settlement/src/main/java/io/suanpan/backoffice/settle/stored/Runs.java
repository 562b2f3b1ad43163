package io.suanpan.backoffice.settle.stored;

import io.suanpan.backoffice.settle.calculation.Line;
import io.suanpan.backoffice.settle.calculation.Totals;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.client.Command;
import io.suanpan.client.Outcome;
import io.suanpan.client.Reason;
import io.suanpan.client.Statement;
import io.suanpan.client.StatementRow;
import io.suanpan.client.SuanpanClient;
import io.suanpan.client.Transfer;
import java.io.IOException;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * All settlements of one plan. Each leaves marks in the ledger: transfers of 0 that credit the plan's control account. Two processes that
 * make the next mark use the same id, so the ledger decides between them. Immutable.
 */
public final class Runs {
    /** Prefix of the notes that list withdrawn payouts. */
    private static final long WITHDRAWN = 0x5E772D;

    private final Books books;
    private final long control;
    /** False if the node has forgotten the oldest runs. */
    private final boolean areWhole;
    private final NavigableMap<LocalDate, Run> runs = new TreeMap<>();
    private final Set<LocalDate> delivered = new HashSet<>();
    /** Newest mark of each attribute, and the number of those of {@link RunAttribute#WATCHED}. */
    private final Map<LocalDate, Map<RunAttribute, Transfer>> attributes = new HashMap<>();
    private final Map<LocalDate, Long> watches = new HashMap<>();

    /** Newest mark of {@link RunAttribute#WITHHELD}; null = there is none. */
    private Transfer withholding;
    /** Newest mark of {@link SettlementStep#RESTORED}; null = there is none. */
    private Transfer restored;
    /** First such mark since the ledger last agreed with the bank's files; null = there is none. */
    private Transfer uncompared;
    /** Newest date that was settled at that mark. */
    private LocalDate known = LocalDate.EPOCH;

    public Runs(final Books books, final long control) {
        this.books = books;
        this.control = control;
        areWhole = books.walk(Statement.of(control).creditsOnly(), this::onRow);
        if (!areWhole && runs.isEmpty()) {
            throw new SettleException("control-account " + control + ": does not exist, or the node has forgotten its postings. "
                + "Open the account, and settle on a node with a history");
        }
    }

    /** Reads the runs within the newest marks up to a time, inside a node; 0 = up to now. They can neither read payouts nor be changed. */
    Runs(final PayoutView.Source node, final long control, final int marks, final long atNs) {
        this.books = null;
        this.control = control;
        areWhole = false;
        node.credits(control, atNs, marks).reversed().forEach(this::onRow);
    }

    /** Reads the settlements from the ledger. */
    public static Runs read(final SuanpanClient client, final long controlAccount) {
        return new Runs(new Books(client), controlAccount);
    }

    /** Oldest first. */
    public List<Run> all() {
        return List.copyOf(runs.values());
    }

    /** Run of a book date; null = it has none of its own. */
    public Run of(final LocalDate date) {
        return runs.get(date);
    }

    /** Run that has paid what a book date owes: its own, or the first after it. Null = there is none yet. */
    public Run covering(final LocalDate date) {
        return value(runs.ceilingEntry(date));
    }

    /** Newest run before a book date; null = there is none. */
    public Run before(final LocalDate date) {
        return value(runs.lowerEntry(date));
    }

    public boolean areWhole() {
        return areWhole;
    }

    public Run last() {
        return value(runs.lastEntry());
    }

    /** Newest run that has ended; null = there is none. */
    public Run lastEnded() {
        return runs.descendingMap().values().stream().filter(run -> run.state() != Run.State.BEGUN).findFirst().orElse(null);
    }

    /** Newest book date that is settled; 1970 = none is. */
    public LocalDate settled() {
        return lastEnded() == null ? LocalDate.EPOCH : lastEnded().bookDate();
    }

    /** Returns true if the ledger was restored, and can lack runs about which no operator has told it. */
    public boolean mayLackRuns() {
        return books.epochNs() > Math.max(restoredNs(), runs.isEmpty() ? 0 : last().begunNs());
    }

    /** Newest book date whose bank file the bank got before a restore; 1970 = none. */
    public LocalDate sentBeforeRestore() {
        return LocalDate.ofEpochDay(restored == null ? 0 : restored.userData32());
    }

    /** Returns true if a restore has lost dates, they are settled again, and nobody has compared them with the bank's files. */
    public boolean awaitsComparison() {
        return uncompared != null && sentBeforeRestore().isAfter(known) && !settled().isBefore(sentBeforeRestore());
    }

    /** Newest date that the restore has not lost, if it {@link #awaitsComparison}. */
    public LocalDate knownAtRestore() {
        return known;
    }

    /** Time from which an operator can have booked payouts of the lost dates, if it {@link #awaitsComparison}. */
    public long uncomparedNs() {
        return Math.min(uncompared.timestampNs(), books.epochNs() == 0 ? Long.MAX_VALUE : books.epochNs());
    }

    /** Returns true if the bank file of a run is known to have appeared. */
    public boolean isDelivered(final Run run) {
        return delivered.contains(run.bookDate()) || run.paidOutNs() != 0 || !run.bookDate().isAfter(sentBeforeRestore());
    }

    /** Tries to begin the run that follows the last one. Returns the runs as they are afterwards. */
    public Runs begin(final SettlementPlan plan, final LocalDate date, final long fingerprint) {
        final UUID id = books.attempt(SettlementStep.BEGIN, runs.isEmpty() ? LocalDate.EPOCH : runs.lastKey(), control, 0).id();
        return mark(plan, plan.bankAccount(), Command.transfer().id(id).userData32((int) date.toEpochDay()).userData64(fingerprint));
    }

    /** Tries to give an unfinished run another plan. A process with the old plan can then no longer end it. */
    public Runs replan(final SettlementPlan plan, final Run run, final long fingerprint) {
        releaseWithdrawn(run);
        return mark(plan, run.bankAccount(), nextTurn(run).userData64(fingerprint));
    }

    /**
     * Tries to take the payouts of some merchants out of an unfinished run. The mark names their list. No process that has read the run
     * before can then end it, and every other one first calls {@link #releaseWithdrawn}. So no bank file has a released hold.
     */
    public Runs withdraw(final SettlementPlan plan, final Run run, final long[] merchants) {
        final long series = UUID.randomUUID().getLeastSignificantBits();
        books.require("a note to account " + NoteAccount.account(plan.ledger()),
            NoteAccount.notes(id -> NoteAccount.note(plan, id), NoteAccount.ids(WITHDRAWN, series), merchants));
        return mark(plan, run.bankAccount(), nextTurn(run).userData64(run.plan()).userData128(new UUID(0, series)));
    }

    /** Releases the holds that the newest mark of an unfinished run has withdrawn. */
    public void releaseWithdrawn(final Run run) {
        final long series = run.state() == Run.State.BEGUN && run.turn() != null ? run.turn().userData128().getLeastSignificantBits() : 0;
        final long[] merchants = series == 0 ? null : NoteAccount.numbers(books, control, NoteAccount.ids(WITHDRAWN, series));
        if (merchants != null) {
            books.send(LongStream.of(merchants).mapToObj(merchant -> Command.release(SettlementStep.PAYOUT.id(run.bookDate(), merchant))
                .id(SettlementStep.GIVE_BACK.id(run.bookDate(), merchant)).userData32(PayoutReader.OF_FILE)).toList());
        }
    }

    /** Tries to end a run with the files of this process. */
    public Runs end(final SettlementPlan plan, final Run run, final Totals sums, final long bankFile, final long problems,
        final int nonce) {
        books.send(
            List.of(attributeMark(plan, run, RunAttribute.SHORT_IDS, 0), attributeMark(plan, run, RunAttribute.SUMS, sums.line(Line.FEES))
                .userData128(new UUID(sums.line(Line.PAYMENTS), sums.line(Line.REFUNDS) + sums.line(Line.CHARGEBACKS)))));
        return mark(plan, run.bankAccount(), nextTurn(run).userData32(nonce).userData64(sums.total())
            .userData128(new UUID(bankFile, sums.payouts() << Integer.SIZE | problems)));
    }

    public Runs paidOut(final SettlementPlan plan, final Run run) {
        return mark(plan, run.bankAccount(),
            Command.transfer().id(books.attempt(SettlementStep.PAID_OUT, run.bookDate(), control, 0).id()));
    }

    public void markDelivered(final SettlementPlan plan, final Run run) {
        mark(plan, run.bankAccount(), Command.transfer().id(books.attempt(SettlementStep.DELIVERED, run.bookDate(), control, 0).id()));
    }

    /** Notes whether the bank files of some runs have left the output directory. After a decline, the next run tries again. */
    public void markTaken(final SettlementPlan plan, final List<Run> some, final boolean isTaken) {
        some.forEach(run -> books.send(attributeMark(plan, run, RunAttribute.TAKEN, isTaken ? 1 : 0)));
    }

    /** Identity of the ledger, as text. */
    public String identity() {
        return books.identity();
    }

    /** Notes {@link #sentBeforeRestore}. A later note replaces it. */
    public Runs markRestored(final SettlementPlan plan, final LocalDate sent) {
        final LocalDate day = LocalDate.ofEpochDay(TimeUnit.NANOSECONDS.toDays(books.epochNs()));
        final int first = restored != null && SettlementStep.date(restored.id()).equals(day) ? SettlementStep.attempt(restored.id()) + 1
            : 0;
        return mark(plan, plan.bankAccount(),
            Command.transfer().id(books.attempt(SettlementStep.RESTORED, day, control, first).id()).userData32((int) sent.toEpochDay()));
    }

    /** Time of the operator's word on the last restore; 0 = there is none. */
    public long restoredNs() {
        return restored == null ? 0 : restored.timestampNs();
    }

    Transfer withholding() {
        return withholding;
    }

    /** Returns true if a run can have notes of {@link UnpaidReason}. */
    public boolean hasUnpaidMerchants(final Run run) {
        return run.problems() > 0 || attribute(run, RunAttribute.UNLISTED) > 0 || attribute(run, RunAttribute.WAITING) >= 0;
    }

    public boolean hasShortIds(final Run run) {
        return attribute(run, RunAttribute.SHORT_IDS) >= 0;
    }

    /** Returns true if a payout has left its usual way, and no review has closed its run. */
    public boolean hasUnusualPayouts() {
        return runs.values().stream().anyMatch(run -> isWatched(run, RunAttribute.CLOSED));
    }

    /** Returns true if the bank should have executed the file of a run before a day, and has said nothing about it. */
    public boolean isUnheard(final SettlementPlan plan, final Run run, final LocalDate today) throws IOException {
        return run.state() == Run.State.SETTLED && plan.isOverdue(run.begin().bookDate(), today)
            && isUnanswered(plan, run);
    }

    /** Returns true if the bank has said nothing about the file of a run. */
    public boolean isUnanswered(final SettlementPlan plan, final Run run) throws IOException {
        if (attribute(run, RunAttribute.ACCEPTED) >= 0) {
            return false;
        }
        final Set<PayoutState> states = EnumSet.of(PayoutState.WRITTEN);
        new PayoutBook(books, plan).walk(this, run, payouts -> payouts.forEach(payout -> states.add(payout.state())));
        return states.size() == 1;
    }

    /** Value of an attribute; -1 = the run has none. */
    public long attribute(final Run run, final RunAttribute attribute) {
        final Transfer mark = newest(run, attribute);
        return mark == null ? -1 : attribute == RunAttribute.WATCHED ? watches.get(run.bookDate()) : mark.userData64();
    }

    /** Newest mark of an attribute; null = the run has none. */
    Transfer newest(final Run run, final RunAttribute attribute) {
        return attributes.getOrDefault(run.bookDate(), Map.of()).get(attribute);
    }

    /** Returns true if a payout of the run has left its usual way since the last review with an end. */
    public boolean isWatched(final Run run, final RunAttribute end) {
        return attribute(run, RunAttribute.WATCHED) > Math.max(attribute(run, end), attribute(run, RunAttribute.CLOSED));
    }

    public void endWatch(final SettlementPlan plan, final Run run, final RunAttribute end) {
        books.require("a mark", List.of(attributeMark(plan, run, end, attribute(run, RunAttribute.WATCHED))));
    }

    /** First day whose statement decides payouts; null = no statement was booked. */
    public LocalDate firstStatement() {
        return attributes.values().stream().filter(ofRun -> ofRun.containsKey(RunAttribute.STATEMENTS))
            .map(ofRun -> LocalDate.ofEpochDay(ofRun.get(RunAttribute.STATEMENTS).userData64())).min(LocalDate::compareTo).orElse(null);
    }

    public Command attributeMark(final SettlementPlan plan, final Run run, final RunAttribute attribute, final long number) {
        final UUID id = SettlementStep.ATTRIBUTE.id(run.bookDate(), UUID.randomUUID().getLeastSignificantBits() & Long.MAX_VALUE,
            attribute.ordinal());
        return asMark(plan, run.bankAccount(), Command.transfer().id(id).userData64(number));
    }

    /** Sets an attribute. Returns the runs as they are afterwards. */
    public Runs with(final SettlementPlan plan, final Run run, final RunAttribute attribute, final long number) {
        return mark(plan, run.bankAccount(), attributeMark(plan, run, attribute, number));
    }

    /** Passes on the holds of the payouts in a run's bank file, with their present status. */
    public <E extends Exception> void payouts(final Run run, final Books.RowReader<E> reader) throws E {
        this.<E>holds(run, run.begunNs(), run.settledNs(), hold -> {
            if (!wasWithdrawn(run, hold)) {
                reader.onRow(hold);
            }
        });
    }

    /** Passes on the holds that a slower process has made after the run was settled. No bank file has them. */
    public void strays(final Run run, final Consumer<StatementRow> reader) {
        holds(run, run.settledNs(), 0, reader::accept);
    }

    /** Counts the payouts of a run by the bank's answers. Reads each of them. */
    public Answers answers(final Run run) {
        final long[] counts = new long[3];
        payouts(run, hold -> {
            counts[0]++;
            counts[1] += hold.isOpen() ? 1 : 0;
            counts[2] += hold.remaining();
        });
        return new Answers(counts[0], counts[1], counts[2]);
    }

    private <E extends Exception> void holds(final Run run, final long fromNs, final long toNs, final Books.RowReader<E> reader) throws E {
        final LocalDate date = run.bookDate();
        final Statement rows = Statement.of(run.bankAccount()).creditsOnly().fromNs(fromNs).toNs(toNs);
        final boolean isWhole = books.walk(rows, row -> {
            if (row.amount() > 0 && PayoutRecord.of(row).controlAccount() == control
                && row.id().equals(SettlementStep.PAYOUT.id(date, row.debitAccountId()))) {
                reader.onRow(row);
            }
        });
        if (!isWhole) {
            throw new SettleException("the node has forgotten payouts of " + date + ". If its history is damaged, rebuild it");
        }
    }

    private boolean wasWithdrawn(final Run run, final Transfer hold) {
        if (!run.wasReplanned() || !hold.status().equals("released")) {
            return false;
        }
        final Transfer release = books.record(SettlementStep.GIVE_BACK.id(run.bookDate(), hold.debitAccountId()));
        return release.result() == Reason.OK && release.timestampNs() < run.settledNs();
    }

    private Command nextTurn(final Run run) {
        final int first = run.turn() == null ? 0 : SettlementStep.attempt(run.turn().id()) + 1;
        return Command.transfer().id(books.attempt(SettlementStep.TURN, run.bookDate(), control, first).id());
    }

    private Command asMark(final SettlementPlan plan, final long bank, final Command mark) {
        return mark.debitAccountId(bank).creditAccountId(control).amount(0).ledger(plan.ledger()).code(plan.codes().payout());
    }

    private Runs mark(final SettlementPlan plan, final long bank, final Command mark) {
        final Outcome outcome = books.send(asMark(plan, bank, mark));
        if (!Books.isDone(outcome) && !outcome.text().startsWith("exists")) {
            throw Books.declined("a transfer of 0 from bank-account " + bank + " to control-account " + control, outcome);
        }
        return new Runs(books, control);
    }

    private void onRow(final Transfer row) {
        final SettlementStep step = SettlementStep.of(row.id(), control);
        if (step == SettlementStep.BEGIN) {
            runs.put(LocalDate.ofEpochDay(row.userData32()), new Run(row, null, 0));
            if (LocalDate.ofEpochDay(row.userData32()).isAfter(sentBeforeRestore())) { // earlier releases have compared nothing
                uncompared = null;
            }
        } else if (step == SettlementStep.TURN) {
            runs.computeIfPresent(SettlementStep.date(row.id()), (date, run) -> new Run(run.begin(), row, 0));
        } else if (step == SettlementStep.PAID_OUT) {
            runs.computeIfPresent(SettlementStep.date(row.id()), (date, run) -> new Run(run.begin(), run.turn(), row.timestampNs()));
        } else if (step == SettlementStep.DELIVERED) {
            delivered.add(SettlementStep.date(row.id()));
        } else if (step == SettlementStep.RESTORED) {
            restored = row;
            if (uncompared == null) {
                uncompared = row;
                known = settled();
            }
        } else if (row.id().equals(
            SettlementStep.ATTRIBUTE.id(LocalDate.EPOCH, SettlementStep.account(row.id()), RunAttribute.WITHHELD.ordinal()))) {
            withholding = row;
        } else if (SettlementStep.of(row.id()) == SettlementStep.ATTRIBUTE && RunAttribute.of(row.id()) != null) {
            final RunAttribute attribute = RunAttribute.of(row.id());
            attributes.computeIfAbsent(SettlementStep.date(row.id()), _ -> new EnumMap<>(RunAttribute.class)).put(attribute, row);
            watches.merge(SettlementStep.date(row.id()), attribute == RunAttribute.WATCHED ? 1L : 0L, Long::sum);
            if (attribute == RunAttribute.COMPARED) {
                uncompared = null;
            }
        }
    }

    private static <T> T value(final Map.Entry<?, T> entry) {
        return entry == null ? null : entry.getValue();
    }

    /** Number of a run's payouts, and number and sum of those without a final answer. */
    public record Answers(long all, long open, long openAmount) {}
}
