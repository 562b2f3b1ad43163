package io.suanpan.benchmarks.report;

import io.suanpan.benchmarks.measure.LatencyLog;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * Report of one run: its conditions, figures and checks by name, and its raw histograms. The same names are the members
 * of its JSON object. New versions may add names, but never change them. A figure's name contains its {@link Unit}.
 */
public final class Report {
    /** Scenario of a load of calls on orders. */
    public static final String ORDERS = "orders";
    /** Member with the shares of that load. */
    public static final String MIX = "mix";
    /** Scenario of a failover under a load of orders. */
    public static final String ORDER_FAILOVER = "order-failover";
    /** Member that lists the memory of a server over time. */
    public static final String MEMORY_LOG = "memory_log";
    /** Member with the CPU time of each stage of a node, for one new order. */
    public static final String STAGES = "stage_ns_per_order";
    /** Member with the value of {@code --calls}. */
    public static final String COUNT = "call_count";
    /** Member with the compiler's share of the measured processes' time. */
    public static final String COMPILER_SHARE = "compiler_share";
    /** Largest such share of a run that is steady. */
    public static final double STEADY_SHARE = 0.05;

    /** Names of what the user chose; everything else was measured. */
    static final Set<String> CONDITIONS = Set.of("engine", "scenario", "durability", "members", "threading", "idle", "accounts",
        "hot_share", "legs", "arrival", "force_delay_us", "entry_interval_us", "limit_us", "times", "history",
        "ids", "batch", "sessions", "in_flight", "drivers", "retained", "offered", "rate", "timeouts", "compression", "seed", "via",
        "version", "fees", "call", "files", "preload", "against", "numbers", "age", "scale", "order_count", MIX, COUNT);

    /** End of a headline with figures that must not be published. */
    static final String NOT_STEADY = " (NOT STEADY)";

    /** Share of the offered commands that must be answered in the measured period. */
    private static final double REACHED = 0.99;
    private static final double MICRO = 1e3;

    private final String name;
    private final Map<String, Object> members;
    private final SortedMap<String, String> hlogs = new TreeMap<>();

    /**
     * Creates a report whose checks have all passed so far.
     *
     * @param scenario name of the scenario
     */
    public Report(final String scenario) {
        this("run", new LinkedHashMap<>());
        put("scenario", scenario).put("valid", true).put("why_invalid", null);
    }

    private Report(final String name, final Map<String, Object> members) {
        this.name = name;
        this.members = members;
    }

    /**
     * Reads a report.
     *
     * @param name name of the run
     * @param json a JSON object
     * @return the report, without histograms
     * @throws IOException if the text is no JSON object
     */
    public static Report read(final String name, final String json) throws IOException {
        return new Report(name, Json.read(json));
    }

    /** Creates a report with a copy of some members. */
    public static Report of(final String name, final Map<?, ?> members) {
        final Report report = new Report(name, new LinkedHashMap<>());
        members.forEach((member, value) -> report.put(member.toString(), value));
        return report;
    }

    /**
     * Adds a condition or a figure.
     *
     * @param member name of the member
     * @param value  number, text, boolean, null, or a map or list of these
     */
    public Report put(final String member, final Object value) {
        members.put(member, value);
        return this;
    }

    /** Notes the compiler's share of the measured time, and whether the run was steady. */
    public Report compiled(final double share) {
        return put(COMPILER_SHARE, share).put("steady", share <= STEADY_SHARE);
    }

    /** Adds all members and raw histograms of another report. */
    public void putAll(final Report other) {
        members.putAll(other.members);
        hlogs.putAll(other.hlogs);
    }

    /**
     * Adds the percentiles of a histogram, and keeps the histogram.
     *
     * @param prefix    prefix of the names
     * @param latencies times in nanoseconds
     */
    public void latencies(final String prefix, final Histogram latencies) {
        percentiles(latencies).forEach((percentile, value) -> put(prefix + "_" + percentile, value));
        keep(prefix.replace('_', '-'), latencies);
    }

    /**
     * Lists percentiles by name.
     *
     * @param latencies times in nanoseconds
     * @return microseconds
     */
    public static Map<String, Object> percentiles(final Histogram latencies) {
        final Map<String, Object> percentiles = new LinkedHashMap<>();
        percentiles.put("p50_us", latencies.getValueAtPercentile(50) / MICRO);
        percentiles.put("p90_us", latencies.getValueAtPercentile(90) / MICRO);
        percentiles.put("p99_us", latencies.getValueAtPercentile(99) / MICRO);
        percentiles.put("p999_us", latencies.getValueAtPercentile(99.9) / MICRO);
        percentiles.put("p9999_us", latencies.getValueAtPercentile(99.99) / MICRO);
        percentiles.put("max_us", latencies.getMaxValue() / MICRO);
        return percentiles;
    }

