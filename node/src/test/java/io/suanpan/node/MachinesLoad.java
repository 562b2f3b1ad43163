package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.FlatJson;
import io.suanpan.engine.host.ThreadEnd;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Client of each of the {@link Machines}, also of those that must not answer. Each pays, and asks its machine whether it leads. A second
 * majority would show as two leaders of one term, or as two payments with one sequence, or as a payment that is missing at the end.
 */
final class MachinesLoad implements AutoCloseable {
    private static final long REST_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int BATCH = 5;
    private static final int CHECKED_AT_ONCE = 1_000;

    private final Machines machines;
    private final long firstId;
    private final AtomicLong nextId;
    private final Map<Long, String> sequences = new ConcurrentHashMap<>();
    private final Map<String, Integer> leaders = new ConcurrentHashMap<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();
    private final List<Thread> threads;
    private volatile boolean isOver;

    MachinesLoad(final Machines machines, final long firstId) {
        this.machines = machines;
        this.firstId = firstId;
        this.nextId = new AtomicLong(firstId);
        threads = IntStream.range(0, Machines.COUNT).mapToObj(machine -> new Thread(() -> pay(machine), "test-payer-" + machine)).toList();
        threads.forEach(thread -> thread.setUncaughtExceptionHandler((ended, cause) -> faults.add(cause.toString())));
        threads.forEach(Thread::start);
    }

    private void pay(final int machine) {
        long id = nextId.getAndAdd(BATCH);
        while (!isOver) {
            final HttpResponse<String> status = machines.get(machine, "/v1/cluster");
            final Map<String, String> place = status == null ? Map.of() : FlatJson.of(status.body());
            if ("leader".equals(place.get("role")) && !place.containsKey("obstacle") && place.get("member").equals(place.get("leader"))
                && leaders.computeIfAbsent(place.get("term"), term -> machine) != machine) {
                faults.add("term " + place.get("term") + " has two leaders");
            }
            final Map<String, String> answer = machines.post(machine, payments(id, BATCH));
            if (answer != null) {
                for (int i = 0; i < BATCH; i++) {
                    assertTrue(List.of("ok", "exists").contains(answer.get(i + ".result")), answer::toString);
                    sequences.put(id + i, answer.get(i + ".sequence"));
                }
                id = nextId.getAndAdd(BATCH);
            }
            LockSupport.parkNanos(answer == null ? 3 * REST_NS : REST_NS);
        }
    }

    private static String payments(final long id, final long count) {
        return LongStream.range(id, id + count).mapToObj(NightShift::payment).collect(Collectors.joining(",", "[", "]"));
    }

    void awaitPayments() {
        final int before = sequences.size();
        NightShift.until("payments are answered", () -> sequences.size() > before + Machines.COUNT * BATCH || !faults.isEmpty());
        assertEquals(List.of(), List.copyOf(faults));
    }

    /** Ends the load, and sends all its payments again. Each answered one must be there, with its sequence. */
    void requireEachPaymentOnce(final int machine, final long earlier) {
        close();
        assertEquals(List.of(), List.copyOf(faults));
        for (long id = firstId; id < nextId.get(); id += CHECKED_AT_ONCE) {
            final long count = Math.min(CHECKED_AT_ONCE, nextId.get() - id);
            final Map<String, String> again = machines.send(machine, payments(id, count));
            for (int i = 0; i < count; i++) {
                if (sequences.containsKey(id + i)) {
                    assertEquals("exists " + sequences.get(id + i), again.get(i + ".result") + ' ' + again.get(i + ".sequence"));
                }
            }
        }
        assertEquals(Long.toString(earlier + nextId.get() - firstId),
            machines.send(machine, "{'op':'lookup_account','id':2}").get("credits_posted"));
        assertTrue(leaders.size() > 1, leaders::toString);
        System.out.println(sequences.size() + " answered payments; leaders by term: " + leaders);
    }

    /** Ends the load. A copy must have each answered payment up to its last sequence, and none after it. */
    void requireKept(final int machine, final long keptSequence) {
        close();
        assertEquals(List.of(), List.copyOf(faults));
        for (long id = firstId; id < nextId.get(); id += CHECKED_AT_ONCE) {
            final long count = Math.min(CHECKED_AT_ONCE, nextId.get() - id);
            final Map<String, String> again = machines.send(machine, payments(id, count));
            for (int i = 0; i < count; i++) {
                final String sequence = sequences.get(id + i);
                if (sequence != null && Long.parseLong(sequence) <= keptSequence) {
                    assertEquals("exists " + sequence, again.get(i + ".result") + ' ' + again.get(i + ".sequence"));
                } else if (sequence != null) {
                    assertEquals("ok", again.get(i + ".result"));
                }
            }
        }
    }

    @Override
    public void close() {
        isOver = true;
        threads.forEach(ThreadEnd::await);
    }
}
