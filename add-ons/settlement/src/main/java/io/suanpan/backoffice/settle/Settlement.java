package io.suanpan.backoffice.settle;

import io.suanpan.backoffice.day.DayPostings;
import io.suanpan.backoffice.reconcile.ReconcileProgress;
import io.suanpan.backoffice.settle.bank.LostPayouts;
import io.suanpan.backoffice.settle.bank.Outbox;
import io.suanpan.backoffice.settle.bank.SettleProgress;
import io.suanpan.backoffice.settle.confirm.Confirmations;
import io.suanpan.backoffice.settle.plan.Merchant;
import io.suanpan.backoffice.settle.plan.MerchantList;
import io.suanpan.backoffice.settle.plan.SettlementPlan;
import io.suanpan.backoffice.settle.stored.Books;
import io.suanpan.backoffice.settle.stored.Payees;
import io.suanpan.backoffice.settle.stored.Run;
import io.suanpan.backoffice.settle.stored.RunAttribute;
import io.suanpan.backoffice.settle.stored.Runs;
import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.backoffice.settle.stored.SettlementStep;
import io.suanpan.backoffice.settle.stored.Sources;
import io.suanpan.client.Account;
import io.suanpan.client.Command;
import io.suanpan.client.Flag;
import io.suanpan.client.SuanpanClient;
import io.suanpan.input.file.BadInputException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Settlement of closed book dates by a plan. A run has three steps: it marks its beginning in the ledger, reserves the payouts, and marks
 * its end. Only then do its files appear. Runs of a plan follow each other by date, and none begins before the last one has ended.
 *
 * <p>Every step can be killed, repeated, or done by two processes at once. One thread.
 */
public final class Settlement {
    /** Passes until the bank file must have all holds. Only a withdrawn payout, or another process, makes a second one necessary. */
    private static final int PASSES = 4;
    private static final int STRAY_DAYS = 7;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Books books;
    private final SettlementPlan plan;
    private final SettleProgress progress;
    private final Outbox outbox;
    private DayPostings days = new DayPostings(null, ReconcileProgress.NONE);
    private boolean takesChangedPlan;

    /** Creates a settlement. The client stays open. */
    public Settlement(final SuanpanClient client, final SettlementPlan plan, final SettleProgress progress) {
        this.books = new Books(client);
        this.plan = plan;
        this.progress = progress;
        this.outbox = new Outbox(plan);
    }

    /** Takes the postings from a reader that keeps them, or shows its progress. */
    public Settlement reading(final DayPostings value) {
        days = value;
        return this;
    }

    /** Lets an interrupted run go on, although the plan has changed since. Merchants that it has settled keep their amounts. */
    public Settlement takingChangedPlan() {
        takesChangedPlan = true;
        return this;
    }

    /**
     * Settles a book date, with all earlier ones that were left out.
     *
     * @throws SettleException   if it cannot be settled now
     * @throws BadInputException if the list of merchants is not valid
     * @throws IOException       if the files cannot be written
     */
    public SettleReport run(final LocalDate date) throws IOException {
        final String newestFile = outbox.newestDate(books.identity());
        Runs runs = knownRuns();
        final List<Path> returned = outbox.setAsideReturned(runs);
        if (!returned.isEmpty()) {
            throw new SettleException(describe(returned.get(0)) + " Run this command again to settle");
        }
        final List<Path> late = outbox.publish(runs);
        if (isSettled(runs, date)) {
            return SettleReport.ofEarlier(plan, date, runs.covering(date), late).withTask(carryOverAfter(runs));
        }
        requireReady(runs, date, newestFile);
        if (runs.awaitsComparison()) {
            return new SettleReport(SettleReport.Outcome.WAITS_FOR_COMPARISON, plan, date, null, null, late);
        }
        for (final Run earlier : runs.all()) { // a slower process may have been killed before it could do that
            if (earlier.equals(runs.before(date))
                || (earlier.wasReplanned() && earlier.bookDate().plusDays(STRAY_DAYS).isAfter(runs.last().bookDate()))) {
                releaseStrays(runs, earlier);
            }
        }
        try (MerchantList merchants = MerchantList.read(plan)) {
            final Run before = runs.before(date);
            final String unconfirmable = Confirmations.task(confirmations(date.plusDays(1)).carryOver(plan, merchants, days,
                before == null ? Schedule.firstOfFirstRun(plan, date) : plan.firstUnsettled(before.bookDate())));
            if (runs.of(date) == null && waitsForBills(runs, date, merchants)) {
                return new SettleReport(SettleReport.Outcome.WAITS_FOR_NIGHT, plan, date, null, null, late).withTask(unconfirmable);
            }
            MerchantChunk.Mode mode = runs.of(date) == null ? MerchantChunk.Mode.FIRST : MerchantChunk.Mode.AGAIN;
            runs = begun(runs, date, merchants.fingerprint());
            for (int i = 0; i < PASSES && !isSettled(runs, date); i++) {
                final SettleReport report = pass(runs, date, merchants, mode);
                if (report != null) {
                    return report.withTask(unconfirmable);
                }
                runs = runs();
                requirePlan(runs, date, merchants.fingerprint());
                mode = MerchantChunk.Mode.AGAIN;
            }
        }
        if (!isSettled(runs, date)) {
            throw new SettleException("the ledger has payouts of " + date + " for merchants that " + plan.merchants()
                + " does not have. An interrupted run has reserved them: put these merchants back, and run it with --changed-plan");
        }
        releaseStrays(runs, runs.of(date));
        return SettleReport.ofEarlier(plan, date, runs.covering(date), outbox.publish(runs));
    }

