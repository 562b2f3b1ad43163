package io.suanpan.migration.outcomes;

import io.suanpan.engine.command.CommandFrame;
import io.suanpan.engine.command.FrameWindow;
import io.suanpan.engine.command.Operation;
import io.suanpan.engine.command.RuleChange;
import io.suanpan.engine.command.TransferFlags;
import io.suanpan.engine.ids.AttemptIds;
import io.suanpan.engine.ledger.Ledger;
import io.suanpan.engine.ledger.OutcomeTrial;
import io.suanpan.engine.ledger.books.RecordKeys;
import io.suanpan.engine.log.RecordHistory;
import io.suanpan.engine.wire.KeptOutcomes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Search for the outcomes with which some entries lead to a digest. Each trial asks questions, such as whether a command has passed, and a
 * source answers them. The search tries each source, then one opposite answer, then a change of the source at each question, and then
 * more opposite answers. Only the digest proves anything.
 */
final class OutcomeSearch implements OutcomeTrial.Witness {
    /** Frames that the trials for one digest may apply: some minutes of work. */
    private static final long MOST_FRAMES = 100_000_000;
    /** With so many trials, a wrong one has the digest in less than one search of 10^13. */
    private static final long MOST_TRIALS = 1 << 20;

    // A question is a number: the sequence of its command times KINDS, plus its kind.
    private static final int RECALLED = 0;
    private static final int UNPREDICTED = 1;
    private static final int PASSES = 2;
    private static final int FOLLOWS = 3;
    private static final int KINDS = 4;

    private enum Source {
        RULES, BOTH_LATE, HISTORY, FULL_LATE, QUICK_LATE
    }

    /** One source answers the questions before some question, and another one the rest. */
    private record Plan(Source before, long change, Source after) {
        Plan(final Source only) {
            this(only, 0, only);
        }

        Source at(final long question) {
            return question < change ? before : after;
        }
    }

    private final Ledger ledger;
    private final OutcomeTrial trial;
    private final FaultModel model;
    private final RecordHistory history;
    private final long[] row = new long[RecordHistory.ROW];
    /** The one that has answered rightly last comes first. */
    private final List<Source> sources = new ArrayList<>(List.of(Source.values()));
    private final Set<Long> opposed = new HashSet<>();
    private final Map<Long, Boolean> inHistory = new HashMap<>();

    private List<FrameWindow> entries;
    private Plan plan;
    /** Questions of the last trial. */
    private List<Long> questions;
    private int mostQuestions;
    private long wanted;
    private long trialsLeft;

    /** Takes the history that the node has written; null = there is none. */
    OutcomeSearch(final Ledger ledger, final RecordHistory history) {
        this.ledger = ledger;
        this.history = history;
        trial = new OutcomeTrial(ledger);
        model = new FaultModel(OutcomeTrial.books(ledger));
        sources.removeIf(source -> source == Source.HISTORY && history == null);
    }

    /** Marks the ledger's next entries so that they lead to a digest. Returns false if it finds no such marks. */
    boolean markFor(final List<FrameWindow> next, final long digest) {
        prepare(next);
        wanted = digest;
        trialsLeft = Math.min(MOST_TRIALS, sources.size() + MOST_FRAMES / next.stream().mapToLong(FrameWindow::count).sum());
        boolean isFound = tryOpposed(0, FOLLOWS) || tryOpposed(1, UNPREDICTED) || tryOpposed(1, FOLLOWS) || tryChanges();
        for (int count = 2; !isFound && trialsLeft > 0 && count <= mostQuestions; count++) {
            isFound = tryOpposed(count, UNPREDICTED) || tryOpposed(count, FOLLOWS);
        }
        if (isFound && plan.after != Source.HISTORY) {
            sources.remove(plan.after);
            sources.add(0, plan.after);
        }
        return isFound;
    }

    /** Marks the last entries of a node that has written all its records to its history. Returns false if these leave a doubt. */
    boolean markByHistory(final List<FrameWindow> last) {
        prepare(last);
        run(new Plan(Source.HISTORY));
        return trial.records() == history.durable() && questions.stream().noneMatch(question -> question % KINDS == FOLLOWS);
    }

    /** Returns true if no outcome of the ledger's next entry depends on a hash. */
    boolean isCertain(final FrameWindow next) {
        prepare(List.of(next));
        run(new Plan(Source.RULES));
        return questions.isEmpty();
    }

