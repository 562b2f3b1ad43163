package io.suanpan.replication.service;

import io.suanpan.access.Role;
import io.suanpan.engine.acts.Act;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ResultBatch;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.host.BooksCheck;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.keys.Signatures;
import io.suanpan.engine.ledger.HoldWalk;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.log.Numbering;
import io.suanpan.engine.metrics.ResultCounts;
import io.suanpan.engine.past.PastStatements;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.wire.KeyFrames;
import io.suanpan.replication.wire.BooksQuestion;
import io.suanpan.replication.wire.EgressMessage;
import io.suanpan.replication.wire.IngressMessage;
import io.suanpan.replication.wire.LogVersion;
import io.suanpan.replication.wire.LoggedSettings;
import io.suanpan.replication.wire.MessageRefusal;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Applies the messages of the log. It refuses a message as a whole, or it numbers, stamps and applies the commands and
 * writes the answer. Malformed messages are in the log too, and every node refuses them. If one node refuses a message
 * that the others apply, its state differs, and the next checkpoint stops it.
 *
 * <p>Deterministic: state and answers depend only on the messages, their timestamps and the callers' principals. So
 * they are equal on every node.
 *
 * <p>Owned by one thread at a time. Allocates nothing after construction. An exception means a defect, or a difference
 * between nodes. Do not use the ledger after it, and do not skip the message.
 */
public final class CommandApplier {
    private static final int ALIGNMENT = 64;
    private static final int BEFORE_ANSWER = ResultFrame.BYTES - EgressMessage.HEADER_BYTES;
    private static final int PAGES = 1 << Operation.ACCOUNT_TRANSFERS.number() | 1 << Operation.ACCOUNT_BALANCES.number()
        | 1 << Operation.TRIAL_BALANCE.number();
    private static final int UPGRADE = 1 << Operation.UPGRADE.number();
    private static final int REFERENCE = Operation.REFERENCE.number();

    private final Ledger ledger;
    private final AppliedHandler applied;
    private final LedgerProgress progress;
    private final IngressMessage message = new IngressMessage();
    private final ReceivedMessage own = new ReceivedMessage(IngressMessage.MAX_COMMANDS);
    private final FrameWindow commandWindow = new FrameWindow(CommandFrame.BYTES);
    /** The results, behind a spare one whose end is the header of the answer. */
    private final UnsafeBuffer answerMemory = new UnsafeBuffer(
        BufferUtil.allocateDirectAligned(BEFORE_ANSWER + EgressMessage.MAX_BYTES, ALIGNMENT));
    private final UnsafeBuffer answer = new UnsafeBuffer(answerMemory, BEFORE_ANSWER, EgressMessage.MAX_BYTES);
    private final UnsafeBuffer results = new UnsafeBuffer(answer, EgressMessage.HEADER_BYTES,
        EgressMessage.MAX_BYTES - EgressMessage.HEADER_BYTES);
    private final FrameWindow resultWindow = new FrameWindow(ResultFrame.BYTES);
    private final CommandBatch tick = CommandBatch.onHeap(1);
    private final ResultCounts counts;
    private final RowAnswers rowAnswers = new RowAnswers();
    private final ResultBatch withRows;
    private final OldRecords oldRecords;
    private final LoggedSettings settings;
    private Prepared prepared = (buffer, offset, length) -> null;
    private ReceivedMessage received;
    private UnsafeBuffer commands;
    private int operations;
    private long timestamp;
    private long positionAfter;

    /** Source of messages that another thread has prepared. */
    @FunctionalInterface
    interface Prepared {
        /** Returns the prepared form of the current message; null = there is none. */
        ReceivedMessage take(DirectBuffer buffer, int offset, int length);
    }

    /**
     * Creates an applier.
     *
     * @param ledger   ledger with the state before the next message
     * @param applied  receives applied commands before they are answered
     * @param progress publishes the progress before commands are answered
     */
    public CommandApplier(final Ledger ledger, final AppliedHandler applied, final LedgerProgress progress) {
        this(ledger, applied, progress, new ResultCounts(), null);
    }