    /** An earlier release can have settled all dates. Until its merchants have the flag, a withdrawal can take what it has withheld. */
    private String carryOverAfter(final Runs runs) throws IOException {
        if (runs.last().state() == Run.State.BEGUN || runs.awaitsComparison()) {
            return null;
        }
        try (MerchantList merchants = MerchantList.read(plan)) {
            final String task = Confirmations
                .task(confirmations(runs.settled().plusDays(1)).carryOver(plan, merchants, days, plan.firstUnsettled(runs.settled())));
            final boolean isOfOther = runs.last().firstPlan() != merchants.fingerprint()
                && outbox.newestDate(books.identity()).compareTo(runs.settled().toString()) < 0;
            return task != null || !isOfOther ? task : "control-account " + plan.controlAccount() + " has settled " + runs.settled()
                + " with another list or plan, and " + plan.output() + " has no file of it. If these are two plans, give this one a "
                + "control-account of its own: its merchants are not paid";
        }
    }

    /**
     * A date has one bank file, so it waits for its first bill. The bills of other channels, and any bill once the next date is closed,
     * delay only their own money. A date whose file the bank has got before a restore needs its bills again. After an upgrade, the
     * end-of-day run comes first.
     */
    private boolean waitsForBills(final Runs runs, final LocalDate date, final MerchantList merchants) throws IOException {
        final Sources sources = confirmations(date.plusDays(1)).sources();
        if (sources.lacksFirstDates()) {
            return true;
        }
        final boolean isLost = !date.isAfter(runs.sentBeforeRestore());
        if (plan.paysWithoutBills() || sources.channels().anyMatch(range -> sources.covers(range.source(), date))
            || (!isLost && books.isClosed(plan.controlAccount(), date.plusDays(1)))) {
            return false;
        }
        if (sources.channels().findAny().isPresent()) {
            return true;
        }
        // No end-of-day run has named a channel yet, so only the money shows whether one is to come.
        return (isLost || runs.last() == null) && !dryPass(runs, date, merchants).unreconciled.isEmpty();
    }

    private SettlementPass dryPass(final Runs runs, final LocalDate date, final MerchantList merchants) throws IOException {
        final SettlementPass pass = new SettlementPass(books, days, plan, runs, date, MerchantChunk.Mode.DRY,
            confirmations(date.plusDays(1)).sources());
        pass.run(merchants, null, progress);
        return pass;
    }

    private Confirmations confirmations(final LocalDate today) {
        return new Confirmations(books, plan.ledger(), List.of(plan), today);
    }

