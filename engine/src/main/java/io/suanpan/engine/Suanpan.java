package io.suanpan.engine;

import io.suanpan.engine.acts.Act;
import io.suanpan.engine.api.Internal;
import io.suanpan.engine.check.FrameCheck;
import io.suanpan.engine.check.FrameFault;
import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Payment;
import io.suanpan.engine.command.PaymentResult;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.RulesVersion;
import io.suanpan.engine.command.TableRows;
import io.suanpan.engine.host.AnswerTime;
import io.suanpan.engine.host.BooksMark;
import io.suanpan.engine.host.BooksVerdict;
import io.suanpan.engine.host.LedgerHost;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.host.StackRoom;
import io.suanpan.engine.host.StageGuest;
import io.suanpan.engine.host.SteadyClock;
import io.suanpan.engine.ledger.IdMemory;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerMemory;
import io.suanpan.engine.ledger.LedgerRecovery;
import io.suanpan.engine.ledger.books.BookSizes;
import io.suanpan.engine.log.CommandLog;
import io.suanpan.engine.log.NoLog;
import io.suanpan.engine.ring.LedgerProgress;
import io.suanpan.engine.ring.OperatorLists;
import io.suanpan.engine.ring.ResultHandler;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.engine.stages.Ring;
import io.suanpan.engine.stages.RingSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Transaction core in this process: balances in memory, every command journaled before it is answered.
 *
 * <p>{@code EmbeddedNode.engine()} returns it.
 *
 * <pre>{@code
 * suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(1).ledger(156).code(1001).build());
 * suanpan.execute(Command.of(Operation.OPEN_ACCOUNT).id(2).ledger(156).code(2001).build());
 * Result paid = suanpan.execute(Command.of(Operation.TRANSFER).id(7)
 *     .debitAccountId(1).creditAccountId(2).amount(9_940).ledger(156).code(1).build());
 * System.out.println(paid.code().text() + ", balance " + paid.credit().creditsPosted());
 * }</pre>
 *
 * <p>All methods are thread-safe. {@link #submit(CommandBatch, ResultHandler)} is the fastest one: it allocates only when it
 * must search the history.
 */
public final class Suanpan implements AutoCloseable {
    private final Ring ring;
    private final CommandLog log;
    private final LedgerHost host;
    private final StageGuest guest;
    private final AnswerTime answerTime = new AnswerTime(Runtime.getRuntime().availableProcessors());
    /** Kept so that a program with one handler allocates nothing. It is immutable, so any thread may replace it. */
    private WithoutScopes lastReader;
    private final SuanpanStatus status;
    private final BookSizes sizes;

    private Suanpan(final Ring ring, final CommandLog log, final BookSizes sizes) {
        this.ring = ring;
        this.log = log;
        this.host = ring.host();
        this.guest = ring.guest();
        this.status = new HostStatus(host);
        this.sizes = sizes;
    }

    /**
     * Opens an engine and restores its state from the context's log. If this fails, the log is closed. Only Suanpan's own modules may
     * call it, because a bare engine lacks the history and the checks of a node.
     *
     * @param context settings; changes after this call have no effect
     * @return the running engine
     * @throws io.suanpan.engine.ledger.ReplayException if the log does not fit the ledger
     * @throws IllegalStateException                    if the JVM was started without flags that the engine needs
     */
    @Internal
    public static Suanpan open(final SuanpanContext context) {
        final CommandLog log = context.commandLog() == null ? new NoLog() : context.commandLog();
        try {
            OwnCaller.require(OwnCaller.STACK.getCallerClass());
            JvmFlags.requireWithoutJournal();
            StackRoom.requireToSubmit(); // a class that first loads on a full stack would never load
            return open(context.conclude(), log);
        } catch (final RuntimeException | Error e) {
            close(context.history(), e);
            close(log, e);
            throw e;
        }
    }

    @SuppressWarnings("ReferenceEquality") // an exception cannot suppress itself
    private static void close(final AutoCloseable part, final Throwable cause) {
        try {
            if (part != null) {
                part.close();
            }
        } catch (final Exception e) { // the signature also allows checked exceptions
            if (e != cause) {
                cause.addSuppressed(e);
            }
        }
    }

    private static Suanpan open(final SuanpanContext context, final CommandLog log) {
        final Ledger ledger = context.recovery.apply(new LedgerRecovery(context.ledger(), log, context.state(), context.history()));
        final String warning = new IdMemory(ledger).warning();
        if (warning != null) {
            context.warnings.accept(warning);
        }
        final EpochNanoClock clock = context.clock() == null ? SteadyClock.ofMachine(ledger.timestamp()) : context.clock();
        final Ring ring = new Ring(ledger, log, new RingSettings(
            context.ringCommands(), context.entryCommands(), context.entryIntervalNs(), context.claimTimeoutNs(), context.threadingMode(),
            context.idleStrategy(), clock, IntStream.of(context.cores()).boxed().toList(),
            context.pinning(), context.faultHandler(), context.onDrained(), context.history()));
        ring.host().maxDaysAhead(context::maxDaysAhead);
        return new Suanpan(ring, log, context.ledger().sizes());
    }

    /**
     * Submits a batch. If the ring is full, waits at most for the claim timeout. If an id may be older than the records
     * in memory, the calling thread first searches the history: that allocates, and can wait for the disk. Otherwise it
     * allocates nothing.
     *
     * @param batch   the commands; you may reuse the batch when this method returns
     * @param handler called exactly once, usually on the egress thread, if the result is {@link Submission#ACCEPTED}
     * @return whether the batch was accepted
     */
    public Submission submit(final CommandBatch batch, final ResultHandler handler) {
        StackRoom.requireToSubmit();
        return host.submit(batch, (batch.operations() & WithoutScopes.READS) == 0 ? handler : withoutScopes(handler));
    }

    @SuppressWarnings("ReferenceEquality") // equal handlers can have different states
    private ResultHandler withoutScopes(final ResultHandler handler) {
        WithoutScopes reader = lastReader;
        if (reader == null || reader.target() != handler) {
            reader = new WithoutScopes(handler);
            lastReader = reader;
        }
        return reader;
    }

    /**
     * Submits a batch of immutable commands.
     *
     * @param commands one batch, up to {@link CommandBatch#MAX_COMMANDS}
     * @return completes on the common pool, with one result for each command. It completes exceptionally with
     *         {@link OverloadedException}, {@link ReadOnlyException} or {@link StoppedException} if the batch was not applied,
     *         and with {@link UnknownOutcomeException} if that is unknown
     * @throws IllegalArgumentException if a command is malformed; names the field and the rule
     */
    public CompletableFuture<List<Result>> submit(final List<Command> commands) {
        if (commands.isEmpty()) {
            return CompletableFuture.completedFuture(List.of());
        }
        StackRoom.requireToSubmit();
        final FutureAnswer answer = new FutureAnswer();
        final Submission submission = host.submit(encode(commands), answer);
        if (submission != Submission.ACCEPTED) {
            answer.refused(refusal(submission));
        }
        return answer.future();
    }

    /**
     * Executes one command and waits for its answer. While the engine is idle and its journal needs no fsync, the calling thread
     * usually journals and applies the command itself. An interrupt changes nothing, and stays set.
     *
     * @param command the only command of its batch
     * @return result of the command
     * @throws IllegalArgumentException if the command is malformed; names the field and the rule
     * @throws OverloadedException      if the ring is full; the command was not applied
     * @throws ReadOnlyException        if a node's disk is almost full, or the books await their opening; the command was not applied
     * @throws StoppedException         if the engine is closed or stopped; the command was not applied
     * @throws UnknownOutcomeException  if the engine stopped before it answered
     */
    public Result execute(final Command command) {
        return execute(List.of(command)).get(0);
    }

    /**
     * Executes one batch and waits for its answer. Throws the same exceptions as {@link #execute(Command)}.
     *
     * @param commands one batch, up to {@link CommandBatch#MAX_COMMANDS}
     * @return one result for each command
     */
    public List<Result> execute(final List<Command> commands) {
        return execute(host, guest, commands);
    }

    private List<Result> execute(final Submitter target, final StageGuest stage, final List<Command> commands) {
        if (commands.isEmpty()) {
            return List.of();
        }
        StackRoom.requireToSubmit();
        final CommandBatch batch = encode(commands);
        final AwaitedAnswer answer = new AwaitedAnswer();
        final boolean isAnnounced = stage.announceCaller(batch);
        final Submission submission;
        try {
            submission = target.submit(batch, answer);
        } finally {
            if (isAnnounced) {
                stage.runOwn(answer);
            }
        }
        if (submission != Submission.ACCEPTED) {
            throw refusal(submission);
        }
        return answer.await(answerTime);
    }

    /**
     * Executes one payment with legs, and waits for its answer. Either all legs are applied or none. Throws the same
     * exceptions as {@link #execute(Command)}.
     *
     * @param payment the only payment of its batch
     * @return result of the payment and of each leg
     */
    public PaymentResult execute(final Payment payment) {
        return PaymentResult.of(execute(payment.commands()));
    }

    /**
     * Enlarges tables of the ledger, and returns when it is done. Commands wait meanwhile. The log has the new sizes: they
     * count in each replay, whatever the context says. Throws the same exceptions as {@link #execute(Command)}.
     *
     * @param wanted new sizes; 0, or less than now, = the size stays as it is
     * @throws IllegalArgumentException if a size is out of range, or the heap is too small for the tables; nothing has changed
     */
    public void grow(final TableRows wanted) {
        final BookSizes now = sizes.enlarged(status.ledger().sizes());
        final String obstacle = now.obstacle(wanted, Runtime.getRuntime().maxMemory());
        if (obstacle != null) {
            throw new IllegalArgumentException(obstacle);
        }
        execute(Command.of(Operation.GROW).sizes(wanted).build());
    }

    /** Switches the ledger to the newest rules of this build, if it has older ones. Each node does that before it takes a command. */
    @Internal
    public void upgrade() {
        if (status.ledger().rules() == RulesVersion.V1) {
            throw new IllegalStateException("the journal has format 1; only `suanpan migrate` upgrades it (docs/operate/migrate.md)");
        }
        if (status.ledger().rules() != RulesVersion.NEWEST) {
            execute(Command.of(Operation.UPGRADE).id(RulesVersion.NEWEST.number()).build());
        }
    }

    /** Returns true if the books were restored from a backup, and refuse changes until {@link #openBooks}. */
    public boolean isAwaitingOpening() {
        return host.lineage().isClosed();
    }

    /**
     * Executes commands that a restore has lost, also while the books refuse all other changes. Otherwise as {@link #execute(List)}.
     *
     * @param commands one batch, with fewer than {@link CommandBatch#MAX_COMMANDS} commands and references
     * @return one result for each command
     */
    public List<Result> resend(final List<Command> commands) {
        if (commands.stream().mapToInt(Command::frames).sum() >= CommandBatch.MAX_COMMANDS) {
            throw new IllegalArgumentException(Resend.SIZE_RULE);
        }
        return execute(Resend.through(host, 0), StageGuest.NEVER, commands);
    }

    /** Lets restored books take changes again, under the newest rules. Throws the same exceptions as {@link #execute(Command)}. */
    public void openBooks() {
        if (isAwaitingOpening()) {
            upgrade();
            execute(Act.OPENED.command());
        }
    }

    /**
     * Runs a task on the ledger's thread between two entries, for example to capture the state. All commands wait for
     * the task, so it must be short. It must not throw an exception, because that stops the engine. If a fault stops
     * the engine before, the task never runs.
     *
     * @param task the task; it must not keep the ledger
     * @return false = the engine is closed, and the task will never run
     */
    @Internal
    public boolean onLedger(final Consumer<Ledger> task) {
        return ring.onLedger(task);
    }

    /**
     * Makes lists for operators, such as the oldest holds. Commands continue meanwhile.
     *
     * @param reader uses the lists on the calling thread, which must not be one of the engine's
     * @throws IllegalStateException if the engine is closed or stopped by a fault, also during the search
     */
    public void lists(final Consumer<OperatorLists> reader) {
        host.lists(reader);
    }

    /** See {@link CommandLog#fsyncCommitted}. */
    @Internal
    public void fsyncLog() {
        log.fsyncCommitted();
    }

    /** Counters and state of the engine. Any thread may read them. */
    public SuanpanStatus status() {
        return status;
    }

    /** Bytes of memory that each table of the ledger uses. */
    @Internal
    public LedgerMemory memory() {
        return host.progress().memory();
    }

    /** Closes the engine: it accepts no more commands, answers the accepted ones, and closes the log. */
    @Override
    public void close() {
        ring.close();
    }

    LedgerHost host() {
        return host;
    }

    private CommandBatch encode(final List<Command> commands) {
        int frames = 0;
        for (final Command command : commands) {
            frames += command.frames();
        }
        final CommandBatch batch = frames > CommandBatch.MAX_COMMANDS ? new CommandBatch(frames) : CommandBatch.onHeap(frames);
        for (int i = 0; i < commands.size(); i++) {
            commands.get(i).encode(batch);
            final String fault = fault(commands.get(i), batch.buffer(), i << CommandFrame.SHIFT);
            if (fault != null) {
                throw new IllegalArgumentException("command " + i + ": " + fault);
            }
        }
        final String refusal = host.refusal(batch.references(commands));
        if (refusal != null) {
            throw new IllegalArgumentException(refusal);
        }
        return batch;
    }

    private static String fault(final Command command, final UnsafeBuffer buffer, final int offset) {
        final FrameFault fault = FrameCheck.fault(buffer, offset, CommandFrame.BYTES);
        return fault != null ? fault.text() : LostField.text(command, buffer, offset);
    }

    private RuntimeException refusal(final Submission submission) {
        return switch (submission) {
            case OVERLOADED -> new OverloadedException();
            case STOPPED -> new StoppedException(ring.fault());
            case READ_ONLY -> isAwaitingOpening() ? new ReadOnlyException(Resend.CLOSED) : new ReadOnlyException();
            case ACCEPTED, MALFORMED -> new IllegalStateException("submission: " + submission);
        };
    }

    /** Newest state of the books, as a short text for {@link #expect}. Store it with your own data, on another machine. */
    public String seen() {
        final LedgerProgress.Reading now = host.progress().read();
        return new BooksMark(host.lineage().identity(), now.sequence(), now.timestamp()).text();
    }

    /**
     * Requires that the books have a state that {@link #seen} has named. Call it after the opening, before any payment.
     *
     * @throws IllegalArgumentException if the text is not from {@link #seen}
     * @throws IllegalStateException    if the books are foreign, or have gone back
     */
    public void expect(final String seen) {
        final BooksMark mark = BooksMark.parse(seen);
        if (mark == null) {
            throw new IllegalArgumentException("seen: must be a text of seen(), is " + seen);
        }
        final BooksVerdict verdict = host.booksCheck().check(mark, 0);
        if (verdict.stops()) {
            throw new IllegalStateException(verdict.explain(mark, host.lineage().identity()));
        }
    }
}
