package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.client.Coordinator;
import io.suanpan.engine.ring.Await;
import io.suanpan.engine.stream.Campaign;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Contract of a coordinator, against a real one. */
@Tag(Campaign.LONG)
class SeataCoordinatorTest implements Coordinator.Participant {
    private static final String BRANCH = "订单\t\"1\"\n\\ 😀 {\"@type\":\"x\"}";

    private final Set<String> calls = ConcurrentHashMap.newKeySet();
    private final AtomicInteger failures = new AtomicInteger();
    private Coordinator coordinator;

    @BeforeEach
    void serve() {
        coordinator = CoordinatorProcess.shared().coordinator();
        coordinator.serve("contract", this);
    }

    @Override
    public void confirm(final String branch) {
        if (failures.getAndDecrement() > 0) {
            throw new IllegalStateException("the ledger is down");
        }
        calls.add("confirm " + branch);
    }

    @Override
    public void cancel(final String branch) {
        calls.add("cancel " + branch);
    }

    @Test
    void shouldRepeatConfirmWithTheSameText() {
        failures.set(2);
        coordinator.run("test", () -> coordinator.enlist("contract", BRANCH));
        assertNull(coordinator.current());
        Await.until("the branch is confirmed", () -> !calls.isEmpty());
        assertEquals(Set.of("confirm " + BRANCH), calls);
    }

    @Test
    void shouldCancelAndThrowTheExceptionOfTheWork() {
        final RuntimeException failure = new RuntimeException("out of stock");
        assertSame(failure, assertThrows(RuntimeException.class, () -> coordinator.run("test", () -> {
            coordinator.enlist("contract", BRANCH);
            throw failure;
        })));
        assertNull(coordinator.current());
        Await.until("the branch is cancelled", () -> !calls.isEmpty());
        assertEquals(Set.of("cancel " + BRANCH), calls);
    }

    @Test
    void shouldNotCallTheCommitOfARolledBackTransactionASuccess() {
        assertTrue(assertThrows(IllegalStateException.class, () -> coordinator.run("test", () -> {
            coordinator.rollBack(coordinator.current());
            assertThrows(IllegalStateException.class, () -> coordinator.enlist("contract", BRANCH));
        })).getMessage().contains("has not confirmed the commit"));
        assertEquals(Set.of(), calls);
    }

    @Test
    void shouldThrowItsOwnExceptionWhileTheServerIsDown() {
        CoordinatorProcess.shared().kill();
        for (int call = 0; call < 2; call++) { // the first may still find the old connection
            assertThrows(IllegalStateException.class, () -> coordinator.run("test", () -> calls.add("work")));
            assertThrows(IllegalStateException.class, () -> coordinator.rollBack("127.0.0.1:8091:1"));
        }
        assertNull(coordinator.current());
        assertEquals(Set.of(), calls);
    }

    @Test
    void shouldRefuseWhatItCannotFinish() {
        assertThrows(IllegalStateException.class, () -> coordinator.enlist("contract", BRANCH));
        assertThrows(IllegalStateException.class, () -> coordinator.run("test", () -> coordinator.enlist("not served", BRANCH)));
        assertThrows(IllegalArgumentException.class,
            () -> coordinator.run("test", () -> coordinator.enlist("contract", "x".repeat(2_000))));
        assertThrows(IllegalArgumentException.class, () -> coordinator.serve("a,b", this));
        assertThrows(IllegalArgumentException.class, () -> SeataCoordinator.connect("tests", "default_tx_group", "127.0.0.1"));
        assertThrows(IllegalStateException.class, () -> SeataCoordinator.connect("other", "group", CoordinatorProcess.shared().address()));
    }
}
