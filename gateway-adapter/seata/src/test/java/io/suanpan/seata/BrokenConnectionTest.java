package io.suanpan.seata;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import org.apache.seata.core.exception.TransactionException;
import org.apache.seata.core.model.GlobalStatus;
import org.apache.seata.core.model.TransactionManager;
import org.apache.seata.tm.TransactionManagerHolder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Connection that closes under a request. A real server's death hits that moment only now and then. */
class BrokenConnectionTest {
    private final SeataCoordinator coordinator = new SeataCoordinator();
    /** Exception of Seata's client for a closed connection. */
    private final RuntimeException failure = new RuntimeException(new ClosedChannelException());

    @BeforeAll
    static void configureSeata() {
        System.setProperty("config.type", "file");
        System.setProperty("config.file.name", "file.conf");
    }

    @Test
    void shouldThrowItsOwnExceptionFromATransaction() {
        assertFails(() -> coordinator.run("test", coordinator::current));
    }

    @Test
    void shouldThrowItsOwnExceptionFromARollback() {
        assertFails(() -> coordinator.rollBack("127.0.0.1:8091:1"));
    }

    @Test
    void shouldNotCommitAfterARollbackThatWasLost() {
        final TransactionManager real = TransactionManagerHolder.get();
        final List<String> requests = new ArrayList<>();
        TransactionManagerHolder.set((TransactionManager) Proxy.newProxyInstance(Thread.currentThread().getContextClassLoader(),
            new Class<?>[] {TransactionManager.class}, (proxy, method, arguments) -> {
                requests.add(method.getName());
                if (requests.size() == 1) {
                    throw failure;
                }
                return GlobalStatus.Rollbacked;
            }));
        try {
            assertThrows(IllegalStateException.class, () -> new SeataCoordinator().rollBack("1"));
            assertThrows(TransactionException.class, () -> TransactionManagerHolder.get().commit("1"));
            assertEquals(List.of("rollback", "rollback"), requests);
        } finally {
            TransactionManagerHolder.set(real);
        }
    }

    @Test
    void shouldRollBackWhileACommitIsForbidden() throws TransactionException {
        final TransactionManager real = TransactionManagerHolder.get();
        final List<String> requests = new ArrayList<>();
        TransactionManagerHolder.set((TransactionManager) Proxy.newProxyInstance(Thread.currentThread().getContextClassLoader(),
            new Class<?>[] {TransactionManager.class}, (proxy, method, arguments) -> {
                requests.add(method.getName());
                return GlobalStatus.Finished;
            }));
        try {
            final Runnable first = new SeataCoordinator().forbidCommit("2");
            final Runnable second = coordinator.forbidCommit("2");
            first.run();
            assertThrows(TransactionException.class, () -> TransactionManagerHolder.get().commit("2"));
            second.run();
            TransactionManagerHolder.get().commit("2");
            assertEquals(List.of("rollback", "commit"), requests);
        } finally {
            TransactionManagerHolder.set(real);
        }
    }

    private void assertFails(final Runnable call) {
        final TransactionManager real = TransactionManagerHolder.get();
        TransactionManagerHolder.set((TransactionManager) Proxy.newProxyInstance(Thread.currentThread().getContextClassLoader(),
            new Class<?>[] {TransactionManager.class}, (proxy, method, arguments) -> {
                throw failure;
            }));
        try {
            assertSame(failure, assertThrows(IllegalStateException.class, call::run).getCause());
            assertNull(coordinator.current());
        } finally {
            TransactionManagerHolder.set(real);
        }
    }
}
