package io.suanpan.backoffice.settle;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Settlements of a {@link MerchantChunk} between two steps, in the order of the list of merchants. A step returns a new one. */
record Worklist(List<MerchantSettlement> all) {
    /** Those that are {@linkplain MerchantSettlement#isActive active}, and meet a condition. */
    List<MerchantSettlement> active(final Predicate<MerchantSettlement> condition) {
        return all.stream().filter(settlement -> settlement.isActive() && condition.test(settlement)).toList();
    }

    /** Applies a step to each active settlement that meets a condition. */
    Worklist each(final Predicate<MerchantSettlement> condition, final UnaryOperator<MerchantSettlement> step) {
        return together(condition, some -> some.stream().map(step).toList());
    }

    /** The same for a step that takes them together, because it makes one request. It returns one for each, in their order. */
    Worklist together(final Predicate<MerchantSettlement> condition, final UnaryOperator<List<MerchantSettlement>> step) {
        return unfailed(settlement -> settlement.isActive() && condition.test(settlement), step);
    }

    /** The same, but also for merchants that have no payday so far. */
    Worklist unfailed(final Predicate<MerchantSettlement> condition, final UnaryOperator<List<MerchantSettlement>> step) {
        final int[] chosen = IntStream.range(0, all.size()).filter(i -> all.get(i).failure() == null && condition.test(all.get(i)))
            .toArray();
        final List<MerchantSettlement> results = step.apply(IntStream.of(chosen).mapToObj(all::get).toList());
        if (results.size() != chosen.length) {
            throw new IllegalStateException("a step has returned " + results.size() + " of " + chosen.length + " settlements");
        }
        final List<MerchantSettlement> next = new ArrayList<>(all);
        for (int i = 0; i < chosen.length; i++) {
            next.set(chosen[i], results.get(i));
        }
        return new Worklist(Collections.unmodifiableList(next));
    }

    /** Gives each settlement the answer at its index. */
    static <T> List<MerchantSettlement> zip(final List<MerchantSettlement> settlements, final List<T> answers,
        final BiFunction<MerchantSettlement, T, MerchantSettlement> step) {
        return IntStream.range(0, settlements.size()).mapToObj(i -> step.apply(settlements.get(i), answers.get(i))).toList();
    }
}
