package io.suanpan.benchmarks.cluster;

import io.suanpan.client.Account;
import io.suanpan.client.SuanpanClient;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Java client that begins at the leader's TCP port, and measures its interruption. It sends lookups: they pass the cluster's log as
 * payments do, and leave the drill's sums alone. One thread.
 */
final class GatewayProbe implements AutoCloseable {
    private final SuanpanClient client;
    private CompletableFuture<Long> longestNs;
    private volatile boolean isEnding;

    /** Connects, and waits for a first answer. */
    GatewayProbe(final MemberSettings members, final int leader) {
        client = SuanpanClient.connect(IntStream.range(leader, leader + members.members())
            .mapToObj(id -> members.tcpAddress(id % members.members())).toArray(String[]::new)).within(Duration.ofMinutes(1));
        client.execute(Account.read(1));
    }

    /** Begins to send one request after the other, on another thread. */
    void begin() {
        longestNs = CompletableFuture.supplyAsync(() -> {
            long longest = 0;
            while (!isEnding) {
                final long startNs = System.nanoTime();
                client.execute(Account.read(1));
                longest = Math.max(longest, System.nanoTime() - startNs);
            }
            return longest;
        });
    }

    /** Ends the requests, and returns the longest wait for an answer. */
    long longestMs() {
        isEnding = true;
        return TimeUnit.NANOSECONDS.toMillis(longestNs.join());
    }

    @Override
    public void close() {
        client.close();
    }
}
