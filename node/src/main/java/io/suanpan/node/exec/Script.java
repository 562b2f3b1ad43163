package io.suanpan.node.exec;

import io.suanpan.backoffice.past.ReadOnlyException;
import io.suanpan.engine.Node;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.DayCuts;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.host.Resend;
import io.suanpan.engine.ring.Submission;
import io.suanpan.engine.ring.Submitter;
import io.suanpan.input.file.BadInputException;
import io.suanpan.settings.TextReader;
import io.suanpan.text.CommandParser;
import io.suanpan.text.RecordTexts;
import io.suanpan.text.TextFault;
import io.suanpan.text.TextLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Run of a script. Lines are pipelined: many may be in the ring at the same time, and answers are written in the order
 * of the lines. A clock line waits for all lines before it. Memory is bounded for scripts of any length.
 *
 * <p>For one run on one thread.
 */
public final class Script {
    private static final long RETRY_NS = TimeUnit.MICROSECONDS.toNanos(100);
    private static final int LINE_CHARACTERS = 16 << 20;
    /** A result counts the rows of an order in one byte. */
    private static final int ROWS_OF_AN_ORDER = 255;

    private final Submitter engine;
    private final ScriptClock clock;
    private final InputStream in;
    private final AnswerWriter answers;
    private final CommandParser parser = new CommandParser(true);
    private final CommandBatch batch = new CommandBatch(CommandBatch.MAX_COMMANDS);
    private Consumer<CommandBatch> check = commands -> {};
    private Supplier<Throwable> fault = () -> null;
    private Function<CommandBatch, String> refusals = commands -> null;
    private BooleanSupplier isClosed = () -> false;
    private Consumer<CommandBatch> marks = commands -> {};
    private long lineNumber;

    /**
     * Creates a run.
     *
     * @param engine a running engine that nobody else uses
     * @param clock  the engine's clock; null = it cannot be set
     * @param in     the script; not closed
     * @param out    receives the answers, unbuffered; not closed
     */
    public Script(final Submitter engine, final ScriptClock clock, final InputStream in, final OutputStream out) {
        this.engine = engine;
        this.clock = clock;
        this.in = in;
        this.answers = new AnswerWriter(out);
    }

    /** Sets a check for every batch before it is submitted. It throws {@link ReadOnlyException} to refuse the line. */
    public Script checking(final Consumer<CommandBatch> value) {
        check = value;
        return this;
    }

    /**
     * Names the node that runs the script. Answers then show its references and names. A clock line ends its bound of day-cuts. Its reads
     * are numbered, so that a script has the same answers in each release.
     */
    public Script on(final Node node, final int maxDaysAhead) {
        node.host().numberReads();
        answers.texts(() -> RecordTexts.of(node));
        node.host().maxDaysAhead(() -> clock != null && clock.isSet() ? 0 : maxDaysAhead);
        refusals = node.host()::refusal;
        marks = commands -> DayCuts.markTyped(commands, node.host().rules());
        isClosed = () -> node.host().lineage().isClosed();
        return this;
    }

    /**
     * Sets the source of the fault that stopped the engine, which is reported with the first line that the engine
     * refuses. The source returns null if it knows no fault.
     */
    public Script stoppedBy(final Supplier<Throwable> value) {
        fault = value;
        return this;
    }

