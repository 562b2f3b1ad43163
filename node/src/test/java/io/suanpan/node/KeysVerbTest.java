package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.KeyRow;
import io.suanpan.engine.process.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expiry and the bounds of {@code keys create}. */
class KeysVerbTest {
    @TempDir
    private Path home;

    private Program.Ended create(final String expires) {
        return Program.ask("keys", "create", "shop", "--role", "schedule", "--expires", expires, "--data", home.toString());
    }

    @ParameterizedTest
    @CsvSource({"90d, 2160", "12h, 12"})
    void shouldCountFromNow(final String expires, final long hours) throws IOException {
        assertEquals(0, create(expires).exitCode());
        final KeyRow key = new KeyFile(home.resolve("keys")).read().get(0);
        assertEquals(hours, Duration.between(key.createdAt(), key.expiresAt()).plusMinutes(30).toHours());
        assertTrue(Program.ask("keys", "list", "--data", home.toString()).out().contains(key.expiresAt().toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"90", "0d", "3m", "2020-01-01T00:00:00Z", "2099-01-01"})
    void shouldRefuseWhatIsNoTimeInTheFuture(final String expires) {
        final Program.Ended refused = create(expires);
        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains("--expires: must be in the future"), refused::err);
        assertFalse(Files.exists(home.resolve("keys")));
    }

    @Test
    void shouldKeepTheAccessOfTheNodeToAChangedFile() throws IOException {
        createWith("--role read");
        final Path file = Files.setPosixFilePermissions(home.resolve("keys"), PosixFilePermissions.fromString("rw-r-----"));
        assertEquals(0, Program.ask("keys", "revoke", "shop", "--data", home.toString()).exitCode());
        assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
    }

    @Test
    void shouldRefuseKeysThatALocalClusterWouldIgnore() throws IOException {
        createWith("--role read");
        final Program.Ended started = Program.ask("cluster", "start", "--local", "1", "--data", home.toString());
        assertTrue(started.exitCode() == 2 && started.complaint().contains("keys.file"), started::toString);

        Files.createFile(home.resolve("member-0.conf"));
        final Program.Ended revoked = Program.ask("keys", "revoke", "shop", "--data", home.toString());
        assertTrue(revoked.exitCode() == 2 && revoked.complaint().contains("keys.file"), revoked::toString);
    }

    @Test
    void shouldStartNoEmptyMemberThatHasItsOwnKeyButNoFile() throws IOException {
        final Path settings = Files.writeString(home.resolve("member.conf"),
            Machines.SETTINGS + "\ncluster.members = [\"127.0.0.1:" + FreePorts.take(10) + "\"]\n");
        final Program.Ended refused = new Program(home).environment("SUANPAN_KEY", createWith("--role operate").out().strip())
            .run("serve", "--config", settings.toString(), "--data", home.resolve("emptied").toString(), "--http", "0");
        assertTrue(refused.exitCode() == 2 && refused.err().contains("would let every client in"), refused::toString);
    }

    private Program.Ended createWith(final String options) {
        return Program.ask(("keys create shop --data=" + home + " " + options).split(" ", -1));
    }

    @Test
    void shouldListTheBoundsOfAKey() {
        assertEquals(0, createWith("--role transact --ledgers 156 --accounts 100-199,7 --accounts 9 --account-codes 2004 --codes 1-3"
            + " --rules standard --max-amount 5000 --guarded-only --scopes a --expires 90d").exitCode());
        final String bounds = "ledgers=156 accounts=100-199,7,9 account-codes=2004 codes=1-3 max-amount=5000 rules=standard guarded-only"
            + " scopes=a";
        assertTrue(Program.ask("keys", "list", "--data", home.toString()).out().contains("Z  " + bounds));
        assertTrue(Program.ask("keys", "list", "--format", "json", "--data", home.toString()).out().contains(bounds));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "--role=transact --accounts=                      | accounts: must be numbers or rising ranges",
        "--role=transact --accounts=1,                    | accounts: must be numbers or rising ranges",
        "--role=transact --accounts=199-100               | accounts: must be numbers or rising ranges",
        "--role=transact --accounts=1-9999999999999999999 | to 9223372036854775807",
        "--role=transact --ledgers=CNY                    | ledgers: must be numbers",
        "--role=transact --codes=65536                    | from 1 to 65535",
        "--role=transact --max-amount=50.00               | max-amount: must be one whole number in the smallest unit",
        "--role=transact --max-amount=0                   | max-amount: must be one whole number in the smallest unit",
        "--role=transact --rules=                         | rules: each name",
        "--role=transact --accounts=1                     | has --accounts but no --scopes",
        "--role=transact --scopes=a --ledgers=156         | has --scopes but no --accounts",
        "--role=read --scopes=a                           | has --scopes but no --accounts",
        "--role=operate --accounts=1                      | accounts: needs the role read, audit or transact",
        "--role=read --guarded-only                       | guarded-only: needs the role transact"})
    void shouldRefuseBoundsThatWouldNotConfine(final String options, final String message) {
        final Program.Ended refused = createWith(options);
        assertEquals(2, refused.exitCode());
        assertTrue(refused.err().contains(message), refused::err);
        assertFalse(Files.exists(home.resolve("keys")));
    }
}
