package io.suanpan.benchmarks.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Named series of runs. Each line has the name of a run and its options of {@code bench}. */
public enum Suite {
    /** Orders on a node and on a cluster. */
    ORDERS("""
        standalone
        standalone-64-threads    --in-flight 1 --batch 1 --sessions 64
        standalone-10x-accounts  --accounts TENFOLD
        cluster                  --members 3 --echo
        cluster-unforced         --members 3 --cluster-durability cluster
        """),

    /** The same, and other databases. They come first, so that one that is not installed shows at once. */
    ORDERS_AND_RIVALS("""
        redis                  --engine redis --sessions 8
        postgresql             --engine postgresql --sessions 8
        redis-64-threads       --engine redis --batch 1 --sessions 64
        postgresql-64-threads  --engine postgresql --batch 1 --sessions 64
        """ + ORDERS.table),

    /** Orders at several rates. */
    ORDERS_AT_RATES("""
        redis       --engine redis --sessions 8
        postgresql  --engine postgresql --sessions 8
        embedded    --embedded
        standalone  --echo
        cluster     --echo --members 3
        tail           --tail echo,socket,client --rates 5000,20000
        tail-rivals    --tail echo,socket,redis,postgresql --rates 2000,5000,20000
        tail-embedded  --tail execute,spin --embedded --durability process --rates 20000
        tail-cluster   --tail echo,socket --members 3 --rates 2000
        """),

    /** Parts of a comparison with another build. The user's options replace these. */
    AGAINST("""
        ledger-orders         --seconds 5 --warmup 20 --mix basic
        ledger-day            --seconds 5 --warmup 20
        ledger-single-orders  --seconds 5 --warmup 20
        ledger-pay            --seconds 5 --warmup 20 --call pay
        ledger-transfers      --seconds 5 --warmup 20
        node                  --seconds 30
        http                  --seconds 30 --via http
        member                --seconds 30 --members 3
        """),

    /** Systems of {@code --beside}. */
    SYSTEMS("""
        tcp
        embedded    --embedded
        http        --via http
        cluster     --members 3
        transfers   --ids uuidv7 --fees legs --legs 1
        redis       --engine redis --sessions 8
        postgresql  --engine postgresql --sessions 8
        """);

    private final String table;

    Suite(final String table) {
        this.table = table;
    }

    /**
     * Lists the arguments of {@code bench} by the name of each run.
     *
     * @param shared options of all runs; those of a run follow them, and so replace them
     */
    public Map<String, List<String>> runs(final int accounts, final List<String> shared) {
        final Map<String, List<String>> runs = new LinkedHashMap<>();
        table.replace("TENFOLD", Long.toString(10L * accounts)).lines().map(line -> List.of(line.split(" +"))).forEach(words -> {
            final List<String> arguments = new ArrayList<>(List.of("--accounts", Integer.toString(accounts)));
            arguments.addAll(shared);
            if (this == ORDERS_AND_RIVALS || this == ORDERS_AT_RATES) { // all runs have the calls that the databases know
                arguments.add(0, "--mix=basic");
            }
            if (this == ORDERS_AT_RATES) {
                arguments.add(0, words.contains("--tail") ? "--seconds=60" : "--seconds=40");
            }
            if (this == ORDERS_AT_RATES && !words.contains("--tail") && shared.stream().noneMatch(word -> word.startsWith("--rates"))) {
                arguments.add("--rates=2000,5000,20000,50000,100000");
            }
            arguments.addAll(this == AGAINST ? 0 : arguments.size(), words.subList(1, words.size()));
            runs.put(words.get(0), arguments);
        });
        return runs;
    }
}
