package io.suanpan.replication.seal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** File of a secret, and the addresses that need one. */
class ClusterSecretTest {
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE";

    @TempDir
    private Path directory;

    @Test
    void shouldCreateAFileForItsOwnerAloneAndNeverOverwriteIt() throws IOException, GeneralSecurityException {
        final Path file = Secrets.in(directory);
        final String text = Files.readString(file);

        assertThrows(FileAlreadyExistsException.class, () -> ClusterSecret.create(file));

        assertEquals(text, Files.readString(file));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        final X509Certificate certificate = SecretFile.certificates(text).getFirst();
        certificate.verify(certificate.getPublicKey());
    }

    @Test
    void shouldReadTwoFilesThatWereJoined() throws IOException {
        final List<String> both = read(text("new") + text("old")).fingerprints();

        assertEquals(List.of(read(text("new")).fingerprints().getFirst(), read(text("old")).fingerprints().getFirst()), both);
        assertNotEquals(both.get(0), both.get(1));
    }

    @Test
    void shouldRefuseAFileThatIsNoSecret() throws IOException {
        final String one = text("one");
        final String other = text("other");
        final String key = one.substring(0, one.indexOf(CERTIFICATE));
        for (final String text : List.of("", "password", key, one.substring(key.length()), one.substring(0, one.length() - 40),
            key + other.substring(other.indexOf(CERTIFICATE)), one.replaceFirst("\n.{8}", "\n"))) {
            final String message = assertThrows(IllegalArgumentException.class, () -> read(text), text).getMessage();
            assertTrue(message.contains("is no secret of a cluster"), message);
        }
        final String missing = assertThrows(IllegalArgumentException.class, () -> ClusterSecret.read(directory.resolve("none"), false))
            .getMessage();
        assertTrue(missing.contains("suanpan cluster secret"), missing);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.1", "0.0.0.0", "[::]", "[fd00::1]", "[no address]"})
    void shouldNeedASecretBeyondLoopback(final String host) {
        ClusterSecret.require(null, List.of("localhost", "127.0.0.77", "[::1]"));
        ClusterSecret.require(ClusterSecret.read(Secrets.in(directory), false), List.of(host));

        final String message = assertThrows(MissingSecretException.class, () -> ClusterSecret.require(null, List.of("localhost", host)))
            .getMessage();

        assertTrue(message.startsWith(host) && message.contains("suanpan cluster secret FILE"), message);
    }

    private String text(final String name) throws IOException {
        return Files.readString(Secrets.in(directory.resolve(name)));
    }

    private ClusterSecret read(final String text) throws IOException {
        return ClusterSecret.read(Files.writeString(directory.resolve("read.pem"), text), false);
    }
}
