package io.suanpan.node.compose;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.suanpan.replication.backup.BackupStatus;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyNodeTest {
    @ParameterizedTest
    @CsvSource({"0, true, 0", "5, true, 0", "6, false, -1"})
    void shouldNotTrustAnOldLook(final long ageS, final boolean live, final long lagBytes) {
        final StandbyNode.Look look = new StandbyNode.Look(new BackupStatus(2, true, 64, 64, 0, -1, 0, null), 0);
        final BackupStatus status = look.at(TimeUnit.SECONDS.toNanos(ageS));
        assertEquals(live, status.live());
        assertEquals(lagBytes, status.lagBytes());
        assertEquals(64, status.position());
    }
}
