package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Id128;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.ReferenceIds;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.wire.Extension;
import io.suanpan.engine.wire.ReferenceFrames;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Prediction of the two ids that the quick test of release 5dd34a37 searched for each first payment. It hashed a group of numbers in three
 * rounds. A large round used another hash for short numbers, which was right; all other hashes could be late.
 */
final class QuickTestModel {
    private static final int GROUP = 256;
    private static final int LEAST_RIGHT = 64;
    private static final int LONGEST_RIGHT = 43;

    /** Ids of one payment; null = the last hash of an earlier group, which depends on the thread. */
    record Asked(Id128 otherForm, Id128 next) {}

    private record Group(long firstSequence, boolean isLate) {}

    /** For each group, the ids by the index of the reference. */
    private final Map<Group, Map<Integer, Asked>> groups = new HashMap<>();

    private Map<Integer, Asked> current = Map.of();
    /** Sequence behind the current group. */
    private long end;
    private Id128 last;

    /** Forgets the groups of earlier entries. */
    void clear() {
        groups.clear();
    }

    void startTrial() {
        end = 0;
    }

    /** Predicts the ids for a reference, by its index. The references of a trial come in their order. */
    Asked asked(final FrameWindow entry, final int reference, final boolean isLate) {
        final long sequence = CommandFrame.sequence(entry.buffer(), entry.offset(reference));
        if (sequence >= end) {
            int first = reference;
            while (first > 0 && !endsBatch(entry, first - 1)) {
                first--;
            }
            int behind = reference + 1;
            while (!endsBatch(entry, behind - 1)) {
                behind++;
            }
            // The search of the history hashed a whole batch. Without it, the ledger hashed from the first number that it needed.
            final boolean isRecalled = CommandFrame.operation(entry.buffer(), entry.offset(first)) == Operation.RECALL.number();
            final int from = isRecalled ? first : reference;
            final int to = isRecalled ? behind : Math.min(behind, reference + GROUP);
            current = groups.computeIfAbsent(new Group(sequence, isLate), unused -> hash(entry, from, to, isLate));
            end = sequence + to - reference;
        }
        return current.get(reference);
    }

    private Map<Integer, Asked> hash(final FrameWindow entry, final int from, final int to, final boolean isLate) {
        final UnsafeBuffer buffer = entry.buffer();
        final List<Integer> all = IntStream.range(from, to).filter(i -> AttemptIds.mayNameAttempts(buffer, entry.offset(i))
            && Extension.REFERENCE.isAt(buffer, entry.offset(i)) && AttemptIds.isGuessed(buffer, command(entry, i))).boxed().toList();
        final Map<Integer, Asked> asked = new HashMap<>();
        last = null;
        for (int first = 0; first < all.size(); first += GROUP) {
            final List<Integer> group = all.subList(first, Math.min(all.size(), first + GROUP));
            final int longest = longestRight(group.size(), group.size(), isLate);
            final Map<Integer, Id128> others = round(entry, group, Operation.TRANSFER, 1, longest);
            final List<Integer> transfers = group.stream().filter(i -> idOfCommand(entry, i).equals(others.get(i))).toList();
            others.putAll(round(entry, transfers, Operation.PAY, 1, longestRight(transfers.size(), group.size(), isLate)));
            final Map<Integer, Id128> next = round(entry, group, Operation.PAY, 2, longest);
            group.forEach(i -> asked.put(i, new Asked(others.get(i), next.get(i))));
        }
        return asked;
    }

    private Map<Integer, Id128> round(final FrameWindow entry, final List<Integer> references, final Operation form, final int attempt,
        final int longestRight) {
        final Map<Integer, Id128> ids = new HashMap<>();
        for (final int reference : references) {
            final String number = ReferenceFrames.text(entry.buffer(), entry.offset(reference));
            final Id128 right = ReferenceIds.id(form.text(), number, attempt);
            final boolean isRight = number.getBytes(StandardCharsets.UTF_8).length <= longestRight;
            ids.put(reference, isRight ? right : last);
            last = isRight ? last : right;
        }
        return ids;
    }

    /** Bytes of the longest number that a round over a part of a group has hashed rightly. */
    private static int longestRight(final int part, final int group, final boolean isLate) {
        if (!isLate) {
            return ReferenceFrames.MAX_BYTES;
        }
        return part >= LEAST_RIGHT && 2 * part > group ? LONGEST_RIGHT : 0;
    }

    private static boolean endsBatch(final FrameWindow entry, final int index) {
        return (CommandFrame.control(entry.buffer(), entry.offset(index)) & CommandFrame.END_OF_BATCH) != 0;
    }

    private static Id128 idOfCommand(final FrameWindow entry, final int reference) {
        final int command = command(entry, reference);
        return new Id128(CommandFrame.idHi(entry.buffer(), command), CommandFrame.idLo(entry.buffer(), command));
    }

    private static int command(final FrameWindow entry, final int reference) {
        return entry.offset(reference - ReferenceFrames.distance(entry.buffer(), entry.offset(reference)));
    }
}
