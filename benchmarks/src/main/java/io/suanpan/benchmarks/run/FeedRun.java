package io.suanpan.benchmarks.run;

import io.suanpan.benchmarks.feed.BenchTopic;
import io.suanpan.benchmarks.feed.Curve;
import io.suanpan.benchmarks.feed.FeedProcess;
import io.suanpan.benchmarks.measure.MemoryLog;
import io.suanpan.benchmarks.measure.ThreadTimes;
import io.suanpan.benchmarks.report.Report;
import io.suanpan.benchmarks.report.Unit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures feeds on the journal that a run of orders has left, beside its node. For one use, by one thread. */
final class FeedRun {
    /** What the launcher gives a feed, in place of the options for a server. */
    private static final List<String> YOUNG_GENERATION = List.of("-XX:NewSize=256m", "-XX:MaxNewSize=256m");
    private static final String OF_SERVERS = "-XX:(MaxNewSize|MaxTenuringThreshold)=.*";
    private static final long LOOK_MS = 100;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(120);

    /** Load at a fixed rate. */
    interface PacedLoad {
        /** Sends commands for some seconds, and returns the figures. */
        Report run(double rate, double seconds) throws InterruptedException;
    }

    private final RunSettings settings;
    private final OrderTarget target;
    private final Report report;
    private final Progress progress;
    private final long accounts;

    FeedRun(final RunSettings settings, final OrderTarget target, final Report report, final Progress progress) {
        this.settings = settings;
        this.target = target;
        this.report = report;
        this.progress = progress;
        accounts = settings.population().accounts();
    }

    /** Adds the figures to the report, which has the node's own rate. The journal has a number of orders. */
    void run(final long orders, final PacedLoad load) throws IOException, InterruptedException {
        final List<byte[]> sample;
        final long end = lastPayment(load);
        try (FeedProcess feed = start("-")) {
            catchUp(feed, end, orders);
            measureDelay(feed, load);
            sample = feed.sample();
        }
        final List<String> remarks = new ArrayList<>(List.of(
            "The feed catches up at " + Unit.NONE.text(report.number("feed_ratio")) + " times the node's rate.",
            "At a tenth of that rate, the p99 from answer to event is " + Unit.NONE.text(report.number("delay_ratio"))
                + " times that of a payment."));
        if (settings.orders().kafka() != null) {
            measureKafka(sample, orders);
            remarks.add("To Kafka it has " + Unit.NONE.text(report.number("kafka_ratio")) + " times the rate of a bare producer.");
        }
        report.put("remarks", Stream.concat(report.list("remarks").stream(), remarks.stream()).toList());
    }

    /** Pays a little, to learn a sequence that has an event. */
    private long lastPayment(final PacedLoad load) throws IOException, InterruptedException {
        final long last = answers(load, 0.2).last();
        if (last == 0) {
            throw new IOException("--feed: needs a load in batches; remove --in-flight 1");
        }
        return last;
    }

    private Curve answers(final PacedLoad load, final double seconds) throws InterruptedException {
        final Curve answers = new Curve();
        target.watchAnswers(sequence -> answers.add(Math.max(sequence, answers.last())));
        final Report period = load.run(Math.max(100, report.number("commands_per_s") / 10), seconds);
        target.watchAnswers(null);
        report.put("tenth_per_s", period.number("commands_per_s")).put("tenth_p99_us", period.number("p99_us"));
        return answers;
    }

    private void catchUp(final FeedProcess feed, final long end, final long orders) throws IOException, InterruptedException {
        try (MemoryLog memory = new MemoryLog(List.of(feed.handle()), feed.sequences()::last)) {
            await(feed, accounts + (end - accounts) / 10);
            final long tenthBytes = memory.read();
            await(feed, end);
            final double rate = feed.sequences().rateAbove(accounts) * orders / (end - accounts);
            report.put("feed_orders_per_s", rate).put("feed_ratio", rate / Math.max(1, report.number("orders_per_s")))
                .put("feed_cpu_ns_per_order", (double) ThreadTimes.cpuNs(feed.handle()) / orders)
                .put("feed_tenth_bytes", tenthBytes).put("feed_end_bytes", memory.read());
        }
    }

    private void measureDelay(final FeedProcess feed, final PacedLoad load) throws IOException, InterruptedException {
        answers(load, settings.seconds() / 3);
        final Curve answers = answers(load, settings.seconds());
        await(feed, answers.last());
        report.latencies("delay", answers.delaysOf(feed.sequences()));
        report.put("delay_ratio", report.number("delay_p99_us") / Math.max(1, report.number("tenth_p99_us")));
    }

    /** The bare producer runs before and after the feed, so that the broker's code is compiled. Its better run counts. */
    private void measureKafka(final List<byte[]> sample, final long orders) throws IOException, InterruptedException {
        final double before = bare(sample);
        final Curve records = new Curve();
        try (BenchTopic topic = new BenchTopic(settings.orders().kafka()); FeedProcess feed = start(topic.url(), "--once")) {
            long endNs = System.nanoTime() + PATIENCE_NS;
            while (feed.handle().isAlive() && records.last() < accounts + orders && System.nanoTime() - endNs < 0) {
                final boolean hadOrders = records.last() > accounts;
                progress.onProgress("feeding Kafka", 0, "");
                Thread.sleep(LOOK_MS);
                records.add(topic.records());
                if (!hadOrders && records.last() > accounts) {
                    endNs = System.nanoTime() + (long) (2e9 * settings.seconds());
                }
            }
        }
        final double bare = Math.max(before, bare(sample));
        report.put("kafka_events_per_s", records.rateAbove(accounts)).put("kafka_bare_per_s", bare)
            .put("kafka_ratio", records.rateAbove(accounts) / Math.max(1, bare))
            .put("kafka_event_bytes", sample.stream().mapToInt(event -> event.length).average().orElse(0));
        report.check("the feed has reached Kafka", records.last() > accounts, records.last() + " records");
    }

    private double bare(final List<byte[]> sample) throws IOException, InterruptedException {
        progress.onProgress("measuring a bare producer", 0, "");
        try (BenchTopic topic = new BenchTopic(settings.orders().kafka())) {
            return topic.produceBare(sample, settings.seconds());
        }
    }

    private FeedProcess start(final String to, final String... more) throws IOException {
        final List<String> command = JavaCommand.shipped("feed", "--data", settings.nodeDirectory(0).toString(), "--heartbeat", "0", "--to",
            to);
        command.removeIf(option -> option.matches(OF_SERVERS));
        command.addAll(1, YOUNG_GENERATION);
        command.addAll(List.of(more));
        return new FeedProcess(command, accounts);
    }

    /** Waits until a feed has written a sequence, for as long as it moves. */
    private void await(final FeedProcess feed, final long sequence) throws IOException, InterruptedException {
        long seen = -1;
        long seenNs = 0;
        while (feed.sequences().last() < sequence) {
            if (feed.sequences().last() != seen) {
                seen = feed.sequences().last();
                seenNs = System.nanoTime();
            }
            if (!feed.handle().isAlive() || System.nanoTime() - seenNs > PATIENCE_NS) {
                throw new IOException("the feed has stopped at sequence " + seen);
            }
            progress.onProgress("feeding", (double) seen / sequence, "");
            Thread.sleep(LOOK_MS);
        }
    }
}
