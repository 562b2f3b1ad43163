package io.suanpan.node.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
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
            SiteCalls calls = SiteCalls.ofStandby(List.of(first.uri(), second.uri()), "far:9190", data, clock::get)) {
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
    void shouldNotTakeAnotherServerForAMember() throws InterruptedException {
        try (FakeMember other = new FakeMember(0)) {
            other.siteStatus = 404;
            other.isMember = false;
            try (SiteCalls calls = SiteCalls.ofStandby(List.of(other.uri()), "far:9190", data, () -> 0)) {
                await(() -> calls.refusing() == 1);
                assertFalse(calls.isKnown());
                other.isMember = true; // of release 0.7.0
                await(calls::isKnown);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 404, 409, 500})
    void shouldCountAnOldMemberThatMayGoOnPaying(final int status) throws IOException, InterruptedException {
        final AtomicBoolean isCurrent = new AtomicBoolean(true);
        try (FakeMember old = new FakeMember(0)) {
            old.siteStatus = status;
            SiteCalls.noteLost(data, List.of(old.uri()));
            try (SiteCalls calls = SiteCalls.ofMember(data, isCurrent::get)) {
                await(() -> calls.refusing() == 1);
                assertTrue(old.query.startsWith("takeover="), old.query);
                isCurrent.set(false);
                await(() -> calls.refusing() == 0);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://old:8711\n", "2027-01-01T00:00:00Z\nno address\n"})
    void shouldRefuseADamagedFile(final String text) throws IOException {
        Files.writeString(data.resolve("lost-site"), text);
        assertTrue(assertThrows(IOException.class, () -> SiteCalls.ofMember(data, () -> true)).getMessage().contains("lost-site"));
    }
}
