package io.suanpan.replication.seal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** One secret: a private key with its certificate. Both sides of a handshake prove that they have this key. Thread-safe. */
final class Credential {
    private static final String PROTOCOL = "DTLSv1.2";
    private static final String SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256";
    private static final char[] IN_MEMORY = {};

    private final X509Certificate certificate;
    private final long fingerprint;
    private final SSLContext context;

    /** Trust in the own public key alone. Names, issuers and dates do not count. */
    private final class Holders implements X509TrustManager {
        @Override
        public void checkClientTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            if (!isOwn(chain)) {
                throw new CertificateException("the peer has another secret");
            }
        }

        @Override
        public void checkServerTrusted(final X509Certificate[] chain, final String type) throws CertificateException {
            checkClientTrusted(chain, type);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }

    Credential(final PrivateKey key, final X509Certificate certificate) throws GeneralSecurityException, IOException {
        this(key, certificate,
            ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(certificate.getPublicKey().getEncoded())).getLong());
    }

    Credential(final PrivateKey key, final X509Certificate certificate, final long fingerprint)
        throws GeneralSecurityException, IOException {
        this.certificate = certificate;
        this.fingerprint = fingerprint;
        final KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would stretch the empty password for a tenth of a second
        store.load(null, IN_MEMORY);
        store.setKeyEntry("secret", key, IN_MEMORY, new Certificate[] {certificate});
        final KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, IN_MEMORY);
        context = SSLContext.getInstance(PROTOCOL);
        context.init(keys.getKeyManagers(), new TrustManager[] {new Holders()}, null);
        context.getServerSessionContext().setSessionCacheSize(1); // no caller resumes a session
    }

    /** Name of the secret in handshakes. It is public, as the certificate is. */
    long fingerprint() {
        return fingerprint;
    }

    /** Creates the engine of a new handshake. */
    SSLEngine engine(final boolean isCaller) throws SSLException {
        final SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isCaller);
        final SSLParameters parameters = new SSLParameters(new String[] {SUITE}, new String[] {PROTOCOL});
        parameters.setNeedClientAuth(true);
        parameters.setEnableRetransmissions(false); // a handshake repeats its whole flight
        engine.setSSLParameters(parameters);
        engine.beginHandshake();
        return engine;
    }

    /** Checks the peer of a completed handshake once more. */
    void requireHolder(final Certificate[] chain) throws SSLPeerUnverifiedException {
        if (!isOwn(chain)) {
            throw new SSLPeerUnverifiedException("the peer has another secret");
        }
    }

    private boolean isOwn(final Certificate[] chain) {
        return chain.length > 0 && chain[0].getPublicKey().equals(certificate.getPublicKey());
    }
}
