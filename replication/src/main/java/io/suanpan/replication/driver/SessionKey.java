package io.suanpan.replication.driver;

import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Sends a key to the leader, for a client or a backup that opens a session. */
public final class SessionKey implements CredentialsSupplier {
    private final String key;
    private final Consumer<byte[]> challenges;

    /** Takes the key as {@code suanpan keys create} has printed it; empty = none. */
    public SessionKey(final String key) {
        this(key, challenge -> {});
    }

    /** Also takes the receiver of the leader's challenge, which is a message to the client before its session opens. */
    public SessionKey(final String key, final Consumer<byte[]> challenges) {
        this.key = key;
        this.challenges = challenges;
    }

    @Override
    public byte[] encodedCredentials() {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        challenges.accept(encodedChallenge);
        return encodedCredentials();
    }
}
