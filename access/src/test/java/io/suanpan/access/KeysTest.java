package io.suanpan.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.engine.keys.Bound;
import io.suanpan.engine.keys.Bounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The life of keys: created in a file, used by a running node, revoked. */
class KeysTest {
    @TempDir
    private Path home;
    private KeyFile file;

    @BeforeEach
    void name() {
        file = new KeyFile(home.resolve("data/keys"));
    }

    @Test
    void shouldLetEverybodyInOnlyUntilTheFirstKey() throws IOException {
        final Keys keys = new Keys(file);
        assertFalse(keys.areNeeded());
        final AccessKey anyone = keys.find((String) null);
        assertNull(keys.check(anyone, Role.OPERATE.operations()));
        file.create("first", Role.READ);
        keys.look();
        assertEquals(Refusal.KEY_MISSING, keys.check(anyone, Role.READ.operations()), "a connection that was open before");
        assertFalse(keys.isValid(anyone.number()), "a cluster ends its sessions");

        file.revoke("first");
        keys.look();
        assertEquals(Refusal.KEY_MISSING, keys.find((String) null).fault());
        assertEquals(Refusal.KEY_MISSING, new Keys(file).find((String) null).fault());
        Files.writeString(file.path(), "");
        keys.look();
        assertEquals(Refusal.KEY_MISSING, keys.find((String) null).fault());
    }

    @Test
    void shouldLockEverybodyOutIfTheFirstFileIsInvalid() throws IOException {
        final Keys keys = new Keys(new KeyFile(home.resolve("keys")));
        Files.writeString(home.resolve("keys"), "1 first");
        keys.look();
        assertEquals(Refusal.KEY_MISSING, keys.find((String) null).fault());
    }

    @Test
    void shouldAcceptAKeyForItsRoleUntilItIsRevoked() throws IOException {
        final String gateway = file.create("gateway", Role.TRANSACT);
        final Keys keys = new Keys(file);
        final AccessKey key = keys.find(gateway);
        assertEquals("gateway", key.name());
        assertNull(keys.check(key, Role.TRANSACT.operations()));
        assertEquals(Refusal.ROLE_TOO_LOW, keys.check(key, Role.OPERATE.operations()));

        final String other = file.create("other", Role.READ);
        assertEquals(Refusal.KEY_UNKNOWN, keys.find(other).fault());
        keys.look();
        assertEquals(2, keys.find(other).number());
        assertEquals(1, file.revoke("gateway").number());
        keys.look();
        assertEquals(Refusal.KEY_REVOKED, keys.check(key, 0));
        assertEquals(Refusal.KEY_REVOKED, keys.find(gateway).fault());
        assertNull(keys.find(other).fault());
        assertEquals(2, key.refusals());
        assertEquals(1, keys.refused(Refusal.KEY_REVOKED));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "xyz", "0000000000000000000000000000000000000000000000000000000000000000"})
    void shouldNotKnowAnythingElse(final String text) throws IOException {
        file.create("gateway", Role.TRANSACT);
        assertEquals(Refusal.KEY_UNKNOWN, new Keys(file).find(text).fault());
    }

    @Test
    void shouldLetAKeyExpireWhileItIsInUse() throws Exception {
        final Instant end = Instant.now().plusMillis(300);
        final String text = file.createUntil("gateway", Role.TRANSACT, 5, end);
        final Keys keys = new Keys(file);
        final AccessKey key = keys.find(text);
        assertTrue(key.fault() == null || !Instant.now().isBefore(end));
        while (keys.check(key, 0) == null) {
            keys.look();
        }
        assertFalse(Instant.now().isBefore(end));
        assertEquals(Refusal.KEY_EXPIRED, key.fault());
        assertFalse(keys.isValid(key.number()), "a cluster ends its sessions");
        assertEquals(end, file.revoke("gateway").expiresAt());
    }

    /** The pattern is that of 0a681893, which refuses a file with any other line. */
    @Test
    void shouldWriteBoundsSoThatAReleasedBuildCannotOverlookThem() throws IOException {
        final String released = "([1-9][0-9]{0,4}) ([A-Za-z0-9._-]{1,64}) ([a-z]+) (\\S+) (\\S+) ([0-9a-f]{64})(?: ([1-9][0-9]{0,9}))?";
        file.create("free", Role.TRANSACT, 5);
        for (final Bound bound : Bound.values()) {
            final Bounds bounds = Bounds.NONE.with(bound, bound == Bound.RULES ? "标准 rate, 5" : "5");
            file.createWithin(bound.text(), Role.TRANSACT, 5, null, bounds);
            assertEquals(bounds, file.revoke(bound.text()).bounds());
        }
        assertEquals(1, Files.readAllLines(file.path()).stream().filter(line -> line.matches(released)).count());
        assertEquals(1, file.read().stream().filter(row -> row.bounds().isNone()).count());
    }

    @Test
    void shouldKeepTheKeysWhenTheFileIsLostOrInvalid() throws IOException {
        final String text = file.create("gateway", Role.TRANSACT);
        final Keys keys = new Keys(file);
        Files.writeString(file.path(), "nonsense\n");
        keys.look();
        assertNull(keys.find(text).fault());
        Files.delete(file.path());
        keys.look();
        assertNull(keys.find(text).fault());
        assertEquals(Refusal.KEY_MISSING, keys.find((String) null).fault());
        Files.writeString(file.path(), "# all gone\n");
        keys.look();
        assertEquals(Refusal.KEY_UNKNOWN, keys.find(text).fault());
        assertEquals(Refusal.KEY_MISSING, keys.find((String) null).fault());
    }

    @Test
    void shouldNeverUseANumberTwiceNorKeepAKey() throws IOException {
        final String first = file.create("gateway", Role.TRANSACT);
        assertThrows(IllegalArgumentException.class, () -> file.create("gateway", Role.TRANSACT));
        file.revoke("gateway");
        assertThrows(IllegalArgumentException.class, () -> file.revoke("gateway"));
        file.create("gateway", Role.READ);
        assertEquals(List.of(1, 2), file.read().stream().map(KeyRow::number).toList());
        assertFalse(Files.readString(file.path()).contains(first));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file.path())));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "#a", "a\nb", "ü"})
    void shouldRefuseNamesThatTheFileCannotHave(final String name) {
        assertThrows(IllegalArgumentException.class, () -> file.create(name, Role.READ));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1 a read 2026-01-01T00:00:00Z -", "0 a read 2026-01-01T00:00:00Z - HASH",
        "1 a king 2026-01-01T00:00:00Z - HASH", "1 a read yesterday - HASH",
        "1 a read 2026-01-01T00:00:00Z - HASH hours=9-17", "1 a read 2026-01-01T00:00:00Z - HASH accounts=",
        "1 a operate 2026-01-01T00:00:00Z - HASH accounts=1",
        "1 a read 2026-01-01T00:00:00Z - HASH\n1 b read 2026-01-01T00:00:00Z - HASH"})
    void shouldNameTheInvalidLine(final String lines) throws IOException {
        Files.createDirectories(file.path().getParent());
        Files.writeString(file.path(), "# keys\n" + lines.replace("HASH", "0".repeat(64)));
        final String message = assertThrows(IOException.class, () -> new Keys(file)).getMessage();
        assertTrue(message.contains("keys, line " + (1 + lines.lines().count()) + ":"), message);
    }

    @Test
    void shouldRefuseASecondWriter() throws IOException {
        file.create("gateway", Role.TRANSACT);
        Files.createFile(home.resolve("data/keys.new"));
        assertThrows(IOException.class, () -> file.revoke("gateway"));
        assertEquals(1, file.read().size());
    }
}
