package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.load.AccountReads;
import io.suanpan.benchmarks.load.Load;
import io.suanpan.benchmarks.load.LoadShape;
import io.suanpan.benchmarks.load.Traffic;
import io.suanpan.benchmarks.load.Workload;
import io.suanpan.benchmarks.measure.BookSums;
import io.suanpan.benchmarks.measure.Effort;
import io.suanpan.benchmarks.measure.EffortMeter;
import io.suanpan.benchmarks.measure.GcPauses;
import io.suanpan.benchmarks.measure.LatencyLog;
import io.suanpan.benchmarks.measure.StageMeter;
import io.suanpan.benchmarks.measure.Tally;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.engine.log.NoLog;
import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Phases of a run on an open target. One thread calls them in order. */
final class Phases {
    private static final int BULK_BATCH = 1_024;
    private static final int BULK_IN_FLIGHT = 8;
    private static final double STEP_SECONDS = 0.5;
    private static final double REHEARSAL_SECONDS = 3;
    private static final long TICK_MS = 50;

    private final RunSettings settings;
    private final Target target;
    private final Audit audit;
    private final Progress progress;
    private final List<Workload> workloads;
    private double warmupSeconds;
    private boolean steady;

    Phases(final RunSettings settings, final Target target, final Audit audit, final Progress progress) {
        this.settings = settings;
        this.target = target;
        this.audit = audit;
        this.progress = progress;
        this.workloads = IntStream.range(0, settings.shape().drivers())
            .mapToObj(driver -> settings.scenario().workload(settings, settings.seed(), driver))
            .toList();
    }

    void openAccounts() throws InterruptedException {
        final Tally tally = new Tally(new LatencyLog("openings"));
        audit.addOpenings(sendAll("opening accounts", settings.scenario().openings(settings.population()), settings.population().accounts(),
            tally), tally);
    }

    /** Makes a number of payments in large batches. */
    void pay(final Workload payments, final long total) throws InterruptedException {
        final Tally tally = new Tally(new LatencyLog("paying"));
        audit.addLoad("paying", sendAll("paying", payments, total, tally), tally);
    }

    private Load sendAll(final String phase, final Workload workload, final long total, final Tally tally) throws InterruptedException {
        final Load load = new Load(bulk(), target, driver -> workload, tally);
        load.start();
        while (load.isWorking()) {
            progress.onProgress(phase, (double) tally.answered() / total, "");
            Thread.sleep(TICK_MS);
        }
        load.join();
        return load;
    }

    /** Fills the table of transfers. From then on, each new transfer replaces an old one, as in production. */
    void fillTables() throws InterruptedException {
        final LatencyLog latencies = new LatencyLog("filling");
        final Tally tally = new Tally(latencies);
        final Load load = new Load(bulk(), target, workloads::get, tally);
        load.start();
        while (load.isWorking() && target.status().isRunning() && target.status().transfers() < settings.retained()) {
            progress.onProgress("filling the tables", (double) target.status().transfers() / settings.retained(), "");
            Thread.sleep(TICK_MS);
        }
        load.stop();
        audit.addLoad("filling the tables", load, tally);
    }

    /** Warms up. It begins with a short measurement, so that the code that measures is compiled before it counts. */
    void warmUp(final GcPauses pauses) throws InterruptedException {
        if (settings.warmupSeconds() == 0) {
            return;
        }
        final LatencyLog latencies = new LatencyLog("warm-up");
        final Tally tally = new Tally(latencies);
        final LoadShape shape = settings.search() == null ? settings.shape() : at(0, settings.seconds());
        final Load load = new Load(shape, target.clients(), workloads::get, tally);
        final SteadyState state = new SteadyState();
        final CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
        final Stopwatch whole = new Stopwatch();
        if (settings.warmupSeconds() > REHEARSAL_SECONDS) {
            measure("warming up", pauses, noStages(), shape, REHEARSAL_SECONDS);
        }
        load.start();
        // The compiler of another process is not visible, and can be far from done while the throughput is steady.
        while (isGoing(load) && whole.seconds() < settings.warmupSeconds() && !(steady && settings.via() == null)) {
            final long before = tally.answered();
            final long compiledMs = compiler.getTotalCompilationTime();
            final Stopwatch step = new Stopwatch();
            await(load, step, Math.min(STEP_SECONDS, settings.warmupSeconds()), () -> {
                final double done = whole.seconds() / settings.warmupSeconds();
                progress.onProgress("warming up", done, rate(tally.answered() - before, step.seconds()));
            });
            latencies.endInterval();
            final double compilingMs = compiler.getTotalCompilationTime() - compiledMs;
            state.add((tally.answered() - before) / step.seconds(),
                compilingMs / (step.seconds() * TimeUnit.SECONDS.toMillis(1)));
            steady = state.isReached();
        }
        warmupSeconds = whole.seconds();
        load.stop();
        audit.addLoad("warming up", load, tally);
    }

