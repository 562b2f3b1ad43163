package io.suanpan.backoffice.settle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Settlements of a {@link Portion} between two steps, in the order of the list of merchants. A step returns a new one. */
record Worklist(List<Slip> all) {
    /** Those that are {@linkplain Slip#isActive active}, and meet a condition. */
    List<Slip> active(final Predicate<Slip> condition) {
        return all.stream().filter(slip -> slip.isActive() && condition.test(slip)).toList();
    }

    /** Applies a step to each active settlement that meets a condition. */
    Worklist each(final Predicate<Slip> condition, final UnaryOperator<Slip> step) {
        return together(condition, some -> some.stream().map(step).toList());
    }

    /** The same for a step that takes them together, because it makes one request. It returns one for each, in their order. */
    Worklist together(final Predicate<Slip> condition, final UnaryOperator<List<Slip>> step) {
        return unfailed(slip -> slip.isActive() && condition.test(slip), step);
    }

    /** The same, but also for merchants that have no payday so far. */
    Worklist unfailed(final Predicate<Slip> condition, final UnaryOperator<List<Slip>> step) {
        final int[] chosen = IntStream.range(0, all.size()).filter(i -> all.get(i).failure() == null && condition.test(all.get(i)))
            .toArray();
        final List<Slip> results = step.apply(IntStream.of(chosen).mapToObj(all::get).toList());
        if (results.size() != chosen.length) {
            throw new IllegalStateException("a step has returned " + results.size() + " of " + chosen.length + " settlements");
        }
        final List<Slip> next = new ArrayList<>(all);
        for (int i = 0; i < chosen.length; i++) {
            next.set(chosen[i], results.get(i));
        }
        return new Worklist(Collections.unmodifiableList(next));
    }

    /** Gives each settlement the answer at its index. */
    static <T> List<Slip> zip(final List<Slip> slips, final List<T> answers, final BiFunction<Slip, T, Slip> step) {
        return IntStream.range(0, slips.size()).mapToObj(i -> step.apply(slips.get(i), answers.get(i))).toList();
    }
}