    /**
     * Keeps a raw histogram.
     *
     * @param file      name of its file, without the ending
     * @param latencies times in nanoseconds
     */
    public void keep(final String file, final Histogram latencies) {
        hlogs.put(file, LatencyLog.hlog(file, latencies));
    }

    /**
     * Adds a check: a requirement without which the figures are worthless.
     *
     * @param what   requirement
     * @param passed whether the run met it
     * @param detail values that were compared
     */
    public void check(final String what, final boolean passed, final String detail) {
        final Map<String, Object> check = new LinkedHashMap<>();
        check.put("name", what);
        check.put("passed", passed);
        check.put("detail", detail);
        final List<Object> checks = new ArrayList<>(list("checks"));
        checks.add(check);
        put("checks", checks);
        if (!passed) {
            put("why_invalid", isValid() ? what + ": " + detail : text("why_invalid") + "; " + what + ": " + detail);
            put("valid", false);
        }
    }

    /**
     * Finds a number.
     *
     * @return 0 if it is absent
     */
    public double number(final String member) {
        return members.get(member) instanceof Number number ? number.doubleValue() : 0;
    }

    /**
     * Finds a text.
     *
     * @return empty if it is absent
     */
    public String text(final String member) {
        return members.get(member) instanceof String text ? text : "";
    }

    /**
     * Finds a list.
     *
     * @return empty if it is absent
     */
    public List<?> list(final String member) {
        return members.get(member) instanceof List<?> list ? list : List.of();
    }

    /** Finds a list of objects; empty if it is absent. */
    public List<Report> parts(final String member) {
        return list(member).stream().map(part -> of(member, (Map<?, ?>) part)).toList();
    }

    /** Finds an object; without members if it is absent. */
    Report part(final String member) {
        return of(member, members.get(member) instanceof Map<?, ?> part ? part : Map.of());
    }

    /** Finds numbers by name; empty if they are absent. */
    public Map<String, Double> numbers(final String member) {
        final Report part = part(member);
        final Map<String, Double> numbers = new LinkedHashMap<>();
        part.members.keySet().forEach(key -> numbers.put(key, part.number(key)));
        return numbers;
    }

    /** Finds a boolean; false if it is absent. */
    public boolean isTrue(final String member) {
        return Boolean.TRUE.equals(members.get(member));
    }

    /** Tells whether the run searched the highest rate within a limit. */
    public boolean isSearch() {
        return members.containsKey("found_per_s");
    }

    /** Tells whether this is calculated from other runs: a capacity plan, or the summary of a suite. */
    public boolean isSummary() {
        return "plan".equals(text("scenario")) || OrderSummary.SCENARIO.equals(text("scenario"));
    }

    /** Tells whether the run had the scenario {@code orders}, in which a command has all legs of its payment. */
    public boolean hasOrders() {
        return ORDERS.equals(text("scenario"));
    }

    /** Tells whether all checks passed; false = the figures do not count. */
    public boolean isValid() {
        return isTrue("valid");
    }

    /**
     * Tells whether the load was too much: commands were offered at a rate, and were answered at a lower one.
     *
     * @return false also if no rate was offered
     */
    public boolean isRateMissed() {
        final double due = number(members.containsKey("due_per_s") ? "due_per_s" : "offered");
        return members.containsKey("tps") && (reached() < REACHED * due || number("backlog") > 0);
    }

    /** Tells whether the run did what it was asked to do; false = a check failed, or a rate or limit was missed. */
    public boolean isGood() {
        return isValid() && !isRateMissed() && !(isSearch() && number("found_per_s") == 0) && !isTrue("unmet");
    }

    /** Tells whether the compiler was still at work, so that the figures are too low. Older reports do not tell. */
    public boolean isCold() {
        return number(COMPILER_SHARE) > STEADY_SHARE;
    }

    /** Names what gives the compiler more time. */
    public String longerWarmUp() {
        return members.containsKey(COUNT) ? "more --calls" : "a longer --warmup";
    }

    /** Answers a second. Older reports have only those that were ok. */
    private double reached() {
        return Math.max(number("tps"), number("commands_per_s"));
    }

    /** States the main result. */
    public String headline() {
        return result() + (isValid() && isCold() ? NOT_STEADY : "");
    }

