package io.suanpan.access;

import io.suanpan.engine.api.Internal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Encryption of a node's ports, with TLS 1.2 and 1.3. Connections that begin after a renewal of the certificate use the
 * new one. Thread-safe, except {@link #look}.
 */
public final class Tls {
    private static final Logger LOG = LoggerFactory.getLogger(Tls.class);
    private static final String[] PROTOCOLS = {"TLSv1.3", "TLSv1.2"};
    private static final String FASTEST = "TLS_AES_128_GCM_SHA256";
    private static final int DNS_NAME = 2;
    private static final char[] IN_MEMORY = {};
    private static final TrustManager[] CLIENTS = {new AnyClient()};

    private final Path certificate;
    private final Path privateKey;
    private volatile SSLContext context;
    private volatile X509Certificate own;
    private volatile List<String> names;
    private volatile Instant expiresAt;
    private String version;

    /**
     * Accepts every certificate of a client. The handshake proves that the client has the private key; {@link Keys} decides
     * whether this certificate means anything.
     */
    private static final class AnyClient implements X509TrustManager {
        private static final X509Certificate[] NONE = {};

        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type) {
            // See above.
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            throw new CertificateException("a node's ports call no server");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return NONE;
        }
    }

    /**
     * Reads a certificate.
     *
     * @param certificate PEM file with the node's certificate, and those behind it
     * @param privateKey  PEM file with its private key
     * @throws IOException if they cannot be used
     */
    public Tls(final Path certificate, final Path privateKey) throws IOException {
        this.certificate = certificate;
        this.privateKey = privateKey;
        this.version = version();
        load();
    }

    /**
     * Creates a context for a client that trusts only certain certificates.
     *
     * @param certificates PEM file
     * @throws IOException if the file cannot be used
     */
    public static SSLContext trusting(final Path certificates) throws IOException {
        try {
            final KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, IN_MEMORY);
            for (final X509Certificate trusted : PemFile.certificates(certificates)) {
                store.setCertificateEntry("trusted-" + store.size(), trusted);
            }
            final TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            final SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (final GeneralSecurityException e) {
            throw new IOException(certificates + ": cannot be used: " + e.getMessage(), e);
        }
    }

    /** Returns true if the certificate has a host name, without a wildcard. */
    @Internal
    public boolean hasName(final String name) {
        for (final String known : names) {
            if (known.equalsIgnoreCase(name)) {
                return true;
            }
        }
        return false;
    }

    /** Creates a context for a client in this process, which calls a port that has this certificate. */
    public SSLContext trustingItself() throws IOException {
        try {
            final SSLContext client = SSLContext.getInstance("TLS");
            client.init(null, new TrustManager[] {new OwnCertificate(() -> own)}, null);
            return client;
        } catch (final GeneralSecurityException e) {
            throw new IOException(certificate + ": cannot be used: " + e.getMessage(), e);
        }
    }

    /** Creates the engine of a new connection. */
    public SSLEngine engine() {
        final SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setEnabledProtocols(PROTOCOLS);
        engine.setEnabledCipherSuites(Stream.of(engine.getEnabledCipherSuites())
            .sorted(Comparator.comparing(suite -> !suite.equals(FASTEST))).toArray(String[]::new));
        engine.setWantClientAuth(true);
        return engine;
    }

    /** Newest context. Use {@link #engine()} for connections. */
    public SSLContext context() {
        return context;
    }

    /** Time at which clients begin to refuse the certificate. */
    public Instant expiresAt() {
        return expiresAt;
    }

    /** Certificate that a client has shown; null = none. */
    public static X509Certificate ofClient(final SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate shown ? shown : null;
        } catch (final SSLPeerUnverifiedException e) {
            return null;
        }
    }

    /**
     * Reads the files again if they have changed. If they cannot be used, the old certificate stays. Call it several times
     * a second, always on the same thread.
     */
    public void look() {
        try {
            final String now = version();
            if (!now.equals(version)) {
                version = now;
                load();
                LOG.info("The ports use the renewed certificate, which expires at {}", expiresAt);
            }
        } catch (final IOException e) {
            LOG.warn("The ports keep the old certificate, which expires at {}: {}", expiresAt, e.getMessage());
        }
    }

    private String version() throws IOException {
        return Files.readAttributes(certificate, "unix:ino,ctime,size").toString()
            + Files.readAttributes(privateKey, "unix:ino,ctime,size");
    }

    private void load() throws IOException {
        final X509Certificate[] chain = PemFile.certificates(certificate);
        final PrivateKey key = PemFile.privateKey(privateKey, chain[0].getPublicKey().getAlgorithm());
        try {
            chain[0].checkValidity();
            if (!belongTogether(key, chain[0].getPublicKey())) {
                throw new IOException(privateKey + ": is not the key of " + certificate);
            }
            context = context(key, chain);
            names = Stream.ofNullable(chain[0].getSubjectAlternativeNames()).flatMap(Collection::stream)
                .filter(name -> name.get(0).equals(DNS_NAME)).map(name -> name.get(1).toString()).toList();
            own = chain[0];
            expiresAt = chain[0].getNotAfter().toInstant();
        } catch (final CertificateException e) {
            throw new IOException(certificate + ": is valid from " + chain[0].getNotBefore().toInstant() + " to "
                + chain[0].getNotAfter().toInstant() + ". Renew it", e);
        } catch (final GeneralSecurityException e) {
            throw new IOException(certificate + ": cannot be used: " + e.getMessage(), e);
        }
    }

    /** During a renewal there can be a new certificate beside the old key. */
    private static boolean belongTogether(final PrivateKey key, final PublicKey publicKey) throws GeneralSecurityException {
        final Signature signature = Signature.getInstance(switch (publicKey.getAlgorithm()) {
            case "RSA" -> "SHA256withRSA";
            case "EC" -> "SHA256withECDSA";
            default -> publicKey.getAlgorithm();
        });
        final byte[] text = {1};
        signature.initSign(key);
        signature.update(text);
        final byte[] signed = signature.sign();
        signature.initVerify(publicKey);
        signature.update(text);
        return signature.verify(signed);
    }

    private static SSLContext context(final PrivateKey key, final Certificate[] chain) throws GeneralSecurityException, IOException {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, IN_MEMORY);
        store.setKeyEntry("node", key, IN_MEMORY, chain);
        final KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, IN_MEMORY);
        final SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), CLIENTS, new SecureRandom());
        return context;
    }
}
