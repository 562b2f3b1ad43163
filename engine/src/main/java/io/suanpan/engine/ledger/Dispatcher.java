package io.suanpan.engine.ledger;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Operations;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.RowMemory;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ledger.answers.LegRows;
import io.suanpan.engine.ledger.answers.Reads;
import io.suanpan.engine.ledger.answers.ResultWriter;
import io.suanpan.engine.ledger.books.Books;
import io.suanpan.engine.ledger.books.IdIndex;
import io.suanpan.engine.ledger.cache.Lookahead;
import io.suanpan.engine.ledger.cache.OpenBatch;
import io.suanpan.engine.ledger.orders.Orders;
import io.suanpan.engine.ledger.recall.Recalls;
import io.suanpan.engine.ledger.rules.AccountRules;
import io.suanpan.engine.ledger.rules.Attempts;
import io.suanpan.engine.ledger.rules.BareRecords;
import io.suanpan.engine.ledger.rules.CaptureRules;
import io.suanpan.engine.ledger.rules.Confinement;
import io.suanpan.engine.ledger.rules.ConfirmationRules;
import io.suanpan.engine.ledger.rules.ControlRules;
import io.suanpan.engine.ledger.rules.Evaluation;
import io.suanpan.engine.ledger.rules.FeeRuleRules;
import io.suanpan.engine.ledger.rules.HoldRules;
import io.suanpan.engine.ledger.rules.Idempotency;
import io.suanpan.engine.ledger.rules.IncrementRules;
import io.suanpan.engine.ledger.rules.LegRules;
import io.suanpan.engine.ledger.rules.LegWalk;
import io.suanpan.engine.ledger.rules.NameRules;
import io.suanpan.engine.ledger.rules.PostingChecks;
import io.suanpan.engine.ledger.rules.RecordWriter;
import io.suanpan.engine.ledger.rules.References;
import io.suanpan.engine.ledger.rules.RefundRules;
import io.suanpan.engine.ledger.rules.Releases;
import io.suanpan.engine.ledger.rules.ReverseRules;
import io.suanpan.engine.ledger.rules.SingleRules;
import io.suanpan.engine.ledger.rules.TransferRules;
import io.suanpan.engine.ledger.rules.VelocityRules;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Dispatches a single command to the rules of its operation, which apply it if all checks pass. Then writes its result.
 * {@link Ledger} and {@link Chains} decide which command is next.
 */
final class Dispatcher {
    private static final int TRANSFER = Operation.TRANSFER.number();
    private static final int HOLD = Operation.HOLD.number();
    private static final int RELEASE = Operation.RELEASE.number();
    private static final int PAY_ORDER = Operation.PAY_ORDER.number();
    private static final int REFERENCE = Operation.REFERENCE.number();
    private static final int SET_RULE = Operation.SET_RULE.number();
    private static final int OPEN_ACCOUNT = Operation.OPEN_ACCOUNT.number();
    private static final int SET_NAME = Operation.SET_NAME.number();

    final RecentActs acts = new RecentActs();
    private final Books books;
    final Lookahead lookahead;
    private final Idempotency idempotency;
    private final Confinement confinement;
    private final AccountRules accountRules;
    private final SingleRules singleRules;
    private final LegRules legRules;
    final Orders orders;
    private final FeeRuleRules feeRuleRules;
    final Attempts attempts;
    private final OpenBatch batch = new OpenBatch();
    private final LegWalk walk;
    private final LegRows legRows;
    private final ControlRules controlRules;
    private final NameRules nameRules;
    private final Recalls recalls;
    private final References references;
    private final Releases releases;
    private final BareRecords bareRecords;
    private final ResultWriter writer;
    private final Reads reads;
    private final Checkpoints checkpoints;
    final Timeline timeline;
    private final NodeCommands nodeCommands;
    private final Evaluation evaluation = new Evaluation();
    private final RowMemory rows;
    /** Null = this is no trial, so the changes of the commands stay. */
    OutcomeTrial trial;

    private long declined;
    /** True if this journal entry has had a command of an operator. */
    private boolean hasAct;

