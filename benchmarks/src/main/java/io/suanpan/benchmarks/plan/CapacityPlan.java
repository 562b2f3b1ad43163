package io.suanpan.benchmarks.plan;

import static io.suanpan.benchmarks.plan.Section.Basis.ASSUMED;
import static io.suanpan.benchmarks.plan.Section.Basis.PUBLISHED;
import static io.suanpan.benchmarks.plan.Section.bytes;
import static io.suanpan.benchmarks.plan.Section.count;
import static io.suanpan.benchmarks.plan.Section.number;
import static io.suanpan.benchmarks.plan.Section.time;

import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.report.RateStep;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Unit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Capacity plan: the answer to a wish in plain sentences, and then each figure with its basis and formula. */
public final class CapacityPlan {
    private static final List<Peak> PEAKS = List.of(
        new Peak("a small shop", 1_000 / 86_400.0, "1,000 a day", ASSUMED, "Payments of one merchant"),
        new Peak("NetsUnion, 2019", 71_500, "71,500/s", PUBLISHED, "Payments through China's national clearing; a whole fleet"),
        new Peak("Alipay, 2017", 256_000, "256,000/s", PUBLISHED, "Payments at the peak of the great sale; a whole fleet"),
        new Peak("Tmall, 2020", 583_000, "583,000/s", PUBLISHED, "Orders that were created, not payments; a whole fleet"));
    /** Share of the machine that other programs may take during a calibration. */
    private static final double BUSY_SHARE = 0.25;

    private final int askedLegs;
    private final Wish wish;
    private final Calibration calibration;
    private final Capacity capacity;

    private record Peak(String name, double rate, String text, Section.Basis basis, String counted) {}

    /** Prepares a plan. An order has costs that do not shrink with its legs, so it never counts fewer legs than were measured. */
    public CapacityPlan(final Wish asked, final Calibration calibration) {
        this.askedLegs = asked.legs();
        this.wish = asked.with(asked.payments(), Math.max(asked.legs(), calibration.mostLegs()), asked.crossing());
        this.calibration = calibration;
        this.capacity = new Capacity(wish, calibration);
    }

    /** Calculates the plan. The report is good unless the measurements speak against the wish. */
    public Report report() {
        final Report report = Report.of("plan", new Report("plan").members());
        if (!capacity.isDiskFastEnough()) {
            return report.put("unmet", true).put("answer", "No: this disk is too slow for p99 within " + time(wish.p99Us()))
                .put("remarks", List.of(question(), "An order waits for up to two fsyncs of " + time(capacity.fsyncUs())
                    + " each. More machines do not help. You need a disk with an fsync in " + time(wish.p99Us() / 4) + "."));
        }
        final Machine machine = new Machine(wish, calibration, capacity);
        report.put("unmet", isDisturbed() || capacity.isUnshown()).put("answer", answer(machine)).put("remarks", remarks(machine))
            .put("leaders", capacity.leaders()).put("machines", capacity.machines()).put("crossing_machines", capacity.coordinators())
            .put("open_holds", machine.holds()).put("feed_cores", machine.feed().cores())
            .put("feed_memory_bytes", Math.round(machine.feed().memoryBytes())).put("source_longest_wait_us", longestUs())
            .put("cores", machine.cores()).put("night_seconds", Math.round(machine.nightSeconds()))
            .put("memory_bytes", machine.memoryGib() << 30).put("disk_bytes", Math.round(machine.diskBytes()))
            .put("archive_bytes", Math.round(machine.archiveBytes())).put("head_room", capacity.headRoom())
            .put("sections",
                Stream.of(capacity.explainCalls(), capacity.explain(), machine.explainMachine(), machine.explainDisk(),
                    machine.feed().explain(), machine.explainOperation(),
                    ladder()).map(Section::members).toList());
        return isDisturbed() ? report : new Outlook(wish, calibration, capacity, machine).addTo(report);
    }

    private boolean isDisturbed() {
        return calibration.engine().number("other_cores") > BUSY_SHARE * calibration.cores();
    }

    private String answer(final Machine machine) {
        if (isDisturbed()) {
            return "No reliable answer: other programs took " + Unit.CORES.text(calibration.engine().number("other_cores"))
                + " during the measurement. Repeat it on a quiet machine";
        }
        final String purchase = count(capacity.machines(), "machine") + " of " + machine.cores() + " cores, "
            + machine.memoryGib() + " GB, " + bytes(machine.diskBytes()) + " of disk with an fsync in " + time(capacity.fsyncUs())
            + (capacity.coordinators() == 0 ? "" : ", and " + capacity.coordinators() + " more for cross-shard payments");
        if (capacity.isUnshown()) {
            return "Not shown on the measured machine. Test " + purchase;
        }
        final boolean isShown = capacity.proof().isPresent() && capacity.slowerUs() == 0 && capacity.leaders() == 1
            && capacity.unpriced().isEmpty() && stalls().isEmpty();
        return (isShown ? "Yes: " : "Probably: ") + purchase + "; head-room " + capacity.headRoomText()
            + (stalls().isEmpty() ? "" : "; a measured call waited " + time(longestUs()));
    }