    /**
     * Creates the applier of a node.
     *
     * @param counts   receives the results of the commands
     * @param settings settings that the log must have; null = any
     */
    public CommandApplier(
        final Ledger ledger, final AppliedHandler applied, final LedgerProgress progress, final ResultCounts counts,
        final LoggedSettings settings) {
        this.settings = settings;
        this.counts = counts;
        this.ledger = ledger;
        this.applied = applied;
        this.progress = progress;
        this.withRows = new ResultBatch(ledger.rows());
        this.oldRecords = ledger.recalls() == null ? null
            : new OldRecords(ledger.recalls(), new BatchInPlace(answerMemory), this::applyEntry);
    }

    /** Lets it use prepared messages. Results do not depend on that. */
    void prepared(final Prepared source) {
        prepared = source;
    }

    /**
     * Handles the next message of the log.
     *
     * @param buffer      buffer with the message
     * @param offset      start of the message
     * @param length      size of the message in bytes
     * @param timestampNs timestamp of the message in the cluster: nanoseconds since 1970
     * @param logPosition position after the message in the log
     * @param caller      sender of the message; receives the answer before this method returns
     * @throws io.suanpan.engine.ledger.DivergenceException if the message is a checkpoint whose sender had another
     *                                                      digest than this node
     * @throws IllegalStateException                        if a message of a node is unreadable, which means that the
     *                                                      log is damaged here
     */
    public void onMessage(
        final DirectBuffer buffer, final int offset, final int length, final long timestampNs, final long logPosition,
        final MessageSender caller) {
        if (caller.principal() == Principal.NODE && LoggedSettings.are(buffer, offset, length)) {
            if (settings != null) {
                settings.require(buffer, offset, length);
            }
            progress.publish(ledger, logPosition);
            return;
        }
        final BooksMark seen = BooksQuestion.mark(buffer, offset, length);
        if (seen != null) {
            progress.publish(ledger, logPosition);
            caller.onAnswer(BooksQuestion.of(new BooksMark(ledger.lineage().identity(), seen.sequence(), seen.timestamp()),
                new BooksCheck(progress).check(seen, 0)), 0, BooksQuestion.BYTES);
            return;
        }
        message.wrap(buffer, offset, length);
        if (message.refusal() == null && message.hasReads() && ledger.rules().has(RuleChange.READS_TAKE_NO_SEQUENCE)) {
            tickIfDue(timestampNs, logPosition);
            if (!caller.wantsAnswers()) {
                return;
            }
        }
        final MessageRefusal refusal = receive(prepared.take(buffer, offset, length), caller.principal());
        if (refusal == null && operations == UPGRADE && CommandFrame.idLo(commands, 0) <= ledger.rules().number()) {
            progress.publish(ledger, logPosition); // only for builds that lack these rules: they stop here
        } else if (refusal == null && message.hasReads()) {
            read(logPosition, caller);
        } else if (refusal == null) {
            apply(timestampNs, logPosition, caller);
        } else if (caller.principal() == Principal.NODE) {
            throw new IllegalStateException("log position " + logPosition + ": a message from another member is " + refusal
                + ", so this member's copy of the log is damaged. Stop this member, empty its directory and start it again");
        } else {
            progress.publish(ledger, logPosition);
            caller.onAnswer(answer, 0, EgressMessage.putRefused(answer, 0, message.correlationId(), refusal));
        }
    }

    /**
     * Handles the beginning of a term. A cluster begins with the newest rules of its first leader. A restored cluster closes its books
     * here, because the sessions of clients can outlive a restore.
     *
     * @param basePosition position in the log at which the term begins
     * @param timestampNs  time of the beginning: nanoseconds since 1970
     * @param logVersion   version that the leader has written there, see {@link LogVersion}
     * @return whether this is the first term
     * @throws io.suanpan.engine.command.UnknownRulesException if this build does not support these rules
     */
    public boolean onTerm(final long basePosition, final long timestampNs, final int logVersion) {
        ledger.timeSamples().onBreak();
        final boolean isFirst = basePosition == 0 && ledger.sequence() == 0;
        if (isFirst) {
            ledger.rules(LogVersion.rules(logVersion));
            progress.publish(ledger, 0);
        }
        if (LogVersion.isRestored(logVersion) && ledger.rules().has(RuleChange.IDENTITY)) {
            final CommandBatch act = CommandBatch.onHeap(1);
            Act.RESTORED.encode(0, act);
            timestamp = timestampNs;
            positionAfter = basePosition;
            applyEntry(commandWindow.wrap(act.buffer(), 1), resultWindow.wrap(results, 1));
            progress.publish(ledger, basePosition);
        }
        return isFirst;
    }

