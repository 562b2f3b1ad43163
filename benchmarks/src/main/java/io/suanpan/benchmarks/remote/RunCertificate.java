package io.suanpan.benchmarks.remote;

import io.suanpan.access.Tls;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.SSLContext;

/**
 * Certificate of a node for one run, for 127.0.0.1.
 *
 * @param certificate its PEM file
 * @param privateKey  the PEM file of its key
 * @param trust       context of a client that trusts it
 */
record RunCertificate(Path certificate, Path privateKey, SSLContext trust) {
    private static final String NAME = "benchmark";

    /** Creates the files in a directory, with the keytool of this Java. */
    static RunCertificate create(final Path directory) throws IOException {
        final Path file = directory.resolve("node.p12");
        final Process keytool = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-genkeypair",
            "-keyalg", "EC", "-alias", NAME, "-dname", "CN=" + NAME, "-ext", "san=ip:127.0.0.1", "-keystore", file.toString(),
            "-storepass", NAME).redirectErrorStream(true).start();
        final String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (keytool.onExit().join().exitValue() != 0) {
            throw new IOException("keytool cannot create a certificate: " + output);
        }
        try {
            final KeyStore store = KeyStore.getInstance(file.toFile(), NAME.toCharArray());
            final Path certificate = write(directory.resolve("node.pem"), "CERTIFICATE", store.getCertificate(NAME).getEncoded());
            return new RunCertificate(certificate,
                write(directory.resolve("node.key"), "PRIVATE KEY", store.getKey(NAME, NAME.toCharArray()).getEncoded()),
                Tls.trusting(certificate));
        } catch (final GeneralSecurityException e) {
            throw new IOException("cannot read the certificate of keytool: " + e.getMessage(), e);
        }
    }

    private static Path write(final Path file, final String kind, final byte[] content) throws IOException {
        return Files.writeString(file,
            "-----BEGIN " + kind + "-----\n" + Base64.getMimeEncoder().encodeToString(content) + "\n-----END " + kind + "-----\n");
    }

    /** Line for the settings of the node. */
    String setting() {
        return "tls { certificate = \"" + certificate + "\", private-key = \"" + privateKey + "\" }\n";
    }
}