    /**
     * Takes an operator's word that a merchant may be paid to the bank account in its row.
     *
     * @throws BadInputException if the list lacks the merchant, or has another bank account
     */
    public void confirmPayee(final long account, final String bankAccount) throws IOException {
        final List<Merchant> rows = new ArrayList<>();
        MerchantList.forEach(plan, some -> some.stream().filter(row -> row.fault() == null && row.account() == account).forEach(rows::add));
        if (rows.isEmpty()) {
            throw new BadInputException("--confirm-payee: " + plan.merchants() + " has no valid row for account " + account);
        }
        if (!rows.getFirst().party().account().equalsIgnoreCase(bankAccount.replace(" ", ""))) {
            throw new BadInputException(
                "--bank-account: " + plan.merchants() + " has " + rows.getFirst().party().account() + " for account "
                    + account + ". Nothing was confirmed. Fix the one that is wrong");
        }
        Payees.confirm(books, plan.ledger(), rows.getFirst());
    }

    /** Renames the bank files that have come back into the output directory. Returns a message for each that an operator must look at. */
    public List<String> setAsideReturnedFiles() throws IOException {
        outbox.setAsideReturned(runs());
        return outbox.returned().stream().map(Settlement::describe).toList();
    }

    private static String describe(final Path returned) {
        return "a bank file has reappeared after it was moved away, and would pay twice. It is renamed to " + returned
            + ". Make sure that it was not sent again, and delete it. If the bank never got it, use --rewrite bank-file.";
    }

    /** Calculates what {@link #run} would pay now. Changes nothing, and writes no file. */
    public SettleReport dryRun(final LocalDate date) throws IOException {
        final String newestFile = outbox.newestDate(books.identity());
        final Runs runs = runs();
        if (isSettled(runs, date)) {
            return SettleReport.ofEarlier(plan, date, runs.covering(date), List.of());
        }
        final Account bank = requireReady(runs, date, newestFile);
        try (MerchantList merchants = MerchantList.read(plan)) {
            final SettlementPass pass = dryPass(runs, date, merchants);
            final long available = bank.available().orElse(Long.MAX_VALUE);
            if (runs.of(date) == null && available < pass.totals.total()) {
                pass.problems.add("bank-account " + bank.id(),
                    "has only " + plan.money(available) + ", so some payouts would be declined");
            }
            return new SettleReport(SettleReport.Outcome.DRY_RUN, plan, date, null, pass, List.of());
        }
    }

    /**
     * Writes files of a settled date again. Moves no money.
     *
     * @param withBankFile whether the bank file is one of them. It must have the bytes of the first, and the bank must not have answered
     */
    public SettleReport rewrite(final LocalDate date, final boolean withBankFile) throws IOException {
        final Runs runs = knownRuns();
        final Run run = runs.of(date);
        if (run == null || run.state() == Run.State.BEGUN) {
            throw new SettleException(date + " has no finished settlement of its own, so it has no files. See settle --status");
        }
        final List<Path> files = new ArrayList<>(outbox.publish(runs));
        if (withBankFile && files.stream().anyMatch(file -> file.getFileName().toString().startsWith(Outbox.PAYOUTS + date))) {
            return SettleReport.ofEarlier(plan, date, run, files); // it was not lost: a killed run had left it behind
        }
        if (withBankFile && !date.isAfter(runs.sentBeforeRestore())) {
            throw new SettleException("according to --after-restore, the bank has the file of " + date + ". A second one would pay twice");
        }
        if (withBankFile && !runs.isUnanswered(plan, run)) {
            throw new SettleException(
                "the bank has answered payouts of " + date + ", so it has the file. A second one would pay them twice");
        }
        final Path stage = outbox.stage(LocalDate.EPOCH, nonce());
        try (MerchantList merchants = MerchantList.read(plan)) {
            final SettlementPass pass = new SettlementPass(books, days, plan, runs, date, MerchantChunk.Mode.REWRITE,
                Sources.read(books, plan.ledger()));
            pass.run(merchants, stage, progress);
            if (withBankFile && pass.bankFile != run.bankFile()) {
                throw new SettleException(
                    "the bank file of " + date + " would differ from the first. Use the plan and the merchants of that "
                        + "run. If the bank never got the file, you can instead --decide it as rejected");
            }
            if (withBankFile) {
                runs.markDelivered(plan, run); // the lost directory may come back
            }
            if (withBankFile && runs.attribute(run, RunAttribute.TAKEN) > 0) {
                runs.markTaken(plan, List.of(run), false);
            }
            files.addAll(outbox.move(stage, withBankFile));
            return new SettleReport(SettleReport.Outcome.REWRITTEN, plan, date, run, pass, files);
        } finally {
            outbox.discard(stage);
        }
    }

