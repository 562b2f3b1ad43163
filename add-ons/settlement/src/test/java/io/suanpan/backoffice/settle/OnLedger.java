package io.suanpan.backoffice.settle;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.backoffice.settle.stored.SettleException;
import io.suanpan.engine.ledger.MapHistory;
import io.suanpan.testkit.TestLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.temporal.TemporalAdjusters;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Base of tests whose acquirers share one ledger, each with later book dates. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class OnLedger {
    final TestLedger ledger = TestLedger.open(new MapHistory());

    @TempDir
    Path directory;

    private Acquirer last;

    @AfterAll
    void close() {
        ledger.close();
    }

    /** Begins on a Monday. */
    Acquirer acquirer(final String plan) throws IOException {
        last = new Acquirer(ledger, directory,
            last == null ? Acquirer.FIRST_DAY : last.today.with(TemporalAdjusters.next(DayOfWeek.MONDAY)), plan);
        return last;
    }

    static void assertRefused(final String words, final Executable work) {
        final String message = assertThrows(SettleException.class, work).getMessage();
        assertTrue(message.contains(words), message);
    }
}
