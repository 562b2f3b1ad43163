package io.suanpan.benchmarks.plan;

import static io.suanpan.benchmarks.plan.Section.Basis.ASSUMED;
import static io.suanpan.benchmarks.plan.Section.Basis.CALCULATED;
import static io.suanpan.benchmarks.plan.Section.Basis.EXTRAPOLATED;
import static io.suanpan.benchmarks.plan.Section.Basis.MEASURED;
import static io.suanpan.benchmarks.plan.Section.number;
import static io.suanpan.benchmarks.plan.Section.rate;
import static io.suanpan.benchmarks.plan.Section.time;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.report.RateStep;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.ledger.LedgerContext;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Throughput that one leader carries within the limit of latency, and the number of leaders that a wish needs. Immutable. */
final class Capacity {
    /** Share of the highest throughput that a plan uses. Above it, queues grow quickly. */
    static final double USABLE = 0.5;

    /** Assumed throughput with ten times the accounts. Plain transfers lose about that much, orders less. */
    private static final double TENFOLD_ACCOUNTS = 0.78;
    /** Assumed share of the rate that a cluster keeps, for reports without the stages' times of a leader. */
    private static final double REPLICATED = 0.5;
    /** Records that a crossing has more than a payment: two holds and a second capture. */
    private static final double CROSSING_RECORDS = 3;

    private final Wish wish;
    private final Calibration calibration;
    private final Crossings crossings;
    private final Ageing ageing;
    private final boolean hasLeaderStages;
    private final Prices prices;
    private final Stages stages;

    Capacity(final Wish wish, final Calibration calibration) {
        this.wish = wish;
        this.ageing = new Ageing(wish);
        this.calibration = calibration;
        this.crossings = Crossings.of(calibration.crossing());
        this.hasLeaderStages = wish.isCluster() && Stages.of(calibration.cluster()).areKnown();
        this.prices = new Prices(hasLeaderStages ? calibration.cluster() : calibration.engine());
        this.stages = Stages.of(prices.run()).with(wish, prices).withFollowers(followersFactor());
    }

    private double followersFactor() {
        return hasLeaderStages ? (wish.members() - 1) / (calibration.cluster().number("members") - 1) : 1;
    }

    double fsyncUs() {
        return wish.fsyncUs() > 0 ? wish.fsyncUs() : calibration.fsyncUs();
    }

    /** A payment waits for the fsync that has just begun, and then for its own. */
    boolean isDiskFastEnough() {
        return 2 * fsyncUs() < wish.p99Us();
    }

    /** Extra wait of a payment on the planned disk. At the usable load, a round takes twice as long as its fsync. */
    double slowerUs() {
        return 2 * Math.max(0, fsyncUs() - calibration.fsyncUs()) / (1 - USABLE);
    }

    private double engineRate() {
        return stages.areKnown() ? stages.rate(calibration.waitNs(fsyncUs()) * wish.callsAnOrder())
            : calibration.predict(fsyncUs(), calibration.cores()) / prices.factor(wish);
    }

    /** Work of a new order and its share of all other calls, in mean calls of a standalone run. */
    double work(final Report run) {
        return new Prices(run, calibration.engine()).factor(wish);
    }

    /** Kinds of calls that count as payments, because the source has not measured their cost. */
    List<CallKind> unpriced() {
        return prices.unpriced(wish.mix());
    }

    private double accountsFactor() {
        final double ratio = Math.min(wish.accounts(), LedgerContext.MAX_RECORDS) / calibration.engine().number("accounts");
        return Math.pow(TENFOLD_ACCOUNTS, Math.max(0, Math.log10(ratio)));
    }

    /** The rate of members that shared a machine says nothing about separate machines, so it is never used. */
    private double replicationFactor() {
        return !wish.isCluster() || hasLeaderStages ? 1 : REPLICATED;
    }

    /** Says what decides the number of machines. */
    String reason() {
        final String limit = "One leader carries " + number(leaderRate() / wish.legs()) + " orders/s (calculated)"
            + (stages.areKnown() ? "; its slowest stage is the " + stages.slowest() : "") + ".";
        if (leaders() == 1) {
            return (wish.isCluster() ? "Availability decides the number of machines, not the rate. " : "One node is enough. ") + limit;
        }
        if ((leaders() - 1) * LedgerContext.MAX_RECORDS < holds() && holds() > wish.accounts()) {
            return "The open authorizations decide the number of machines: a leader holds " + number(LedgerContext.MAX_RECORDS) + ". "
                + limit;
        }
        return (leaders() - 1) * LedgerContext.MAX_RECORDS < wish.accounts()
            ? "The accounts decide the number of machines: a leader holds " + number(LedgerContext.MAX_RECORDS) + ". " + limit
            : "The rate decides the number of machines. " + limit
                + (split() > 1 ? " Cross-shard payments multiply the leaders' work by " + number(split()) + "." : "");
    }

    private double usable() {
        return Math.min(USABLE, 1 - 2 * fsyncUs() / wish.p99Us());
    }

