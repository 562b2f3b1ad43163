package io.suanpan.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.suanpan.access.KeyFile;
import io.suanpan.access.KeyRow;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
