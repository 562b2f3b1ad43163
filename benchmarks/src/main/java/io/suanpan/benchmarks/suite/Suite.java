package io.suanpan.benchmarks.suite;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Named series of runs. Each line has the name of a run and its options of {@code bench}. */
public enum Suite {
    /** An engine in this process. 583,000 a second is the largest published peak of orders. */
    SUITE("""
        memory                            --durability memory
        memory-hot                        --durability memory --hot-share 0.5
        memory-10x-accounts               --durability memory --accounts TENFOLD
        memory-double11                   --durability memory --scenario double11
        memory-again                      --durability memory
        hashmap                           --durability memory --engine hashmap
        process                           --durability process
        process-open-loop                 --durability process --rate 583000 --yardsticks
        process-open-loop-entry-interval  --durability process --rate 583000 --yardsticks --entry-interval 0.02ms
        disk
        disk-open-loop                    --rate 100000
        disk-open-loop-entry-interval     --rate 100000 --entry-interval 1ms
        disk-double11                     --scenario double11
        disk-32-sessions                  --in-flight 1 --batch 1 --sessions 32
        disk-1-session                    --in-flight 1 --batch 1 --yardsticks
        statement-pages                   --statements
        """),
    /** Runs with a history, and the same without. Two threads send in the last; if they did not rest, they would take two cores. */
    HISTORY("""
        disk
        disk-with-history              --history
        disk-with-history-random-ids   --history --ids random
        disk-32-sessions               --in-flight 1 --batch 1 --sessions 32
        disk-with-history-32-sessions  --in-flight 1 --batch 1 --sessions 32 --history
        past                           --history --hot-share 0.1 --rate 50000 --past 100000000 --driver-idle backoff
        """),
    /** The ports of a node, and the same load in process. */
    NETWORK("""
        in-process             --retained 1000000
        tcp                    --retained 1000000 --via tcp
        tls                    --retained 1000000 --via tls
        tcp-single-transfers   --retained 1000000 --in-flight 4096 --batch 1 --via tcp
        in-process-64-threads  --retained 1000000 --in-flight 1 --batch 1 --sessions 64
        tcp-64-threads         --retained 1000000 --in-flight 1 --batch 1 --sessions 64 --via tcp
        tls-64-threads         --retained 1000000 --in-flight 1 --batch 1 --sessions 64 --via tls
        http-64-connections    --retained 1000000 --in-flight 1 --batch 1 --sessions 64 --via http
        in-process-1-thread    --retained 1000000 --in-flight 1 --batch 1
        tcp-1-thread           --retained 1000000 --in-flight 1 --batch 1 --via tcp
        """),
    /** The same, and other databases. They forget nothing, so there is no table to fill before the measurement. */
    RIVALS(NETWORK.table + """
        redis                      --retained 1 --engine redis --sessions 8
        redis-64-connections       --retained 1 --engine redis --batch 1 --sessions 64
        postgresql                 --retained 1 --engine postgresql --sessions 8
        postgresql-64-connections  --retained 1 --engine postgresql --batch 1 --sessions 64
        """),
    /** Orders on a node and on a cluster. */
    ORDERS("""
        standalone
        standalone-uuidv7        --ids uuidv7
        standalone-64-threads    --in-flight 1 --batch 1 --sessions 64
        standalone-10x-accounts  --accounts TENFOLD
        cluster                  --members 3 --echo
        cluster-uuidv7           --members 3 --ids uuidv7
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
        ledger-orders         --scenario orders --seconds 5 --warmup 20
        ledger-single-orders  --scenario orders --seconds 5 --warmup 20
        ledger-pay            --scenario orders --seconds 5 --warmup 20 --call pay
        ledger-transfers      --scenario transfer --seconds 5 --warmup 20 --retained 4000000
        node                  --scenario orders --seconds 30
        http                  --scenario orders --seconds 30 --via http
        member                --scenario orders --seconds 30 --members 3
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
        """),
    /** Clusters on this machine, and the same load on an engine alone. */
    CLUSTER("""
        process                             --durability process
        disk
        cluster                             --members 3 --in-flight 64
        cluster-half                        --members 3 --rate 291500
        cluster-32-sessions                 --members 3 --in-flight 1 --batch 1 --sessions 32
        cluster-in-one-process              --members 3 --in-flight 64 --together
        cluster-in-one-process-no-journals  --members 3 --in-flight 64 --together --no-member-journals
        cluster-of-one                      --members 1 --in-flight 64
        cluster-of-one-ipc                  --members 1 --in-flight 64 --ipc
        failover                            --accounts 100000 --failover-drill
        failover-fast                       --accounts 100000 --failover-drill --timeouts fast
        failover-fast-silent                --accounts 100000 --failover-drill --timeouts fast --silent-leader
        failover-planned                    --accounts 100000 --failover-drill --planned-stop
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
