package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.AccountReads;
import io.suanpan.benchmarks.load.AnswerListener;
import io.suanpan.benchmarks.load.CallKind;
import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Mix;
import io.suanpan.benchmarks.load.Openings;
import io.suanpan.benchmarks.load.OrderFlow;
import io.suanpan.benchmarks.load.Workload;
import io.suanpan.benchmarks.measure.BookSums;
import io.suanpan.benchmarks.measure.CompilerShare;
import io.suanpan.benchmarks.measure.EffortMeter;
import io.suanpan.benchmarks.measure.GcPauses;
import io.suanpan.benchmarks.measure.StageUse;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Phases of a run on an open target. One thread calls them in order. */
final class Phases {
    private static final double STEP_SECONDS = 0.5;
    private static final double REHEARSAL_SECONDS = 3;
    private static final long TICK_MS = 50;

    private final RunSettings settings;
    private final Target target;
    private final Audit audit;
    private final Progress progress;
    private final OrderFlow flow;

    /**
     * Result of a measured period.
     *
     * @param latencies nanoseconds of all commands that were sent in it, also if they were answered after it
     */
    record Period(Report figures, Histogram latencies) {}

    Phases(final RunSettings settings, final Target target, final Audit audit, final Progress progress) {
        this.settings = settings;
        this.target = target;
        this.audit = audit;
        this.progress = progress;
        this.flow = settings.flow();
    }

    OrderFlow flow() {
        return flow;
    }

    void openAccounts() throws InterruptedException {
        final Tally tally = new Tally("openings");
        audit.addOpenings(sendAll("opening accounts", Openings.ofMarket(settings.population()), tally,
            () -> (double) tally.answered() / settings.population().accounts(), () -> true), tally);
    }

    private Load sendAll(final String phase, final Workload workload, final AnswerListener answers, final DoubleSupplier done,
        final BooleanSupplier goesOn)
        throws InterruptedException {
        final Load load = new Load(settings.shape().bulk(), target, workload, answers);
        load.start();
        while (isGoing(load) && goesOn.getAsBoolean()) {
            progress.onProgress(phase, done.getAsDouble(), "");
            Thread.sleep(TICK_MS);
        }
        load.stop();
        return load;
    }

    /** Makes a number of new payments in large batches. */
    void pay(final long orders) throws InterruptedException {
        if (orders > 0) {
            final Tally tally = new Tally("paying orders");
            audit.addLoad("paying orders", sendAll("paying orders", flow.use(Mix.of(CallKind.PAY), orders), tally,
                () -> (double) tally.answered() / orders, () -> tally.unknownCause() == null), tally);
            flow.use(settings.orders().mix());
            System.gc();
        }
    }

    /** Warms up. It begins with a short measurement, so that the code that measures is compiled before it counts. */
    void warmUp(final Report report) throws InterruptedException {
        report.put("warmup_seconds", 0.0).put("steady", false);
        if (settings.warmupSeconds() == 0) {
            return;
        }
        final Tally tally = new Tally("warm-up");
        final LoadShape shape = settings.search() == null ? settings.shape() : settings.shape().at(0, settings.seconds());
        final Load load = new Load(shape, target.clients(shape), flow, tally);
        final SteadyState state = new SteadyState();
        final List<ProcessHandle> measured = measuredProcesses();
        final Stopwatch whole = new Stopwatch();
        if (settings.warmupSeconds() > REHEARSAL_SECONDS) {
            measure("warming up", shape, REHEARSAL_SECONDS);
        }
        load.start();
        // A node has many threads, and work that comes only now and then. Its compiler can rest long before it is done.
        while (isGoing(load) && whole.seconds() < settings.warmupSeconds() && !(state.isReached() && settings.via() == null)) {
            final long before = tally.answered();
            final CompilerShare compiler = new CompilerShare(measured);
            final Stopwatch step = new Stopwatch();
            await(load, step, Math.min(STEP_SECONDS, settings.warmupSeconds()));
            progress.onProgress("warming up", whole.seconds() / settings.warmupSeconds(), rate(tally.answered() - before, step.seconds()));
            tally.log().endInterval();
            state.add(compiler.read());
        }
        report.put("warmup_seconds", whole.seconds()).put("steady", state.isReached());
        load.stop();
        audit.addLoad("warming up", load, tally);
    }