    /**
     * Applies a batch that no log has, for a restore of books that no node uses.
     *
     * @return its results, valid until the next call; null = the active rules do not accept it
     */
    public ResultBatch applyAgain(final CommandBatch batch, final long timestampNs, final long logPosition) {
        final int bytes = batch.count() << CommandFrame.SHIFT;
        own.commands.putBytes(0, batch.buffer(), 0, bytes);
        CommandFrame.control(own.commands, bytes - CommandFrame.BYTES, CommandFrame.END_OF_BATCH);
        own.check(batch.count(), ledger.rules());
        turnTo(own);
        if (operations == 0 || (operations != UPGRADE && !isAccepted(operations))) {
            return null;
        }
        timestamp = timestampNs;
        positionAfter = logPosition;
        ledger.rows().freeAll();
        applyCommands(batch.count(), true);
        withRows.frames().wrap(results, batch.count() - batch.references());
        return withRows;
    }

    /** Ledger to which the commands are applied. Only the owner's thread may use it. */
    public Ledger ledger() {
        return ledger;
    }

    /** Copies the commands out of the message and checks them. Returns null if they can be applied. */
    private MessageRefusal receive(final ReceivedMessage ahead, final long principal) {
        final MessageRefusal refusal = message.refusal();
        if (refusal != null) {
            return refusal;
        }
        if (ahead != null && ahead.rules() == ledger.rules()) {
            turnTo(ahead);
        } else {
            own.read(message, ledger.rules());
            turnTo(own);
        }
        if (operations == 0 || (principal != Principal.NODE && !isAccepted(operations))) {
            return MessageRefusal.MALFORMED;
        }
        final boolean isForged = !Principal.isOperator(principal) && KeyFrames.areIn(commands, 0, message.count());
        if (!Principal.allows(principal, operations) || isForged) {
            return MessageRefusal.NOT_AUTHORISED;
        }
        return ledger.lineage().isClosed() && Resend.isNeeded(commands, operations) ? MessageRefusal.CLOSED : null;
    }

    private void turnTo(final ReceivedMessage next) {
        received = next;
        commands = next.commands;
        operations = next.operations();
        ledger.searchedAhead(next.found);
    }

    /** Whether the active rules know these operations. Members of another build decide alike, because the build does not count. */
    private boolean isAccepted(final int bits) {
        return (bits & ~ledger.rules().operations()) == 0;
    }

    private void apply(final long timestampNs, final long logPosition, final MessageSender caller) {
        final int count = message.count();
        if ((operations & Role.ACTS) != 0) {
            complete(count, caller.principal());
        }
        if (Principal.key(caller.principal()) != 0 && ledger.rules().has(RuleChange.KEYS_AND_BOUNDS)) {
            sign(count, caller.principal());
        }
        timestamp = timestampNs;
        positionAfter = logPosition;
        final boolean isShortened = message.isPacked() && (operations & 1 << REFERENCE) != 0;
        applyCommands(count, !isShortened);
        progress.publish(ledger, logPosition);
        final int answered = isShortened ? removeResultsOfReferences() : count;
        counts.add(resultWindow.wrap(results, answered));
        if (caller.wantsAnswers()) {
            answer(answered, ledger.sequence() - count + 1, caller);
        }
        ledger.rows().freeAll();
    }

    /** Only a command lets a hold expire. The decision needs no frames, so only the node that answers them must unpack them. */
    private void tickIfDue(final long timestampNs, final long logPosition) {
        if (Math.max(timestampNs, ledger.timestamp() + 1) >= HoldWalk.nextExpiryNs(ledger)) {
            tick.clear().lookup(Operation.LOOKUP_ACCOUNT);
            timestamp = timestampNs;
            positionAfter = logPosition;
            applyEntry(commandWindow.wrap(tick.buffer(), 1), resultWindow.wrap(results, 1));
        }
        progress.publish(ledger, logPosition);
    }

