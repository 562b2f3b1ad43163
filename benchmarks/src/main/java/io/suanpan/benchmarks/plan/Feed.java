package io.suanpan.benchmarks.plan;

import static io.suanpan.benchmarks.plan.Section.Basis.EXTRAPOLATED;
import static io.suanpan.benchmarks.plan.Section.bytes;
import static io.suanpan.benchmarks.plan.Section.number;
import static io.suanpan.benchmarks.plan.Section.time;

import io.suanpan.benchmarks.report.Report;

/**
 * Needs of one feed of one leader, beside those of its machine. A feed applies the journal to tables of its own.
 *
 * @param run        run of {@code bench --feed}
 * @param records    postings, holds and releases a second at the peak
 * @param extraBytes size by which the planned tables exceed those of the run
 */
record Feed(Report run, double records, double extraBytes) {
    /** Cores at the peak. */
    double cores() {
        return records / Calibration.legs(run) * run.number("feed_cpu_ns_per_order") / 1e9;
    }

    double memoryBytes() {
        return Machine.RESERVE * (run.number("feed_end_bytes") + extraBytes);
    }

    /** Peak as a share of the measured feed's highest rate. Above 1, the feed falls behind. */
    double load() {
        return records / Calibration.legs(run) / run.number("feed_orders_per_s");
    }

    String remark() {
        return "Each feed needs " + number(cores()) + " more cores at the peak, and " + bytes(memoryBytes()) + " of memory."
            + (load() > 1 ? " It falls behind by " + number(60 * (1 - 1 / load())) + " s in each minute of the peak." : "");
    }

    Section explain() {
        return new Section("Each feed, in addition")
            .add("cores", number(cores()), EXTRAPOLATED, number(records) + " records/s of a leader × "
                + time(run.number("feed_cpu_ns_per_order") / Calibration.legs(run) / 1e3) + " in a run of bench --feed, to standard output")
            .add("memory", bytes(memoryBytes()), EXTRAPOLATED,
                "(" + bytes(run.number("feed_end_bytes")) + " in that run + " + bytes(extraBytes)
                    + " of larger tables) × " + Machine.RESERVE)
            .add("load", number(100 * load()) + " %", EXTRAPOLATED, "Of the " + number(run.number("feed_orders_per_s"))
                + " orders/s of that run. Above 100 %, the feed falls behind at the peak");
    }
}