    /** Searches the highest rate that holds the limit, and adds the result to a report. */
    void search(final Report report) throws InterruptedException {
        new RateSearch(settings.search(), settings.seconds(),
            (rate, seconds) -> measure("measuring", settings.shape().at(rate, seconds), seconds).figures())
            .run(settings.shape().rate(), report);
    }

    Period measure(final String phase, final LoadShape shape, final double duration) throws InterruptedException {
        return measure(phase, shape, duration, null);
    }

    /** Measures until the time or the flow ends. A timeline gets a reading at the start, and one each second; null = none. */
    Period measure(final String phase, final LoadShape shape, final double duration, final Timeline timeline) throws InterruptedException {
        final Tally tally = new Tally("orders, " + settings.promise());
        final Load load = new Load(shape, target.clients(shape), flow, tally);
        final EffortMeter meter = new EffortMeter();
        GcPauses.take();
        final Supplier<StageUse> stages = target.meterStages();
        final Supplier<Map<String, Long>> threads = meterThreads();
        final long serverNs = serverCpuNs();
        final CompilerShare compiler = new CompilerShare(measuredProcesses());
        if (timeline != null) {
            timeline.read(0, 0);
        }
        load.start();
        final Stopwatch watch = new Stopwatch();
        final Supplier<Map<String, Double>> processes = target.meterProcesses();
        meter.start();
        follow(phase, load, tally, watch, duration, timeline);
        while (shape.isClosed() && tally.counts().orders() == 0 && isGoing(load) && watch.seconds() < shape.patience()) {
            Thread.sleep(TICK_MS); // a pause can fill a short period; a throughput needs at least one new order
        }
        final double seconds = watch.seconds();
        final Tally.Counts counts = tally.counts();
        final Map<String, Object> effort = meter.stop();
        final Map<String, Double> processNs = processes.get();
        final LongSummaryStatistics pauses = GcPauses.take();
        load.stop();
        final double serverCores = (serverCpuNs() - serverNs) / watch.seconds() / 1e9; // slow enough to disturb a load
        final double compilerShare = compiler.read();
        final StageUse use = stages.get();
        final Map<String, Long> stageNs = threads.get();
        final Histogram latencies = tally.latencies();
        audit.addLoad(phase, load, tally);

        final Report period = Report.of(phase, Map.of()).put("seconds", seconds).put("tps", counts.accepted() / seconds)
            .put("accepted", counts.accepted()).put("postings_per_s", counts.postings() / seconds)
            .put("commands_per_s", counts.answered() / seconds).put("declined", Math.max(0, counts.answered() - counts.accepted()))
            .put("overloads", load.overloads()).put("backlog", load.backlog()).compiled(compilerShare);
        period.hlogs().put("latency", tally.log().hlog());
        period.members().putAll(Report.percentiles(latencies));
        period.members().putAll(effort);
        period.put("gc_pauses", pauses.getCount()).put("gc_pause_ms", pauses.getSum()).put("gc_max_pause_ms", Math.max(0, pauses.getMax()));
        if (!shape.isClosed()) {
            period.put("offered", shape.rate()).put("due_per_s", shape.dueRate(seconds));
        }
        addStages(period, use, tally.answered());
        addProcesses(period, processNs, Math.max(1, counts.answered()));
        stageNs.replaceAll((stage, ns) -> ns / Math.max(1, tally.counts().orders()));
        period.put("orders_per_s", counts.orders() / seconds).put("server_cores", serverCores)
            .put("other_cores", Math.max(0, period.number("other_cores") - serverCores)).put(Report.STAGES, stageNs);
        return new Period(period, latencies);
    }

    /** Waits for the end of a period, and ends an interval of the latencies each second. */
    private void follow(
        final String phase, final Load load, final Tally tally, final Stopwatch watch, final double duration, final Timeline timeline)
        throws InterruptedException {
        boolean goesOn = true;
        for (int second = 1; goesOn; second++) {
            await(load, watch, Math.min(second, duration));
            goesOn = isGoing(load) && watch.seconds() < duration; // before the reading, so that the last one has all answers
            final long longestNs = tally.log().endInterval();
            if (timeline != null) {
                timeline.read(tally.answered(), longestNs);
            }
            final double done = Double.isFinite(duration) ? watch.seconds() / duration
                : (double) tally.answered() / settings.orders().count();
            progress.onProgress(phase, done, rate(tally.answered(), watch.seconds()));
        }
    }