    /**
     * Lets a restored ledger settle again. Dates whose bank files the bank already has are then settled without one.
     *
     * @param sent newest book date whose bank file the bank has got; null = it has got none
     */
    public void afterRestore(final LocalDate sent) throws IOException {
        final Runs runs = runs();
        if (sent != null && !books.isClosed(plan.controlAccount(), sent)) {
            throw new SettleException("book date " + sent + " is not closed. Send the lost payments and day-cuts again first");
        }
        final LocalDate date = sent == null ? LocalDate.EPOCH : sent;
        if (!runs.markRestored(plan, date).sentBeforeRestore().equals(date)) {
            throw new SettleException("another process has just specified another date. Find out which is right, and run it again");
        }
        outbox.forgetNewest();
    }

    /**
     * Ends a restore that has lost dates. See {@link LostPayouts#confirm}.
     *
     * @param files tables with the {@code payout_id} and the {@code amount} of each payout that the bank has got for those dates
     */
    public void confirmRestore(final List<Path> files) throws IOException {
        final Runs runs = knownRuns();
        requireLostDates(runs, LocalDate.MAX);
        if (runs.awaitsComparison()) {
            new LostPayouts(books, plan, runs).confirm(files);
        }
    }

    private static void requireLostDates(final Runs runs, final LocalDate date) {
        final LocalDate sent = runs.sentBeforeRestore();
        if (date.isAfter(sent) && sent.isAfter(runs.settled())) {
            throw new SettleException("the bank got the file of " + sent
                + " before the restore, and a later date would pay that money again. Settle the lost dates first, oldest first");
        }
    }

    private Runs knownRuns() {
        final Runs runs = runs();
        if (runs.mayLackRuns()) {
            throw new SettleException("the ledger was restored at " + Instant.EPOCH.plusNanos(books.epochNs())
                + ", so it may not know settlements that the bank has paid. Ask the bank for the newest file that it has got, and run "
                + "settle --after-restore with that book date, or with none. See \"After a restore\" in docs/operate/settle.md");
        }
        return runs;
    }

    private Runs runs() {
        return new Runs(books, plan.controlAccount());
    }

    private static boolean isSettled(final Runs runs, final LocalDate date) {
        return runs.covering(date) != null && runs.covering(date).state() != Run.State.BEGUN;
    }

    /** Returns the bank's account. */
    private Account requireReady(final Runs runs, final LocalDate date, final String newestFile) {
        requireTurn(runs, date);
        requireLostDates(runs, date);
        if (newestFile.compareTo(runs.settled().toString()) > 0) {
            throw new SettleException(
                plan.output() + " has contained files of " + newestFile + ", but the ledger has not settled that date with this "
                    + "plan. If the ledger was restored, the bank may have paid them: see \"After a restore\" in docs/operate/settle.md. "
                    + "Otherwise give the plan its own output directory");
        }
        final List<Account> accounts = books.accounts(plan.bankAccount(), plan.controlAccount());
        if (accounts.stream().anyMatch(account -> account == null || account.ledger() != plan.ledger())) {
            throw new SettleException("bank-account " + plan.bankAccount() + " and control-account " + plan.controlAccount()
                + " must both be open in ledger " + plan.ledger());
        }
        if (accounts.stream().anyMatch(account -> Stream.of(Flag.CLOSED, Flag.DEBIT_FROZEN, Flag.CREDIT_FROZEN).anyMatch(account::has))) {
            throw new SettleException("bank-account " + plan.bankAccount() + " or control-account " + plan.controlAccount()
                + " is frozen or closed, so nothing can be paid");
        }
        if (!books.isClosed(plan.controlAccount(), date)) {
            throw new SettleException("book date " + date + " is not closed. Settle it after the next day_cut");
        }

        if (plan.paysWithoutBills() && confirmations(date.plusDays(1)).sources().channels().map(Sources.Range::reported)
            .max(LocalDate::compareTo).filter(reported -> !reported.isAfter(date)).isPresent()) {
            throw new BadInputException(plan.file() + ": has missing-bill = pay, but its currency has a channel, and no end-of-day run has "
                + "looked for the bill of " + date + ", which can deny sales. Remove that setting, and run suanpan night. If the "
                + "channel sends no more bills, use settle --confirm-source");
        }
        return accounts.get(0);
    }