    private String question() {
        return "You asked for " + Unit.NONE.text(wish.payments()) + " new orders a second of " + count(askedLegs, "leg")
            + (wish.callsAnOrder() > 1 ? ", among " + number(wish.payments() * wish.callsAnOrder()) + " calls (--mix)," : "") + " between "
            + count(wish.accounts(), "account") + ", synced to disk, 99 % answered within " + time(wish.p99Us()) + "."
            + (askedLegs < wish.legs() ? " The plan counts " + wish.legs() + " legs, because smaller orders were not measured." : "");
    }

    private List<String> remarks(final Machine machine) {
        final List<String> remarks = new ArrayList<>(List.of(reason(machine)));
        if (!stalls().isEmpty()) {
            remarks.add("The source has waits above your limit, which more machines may not remove. " + String.join(" ", stalls()));
        }
        if (!capacity.unpriced().isEmpty()) {
            remarks.add("The source has no cost of " + capacity.unpriced().stream().map(CallKind::text).collect(Collectors.joining(", "))
                + ". The plan counts each as a payment, so it can be far too small. Add --measure to price them.");
        }
        remarks.addAll(List.of(question(), measured(), notMeasured(machine), machine.feed().remark()));
        if (capacity.leaders() > 1) {
            remarks.add("Split the merchants over " + capacity.leaders() + " shards. An acquirer needs no cross-shard payments: each shard "
                + "has its own account for each channel. If wallets pay merchants on any shard, " + number(100 - 100.0 / capacity.leaders())
                + " % of the orders cross. The limit of latency does not apply to those.");
        }
        remarks.add("The disk is for " + number(wish.dailyPayments()) + " orders a day" + (wish.daily() > 0 ? "" : " (assumed)")
            + ". The journal also needs an archive of " + bytes(machine.archiveBytes()) + ".");
        return remarks;
    }

    /** Runs whose waits concern this plan. The trials of a search overload their node on purpose, so it counts by its steps. */
    private Stream<Report> waitingRuns() {
        return Stream.of(calibration.engine(), wish.isCluster() ? calibration.cluster() : null, calibration.port())
            .filter(run -> run != null && !run.isSearch());
    }

    private double longestUs() {
        return waitingRuns().mapToDouble(run -> Math.max(run.number("max_us"), run.number("half_max_us"))).max().orElse(0);
    }

    /** A sentence for each period of those runs in which a call waited longer than the limit. */
    private List<String> stalls() {
        return waitingRuns().flatMap(run -> Stream.of("", "half_").filter(period -> run.number(period + "max_us") > wish.p99Us())
            .map(period -> "In run " + run.name() + (period.isEmpty() ? "" : " at half of its rate") + ", the longest wait was "
                + time(run.number(period + "max_us")) + ", and p99 " + time(run.number(period + "p99_us")) + "."))
            .toList();
    }

    private String reason(final Machine machine) {
        return (capacity.isUnshown() ? "The measured machine did not show the limit at your rate, with single payments. " : "")
            + capacity.reason() + (machine.historyBytes() > machine.diskBytes() / 2
                ? " The history of " + wish.history() + " decides the disk." : "");
    }

    private String measured() {
        final String where = "Measured on " + calibration.source().machine() + ", which also made the load: ";
        if (capacity.steps().isEmpty()) {
            final boolean hasPort = calibration.port() != null || calibration.engine().hasOrders();
            return where + "only the highest throughput" + (hasPort ? "" : " of the engine, without a network port")
                + ". No run shows the latency at your rate.";
        }
        final double intervalUs = calibration.port().number("entry_interval_us");
        final Optional<RateStep> nearest = capacity.steps().stream().filter(step -> step.rate() >= capacity.load())
            .min(Comparator.comparingDouble(RateStep::rate));
        return where + "a standalone node through its " + calibration.port().text("via").toUpperCase(Locale.ROOT) + " port"
            + (intervalUs > 0 ? ", with node.entry-interval = " + time(intervalUs) : "") + ". "
            + (capacity.proof().isEmpty() ? "No rate held the limit. " : "")
            + Stream.of(nearest, capacity.proof(), capacity.firstMiss()).flatMap(Optional::stream).distinct().map(this::period)
                .collect(Collectors.joining(" "));
    }

    private String period(final RateStep step) {
        return "At " + number(step.rate() / Calibration.legs(calibration.port())) + " payments/s for " + time(step.seconds() * 1e6)
            + ", p99 was " + time(step.p99Us()) + (step.isMissed() ? ", and the rate was missed." : ".");
    }

    private String notMeasured(final Machine machine) {
        final double accounts = calibration.engine().number("accounts");
        return "Not measured: "
            + (wish.isCluster() ? (calibration.cluster() == null ? "a cluster, " : "the latency of a cluster, ") : "")
            + (wish.accounts() > accounts ? "more than " + number(accounts) + " accounts, " : "")
            + (wish.fsyncUs() > 0 ? "your disk, " : "") + "a history of " + bytes(machine.historyBytes())
            + (calibration.engine().hasOrders() ? "" : ", order numbers")
            + ", snapshots under load, a real network, TLS, and hours of load. "
            + "Test the real machines before you promise the limit.";
    }

    private Section ladder() {
        final Section section = new Section("Your peak among others");
        final Peak own = new Peak("YOUR PEAK", wish.payments(), number(wish.payments()) + "/s", ASSUMED, "Payments in the ledger alone");
        Stream.concat(PEAKS.stream(), Stream.of(own)).sorted(Comparator.comparingDouble(Peak::rate))
            .forEach(peak -> section.add(peak.name(), peak.text(), peak.basis(), peak.counted()));
        return section;
    }
}
