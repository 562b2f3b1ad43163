package io.suanpan.node.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.state.Lineage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class SiteCallsTest {
    @TempDir
    private Path data;

    private static void await(final BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(10);
        }
    }

    @Test
    void shouldBeKnownOnlyWhileAMajorityTakesTheCalls() throws InterruptedException {
        final AtomicLong clock = new AtomicLong();
        try (FakeMember first = new FakeMember(0); FakeMember second = new FakeMember(1);
            SiteCalls calls = SiteCalls.ofStandby(List.of(first.uri(), second.uri()), "far:9190", () -> Lineage.NONE, clock::get)) {
            await(calls::isKnown);
            second.siteStatus = 401;
            await(() -> calls.refusing() == 1);
            clock.addAndGet(TimeUnit.MINUTES.toNanos(1));
            assertFalse(calls.isKnown());
            second.siteStatus = 200;
            await(() -> calls.isKnown() && calls.refusing() == 0);
        }
    }

    @Test
    void shouldTellNoEpochAfterThePromotion() throws IOException, InterruptedException {
        try (FakeMember old = new FakeMember(0)) {
            old.siteStatus = 403;
            SiteCalls.noteLost(data, List.of(old.uri()));
            final long closedNs = Instant.EPOCH.until(Instant.now().plusSeconds(1), ChronoUnit.NANOS);
            try (SiteCalls calls = SiteCalls.ofMember(data, () -> new Lineage(1, closedNs, 0, 0, true))) {
                await(() -> calls.refusing() == 1);
                final long told = Long.parseLong(old.query.substring(old.query.lastIndexOf('=') + 1));
                assertTrue(told > 0 && told < closedNs, old.query);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://old:8711\n", "2027-01-01T00:00:00Z\nno address\n"})
    void shouldRefuseADamagedFile(final String text) throws IOException {
        Files.writeString(data.resolve("lost-site"), text);
        assertTrue(assertThrows(IOException.class, () -> SiteCalls.ofMember(data, () -> Lineage.NONE)).getMessage().contains("lost-site"));
    }
}
