package io.suanpan.benchmarks.statement;

import io.suanpan.benchmarks.report.Report;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleConsumer;
import org.HdrHistogram.Histogram;

/**
 * Measures pages of statements of two lengths in one run: one account with all postings, and many accounts with a
 * thousand each. They share the same postings, which lie equally far apart in memory. Both are read in turn, so that
 * disturbances affect both equally. For one use, by one thread.
 */
public final class StatementRun {
    /** Postings of a short account. */
    public static final int SHORT_POSTINGS = 1_000;

    private static final int ROWS = 100;
    private static final int STEP = 1 << 18;
    private static final int DIGITS = 3;
    private static final double WARMUP_SHARE = 0.25;

    private final int postings;
    private final double seconds;
    private final SplittableRandom random;
    private final DoubleConsumer progress;
    private final StatementLedger ledger;
    private final int shortAccounts;
    private String fault;

    /** Prepares a run with a multiple of {@link #SHORT_POSTINGS}. The consumer receives the share of the postings that exist. */
    public StatementRun(final int postings, final double seconds, final long seed, final DoubleConsumer progress) {
        this.postings = postings;
        this.seconds = seconds;
        this.random = new SplittableRandom(seed);
        this.progress = progress;
        this.shortAccounts = postings / SHORT_POSTINGS;
        this.ledger = new StatementLedger(postings, shortAccounts);
    }

    /** Runs the measurement. */
    public Report run() {
        ledger.openAccounts();
        for (int done = 0; done < postings; done += STEP) {
            ledger.post(Math.min(STEP, postings - done));
            progress.accept((double) done / postings);
        }
        measure(seconds * WARMUP_SHARE);
        final Report report = report(postings, measure(seconds));
        report.check("rows of all pages", fault == null, fault == null ? "right" : fault);
        return report;
    }

    static Report report(final int postings, final Map<PagePlace, Pages> pages) {
        final Report report = new Report("statement-pages").put("postings", postings).put("short_postings", SHORT_POSTINGS)
            .put("rows", ROWS);
        final Histogram random = pages.get(PagePlace.RANDOM).ofLong;
        report.put("tps", TimeUnit.SECONDS.toNanos(1) / Math.max(1, random.getMean()));
        report.members().putAll(Report.percentiles(random));
        final Map<String, Object> places = new LinkedHashMap<>();
        pages.forEach((place, times) -> {
            final Map<String, Object> figures = new LinkedHashMap<>();
            Report.percentiles(times.ofLong).forEach((name, value) -> figures.put("long_" + name, value));
            Report.percentiles(times.ofShort).forEach((name, value) -> figures.put("short_" + name, value));
            figures.put("ratio", times.ratio());
            places.put(place.toString(), figures);
            report.keep(place + "-long", times.ofLong);
            report.keep(place + "-short", times.ofShort);
        });
        return report.put("pages", places).put("ratio", pages.values().stream().mapToDouble(Pages::ratio).max().orElseThrow());
    }

    private Map<PagePlace, Pages> measure(final double during) {
        final Map<PagePlace, Pages> pages = new EnumMap<>(PagePlace.class);
        for (final PagePlace place : PagePlace.values()) {
            pages.put(place, new Pages(new Histogram(DIGITS), new Histogram(DIGITS)));
        }
        final long end = System.nanoTime() + (long) (during * TimeUnit.SECONDS.toNanos(1));
        while (System.nanoTime() < end && fault == null) {
            for (final PagePlace place : PagePlace.values()) {
                time(place, StatementLedger.LONG_ACCOUNT, pages.get(place).ofLong);
                time(place, ledger.shortAccount(random.nextInt(shortAccounts)), pages.get(place).ofShort);
            }
        }
        return pages;
    }

    /** Reads one page. A random time is in the first nine tenths, so that a whole page follows it. */
    private void time(final PagePlace place, final long account, final Histogram times) {
        final long latest = (long) postings / SHORT_POSTINGS * (SHORT_POSTINGS - ROWS);
        final long from = place == PagePlace.RANDOM ? ledger.firstTime() + random.nextLong(latest) : 0;
        ledger.prepare(account, from, place.flags(), ROWS);
        final long start = System.nanoTime();
        ledger.read();
        times.recordValue(System.nanoTime() - start);
        final String wrong = ledger.check(account, place == PagePlace.NEWEST, ROWS);
        if (wrong != null) {
            fault = "account " + account + ", " + place + ": " + wrong;
        }
    }

    /** Times of the pages of one place, in nanoseconds: of the long account, and of short ones. */
    record Pages(Histogram ofLong, Histogram ofShort) {
        /** Divides the median of the long account by that of the short ones. */
        double ratio() {
            return (double) ofLong.getValueAtPercentile(50) / ofShort.getValueAtPercentile(50);
        }
    }
}