    /**
     * Runs the script to its end, or to the first line that cannot be run. When this returns or throws, the answers to
     * all lines before are written.
     *
     * @throws BadLineException      if a line cannot be understood; nothing of it was applied
     * @throws ScriptFailedException if the engine stopped, or the script cannot be read, or its answers cannot be
     *         written
     * @throws InterruptedException  if the thread is interrupted
     */
    public void run() throws BadLineException, ScriptFailedException, InterruptedException {
        answers.start();
        try {
            final BufferedReader lines = new BufferedReader(new TextReader(in, StandardCharsets.UTF_8,
                "a script must be plain text in UTF-8", LINE_CHARACTERS, (line, what) -> new BadInputException(what)));
            for (String line; answers.failure() == null && (line = lines.readLine()) != null;) {
                lineNumber++;
                final String request = line.startsWith("\uFEFF") ? line.substring(1) : line; // between files that were joined
                if (!request.isBlank()) {
                    final byte[] bytes = request.getBytes(StandardCharsets.UTF_8);
                    runLine(parser.parse(bytes, 0, bytes.length, batch));
                }
            }
        } catch (final BadInputException e) {
            lineNumber++;
            throw badLine(e.getMessage(), e);
        } catch (final TextFault | ReadOnlyException e) {
            throw badLine(e.getMessage(), e);
        } catch (final IOException e) {
            throw new ScriptFailedException("cannot read the script: " + e.getMessage(), e);
        } finally {
            answers.stop();
        }
        requireNoFailure();
    }

    private void runLine(final TextLine line) throws TextFault, ScriptFailedException, InterruptedException {
        if (line.kind() == TextLine.Kind.CLOCK) {
            setClock(line.atNs());
        }
        marks.accept(batch);
        check.accept(batch);
        final String refusal = refusals.apply(batch);
        if (refusal != null) {
            throw new TextFault(-1, "", refusal);
        }
        if ((batch.operations() & 1 << Operation.SET_NAME.number()) != 0 && namesCode()) {
            answers.drain(); // the answers before it show the names of their own time
        }
        final LineAnswer answer = new LineAnswer(line, lineNumber, batch.count(), mostRows());
        answers.reserve(answer);
        if (batch.count() > 0) {
            submit(answer);
        }
        answers.add(answer);
    }

    private long mostRows() {
        long rows = batch.mostRows();
        for (int i = 0; i < batch.count(); i++) {
            if (CommandFrame.operation(batch.buffer(), i << CommandFrame.SHIFT) == Operation.LOOKUP_ORDER.number()) {
                rows += ROWS_OF_AN_ORDER;
            }
        }
        return rows;
    }

    private boolean namesCode() {
        return IntStream.range(0, batch.count()).map(i -> i << CommandFrame.SHIFT)
            .anyMatch(offset -> CommandFrame.operation(batch.buffer(), offset) == Operation.SET_NAME.number()
                && CommandFrame.idLo(batch.buffer(), offset) == 0);
    }

    private void setClock(final long atNs) throws TextFault, InterruptedException {
        if (clock == null) {
            throw new TextFault(-1, "op", "clock is not allowed with --cluster");
        }
        answers.drain();
        final long before = clock.setNs() >= 0 ? clock.setNs() : answers.lastTimestamp();
        if (atNs < before) {
            throw new TextFault(-1, "at_ns", "must not be earlier than the previous one, " + before);
        }
        clock.set(atNs);
    }

    private void submit(final LineAnswer answer) throws ScriptFailedException {
        Submission submission = engine.submit(batch, answer);
        while (submission == Submission.OVERLOADED) {
            LockSupport.parkNanos(RETRY_NS);
            submission = engine.submit(batch, answer);
        }
        if (submission == Submission.READ_ONLY) {
            throw new ScriptFailedException("line " + lineNumber + ": refused, because "
                + (isClosed.getAsBoolean() ? Resend.CLOSED + '.' : "the cluster is read-only: a disk is almost full.")
                + " An earlier run may have applied the line. Run the script again later", null);
        }
        if (submission != Submission.ACCEPTED) {
            final Throwable cause = fault.get();
            throw new ScriptFailedException("line " + lineNumber + ": not applied; the engine " + (cause == null
                ? "answers " + submission.name().toLowerCase(Locale.ROOT) : "has stopped: " + cause.getMessage()), cause);
        }
    }

    private BadLineException badLine(final String reason, final Exception cause) throws ScriptFailedException, InterruptedException {
        answers.drain();
        requireNoFailure();
        return new BadLineException("line " + lineNumber + ": " + reason, cause);
    }

    private void requireNoFailure() throws ScriptFailedException {
        if (answers.failure() != null) {
            throw new ScriptFailedException(answers.failure(), answers.fault());
        }
    }
}