    @Override
    public boolean passes(final FrameWindow entry, final int command, final int reference, final boolean byRules) {
        final long question = KINDS * CommandFrame.sequence(entry.buffer(), command) + PASSES;
        final Source source = plan.at(question);
        // The model follows every trial, because its next prediction depends on its last hash.
        final boolean predicted = model.passesQuickly(entry, command, reference, source != Source.RULES && source != Source.FULL_LATE,
            () -> answer(question - PASSES + UNPREDICTED, false))
            || model.passesFully(entry, command, reference, source != Source.RULES && source != Source.QUICK_LATE);
        return answer(question, switch (source) {
            case RULES -> byRules;
            case HISTORY -> inHistory.computeIfAbsent(question, unused -> hasLeftRecord(entry.buffer(), command));
            case BOTH_LATE, FULL_LATE, QUICK_LATE -> predicted;
        });
    }

    @Override
    public boolean follows(final long sequence) {
        final long question = KINDS * sequence + FOLLOWS;
        return answer(question, plan.at(question) == Source.RULES || plan.at(question) == Source.QUICK_LATE);
    }

    private void prepare(final List<FrameWindow> next) {
        entries = next;
        mostQuestions = 0;
        opposed.clear();
        inHistory.clear();
        model.startEntries();
    }

    /** Tries opposite answers to so many questions, whose kinds go up to a last one. */
    private boolean tryOpposed(final int count, final int lastKind) {
        return sources.stream().anyMatch(source -> tryOpposed(new Plan(source), count, lastKind, 0));
    }

    /** An opposite answer changes the later questions, so each step runs a trial. */
    private boolean tryOpposed(final Plan base, final int count, final int lastKind, final long after) {
        if (tryPlan(base)) {
            return true;
        }
        for (final long question : questions) {
            if (count > 0 && trialsLeft > 0 && question > after && question % KINDS <= lastKind) {
                opposed.add(question);
                if (tryOpposed(base, count - 1, lastKind, question)) {
                    return true;
                }
                opposed.remove(question);
            }
        }
        return false;
    }

    /** The compiler can have replaced the code in the middle of an entry. */
    private boolean tryChanges() {
        final List<Long> places = questions;
        for (final Source before : sources) {
            for (final Source after : sources) {
                if (before != after && places.stream().anyMatch(place -> tryPlan(new Plan(before, place, after)))) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryPlan(final Plan next) {
        return trialsLeft-- > 0 && run(next) == wanted;
    }

    private long run(final Plan next) {
        plan = next;
        questions = new ArrayList<>();
        model.startTrial();
        entries.forEach(this::markBatches);
        return trial.run(entries, this);
    }

    /** Removes the marks of the last trial. The ledger hashes the numbers of a batch without a recall, to see if it needs one. */
    private void markBatches(final FrameWindow entry) {
        final UnsafeBuffer buffer = entry.buffer();
        final boolean mayRecall = ledger.pastNs() >= 0 && ledger.rules().has(RuleChange.LEGS_AND_FEES);
        int first = 0;
        boolean hasNumbers = false;
        for (int offset = 0; offset < entry.bytes(); offset += CommandFrame.BYTES) {
            KeptOutcomes.put(buffer, offset, KeptOutcomes.OUTCOME | KeptOutcomes.OTHER_RECALL, KeptOutcomes.NONE);
            hasNumbers |= AttemptIds.mayNameAttempts(buffer, offset);
            if ((CommandFrame.control(buffer, offset) & CommandFrame.END_OF_BATCH) != 0) {
                if (mayRecall && hasNumbers && CommandFrame.operation(buffer, first) != Operation.RECALL.number()
                    && answer(KINDS * CommandFrame.sequence(buffer, first) + RECALLED, false)) {
                    KeptOutcomes.put(buffer, first, KeptOutcomes.OTHER_RECALL, KeptOutcomes.OTHER_RECALL);
                }
                first = offset + CommandFrame.BYTES;
                hasNumbers = false;
            }
        }
    }

    private boolean answer(final long question, final boolean bySource) {
        questions.add(question);
        mostQuestions = Math.max(mostQuestions, questions.size());
        return bySource != opposed.contains(question);
    }

    /** A command that has passed has a record, unless a later command of its chain was declined, which then has one. */
    private boolean hasLeftRecord(final UnsafeBuffer buffer, final int command) {
        for (int offset = command;; offset += CommandFrame.BYTES) {
            if (history.find(CommandFrame.idLo(buffer, offset), CommandFrame.idHi(buffer, offset), row) > 0
                && RecordKeys.sequence(row, 0) == CommandFrame.sequence(buffer, offset)) {
                return true;
            }
            if ((CommandFrame.flags(buffer, offset) & TransferFlags.LINKED) == 0) { // at the latest, its reference
                return false;
            }
        }
    }
}
