package io.suanpan.standalone.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.Suanpan;
import io.suanpan.engine.SuanpanContext;
import io.suanpan.engine.ledger.LedgerContext;
import io.suanpan.history.HistoryContext;
import io.suanpan.standalone.config.StandaloneSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapNeedTest {
    private static final double TOLERANCE = 0.1;

    @ParameterizedTest
    @CsvSource({"200000, 100000, 10000", "10000, 400000, 10000", "10000, 100000, 200000"})
    void shouldTellWhatTheTablesWillTake(final int accounts, final int transfers, final int holds) {
        final LedgerContext ledger = new LedgerContext().accounts(accounts).transfers(transfers).holds(holds);
        try (Suanpan engine = Suanpan.open(new SuanpanContext().ledger(ledger))) {
            assertEquals(1, (double) HeapNeed.bytes(ledger) / engine.memory().totalBytes(), TOLERANCE);
        }
    }

    @Test
    void shouldRefuseTablesThatDoNotFit() {
        final LedgerContext ledger = new LedgerContext().accounts(60_000_000).transfers(1_000).holds(1_000);
        HeapNeed.require(ledger, 16L << 30);
        final OpeningException refused = assertThrows(OpeningException.class, () -> HeapNeed.require(ledger, 1L << 30));
        assertEquals("memory: the ledger's tables need 11,860 MiB, but the heap has 1,024 MiB. Increase SUANPAN_HEAP, or reduce"
            + " ledger.accounts, closings, transfers or holds (60,000,000, 60,000,000, 1,000, 1,000)",
            refused.getMessage());
    }

    @Test
    void shouldShrinkOnlyDefaultTablesThatDoNotFit() {
        final long heap = 1_200L << 20;
        assertEquals(4_000_000, HeapNeed.ofNewBooks(StandaloneSettings.defaults(), 2L << 30).transfers());
        final LedgerContext small = HeapNeed.ofNewBooks(StandaloneSettings.parse("ledger.accounts = 999999"), heap);
        assertEquals(999_999, small.accounts());
        assertTrue(HeapNeed.bytes(small) <= heap / 2);
    }

    @Test
    void shouldGiveTheFiltersOnlyHeapThatIsThere() {
        final LedgerContext ledger = new LedgerContext().remembersAll(true);
        final long heap = HeapNeed.bytes(ledger) + (90 << 20);
        assertEquals(30 << 20, HeapNeed.fit(new HistoryContext().filterBytes(256 << 20), ledger, heap).filterBytes());
        assertEquals(16 << 20, HeapNeed.fit(new HistoryContext().filterBytes(16 << 20), ledger, heap).filterBytes());
    }
}