    Dispatcher(final Books books, final RowMemory rows, final long toleratedDivergence) {
        this.books = books;
        recalls = new Recalls(books);
        lookahead = new Lookahead(books, batch, recalls);
        this.rows = rows;
        idempotency = new Idempotency(books, evaluation);
        confinement = new Confinement(books, idempotency, lookahead, batch);
        accountRules = new AccountRules(books);
        final VelocityRules velocityRules = new VelocityRules(books, evaluation);
        final PostingChecks checks = new PostingChecks(books, velocityRules, evaluation);
        final RecordWriter recordWriter = new RecordWriter(books, lookahead);
        releases = new Releases(books, velocityRules);
        bareRecords = new BareRecords(books, idempotency, recordWriter, evaluation);
        final TransferRules transferRules = new TransferRules(books, lookahead, checks, velocityRules, recordWriter, evaluation);
        final HoldRules holdRules = new HoldRules(books, idempotency,
            new CaptureRules(books, checks, velocityRules, recordWriter, evaluation),
            new IncrementRules(books, checks, velocityRules, recordWriter, evaluation), releases, recordWriter, evaluation);
        final RefundRules refundRules = new RefundRules(books, idempotency, checks, recordWriter, evaluation);
        singleRules = new SingleRules(transferRules, new ConfirmationRules(books, lookahead, recordWriter, evaluation), holdRules,
            refundRules,
            new ReverseRules(books, idempotency, refundRules, releases, bareRecords, recordWriter, evaluation));
        orders = new Orders(books, idempotency, confinement, checks, velocityRules, releases, batch, recalls, lookahead, evaluation);
        legRules = new LegRules(books, idempotency, singleRules, recordWriter, lookahead, batch, recalls, confinement, evaluation,
            orders.sharedFees());
        feeRuleRules = new FeeRuleRules(books, batch, evaluation);
        attempts = new Attempts(books, idempotency, bareRecords, batch, recalls, confinement, lookahead, evaluation);
        walk = new LegWalk(books, idempotency);
        references = new References(walk);
        controlRules = new ControlRules(books, velocityRules);
        nameRules = new NameRules(books);
        writer = new ResultWriter(books, evaluation, confinement);
        legRows = new LegRows(books, writer, recalls, confinement);
        reads = new Reads(books, walk, writer, legRows, confinement, orders);
        checkpoints = new Checkpoints(books, writer, toleratedDivergence);
        timeline = new Timeline(books);
        nodeCommands = new NodeCommands(books, timeline, checkpoints, recalls, references, writer);
    }

    /** Sets the entry that is applied now. */
    void startEntry(final FrameWindow commands, final FrameWindow results) {
        batch.startEntry(commands);
        hasAct = false;
        references.startEntry(commands, results);
    }

    /** Notes the commands of operators in the entry that was applied. */
    void endEntry(final FrameWindow commands, final FrameWindow results) {
        if (hasAct) {
            acts.note(commands, results);
        }
    }

    Reads reads() {
        return reads;
    }

    Recalls recalls() {
        return recalls;
    }

    References references() {
        return references;
    }

    Checkpoints checkpoints() {
        return checkpoints;
    }

    /** Commands applied by this object that answered neither ok nor exists; reads count as ok. */
    long declined() {
        return declined;
    }

    /** Lets holds expire that are due before a command at a time. */
    void expire(final long now) {
        if (books.expiries.isDue(now)) {
            releases.expire(now);
        }
    }

    /** Returns true if a hold must expire before a command. */
    boolean isExpiryDue(final UnsafeBuffer commands, final int command) {
        return books.expiries.isDue(CommandFrame.timestamp(commands, command))
            && !(books.rules().has(RuleChange.CLOSED_BOOKS_KEEP_HOLDS) && Act.RESTORED.isAt(commands, command));
    }

    /** Lets the first hold expire. One must be due. */
    void expireOne() {
        releases.expireOne();
    }

    /** Applies a command that is in no chain. */
    void applyAlone(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        if (isExpiryDue(commands, command)) {
            expire(CommandFrame.timestamp(commands, command));
        }
        final int operation = CommandFrame.operation(commands, command);
        if (operation == REFERENCE) {
            nodeCommands.takeReference(commands, command, results, result);
            return;
        }
        if (operation == PAY_ORDER && payNew(commands, command, results, result)) {
            return;
        }
        final ResultCode code = execute(commands, command, results, result, operation);
        if (code == ResultCode.OK) {
            onDone(commands, command);
        } else if (!Operations.isOnOrder(operation)) {
            onDeclined(commands, command, command, 0, code);
        }
    }

    private boolean payNew(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        books.unconfirmed.onCommand();
        confinement.enter(commands, command);
        return confinement.allows(commands, command) && orders.payNew(commands, command, results, result);
    }

    /** Ends a chain that was done. */
    void onDone(final UnsafeBuffer commands, final int last) {
        attempts.onDone(commands, last);
    }

