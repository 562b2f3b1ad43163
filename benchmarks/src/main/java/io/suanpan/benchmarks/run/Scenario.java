package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.Double11;
import io.suanpan.benchmarks.load.HoldsAndCaptures;
import io.suanpan.benchmarks.load.Openings;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.load.Population;
import io.suanpan.benchmarks.load.Transfers;
import io.suanpan.benchmarks.load.Workload;

/** Scenario of a run: the kind of commands that clients send. */
public enum Scenario {
    /** Money moves between two accounts at once. */
    TRANSFER("transfer") {
        @Override
        Workload workload(final RunSettings settings, final long seed, final int driver) {
            return new Transfers(settings.population(), settings.ids(), seed, driver, settings.shape().traffic().legs());
        }
    },
    /** An amount is held, and captured when the hold is answered. */
    HOLD_CAPTURE("hold-capture") {
        @Override
        Workload workload(final RunSettings settings, final long seed, final int driver) {
            return new HoldsAndCaptures(settings.population(), settings.ids(), seed, driver);
        }
    },
    /** A mixture of commands, as on the day of a great sale. */
    DOUBLE11("double11") {
        @Override
        Workload workload(final RunSettings settings, final long seed, final int driver) {
            final int fresh = settings.retained() / (RETAINED_A_PAYMENT * settings.shape().drivers());
            return new Double11(settings.population(), settings.ids(), seed, driver, Math.max(1, Math.min(MOST_PAYMENTS, fresh)));
        }

        @Override
        Workload openings(final Population population) {
            return Double11.openings(population);
        }
    },

    /** Orders with fees and order numbers, as a gateway sends them. */
    ORDERS("orders") {
        @Override
        Workload workload(final RunSettings settings, final long seed, final int driver) {
            final int drivers = driver < settings.shape().drivers() ? settings.shape().drivers() : LatencyCurve.CALLERS;
            final OrderFlow flow = new OrderFlow(settings.population(), settings.ids(), seed, driver, drivers, settings.orders().legs());
            return settings.orders().count() == 0 ? flow : flow.onlyNew((settings.orders().count() + driver) / drivers);
        }

        @Override
        Workload openings(final Population population) {
            return Double11.openings(population);
        }
    };

    /** Ratio of remembered transfers to repeatable payments of all drivers. So the ledger still remembers what a driver repeats. */
    private static final int RETAINED_A_PAYMENT = 16;
    private static final int MOST_PAYMENTS = 1 << 16;

    private final String text;

    Scenario(final String text) {
        this.text = text;
    }

    abstract Workload workload(RunSettings settings, long seed, int driver);

    Workload openings(final Population population) {
        return new Openings(population);
    }

    /** The name in options and reports. */
    @Override
    public String toString() {
        return text;
    }
}