    private String result() {
        if (!isValid()) {
            return "INVALID: " + text("why_invalid");
        }
        if (isSearch()) {
            return (number("found_per_s") == 0 ? "No rate" : throughput(number("found_per_s"))) + " held p99 within "
                + Unit.MICROSECONDS.text(number("limit_us"));
        }
        if (isRateMissed()) {
            return Unit.RATE.text(number("offered")) + " offered, " + Unit.RATE.text(reached()) + " reached"
                + (number("legs") > 1 && !hasOrders() ? " (legs of payments)" : "");
        }
        return switch (text("scenario")) {
            case "night" -> "a day of " + Unit.NONE.text(number("orders")) + " orders closed in " + Unit.SECONDS.text(number("seconds"))
                + ", with " + Unit.MICROSECONDS.text(number("night_cpu_ns_per_order") / MICRO) + " of CPU time for an order";
            case "sql" -> String.format(Locale.ROOT, "%s postings/s to Parquet: %.1f times as fast as CSV, in %.0f %% of its bytes; totals "
                + "%.1f times as fast as PostgreSQL", Unit.NONE.text(number("tps")), number("times_csv"),
                100 * number("size_ratio"),
                number("times_postgresql"));
            case "import" -> Unit.NONE.text(number("tps")) + " wallets/s checked, booked and compared: "
                + Math.round(100 * number("share_of_transfers")) + " % of the rate of plain transfers";
            case "crossing" -> Unit.NONE.text(number("tps")) + " cross-shard payments/s, beside " + Unit.NONE.text(number("inside_per_s"))
                + " payments/s inside one ledger";
            case "failover" -> "stop".equals(members().get("failure"))
                ? "no answers for " + Unit.MILLISECONDS.text(number("silence_ms")) + " while the leader stopped"
                : "answers again " + Unit.MILLISECONDS.text(number("recovery_ms")) + " after the leader "
                    + ("silence".equals(members().get("failure")) ? "fell silent" : "was killed");
            case ORDER_FAILOVER ->
                "payments paused for " + Unit.MILLISECONDS.text(number("silence_ms")) + " while the leader was replaced; "
                    + "each of " + Unit.NONE.text(number("orders")) + " orders was paid once";
            case "cluster-snapshot" -> "no commands for " + Unit.MILLISECONDS.text(number("longest_ms")) + " during a snapshot";
            case "plan", OrderSummary.SCENARIO, OrderSummary.BESIDE -> text("answer");
            case Gains.SCENARIO -> Gains.headline(this);
            case Gains.OF_AGES -> "a model of books with " + Unit.NONE.text(number("age")) + " orders has "
                + Math.round(100 * number(Gains.GAIN)) + " % of the rate of new books";
            case "turns" -> Unit.NONE.text(number("orders_per_s")) + " orders/s with numbers: "
                + Math.round(100 * number("share_of_uuidv7")) + " % of the rate with UUIDv7 ids";
            case "tail" -> members.keySet().stream().filter(figure -> figure.matches("[a-z]+_at_\\d+_p99_us"))
                .map(figure -> figure.replace("_p99_us", "").replace('_', ' ') + ' ' + Unit.MICROSECONDS.text(number(figure)))
                .collect(Collectors.joining(", ", "p99: ", ""));
            case ORDERS -> members.containsKey(RateLog.SHARE) ? RateLog.headline(this)
                : (members.containsKey(MIX) ? throughput(number("commands_per_s")) + " with " : "") + Unit.NONE.text(number("orders_per_s"))
                    + " new orders/s" + ", p99 " + Unit.MICROSECONDS.text(number("p99_us"));
            default -> throughput(number("tps")) + ", p99 " + Unit.MICROSECONDS.text(number("p99_us"));
        };
    }

    private String throughput(final double commands) {
        if (hasOrders()) {
            return Unit.NONE.text(commands) + " calls/s";
        }
        final long legs = (long) number("legs");
        return legs > 1 ? Unit.NONE.text(commands / legs) + " payments/s of " + legs + " legs" : Unit.NONE.text(commands) + " commands/s";
    }

    /** Sentences that belong below the headline. */
    List<String> remarks() {
        final List<String> remarks = new ArrayList<>();
        list("remarks").forEach(remark -> remarks.add(remark.toString()));
        if (members.containsKey("scale")) {
            remarks.add("The old books are a scale model. Their runs, filters and cache are " + Unit.NONE.text(number("scale"))
                + " times smaller, so one order stands for that many. The page cache has all their files.");
        }
        if (isValid() && isCold()) {
            remarks.add("The compiler took " + Math.round(100 * number(COMPILER_SHARE))
                + " % of the time, so these figures are not those of a warm program. Use " + longerWarmUp() + ".");
        }
        if (isValid() && isSearch()) {
            remarks.add("A rate had to hold for " + (long) number("times") + " × " + Unit.SECONDS.text(number("seconds"))
                + ". First to give way: " + text("gave_way") + ".");
        }
        return remarks;
    }

    /** Names the run among others. */
    public String name() {
        return name;
    }

    /** Everything that the JSON object contains, in the order of the report. Not a copy. */
    public Map<String, Object> members() {
        return members;
    }

    /** Contents of the {@code .hlog} files, by file name without the ending. Not a copy. */
    public SortedMap<String, String> hlogs() {
        return hlogs;
    }
}