    /**
     * Ends a chain that was undone, with the command that was evaluated last. A transient decline uses up its id, and the id of its
     * payment too. A leg whose id is already used up passes its reason on to the payment.
     *
     * @param firstLeg first leg of the payment with legs that the command belongs to; otherwise the command
     * @param leg      its number among those legs; 0 = it belongs to none
     */
    void onDeclined(final UnsafeBuffer commands, final int firstLeg, final int command, final int leg, final ResultCode code) {
        final int reason = code.isTransient() ? code.number() : code == ResultCode.ID_ALREADY_FAILED && leg > 1 ? evaluation.reason : 0;
        if (reason == 0 || Operations.isOnOrder(CommandFrame.operation(commands, command))) {
            attempts.onUndone();
            return;
        }
        attempts.onIdUsedUp(commands, firstLeg, command);
        bareRecords.recordDecline(commands, firstLeg, reason, leg == 0 ? evaluation.leg : leg);
        if (leg > 1 && code.isTransient()) {
            bareRecords.recordDecline(commands, command, reason, 0);
        }
    }

    /** Leg at which the payment of the command that was evaluated last was declined; 0 = it has only one. */
    int declinedLeg() {
        return evaluation.leg;
    }

    /** Writes the {@code id_already_failed} of the command that was evaluated last for another leg of its payment. */
    void declineAgain(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        writer.plain(commands, command, results, result, ResultCode.ID_ALREADY_FAILED);
        writer.why(results, result);
    }

    /** Result that follows from a command's id alone, in the current state; null = the id is new, or there is none. */
    ResultCode known(final UnsafeBuffer commands, final int command) {
        final int operation = CommandFrame.operation(commands, command);
        confinement.enter(commands, command);
        if (operation == OPEN_ACCOUNT) {
            final ResultCode code = accountRules.known(commands, command);
            return code == null || confinement.allows(commands, command) ? code : ResultCode.OUT_OF_BOUNDS;
        }
        if (!Operations.isTransferLike(operation)) {
            return null;
        }
        final int record = idempotency.known(CommandFrame.idLo(commands, command),
            CommandFrame.idHi(commands, command), CommandFrame.timestamp(commands, command));
        return record == IdIndex.NONE ? null : compare(commands, command, idempotency.repeated(commands, command, record));
    }

    private ResultCode compare(final UnsafeBuffer commands, final int command, final int record) {
        return confinement.sees(record) ? idempotency.compare(commands, command, record) : ResultCode.OUT_OF_BOUNDS;
    }

    /** Checks one command, applies it if all checks pass, and writes its result. */
    ResultCode execute(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        return execute(commands, command, results, result, CommandFrame.operation(commands, command));
    }

    private ResultCode execute(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int operation) {
        books.unconfirmed.onCommand();
        confinement.enter(commands, command);
        if (Operations.isTransferLike(operation)) {
            return executeTransferLike(commands, command, results, result, operation);
        }
        if (Operation.isRead(operation)) {
            reads.read(commands, command, results, result, rows);
            return ResultCode.OK;
        }
        return confinement.allows(commands, command) ? executeOther(commands, command, results, result, operation)
            : decline(commands, command, results, result, ResultCode.OUT_OF_BOUNDS);
    }

    private ResultCode executeOther(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int operation) {
        if (Operations.isOnOrder(operation)) {
            return executeCall(commands, command, results, result);
        }
        hasAct |= RecentActs.isAct(commands, command);
        if (operation == OPEN_ACCOUNT) {
            return openAccount(commands, command, results, result);
        }
        if (operation == SET_RULE) {
            return setRule(commands, command, results, result);
        }
        if (Operation.isOfOperators(operation)) {
            return answer(commands, command, results, result, controlRules.apply(commands, command));
        }
        if (operation == SET_NAME) {
            final ResultCode code = nameRules.apply(commands, command, results, result);
            return code == ResultCode.OK ? code : decline(commands, command, results, result, code);
        }
        if (trial != null && OutcomeTrial.skips(operation)) {
            return answer(commands, command, results, result, ResultCode.OK);
        }
        return nodeCommands.apply(commands, command, results, result, operation);
    }

    private ResultCode executeCall(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final ResultCode code = orders.apply(commands, command, results, result, rows);
        if (!orders.isAnswered()) {
            writer.plain(commands, command, results, result, code);
        }
        declined += code == ResultCode.OK || code == ResultCode.EXISTS ? 0 : 1;
        return code;
    }

