package io.suanpan.benchmarks.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.command.CommandBatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class OrderFlowTest {
    private static final int ACCOUNTS = 10_000;
    private static final int RETAINED = 5_000;
    private static final int BATCH = 100;
    private static final int BATCHES = 200;
    private static final Mix ALL = Mix
        .parse("pay=61,authorize=9,capture=7,cancel=2,cart=4,decline=3,repeat=2,refund=4,repeat-old=2,refund-old=5,read-old=1");

    /** Sends batches, of which two are in flight. So a call is answered when the batch after the next one is filled. */
    private static List<LoadOrder> calls(final Mix mix, final IdKind ids) {
        final OrderFlow flow = new OrderFlow(new Population(ACCOUNTS), ids, 1, 3, RETAINED, false).use(mix);
        final List<Flight> flights = List.of(Flight.of(BATCH), Flight.of(BATCH));
        final CommandBatch batch = new CommandBatch(BATCH);
        final List<LoadOrder> calls = new ArrayList<>();
        for (int i = 0; i < BATCHES; i++) {
            flow.onReturn(flights.get(i % 2));
            flow.fill(batch.clear(), flights.get(i % 2), BATCH);
            IntStream.range(0, BATCH).forEach(index -> calls.add(LoadOrder.of(batch, index)));
        }
        return calls;
    }

    @Test
    void shouldGiveDistinctNumbersOf20To30Characters() {
        final Set<String> numbers = calls(Mix.of(CallKind.PAY), IdKind.NUMBERS).stream().map(call -> LoadOrder.number(call.id()))
            .collect(Collectors.toSet());

        assertEquals(BATCHES * BATCH, numbers.size());
        assertEquals(IntStream.rangeClosed(20, 30).boxed().collect(Collectors.toSet()),
            numbers.stream().map(String::length).collect(Collectors.toSet()));
    }

    @Test
    void shouldKeepTheExactSharesOnceItHasOldOrders() {
        final Map<CallKind, Integer> counts = new TreeMap<>();
        calls(ALL, IdKind.NUMBERS).subList((BATCHES - 1) * BATCH, BATCHES * BATCH)
            .forEach(call -> counts.merge(call.kind(), 1, Integer::sum));

        assertEquals(ALL.weights(), counts);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameEachAnsweredOrderOnceAndOldOnesOnlyOutsideTheMemory(final IdKind ids) {
        final List<LoadOrder> calls = calls(ALL, ids);
        final long[] postings = new long[calls.size() + 1];
        final Map<UUID, Integer> places = new HashMap<>();
        final Set<UUID> named = new HashSet<>();
        for (int at = 0; at < calls.size(); at++) {
            final LoadOrder call = calls.get(at);
            postings[at + 1] = postings[at] + call.kind().postings(3);
            if (call.original() != null || call.kind().isNewOrder() || call.kind() == CallKind.DECLINE) {
                assertNull(places.put(call.id(), at), call::toString);
            }
            if (call.kind().followsPayment() || call.kind().endsHold()) {
                final UUID id = call.original() == null ? call.id() : call.original();
                final int place = places.get(id);
                assertEquals(
                    new LoadOrder(call.kind().endsHold() ? CallKind.AUTHORIZE : CallKind.PAY, id, null, call.customer(), call.merchant(),
                        call.amount()),
                    calls.get(place));
                assertTrue(named.add(id) && at / BATCH - place / BATCH >= 2, call::toString);
                assertEquals(call.kind().isOld(), postings[at] - postings[place] >= RETAINED, call::toString);
            }
        }
    }

    @Test
    void shouldPayHalfToOneMerchantInAHundred() {
        final List<LoadOrder> calls = calls(Mix.of(CallKind.PAY), IdKind.NUMBERS);

        assertEquals(0.5, (double) calls.stream().filter(call -> call.merchant() < 2 + ACCOUNTS / 10 / 100).count() / calls.size(), 0.03);
        assertTrue(calls.stream().allMatch(call -> call.merchant() < 2 + ACCOUNTS / 10 && call.customer() >= 2 + ACCOUNTS / 10));
    }

    @Test
    void shouldSeeMoneyOnAWrongAccountOrSideOrOnlyReserved() {
        assertEquals(5,
            LongStream.of(Books.fingerprint(7, 100, 0, 0, 0), Books.fingerprint(8, 100, 0, 0, 0), Books.fingerprint(7, 0, 100, 0, 0),
                Books.fingerprint(7, 0, 0, 100, 0), Books.fingerprint(7, 0, 0, 0, 100)).distinct().count());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "''                         | is not KIND=WEIGHT",
        "pay=1,gift=1               | the kinds are pay, authorize",
        "pay=-1                     | is not KIND=WEIGHT",
        "pay=1,pay=2                | pay must have one weight",
        "pay=10001                  | from 0 to 10000",
        "cart=1                     | pay must be at least 1",
        "pay=1,refund=1,read-old=1  | at least the sum of all repeats",
        "pay=1,authorize=2,cancel=1 | authorize must be the sum",
    })
    void shouldRefuseSharesThatNoLoadCanKeep(final String text, final String why) {
        final String message = assertThrows(IllegalArgumentException.class, () -> Mix.parse(text)).getMessage();

        assertTrue(message.contains(why), message);
    }
}