    private static void requireTurn(final Runs runs, final LocalDate date) {
        final Run last = runs.last();
        if (last != null && last.state() == Run.State.BEGUN && !last.bookDate().equals(date)) {
            throw new SettleException("the settlement of " + last.bookDate() + " is not finished. Run it again first, or wait for it");
        }
    }

    /** Begins the run, unless it has begun, or another process has settled the date meanwhile. */
    private Runs begun(final Runs found, final LocalDate date, final long fingerprint) {
        Runs runs = found;
        while (runs.covering(date) == null) {
            final int before = runs.all().size();
            runs = runs.begin(plan, date, fingerprint);
            if (runs.all().size() == before) {
                throw new SettleException(
                    "control-account " + plan.controlAccount() + ": its statement does not show the mark of this run");
            }
            requireTurn(runs, date);
        }
        if (takesChangedPlan && !isSettled(runs, date) && runs.of(date).plan() != fingerprint) {
            if (runs.of(date).bankAccount() != plan.bankAccount()) {
                throw new SettleException("the settlement of " + date + " has begun with bank-account " + runs.of(date).bankAccount()
                    + ". Finish it with that account");
            }
            runs = runs.replan(plan, runs.of(date), fingerprint);
        }
        requirePlan(runs, date, fingerprint);
        return runs;
    }

    private static void requirePlan(final Runs runs, final LocalDate date, final long fingerprint) {
        if (!isSettled(runs, date) && runs.of(date).plan() != fingerprint) {
            throw new SettleException(
                "the settlement of " + date + " has begun with another plan or other merchants. Finish it with the original files. "
                    + "Or make sure that it runs nowhere else, and add --changed-plan");
        }
    }

    /** Makes a pass, and tries to end the run. Null = another process has ended it, or the files do not have the right payouts. */
    private SettleReport pass(final Runs runs, final LocalDate date, final MerchantList merchants, final MerchantChunk.Mode mode)
        throws IOException {
        runs.releaseWithdrawn(runs.of(date));
        final int nonce = nonce();
        final Confirmations confirmations = confirmations(runs.of(date).begin().bookDate());
        final SettlementPass pass = new SettlementPass(books, days, plan, runs, date, mode, confirmations.sources());
        final Path stage = outbox.stage(date, nonce);
        boolean isWhole = false;
        try {
            pass.run(merchants, stage, progress);
            outbox.force(stage);
            isWhole = pass.isWhole();
        } catch (final IOException e) {
            if (!isSettled(runs(), date)) { // otherwise the process that has ended the run has deleted this directory
                throw e;
            }
        } finally {
            if (!isWhole) {
                outbox.discard(stage);
            }
        }
        if (!pass.inDoubt.isEmpty()) {
            runs.withdraw(plan, runs.of(date), pass.inDoubt.toLongArray());
        }
        if (!isWhole) {
            return null;
        }
        confirmations.noteUnreconciled(plan.controlAccount(), pass.unreconciled.values());
        if (pass.waitsSince != null) {
            runs.with(plan, runs.of(date), RunAttribute.WAITING, pass.waitsSince.toEpochDay());
        }
        if (pass.unexplained > 0) {
            runs.with(plan, runs.of(date), RunAttribute.UNEXPLAINED, pass.unexplained);
        }
        final Runs ended = runs.end(plan, runs.of(date), pass.totals, pass.bankFile, pass.problems.count(), nonce);
        final List<Path> files = outbox.publish(ended);
        return ended.of(date).nonce() == nonce ? new SettleReport(SettleReport.Outcome.SETTLED, plan, date, null, pass, files) : null;
    }

    private void releaseStrays(final Runs runs, final Run run) {
        if (run != null) {
            runs.strays(run, hold -> {
                if (hold.isOpen()) {
                    books.send(Command.release(hold.id()).id(SettlementStep.GIVE_BACK.id(run.bookDate(), hold.debitAccountId())));
                }
            });
        }
    }

    private static int nonce() {
        return RANDOM.nextInt() | 1;
    }
}
