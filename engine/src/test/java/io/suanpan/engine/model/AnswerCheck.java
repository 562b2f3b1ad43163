package io.suanpan.engine.model;

import io.suanpan.engine.command.Command;
import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.Result;
import io.suanpan.engine.command.ResultCode;
import io.suanpan.engine.command.ResultFrame;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.engine.ledger.LedgerReplay;
import io.suanpan.engine.ledger.ReplayException;
import io.suanpan.engine.log.EntryHandler;
import io.suanpan.engine.stream.Coverage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Compares the answers that clients got with the model's. A journal gives only the order and the times of the batches. Each change in it
 * must be one that a client has sent. Each answer must be, in every field, the model's answer to a place of its own in the journal.
 *
 * <p>A real ledger replays the journal too. It shows which batches were refused for a missing old record, because the model has all
 * records. Both must end with the same digest.
 *
 * <p>Pass it all batches, then the journal from its beginning. One thread at a time.
 */
public final class AnswerCheck implements EntryHandler {
    private static final Command NO_EFFECT = Command.of(Operation.RECALL).build();

    private final Ledger ledger;
    private final LedgerReplay replay;
    private final ModelLedger model;
    /** Answers that have no place in the journal yet, by the frames of their batch. */
    private final Map<ByteBuffer, List<List<Result>>> unplaced = new LinkedHashMap<>();
    private final Coverage coverage = new Coverage();

    private String fault;
    private long recalled;

    public AnswerCheck(final LedgerContext context) {
        ledger = new Ledger(context);
        replay = new LedgerReplay(ledger);
        model = new ModelLedger(context);
    }

    /** Notes a batch that a client has sent. Without results, its outcome is unknown. */
    public void onSent(final CommandBatch batch, final List<Result> results) {
        final List<List<Result>> answers = unplaced.computeIfAbsent(
            content(new FrameWindow(CommandFrame.BYTES).wrap(batch.buffer(), batch.count())), frames -> new ArrayList<>());
        if (!results.isEmpty()) {
            answers.add(results);
            coverage.add(results);
        }
    }

    @Override
    public void onEntry(final FrameWindow frames, final long digestSequence, final long digest, final int bookDate) {
        if (fault != null) {
            return;
        }
        if (ledger.sequence() == 0) {
            LedgerReplay.begin(ledger, digest);
            model.rules(ledger.rules());
        }
        try {
            replay.onEntry(frames, digestSequence, digest, bookDate);
        } catch (final ReplayException e) {
            fault = "the replay differs: " + e.getMessage();
        }
        final UnsafeBuffer entry = new UnsafeBuffer(new byte[frames.bytes()]);
        frames.copyTo(entry, 0);
        int first = 0;
        while (first < frames.count() && fault == null) {
            first = follow(entry, first);
        }
    }

    /** Faults after the last entry; empty = none. The check ends at the first wrong answer, because later ones follow from it. */
    public List<String> faults() {
        if (fault != null) {
            return List.of(fault);
        }
        final List<String> faults = new ArrayList<>();
        unplaced.values().stream().flatMap(List::stream).findFirst()
            .ifPresent(told -> faults.add("the model gives this answer nowhere in the journal: " + told));
        if (model.digest() != ledger.digest()) {
            faults.add("the model has another digest at sequence " + ledger.sequence());
        }
        model.requireBooksBalanced();
        return List.copyOf(faults);
    }

    /** Counts of the results that clients got. */
    public Coverage coverage() {
        return coverage;
    }

    /** Number of old records that the journal has in front of batches. */
    public long recalled() {
        return recalled / 2;
    }

    /** Applies one frame of the node, or one batch of a client. Returns the index behind it. */
    private int follow(final UnsafeBuffer entry, final int first) {
        final int offset = first << CommandFrame.SHIFT;
        final Operation operation = Operation.ofNumber(CommandFrame.operation(entry, offset));
        final Stamped place = new Stamped(NO_EFFECT, CommandFrame.timestamp(entry, offset), CommandFrame.sequence(entry, offset));
        final FrameWindow real = replay.results();
        if (operation.isOfNodes() || ResultFrame.resultCode(real.buffer(), real.offset(first)) == ResultCode.RECALL_NEEDED.number()) {
            final boolean hasEffect = operation == Operation.UPGRADE || operation == Operation.GROW;
            model.apply(List.of(hasEffect ? place.with(Command.decode(entry, offset)) : place));
            recalled += operation == Operation.RECORD ? 1 : 0;
            return first + 1;
        }
        int end = first + 1;
        while ((CommandFrame.control(entry, (end - 1) << CommandFrame.SHIFT) & CommandFrame.END_OF_BATCH) == 0) {
            end++;
        }
        final FrameWindow batch = new FrameWindow(CommandFrame.BYTES).wrap(entry, end);
        batch.skip(first);
        compare(batch, place.sequence());
        return end;
    }

    private void compare(final FrameWindow batch, final long sequence) {
        final List<Result> expected = model.apply(batch);
        final List<List<Result>> answers = unplaced.get(content(batch));
        if (answers == null) {
            // Nodes send reads of their own, to let holds expire and to search by number.
            final boolean isRead = expected.stream().allMatch(result -> result.operation().isRead());
            fault = isRead ? null : "no client has sent the batch at sequence " + sequence + ": " + expected;
        } else if (!answers.remove(expected)) {
            answers.stream().filter(told -> isAt(told, sequence)).findFirst().ifPresent(told -> {
                final int at = Arrays.mismatch(told.toArray(), expected.toArray());
                fault = "sequence " + (sequence + at) + ": " + Command.decode(batch.buffer(), batch.offset(at)) + "\nwas answered   "
                    + told.get(at) + "\nthe model says " + expected.get(at);
            });
        }
    }

    /** A batch that was sent again has several places, and some of them have no answer. */
    private static boolean isAt(final List<Result> told, final long sequence) {
        return IntStream.range(0, told.size()).anyMatch(i -> !told.get(i).replayed() && told.get(i).sequence() == sequence + i);
    }

    /** Frames without the fields that a node sets. */
    private static ByteBuffer content(final FrameWindow batch) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[batch.bytes()]);
        batch.copyTo(copy, 0);
        for (int offset = 0; offset < copy.capacity(); offset += CommandFrame.BYTES) {
            CommandFrame.control(copy, offset, 0);
            CommandFrame.stamp(copy, offset, 0, 0);
        }
        return ByteBuffer.wrap(copy.byteArray());
    }
}
