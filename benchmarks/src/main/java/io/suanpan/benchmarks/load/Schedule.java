package io.suanpan.benchmarks.load;

import java.util.Arrays;

/**
 * Cursor over the times at which the commands of one driver are due. The times depend only on the shape of the load, so
 * a copy of the cursor repeats them: a flight needs no list of times. One thread at a time; allocates nothing.
 */
final class Schedule {
    private static final double SECOND_NS = 1e9;

    private final Pace pace;
    private long payment;
    /** Time of the payment if the rate were the same in all parts of a period. */
    private double evenNs;
    private long dueNs;

    Schedule(final LoadShape shape, final int driver) {
        this.pace = new Pace(shape, driver);
        this.evenNs = pace.intervalNs * driver / shape.drivers();
        this.dueNs = pace.bend(evenNs);
    }

    Schedule(final Schedule other) {
        this.pace = other.pace;
        moveTo(other);
    }

    void moveTo(final Schedule other) {
        payment = other.payment;
        evenNs = other.evenNs;
        dueNs = other.dueNs;
    }

    /** Time of the current command, from the start of the load. */
    long dueNs() {
        return dueNs;
    }

    void advance() {
        evenNs += pace.gapNs(payment++);
        dueNs = pace.bend(evenNs);
    }

    /** Advances over the commands that are due until a time, and returns their number. */
    long advance(final long untilNs, final long most) {
        long count = 0;
        while (count < most && dueNs <= untilNs) {
            advance();
            count++;
        }
        return count;
    }

    /** Immutable part of a schedule. */
    private static final class Pace {
        private final double intervalNs;
        private final boolean isRandom;
        private final long seed;
        private final double periodNs;
        private final double[] weights;
        private final double total;

        Pace(final LoadShape shape, final int driver) {
            final Traffic traffic = shape.traffic();
            intervalNs = SECOND_NS * shape.drivers() / shape.rate();
            isRandom = traffic.arrival() == Arrival.POISSON;
            seed = SplitMix.mix(SplitMix.mix(traffic.seed()) + driver + 1);
            periodNs = SECOND_NS * (traffic.arrival() == Arrival.DAY ? traffic.daySeconds() : 1);
            weights = traffic.arrival().weights();
            total = Arrays.stream(weights).sum();
        }

        double gapNs(final long payment) {
            return isRandom ? -intervalNs * Math.log(1 - SplitMix.fraction(seed, payment)) : intervalNs;
        }

        /** Moves a time within its period, so that each part of the period gets its share of the payments. */
        long bend(final double evenNs) {
            if (weights.length == 1) {
                return (long) evenNs;
            }
            final double periods = Math.floor(evenNs / periodNs);
            double rest = (evenNs / periodNs - periods) * total;
            int part = 0;
            while (part < weights.length - 1 && rest >= weights[part]) {
                rest -= weights[part++];
            }
            return (long) (periodNs * (periods + (part + rest / weights[part]) / weights.length));
        }
    }
}
