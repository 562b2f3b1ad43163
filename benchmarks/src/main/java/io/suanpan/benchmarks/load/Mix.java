package io.suanpan.benchmarks.load;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Shares of the kinds of calls in a load. Immutable.
 *
 * @param weights weight of each kind that occurs; its share is the weight divided by the sum of all
 */
public record Mix(Map<CallKind, Integer> weights) {
    /** An acquirer's day, as we assume it. */
    public static final Mix DAY = read("pay=70,authorize=8,capture=8,cart=4,decline=3,repeat=2,refund=2,refund-old=2,read-old=1");
    /** Calls that commands with ids and other databases have too. */
    public static final Mix BASIC = read("pay=94,decline=2,repeat=2,refund=2");

    private static final int MOST_WEIGHT = 10_000;

    /** Keeps a copy of the weights above 0, in the order of their kinds. */
    public Mix {
        final Map<CallKind, Integer> copy = new TreeMap<>(weights);
        copy.values().removeIf(weight -> weight == 0);
        weights = Collections.unmodifiableMap(copy);
    }

    /** Calls of one kind. */
    public static Mix of(final CallKind kind) {
        return new Mix(Map.of(kind, 1));
    }

    /**
     * Reads {@code day}, {@code basic}, or weights such as {@code pay=9,refund=1}.
     *
     * @throws IllegalArgumentException if the text is wrong, or if no load can go on with these shares
     */
    public static Mix parse(final String text) {
        final Mix mix = switch (text) {
            case "day" -> DAY;
            case "basic" -> BASIC;
            default -> read(text);
        };
        if (mix.weight(CallKind.PAY::equals) < Math.max(1, mix.weight(CallKind::followsPayment))) {
            throw new IllegalArgumentException("pay must be at least 1, and at least the sum of all repeats, refunds and reads, because "
                + "each of these has a payment of its own");
        }
        if (mix.weight(CallKind.AUTHORIZE::equals) != mix.weight(CallKind::endsHold)) {
            throw new IllegalArgumentException("authorize must be the sum of capture and cancel, because each authorization ends once");
        }
        return mix;
    }

    /** Share of some kinds in all calls, 0 to 1. */
    public double share(final Predicate<CallKind> kinds) {
        return (double) weight(kinds) / weight(kind -> true);
    }

    /** Mean of a figure over all calls. */
    public double mean(final ToDoubleFunction<CallKind> figure) {
        return weights.keySet().stream().mapToDouble(kind -> weights.get(kind) * figure.applyAsDouble(kind)).sum() / weight(kind -> true);
    }

    /** The same mix without some kinds. */
    public Mix without(final Predicate<CallKind> kinds) {
        final Map<CallKind, Integer> rest = new TreeMap<>(weights);
        rest.keySet().removeIf(kinds);
        return new Mix(rest);
    }

    /** The weights, as {@link #parse} reads them. */
    @Override
    public String toString() {
        return weights.keySet().stream().map(kind -> kind.text() + '=' + weights.get(kind)).collect(Collectors.joining(","));
    }

    /** Each kind as often as its weight. A load that deals this deck again and again has the exact shares. */
    CallKind[] deck() {
        final List<CallKind> deck = new ArrayList<>();
        weights.forEach((kind, weight) -> deck.addAll(Collections.nCopies(weight, kind)));
        return deck.toArray(CallKind[]::new);
    }

    private int weight(final Predicate<CallKind> kinds) {
        return weights.keySet().stream().filter(kinds).mapToInt(weights::get).sum();
    }

    private static Mix read(final String text) {
        final Map<CallKind, Integer> weights = new TreeMap<>();
        for (final String item : text.split(",", -1)) {
            final CallKind kind = Stream.of(CallKind.values()).filter(each -> item.matches(each.text() + "=\\d{1,5}")).findAny()
                .orElseThrow(() -> new IllegalArgumentException('"' + item + "\" is not KIND=WEIGHT; the kinds are "
                    + Stream.of(CallKind.values()).map(CallKind::text).collect(Collectors.joining(", "))));
            final int weight = Integer.parseInt(item.substring(item.indexOf('=') + 1));
            if (weight > MOST_WEIGHT || weights.put(kind, weight) != null) {
                throw new IllegalArgumentException(kind.text() + " must have one weight, from 0 to " + MOST_WEIGHT);
            }
        }
        return new Mix(weights);
    }
}