    /** Transfers a second that the engine of one leader carries. */
    double leaderRate() {
        return engineRate() * accountsFactor() * ageing.share() * replicationFactor() * usable();
    }

    /** Room for open holds in all leaders. */
    double holds() {
        return Machine.RESERVE * wish.openHolds();
    }

    long leaders() {
        final double byTables = Math.ceil(Math.max((double) wish.accounts(), holds()) / LedgerContext.MAX_RECORDS);
        return byTables == 1 && wish.transfers() <= leaderRate() ? 1
            : (long) Math.max(byTables, Math.ceil(split() * wish.transfers() / leaderRate()));
    }

    /** Machines with a node. */
    long machines() {
        return leaders() * wish.members();
    }

    /** Machines with a node, and those for crossings. */
    long allMachines() {
        return machines() + coordinators();
    }

    /** Factor by which crossings raise the work of all leaders. */
    private double split() {
        return 1 + wish.crossing() * (crossings.nodeCost() - 1);
    }

    /** Crossings a second at the peak. */
    double crossingRate() {
        return leaders() == 1 ? 0 : wish.crossing() * wish.payments();
    }

    /** Machines like the measured one that carry the crossings. */
    long coordinators() {
        return (long) Math.ceil(crossingRate() / (USABLE * crossings.rate()));
    }

    /** Records that one new order and its share of all other calls leave in each leader, on average. */
    double recordsAPayment() {
        return (wish.recordsAnOrder() + CROSSING_RECORDS * crossingRate() / wish.payments()) / leaders();
    }

    /** Work of each leader at the peak, in transfers a second. */
    double load() {
        return leaders() == 1 ? wish.transfers() : split() * wish.transfers() / leaders();
    }

    /** Periods of the run through a port, with their rates in transfers a second. */
    List<RateStep> steps() {
        final Report port = calibration.port();
        return port == null ? List.of()
            : RateStep.all(port).stream().map(step -> new RateStep(step.rate() * Calibration.transfersACommand(port) / work(port),
                step.isMissed(), step.p50Us(), step.p99Us(), step.seconds(), step.isFull())).toList();
    }

    /** Lowest full period that missed the limit. */
    Optional<RateStep> firstMiss() {
        return steps().stream().filter(step -> step.isFull() && !holds(step)).min(Comparator.comparingDouble(RateStep::rate));
    }

    /** Highest period that held the limit. Luck at a rate does not count if a full period missed the limit at or below it. */
    Optional<RateStep> proof() {
        final double missed = firstMiss().map(RateStep::rate).orElse(Double.MAX_VALUE);
        return steps().stream().filter(step -> holds(step) && step.rate() < missed)
            .max(Comparator.comparingDouble(RateStep::rate).thenComparing(RateStep::isFull));
    }

    private boolean holds(final RateStep step) {
        return step.holds(wish.p99Us() - slowerUs());
    }

    /** Transfers a second that a port carries. */
    private double portRate() {
        return steps().isEmpty() ? USABLE * Calibration.ceiling(calibration.port()) / work(calibration.port())
            : proof().map(RateStep::rate).orElse(0.0);
    }

    /** Returns true if the runs have missed the limit. Without a run at a fixed rate, that of a node at full speed counts. */
    boolean isUnshown() {
        return headRoom() < 1 || (steps().isEmpty()
            && Objects.requireNonNullElse(calibration.port(), calibration.engine()).number("p99_us") > wish.p99Us());
    }

    double headRoom() {
        return (calibration.port() == null ? leaderRate() : Math.min(leaderRate(), portRate())) / load();
    }

    /** Rounded down, so that it promises no more than there is. */
    String headRoomText() {
        return number(Math.floor(10 * headRoom()) / 10) + " ×";
    }