    /** Sends the load of the settings for a short time, and returns the nanoseconds until its last answer. {@link #audit} must follow. */
    long turn(final double seconds, final Tally tally) throws InterruptedException {
        final Load load = new Load(settings.shape(), target.clients(settings.shape()), flow, tally);
        final long startNs = System.nanoTime();
        load.start();
        TimeUnit.NANOSECONDS.sleep((long) (seconds * 1e9));
        load.stop();
        audit.addPhase("taking turns", load, tally.unknownCause());
        return System.nanoTime() - startNs;
    }

    /** Sends what is left of the flow, as the settings' clients do, and returns the nanoseconds until its last answer. */
    long finish(final String phase, final Tally tally) throws InterruptedException {
        final Load load = new Load(settings.shape(), target.clients(settings.shape()), flow, tally);
        final long startNs = System.nanoTime();
        load.start();
        while (!load.join(TICK_MS) && target.isRunning()) {
            progress.onProgress(phase, 0, "");
        }
        load.stop();
        audit.addPhase(phase, load, tally.unknownCause());
        return System.nanoTime() - startNs;
    }

    /** Counts the answers of all turns. */
    void audit(final Tally turns) {
        audit.addAnswers(turns);
    }

    /** The servers that the run has started; without any, this process. */
    private List<ProcessHandle> measuredProcesses() {
        final List<ProcessHandle> started = target instanceof OrderTarget nodes ? nodes.servers()
            : ProcessHandle.current().descendants().toList();
        return started.isEmpty() ? List.of(ProcessHandle.current()) : started;
    }

    /** Begins to measure the stages of a node; in a cluster, those of the leader. */
    private Supplier<Map<String, Long>> meterThreads() {
        if (settings.isRival() || !(target instanceof final OrderTarget nodes) || nodes.servers().isEmpty()) {
            return TreeMap::new;
        }
        final ThreadTimes before = new ThreadTimes(nodes.servers().get(0));
        return () -> new ThreadTimes(nodes.servers().get(0)).since(before);
    }

    private long serverCpuNs() {
        return target instanceof OrderTarget servers ? servers.serverCpuNs() : 0;
    }

    private static void addStages(final Report period, final StageUse stages, final long commands) {
        if (!stages.shares().isEmpty()) {
            period.put("stage_share", stages.shares()).put("stage_longest_us", stages.longestUs())
                .put("entry_commands", stages.commits() == 0 ? 0 : (double) commands / stages.commits());
        }
    }

    /** If the target has processes of its own, this process is only their client. */
    private static void addProcesses(final Report period, final Map<String, Double> cpuNs, final long commands) {
        cpuNs.forEach((role, ns) -> period.put(role + "_cpu_ns_per_command", ns / commands));
        if (!cpuNs.isEmpty()) {
            period.put("client_cpu_ns_per_command", period.number("cpu_cores") * period.number("seconds") * 1e9 / commands);
        }
    }

    /** Reads all accounts, and compares them with the books of the flow. */
    void checkBooks() throws IOException, InterruptedException {
        final BookSums books = new BookSums();
        final Load load = sendAll("reading all accounts", new AccountReads(settings.population()), books, () -> 0, () -> true);
        audit.addPhase("reading accounts", load, books.unknownCause());
        audit.checkBooks(books, target.state(), flow);
    }

    private boolean isGoing(final Load load) {
        return load.isWorking() && target.isRunning();
    }

    private void await(final Load load, final Stopwatch watch, final double until) throws InterruptedException {
        while (isGoing(load) && watch.seconds() < until) {
            final double leftMs = (until - watch.seconds()) * TimeUnit.SECONDS.toMillis(1);
            Thread.sleep(Math.max(0, Math.min(TICK_MS, (long) leftMs)));
        }
    }

    private static String rate(final long commands, final double seconds) {
        return String.format(Locale.ROOT, "%,.0f/s", commands / Math.max(seconds, 1e-3));
    }

    /** Counts seconds from its creation. */
    private static final class Stopwatch {
        private final long start = System.nanoTime();

        double seconds() {
            return (double) (System.nanoTime() - start) / TimeUnit.SECONDS.toNanos(1);
        }
    }
}
