package io.suanpan.replication.driver;

import io.aeron.security.CredentialsSupplier;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/** Sends a key to the leader, for a client or a backup that opens a session. */
public final class SessionKey implements CredentialsSupplier {
    private static final String OF_NODE = "node";

    private final String key;
    private final boolean isOfNode;
    private final Consumer<byte[]> challenges;

    /** Takes the key as {@code suanpan keys create} has printed it; empty = none. */
    public SessionKey(final String key) {
        this(key, false, challenge -> {});
    }

    /**
     * Also takes the receiver of the leader's challenge, which is a message to the client before its session opens.
     *
     * @param isOfNode it belongs to a member, standby or backup, which sends no payments while another site may pay
     */
    public SessionKey(final String key, final boolean isOfNode, final Consumer<byte[]> challenges) {
        this.key = key;
        this.isOfNode = isOfNode;
        this.challenges = challenges;
    }

    /** Returns true if the response to a challenge is that of a member, standby or backup. */
    public static boolean isOfNode(final byte[] response) {
        return OF_NODE.equals(new String(response, StandardCharsets.US_ASCII));
    }

    @Override
    public byte[] encodedCredentials() {
        return key.getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        challenges.accept(encodedChallenge);
        return isOfNode ? OF_NODE.getBytes(StandardCharsets.US_ASCII) : encodedCredentials();
    }
}