    private ResultCode executeTransferLike(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final int operation) {
        final long idLo = CommandFrame.idLo(commands, command);
        final long idHi = CommandFrame.idHi(commands, command);
        if ((idLo | idHi) == 0) {
            return decline(commands, command, results, result, ResultCode.ID_MUST_NOT_BE_ZERO);
        }
        if ((idLo & idHi) == -1L) {
            return decline(commands, command, results, result, ResultCode.ID_MUST_NOT_BE_MAX);
        }
        evaluation.begin();
        final long now = CommandFrame.timestamp(commands, command);
        final int record = idempotency.claim(lookahead.idHash(idLo, idHi), idLo, idHi, now);
        if (record != IdIndex.NONE) {
            final int first = idempotency.repeated(commands, command, record);
            final ResultCode code = compare(commands, command, first);
            if (code == ResultCode.EXISTS) {
                writer.replayed(commands, command, results, result, first);
                if (operation != TRANSFER && operation != HOLD) {
                    addLegs(commands, command, results, result);
                }
                return code;
            }
            return declineAmount(commands, command, results, result, code);
        }
        if (books.retention.isExpired(idHi, now)) {
            return decline(commands, command, results, result, ResultCode.ID_EXPIRED);
        }
        if (!confinement.allows(commands, command)) {
            return decline(commands, command, results, result, ResultCode.OUT_OF_BOUNDS);
        }
        if (trial != null) {
            trial.onOrder(commands, command);
            evaluation.begin();
        }
        final boolean isPlain = (operation == TRANSFER || operation == HOLD || Operations.isConfirmation(operation))
            && (CommandFrame.flags(commands, command) & TransferFlags.HAS_REFERENCE) == 0
            && (CommandFrame.referenceLo(commands, command) | CommandFrame.referenceHi(commands, command)) == 0;
        final ResultCode code = isPlain ? singleRules.apply(commands, command, operation) : applyAttempt(commands, command, operation);
        if (code != ResultCode.OK) {
            return declineAmount(commands, command, results, result, code);
        }
        writer.done(commands, command, results, result);
        if (evaluation.hasLegs) {
            addLegs(commands, command, results, result);
        }
        return code;
    }

    ResultCode applyAttempt(final UnsafeBuffer commands, final int command, final int operation) {
        hasAct |= operation == RELEASE && RecentActs.isAct(commands, command);
        ResultCode code = attempts.check(commands, command);
        code = code == ResultCode.OK ? orders.numbers().check(commands, command, attempts) : code;
        if (code != ResultCode.OK) {
            return code;
        }
        code = books.rules().has(RuleChange.LEGS_AND_FEES) && CommandFrame.mostLegs(commands, command) > 1
            ? legRules.apply(commands, command) : singleRules.apply(commands, command, operation);
        if (code == ResultCode.OK) {
            orders.numbers().onDone();
        }
        return code;
    }

    private void addLegs(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final long now = CommandFrame.timestamp(commands, command);
        if (walk.start(CommandFrame.idLo(commands, command), CommandFrame.idHi(commands, command), now, null)) {
            if (evaluation.hasLegs) {
                walk.justMade();
            }
            legRows.add(walk, !evaluation.hasLegs, results, result, rows);
        }
    }

    private ResultCode setRule(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final ResultCode code = feeRuleRules.apply(commands, command);
        if (code != ResultCode.OK) {
            return decline(commands, command, results, result, code);
        }
        writer.ruleSet(commands, command, results, result);
        return code;
    }

    private ResultCode openAccount(final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result) {
        final ResultCode code = accountRules.apply(commands, command);
        if (code == ResultCode.EXISTS) {
            writer.reopened(commands, command, results, result, books.accounts.find(CommandFrame.idLo(commands, command)));
            return code;
        }
        return answer(commands, command, results, result, code);
    }

    /** Answers a command that leaves no record: an account's opening, a change of its terms, a day-cut. */
    private ResultCode answer(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final ResultCode code) {
        if (code != ResultCode.OK) {
            return decline(commands, command, results, result, code);
        }
        writer.plain(commands, command, results, result, code);
        return code;
    }

    /** As {@link #decline}, with the reason for which the id is used up, and the figures that a rule has noted. */
    private ResultCode declineAmount(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final ResultCode code) {
        decline(commands, command, results, result, code);
        writer.why(results, result);
        return code;
    }

    /** Writes the result of a command that changed nothing. */
    ResultCode decline(
        final UnsafeBuffer commands, final int command, final UnsafeBuffer results, final int result, final ResultCode code) {
        declined++;
        writer.plain(commands, command, results, result, code);
        return code;
    }
}
