package io.suanpan.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.engine.log.RecordHistory.Wanted;
import io.suanpan.engine.ring.Await;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SearchAheadTest {
    private final Queue<Long> searched = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Void> disk = new CompletableFuture<>();

    @Test
    void shouldWaitForSeveralReadsAtOnceAndSearchEachLaterIdOnce() {
        try (SearchAhead ahead = new SearchAhead()) {
            try {
                ahead.begin(ids(101), this::search);
                Await.until("eight reads wait", () -> searched.size() == 8);
            } finally {
                disk.complete(null);
            }
        }
        assertEquals(LongStream.range(2, 101).boxed().toList(), searched.stream().sorted().toList());
    }

    @Test
    void shouldNeverLetABatchWaitForAThread() {
        try (SearchAhead ahead = new SearchAhead()) {
            try {
                for (int batch = 0; batch < 100; batch++) {
                    ahead.begin(ids(3), this::search);
                }
            } finally {
                disk.complete(null);
            }
        }
        assertEquals(32, searched.size());
    }

    @Test
    void shouldNotHelpSoonAfterTwoBatchesHaveSearchedAtOnce() {
        try (SearchAhead ahead = new SearchAhead()) {
            final long nowNs = System.nanoTime();
            ahead.onFind(() -> nowNs);
            ahead.onFound();
            ahead.onFind(() -> nowNs);
            final boolean withOne = ahead.isAlone(nowNs);
            ahead.onFind(() -> nowNs);
            assertEquals(List.of(true, false, true), List.of(withOne, ahead.isAlone(nowNs + 1_000), ahead.isAlone(nowNs + 1_000_000_000)));
        }
    }

    private void search(final Wanted id) {
        searched.add(id.idLo());
        disk.join();
    }

    private static List<Wanted> ids(final int count) {
        return LongStream.range(0, count).mapToObj(id -> new Wanted(id, 0, 0)).toList();
    }
}
