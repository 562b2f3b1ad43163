package io.suanpan.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Going live while bookings wait. No background thread runs, so each test decides who books them. */
class GoLiveBacklogTest extends GoLiveFixture {
    private Instance app;

    @Override
    String url() {
        return WalletFixture.h2();
    }

    @BeforeEach
    void importOneWallet() {
        jdbc.update("INSERT INTO wallet (id, balance, frozen) VALUES (1, 0, 0)");
        app = start("shadow");
        app.goLive().close();
        app.goLive().importBalances();
    }

    @Test
    void shouldNotReadALongQueueForEachPageOfAReport() {
        for (int i = 0; i <= BookingQueue.PAGE; i++) {
            credit();
        }
        jdbc.execute("SET QUERY_STATISTICS TRUE");
        assertTrue(app.goLive().report().isClean());
        assertEquals(1, jdbc.queryForObject("SELECT MAX(max_row_count) FROM information_schema.query_statistics "
            + "WHERE sql_statement LIKE '%UNION ALL%'", Integer.class));
    }

    @Test
    void shouldTryTheSwitchAgainIfAnAnswerIsMissingInThePause() {
        final Thread switching = Thread.currentThread();
        final AtomicBoolean hasLost = new AtomicBoolean();
        network.losesAnswer = () -> {
            if (Arrays.stream(switching.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("flip"))) {
                return !hasLost.getAndSet(true);
            }
            if (!hasLost.get() && app.goLive().sides.bookings.count()[0] < 2) { // so one booking is left for the pause
                credit();
            }
            return false;
        };
        start("ledger");
        assertTrue(hasLost.get());
        assertBothSides(1, jdbc.queryForObject("SELECT COUNT(receipt) FROM suanpan_numbers", Long.class), 0);
    }

    private void credit() {
        app.wallets().credit(UUID.randomUUID().toString(), wallet(1), Amount.minor(1));
    }
}