    /** Searches the highest rate that holds the limit, and adds the result to a report. */
    void search(final GcPauses pauses, final StageMeter stages, final Report report) throws InterruptedException {
        new RateSearch(settings.search(), settings.seconds(), (rate, seconds) -> {
            final Report period = new Report(settings.scenario().toString());
            measure(pauses, stages, at(rate, seconds), seconds).addTo(period);
            return period;
        }).run(settings.shape().rate(), report);
    }

    /** The load at another rate; 0 = as fast as possible, with no more commands in flight than keep the engine busy. */
    private LoadShape at(final double rate, final double seconds) {
        final LoadShape shape = settings.shape();
        final int inFlight = rate > 0 ? shape.inFlight() : Math.min(shape.inFlight(), BULK_IN_FLIGHT * BULK_BATCH / shape.batch());
        return new LoadShape(shape.drivers(), shape.sessions(), inFlight, shape.batch(), rate, shape.idle(), shape.patience(),
            new Traffic(shape.traffic().legs(), shape.traffic().arrival(), seconds, settings.seed()));
    }

    /** Measures one period, without the stages. */
    MeasuredPeriod measure(final GcPauses pauses) throws InterruptedException {
        return measure(pauses, noStages(), settings.shape(), settings.seconds());
    }

    MeasuredPeriod measure(final GcPauses pauses, final StageMeter stages, final LoadShape shape, final double duration)
        throws InterruptedException {
        return measure("measuring", pauses, stages, shape, duration);
    }

    private MeasuredPeriod measure(final String phase, final GcPauses pauses, final StageMeter stages, final LoadShape shape,
        final double duration) throws InterruptedException {
        final LatencyLog latencies = new LatencyLog(settings.scenario() + ", " + settings.promise());
        final Tally tally = new Tally(latencies);
        final Load load = new Load(shape, target.clients(), workloads::get, tally);
        final EffortMeter meter = new EffortMeter();
        target.stages();
        load.start();
        pauses.reset();
        target.onMeasuring(true);
        meter.start();
        stages.start();
        final Stopwatch watch = new Stopwatch();
        for (int second = 1; isGoing(load) && watch.seconds() < duration; second++) {
            await(load, watch, Math.min(second, duration),
                () -> progress.onProgress(phase, watch.seconds() / duration, rate(tally.answered(), watch.seconds())));
            latencies.endInterval();
        }
        while (shape.isClosed() && tally.answered() == 0 && isGoing(load) && watch.seconds() < shape.patience()) {
            Thread.sleep(TICK_MS); // a pause can fill a short period; a throughput needs at least one answer
        }
        final double seconds = watch.seconds();
        final Tally.Counts counts = tally.counts();
        final Effort effort = meter.stop();
        final StageMeter.Use use = stages.stop(effort);
        target.onMeasuring(false);
        final long[] gc = {pauses.count(), pauses.totalMs(), pauses.maxMs()};
        load.stop();
        latencies.endInterval();
        audit.addLoad(phase, load, tally);
        return new MeasuredPeriod(shape, use.shares().isEmpty() ? target.stages() : use, seconds, counts.answered(), counts.accepted(),
            counts.postings(), latencies.total(), latencies.hlog(), effort, gc[0], gc[1], gc[2], load.overloads(), load.backlog());
    }

    void readBooks() throws InterruptedException {
        final BookSums books = new BookSums();
        final Load load = new Load(bulk(), target, driver -> new AccountReads(settings.population()), books);
        load.start();
        while (load.isWorking()) {
            progress.onProgress("reading all accounts", 0, "");
            Thread.sleep(TICK_MS);
        }
        load.join();
        audit.checkBooks(load, books, target.status());
    }

    double warmupSeconds() {
        return warmupSeconds;
    }

    boolean steady() {
        return steady;
    }

    private static StageMeter noStages() {
        return new StageMeter(new NoLog(), 0, System::nanoTime);
    }

    private LoadShape bulk() {
        return new LoadShape(1, 1, BULK_IN_FLIGHT, BULK_BATCH, 0, settings.shape().idle(), settings.shape().patience());
    }

    private boolean isGoing(final Load load) {
        return load.isWorking() && target.status().isRunning();
    }

    private void await(final Load load, final Stopwatch watch, final double until, final Runnable tick)
        throws InterruptedException {
        while (isGoing(load) && watch.seconds() < until) {
            final double leftMs = (until - watch.seconds()) * TimeUnit.SECONDS.toMillis(1);
            Thread.sleep(Math.max(0, Math.min(TICK_MS, (long) leftMs)));
        }
        tick.run();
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