    Section explain() {
        final Report engine = calibration.engine();
        final boolean isDiskKnown = calibration.bareFsyncUs() > 0;
        final Section section = new Section("Throughput")
            .add("load", rate(wish.transfers()), CALCULATED, number(wish.payments()) + " payments/s × " + wish.legs() + " legs")
            .add("engine at full speed", rate(Calibration.ceiling(engine)), MEASURED, "Run " + engine.name() + ": in batches, forced to "
                + "disk, " + number(engine.number("accounts")) + " accounts, "
                + (engine.hasOrders() ? "orders with numbers through the TCP port" : "no network")
                + (engine.isTrue("history") ? "" : ". It had no history, which costs a node about a tenth"))
            .add("forced write", time(calibration.fsyncUs()), isDiskKnown ? MEASURED : ASSUMED,
                isDiskKnown ? "Median for 4 KiB on the measured disk" : "The report does not contain this time");
        if (stages.areKnown()) {
            section.add("CPU for a new order", time(stages.totalNs() * wish.legs() / 1e3),
                wish.legs() == Calibration.legs(engine) && followersFactor() <= 1 && prices.factor(wish) == 1 ? MEASURED : EXTRAPOLATED,
                (hasLeaderStages ? "Threads of the leader in run " + calibration.cluster().name() : "Threads in run " + engine.name())
                    + (followersFactor() > 1 ? ", with " + number(followersFactor()) + " × its replication" : "")
                    + ", with all other calls: "
                    + stages.text(wish.legs()))
                .add("a core for each stage", rate(engineRate()), CALCULATED, "The slowest stage (" + stages.slowest()
                    + "), and one forced write for " + number(calibration.entryCommands()) + " transfers");
        } else if (slowerUs() > 0) {
            section.add("engine on your disk", rate(engineRate()), EXTRAPOLATED, "Each journal entry of "
                + number(calibration.entryCommands()) + " transfers takes " + time(fsyncUs() - calibration.fsyncUs()) + " longer");
        }
        if (wish.isCluster() && calibration.cluster() != null) {
            final Report cluster = calibration.cluster();
            section.add("cluster at full speed", rate(Calibration.ceiling(cluster)), MEASURED, "Run " + cluster.name() + ": the same on "
                + number(cluster.number("members")) + " members with durability " + cluster.text("durability")
                + ". They shared the machine and its disk, so the plan does not use this rate");
        }
        section.add("old books", number(ageing.share()) + " ×", ASSUMED, !ageing.hasIndex() ? "These books stay small"
            : "Share of the rate of new books with " + ageing.numbers() + "; bench --age measures it");
        section.add("one leader", rate(leaderRate()), EXTRAPOLATED, number(engineRate()) + " × " + number(accountsFactor())
            + " for the number of accounts" + (replicationFactor() < 1 ? " × " + number(REPLICATED) + " for replication (assumed)" : "")
            + " × " + number(ageing.share()) + " for old books × " + number(usable()) + " to keep queues short");
        if (calibration.port() != null) {
            explainPort(section);
        }
        if (crossingRate() > 0) {
            explainCrossings(section);
        }
        return section.add("leaders", Long.toString(leaders()), EXTRAPOLATED, (leaders() == 1 ? "Load" : number(split()) + " × load")
            + " / one leader, and at most " + number(LedgerContext.MAX_RECORDS) + " accounts or open holds for each")
            .add("head-room", number(headRoom()) + " ×", EXTRAPOLATED,
                (calibration.port() == null ? "One leader" : "The lower of one leader and network port") + " / " + rate(load()));
    }

    /** Lists the share and the cost of each kind of call. */
    Section explainCalls() {
        final Section section = new Section("Calls").add("all calls", number(wish.payments() * wish.callsAnOrder()) + "/s", CALCULATED,
            number(wish.payments()) + " new orders/s / their share of " + number(100 / wish.callsAnOrder()) + " % (--mix)");
        for (final CallKind kind : wish.mix().weights().keySet()) {
            final String share = number(100 * wish.mix().share(kind::equals)) + " % of the calls. ";
            if (prices.has(kind)) {
                section.add(kind.text(), time(prices.ns(kind) / 1e3), MEASURED,
                    share + "CPU time for one, sent alone in run " + prices.run().name());
            } else {
                section.add(kind.text(), "as a payment", ASSUMED, share + "Run " + prices.run().name() + " has no cost of this kind alone");
            }
        }
        return section;
    }

    private void explainCrossings(final Section section) {
        final Section.Basis basis = crossings.isMeasured() ? MEASURED : ASSUMED;
        final String source = crossings.isMeasured() ? "Your run of bench --crossing: " : "Suanpan's own run of bench --crossing: ";
        section.add("crossings", number(crossingRate()) + "/s", ASSUMED, number(100 * wish.crossing()) + " % of the payments (--crossing)")
            .add("work of a crossing", number(crossings.nodeCost()) + " payments", basis,
                source + "CPU time of both nodes / that for a payment inside one")
            .add("time of a crossing", time(crossings.aloneP50Us()), basis, source + "median, without other load and without replication")
            .add("one machine crosses", number(crossings.rate()) + "/s", basis,
                source + "with the coordinator, the application and two nodes")
            .add("crossing machines", Long.toString(coordinators()), EXTRAPOLATED, number(crossingRate()) + " / ("
                + number(crossings.rate()) + " × " + number(USABLE) + "), for Seata's servers and your application");
    }

    private void explainPort(final Section section) {
        final Report port = calibration.port();
        final boolean isAsMeasured = !steps().isEmpty() && slowerUs() == 0 && wish.legs() == Calibration.legs(port);
        section.add("network port", rate(portRate()), isAsMeasured ? MEASURED : EXTRAPOLATED, "Run " + port.name() + ": "
            + (steps().isEmpty() ? "half of the highest throughput" : "highest rate with p99 within " + time(wish.p99Us()))
            + (slowerUs() > 0 && !steps().isEmpty() ? ", less " + time(slowerUs()) + " for your disk" : "") + "; one payment of "
            + number(Calibration.legs(port)) + " legs in each request");
    }
}