    /** Answers reads from the state at their place in the log, which they leave as it is. */
    private void read(final long logPosition, final MessageSender caller) {
        final MessageBatches batches = received.batches;
        int answered = 0;
        for (int batch = 0; batch < batches.count(); batch++) {
            final int reads = batches.firstReference(batch) - batches.start(batch);
            commandWindow.wrap(commands, batches.start(batch + 1)).skip(batches.start(batch));
            resultWindow.wrap(results, answered + reads).skip(answered);
            ledger.read(commandWindow, resultWindow, ledger.rows());
            answered += reads;
        }
        counts.add(resultWindow.wrap(results, answered));
        answer(answered, logPosition, caller);
        ledger.rows().freeAll();
    }

    private void applyCommands(final int count, final boolean withReferences) {
        if (oldRecords == null) {
            applyEntry(commandWindow.wrap(commands, count), resultWindow.wrap(results, count));
        } else {
            oldRecords.apply(received, results, withReferences);
        }
    }

    /** Moves the results of the other commands together. Returns their number. */
    private int removeResultsOfReferences() {
        final MessageBatches batches = received.batches;
        int kept = 0;
        for (int batch = 0; batch < batches.count(); batch++) {
            final int first = batches.start(batch);
            final int size = batches.firstReference(batch) - first;
            if (kept != first) {
                results.putBytes(kept * ResultFrame.BYTES, results, first * ResultFrame.BYTES, size * ResultFrame.BYTES);
            }
            kept += size;
        }
        return kept;
    }

    private void answer(final int count, final long firstSequence, final MessageSender caller) {
        if (ledger.rows().isInUse() || (operations & PAGES) != 0) {
            withRows.frames().wrap(results, count);
            if (PastStatements.areNeeded(withRows) && caller.completes(withRows, message.correlationId(), firstSequence)) {
                return;
            }
            rowAnswers.answer(withRows, message.correlationId(), firstSequence, caller);
        }
        final int length = EgressMessage.putFramesHeader(answer, 0, EgressMessage.RESULTS, message.correlationId(), count, firstSequence);
        EgressMessage.putIdentity(answer, 0, ledger.lineage().identity());
        caller.onAnswer(answer, 0, length);
    }

    /**
     * Writes the session's key into the commands of operators, unless a member's port has named its own client there.
     * Gives day-cuts a bound.
     */
    private void complete(final int count, final long principal) {
        final boolean mayBeMember = Principal.isOperator(principal);
        for (int offset = 0; offset < count << CommandFrame.SHIFT; offset += CommandFrame.BYTES) {
            DayCuts.boundInLog(commands, offset, ledger.rules());
            if (CommandFrame.key(commands, offset) == 0 || !mayBeMember) {
                CommandFrame.key(commands, offset, Principal.key(principal));
            }
        }
    }

    /**
     * Writes the session's key into the commands that open accounts or move money, unless a member's port has named its client. Commands
     * that are sent again count as those of clients.
     */
    private void sign(final int count, final long principal) {
        final boolean isOfOperator = Principal.isOperator(principal) && !Act.RESEND.isAt(commands, 0);
        final int author = Principal.key(principal) | (isOfOperator ? KeyFrames.OPERATOR : 0);
        for (int offset = 0; offset < count << CommandFrame.SHIFT; offset += CommandFrame.BYTES) {
            if (KeyFrames.author(commands, offset) == 0) {
                Signatures.sign(commands, offset, author);
            }
        }
    }

    private void applyEntry(final FrameWindow frames, final FrameWindow target) {
        final long before = ledger.sequence();
        final long digest = ledger.digest();
        final int bookDate = ledger.bookDate();
        Numbering.number(frames, timestamp, before, ledger.timestamp(), ledger.rules());
        ledger.apply(frames, target);
        applied.onApplied(frames, before, digest, bookDate, positionAfter);
    }
}
