package io.suanpan.replication.driver;

import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;

/** Sends a key to the leader, for a client or a backup that opens a session. */
public final class SessionKey implements CredentialsSupplier {
    private final String key;

    /** Takes the key as {@code suanpan keys create} has printed it; empty = none. */
    public SessionKey(final String key) {
        this.key = key;
    }

    @Override
    public byte[] encodedCredentials() {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return encodedCredentials();
    }
}
