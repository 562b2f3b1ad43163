package io.suanpan.replication.seal;

import java.io.IOException;
import java.security.GeneralSecurityException;

/** Secrets whose keys and certificates a test combines, as somebody would who has seen only a handshake. */
enum SecretParts {
    GENUINE, FOREIGN;

    private final String text;

    SecretParts() {
        try {
            text = SecretFile.generate();
        } catch (final GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** This key with the certificate of another secret, which it also trusts. */
    Credential credential(final SecretParts certificate, final long fingerprint) throws GeneralSecurityException, IOException {
        return new Credential(SecretFile.keys(text).getFirst(), SecretFile.certificates(certificate.text).getFirst(), fingerprint);
    }
}
