package io.suanpan.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandBatch;
import io.suanpan.engine.command.ResultCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OrderFlowTest {
    private static final int BATCH = 100;
    private static final int BATCHES = 200;

    private final CommandBatch batch = new CommandBatch(BATCH);

    private static OrderFlow flow(final int driver) {
        return new OrderFlow(new Population(1_000, 0, 1L << 40), IdKind.NUMBERS, 1, driver, 2, 3);
    }

    private static Flight flight(final OrderFlow flow) {
        return new Flight(null, new ArrayDeque<>(), flow.memoWords(BATCH), flow.expectations(BATCH), null);
    }

    @Test
    void shouldGiveAllDriversDistinctNumbersOf20To30Characters() {
        final Set<String> numbers = new HashSet<>();
        for (final OrderFlow flow : List.of(flow(0), flow(1))) {
            for (int i = 0; i < BATCHES; i++) {
                flow.fill(batch.clear(), flight(flow), BATCH); // no flight comes back, so nothing is repeated
                IntStream.range(0, BATCH).forEach(index -> numbers.add(Order.number(Order.of(batch, index).id())));
            }
        }
        assertEquals(2 * BATCHES * BATCH, numbers.size());
        assertEquals(IntStream.rangeClosed(20, 30).boxed().collect(Collectors.toSet()),
            numbers.stream().map(String::length).collect(Collectors.toSet()));
    }

    @Test
    void shouldRefundOnceAndRepeatOnlyWhatWasAnswered() {
        final OrderFlow flow = flow(0);
        final List<Flight> flights = List.of(flight(flow), flight(flow));
        final List<List<Order>> open = List.of(new ArrayList<>(), new ArrayList<>());
        final Set<Order> answered = new HashSet<>();
        final Set<UUID> refunded = new HashSet<>();
        int repeats = 0;
        for (int i = 0; i < BATCHES; i++) {
            final Flight flight = flights.get(i % 2);
            answered.addAll(open.get(i % 2));
            open.get(i % 2).clear();
            flow.fill(batch.clear(), flight, BATCH);
            for (int index = 0; index < BATCH; index++) {
                final Order order = Order.of(batch, index);
                if (order.original() != null) {
                    assertTrue(answered.contains(new Order(order.original(), null, order.customer(), order.merchant(), order.amount())));
                    assertTrue(refunded.add(order.original()));
                } else if (flight.expected(index) == ResultCode.EXISTS.number()) {
                    assertTrue(answered.contains(order));
                    repeats++;
                } else if (flight.expected(index) == ResultCode.OK.number()) {
                    open.get(i % 2).add(order);
                }
            }
            assertEquals(open.get(i % 2).size(), flight.orders());
        }
        assertEquals(refunded.size(), flow.refunds());
        for (final long count : List.of((long) repeats, flow.refunds(), flow.declines())) {
            assertEquals(0.02, (double) count / BATCHES / BATCH, 0.005);
        }
    }

    @Test
    void shouldSeeMoneyOnAWrongAccountOrSide() {
        assertNotEquals(OrderFlow.fingerprint(7, 100, 0), OrderFlow.fingerprint(8, 100, 0));
        assertNotEquals(OrderFlow.fingerprint(7, 100, 0), OrderFlow.fingerprint(7, 0, 100));
    }
}
